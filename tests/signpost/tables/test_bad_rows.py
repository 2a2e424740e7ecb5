from io import BytesIO

import pytest

from signpost.inputs.exceptions import UnreadableInputError
from signpost.tables.cells import is_error_value
from signpost.tables.reader import open_table

pytestmark = pytest.mark.everyday


def read(text):
    """Return the first cell of each row by line, and the lines that were reported."""
    bad = []
    with open_table(BytesIO(text.encode()), expected=["name"], on_bad_row=lambda line, _: bad.append(line)) as table:
        return {row.line: row.cells[0] for row in table}, bad


def test_a_row_with_extra_cells_is_reported_and_the_rest_are_read():
    assert read("Name,About\nKite,Bring a kite, and a hat\nSong,Singing\nDen,Woods\n") == ({3: "Song", 4: "Den"}, [2])


@pytest.mark.parametrize(
    "text",
    [
        'Name,About\nKite,"Bring a kite\nSong,"Singing, together"\nDen,"In the\nwoods"\n',
        'Name,About\nKite,"Bring" a kite\nSong,Singing\nDen,Woods\n',
        'Name,About\nKite,"Bring a kite\nSong,Singing\nDen,Sticks of 12"\n',
        'Name,About,Cost\nKite,"Bring a kite,Free\nSong,Singing",Free\n',
        'Name,About,Cost\nKite,Bring a kite,"Free\nSong,Singing",Free\n',
        'Name,About\nKite,"Bring a kite\nand a hat\nSong,Singing\n',
    ],
)
def test_a_broken_quote_rejects_the_file(text):
    with pytest.raises(UnreadableInputError, match="Line 2 has a quotation mark"):
        read(text)


@pytest.mark.parametrize(
    "cell", ["1 Mill Lane,\nFoleshill,\nCoventry", "Hats, coats\nand boots, too", "£1,000\n£2,000"]
)
def test_a_cell_can_have_several_lines(cell):
    assert read(f'Name,About\nKite,"{cell}"\n') == ({2: "Kite"}, [])


def test_recognises_spreadsheet_errors():
    assert all(map(is_error_value, ["#DIV/0!", "#N/A", "#NAME?", "#####", "Err:502"]))
    assert not any(map(is_error_value, ["N/A", "#12", "#SEND", ""]))
