from datetime import date
from io import BytesIO

import pytest
from openpyxl import Workbook

from signpost.inputs import limits
from signpost.inputs.exceptions import UnreadableInputError
from signpost.tables.accents import warn_about_accents
from signpost.tables.reader import open_table
from tests.errors import raises_code

pytestmark = pytest.mark.everyday

TEXT = 'Title,Due date\r\n"Café, £5",2025-03-13\r\n'


def read(data):
    with open_table(BytesIO(data), expected=["title", "due_date"]) as table:
        return [(row.line, row.get("title"), row.get("due_date")) for row in table]


def build_workbook(**sheets):
    workbook = Workbook()
    for name, rows in sheets.items():
        sheet = workbook.create_sheet(name)
        for row in rows:
            sheet.append(row)
    return workbook


def save(workbook):
    file = BytesIO()
    workbook.save(file)
    return file.getvalue()


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "cp1252", "utf-16"])
def test_detects_the_encoding(encoding):
    assert read(TEXT.encode(encoding)) == [(2, "Café, £5", "2025-03-13")]


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "cp1252", "utf-16"])
def test_line_by_line_has_no_size_limit(monkeypatch, encoding):
    monkeypatch.setattr(limits, "MAX_CSV_BYTES", 14)
    data = "Title\rCafé\rZoë’s\r".encode(encoding)

    with open_table(BytesIO(data), line_by_line=True) as table:
        assert [row.get("title") for row in table] == ["Café", "Zoë’s"]
    with raises_code(UnreadableInputError, "too_large"):
        read(data)


def test_long_dotted_text_does_not_stall_delimiter_detection():
    title = "a." * 10_000
    assert read(f"Title;Due date\n{title};May\nb\n".encode()) == [(2, title, "May"), (3, "b", "")]


@pytest.mark.parametrize(
    ("text", "line"),
    [
        ("Title;Due date\na, b, c;d\n", 2),
        ("Title\tDue date\ra, b, c\td\r", 2),
        ("sep=|\nTitle|Due date\na, b, c|d\n", 3),
        (' DUE-DATE , title\nd, "a, b, c"\n', 2),
        ('Title,Due date\n"a, b, c",d,\n', 2),
        ("Plan, actions, 2025\n\nTitle;Due date\n;\n\na, b, c;d\n;\n", 6),
    ],
)
def test_reads_common_layouts(text, line):
    assert read(text.encode()) == [(line, "a, b, c", "d")]


def test_line_numbers_allow_for_line_breaks_in_cells():
    assert read(b'Title,Due date\n"a\nb",c\nd\n') == [(2, "a\nb", "c"), (4, "d", "")]


def test_reports_repeated_headings_and_leaves_the_file_open():
    file = BytesIO(b"a,b,A\n1,2,3\n")
    with open_table(file) as table:
        assert table.repeated == {"a"}
        assert next(iter(table)).get("a") == "1"
    assert not file.closed


@pytest.mark.parametrize(
    ("data", "message"),
    [
        (b'Title,Due date\na,b\n"c,d\ne,f\n', "Line 3 has a quotation mark"),
        (b'Title,Due date\n"a,b\n"c",d\n', "Line 2 has a quotation mark"),
        (b"Title,Due date\na,b\nc,d,e\n", "Line 3 has 3 cells"),
        (b"Title,Due date\nc,d,\na,b\n", "Line 2 has 3 cells"),
        (b"%PDF\n\0\0", "is not text at line 2"),
        (b"a," * limits.MAX_CSV_COLUMNS + b"a", "more than 500 columns"),
    ],
    ids=lambda value: value if isinstance(value, str) else "",
)
def test_error_names_the_line_or_limit(data, message):
    with pytest.raises(UnreadableInputError, match=message):
        read(data)


@pytest.mark.parametrize(
    ("data", "code"),
    [
        (b"\n,,\n", "empty"),
        (b"PK\x03\x04 and no more", "damaged_workbook"),
        (b"\xd0\xcf\x11\xe0", "unsupported_format"),
    ],
    ids=lambda value: value if isinstance(value, str) else "",
)
def test_rejects_a_file_that_cannot_be_read(data, code):
    with raises_code(UnreadableInputError, code):
        read(data)


def test_reads_the_sheet_with_the_expected_headings():
    rows = [["Action plan"], [], ["Title", "Due date"], [6.0, date(2025, 3, 13)], [], [0.618]]
    workbook = build_workbook(Notes=[["Read me"]], Actions=rows)
    workbook["Actions"]["A6"].number_format = "0.0%"
    assert read(save(workbook)) == [(4, "6", "2025-03-13"), (6, "61.8%", "")]


def test_names_the_other_sheets_that_have_content():
    data = save(build_workbook(North=[["Title", "Due date"]], South=[[], ["Title"], ["Grants"]], Empty=[]))
    with open_table(BytesIO(data), expected=["title", "due_date"]) as table:
        assert table.describe_ignored([0, 1]) == ["Only one sheet is read. These sheets are ignored: “South”."]


