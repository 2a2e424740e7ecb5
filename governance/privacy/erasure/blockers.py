"""Find what blocks an erasure: a legal hold, or an ongoing need for the row."""

from collections.abc import Collection, Iterator

from django.db.models import Model, Q
from django.utils import timezone

from governance.coproduction.consultations.permissions import NOT_CLEANED, find_removed_content
from governance.core.ledger.serializers import subject_of
from governance.decisions import selectors as decision_selectors
from governance.models import (
    Appointment,
    CallIn,
    ConsultationComment,
    Decision,
    Document,
    Edition,
    LegalHold,
    Meeting,
    MeetingAction,
    Membership,
    Person,
    Pin,
    PriorApproval,
)
from governance.models.hiding.related_rows import related_subjects
from governance.privacy.erasure.scope import ENDED_STATES, disposed_with, is_copy_of_current_draft
from governance.rules.effective_dates import UNANSWERED
from governance.states import TO_COME
from signpost.errors import ErrorDetail


def legal_hold_errors(row: Model) -> list[str]:
    """Return an error for each legal hold on the row, its meeting or edition, or rows disposed of with it."""
    return [error for _, error in holds_on([row])]


def holds_on(rows: Collection[Model]) -> Iterator[tuple[Model, str]]:
    """Yield (row, error) for each legal hold that covers one of the rows."""
    holds = list(LegalHold.objects.filter(lifted_at=None))
    if not holds:
        return
    belong = related_subjects([subject_of(row) for row in rows])
    for row in rows:
        named = {*belong[subject_of(row)], *map(subject_of, disposed_with(row))}
        for hold in holds:
            if hold.subject in named:
                yield row, ErrorDetail(f"This record is under a legal hold: {hold.reason}", code="legal_hold")


def still_needed_errors(row: Model) -> list[str]:
    """Return an error for each ongoing need for the row's text."""
    match row:
        case Person():
            return list(_person_blockers(row))
        case Pin() if is_copy_of_current_draft(row):
            return []
        case Pin():
            return _edition_blockers(row.edition)
        case PriorApproval() if row.is_accepted and row.edition:
            return _edition_blockers(row.edition)
        case Edition():
            return _edition_blockers(row)
        case Document():
            return [reason for edition in row.editions.all() for reason in _edition_blockers(edition)]
        case Decision():
            return list(_decision_blockers(row))
        case Meeting():
            return _meeting_blockers(row)
        case ConsultationComment() if row.status == row.Status.HELD:
            return [ErrorDetail("This comment is held for safeguarding.", code="comment_held")]
    meeting = getattr(row, "meeting", None)
    return _meeting_blockers(meeting) if isinstance(meeting, Meeting) else []


def uncleaned_draft_errors(row: Model) -> list[str]:
    """Return an error if erasing a circulated copy would leave all of its text in the draft."""
    if is_copy_of_current_draft(row) and not find_removed_content(row):
        return [NOT_CLEANED]
    return []


def _person_blockers(person: Person) -> Iterator[str]:
    today = timezone.localdate()
    if person.user_id:
        yield ErrorDetail("This person still has an account. Remove it first.", code="has_account")
    for post in Appointment.objects.on(today).filter(person=person):
        yield ErrorDetail(
            f"This person currently holds a post: {post.get_post_display().lower()} of {post.body or 'the council'}.",
            code="holds_post",
        )
    for seat in Membership.objects.on(today).filter(person=person).select_related("body"):
        yield ErrorDetail(f"This person is a current member of the {seat.body}.", code="holds_seat")
    if MeetingAction.objects.filter(owner=person, state=MeetingAction.State.OPEN).exists():
        yield ErrorDetail("This person has an open action from a meeting.", code="has_open_action")
    if decision_selectors.open_conditions().filter(Q(owner=person) | Q(discharger=person)).exists():
        yield ErrorDetail("This person owns, or must check, a condition that is still open.", code="has_open_condition")


def _edition_blockers(edition: Edition) -> list[str]:
    if edition.state in ENDED_STATES:
        return []
    state = edition.get_state_display().lower()
    return [
        ErrorDetail(
            f"“{edition}” is {state}, so its text is still needed. Withhold it until it is replaced or withdrawn, "
            "or have it corrected and redact only the earlier version.",
            code="text_needed",
        )
    ]


def _decision_blockers(decision: Decision) -> Iterator[str]:
    if Decision.records.unconfirmed().filter(pk=decision.pk).exists():
        yield ErrorDetail(
            "The decision has not been confirmed. Correct it to remove the text instead.", code="decision_unconfirmed"
        )
    if CallIn.objects.filter(decision=decision, state__in=UNANSWERED).exists():
        yield ErrorDetail("The decision has been called in and the call-in is still open.", code="call_in_pending")
    if decision_selectors.open_conditions().filter(decision=decision).exists():
        yield ErrorDetail("A condition of the decision is still open.", code="condition_open")


def _meeting_blockers(meeting: Meeting) -> list[str]:
    if meeting.state not in TO_COME:
        return []
    return [ErrorDetail(f"{meeting} has not taken place yet, and its members need this.", code="meeting_upcoming")]
