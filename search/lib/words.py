"""Split text in any script into normalised words. `analysis.plain` would split an Indic word at each vowel sign."""

import re

from search.lib import analysis

WILDCARD = "*"

_CHINESE = "\u3400-\u9fff"
_INDIC = "\u0900-\u0963\u0970-\u0dff"
# Chinese has no spaces, so each character counts as a word.
_WORD = re.compile(rf"[{_CHINESE}]|(?:[^\W_{_CHINESE}]|[{_INDIC}])+\*?")
# Letters that people type in place of each other, depending on their keyboard.
_VARIANTS = str.maketrans("łıđيىكةہ", "lidییکهه")
# Arabic joins "the" to its noun, along with "and", "with" or "for".
_ARABIC_ARTICLE = re.compile("^و?(?:ب?ال|لل)(?=...)")


def split_words(text: str) -> list[str]:
    """Return the words without case or accents. A word keeps a final WILDCARD."""
    return [_ARABIC_ARTICLE.sub("", word) for word in _WORD.findall(analysis.fold(text).translate(_VARIANTS))]


def is_latin(word: str) -> bool:
    return min(word) < "\N{GREEK CAPITAL LETTER HETA}"
