"""Find what a listing's text says about booking, spaces and referral, and set it beside the saved answers.

Only a clause that is a plain statement and nothing more gets an answer. Any other mention is left to the editor.
"""

import re
from collections import Counter
from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any, NamedTuple
from uuid import UUID

from django.db.models.functions import Coalesce

from localoffer.lib.tokens import digest
from localoffer.listings.provenance import NOTES_HEADING, get_unpublished_cells
from localoffer.listings.selectors import get_clinical_services
from localoffer.models import Booking, Referral, Schedule, Status
from localoffer.models.services.availability import AVAILABILITY_COLUMNS, read_availability
from localoffer.models.services.listing import ServiceQuerySet

BOOKING = "booking"
SPACES = "spaces"
REFERRAL = "referral"
# The answers about spaces.
AVAILABLE = "available"
FULL = "full"
WAITING_LIST = "waiting_list"
# Each of a question's wordings has one of its cues. Looking for them first is much faster than running the patterns.
_CUES = {
    BOOKING: ("book", "turn up", "drop"),
    SPACES: ("wait", "full", "spaces", "places"),
    REFERRAL: ("refer",),
}

_ESSENTIAL = r"(?:essential|required|needed|necessary|req'?d|compulsory|a must)"
_NEEDED = rf"(?:is |are )?(?:always |strictly )?{_ESSENTIAL}"
_NOT_NEEDED = rf"(?:is |are )?(?:not|isn't|aren't|no longer) {_ESSENTIAL}"
_NO_NEED = r"(?:no need|(?:do not|don't|no longer) (?:need|have))"
_A_BOOKING = r"(?:(?:advance|advanced|prior|online|pre) ?)?bookings?(?: in advance)?"
_TO_BOOK = r"(?:pre ?)?book(?: a (?:place|space|slot|session))?(?: in advance| ahead| first)?"
_LIST = r"wait(?:ing)? ?list"
_REFERRERS = {
    Referral.SCHOOL: r"schools?|sendco|senco",
    Referral.GP: r"gp|doctor",
    Referral.HEALTH_VISITOR: r"health visitor",
    Referral.SOCIAL_WORKER: r"social worker",
    Referral.ANY_PROFESSIONAL: r"professionals?",
}
_REFERRER = rf"(?:an? |your |the |any )?(?:{'|'.join(_REFERRERS.values())})"
_WHO = rf"{_REFERRER}(?:(?: or |/){_REFERRER})*"
_FROM = rf"(?: (?:from|by|via|through) {_WHO})?"
_A_REFERRAL = rf"(?:{_WHO} )?referrals?{_FROM}"
# The first that fits a question wins, so a denial comes before the words that it denies.
_WORDINGS = (
    (BOOKING, Booking.TURN_UP, rf"no {_A_BOOKING}(?: {_NEEDED})?|{_A_BOOKING} {_NOT_NEEDED}|{_NO_NEED} to {_TO_BOOK}(?: just turn up)?"),
    (BOOKING, Booking.BOOK_FIRST, rf"{_A_BOOKING} (?:{_NEEDED}|only)|(?:must|need to|have to|please) {_TO_BOOK}"),
    (BOOKING, Booking.BOOK_FIRST, r"(?:must be (?:pre ?)?booked|pre ?book)(?: in advance)?|book (?:first|ahead|in advance)"),
    (BOOKING, Booking.TURN_UP, r"just (?:turn up|drop in)|^drop in$"),
    (SPACES, AVAILABLE, rf"no {_LIST}"),
    (SPACES, FULL, r"no (?:spaces|places)(?: available| left)?|fully booked|full(?=$| at (?:present|the moment))"),
    (SPACES, AVAILABLE, r"(?:spaces|places) (?:are )?(?:still |now )?available"),
    (SPACES, WAITING_LIST, rf"(?:long |short )?{_LIST}(?: only| in place| in operation| applies| operates)?"),
    (REFERRAL, Referral.SELF, rf"no referrals?(?: {_NEEDED})?|referrals? {_NOT_NEEDED}|{_NO_NEED} (?:for )?a referral"),
    (REFERRAL, Referral.SELF, r"self refer(?:rals?)?(?: (?:is |are )?(?:accepted|welcome|only))?|refer yourself"),
    (REFERRAL, Referral.ANY_PROFESSIONAL, rf"{_A_REFERRAL} (?:{_NEEDED}|only){_FROM}|(?:needs?|requires?) (?:an? )?{_A_REFERRAL}"),
    (REFERRAL, Referral.ANY_PROFESSIONAL, rf"must be referred{_FROM}|by (?:{_WHO} )?referral{_FROM}"),
)  # fmt: skip
_PATTERNS = [(question, answer, re.compile(rf"\b(?:{words})\b")) for question, answer, words in _WORDINGS]
# What a column's “No” means, under a heading such as “Referral needed?”.
_OPPOSITES = {
    Booking.BOOK_FIRST: Booking.TURN_UP,
    WAITING_LIST: AVAILABLE,
    Referral.ANY_PROFESSIONAL: Referral.SELF,
}

