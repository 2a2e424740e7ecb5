"""Select the history of a record, or a filtered page of the whole audit trail."""

import json
from dataclasses import dataclass, replace
from datetime import date, datetime, time
from itertools import groupby, pairwise
from typing import Any, NamedTuple

from django.db.models import Model, Q, QuerySet
from django.utils import timezone
from django.utils.text import get_text_list
from wagtail.models import PageLogEntry

from governance.audit import field_changes
from governance.audit.descriptions import actor_names, sentences
from governance.audit.field_changes import FieldChange, Line, name_user
from governance.core.ledger import registry as ledger_registry
from governance.core.ledger.actors import account_reference, actor_reference
from governance.core.ledger.serializers import format_timestamp, subject_of
from governance.documents import text_diff
from governance.models import (
    Attendance,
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
    TextCorrection,
    ThemeSource,
)
from governance.models.hiding.kinds import KINDS_BY_CATEGORY
from governance.models.hiding.reader import unredacted
from signpost.dates import format_date_time

# The ledger records these events itself.
_LEFT_OUT = ("wagtail.publish", "wagtail.workflow")


class Category(NamedTuple):
    """A filter of the audit trail, which covers several models."""

    label: str
    model_names: tuple[str, ...]


CATEGORIES = {
    key: Category(label, tuple(kind.name for kind in kinds)) for key, (label, kinds) in KINDS_BY_CATEGORY.items()
}
CATEGORIES["accounts"] = Category("User accounts", ("account",))  # not a governance model
CATEGORIES["inspection-packs"] = Category("Inspection packs", ("inspectionpack",))


def entries(
    *,
    kind: str = "",
    subject: str = "",
    by: Person | None = None,
    since: date | None = None,
    until: date | None = None,
) -> QuerySet[LedgerEntry]:
    """Return the matching ledger entries, newest first. `kind` is a category key or the name of one model."""
    queryset = LedgerEntry.objects.order_by("-seq")
    if kind:
        names = CATEGORIES[kind].model_names if kind in CATEGORIES else (kind,)
        queryset = queryset.filter(Q(*(("subject__startswith", f"{name}:") for name in names), _connector=Q.OR))
    if subject:
        queryset = queryset.filter(subject=subject)
    if by:
        accounts = [account_reference(by.user_id)] if by.user_id else []
        queryset = queryset.filter(actor__in=[actor_reference(by), *accounts])
    if since:
        queryset = queryset.filter(at__gte=_timestamp(since, time.min))
    if until:
        queryset = queryset.filter(at__lte=_timestamp(until, time.max))
    return queryset


def kinds() -> list[tuple[str, str]]:
    """Return the key and label of each filter category."""
    return [(key, category.label) for key, category in CATEGORIES.items()]


def of_edition(edition: Edition) -> list[Line]:
    """Return the full history of an edition, oldest first."""
    submissions = Submission.objects.filter(passage__edition=edition)
    decisions = Decision.records.filter(submission__in=submissions)
    ledger_lines = of_rows(
        edition,
        *edition.workshops.all(),
        *edition.cover_notes.all(),
        *edition.appendices.all(),
        *edition.passages.all(),
        *submissions,
        *Pin.objects.filter(edition=edition),
        *edition.prior_approvals.all(),
        *TextCorrection.objects.filter(pin__edition=edition),
        *decisions,
        *(
            decision.confirmation
            for decision in decisions.filter(confirmation__isnull=False).select_related("confirmation")
        ),
    )
    return _fold_saves(merge(_with_text_changes(edition, ledger_lines), _list_draft_lines(edition)))


def of_coproduction(edition: Edition) -> list[Line]:
    """Return the changes to an edition's engagements and feedback themes, oldest first."""
    sources = ThemeSource.objects.filter(theme__edition=edition)
    return of_rows(*edition.engagements.all(), *edition.feedback_themes.all(), *sources, *edition.engagement_gaps.all())


def _with_text_changes(edition: Edition, lines: list[Line]) -> list[Line]:
    """Add to each snapshot's line a word diff against the snapshot that it amends, or else the previous one."""
    pins = list(edition.pins.select_related("amends").order_by("pk"))
    changed = {subject_of(after): _text_changes(after.amends or before, after) for before, after in pairwise(pins)}
    return [replace(line, changes=line.changes + changed.get(line.subject, ())) for line in lines]


def _text_changes(before: Pin, after: Pin) -> tuple[FieldChange, ...]:
    changes = []
    for section in text_diff.between(before, after).sections:
        for change in section.changed:
            label = f"{section.heading}. {change.label.removesuffix('.')}"
            changes.append(FieldChange(label, change.before, change.after, change.words))
    return tuple(changes)


def of_body(body: Body) -> list[Line]:
    """Return the history of a body and its terms of reference, appointments and members."""
    return of_rows(body, *body.terms.all(), *body.appointments.all(), *body.memberships.all())


def of_person(person: Person) -> list[Line]:
    """Return the history of a person's details, appointments and memberships."""
    return merge(
        of_rows(*person.appointments.all(), *person.memberships.all()), field_changes.list_history_lines(person)
    )


def merge(*timelines: list[Line]) -> list[Line]:
    """Merge several timelines, oldest first."""
    return sorted((line for lines in timelines for line in lines), key=lambda line: (line.at, line.seq))


def last_of_meeting(meeting: Meeting) -> Line | None:
    """Return the latest event for a meeting or any of its related records."""
    last = _entries_for(*_meeting_records(meeting)).order_by("-seq")[:1]
    return next(iter(sentences(last)), None)


