"""Gather what the stored text says about how to join each listing, beside its saved answers."""

from collections import Counter
from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any, NamedTuple
from uuid import UUID

from django.db.models.functions import Coalesce

from localoffer.lib.tokens import digest
from localoffer.listings.access.joining import (
    AVAILABLE,
    BOOKING,
    FULL,
    REFERRAL,
    SPACES,
    WAITING_LIST,
    Statement,
    find_statements,
)
from localoffer.listings.provenance import NOTES_HEADING, get_unpublished_cells
from localoffer.listings.waits import get_clinical_services
from localoffer.models import Referral, Schedule, Status
from localoffer.models.services.availability import AVAILABILITY_COLUMNS, read_availability
from localoffer.models.services.listing import ServiceQuerySet

_COLUMNS = (
    "pk", "name", "description", "application_process", "extra", "joining_read",
    "booking", "referral", *AVAILABILITY_COLUMNS,
)  # fmt: skip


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
