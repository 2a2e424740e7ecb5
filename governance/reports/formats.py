"""Render an outline in the file format that an extension names."""

from governance.exports import to_html
from governance.exports.letterhead import Letterhead
from governance.exports.outline import Outline
from governance.exports.registry import FORMS
from governance.exports.to_docx import BadTemplate


class FormatError(ValueError):
    """The format is unknown, or this server cannot produce it."""


def render(outline: Outline, letterhead: Letterhead, extension: str) -> bytes:
    """Return the file's bytes. `extension` is "pdf", "docx" or "html"."""
    if extension == "html":
        return to_html.written(outline, letterhead)
    if extension not in FORMS:
        raise FormatError("The file name must end in .pdf, .docx or .html.")
    if not FORMS[extension].is_possible():
        raise FormatError("This server cannot make PDF files because Pango is not installed. Use .docx or .html.")
    try:
        return FORMS[extension].written(outline, letterhead)
    except BadTemplate as error:
        raise FormatError(str(error)) from error


def paper_extension() -> str:
    """Return the format for an agenda paper: PDF where the server can make one."""
    return "pdf" if FORMS["pdf"].is_possible() else "docx"
