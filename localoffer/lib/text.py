"""Strip control characters, which come with text pasted from PDFs and are rejected by PostgreSQL, XML and
spreadsheets.
"""

import re

CONTROLS = re.compile(r"[\x00-\x08\x0b\x0c\x0e-\x1f\x7f\ufffe\uffff]")


def strip_control_characters(text: str) -> str:
    return CONTROLS.sub("", text)
