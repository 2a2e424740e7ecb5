"""Word files have the council's design, on A4 with page numbers."""

from io import BytesIO
from zipfile import ZipFile

import pytest
from docx import Document
from docx.opc.constants import RELATIONSHIP_TYPE
from docx.opc.packuri import PackURI
from docx.opc.part import Part
from docx.shared import Mm
from PIL import Image

from signpost.exports import to_docx
from signpost.exports.letterhead import Letterhead
from signpost.exports.outline import Heading, Outline
from signpost.exports.word.elements import make
from signpost.exports.word.styles import set_numbering
from signpost.exports.word.template_upload import prepare_template
from signpost.inputs.exceptions import UnreadableInputError
from signpost.word.reader import read_word

pytestmark = pytest.mark.everyday

AGENDA = Outline("Agenda", "", (Heading("1. Apologies"),))


def save(document):
    document.save(file := BytesIO())
    return file.getvalue()


def unzip(data):
    with ZipFile(BytesIO(data)) as archive:
        return {name: archive.read(name) for name in archive.namelist()}


def replace_in(data, old, new):
    with ZipFile(file := BytesIO(), "w") as archive:
        for name, content in unzip(data).items():
            archive.writestr(name, content.replace(old, new))
    return file.getvalue()


def add_logo(paragraph):
    Image.new("RGB", (90, 30), "purple").save(png := BytesIO(), "PNG")
    paragraph.add_run().add_picture(png)


def fields(footer):
    return footer.part.element.xpath("//w:fldSimple/@w:instr")


@pytest.fixture
def render(tmp_path):
    def with_template(data):
        path = tmp_path / "template.docx"
        path.write_bytes(prepare_template(data))
        return Document(BytesIO(to_docx.render(AGENDA, Letterhead("Anytown", word_template=str(path)))))

    return with_template


def test_files_are_a4_in_british_english_with_page_numbers(render):
    american = save(Document())

    for file in (Document(BytesIO(to_docx.render(AGENDA, Letterhead("Anytown")))), render(american)):
        (section,) = file.sections
        assert (round(section.page_width.mm), round(section.page_height.mm)) == (210, 297)
        assert set(file.styles.element.xpath("//w:lang/@w:val")) == {"en-GB"}
        assert fields(section.footer) == ["PAGE", "NUMPAGES"]
        assert section.header.paragraphs[0].text == "Anytown"


def test_a_dotx_keeps_its_first_page_logo_and_its_own_page_numbers(render):
    own = Document()
    own.sections[0].different_first_page_header_footer = True
    add_logo(own.sections[0].first_page_header.paragraphs[0])
    own.sections[0].footer.paragraphs[0]._p.append(make("fldSimple", instr=" PAGE "))

    (section,) = render(replace_in(save(own), b"document.main", b"template.main")).sections

    assert section.different_first_page_header_footer
    assert section.first_page_header.part.element.xpath("//w:drawing")
    assert fields(section.footer) == [" PAGE "]


def test_an_old_report_gives_only_its_design(render):
    own = Document()
    own.sections[0].footer.paragraphs[0].text = "Civic Centre"
    own.core_properties.last_modified_by = "Sam Jones"
    own.add_comment(own.add_paragraph("About Sam Jones").runs, "Ask Sam Jones")
    add_logo(own.add_paragraph())
    own.add_section()
    own.add_section().page_width = Mm(297)

    file = render(save(own))

    assert not [name for name, content in unzip(save(file)).items() if b"Sam Jones" in content or "media" in name]
    (section,) = file.sections
    assert section.page_width < section.page_height
    assert (section.footer.paragraphs[0].text, fields(section.footer)) == ("Civic Centre", ["PAGE", "NUMPAGES"])


def test_headings_have_the_template_font_without_a_second_number(render):
    own = Document()
    style = own.styles["Heading 1"]
    style.font.name, style.style_id = "Verdana", "Pennawd1"
    set_numbering(style.element, 5, 0)

    used = render(save(own)).paragraphs[-1].style

    assert (used.font.name, used.element.xpath(".//w:numPr")) == ("Verdana", [])


def test_a_damaged_template_is_rejected():
    for data in (save(Document())[:-200], replace_in(save(Document()), b"</w:styles>", b"")):
        with pytest.raises(UnreadableInputError) as raised:
            prepare_template(data)
        assert raised.value.code == "damaged"


@pytest.mark.parametrize("margin", [b"1133.8582677165355", b"56.7pt"])
def test_fractional_margins_are_rounded(render, margin):
    own = replace_in(save(Document()), b'w:left="1800"', b'w:left="%s"' % margin)

    assert render(own).sections[0].left_margin.twips == 1134


def test_a_strict_file_with_a_renamed_main_part_is_read_and_can_be_a_template(render):
    own = Document()
    own.add_heading("Aims")
    own.part.partname = type(own.part.partname)("/word/document2.xml")
    data = save(own)
    for name in (b"wordprocessingml", b"officeDocument", b"drawingml"):
        data = replace_in(data, b"schemas.openxmlformats.org/%s/2006" % name, b"purl.oclc.org/ooxml/%s" % name)

    assert read_word(data).html == "<h2>Aims</h2>"
    assert render(data).paragraphs[0].text == "Agenda"


def test_embedded_file_is_removed_from_the_body_and_refused_in_a_header():
    document = Document()
    workbook = Part(PackURI("/word/embeddings/pupils.xlsx"), "application/octet-stream", b"Jo")
    document.part.relate_to(workbook, RELATIONSHIP_TYPE.PACKAGE)
    assert b"Jo" not in unzip(prepare_template(save(document))).values()

    document.sections[0].header.part.relate_to(workbook, RELATIONSHIP_TYPE.PACKAGE)
    with pytest.raises(UnreadableInputError) as raised:
        prepare_template(save(document))
    assert raised.value.code == "embedded_file"
