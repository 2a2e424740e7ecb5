"""The demo's Word template, files for trying the import and the check for hidden content, and an imported draft."""

from io import BytesIO

from django.core.files.base import ContentFile
from PIL import Image, ImageDraw
from wagtail.documents.models import Document

from cms.launch.demo.images import illustration
from cms.models import HomePage, SiteSettings, StandardPage
from cms.word import actions
from cms.word.content import WordContent
from cms.word.revision import CurrentDraft
from governance.core.files.images import read_original

SECTIONS = {
    "Purpose": ["This invented policy explains who can get travel training.", "Training is free."],
    "Who can apply": ["Young people aged 11 to 25 can apply.", "A school can apply with the family’s agreement."],
    "What happens next": ["A trainer visits within four weeks of an application under paragraph 3."],
}
PRIORITIES = {
    "Shorter waits": "Families get help while they wait for an assessment.",
    "Welcoming schools": "Every school has staff who understand autism.",
    "Routes into work": "More young people get a supported internship.",
}


def load() -> None:
    from signpost.word.reader import read_word  # noqa: PLC0415 (slow to import)

    data = _build_file()
    Document.objects.create(title="Sample Word file to import", file=ContentFile(data, name="travel-training.docx"))
    strategy = ContentFile(_build_strategy(), name="autism-strategy.docx")
    Document.objects.create(title="Sample strategy to import from Word", file=strategy)
    content = WordContent(read_word(data).html)
    parts = content.apply_choices(
        dict.fromkeys(content.get_bold_lines(), "h3"), dict.fromkeys(content.get_pictures(), "A bus at a bus stop")
    )
    page = StandardPage(title=content.title, introduction="This draft was imported from Word.")
    actions.save_draft(page, CurrentDraft(page).merge(parts), parent=HomePage.objects.get())


def _build_file() -> bytes:
    import docx  # noqa: PLC0415 (slow to import)
    from docx.enum.text import WD_COLOR_INDEX  # noqa: PLC0415 (as above)

    word = docx.Document()
    word.sections[0].header.paragraphs[0].text = "Draft for comment"
    word.add_paragraph("Travel training policy", "Title")
    for heading, paragraphs in SECTIONS.items():
        word.add_heading(heading)
        for text in paragraphs:
            word.add_paragraph(text, "List Number")
    example = word.add_paragraph("Last year, ")
    example.add_run("Sam Example").font.highlight_color = WD_COLOR_INDEX.BLACK
    example.add_run(" learnt the route to college in six weeks.")
    word.add_paragraph().add_run("Stages of training").bold = True
    table = word.add_table(rows=0, cols=2, style="Light Grid Accent 1")
    for row in (("Stage", "Who travels"), ("Planning", "You and your trainer"), ("Practice", ""), ("Check", "You")):
        for cell, text in zip(table.add_row().cells, row, strict=True):
            cell.text = text
    table.cell(1, 1).merge(table.cell(2, 1))
    word.add_picture(BytesIO(read_original(illustration("bus"))), width=docx.shared.Cm(12))
    file = BytesIO()
    word.save(file)
    return file.getvalue()


def _build_strategy() -> bytes:
    """Return a file with two lists, either of which the preview offers as the priorities."""
    import docx  # noqa: PLC0415 (slow to import)

    word = docx.Document()
    word.add_paragraph("Autism strategy", "Title")
    word.add_paragraph("This invented strategy says how we will support autistic children and young people.")
    word.add_heading("What families told us")
    for text in ("Waits are too long", "School can be overwhelming"):
        word.add_paragraph(text, "List Bullet")
    word.add_heading("Our priorities")
    for title, text in PRIORITIES.items():
        item = word.add_paragraph(style="List Number")
        item.add_run(title).bold = True
        item.add_run(f": {text}")
    file = BytesIO()
    word.save(file)
    return file.getvalue()


def add_template(site: SiteSettings) -> None:
    """Give the site a Word template with an invented logo, unless it has one. The caller saves the settings."""
    if site.word_template:
        return
    from docx.shared import Pt  # noqa: PLC0415 (slow to import)

    from signpost.exports.word.template import open_blank  # noqa: PLC0415 (slow to import)

    logo = Image.new("RGB", (120, 120), site.theme_colour)
    draw = ImageDraw.Draw(logo)
    draw.rectangle((52, 16, 62, 104), "white")
    draw.polygon([(22, 30), (84, 30), (102, 46), (84, 62), (22, 62)], "white")
    logo.save(png := BytesIO(), "PNG", dpi=(300, 300))
    template = open_blank()
    header = template.sections[0].header.paragraphs[0]
    header.add_run().add_picture(png)._inline.docPr.set("descr", "Logo")
    header.add_run(f"  {site.site_name}").bold = True
    header.paragraph_format.space_after = Pt(12)
    template.save(file := BytesIO())
    site.word_template.save("template.docx", ContentFile(file.getvalue()), save=False)


def load_hidden_sheet() -> None:
    """No page links to the workbook, so it is not public."""
    from openpyxl import Workbook  # noqa: PLC0415 (slow to import)

    workbook = Workbook()
    workbook.worksheets[0].append(["Pupils who had travel training (invented)", 1])
    pupils = workbook.create_sheet("Pupils")
    pupils.append(["An invented pupil", "Year 9"])
    pupils.sheet_state = "hidden"
    file = BytesIO()
    workbook.save(file)
    content = ContentFile(file.getvalue(), name="travel-training-figures.xlsx")
    Document.objects.create(title="Sample workbook with a hidden sheet", file=content)
