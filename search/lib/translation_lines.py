"""The format of a synonym group's translations, with one line for each language: "pl (machine-written): autyzm*"."""

import re

MACHINE_WRITTEN = "(machine-written)"

_LINE = re.compile(rf"([a-z]{{2}})(?: ?{re.escape(MACHINE_WRITTEN)})? ?:(.+)", re.IGNORECASE)
_COMMA = re.compile("[,\N{ARABIC COMMA}\N{FULLWIDTH COMMA}]")


def parse_line(line: str) -> tuple[str, list[str]]:
    """Return the language code and the phrases. A malformed line has neither."""
    if match := _LINE.fullmatch(line):
        return match[1].lower(), [phrase for phrase in _COMMA.split(match[2]) if any(map(str.isalpha, phrase))]
    return "", []
