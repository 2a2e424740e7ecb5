"""Find what prose claims about when sessions run. Most of its words about time are about something else."""

import re
from collections.abc import Iterator, Sequence
from functools import lru_cache
from itertools import groupby, pairwise, takewhile
from typing import Any, NamedTuple

from localoffer.when.grammar import find_parts, get_values
from localoffer.when.remarks import is_deadline
from localoffer.when.tokens import WORDS
from localoffer.when.types import DAY_KINDS, OTHER_SEASON, Kind, Part, Repeat

_MAX_TEXT_LENGTH = 10_000
# A longer text mentions many things besides its sessions, so its later sentences must be short or name them.
SHORT_TEXT_LENGTH = 300
_SHORT_SENTENCE_WORDS = 8
_ALWAYS_RELEVANT = (
    Kind.MONTHLY_DAYS,
    Kind.PERIOD,
    Kind.MONTH_RANGE,
    Kind.SEASON,
    Kind.EXCEPTION,
    Kind.STOPPED,
    Kind.CLOSED,
)
# The number of parts on each side of a phrase that can change its meaning.
_REACH = 3
_COURSE_LENGTHS = range(2, 45)

# Payments, mailings and record keeping have dates and frequencies of their own.
OTHER_SUBJECTS = {
    *("fee", "fees", "subs", "subscription", "membership", "memberships", "pay", "paid", "payable", "payment"),
    *("spoke", "billed", "charged", "debit", "newsletter", "theme", "established", "founded", "born", "deadline"),
    *("updated", "checked", "reviewed", "verified", "added", "created", "modified", "inspected", "ofsted", "dbs"),
}
_SESSION_WORDS = {"run", "runs", "running", "meet", "meets", "meeting", "meetings", "session", "sessions", "classes"}
_TIMETABLE_WORDS = _SESSION_WORDS | {
    *("club", "group", "class", "course", "programme", "workshop", "event", "held", "open", "join", "together"),
    *("only", "fortnightly", "monthly", "dates"),
}
_WAIT_WORDS = {"wait", "waits", "waiting", "waitlist"}
_EVENT_WORDS = {"holiday", "halloween", "hallowe'en", "bonfire", "fireworks", "festive", "santa", "annual", "festival"}
_EVENT_TYPES = ("camp", "scheme", "playscheme", "party", "activities")
# “Some Tuesdays”, “various dates”, “3rd week”, “not running”
_LIMITING_PAIRS: dict[Kind, tuple[Kind | str, ...]] = {
    Kind.VAGUE: (*DAY_KINDS, Kind.UNIT, "only"),
    Kind.NO_TIMES: (*DAY_KINDS, Kind.UNIT, "only"),
    Kind.ORDINAL: ("week", "weeks"),
    Kind.EXCEPT: (*_SESSION_WORDS, "currently", "on"),
}
_NEUTRAL_WORDS = {"this", "has", "have", "does", "do", "now", "currently", "temporarily", "permanently"}
_ALSO_ORDINARY = {"sun", "sat", "wed", "weekend", "weekday", "ongoing"}

# Splitting prose into parts is slow, so a sentence is read only if it has one of these.
_CUE_KINDS = {kind for kind in Kind if kind.is_about_time} - {Kind.NUMBER, Kind.ORDINAL, Kind.PART_OF_DAY, Kind.EXCEPT}
_CUES = {key for key, (kind, _) in WORDS.items() if kind in _CUE_KINDS} | _EVENT_WORDS
_CUES |= {"sessions", "session", "classes", "running", "meeting", "currently", "noton", "break", "notice"}
_CUES -= {"some", "most", "was", "day", "next", "change", "changes", "moving", "usually"}
_FIGURES = re.compile(r"\d(?:[/:]\d|[.-]\d+[.-]\d| ?[ap]\.?m)")
_SENTENCE_END = re.compile(r"(?<![A-Z][a-z]{2})[.!] +(?=[A-Z])|\n")
_WORD = re.compile("[a-z']+")


class Claim(NamedTuple):
    """A phrase about the sessions. `UNIT` is a length, `WORD` an occasion, and `VAGUE` any other limit.

    `days` are the weekdays in its clause. It is plain if its sentence is about nothing else.
    """

    kind: Kind
    value: Any
    words: str
    days: frozenset[str]
    is_plain: bool


class _Context(NamedTuple):
    """The rest of a part's clause, with the nearest parts first."""

    before: Sequence[Part]
    after: Sequence[Part]

    def follows(self, *wanted: Kind | str) -> bool:
        return _has(self.before[:1], *wanted)

    def precedes(self, *wanted: Kind | str) -> bool:
        return _has(self.after[:1], *wanted)

    @property
    def is_alone(self) -> bool:
        return not _has((*self.before, *self.after), Kind.WORD, Kind.REMARK)


def split_words(text: str) -> list[str]:
    return _WORD.findall(text.lower())


