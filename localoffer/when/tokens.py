"""Split text into known words, numbers, times and dates in figures."""

import re
from collections.abc import Iterator
from typing import Any

from localoffer.when.types import Clock, Kind, Part, WrittenDate
from localoffer.when.words import IGNORED, WORDS, squash

_TOKEN = re.compile(
    r"""
      (?P<link>    (?:https?://|www\.)\S+ | 0\d{2,4}\ ?\d{3,4}\ ?\d{3,4}
                 | [\w.]{1,40}@[a-z][\w-]*(?:\.[a-z]+)+ )
    | (?P<price>   £\ ?\d+(?:\.\d\d)? (?:(?:\ per\ |\ a\ |/)[a-z]+)? )
    | (?P<age>     \d\d?\+(?!\ ?\d) )
    | (?P<date>    \d{4}-\d\d-\d\d
                 | \d\d?(?P<mark>[/.-])(?:\d\d?|[a-z]{3,9})(?P=mark)(?:\d{4}|\d\d)\b(?![:.]\d)
                 | \d\d?/\d\d?\b(?![:.]\d) )
    | (?P<ordinal> \d\d?(?:st|nd|rd|th)\b )
    | (?P<number>  (?P<hour>\d\d?) (?:[:.]?(?P<minute>\d\d)(?::\d\d)?)? (?!\d)
                   (?:\ ?(?P<half>[ap]\.m\b\.?|[ap]m|(?<=\d)[ap]|noon|midday|midnight)(?![a-z]))? )
    | [^\W\d_]+(?:'[a-z]+)? | \d+ | [^\s'] | \n
    """,
    re.VERBOSE | re.IGNORECASE,
)
_PLAIN_MARKS = str.maketrans("‐‑‒–—−’‘\xa0\t", "------''  ")
_PREFIXES = {key[:length] for key in WORDS for length in range(1, len(key) + 1)}
_YEARS = range(2001, 2100)
_ABBREVIATED = (Kind.DAY, Kind.MONTH, Kind.OTHER, Kind.EXCEPT)


def tokenise(text: str) -> list[Part]:
    """Return the smallest parts of any text, in order."""
    tokens: list[Part] = []
    for kind, value, start, end in _scan(text.translate(_PLAIN_MARKS)):
        words = text[start:end]
        ends_abbreviation = words == "." and tokens and _is_abbreviation(tokens[-1])
        if words.lower() not in IGNORED and not ends_abbreviation:
            tokens.append(Part(kind, value, words, start, end))
    return tokens


def _is_abbreviation(token: Part) -> bool:
    return token.kind in _ABBREVIATED and len(token.text) <= len("thurs")


def _scan(text: str) -> Iterator[tuple[Kind, Any, int, int]]:
    position = 0
    while match := _TOKEN.search(text, position):
        if phrase := _find_longest_phrase(match):
            kind, value = WORDS[squash(phrase)]
        else:
            kind, value = _read_figures(match)
        position = match.start() + len(phrase or match[0])
        yield kind, value, match.start(), position


def _find_longest_phrase(first: re.Match[str]) -> str:
    if first[0] == "-":
        return "-"
    if squash(first[0]) not in _PREFIXES:
        return ""  # most words, which need not be matched again
    longest = ""
    for last in _TOKEN.finditer(first.string, first.start()):
        phrase = first.string[first.start() : last.end()]
        key = squash(phrase)
        if key not in _PREFIXES:
            break
        if key in WORDS and last[0] != "-":
            longest = phrase
    return longest


def _read_figures(match: re.Match[str]) -> tuple[Kind, Any]:
    match match.lastgroup:
        case "price" | "age":
            return Kind.LABEL, None
        case "link":
            return Kind.REMARK, None
        case "date":
            return Kind.DATES, (_read_date(match[0]),)
        case "ordinal":
            return Kind.ORDINAL, int(match[0][:-2])
        case "number":
            return _read_number(match)
    return Kind.WORD, None


def _read_date(text: str) -> WrittenDate:
    pieces = re.split("[/.-]", text)
    if len(pieces[0]) == len("2027"):
        pieces.reverse()
    day, month, *year = pieces
    if not month.isdecimal():
        kind, number = WORDS.get(squash(month), (Kind.WORD, None))
        month = number if kind == Kind.MONTH else "0"
    if not year:
        return WrittenDate(int(day), int(month))
    century = 2000 if len(year[0]) == len("27") else 0
    return WrittenDate(int(day), int(month), century + int(year[0]))


def _read_number(match: re.Match[str]) -> tuple[Kind, Any]:
    if match[0] == match["hour"]:
        return Kind.NUMBER, int(match[0])
    if match[0].isdecimal() and int(match[0]) in _YEARS:
        return Kind.YEAR, int(match[0])
    half = (match["half"] or "").lower()
    if half:
        half = "am" if half.startswith(("a", "midnight")) else "pm"
    clock = Clock(int(match["hour"]), int(match["minute"] or 0), half)
    return Kind.CLOCK, clock._replace(is_padded=match[0].startswith("0"), has_minutes=bool(match["minute"]))
