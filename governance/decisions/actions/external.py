"""Record a decision of a body whose meetings another team runs, from that team's minutes.

It applies at once: nobody confirms it, and its procedure is not checked.
"""

from dataclasses import replace
from datetime import date

from django.db.models import QuerySet
from django.utils import timezone

from governance.approvals.actions import advance
from governance.core import emails, permissions
from governance.core.ledger import chain
from governance.core.permissions import validate_clerk
from governance.decisions import mandates
from governance.decisions.actions import base as decision_base
from governance.decisions.actions import meeting_dates, publish
from governance.exceptions import raise_if_errors
from governance.meetings.actions import external as external_meetings
from governance.meetings.minutes.actions import minutes
from governance.models import (
    CLOSED,
    OPEN_STATES,
    AgendaItem,
    Basis,
    Body,
    Decision,
    KeptFile,
    Override,
    Person,
    Pin,
    Post,
    Submission,
)
from governance.rules import approval_routes, effective_dates, exempt_information, separation_of_duties
from governance.rules.types import Resolution
from governance.states import ON_AN_AGENDA, MeetingState
from signpost.errors import ErrorDetail
from signpost.mail import combine_notifications

MOVED = "The board’s own record gives a different date or item."


@combine_notifications()
def record_external_decision(
    *,
    body: Body,
    resolution: Resolution,
    by: Person,
    submission: Submission | None = None,
    title: str = "",
    agenda_item: AgendaItem | None = None,
    published_on: date | None = None,
    address: str = "",
    signed: KeptFile | None = None,
) -> Decision:
    """Record and apply the body's decision on a submission, or on the subject in `title`.

    `agenda_item` is an imported item that was about the submission. Its imported decision is replaced. `published_on`
    starts any call-in period. `address` is the URL of the minutes, and `signed` is a copy of them.
    """
    with chain.write_transaction():
        if submission:
            submission = Submission.objects.select_for_update().get(pk=submission.pk)
        raise_if_errors(validate_external_decision(body=body, submission=submission, by=by))
        raise_if_errors(_validate_content(body, resolution, submission, title, agenda_item))

        item = _get_or_create_item(body, resolution.decided_on, submission, title, agenda_item, by=by)
        external_meetings.mark_reported(meeting=item.meeting, by=by)
        if address or signed:
            address = address or item.meeting.official_record_url
            minutes.file_official_record(meeting=item.meeting, address=address, signed=signed, by=by)
        if exempt_information.is_private(item):
            resolution = replace(resolution, public_title=exempt_information.title(item))

        decision = Decision(
            body=body, agenda_item=item, title=title, replaces=item.decisions.exclude_replaced().first()
        )
        if submission:
            decision.submission = submission
            decision.pin = submission.pin
            decision.title = submission.passage.edition.title
            decision_base.mark_decided(submission=submission, basis=Basis.EXTERNAL, by=by)
        save_and_apply(decision=decision, resolution=resolution, by=by)
        if published_on and not effective_dates.validate_can_be_called_in(decision):
            publish.publish_notice(decision=decision, published_on=published_on, by=by)
        return decision


@combine_notifications()
def save_and_apply(*, decision: Decision, resolution: Resolution, by: Person) -> Decision:
    """Save a validated decision and give it effect. Call inside a transaction."""
    decision.basis = Basis.EXTERNAL
    decision.quorum = decision_base.build_empty_quorum()
    decision_base.save_decision(decision=decision, resolution=resolution, by=by)
    state_before = emails.get_edition_state(decision)
    advance.apply_decision(decision=decision, by=by)
    meeting_dates.apply_corrected_date(decision=decision, by=by)
    emails.notify_decision_confirmed(decision, state_before=state_before)
    return decision


def validate_external_decision(*, body: Body, by: Person, submission: Submission | None = None) -> list[str]:
    errors = validate_clerk(body=body, by=by)
    if submission is None:
        if not body.is_recorded_elsewhere:
            errors.append(ErrorDetail(f"The meetings of the {body} are run in Signpost.", code="record_kept_here"))
        return errors
    if submission.body_id != body.pk or not external_meetings.is_waiting(submission):
        return [external_meetings.NOT_WAITING]
    return (validate_independent(by, submission.pin) or errors) + decision_base.validate_submitted_text(submission)