_SENTENCE_END = re.compile(r"(?<=[.!])\s+|(?<=\?)\s+(?!(?:yes|no|y|n)\W*$)|\s*[\n|•]\s*", re.IGNORECASE)
_CLAUSE_END = re.compile(r"[,;]| [-–—] |[–—]|\b(?:and|so|as|but)\b")
# “No diagnosis or referral needed” denies both.
_SHARED_NO = re.compile(rf"\bno (\w+) or (?=\w+ {_NEEDED})")
_YES_OR_NO = re.compile(r"[?:–-]+ *(?:(?P<yes>yes|y)|no|n|none)\W*$")
_AT_PRESENT = r"at (?:present|the moment)|currently|now"
_LEAD_IN = r"please|note|nb|sorry|there is|there's|there are|we have|we are|we're"
_SMALL_WORD = r"has|have|you|families|children|can|a|the|this|it|is|are"
_WHAT_IS_JOINED = r"group|club|class|sessions?|places|spaces|access|entry"
_CHANNEL = r"(?:via|through|on|by) (?:our |the |their )?(?:website|e ?mail|phone|text|eventbrite)|online"
_FILLER = re.compile(
    rf"\b(?:{_AT_PRESENT}|{_LEAD_IN}|{_SMALL_WORD}|{_WHAT_IS_JOINED}|by|{_CHANNEL}|to (?:attend|join))\b"
)
_DOUBT = re.compile(r"\?|\bbut\b")
_CONDITION = r"if|unless|except|apart|otherwise|however|though|although|when|once|until|till|after|from (?:\d|next)\w*"
_HEDGE = r"some|sometimes|usually|often|normally|may|might|maybe|possibly|probably|think|tbc|check"
_PAST_OR_FUTURE = r"was|were|will|last|next"
_DAY_OR_SEASON = r"(?:mon|tues|wednes|thurs|fri|satur|sun|week|holi)days?|weekends?|term|summer|easter|christmas"
_AGE_GROUP = r"under \d\w*|over \d\w*|juniors?|seniors?|adults?"
# In another clause of the sentence, these can limit the statement to some people or times, or put it in doubt.
_QUALIFIER = re.compile(
    rf"\b(?:{_CONDITION}|{_HEDGE}|{_PAST_OR_FUTURE}|only|not|or|n/a|{_DAY_OR_SEASON}|{_AGE_GROUP})\b"
)
_COLUMNS = (
    "pk", "name", "description", "application_process", "extra", "joining_read",
    "booking", "referral", *AVAILABILITY_COLUMNS,
)  # fmt: skip


class Statement(NamedTuple):
    """`answer` is empty if the words are unclear. Only a referral can have several values."""

    question: str
    answer: tuple[str, ...]
    sentence: str


