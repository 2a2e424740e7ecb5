"""Read the visible text of a PDF or Word file."""

import logging

from django.utils.module_loading import import_string

from signpost.inputs import limits

# Given by name, because the libraries that they use are slow to import.
READERS = {
    "pdf": "signpost.hidden_content.pdf.iter_page_texts",
    "docx": "signpost.word.reader.iter_paragraph_texts",
}

logger = logging.getLogger(__name__)


def read_visible_text(extension: str, data: bytes) -> str:
    """Return as much as can be read within the limits, on one line. Other types of file have no text."""
    if extension.lower() not in READERS:
        return ""
    iter_parts = import_string(READERS[extension.lower()])
    text = ""
    try:
        for part in iter_parts(data):
            text += f" {part}"
            if len(text) >= limits.MAX_SEARCHED_FILE_CHARACTERS:
                break
    except Exception as error:  # noqa: BLE001 (the libraries raise many built-in exceptions for a damaged file)
        logger.info("A file's text could not be read to the end: %s", type(error).__name__)
    text = " ".join(text[: limits.MAX_SEARCHED_FILE_CHARACTERS].split())
    # A database cannot store NUL or half of a surrogate pair, and a soft hyphen would split its word.
    return "".join(filter(str.isprintable, text))