def test_does_not_choose_between_matching_sheets():
    with pytest.raises(UnreadableInputError, match="“Old”, “New”"):
        read(save(build_workbook(Old=[["Title"]], New=[["Title"]])))


@pytest.mark.parametrize("limit", ["MAX_UNPACKED_BYTES", "MAX_WORKBOOK_TEXT_BYTES"])
def test_rejects_an_oversized_workbook(monkeypatch, limit):
    monkeypatch.setattr(limits, limit, 100)
    with pytest.raises(UnreadableInputError, match="100 bytes"):
        read(save(build_workbook(Actions=[["Title"]])))


def merge(rows, *ranges):
    workbook = build_workbook(Plan=rows)
    for cells in ranges:
        workbook["Plan"].merge_cells(cells)
    return save(workbook)


def test_merged_cell_applies_to_every_row_that_it_spans():
    rows = [["Title", "Due date"], ["a", date(2025, 3, 13)], ["b"], [], ["c"], [None, "May"], ["d"]]
    assert read(merge(rows, "B2:B5", "A5:A6")) == [
        (2, "a", "2025-03-13"),
        (3, "b", "2025-03-13"),
        (5, "c", "2025-03-13"),
        (6, "c", "May"),
        (7, "d", ""),
    ]


def test_merged_cell_does_not_spread_to_other_columns_or_add_rows():
    rows = [["Title", "Due date"], ["a"], [], ["b", "May"]]
    assert read(merge(rows, "A2:B3", "A4:A9", "B4:B9")) == [(2, "a", ""), (4, "b", "May")]


def test_merged_title_and_headings_do_not_become_data():
    rows = [["Plan"], [], ["Title", "Due date"], [None, "(month)"], ["a", "May"]]
    assert read(merge(rows, "A1:B2", "A3:A4")) == [(4, "", "(month)"), (5, "a", "May")]


def test_merged_cells_are_found_wherever_a_chunk_ends(monkeypatch):
    monkeypatch.setattr("signpost.tables.workbook.layout.CHUNK_BYTES", 7)
    assert read(merge([["Title", "Due date"], ["a", "May"], ["b"]], "B2:B3"))[1] == (3, "b", "May")


def test_rejects_too_many_merged_cells(monkeypatch):
    monkeypatch.setattr(limits, "MAX_MERGED_CELLS", 1)
    with raises_code(UnreadableInputError, "too_many_merged_cells"):
        read(merge([["Title", "Due date"], ["a", "May"]], "A2:A3", "B2:B3"))


def test_a_comma_in_a_title_is_not_the_delimiter():
    data = b"Actions, 2026\nTitle;Due date\nTravel, at 16;May\nClubs, at 16;June\n"

    assert read(data) == [(3, "Travel, at 16", "May"), (4, "Clubs, at 16", "June")]


@pytest.mark.parametrize("delimiter", [",", ";", "\t"])
@pytest.mark.parametrize("bullet", ["- swimming;", "•\tswimming", "swimming | crafts"])
@pytest.mark.parametrize("count", [1, 24, 200])
def test_a_bulleted_list_does_not_change_the_delimiter(delimiter, bullet, count):
    title = "\n".join(["We offer:", *[bullet] * 5])
    rows = [["Title", "Due date", "Lead"], *[[f'"{title}"', "May", "Health"]] * count]
    data = "\n".join(delimiter.join(row) for row in rows).encode()

    assert [row[1:] for row in read(data)] == [(title, "May")] * count


@pytest.mark.parametrize(
    ("value", "number_format", "text"),
    [
        (74.1, '"£"0.0"m"', "74.1m"),
        (74_100, r"#,##0\k", "74100k"),
        (74_100, '0.0," million"', "74.1million"),
        (74_100_000, '"£"0.0,,"m"', "74100000"),
        (74_100_000, "#,##0,", "74100000"),
        (18, '0" months"', "18"),
    ],
)
def test_a_scaled_number_keeps_its_size(value, number_format, text):
    workbook = build_workbook(Figures=[["Title"], [value]])
    workbook["Figures"]["A2"].number_format = number_format

    assert read(save(workbook)) == [(2, text, "")]


@pytest.mark.parametrize(
    ("data", "words"),
    [
        ("Name,Cost\nCafé club,£3\nZoë’s café,£4\n".encode("cp1252"), ": Café, Zoë’s, £3."),
        (TEXT.encode() + TEXT.encode("cp1252"), "CafÃ©"),
    ],
    ids=["windows", "mixed"],
)
def test_a_guessed_encoding_shows_a_word_for_each_accent(data, words):
    [warning] = warn_about_accents(BytesIO(data))
    assert words in warning


def test_unicode_and_workbooks_need_no_check_of_their_accents():
    assert warn_about_accents(BytesIO(TEXT.encode())) == []
    assert warn_about_accents(BytesIO(save(build_workbook(Clubs=[["Café"]])))) == []