def find_statements(text: str) -> list[Statement]:
    if not _find_questions(text):
        return []
    statements = []
    for sentence in _SENTENCE_END.split(text.strip()):
        if _find_questions(sentence):
            statements += _read_sentence(sentence)
    return list(dict.fromkeys(statements))


def _find_questions(text: str) -> list[str]:
    """Return the questions that the text may answer."""
    folded = text.casefold().replace("-", " ")
    return [question for question, cues in _CUES.items() if any(cue in folded for cue in cues)]


def _read_sentence(sentence: str) -> list[Statement]:
    text = sentence.casefold().replace("’", "'")
    is_denied = False
    if reply := _YES_OR_NO.search(text):
        text = text[: reply.start()]
        is_denied = not reply["yes"]

    statements = []
    is_qualified = bool(_DOUBT.search(text))
    for part in _CLAUSE_END.split(_SHARED_NO.sub(r"no \1, no ", text)):
        clause = " ".join(re.findall(r"[\w'/]+", part))
        found = _read_clause(clause, is_denied=is_denied)
        statements += [Statement(question, answer, sentence) for question, answer in found.items()]
        if not found and _QUALIFIER.search(clause):
            is_qualified = True
    if is_qualified:
        return [statement._replace(answer=()) for statement in statements]
    return statements


def _read_clause(clause: str, *, is_denied: bool) -> dict[str, tuple[str, ...]]:
    """Return the answer to each question that the clause mentions."""
    answers: dict[str, tuple[str, ...]] = {}
    questions = _find_questions(clause)
    for question, answer, pattern in _PATTERNS:
        match = question in questions and question not in answers and pattern.search(clause)
        if not match:
            continue
        rest = _FILLER.sub("", f"{clause[: match.start()]} {clause[match.end() :]}")
        if rest.strip():
            answers[question] = ()
        elif is_denied:
            answers[question] = _deny(answer, clause)
        elif answer == Referral.ANY_PROFESSIONAL:
            answers[question] = _list_referrers(clause) or (str(answer),)
        else:
            answers[question] = (str(answer),)
    return answers


def _deny(answer: str, clause: str) -> tuple[str, ...]:
    """“GP referral needed? No” does not say that a family can refer itself."""
    if answer not in _OPPOSITES or _list_referrers(clause):
        return ()
    return (str(_OPPOSITES[answer]),)


def _list_referrers(clause: str) -> tuple[str, ...]:
    return tuple(code.value for code, words in _REFERRERS.items() if re.search(rf"\b(?:{words})\b", clause))


class JoiningQuote(NamedTuple):
    """A statement, where it was found, and why it may not be true of the whole listing."""

    statement: Statement
    origin: str
    caution: str

    @property
    def key(self) -> str:
        """A hash for `Service.joining_read`, which therefore holds no unpublished text."""
        return digest(self.statement.sentence.casefold().split())


@dataclass(frozen=True, slots=True)
class JoiningQuestion:
    """One question about one listing. `read` has the keys of the quotes that an editor has answered."""

    code: str
    saved: tuple[str, ...]
    quotes: list[JoiningQuote]
    read: list[str]
    is_clinical: bool

    @property
    def keys(self) -> list[str]:
        return sorted({quote.key for quote in self.quotes})

    @property
    def is_asked(self) -> bool:
        """Whether there are words that no editor has seen, and that the saved answer does not agree with."""
        if not self.quotes:
            # When a club has room again, its note is deleted.
            return self.code == SPACES and bool(self.read and self.saved)
        unread = [quote.statement.answer for quote in self.quotes if quote.key not in self.read]
        if not self.saved:
            return bool(unread)
        return any(self._challenges(answer) for answer in unread)

    @property
    def suggestion(self) -> tuple[str, ...]:
        """The answer to select. A guess never replaces a saved answer, or one that an editor turned down."""
        if self.saved or not self.is_asked or any(quote.caution for quote in self.quotes):
            return self.saved
        answers = {self._interpret(quote.statement.answer) for quote in self.quotes}
        return answers.pop() if len(answers) == 1 else ()

    def _interpret(self, answer: tuple[str, ...]) -> tuple[str, ...]:
        """A club with a waiting list is full, but a clinic with one still takes referrals."""
        if answer == (WAITING_LIST,) and not self.is_clinical:
            return (FULL,)
        return answer

    def _challenges(self, answer: tuple[str, ...]) -> bool:
        if not answer:
            # Unclear words that came with the saved answer are no reason to doubt it, but newer ones are.
            return bool(self.read)
        if self.code == REFERRAL:
            return (Referral.SELF in answer) != (Referral.SELF in self.saved)
        return self.saved not in (answer, self._interpret(answer))


