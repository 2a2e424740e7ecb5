"""Tokenise a query, keeping each word's position so that parsed filters can quote the original text."""

import re
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from functools import cache
from typing import NamedTuple

from search.lib.analysis import fold, plain, stem
from search.lib.calendar_words import MONTH_WORDS
from search.lib.data_files import rows
from search.lib.request_cache import cache_per_request
from search.parser import weekdays

MONTHS = tuple(words[0] for words in MONTH_WORDS)
_TOKEN = re.compile(
    r"\d{1,2}:[0-5]\d(?!\d)|£ ?\d+(?:\.\d+)?|\d+(?:\.\d+)?\+|\d+\.\d+|[^\W_]+(?:['\u2018\u2019\u02bc`´][^\W_]+)*"
)
_DASH = re.compile(r"\s*[-\u2013]\s*")
_WE_WOULD = re.compile(r"we\Wd", re.IGNORECASE)  # Not "Wed".
CONSUMED = "\u00b7"
_NUMERIC_DATE = re.compile(
    r"(?:(?<![\d/.£-])|(?<=/\d-)|(?<=/\d\d-))(?P<day>\d{1,2})(?P<by>[/.-])(?P<month>\d{1,2})"
    r"(?:(?P=by)(?P<year>(?:20)?\d\d))?(?![\d/]|[.-]\d(?!\d?/))"
)
_DAY = re.compile(weekdays.ONE)
_ORDINAL = re.compile(r"\d{1,2}(?:st|nd|rd|th)?")
# Three or more days joined by dashes are a list, not a range: "mon-wed-fri".
_LISTED_DAYS = re.compile(rf"\b{weekdays.ONE}(?:{_DASH.pattern}{weekdays.ONE}\b){{2,}}", re.IGNORECASE)
_BEFORE_A_DATE = re.compile(rf"\b(?:on|{weekdays.ONE}),? (?:the )?$", re.IGNORECASE)
_BEFORE_AGES = re.compile(r"\b(?:ages?|aged|boys|girls|kids|children|twins|years?|yr),? $", re.IGNORECASE)
_AFTER_AGES = re.compile(r" ?(?:y|yo|yrs?|years?)\b", re.IGNORECASE)
_LONGEST_BEFORE_A_DATE = len(" wednesday, the ")


class Span(NamedTuple):
    """A half-open range of word positions."""

    first: int
    end: int


class TokenStream:
    """A text's normalised words, with text-speak expanded. Recognisers consume words with `take`.

    `line` joins the words with spaces and masks the consumed ones, for regular expressions to match.
    `refused_before` holds the end positions of negated spans, so that a following "or" can continue the negation.
    """

    def __init__(self, text: str) -> None:
        self.text = text
        self.words: list[str] = []
        self._where: list[tuple[int, int]] = []
        self._lists = [range(*match.span()) for match in _LISTED_DAYS.finditer(text)]
        at = 0
        for match in _NUMERIC_DATE.finditer(text):
            if day := _date_in_words(match):
                self._read(at, match.start())
                for word in day:
                    self._add(word, match.start(), match.end())
                at = match.end()
        self._read(at, len(text))
        self._free = [True] * len(self.words)
        self.refused_before: set[int] = set()
        self._line: str | None = None
        self._starts: list[int] = []
        self._misses = _known_misses()

    def _read(self, start: int, end: int) -> None:
        """Tokenise the text from `start` to `end`."""
        for match in _TOKEN.finditer(self.text, start, end):
            folded = "we" if _WE_WOULD.fullmatch(match[0]) else _folded(match[0])
            if not folded:
                continue
            self._add(text_speak().get(folded, folded), match.start(), match.end())

    def _add(self, word: str, start: int, end: int) -> None:
        """Append a word, preceded by "to" if the punctuation before it means a range."""
        gap = self._where[-1][1] if self.words else start
        is_listed = any(gap in day_list for day_list in self._lists)
        if gap < start and not is_listed and _is_to(self.words[-1], self.text[gap:start], word):
            self.words.append("to")
            self._where.append((gap, start))
        self.words.append(word)
        self._where.append((start, end))

    @property
    def line(self) -> str:
        if self._line is None:
            # The mask is as long as the word, so offsets stay valid as words are consumed.
            shown = [word if free else CONSUMED * len(word) for word, free in zip(self.words, self._free, strict=True)]
            self._starts = []
            at = 0
            for word in shown:
                self._starts.append(at)
                at += len(word) + 1
            self._line = " ".join(shown)
        return self._line

    def take(self, span: Span) -> None:
        self._free[span.first : span.end] = [False] * (span.end - span.first)
        self._line = None

    def release(self, span: Span) -> None:
        self._free[span.first : span.end] = [True] * (span.end - span.first)
        self._line = None

    @contextmanager
    def hiding(self, pattern: re.Pattern[str]) -> Iterator[None]:
        """Hide the words that match `pattern` inside the block."""
        hidden = set()
        for _, span in self.find(pattern):
            hidden.update(self._where[span.first : span.end])
            self.take(span)
        yield
        self._free = [free or where in hidden for free, where in zip(self._free, self._where, strict=True)]
        self._line = None

    def is_free(self, span: Span) -> bool:
        return all(self._free[span.first : span.end])

    def before(self, at: int) -> str:
        """Return the words before `at`, each followed by a space, for patterns anchored at the end."""
        return "".join(f"{word} " for word in self.words[:at])

    def after(self, at: int) -> str:
        """Return the words from `at` onwards, each preceded by a space, for patterns anchored at the start."""
        return "".join(f" {word}" for word in self.words[at:])

    def typed(self, span: Span) -> str:
        """Return the original text of a span."""
        return self.text[self._where[span.first][0] : self._where[span.end - 1][1]]

    def span_of(self, found: re.Match[str], group: int | str = 0) -> Span:
        """Return the words covered by a match in `line`."""
        start, end = found.span(group)
        positions = [
            at for at, begins in enumerate(self._starts) if begins < end and start < begins + len(self.words[at])
        ]
        return Span(positions[0], positions[-1] + 1)

    def find(self, pattern: re.Pattern[str]) -> Iterator[tuple[re.Match[str], Span]]:
        """Yield each match in the unconsumed words. The caller may consume words between matches."""
        attempt = (pattern.pattern, pattern.flags, self.line)
        if attempt in self._misses:
            return
        at = 0
        while at <= len(self.line) and (match := pattern.search(self.line, at)):
            at = match.end() + 1
            if match[0]:
                yield match, self.span_of(match)
        if not at:
            self._misses.add(attempt)

    def left(self) -> list[int]:
        """Return the positions of the unconsumed words."""
        return [at for at, free in enumerate(self._free) if free]

    def stems(self) -> list[str]:
        """Return each word's stem, or "" if it is consumed."""
        return [stem(word) if free else "" for word, free in zip(self.words, self._free, strict=True)]

    def substitute(self, at: int, meaning: str) -> None:
        """Replace the word at `at` with the words of `meaning`."""
        words = plain(meaning)
        self.words[at : at + 1] = words
        self._where[at : at + 1] = [self._where[at]] * len(words)
        self._free[at : at + 1] = [True] * len(words)
        self._line = None


