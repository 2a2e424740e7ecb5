"""Warnings for the clerk about a paper's files. They need no conversion, so they can be shown at once."""

from django.utils.text import get_text_list

from governance.files import storage
from governance.meetings.papers import current_papers
from governance.models import Meeting
from governance.packs.content import get_extension, list_files
from governance.rules.exempt_information import is_private_paper
from signpost.errors import ErrorDetail

HIDDEN_CONTENT = "hidden_content"


def get_warning(extension: str, sha256: str, *, is_public: bool) -> ErrorDetail | None:
    if extension not in (".pdf", ".docx"):
        return ErrorDetail(
            f"A {extension} file cannot be printed in the pack, so the pack has a page with a link to it.",
            code="not_printable",
        )
    found = _find_unprinted(sha256) if extension == ".docx" and is_public else []
    if found is None:
        return ErrorDetail(
            "The Word file is too large or too damaged to check for comments, tracked changes and hidden text. "
            "Anyone can download it once it is published. Check it in Word, or replace it with a PDF.",
            code=HIDDEN_CONTENT,
        )
    if found:
        return ErrorDetail(
            f"The Word file contains {get_text_list([*found], 'and')}. The pack shows only the final text, but anyone "
            "can download the original once it is published. Replace it with a clean copy before publishing.",
            code=HIDDEN_CONTENT,
        )
    return None


def list_publication_warnings(meeting: Meeting) -> list[tuple[int, ErrorDetail]]:
    """Return the number and warning of each paper that is about to be published and needs one."""
    return [
        (paper.number, warning)
        for paper in current_papers(meeting).unpublished()
        for file in list_files(paper)
        if (warning := get_warning(get_extension(file), file.sha256, is_public=not is_private_paper(paper)))
    ]


def _find_unprinted(sha256: str) -> list[str] | None:
    from signpost.word.reader import find_unprinted  # noqa: PLC0415 (slow to import)

    try:
        return find_unprinted(storage.path(sha256).read_bytes())
    except OSError:
        return []
