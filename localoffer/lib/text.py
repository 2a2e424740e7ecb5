"""Text without the characters that nobody sees. They come along with what is copied from a PDF, and PostgreSQL, XML or a
spreadsheet refuses them."""

import re

CONTROLS = re.compile(r"[\x00-\x08\x0b\x0c\x0e-\x1f\x7f\ufffe\uffff]")


def legible(text: str) -> str:
    return CONTROLS.sub("", text)
