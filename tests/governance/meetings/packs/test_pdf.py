"""Merging and stamping pages."""

from io import BytesIO

import pytest
from pypdf import PdfReader, PdfWriter, Transformation

from governance.meetings.packs.pdf.builder import stamp
from governance.meetings.packs.pdf.merger import Merger
from signpost.exports.formats import FORMATS
from signpost.exports.letterhead import Letterhead
from signpost.exports.outline import Outline, PinnedText

pytestmark = pytest.mark.everyday


@pytest.mark.parametrize(
    ("rotation", "corner", "direction"),
    [(0, (1, 0), (1, 0)), (90, (1, 1), (0, 1)), (180, (0, 1), (-1, 0)), (270, (0, 0), (0, -1))],
)
def test_number_is_upright_at_the_bottom_right_of_a_rotated_and_cropped_page(rotation, corner, direction):
    writer, found = PdfWriter(), {}
    page = writer.add_blank_page(1595, 1842).rotate(rotation)
    page.cropbox.lower_left = (1000, 1000)

    stamp(writer, page, header="", footer="", number="7", shrink=True)

    page.extract_text(visitor_text=lambda text, matrix, at, *_: found.update({text.strip(): (matrix, at)}))
    matrix, at = found["Page 7"]
    x, y = Transformation(matrix).apply_on(at[4:])
    assert ((x - 1000) / 595, (y - 1000) / 842) == pytest.approx(corner, abs=0.2)
    assert tuple(matrix[:2]) == direction


def test_each_merged_paper_keeps_its_own_tags_and_links_without_claiming_pdf_ua():
    html = '<p><a href="#note">1</a></p><h2 id="note" style="break-before: page">Notes</h2>'
    paper = FORMATS["pdf"].render(Outline("Report", "", (PinnedText(html),)), Letterhead(""))
    merger, output = Merger(title="Pack", author=""), BytesIO()
    merger.append("a", BytesIO(paper), "First", ["1", "2"])
    merger.append("b", BytesIO(paper), "Second", ["3", "4"])
    merger.write(output)

    pdf = PdfReader(output, strict=True)
    tree = pdf.root_object["/StructTreeRoot"]["/ParentTree"]["/Nums"]
    owners = dict(zip(tree[::2], tree[1::2], strict=True))
    for first, second in (pdf.pages[:2], pdf.pages[2:]):
        link, heading = first["/Annots"][0], owners[second["/StructParents"]][0].get_object()
        assert link["/Dest"][0] == second.indirect_reference
        assert owners[link["/StructParent"]]["/S"] == "/Link"
        assert (heading["/S"], heading.raw_get("/Pg")) == ("/H2", second.indirect_reference)
    assert pdf.xmp_metadata is None


def test_wide_table_gets_a_landscape_page():
    from governance.meetings.packs.pdf.builder import render_outline

    table = PinnedText(f"<table><tr>{'<td>Commissioning</td>' * 9}</tr></table>")

    page = PdfReader(render_outline(Outline("Plan", "", (table,))).file).pages[-1]

    assert page.mediabox.width > page.mediabox.height
