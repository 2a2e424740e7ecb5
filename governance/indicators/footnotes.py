"""Find the footnotes that name a council in the guidance of a Department for Education release."""

import re
from collections import defaultdict
from collections.abc import Iterable

FILE_NAME = re.compile(r"Filename: (.+)")
FOOTNOTE = re.compile(r"[0-9]+\. (.+)")
# Tables have “Bristol, City of” and “County Durham” where prose has “Bristol” and “Durham”.
FORMAL_TITLE = re.compile(r", (City|County) of$|^County ")


def read_footnotes(guidance: str) -> dict[str, list[str]]:
    """Return the footnotes by the file name of their table."""
    footnotes: dict[str, list[str]] = defaultdict(list)
    file_name = ""
    for line in guidance.splitlines():
        text = " ".join(line.split())
        if match := FILE_NAME.fullmatch(text):
            file_name = match[1].casefold()
        elif match := FOOTNOTE.fullmatch(text):
            footnotes[file_name].append(match[1])
    return footnotes


def group_by_council(footnotes: Iterable[str], councils: Iterable[str]) -> dict[str, str]:
    """Return the footnotes that name each council, one on each line."""
    short_names = {council: FORMAL_TITLE.sub("", council) for council in councils}
    # Longest first, so that a note on North East Lincolnshire is not one on Lincolnshire.
    names = "|".join(map(re.escape, sorted(short_names.values(), key=len, reverse=True)))
    named = {note: re.findall(rf"\b(?:{names})\b", note) for note in footnotes}
    return {council: "\n".join(note for note in named if name in named[note]) for council, name in short_names.items()}
