"""Select the history of a record, or a filtered page of the whole audit trail."""

from dataclasses import replace
from datetime import date, datetime, time
from itertools import pairwise

from django.db.models import Model, Q, QuerySet
from django.utils import timezone

from governance.audit import attendance_history, draft_history, record_history
from governance.audit.categories import CATEGORIES
from governance.audit.descriptions import actor_names, sentences
from governance.audit.field_changes import Changed, Line
from governance.documents import text_diff
from governance.ledger import registry as ledger_registry
from governance.ledger.actors import actor_reference
from governance.ledger.serializers import format_timestamp, subject_of
from governance.models import (
    Body,
    Confirmation,
    Decision,
    Edition,
    Interest,
    LedgerEntry,
    Meeting,
    MeetingAction,
    Person,
    Pin,
    Rectification,
    Route,
    Submission,
    ThemeSource,
)


def entries(
    *,
    kind: str = "",
    subject: str = "",
    by: Person | None = None,
    since: date | None = None,
    until: date | None = None,
) -> QuerySet[LedgerEntry]:
    """Return the matching ledger entries, newest first. `kind` is a category key or the name of one model."""
    found = LedgerEntry.objects.order_by("-seq")
    if kind:
        names = CATEGORIES[kind].model_names if kind in CATEGORIES else (kind,)
        found = found.filter(Q(*(("subject__startswith", f"{name}:") for name in names), _connector=Q.OR))
    if subject:
        found = found.filter(subject=subject)
    if by:
        found = found.filter(actor=actor_reference(by))
    if since:
        found = found.filter(at__gte=_instant(since, time.min))
    if until:
        found = found.filter(at__lte=_instant(until, time.max))
    return found


def kinds() -> list[tuple[str, str]]:
    """Return the key and label of each filter category."""
    return [(key, category.label) for key, category in CATEGORIES.items()]


def of_edition(edition: Edition) -> list[Line]:
    """All that happened to an edition, from its first day."""
    submissions = Submission.objects.filter(passage__edition=edition)
    decisions = Decision.objects.filter(submission__in=submissions)
    entered = _of(
        edition,
        *edition.workshops.all(),
        *edition.passages.all(),
        *submissions,
        *Pin.objects.filter(edition=edition),
        *decisions,
        *(each.confirmation for each in decisions.filter(confirmation__isnull=False).select_related("confirmation")),
    )
    return draft_history.fold_saves(in_order(_with_their_texts(edition, entered), draft_history.lines(edition)))


def of_coproduction(edition: Edition) -> list[Line]:
    """Return the changes to an edition's engagements and feedback themes, oldest first."""
    sources = ThemeSource.objects.filter(theme__edition=edition)
    return _of(*edition.engagements.all(), *edition.feedback_themes.all(), *sources, *edition.engagement_gaps.all())


def _with_their_texts(edition: Edition, lines: list[Line]) -> list[Line]:
    """Each pin with the paragraphs that changed since the pin before it, word by word."""
    pins = list(edition.pins.order_by("pk"))
    changed = {subject_of(after): _texts(before, after) for before, after in pairwise(pins)}
    return [replace(line, changes=line.changes + changed.get(line.subject, ())) for line in lines]


def _texts(before: Pin, after: Pin) -> tuple[Changed, ...]:
    return tuple(
        Changed("text", paragraph.before, paragraph.after, paragraph.words)
        for paragraph in text_diff.between(before, after).changed
    )


def of_body(body: Body) -> list[Line]:
    """What its registers tell of a body: its own particulars, terms, posts, seats."""
    return _of(body, *body.terms.all(), *body.appointments.all(), *body.memberships.all())


def of_person(person: Person) -> list[Line]:
    """The posts and seats that a person was given, and how their name was written."""
    return in_order(_of(*person.appointments.all(), *person.memberships.all()), record_history.lines(person))


def in_order(*told: list[Line]) -> list[Line]:
    """Lines of several sources as one, the oldest first."""
    return sorted((line for lines in told for line in lines), key=lambda line: (line.at, line.seq))


def last_of_meeting(meeting: Meeting) -> Line | None:
    """What was entered last of a meeting: of its state, its attendance, its items, papers, minutes, decisions and actions."""
    last = _about(*_parts(meeting)).order_by("-seq")[:1]
    return next(iter(sentences(last)), None)


def last_said_of(row: Model) -> tuple[str, datetime]:
    """Who entered last of a row, and when."""
    entry = _about(row).order_by("-seq")[0]
    return actor_names([entry])[entry.actor], datetime.fromisoformat(entry.at)


def of_meeting(meeting: Meeting) -> list[Line]:
    """All that happened at and around a meeting, with how many were there whenever that changed."""
    return attendance_history.add_headcount_changes(meeting, _of(*_parts(meeting)))


def _parts(meeting: Meeting) -> list[Model]:
    items = meeting.items.all()
    rows = [meeting, *items, *meeting.attendance.all(), *meeting.papers.all(), *meeting.minutes.all()]
    decisions = Decision.objects.filter(agenda_item__in=items)
    confirmations = Confirmation.objects.filter(decision__in=decisions)
    actions = MeetingAction.objects.filter(Q(agenda_item__in=items) | Q(closed_at_meeting=meeting))
    notes = Rectification.objects.filter(Q(meeting=meeting) | Q(decision__in=decisions))
    interests = Interest.objects.filter(agenda_item__in=items)
    return [*rows, *interests, *decisions, *confirmations, *actions, *notes]


def of_record(row: Model) -> list[Line]:
    """What the ledger holds of one row, and of one that is not entered there, what its own history holds."""
    match row:
        case Meeting():
            return of_meeting(row)
        case Edition():
            return of_edition(row)
        case Body():
            return of_body(row)
        case Person():
            return of_person(row)
        case Route():
            return _of(row, *row.stages.all())
    return _of(row) if type(row) in ledger_registry.recorded_models() else record_history.lines(row)


def of_rows(*rows: Model) -> list[Line]:
    """Return the combined history of several rows, oldest first."""
    return _of(*rows)


def _of(*rows: Model) -> list[Line]:
    return sentences(_about(*rows).order_by("seq"))


def _about(*rows: Model) -> QuerySet[LedgerEntry]:
    return LedgerEntry.objects.filter(subject__in=[subject_of(row) for row in rows])


def _instant(day: date, clock: time) -> str:
    """As the ledger writes instants, which therefore compare as texts; nothing in it is older than the program."""
    return format_timestamp(timezone.make_aware(datetime.combine(max(day, date(2000, 1, 1)), clock)))
