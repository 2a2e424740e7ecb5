"""Strip the characters that office files cannot hold."""

import re

# Invisible characters that arrive with pasted text. XML 1.0 (section 2.2) forbids them.
_CONTROL_CHARACTERS = re.compile("[\x00-\x08\x0b\x0c\x0e-\x1f\ufffe\uffff]")


def strip_control_characters(text: str) -> str:
    """Replace the characters that Word and Excel files cannot hold with spaces."""
    return _CONTROL_CHARACTERS.sub(" ", text)
