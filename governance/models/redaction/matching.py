"""Find and replace repeats of withheld text, ignoring case, accents, spacing and HTML markup."""

import re
import unicodedata
from collections.abc import Callable, Collection, Iterable, Iterator
from dataclasses import dataclass, field
from functools import lru_cache
from typing import Any

from django.utils.text import slugify

from governance.models.redaction.boilerplate import is_stock
from governance.models.redaction.columns import ERASED

# Shorter words than these say too little to be looked for elsewhere; a paragraph of a text, than these.
_SHORTEST, _SHORTEST_NAME, _SHORTEST_PARAGRAPH = 8, 5, 24


# Which are typed one for the other.
_ALIKE = {
    **dict.fromkeys("‘’ʼ`´", "'"),
    **dict.fromkeys("“”", '"'),
    **dict.fromkeys("‐‑‒–—−", "-"),
    **dict.fromkeys("\u00ad\u200b\u200c\u200d\u2060\ufeff", ""),  # take no room
}
# What marks up a text. Around a block there is a space; every other mark may stand in the middle of a word. What a mark says
# beside its name, such as the address of a link, is read after the text.
_BLOCK = (
    "address|article|aside|blockquote|br|caption|dd|div|dl|dt|figcaption|figure|footer|h[1-6]|header|hr|li|main|nav|ol|p|pre|"
    "section|table|tbody|td|tfoot|th|thead|tr|ul"
)
_MARK = re.compile(rf"</?(?:({_BLOCK})|[a-z][a-z0-9-]*)(\s[^<>]*)?/?>")
# A space or several, also as HTML and JSON write them; and the characters that HTML writes otherwise.
_SPACES = r"(?:\s|&nbsp;|\\[nrt])+"
_ESCAPED = {"&amp;": "&", "&lt;": "<", "&gt;": ">", "&quot;": '"', "&#39;": "'", "&#x27;": "'"}
_WRITTEN = re.compile("|".join([r"&nbsp;|\\[nrt]", *_ESCAPED]))
_IS_ALIKE = re.compile(f"[{''.join(_ALIKE)}]")
# No accent that is a character of its own comes before these (Unicode, Combining Diacritical Marks).
_MAY_BE_AN_ACCENT = re.compile("[\u0300-\U0010ffff]")
_SPACE_OR_CHARACTER = re.compile("|".join([_SPACES, *_ESCAPED, "."]), re.DOTALL)


def plainly(text: str) -> str:
    """The text for comparing: small letters without marks and accents, one sort of space, apostrophe and hyphen."""
    return _in_plain_letters(_unmarked(text))


def _in_plain_letters(text: str) -> str:
    text = _alike(_with_single_spaces(text))
    if not text.isascii():
        text = _alike(_MAY_BE_AN_ACCENT.sub(_unless_an_accent, unicodedata.normalize("NFKD", text)))
    return text.casefold()


# What stands before the first word of a sentence, a line, a point of a list or a paragraph.
_A_BEGINNING = re.compile(r"(?:\n(?:- |#+ )?|[.!?:]\s|<(?:p|li|td|h\d)>)\s*\Z")
_AS_FAR_BACK = 8
# What stands after the last word of one.
_AN_END = re.compile(r"\s*(?:\Z|\n|</(?:p|li|td|h\d)>)|(?<=[.!?])\s")

# Every text of the record is read so when words are erased, so each step is one that Python takes in C.


def _unmarked(text: str, block: str = " ") -> str:
    return _apart(text, block)[0]


def _apart(text: str, block: str = " ") -> tuple[str, str]:
    """The text without its marks, and what these say."""
    if "<" not in text:
        return text, ""
    parts = _MARK.split(text)  # the text up to a mark, the block that it marks, what else it says; and so on
    said = "<".join(["", *filter(None, parts[2::3])])
    parts[1::3] = [block if each else "" for each in parts[1::3]]
    parts[2::3] = [""] * len(parts[2::3])
    return "".join(parts), said


def _typed_at(text: str) -> list[int | None]:
    """Where in the text each character of the same is typed; None for what stands between its parts."""
    between: list[int | None] = []
    said: list[int | None] = []
    end = 0
    for mark in _MARK.finditer(text):
        between += [*range(end, mark.start()), *([None] if mark[1] else [])]
        said += [None, *range(*mark.span(2))] if mark[2] else []
        end = mark.end()
    return [*between, *range(end, len(text)), *said]


def _with_single_spaces(text: str) -> str:
    if "&" in text or "\\" in text:
        text = _WRITTEN.sub(lambda found: _ESCAPED.get(found[0], " "), text)
    start, end = (" " if edge.isspace() else "" for edge in (text[:1], text[-1:]))
    inside = " ".join(text.split())
    return f"{start}{inside}{end}" if inside else start


def _alike(text: str) -> str:
    return _IS_ALIKE.sub(lambda found: _ALIKE[found[0]], text)


def _unless_an_accent(found: re.Match[str]) -> str:
    return "" if unicodedata.combining(found[0]) else found[0]


@lru_cache(maxsize=4096)
def _plain(character: str) -> str:
    """The same of one character, or of one space however it is written: to know where in a text something stands."""
    return _in_plain_letters(character)


