"""Generate committee papers. Each section has ten numbered paragraphs, and every other one has a table."""

from io import BytesIO
from random import Random

import docx
from docx.shared import Mm
from PIL import Image, ImageDraw

from signpost.exports import to_pdf
from signpost.exports.letterhead import Letterhead
from signpost.exports.outline import Outline, PinnedText

SENTENCE = (
    "the board and its partners will improve support for children with special educational needs in local schools"
)
PARAGRAPHS = 10
ROWS = 8
COLUMNS = 4

_random = Random(1)


def words(count: int) -> str:
    return " ".join(_random.choices(SENTENCE.split(), k=count)).capitalize()


def html_report(sections: int) -> str:
    parts = []
    for section in range(1, sections + 1):
        parts.append(f"<h2>{section} {words(4)}</h2>")
        parts += (f"<p>{section}.{number + 1} {words(60)}.</p>" for number in range(PARAGRAPHS))
        if section % 2:
            rows = ("".join(f"<td>{words(5)}</td>" for _ in range(COLUMNS)) for _ in range(ROWS))
            parts.append(f"<table><tr>{'</tr><tr>'.join(rows)}</tr></table>")
    return "".join(parts)


def pdf_report(sections: int) -> bytes:
    return to_pdf.render(Outline("Appendix", words(5), (PinnedText(html_report(sections)),)), Letterhead("Council"))


def word_report(sections: int) -> bytes:
    """Return a Word file that also has a photo in every tenth section."""
    document = docx.Document()
    output = BytesIO()
    for section in range(1, sections + 1):
        document.add_heading(f"{section} {words(4)}")
        for _ in range(PARAGRAPHS):
            document.add_paragraph(f"{words(60)}.", style="List Number")
        if section % 2:
            for row in document.add_table(ROWS, COLUMNS).rows:
                for cell in row.cells:
                    cell.text = words(5)
        if section % 10 == 0:
            photo = BytesIO()
            Image.frombytes("RGB", (160, 90), _random.randbytes(160 * 90 * 3)).resize((1600, 900)).save(photo, "JPEG")
            document.add_picture(photo, width=Mm(150))
    document.save(output)
    return output.getvalue()


def scan(pages: int) -> bytes:
    """Return a PDF of A4 images at 150 dots per inch, with no text layer."""
    images = [Image.new("L", (1240, 1754), 240) for _ in range(pages)]
    output = BytesIO()
    for image in images:
        ImageDraw.Draw(image).text((100, 100), "\n".join(words(14) for _ in range(50)), font_size=22, spacing=10)
    images[0].save(output, "PDF", resolution=150, save_all=True, append_images=images[1:])
    return output.getvalue()
