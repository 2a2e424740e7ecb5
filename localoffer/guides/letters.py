"""Write the letters that a family can download from a guide and fill in.

In a letter's text, a blank line ends a paragraph and [square brackets] mark what to fill in. {recipient} stands for
the name and address of the SEND team.
"""

from io import BytesIO

from docx.shared import Pt

from localoffer.lib.text import strip_control_characters
from localoffer.models import GuideLetter
from localoffer.shared_contacts.presenters import get_letter_recipient
from signpost.exports.word import page_layout, template
from signpost.exports.word.styles import Styles
from signpost.resources import package_path

_UNKNOWN_RECIPIENT = [
    "The special educational needs and disabilities (SEND) team",
    "[Name and address of the council where your child lives]",
]
_STYLES = {"#": "Heading 1", "##": "Heading 2", "-": "List Bullet"}


def render_letter(letter: GuideLetter) -> bytes:
    """Return a Word file. It is the parent's letter, so it does not use the council's template or letterhead."""
    word_file = template.open_blank()
    word_file.core_properties.author = word_file.core_properties.comments = ""
    word_file.core_properties.title = str(letter.label)
    page_layout.set_paper(word_file)
    Styles(word_file).set_language("en-GB")
    word_file.styles["Heading 1"].font.size = Pt(13)
    word_file.styles["Heading 2"].font.size = Pt(12)
    text = package_path("localoffer", f"data/letters/{letter}.txt").read_text(encoding="utf-8")
    recipient = map(strip_control_characters, get_letter_recipient() or _UNKNOWN_RECIPIENT)
    text = text.replace("{recipient}", "\n".join(recipient))
    for block in text.strip().split("\n\n"):
        marker, _, rest = block.partition(" ")
        word_file.add_paragraph(rest if marker in _STYLES else block, _STYLES.get(marker, "Body Text"))
    file = BytesIO()
    word_file.save(file)
    return file.getvalue()
