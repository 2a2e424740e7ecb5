"""Word-level diffs for reviewing changes."""

import re
from difflib import SequenceMatcher

_WORDS = re.compile(r"\s+|\S+")
Piece = tuple[str, str]  # ("same", "gone" or "new", text)


def diff_words(old: str, new: str) -> list[Piece]:
    """Return the unchanged, removed and added runs of text, in order."""
    before, after = _WORDS.findall(old), _WORDS.findall(new)
    pieces: list[Piece] = []
    for opcode, first, last, begin, end in SequenceMatcher(None, before, after, autojunk=False).get_opcodes():
        if opcode == "equal":
            pieces.append(("same", "".join(before[first:last])))
            continue
        if first < last:
            pieces.append(("gone", "".join(before[first:last])))
        if begin < end:
            pieces.append(("new", "".join(after[begin:end])))
    return pieces
