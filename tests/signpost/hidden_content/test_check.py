"""The check names the hidden content in each type of file, and passes clean files."""

from io import BytesIO
from zipfile import ZipFile

import pytest
from openpyxl import Workbook
from openpyxl.comments import Comment
from openpyxl.styles import Color, Font, PatternFill
from pypdf import PdfWriter
from pypdf.generic import DecodedStreamObject

from signpost.hidden_content.check import check_file
from signpost.hidden_content.excel import find_in_workbook
from signpost.hidden_content.pdf import find_in_pdf
from signpost.hidden_content.powerpoint import find_in_presentation
from tests.signpost.hidden_content.support import read_case

pytestmark = pytest.mark.everyday

TEXT = "BT /F1 11 Tf 1 0 0 1 72 700 Tm [(The pupil is )-3(Jo Quern)] TJ ET"
BOX = "140 697 45 13 re f*"


def save_workbook(workbook):
    file = BytesIO()
    workbook.save(file)
    return file.getvalue()


def add_parts(data, parts):
    file = BytesIO(data)
    with ZipFile(file, "a") as archive:
        for name, xml in parts.items():
            archive.writestr(name, xml)
    return file.getvalue()


def start_pdf(operators=TEXT):
    writer = PdfWriter()
    stream = DecodedStreamObject()
    stream.set_data(operators.encode())
    writer.add_blank_page(595, 842).replace_contents(stream)
    return writer


def save_pdf(writer):
    file = BytesIO()
    writer.write(file)
    return file.getvalue()


@pytest.mark.parametrize(
    ("name", "problem"),
    [
        ("extra-sheet.xlsx", "contains the hidden sheet “Pupils”"),
        ("sticky-note.pdf", "contains comments (page 1)"),
        ("layer-off.pdf", "contains the hidden layer “Working notes”"),
        ("blacked-out.docx", "contains blacked-out text"),
        ("covered-picture.docx", "contains a shape covering part of a picture"),
    ],
)
def test_hidden_content_is_named(name, problem):
    assert check_file(name.upper(), read_case(name)).problem == problem


@pytest.mark.parametrize("name", ["a.pdf", "a.docx", "a.xlsx", "a.pptx", "a.xls", "a.odt", "a.mp4", "a.svg", "a"])
def test_file_that_cannot_be_checked_says_so(name):
    assert "cannot be checked" in check_file(name, b"PK damaged").problem


@pytest.mark.parametrize("name", ["a.csv", "a.txt", "a.jpg", "a.webp"])
def test_text_and_pictures_pass(name):
    assert check_file(name, b"anything") is None


def test_workbook_names_each_hiding_place():
    workbook = Workbook()
    sheet = workbook.active
    for _ in range(3):
        sheet.append(["Name"] * 5)
    workbook.create_sheet("Cases").sheet_state = "veryHidden"
    sheet["A1"].comment = Comment("Ask the family", "Officer")
    sheet.row_dimensions[2].hidden = True
    sheet.column_dimensions.group("B", "C", hidden=True)
    sheet["A3"].fill = PatternFill("solid", fgColor=Color(theme=1, tint=0.15))
    sheet["D3"].font = Font(color="FFFFFF")
    sheet["E3"].number_format = ";;;"

    assert find_in_workbook(save_workbook(workbook)) == [
        "the hidden sheet “Cases”",
        "comments or notes",
        "hidden row 2 of “Sheet”",
        "hidden columns B and C of “Sheet”",
        "blacked-out or invisible text in cells A3, D3 and E3 of “Sheet”",
    ]


@pytest.mark.parametrize(
    ("width", "height", "merged", "expected"),
    [
        (0.1, 0.75, False, ["hidden row 1 of “Sheet”", "hidden column A of “Sheet”"]),
        (0.1, 0.75, True, []),
        (2, 9, False, []),
    ],
)
def test_rows_and_columns_dragged_shut_are_hidden(width, height, merged, expected):
    workbook = Workbook()
    sheet = workbook.active
    sheet.append(["Name"])
    sheet.column_dimensions["A"].width = width
    sheet.row_dimensions[1].height = height
    if merged:
        sheet.merge_cells("A1:C2")

    assert find_in_workbook(save_workbook(workbook)) == expected


def test_tidy_workbook_is_clean():
    workbook = Workbook()
    sheet = workbook.active
    sheet.append(["Heading", "Heading", None, "Late"])
    for name, theme in (("A1", 1), ("B1", 4), ("C1", 1)):
        sheet[name].fill = PatternFill("solid", fgColor=Color(theme=theme))
        sheet[name].font = Font(color=Color(theme=0))
    sheet["D1"].fill = PatternFill("solid", fgColor="FF0000")
    sheet.row_dimensions[5].hidden = True
    sheet.column_dimensions["C"].hidden = True

    assert find_in_workbook(save_workbook(workbook)) == []


def test_workbook_parts_outside_the_sheets_are_found():
    parts = {
        "xl/threadedComments/threadedComment1.xml": '<ThreadedComments><threadedComment ref="A1"/></ThreadedComments>',
        "xl/pivotCache/pivotCacheRecords1.xml": '<pivotCacheRecords><r><s v="Jo"/></r></pivotCacheRecords>',
        "xl/externalLinks/externalLink1.xml": '<externalLink><cell r="A1"><v>Jo</v></cell></externalLink>',
    }

    assert find_in_workbook(add_parts(save_workbook(Workbook()), parts)) == [
        "comments or notes",
        "the data behind a pivot table",
        "data copied from a linked workbook",
    ]


