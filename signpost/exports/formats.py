"""The file formats in which an outline can be downloaded."""

import io
from contextlib import redirect_stdout
from dataclasses import dataclass
from functools import cache
from importlib import import_module

from signpost.exports.letterhead import Letterhead
from signpost.exports.outline import Outline


@dataclass(frozen=True, slots=True)
class FileFormat:
    """A download format. Its module is imported lazily, because the libraries are large and PDF needs Pango."""

    label: str
    media_type: str
    module: str

    def is_available(self) -> bool:
        return can_import(self.module)

    def render(self, outline: Outline, letterhead: Letterhead) -> bytes:
        return import_module(self.module).render(outline, letterhead)


FORMATS: dict[str, FileFormat] = {
    "pdf": FileFormat("PDF", "application/pdf", "signpost.exports.to_pdf"),
    "docx": FileFormat(
        "Word", "application/vnd.openxmlformats-officedocument.wordprocessingml.document", "signpost.exports.to_docx"
    ),
}


@cache
def can_import(module: str) -> bool:
    """Return whether the module's system libraries are installed. Python would retry a failed import every time."""
    try:
        import_module(module)
    except OSError as error:
        # A system library that fails to load, such as Pango, sets no errno. A missing or unreadable file does.
        if error.errno is not None:
            raise
        return False
    return True


def load_formats() -> dict[str, str]:
    """Return `available_formats()`, without the notice that WeasyPrint prints if Pango is missing.

    Call it before starting threads, whose output would be lost too.
    """
    with redirect_stdout(io.StringIO()):
        return available_formats()


def available_formats() -> dict[str, str]:
    """Return the label of each format that this server can produce, by extension."""
    return {
        extension: file_format.label for extension, file_format in sorted(FORMATS.items()) if file_format.is_available()
    }