def get_last_edit(row: Model) -> tuple[str, datetime]:
    """Return the actor's name and the time of a row's latest ledger entry."""
    entry = _entries_for(row).order_by("-seq")[0]
    return actor_names([entry])[entry.actor], datetime.fromisoformat(entry.at)


def of_meeting(meeting: Meeting) -> list[Line]:
    """Return the history of a meeting and its related records, including changes in headcount."""
    return _add_headcount_changes(meeting, of_rows(*_meeting_records(meeting)))


def _meeting_records(meeting: Meeting) -> list[Model]:
    items = meeting.items.all()
    rows = [meeting, *items, *meeting.attendance.all(), *meeting.papers.all(), *meeting.minutes.all()]
    rows += meeting.apologies.all()
    decisions = Decision.records.filter(agenda_item__in=items)
    confirmations = Confirmation.objects.filter(decision__in=decisions)
    actions = MeetingAction.objects.filter(Q(agenda_item__in=items) | Q(closed_at_meeting=meeting))
    notes = Rectification.objects.filter(Q(meeting=meeting) | Q(decision__in=decisions))
    interests = Interest.objects.filter(agenda_item__in=items)
    return [*rows, *interests, *decisions, *confirmations, *actions, *notes]


def of_record(row: Model) -> list[Line]:
    """Return a row's history from the ledger, or from simple-history if its model is not ledgered."""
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
            return of_rows(row, *row.stages.all())
    return of_rows(row) if type(row) in ledger_registry.recorded_models() else field_changes.list_history_lines(row)


def of_rows(*rows: Model) -> list[Line]:
    """Return the combined history of several rows, oldest first."""
    return sentences(_entries_for(*rows).order_by("seq"))


def _entries_for(*rows: Model) -> QuerySet[LedgerEntry]:
    return LedgerEntry.objects.filter(subject__in=[subject_of(row) for row in rows])


def _timestamp(day: date, clock: time) -> str:
    """Return a timestamp in the ledger's format, which sorts as text. No entry is older than the year 2000."""
    return format_timestamp(timezone.make_aware(datetime.combine(max(day, date(2000, 1, 1)), clock)))


def _add_headcount_changes(meeting: Meeting, lines: list[Line]) -> list[Line]:
    """Return the meeting's timeline lines, with a sentence added to each one that changed the headcount."""
    attendance = {
        f"attendance:{attendance.pk}": attendance for attendance in meeting.attendance.select_related("membership")
    }
    entries = LedgerEntry.objects.filter(subject__in=attendance, payload__isnull=False).order_by("seq")
    notes: dict[int, str] = {}
    present: dict[str, bool] = {}
    with unredacted():  # only states and times are shown
        payloads = list(entries.values_list("seq", "subject", "payload__canonical"))
    for seq, subject, text in payloads:
        row = json.loads(text)["row"]
        before = sum(present.values())
        was_known = subject in present
        present[subject] = _is_present(row)
        after = sum(present.values())
        if was_known and before != after:
            seat = attendance[subject].membership.get_seat_display()
            notes[seq] = f"Attendance changed from {before} to {after}: the {seat} {_describe_change(row)}."
    return [
        replace(line, sentence=f"{line.sentence} {notes[line.seq]}") if line.seq in notes else line for line in lines
    ]


def _is_present(row: dict[str, Any]) -> bool:
    """Return whether the member is recorded as present until the end."""
    stretches = row.get("came_back") or []
    left = stretches[-1].get("left") if stretches else row.get("left_at")
    return row["state"] == Attendance.State.PRESENT and not left


def _describe_change(row: dict[str, Any]) -> str:
    if row["state"] != Attendance.State.PRESENT:
        return "was absent"
    return "was present" if _is_present(row) else "left"


@dataclass(frozen=True, slots=True)
class DraftSave(Line):
    author: str = ""


def _list_draft_lines(edition: Edition) -> list[Line]:
    """Return a line for each log entry, oldest first."""
    if edition.page_id is None:
        return []
    log = PageLogEntry.objects.filter(page_id=edition.page_id).select_related("user").order_by("timestamp")
    return [_line(entry) for entry in log if not entry.action.startswith(_LEFT_OUT)]


def _fold_saves(history: list[Line]) -> list[Line]:
    """Replace each unbroken run of draft saves with one line, dated at the last save."""
    folded: list[Line] = []
    for _, group in groupby(history, key=type):
        run = list(group)
        authors = [line.author for line in run if isinstance(line, DraftSave)]
        if len(authors) < 2:
            folded += run
            continue
        names = get_text_list(list(dict.fromkeys(authors)), "and")
        since = format_date_time(run[0].at)
        folded.append(Line(0, run[-1].at, f"{names} saved the draft {len(run)} times since {since}."))
    return folded


def _line(entry: PageLogEntry) -> Line:
    who = name_user(entry.user)
    if entry.action == "wagtail.edit":
        return DraftSave(0, entry.timestamp, f"{who} saved the draft.", author=who)
    if entry.action == "wagtail.create":
        return Line(0, entry.timestamp, f"{who} created the draft page.")
    # Wagtail's own message quotes page titles, which may have been redacted since.
    action = entry.formatter.label if entry.formatter else entry.action
    return Line(0, entry.timestamp, f"{who} updated the draft page ({str(action).lower()}).", entry.comment)