def may_mention_time(text: str) -> bool:
    words = split_words(text)
    pairs = map("".join, pairwise(words))
    return not _CUES.isdisjoint(words) or not _CUES.isdisjoint(pairs) or bool(_FIGURES.search(text.lower()))


@lru_cache(maxsize=1024)
def find_claims(text: str, *, is_name: bool = False) -> tuple[Claim, ...]:
    claims: list[Claim] = []
    for position, passage in enumerate(_SENTENCE_END.split(text[:_MAX_TEXT_LENGTH])):
        if not may_mention_time(passage):
            continue
        is_digression = position > 0 and len(text) > SHORT_TEXT_LENGTH and _is_digression(passage)
        for sentence in _split(find_parts(passage), Kind.BREAK):
            found = _read_sentence(sentence, passage, is_name=is_name)
            claims += [claim for claim in found if not is_digression or claim.kind in _ALWAYS_RELEVANT]
    return tuple(claims)


def _is_digression(sentence: str) -> bool:
    words = split_words(sentence)
    return len(words) > _SHORT_SENTENCE_WORDS and _TIMETABLE_WORDS.isdisjoint(words)


def _split(parts: Sequence[Part], *marks: Kind) -> list[list[Part]]:
    return [list(group) for is_mark, group in groupby(parts, lambda part: part.kind in marks) if not is_mark]


def _has(parts: Sequence[Part], *wanted: Kind | str) -> bool:
    return any(part.kind in wanted or part.text.lower() in wanted for part in parts)


def _read_sentence(sentence: list[Part], text: str, *, is_name: bool) -> Iterator[Claim]:
    for clause in _split(sentence, Kind.COMMA, Kind.BRACKET):
        days = frozenset(code[-2:] for codes in get_values(clause, *DAY_KINDS) for code in codes)
        for position, part in enumerate(clause):
            if not part.kind.is_about_time and part.text.lower() not in _EVENT_WORDS:
                continue
            context = _Context(clause[:position][::-1], clause[position + 1 :])
            phrase = _read_phrase(part, context, is_name=is_name)
            if phrase is None or _has_other_subject(phrase, context):
                continue
            if phrase.kind == Kind.UNIT and _is_wait(phrase, sentence, context):
                continue
            if negation := _find_negation(context):
                phrase = _join(negation, phrase)
            is_plain = _is_plain(clause if is_name else sentence)
            yield Claim(phrase.kind, phrase.value, text[phrase.start : phrase.end], days, is_plain)


def _join(first: Part, last: Part) -> Part:
    return Part(Kind.VAGUE, None, "", first.start, last.end)


def _read_phrase(part: Part, context: _Context, *, is_name: bool) -> Part | None:
    """Return the phrase that a part makes with its neighbours, if it could be about the sessions."""
    if part.kind == Kind.NUMBER:
        return _read_length(part, context)
    if part.kind == Kind.UNIT and part.value not in ("day", "week") and context.follows("a", "per"):
        return part._replace(kind=Kind.REPEAT, value=Repeat(part.value), start=context.before[0].start)
    if part.kind == Kind.MONTHLY_DAYS and context.precedes(Kind.REPEAT):
        return part._replace(end=context.after[0].end)
    if part.kind in _LIMITING_PAIRS and context.precedes(*_LIMITING_PAIRS[part.kind]):
        return _join(part, context.after[0])
    if part.text.lower() == "dates" and context.follows("for"):
        return _join(context.before[0], part)
    if part.kind == Kind.EXCEPTION and len(part.value) == 1 and part.value[0].value in OTHER_SEASON:
        return part._replace(kind=Kind.SEASON, value=OTHER_SEASON[part.value[0].value])
    if part.kind == Kind.SEASON and _adds_season(context):
        return part._replace(value="all_year")
    if part.kind == Kind.DATES and _has(context.before[:_REACH], "back", "restarts", "resumes", "reopens"):
        return part._replace(kind=Kind.PERIOD, value=(part.value[0], None))
    if part.text.lower() in _EVENT_WORDS and (is_name or context.precedes(Kind.FILLER, *_EVENT_TYPES)):
        return part._replace(kind=Kind.WORD)
    return part if _is_about_sessions(part, context) else None


def _adds_season(context: _Context) -> bool:
    """Detect “term time and holidays”, “including school holidays” and “in the holidays too”."""
    is_pair = any(_has(side[:1], Kind.AND) and _has(side[:_REACH], Kind.SEASON) for side in context)
    return is_pair or context.precedes("too") or _has(context.before[:_REACH], "including", "also", "even")


def _read_length(number: Part, context: _Context) -> Part | None:
    """Read “a 6-week course” and “8 sessions”, but not “babies from 6 weeks” or “2 sessions a week”."""
    after = [part for part in context.after[:_REACH] if part.text != "-"]
    is_length = number.value in _COURSE_LENGTHS and _has(after[:1], "week", "weeks", "wks", "weekly", "sessions")
    is_age = context.follows(Kind.FROM, Kind.AGE) or _has(after[1:], Kind.NUMBER, "to", "old")
    is_rate = _has(after[1:], "week", "free")
    if not is_length or is_age or is_rate:
        return None
    return after[0]._replace(kind=Kind.UNIT, start=number.start)