def validate_independent(by: Person, pin: Pin | None) -> list[str]:
    """Check that `by` neither leads nor wrote the text, because no second person confirms the record."""
    if pin is None:
        return []
    if permissions.holds(by, post=Post.LEAD_OFFICER, body=pin.edition.document.overseen_by, on=timezone.localdate()):
        message = "You are this draft’s lead officer, so another officer, your clerk, must record the decision."
        return [ErrorDetail(message, code="recorder_is_lead")]
    return separation_of_duties.validate_not_author(by, duty=Override.Duty.RECORD, pin=pin, item=None)


def validate_sign_off_date(version: Pin | None, day: date | None) -> list[str]:
    if version and day and day < timezone.localdate(version.pinned_at):
        message = "The changes were sent after that date. Enter the date on which they were checked."
        return [ErrorDetail(message, code="decided_before_submission")]
    return []


def _validate_content(
    body: Body, resolution: Resolution, submission: Submission | None, title: str, item: AgendaItem | None
) -> list[str]:
    day = resolution.decided_on
    met_on = timezone.localdate(item.meeting.starts_at) if item else None
    errors = decision_base.validate_resolution(body=body, resolution=resolution, met_on=met_on)
    errors += decision_base.validate_text_conditions(submission, resolution)
    errors += external_meetings.validate_meeting_date(day, submission)
    if body.terms.filter(call_in_days__gt=0).exists():
        # An earlier date would escape the call-in period.
        errors += mandates.validate_terms_started(body, day)
    if submission is None:
        return errors + _validate_subject(body, title, day)

    errors += approval_routes.validate_outcome(body, submission, resolution.outcome)
    if is_private(submission) and not resolution.public_wording.strip():
        errors.append(ErrorDetail("Enter a public summary of the resolution.", code="public_wording_required"))
    if item and item not in get_imported_items(submission):
        errors.append(ErrorDetail("That item cannot be matched to this draft.", code="item_not_matchable"))
    return errors


def is_private(submission: Submission) -> bool:
    sent = external_meetings.find_sent_item(submission)
    return submission.access in CLOSED or (sent is not None and exempt_information.is_private(sent))


def get_imported_items(submission: Submission) -> QuerySet[AgendaItem]:
    """Return the public items, imported from Modern.gov and matched to nothing, that may be about the submission."""
    items = AgendaItem.objects.listed().filter(
        meeting__body=submission.body_id,
        meeting__state__in=(MeetingState.SCHEDULED, MeetingState.REPORTED),
        meeting__starts_at__date__range=(timezone.localdate(submission.submitted_at), timezone.localdate()),
        modern_gov_id__isnull=False,
        submission=None,
    )
    return items.exclude(access__in=CLOSED).exclude(decisions__basis=Basis.EXTERNAL).select_related("meeting__body")


def _validate_subject(body: Body, title: str, day: date) -> list[str]:
    if not title.strip():
        return [ErrorDetail("Enter a title for the decision.", code="title_required")]
    if body.submissions.filter(state__in=OPEN_STATES, passage__edition__title__iexact=title).exists():
        message = (
            "That draft is waiting for this decision. Record it from the draft’s page, so that the draft moves on."
        )
        return [ErrorDetail(message, code="draft_is_waiting")]
    if body.decisions.still_valid().filter(title__iexact=title, current__decided_on=day).exists():
        return [ErrorDetail("This decision has already been recorded.", code="already_recorded")]
    return []


def _get_or_create_item(
    body: Body, day: date, submission: Submission | None, title: str, imported: AgendaItem | None, *, by: Person
) -> AgendaItem:
    if submission and imported:
        return external_meetings.link_item(item=imported, submission=submission, reason=MOVED, by=by)
    if submission:
        reason = MOVED if submission.state in ON_AN_AGENDA else ""
        return external_meetings.list_submission(submission=submission, day=day, reason=reason, by=by)
    meeting = external_meetings.get_or_create_meeting(body=body, day=day, by=by)
    undecided = meeting.agenda.filter(submission=None, decisions=None).exclude(access__in=CLOSED)
    if listed := undecided.filter(title__iexact=title).first():
        return listed
    return chain.save_with_entry(external_meetings.build_item(meeting, title), action="item.listed", by=by)
