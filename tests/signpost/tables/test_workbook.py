from io import BytesIO

import pytest
from openpyxl import load_workbook
from openpyxl.utils import get_column_letter

from signpost.inputs import limits
from signpost.inputs.exceptions import UnreadableInputError
from signpost.tables.reader import format_lines, open_table
from signpost.tables.workbook import trim
from tests.errors import raises_code
from tests.factories.workbooks import insert_xml, replace_xml, workbook

pytestmark = pytest.mark.everyday

URL = "https://otter.example.org/?a=1&b=2"


def read(file):
    with open_table(file, expected=["name", "link", "age from", "age to", "town", "postcode"]) as table:
        return table, {row.number: list(map(row.get_address, range(len(row.cells)))) for row in table}


def test_hidden_rows_are_left_out_but_their_merged_cells_apply():
    table, rows = read(
        workbook("Name|Link", "a|Here", "b||stray", "c", "d", hidden=[2, 3, 5], merged=["B2:B4"], links={"B2": URL})
    )
    assert (rows, format_lines(table.hidden_lines)) == ({4: ["c", URL]}, "2 to 3, 5")


@pytest.mark.parametrize("attributes", ["hidden='true' r='2'", 'hidden="1"', 'r="2" ht="0"'])
def test_other_programs_ways_of_hiding_a_row(attributes):
    table, rows = read(insert_xml(workbook("Name"), f"<row {attributes}><c><v>1</v></c></row>"))
    assert (rows, table.hidden_lines) == ({}, [2])


def test_hidden_sheet_is_not_read_and_is_named_only_if_it_matches():
    book = load_workbook(workbook("Name", "new"))
    for title, heading in (("Old", "Name"), ("Lists", "Yes")):
        sheet = book.create_sheet(title, 0)
        sheet["A1"], sheet.sheet_state = heading, "hidden"
    book.save(file := BytesIO())
    table, rows = read(file)
    assert (rows, table.skipped_sheets) == ({2: ["new"]}, ["Old"])


@pytest.mark.parametrize(
    ("upper", "lower", "headings"),
    [("Age", "From|To", ["Age From", "Age To"]), ("Venue", "Town|Postcode", ["Town", "Postcode"])],
)
def test_headings_in_two_rows_are_joined(upper, lower, headings):
    table, rows = read(workbook(f"Name|{upper}", f"|{lower}", "a|b|c", merged=["A1:A2", "B1:C1"]))
    assert (table.headings, rows) == (["Name", *headings], {3: ["a", "b", "c"]})


@pytest.mark.parametrize(
    ("text", "link", "address"),
    [
        ("Click here", URL, URL),
        ("minutes.pdf", URL, URL),
        ("https://otter.exa…", URL, URL),
        ("Email us", "mailto:swim@example.org?subject=Hello", "swim@example.org"),
        ("retyped.example.org", URL, "retyped.example.org"),
        ("new@example.org", "mailto:old@example.org", "new@example.org"),
        ("Leaflet", "file:///S:/leaflet.docx", "Leaflet"),
        (f'=HYPERLINK("{URL}","Click here")', None, URL),
        (f'=HYPERLINK("{URL}")', None, URL),
        ('=HYPERLINK("mailto:" & $A2 & "@example.org", "Email us")', None, "swim@example.org"),
        ('=HYPERLINK("https://example.org/"&A1,"Click here")', None, "Click here"),
    ],
)
def test_link_behind_a_cell(text, link, address):
    assert read(workbook("Name|Link", f"swim|{text}", links={"B2": link}))[1] == {2: ["swim", address]}


def test_link_formula_that_was_filled_down():
    formulas = {2: 'IF(A2="","",HYPERLINK("https://example.org/"&amp;A2,"Go"))', 3: ""}
    xml = "".join(
        f'<row r="{n}"><c><v>{n}</v></c><c r="B{n}" t="str"><f t="shared" si="0">{formula}</f><v>Go</v></c></row>'
        for n, formula in formulas.items()
    )
    assert read(insert_xml(workbook("Name|Link"), xml))[1][3] == ["3", "https://example.org/3"]


@pytest.mark.parametrize(
    ("rows", "cells", "code"), [(1, 1_500_000, "too_many_columns"), (100, 15_000, "too_many_elements")]
)
def test_small_file_of_empty_cells_is_refused(rows, cells, code):
    with raises_code(UnreadableInputError, code):
        read(insert_xml(workbook("Name", "a"), f"<row>{'<c/>' * cells}</row>" * rows))


def test_formatting_to_the_last_row_and_column_is_not_parsed(monkeypatch):
    monkeypatch.setattr(limits, "MAX_OFFICE_TAGS", 2_000)
    monkeypatch.setattr(limits, "MAX_OFFICE_TAGS_PER_BYTE", 0)
    across = "".join(f'<c r="{get_column_letter(n)}2" s="0"/>' for n in range(2, 16_385))
    down = "".join(f'<row r="{n}"><c r="A{n}" s="0"/></row>' for n in range(1_040_000, 1_048_577))
    file = insert_xml(workbook("Name"), f'<row r="2"><c r="A2"><v>1</v></c>{across}</row>{down}')
    assert read(file)[1] == {2: ["1"]}


def run(text, font=None):
    properties = f"<rPr>{font}</rPr>" if font else ""
    return f'<r>{properties}<t xml:space="preserve">{text}</t></r>'


@pytest.mark.parametrize(
    ("runs", "crossed_out", "text"),
    [
        (run("Open ") + run("40", "<b/><strike/>") + run(" 24 places", "<b/>"), [], "Open 24 places"),
        (run("Open") + run(" 40 ", '<strike val="true"/>') + run("24", '<strike val="false"/>'), [], "Open 24"),
        (run("Monday") + run(" Tuesday", '<sz val="11"/>'), ["A2"], "Tuesday"),
    ],
)
def test_crossed_out_words_are_left_out(runs, crossed_out, text):
    file = replace_xml(workbook("Name", "x", crossed_out=crossed_out), b"<t>x</t>", runs.encode())
    table, rows = read(file)
    assert rows == {2: [text]}
    assert table.warnings[0].endswith(": 2.")


def test_crossed_out_words_are_found_wherever_a_chunk_ends(monkeypatch):
    monkeypatch.setattr(trim, "CHUNK_BYTES", 211)
    runs = (run("a") + run("b", "<strike/>")) * 211
    assert read(replace_xml(workbook("Name", "x"), b"<t>x</t>", runs.encode()))[1] == {2: ["a" * 211]}


def test_crossed_out_cells_and_rows_are_left_out():
    table, rows = read(
        workbook("Name|Town", "a|Rugby", "b", "c|Bath", merged=["B2:B3"], crossed_out=["B2", "A4", "B4"])
    )
    assert rows == {2: ["a", ""], 3: ["b", ""]}
    assert table.hidden_lines == [4]


def test_strict_workbook_is_read():
    file = workbook("Name|Link|At", ["a", "Here", 0.5], links={"B2": URL}, formats={"C2": "hh:mm"})
    file = replace_xml(file, b't="n"><v>0.5', b't="d"><v>09:59:59.99999999999680')
    file = replace_xml(file, b"<workbook ", b'<workbook conformance="strict" ')
    for part in (b"spreadsheetml", b"officeDocument", b"drawingml"):
        file = replace_xml(file, b"schemas.openxmlformats.org/%b/2006" % part, b"purl.oclc.org/ooxml/%b" % part)
    assert read(file)[1] == {2: ["a", URL, "10:00"]}