class Joining(NamedTuple):
    name: str
    questions: list[JoiningQuestion]

    @property
    def is_waiting(self) -> bool:
        return any(question.is_asked for question in self.questions)


def gather_joining(listings: ServiceQuerySet) -> dict[UUID, Joining]:
    """Return the questions about each current listing whose text has, or had, something to say."""
    current = listings.filter(merged_into=None).exclude(status=Status.DEFUNCT).order_by()
    found = []
    for row in current.values_list(*_COLUMNS, named=True):
        statements = list(_read_listing(row))
        if statements or row.joining_read:
            found.append((row, statements))
    if not found:
        return {}

    keys = [row.pk for row, _ in found]
    clinical = set(get_clinical_services().filter(pk__in=keys).values_list("pk", flat=True))
    sessions = Schedule.objects.annotate(listing=Coalesce("service", "service_at_location__service"))
    session_counts = Counter(sessions.filter(listing__in=keys).values_list("listing", flat=True))
    joining = {}
    for row, statements in found:
        quotes = []
        for statement, origin, is_column in statements:
            is_of_session = is_column and session_counts[row.pk] > 1 and statement.question != REFERRAL
            caution = "This may be about only one of its sessions." if is_of_session else ""
            quotes.append(JoiningQuote(statement, origin, caution))
        joining[row.pk] = Joining(row.name, _build_questions(row, quotes, is_clinical=row.pk in clinical))
    return joining


def _read_listing(row: Any) -> Iterator[tuple[Statement, str, bool]]:
    """Yield each statement, its origin, and whether that is an unpublished column."""
    for origin, text in (("Description", row.description), ("How to apply", row.application_process)):
        for statement in find_statements(text):
            yield statement, origin, False
    for heading, cell in get_unpublished_cells(row.extra).items():
        statements = find_statements(cell)
        if not statements and not NOTES_HEADING.search(heading):
            # A cell such as “Yes” makes sense only with its heading.
            statements = _read_reply(heading, cell)
        for statement in statements:
            yield statement, f"{heading} column (not published)", True


def _read_reply(heading: str, cell: str) -> list[Statement]:
    statements = find_statements(f"{heading.rstrip('?: ')}: {cell}")
    if cell.casefold().strip(". ") in ("yes", "y", "no", "n", "none"):
        return statements
    return [statement._replace(answer=()) for statement in statements]


def _build_questions(row: Any, quotes: list[JoiningQuote], *, is_clinical: bool) -> list[JoiningQuestion]:
    saved = {
        BOOKING: (row.booking,) if row.booking else (),
        SPACES: _get_saved_spaces(row),
        REFERRAL: tuple(row.referral),
    }
    read = row.joining_read or {}
    questions = []
    for code, answer in saved.items():
        own_quotes = [quote for quote in quotes if quote.statement.question == code]
        questions.append(JoiningQuestion(code, answer, own_quotes, read.get(code, []), is_clinical))
    return questions


def _get_saved_spaces(row: Any) -> tuple[str, ...]:
    wait = read_availability(row)
    if wait.is_full:
        return (FULL,)
    if wait.has_waiting_list:
        return (WAITING_LIST,)
    return (AVAILABLE,) if wait.has_no_wait else ()