@lru_cache(maxsize=32)
def searched(text: str) -> str:
    """The text in which words are looked for, made once: it is compared with all that is withheld."""
    return _in_plain_letters("".join(_apart(text)))


@dataclass(frozen=True, slots=True)
class Copy:
    """Words that are not read, wherever a row that belongs to one of `within` repeats them (anywhere, when empty),
    however they are typed there."""

    said: str
    notice: str
    within: frozenset[str]
    plain: str = field(init=False)
    words: re.Pattern[str] = field(init=False)
    address: str = field(init=False)

    def __post_init__(self) -> None:
        """As whole words."""
        object.__setattr__(self, "address", slugify(self.said))
        plain = plainly(self.said).strip()
        object.__setattr__(self, "plain", plain)
        start, end = (r"\b" if each.isalnum() else "" for each in (plain[0], plain[-1]))
        object.__setattr__(self, "words", re.compile(f"{start}{re.escape(plain)}{end}"))

    def is_in(self, text: str) -> bool:
        """Whether a text repeats the words, wherever it stands."""
        read = searched(text)
        return self.plain in read and bool(self.words.search(read))

    def is_repeated_in(self, text: str, belongs: Callable[[], frozenset[str]]) -> bool:
        """Whether the text of a row repeats the words where they are not read; what the row belongs to is asked only
        when it must be known."""
        return self.is_in(text) and (not self.within or bool(self.within & belongs()))

    def is_named_in(self, address: str, belongs: Callable[[], frozenset[str]]) -> bool:
        """Whether an address is made of the words."""
        is_part = says_something(self.address) and f"-{self.address}-" in f"-{address}-"
        return is_part and (not self.within or bool(self.within & belongs()))

    def taken_out_of(self, text: str) -> str:
        """The text with the notice where it repeats the words, with a capital where a sentence or a line begins; a notice that
        is a sentence stands in brackets within another. What marks the text up stays."""
        typed = list(text)
        for places in self._places(text):
            first, last = places[0], places[-1]
            before = ("\n" if first <= _AS_FAR_BACK else "") + text[max(0, first - _AS_FAR_BACK) : first]
            begins = _A_BEGINNING.search(before)
            is_within = self.notice.endswith(".") and not (begins and _AN_END.match(text, last + 1))
            notice = f"[{self.notice[:-1]}]" if is_within else self.notice
            for place in places:
                typed[place] = ""
            typed[first] = notice[:1].upper() + notice[1:] if begins else notice
        return "".join(typed)

    def typed_in(self, text: str) -> list[str]:
        """The words as they are typed in a text, letter by letter, wherever it repeats them."""
        places = self._places(text) if self.is_in(text) else ()
        return [text[each[0] : each[-1] + 1] for each in places]

    def _places(self, text: str) -> Iterator[list[int]]:
        """The places of the letters, each time that a text repeats the words."""
        came_from: list[int] = []
        ends = [0]
        for number, each in enumerate(_SPACE_OR_CHARACTER.findall("".join(_apart(text)))):
            came_from += [number] * len(_plain(each))
            ends.append(ends[-1] + len(each))
        came_from.append(len(ends) - 1)
        typed_at = _typed_at(text)
        for found in self.words.finditer(searched(text)):
            # With the accents of the last letter.
            last = max(came_from[found.end() - 1] + 1, came_from[found.end()])
            places = typed_at[ends[came_from[found.start()]] : ends[last]]
            yield [place for place in places if place is not None]


def says_something(address: str) -> bool:
    """Whether an address is made of words: one of figures alone, such as `2022-2025`, names nobody."""
    return any(each.isalpha() for each in address)


def without(value: Any, copies: Iterable[Copy]) -> Any:
    """Something that JSON can hold, with the notice of each of the copies where it repeats its words."""

    def read(text: str) -> str:
        for each in copies:
            text = each.taken_out_of(text) if each.is_in(text) else text
        return text

    return with_texts(value, read)


def with_texts(value: Any, read: Callable[[str], str]) -> Any:
    """Something that JSON can hold, with each text in it as it is to be `read`."""
    match value:
        case str():
            return read(value)
        case list():
            return [with_texts(each, read) for each in value]
        case dict():
            return {name: with_texts(each, read) for name, each in value.items()}
    return value


def copies_of(
    words: str,
    *,
    notice: str,
    within: frozenset[str] = frozenset(),
    is_name: bool = False,
    is_text: bool = False,
    titles: Collection[str] = (),
) -> Iterator[Copy]:
    """Each paragraph of the words that is known again, the longest first: it is long enough, and has a word of its own beside
    what any decision may say and the `titles` of a text. A name is one whatever words it is made of."""
    shortest = _SHORTEST_PARAGRAPH if is_text else _SHORTEST_NAME if is_name else _SHORTEST
    lines = {line.strip() for line in (_unmarked(words, block="\n") if is_text else words).splitlines()}
    for line in sorted({words.strip(), *lines} if not is_text else lines, key=len, reverse=True):
        if len(line) < shortest or line == ERASED or not (plain := plainly(line).strip()):
            continue
        if is_name or not is_stock(plain, titles):
            yield Copy(line, notice, within)