@pytest.mark.parametrize(
    ("part", "xml", "found"),
    [
        ("slides", '<sld show="0"/>', ["hidden slides"]),
        ("notesSlides", '<notes><sp><ph type="body"/><t>Jo</t></sp></notes>', ["speaker notes"]),
        ("notesSlides", '<notes><sp><ph type="body"/></sp><sp><ph type="sldNum"/><t>1</t></sp></notes>', []),
        ("comments", "<cmLst><cm/></cmLst>", ["comments"]),
    ],
)
def test_presentation(part, xml, found):
    data = add_parts(b"", {"ppt/presentation.xml": "<presentation/>", f"ppt/{part}/part1.xml": xml})

    assert find_in_presentation(data) == found


@pytest.fixture(params=["word", "xl", "ppt"])
def check_with_parts(request):
    """Check a clean Office file of each type, with more parts in its main folder."""
    name, data = {
        "word": ("a.docx", read_case("clauses.docx")),
        "xl": ("a.xlsx", save_workbook(Workbook())),
        "ppt": ("a.pptx", add_parts(b"", {"ppt/presentation.xml": "<presentation/>"})),
    }[request.param]

    def check(parts):
        return check_file(name, add_parts(data, {f"{request.param}/{path}": xml for path, xml in parts.items()}))

    return check


def relate(kind, target, mode="Internal"):
    return f'<Relationships><Relationship Type="types/{kind}" Target="{target}" TargetMode="{mode}"/></Relationships>'


def test_workbook_behind_a_chart_is_named_with_advice(check_with_parts):
    finding = check_with_parts(
        {"charts/_rels/chart1.xml.rels": relate("package", "../embeddings/a.xlsx"), "embeddings/a.xlsx": "Jo"}
    )

    assert finding.problem == "contains the whole workbook behind a chart"
    assert "paste it back as a picture" in str(finding)


@pytest.mark.parametrize(
    "parts",
    [{"embeddings/oleObject1.bin": "Jo"}, {"_rels/part.xml.rels": relate("oleObject", "a.bin"), "a.bin": "Jo"}],
    ids=["left behind", "in another folder"],
)
def test_embedded_file_is_named(check_with_parts, parts):
    assert check_with_parts(parts).problem == "contains embedded files"


def test_chart_that_links_to_its_workbook_passes(check_with_parts):
    assert check_with_parts({"charts/_rels/chart1.xml.rels": relate("oleObject", "a.xlsx", "External")}) is None


def test_pdf_that_only_restricts_editing_is_checked_and_its_links_and_fields_pass():
    writer = start_pdf()
    for kind in ("/Link", "/Widget", "/Redact", "/Square"):
        writer.add_annotation(0, {"/Subtype": kind, "/Rect": [0, 0, 9, 9]})
    writer.add_attachment("pupils.csv", b"Jo")
    writer.encrypt("", "owner", algorithm="AES-128")

    assert find_in_pdf(save_pdf(writer)) == [
        "redaction marks that have not been applied (page 1)",
        "drawn comments, such as boxes or stamps, that a reader can remove (page 1)",
        "attached files",
    ]


@pytest.mark.parametrize(
    "operators",
    [
        pytest.param(f"0 g {BOX} {TEXT}", id="black highlight"),
        pytest.param(f"1 0 0 rg {TEXT} 0 0 0 1 k {BOX}", id="box on top"),
        pytest.param(f"{TEXT} 2 0 0 -2 140 710 cm 0 0 m 22 0 l 22 6 l 0 6 l h f", id="scaled outline"),
    ],
)
def test_text_under_a_black_box_is_found(operators):
    assert find_in_pdf(save_pdf(start_pdf(operators))) == ["blacked-out text that can still be copied (page 1)"]


@pytest.mark.parametrize(
    "operators",
    [
        pytest.param(f"{BOX} 1 g {TEXT}", id="white on black"),
        pytest.param(f"q 1 1 0 rg {BOX} Q {TEXT}", id="yellow highlight"),
        pytest.param(f"{BOX} q 1 g {BOX} Q {TEXT}", id="panel on a shadow"),
        pytest.param(f"{TEXT} 72 703 200 0.6 re f", id="crossed out"),
        pytest.param(f"{TEXT} 60 690 200 30 re 61 691 198 28 re f*", id="frame"),
        pytest.param(f"{TEXT} 60 690 200 30 re 61 691 198 28 re W* n 60 690 200 30 re f", id="clipped to a frame"),
        pytest.param(f"{TEXT} 0 0 9 9 re W n {BOX}", id="clipped"),
        pytest.param(f"BT /F1 11 Tf 72 700 Td [(The pupil is )-4200(today)] TJ ET {BOX}", id="really redacted"),
    ],
)
def test_other_boxes_pass(operators):
    assert find_in_pdf(save_pdf(start_pdf(operators))) == []


def test_long_file_says_what_was_not_checked(monkeypatch):
    monkeypatch.setattr("signpost.inputs.limits.MAX_CHECKED_PDF_BYTES", 10)
    monkeypatch.setattr("signpost.inputs.limits.MAX_CHECKED_SHEET_BYTES", 10)

    assert find_in_pdf(save_pdf(start_pdf(BOX))) == ["too much to check for blacked-out text (page 1)"]
    assert "too many cells" in find_in_workbook(read_case("extra-sheet.xlsx"))[1]
