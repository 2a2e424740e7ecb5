"""Render an outline in the file format that an extension names."""

from signpost.exports import to_html
from signpost.exports.formats import FORMATS
from signpost.exports.letterhead import InvalidTemplateError, Letterhead
from signpost.exports.outline import Outline


class FormatError(ValueError):
    """The format is unknown, or this server cannot produce it."""


def render(outline: Outline, letterhead: Letterhead, extension: str) -> bytes:
    """Return the file's bytes. `extension` is "pdf", "docx" or "html"."""
    if extension == "html":
        return to_html.render(outline, letterhead)
    if extension not in FORMATS:
        raise FormatError("The file name must end in .pdf, .docx or .html.")
    if not FORMATS[extension].is_available():
        raise FormatError("This server cannot make PDF files because Pango is not installed. Use .docx or .html.")
    try:
        return FORMATS[extension].render(outline, letterhead)
    except InvalidTemplateError as error:
        raise FormatError(str(error)) from error


def paper_extension() -> str:
    """Return the format for an agenda paper: PDF where the server can make one."""
    return "pdf" if FORMATS["pdf"].is_available() else "docx"