def _is_about_sessions(part: Part, context: _Context) -> bool:
    match part.kind:
        case Kind.DAY | Kind.DAYS | Kind.REPEAT if part.text.lower() in _ALSO_ORDINARY:
            return context.is_alone
        case Kind.MONTH:
            return context.is_alone or context.follows(Kind.FROM, Kind.UNTIL, Kind.TO, "in", "during", "for", "end")
        case Kind.HOLIDAY:
            return not context.precedes("road", "street", "lane", "hill")
        case Kind.DATES if part.text.endswith(" may") or len(part.text) == len("1/2"):
            return context.follows("on")
        case Kind.HOURS:
            # Bare numbers may be ages or prices.
            is_time = part.text.count(":") > 1 or any(clock.half for clock in part.value)
            return is_time and (
                len(part.value) > 1 or context.is_alone or _has(context.before, "now", "starts", "time")
            )
        case Kind.NO_TIMES:
            return "vary" in part.text.lower() or context.follows(*_SESSION_WORDS)
        case Kind.VAGUE:
            return context.follows("dates", "days", "times", "day", "time") and not context.after
        case Kind.STOPPED | Kind.CLOSED:
            is_about_something_else = _has(context.before, "if", "when", "who", "list", "waiting list", "bookings")
            return not is_about_something_else and not context.precedes("to")
        case Kind.REPEAT if part.value == Repeat("month"):
            return not context.follows(Kind.MONTHLY_DAYS)
    return part.kind < Kind.CLOCK and part.kind not in (Kind.PART_OF_DAY, Kind.BANK_HOLIDAY)


def _has_other_subject(phrase: Part, context: _Context) -> bool:
    """Detect “monthly fee”, “£30 per term”, “ring Mon-Fri” and “checked 10 Aug”."""
    if phrase.kind in (Kind.DAY, Kind.DAYS, Kind.HOURS, Kind.DATES) and is_deadline(context.before):
        return True
    if phrase.kind in (Kind.DAYS, Kind.HOURS):
        return _has(context.before, "office", "office hours", "ring", "call", "phone")
    if phrase.kind == Kind.MONTHLY_DAYS:
        return context.follows("your", "their")  # a first visit
    if phrase.kind not in (Kind.REPEAT, Kind.UNIT, Kind.DATES, Kind.MONTH) or phrase.value == Repeat("week", 2):
        return False
    nouns = list(takewhile(lambda part: part.kind in (Kind.WORD, Kind.REMARK), context.after[:2]))
    if context.precedes(*OTHER_SUBJECTS) or (_has(nouns, *OTHER_SUBJECTS) and not _has(nouns, *_TIMETABLE_WORDS)):
        return True
    for part in context.before[:_REACH]:
        if _has([part], *_SESSION_WORDS, "-"):
            return False
        if part.text.startswith("£") or part.text.lower() in OTHER_SUBJECTS or context.follows("book", "since"):
            return True
    return False


def _is_wait(length: Part, sentence: list[Part], context: _Context) -> bool:
    """Detect “wait is 18 weeks” and “an 18-week waiting list”, but not “waiting list for the 6-week course”."""
    before = [word for part in sentence if part.end <= length.start for word in split_words(part.text)]
    after = [word for part in context.after if part.start >= length.end for word in split_words(part.text)]
    if "sessions" in length.text.lower() or not _TIMETABLE_WORDS.isdisjoint(after[:1]):
        return False
    same_subject = takewhile(lambda word: word not in _TIMETABLE_WORDS, reversed(before))
    return not _WAIT_WORDS.isdisjoint((*same_subject, *after[:1]))


def _find_negation(context: _Context) -> Part | None:
    for part in context.before[:_REACH]:
        if part.kind in (Kind.EXCEPT, Kind.CLOSED) or part.text.lower().endswith(("n't", "n’t")):
            return part
    return None


def _is_plain(parts: list[Part]) -> bool:
    """Return whether the parts have no subject but the sessions, and no hedge."""
    if _has(parts, Kind.EVERY) and not _has(parts, Kind.REPEAT):
        return False  # “Every second Tuesday” can mean fortnightly.
    if "school_holidays" in get_values(parts, Kind.SEASON) and not _has(parts, "only", *DAY_KINDS):
        return False  # “Open in the school holidays” may be as well as in term.
    if _has(parts[:1], "we") and _has(parts[1:2], Kind.WORD) and _has(parts[2:3], "on"):
        parts = parts[2:]  # “We bake on…”
    parts = [part for part in parts if part.text.lower() not in _NEUTRAL_WORDS]
    return not _has(parts, Kind.WORD, Kind.REMARK, Kind.LABEL, Kind.VAGUE, Kind.ORDINAL, Kind.AND, Kind.MONTH)
