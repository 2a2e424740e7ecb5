"""A question as words that remember where they stood, so that whatever is understood can name what was typed."""

import re
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass
from functools import cache
from itertools import pairwise

from search.lib.analysis import fold, plain, stem
from search.lib.data_files import rows
from search.parser import weekdays

MONTHS = (
    "january", "february", "march", "april", "may", "june", "july", "august", "september", "october", "november", "december",
)  # fmt: skip
_TOKEN = re.compile(
    r"\d{1,2}:[0-5]\d(?!\d)|£ ?\d+(?:\.\d+)?|\d+(?:\.\d+)?\+|\d+\.\d+|[^\W_]+(?:['\u2018\u2019\u02bc`´][^\W_]+)*"
)
_DASH = re.compile(r"\s*[-\u2013]\s*")
_WE_WOULD = re.compile(r"we\Wd", re.IGNORECASE)  # is no Wednesday
_STOP = re.compile(r"[.,;!?]")
TAKEN = "\u00b7"
_IN_FIGURES = re.compile(
    r"(?:(?<![\d/.£-])|(?<=/\d-)|(?<=/\d\d-))(?P<day>\d{1,2})(?P<by>[/.-])(?P<month>\d{1,2})"
    r"(?:(?P=by)(?P<year>(?:20)?\d\d))?(?![\d/]|[.-]\d(?!\d?/))"
)
_DAY = re.compile(weekdays.ONE)
_ORDINAL = re.compile(r"\d{1,2}(?:st|nd|rd|th)?")
# Days with dashes between them are a list where they are more than two: "mon-wed-fri".
_LISTED_DAYS = re.compile(rf"\b{weekdays.ONE}(?:{_DASH.pattern}{weekdays.ONE}\b){{2,}}", re.IGNORECASE)
_BEFORE_A_DATE = re.compile(rf"\b(?:on|{weekdays.ONE}),? (?:the )?$", re.IGNORECASE)
_BEFORE_AGES = re.compile(r"\b(?:ages?|aged|boys|girls|kids|children|twins|years?|yr),? $", re.IGNORECASE)
_AFTER_AGES = re.compile(r" ?(?:y|yo|yrs?|years?)\b", re.IGNORECASE)
_LONGEST_BEFORE_A_DATE = len(" wednesday, the ")


@dataclass(frozen=True, slots=True)
class Span:
    """Words `first` up to, but not including, `end` of a reading."""

    first: int
    end: int


class Reading:
    """The folded words of a text, those that are texted as they are written. Words that somebody has understood are taken, and no longer read.

    `line` is all of them in a row with single spaces, the taken ones blotted out: what patterns look at.
    `refused_before` are the words right before which something refused ends, so that "or" may go on with it."""

    def __init__(self, text: str) -> None:
        self.text = text
        self.words: list[str] = []
        self._where: list[tuple[int, int]] = []
        self._lists = [range(*found.span()) for found in _LISTED_DAYS.finditer(text)]
        at = 0
        for found in _IN_FIGURES.finditer(text):
            if day := _date_in_words(found):
                self._read(at, found.start())
                for word in day:
                    self._add(word, found.start(), found.end())
                at = found.end()
        self._read(at, len(text))
        self._free = [True] * len(self.words)
        self.refused_before: set[int] = set()
        self._line: str | None = None
        self._starts: list[int] = []

    def _read(self, start: int, end: int) -> None:
        """Adds the words that stand in the text from `start` to `end`."""
        for found in _TOKEN.finditer(self.text, start, end):
            folded = "we" if _WE_WOULD.fullmatch(found[0]) else _folded(found[0])
            if not folded:
                continue
            self._add(texted().get(folded, folded), found.start(), found.end())

    def _add(self, word: str, start: int, end: int) -> None:
        """Adds a word, and before it "to" where a sign says so."""
        gap = self._where[-1][1] if self.words else start
        is_listed = any(gap in each for each in self._lists)
        if gap < start and not is_listed and _is_to(self.words[-1], self.text[gap:start], word):
            self.words.append("to")
            self._where.append((gap, start))
        self.words.append(word)
        self._where.append((start, end))

    @property
    def line(self) -> str:
        if self._line is None:
            # As long as the word, so that places in the line stay what they are while words are taken.
            shown = [word if free else TAKEN * len(word) for word, free in zip(self.words, self._free, strict=True)]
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

    @contextmanager
    def hiding(self, pattern: re.Pattern[str]) -> Iterator[None]:
        """Until this ends, the words that match `pattern` are not read."""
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
        """The words that come before the one at `at`, each with a space after it: for patterns that end there."""
        return "".join(f"{word} " for word in self.words[:at])

    def after(self, at: int) -> str:
        """The words from the one at `at` on, each with a space before it: for patterns that begin there."""
        return "".join(f" {word}" for word in self.words[at:])

    def clause(self, span: Span) -> Span:
        """The words from the stop or comma before `span` to the one after it."""
        gaps = (self.text[before[1] : after[0]] for before, after in pairwise(self._where))
        begins = [at for at, gap in enumerate(gaps, start=1) if _STOP.search(gap)]
        return Span(
            max((at for at in begins if at <= span.first), default=0),
            min((at for at in begins if at >= span.end), default=len(self.words)),
        )

    def typed(self, span: Span) -> str:
        """What stood there, as it was typed."""
        return self.text[self._where[span.first][0] : self._where[span.end - 1][1]]

    def span_of(self, found: re.Match[str], group: int | str = 0) -> Span:
        """The words that a match of a pattern in `line` covers."""
        start, end = found.span(group)
        held = [at for at, begins in enumerate(self._starts) if begins < end and start < begins + len(self.words[at])]
        return Span(held[0], held[-1] + 1)

    def find(self, pattern: re.Pattern[str]) -> Iterator[tuple[re.Match[str], Span]]:
        """Each match of `pattern` in what is left, one after another; each is expected to be taken."""
        at = 0
        while at <= len(self.line) and (found := pattern.search(self.line, at)):
            at = found.end() + 1
            if found[0]:
                yield found, self.span_of(found)

    def left(self) -> list[int]:
        """Which words nobody has taken."""
        return [at for at, free in enumerate(self._free) if free]

    def stems(self) -> list[str]:
        """The stem of each word; an empty one for those that are taken."""
        return [stem(word) if free else "" for word, free in zip(self.words, self._free, strict=True)]

    def stand_for(self, at: int, meaning: str) -> None:
        """Reads the words of `meaning` in place of the one that stands there."""
        words = plain(meaning)
        self.words[at : at + 1] = words
        self._where[at : at + 1] = [self._where[at]] * len(words)
        self._free[at : at + 1] = [True] * len(words)
        self._line = None


