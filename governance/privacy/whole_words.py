"""Replace erased text only where it stands as whole words, so that erasing "Mia" leaves "Miami"."""

import re

from governance.privacy.hiding.columns import ERASED

# In stored JSON, the letter of an escaped line break does not belong to the next word.
_ENDS_IN_ESCAPE = re.compile(r"\\[nrt]\Z")


def erase_words(text: str, words: str) -> str:
    """Replace each exact copy of `words` with the erasure marker, unless it is part of a longer word."""
    first, *rest = text.split(words)
    pieces = [first]
    end = len(first)
    for piece in rest:
        start = end
        end = start + len(words)
        pieces += [words if _is_inside_word(text, start) or _is_inside_word(text, end) else ERASED, piece]
        end += len(piece)
    return "".join(pieces)


def has_words(text: str, words: str) -> bool:
    return erase_words(text, words) != text


def _is_inside_word(text: str, position: int) -> bool:
    if position in (0, len(text)) or _ENDS_IN_ESCAPE.search(text, max(0, position - 2), position):
        return False
    return text[position - 1 : position + 1].isalpha()
