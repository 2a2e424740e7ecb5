"""Warnings for the clerk about a paper's files. They need no conversion, so they can be shown at once."""

import re
from zipfile import BadZipFile, ZipFile

from governance.files import storage
from governance.meetings.papers import current_papers
from governance.models import Meeting
from governance.packs.content import get_extension, list_files
from governance.rules.exempt_information import is_private_paper
from signpost.inputs import limits

_UNPRINTED = {
    "comments": re.compile(rb"<w:commentReference\b"),
    "tracked changes": re.compile(rb"<w:(del|ins|moveFrom)\b"),
    "hidden text": re.compile(rb'<w:vanish\b(?! w:val="(0|false|off)")'),
}


def get_warning(extension: str, sha256: str, *, is_public: bool) -> str:
    """Return the warning for a file, or "" if there is none."""
    if extension not in (".pdf", ".docx"):
        return f"A {extension} file cannot be printed in the pack, so the pack has a page with a link to it."
    if extension == ".pdf" or not is_public:
        return ""
    if found := _find_unprinted(sha256):
        return (
            f"The Word file contains {' and '.join(found)}. The pack shows only the final text, but the public "
            "can also download the original file. Replace it with a clean copy before publishing."
        )
    return "The public can also download the original Word file, with anything that the pack leaves out."


def list_publication_warnings(meeting: Meeting) -> list[str]:
    """Return the warnings for the papers that are about to be published."""
    return [
        f"Paper {paper.number}: {warning}"
        for paper in current_papers(meeting).unpublished()
        for file in list_files(paper)
        if (warning := get_warning(get_extension(file), file.sha256, is_public=not is_private_paper(paper)))
    ]


def _find_unprinted(sha256: str) -> list[str]:
    try:
        with ZipFile(storage.path(sha256)) as archive, archive.open("word/document.xml") as part:
            xml = part.read(limits.MAX_WORD_XML_BYTES)
    except (OSError, BadZipFile, KeyError):
        return []
    return [name for name, pattern in _UNPRINTED.items() if pattern.search(xml)]