@cache
def texted() -> Mapping[str, str]:
    """Words as they are texted ("nite"), and the one each stands for."""
    return {row["word"]: row["meant"] for row in rows("texted_words.csv")}


def _date_in_words(found: re.Match[str]) -> tuple[str, ...]:
    """A date in figures, day first, as it is said: "14/02/2027" is "14 february 2027". Nothing where it is none: "5/6 year
    olds" are children, so without a year it has to look or be led to like a date, and "24/7" is always."""
    day, by, month, year = found.group("day", "by", "month", "year")
    if not (1 <= int(day) <= 31 and 1 <= int(month) <= 12):
        return ()
    said = (str(int(day)), MONTHS[int(month) - 1])
    if year:
        is_year = len(year) == 4 or ((by == "/" or month[0] == "0") and int(year) >= 20)
        return (*said, f"20{year[-2:]}") if is_year else ()
    before = found.string[max(0, found.start() - _LONGEST_BEFORE_A_DATE) : found.start()]
    are_ages = _BEFORE_AGES.search(before) or _AFTER_AGES.match(found.string, found.end())
    # Ages and fractions go upwards, and "2/1" is how many look after a child.
    looks_so = "0" in (day[0], month[0]) or (int(day) > int(month) + 1 and not are_ages)
    return said if by == "/" and found[0] != "24/7" and (looks_so or _BEFORE_A_DATE.search(before)) else ()


def _folded(token: str) -> str:
    """The token as patterns know it; a time of the clock with a point: "3.30"."""
    token = token.replace(":", ".")
    if token[0] == "£":
        return "£" + token[1:].strip()
    if token[-1] == "+":
        return f"{token[:-1]}plus"
    return fold(token) if token.replace(".", "").isdecimal() and token.isascii() else "".join(plain(token))


def _is_to(before: str, between: str, after: str) -> bool:
    """Whether what stands between two numbers, days or dates is read as "to": "5-7", "mon-fri", "15th-19th", and "1:1" with a carer."""
    if between.strip() == ":":
        return before in ("1", "2") and after == "1"
    are_numbers = (before[-1].isdecimal() or _ORDINAL.fullmatch(before) or _is_month(before)) and after[0].isdecimal()
    return bool(_DASH.fullmatch(between) and (are_numbers or (_DAY.fullmatch(before) and _DAY.fullmatch(after))))


def _is_month(word: str) -> bool:
    return len(word) >= len("may") and any(month.startswith(word) for month in MONTHS)