@cache_per_request
def _known_misses() -> set[tuple[str, int, str]]:
    """Return each (pattern, flags, line) that has had no match, so that parsing a relaxed query can skip them."""
    return set()


@cache
def text_speak() -> Mapping[str, str]:
    """Return the standard spelling of each text-speak word, such as "nite"."""
    return {row["word"]: row["meant"] for row in rows("text_speak.csv")}


def _date_in_words(match: re.Match[str]) -> tuple[str, ...]:
    """Convert a day-first numeric date to words: "14/02/2027" becomes "14 february 2027". Return () if it is not a
    date.

    Without a year it must look like a date or follow a cue, because "5/6 year olds" and "24/7" are not dates.
    """
    day, by, month, year = match.group("day", "by", "month", "year")
    if not (1 <= int(day) <= 31 and 1 <= int(month) <= 12):
        return ()
    words = (str(int(day)), MONTHS[int(month) - 1])
    if year:
        is_year = len(year) == 4 or ((by == "/" or month[0] == "0") and int(year) >= 20)
        return (*words, f"20{year[-2:]}") if is_year else ()
    before = match.string[max(0, match.start() - _LONGEST_BEFORE_A_DATE) : match.start()]
    are_ages = _BEFORE_AGES.search(before) or _AFTER_AGES.match(match.string, match.end())
    # Ages and fractions ascend, and "2/1" is a staffing ratio.
    looks_like_date = "0" in (day[0], month[0]) or (int(day) > int(month) + 1 and not are_ages)
    return words if by == "/" and match[0] != "24/7" and (looks_like_date or _BEFORE_A_DATE.search(before)) else ()


def _folded(token: str) -> str:
    """Normalise a token for matching. Clock times use a full stop: "3.30"."""
    token = token.replace(":", ".")
    if token[0] == "£":
        return "£" + token[1:].strip()
    if token[-1] == "+":
        return f"{token[:-1]}plus"
    return fold(token) if token.replace(".", "").isdecimal() and token.isascii() else "".join(plain(token))


def _is_to(before: str, between: str, after: str) -> bool:
    """Return whether the separator means "to": "5-7", "mon-fri", "15th-19th" or "1:1"."""
    if between.strip() == ":":
        return before in ("1", "2") and after == "1"
    if not _DASH.fullmatch(between):
        return False
    are_numbers = (before[-1].isdecimal() or _ORDINAL.fullmatch(before) or _is_month(before)) and after[0].isdecimal()
    return bool(are_numbers or (_DAY.fullmatch(before) and _DAY.fullmatch(after)))


def _is_month(word: str) -> bool:
    return len(word) >= len("may") and any(month.startswith(word) for month in MONTHS)
