"""Build a pack from files, without a database."""

from io import BytesIO
from pathlib import Path

from pypdf import PdfReader

from governance.files import storage
from governance.packs.content import Content, Section
from signpost.exports.letterhead import Letterhead
from signpost.exports.outline import Outline

CASES = Path(__file__).parent / "cases"


def build_pack(*papers: bytes) -> tuple[PdfReader, dict[str, list[str]]]:
    """Return the pack, and the notices for "paper-1" and so on."""
    from governance.packs.pdf import builder

    sections = []
    for number, data in enumerate(papers, 1):
        extension = ".pdf" if data.startswith(b"%PDF") else ".docx"
        file = {"sha256": storage.store(data), "extension": extension, "url": "https://example.org/"}
        sections.append(Section(f"paper-{number}", f"Paper {number}", "Report", **file))
    content = Content(Outline("Agenda pack", "", ()), (), tuple(sections), Letterhead(""), "", is_published=False)
    output = BytesIO()
    _, notices = builder.write(content, {}, output)
    return PdfReader(output), notices
