"""Record decisions taken between meetings.

The decision maker is an officer, the chair, an executive member or all members in writing. The authority is a
recorded resolution or a clause of the constitution. The decision is reported to the next meeting for noting.
"""

from django.utils import timezone

from governance.core.ledger import chain
from governance.core.permissions import validate_clerk
from governance.core.redaction import actions as redaction_actions
from governance.decisions import shortfalls
from governance.decisions.actions import base as decision_base
from governance.decisions.mandates import validate_mandate
from governance.exceptions import raise_if_errors, validate_reason
from governance.meetings.actions import private_session
from governance.models import (
    CLOSED,
    OPEN_STATES,
    AgendaItem,
    Basis,
    Body,
    Decision,
    Edition,
    Meeting,
    Override,
    Person,
    Pin,
    Submission,
    WorkItem,
)
from governance.models.decisions.decision import OUTSIDE_A_MEETING
from governance.rules import (
    approval_routes,
    exempt_information,
    separation_of_duties,
    voting,
)
from governance.rules.dates import format_moment
from governance.rules.types import OPEN, Mandate, Privacy, Resolution, model_fields
from governance.signals import record_changed
from governance.states import MeetingState, Outcome, SubmissionState
from signpost.errors import ErrorDetail

NO_QUORUM = "It was decided outside a meeting, so no quorum applies."
VOID_WORDING = "Nothing was decided: this was entered by mistake."
VOID_QUORUM_NOTE = "Nobody decided this."


def decide_outside_a_meeting(
    *,
    body: Body,
    mandate: Mandate,
    resolution: Resolution,
    by: Person,
    title: str = "",
    submission: Submission | None = None,
    privacy: Privacy = OPEN,
    replaces: Decision | None = None,
) -> Decision:
    """Record a decision taken between meetings. `mandate` gives the decision maker and their authority.

    For a private decision, only the public title, public wording and exemption ground are published.
    """
    with chain.write_transaction():
        if submission:
            submission = Submission.objects.select_for_update().get(pk=submission.pk)
        title = title.strip() or _get_default_title(submission, resolution)
        text = decision_base.snapshot_decided_on(submission, resolution)
        errors = validate_delegated_decision(body=body, by=by, text=text, replaces=replaces)
        errors += _validate_decision_maker(body, mandate, resolution, text, by)
        errors += _validate_content(body, resolution, title, privacy, submission, replaces)
        if submission:
            errors += _validate_submission(submission, body, resolution.outcome, privacy, replaces)
        elif replaces is None:
            errors += _validate_not_duplicate(body, title, resolution, mandate)
        raise_if_errors(errors)
        decision = Decision(
            body=body,
            submission=submission,
            pin=text,
            title=title,
            authority=mandate.clause,
            quorum=decision_base.build_empty_quorum(_describe_responses(body, mandate, resolution)),
            first_shortfalls=shortfalls.find_missing_implications(submission),
            replaces=replaces,
            **model_fields(mandate),
            **model_fields(privacy),
        )
        decision_base.save_decision(decision=decision, resolution=resolution, by=by)
        if replaces is None:
            list_for_noting(decision=decision, by=by)
        else:
            _update_noting_item(decision, by=by)
            redaction_actions.send_changed_signals(replaces)
        if submission and privacy.access in CLOSED:
            for name, value in model_fields(privacy).items():
                setattr(submission, name, value)
            submission.public_title = resolution.public_title
            chain.save_with_entry(submission, action="submission.closed", by=by)
            record_changed.send(sender=Edition, pk=submission.passage.edition_id)
        if submission and submission.state in OPEN_STATES:
            decision_base.mark_decided(submission=submission, by=by, basis=mandate.basis)
        return decision


def void_decision(*, replaces: Decision, reason: str, by: Person) -> Decision:
    """Void an unconfirmed decision that was recorded in error, keeping both records.

    The text's previous visibility is restored at once. It goes back to awaiting the body when the person who would
    have confirmed the original confirms this record.
    """
    with chain.write_transaction():
        replaces = Decision.records.select_for_update().get(pk=replaces.pk)
        raise_if_errors(validate_void(replaces=replaces, by=by) + validate_reason(reason))
        is_private = replaces.access in CLOSED
        decision = Decision(
            body=replaces.body,
            # No snapshot is set, because no text was decided on.
            submission=replaces.submission,
            title=replaces.title,
            basis=replaces.basis,
            # The supposed decision maker can confirm that they did not take it.
            decided_by=replaces.decided_by,
            access=replaces.access,
            exempt_paragraph=replaces.exempt_paragraph,
            closed_reason=replaces.closed_reason,
            quorum=decision_base.build_empty_quorum(VOID_QUORUM_NOTE),
            replaces=replaces,
        )
        resolution = Resolution(
            outcome=Outcome.ENTERED_BY_MISTAKE,
            wording=VOID_WORDING,
            reasons=reason,
            # Keep the original date, so that it is listed in the same place.
            decided_on=replaces.decided_on or timezone.localdate(replaces.recorded_at),
            public_title=replaces.public_title,
            public_wording=VOID_WORDING if is_private else "",
        )
        decision_base.save_decision(decision=decision, resolution=resolution, by=by)
        _update_noting_item(decision, by=by)
        private_session.restore_text_privacy(mistake=decision, by=by)
        return decision


def validate_void(*, replaces: Decision, by: Person) -> list[str]:
    if replaces.is_text_correction:
        return validate_delegated_decision(body=replaces.body, by=by, replaces=replaces)
    errors = validate_rerecord(replaces=replaces, by=by)
    if replaces.is_mistake:
        errors.append(ErrorDetail("This record has already been voided.", code="already_void"))
    return errors


def validate_rerecord(*, replaces: Decision, by: Person) -> list[str]:
    if replaces.basis not in OUTSIDE_A_MEETING:
        return [
            ErrorDetail(
                "This decision was taken at a meeting. Correct it from its agenda item.", code="decided_at_meeting"
            )
        ]
    corrects_a_text = replaces.pin is not None and replaces.submission is None
    if replaces.kind != Decision.Kind.RESOLUTION or corrects_a_text:
        return [
            ErrorDetail(
                "This record relates to another decision. Correct it from that decision’s page.",
                code="concerns_other_decision",
            )
        ]
    text = decision_base.snapshot_decided_on(replaces.submission, None)
    return validate_delegated_decision(body=replaces.body, by=by, text=text, replaces=replaces)


def validate_delegated_decision(
    *, body: Body, by: Person, text: Pin | None = None, replaces: Decision | None = None
) -> list[str]:
    """Check that `by` can record a decision between meetings, on `text` if it has one."""
    errors = validate_clerk(body=body, by=by)
    errors += separation_of_duties.validate_duty(by, duty=Override.Duty.RECORD, pin=text, item=None)
    return errors + decision_base.validate_replacement(replaces, by=by)


def _validate_decision_maker(
    body: Body, mandate: Mandate, resolution: Resolution, text: Pin | None, by: Person
) -> list[str]:
    errors = validate_mandate(body, mandate, on=resolution.decided_on, text=text, concerns=resolution.concerns)
    if mandate.decided_by == by:
        message = "You took this decision, so another officer must record it."
        errors.append(ErrorDetail(message, code="recorder_is_decision_maker"))
    return errors + _validate_votes(body, mandate, resolution)


def _validate_content(
    body: Body,
    resolution: Resolution,
    title: str,
    privacy: Privacy,
    submission: Submission | None,
    replaces: Decision | None,
) -> list[str]:
    errors = exempt_information.validate_private_decision(
        body,
        privacy,
        public_title=resolution.public_title,
        public_wording=resolution.public_wording,
        on=resolution.decided_on,
    )
    if not title:
        errors.append(ErrorDetail("Enter a title for the decision.", code="title_required"))
    errors += decision_base.validate_text_conditions(submission, resolution)
    return errors + decision_base.validate_resolution(body=body, resolution=resolution, replaces=replaces)


def _validate_submission(
    submission: Submission, body: Body, outcome: Outcome, privacy: Privacy, replaces: Decision | None
) -> list[str]:
    errors = _validate_submission_open(submission, body, outcome, replaces)
    if submission.access in CLOSED and privacy.access not in CLOSED:
        message = (
            "The text is exempt or confidential, so the decision must be too. Select the exemption ground, or "
            "make the text public first."
        )
        errors.append(ErrorDetail(message, code="exemption_ground_required"))
    return errors + approval_routes.validate_outcome(body, submission, outcome)


def _validate_votes(body: Body, mandate: Mandate, resolution: Resolution) -> list[str]:
    votes = resolution.votes
    outcome = Outcome(resolution.outcome)
    if mandate.basis == Basis.WRITTEN_PROCEDURE:
        return voting.validate_written_votes(body=body, votes=votes, outcome=outcome, on=resolution.decided_on)
    if not voting.was_voted_on(votes):
        return []
    message = "This decision was taken by one person. Leave the members’ responses blank."
    return [ErrorDetail(message, code="votes_on_individual_decision")]


def _describe_responses(body: Body, mandate: Mandate, resolution: Resolution) -> str:
    if mandate.basis != Basis.WRITTEN_PROCEDURE:
        return NO_QUORUM
    return voting.describe_written_responses(body, resolution.votes, resolution.decided_on)


def _get_default_title(submission: Submission | None, resolution: Resolution) -> str:
    if submission:
        return submission.passage.edition.title
    return resolution.concerns.title if resolution.concerns else ""


def _validate_not_duplicate(body: Body, title: str, resolution: Resolution, mandate: Mandate) -> list[str]:
    """Reject a repeated submission. The snapshot is compared because two corrections can share their wording."""
    same = Decision.records.latest_versions().filter(
        body=body,
        basis__in=OUTSIDE_A_MEETING,
        kind=resolution.kind,
        outcome=resolution.outcome,
        title=title,
        wording=resolution.wording,
        current__decided_on=resolution.decided_on,
        decided_by=mandate.decided_by,
        concerns=resolution.concerns,
        pin=resolution.amended,
    )
    last = same.order_by("pk").last()
    if last is None:
        return []
    message = (
        f"This decision was already recorded {format_moment(last.recorded_at)}. You can find it under “Decisions”."
    )
    return [ErrorDetail(message, code="already_recorded")]


def list_for_noting(*, decision: Decision, by: Person) -> None:
    """Add the decision to the work programme, to be noted at the body's next meeting."""
    upcoming = Meeting.objects.filter(body=decision.body_id, state=MeetingState.SCHEDULED, starts_at__gt=timezone.now())
    planned = WorkItem(
        body=decision.body,
        title=_noting_title(decision),
        purpose=AgendaItem.Purpose.NOTE,
        meeting=upcoming.order_by("starts_at").first(),
        note=f"{decision.get_basis_display()}. See {decision.get_absolute_url()}.",
        decision=decision,
    )
    chain.save_with_entry(planned, action="work.planned", by=by)


def _update_noting_item(decision: Decision, *, by: Person) -> None:
    """Point the work programme item at the re-recorded decision, or drop it if the decision is void.

    The title is refreshed because the decision may now be private. Existing agendas show its public title (see
    `made_private`).
    """
    was_void = decision.replaces is not None and decision.replaces.is_mistake
    for planned in WorkItem.objects.filter(decision=decision.replaces):
        planned.decision = decision
        if decision.is_mistake and planned.state == WorkItem.State.PLANNED:
            planned.state = WorkItem.State.DROPPED
        elif was_void and planned.state == WorkItem.State.DROPPED:
            planned.state = WorkItem.State.PLANNED
        if planned.state == WorkItem.State.PLANNED:
            planned.title = _noting_title(decision)
        chain.save_with_entry(planned, action="work.renamed", by=by)


def _noting_title(decision: Decision) -> str:
    """Return a title that is safe to show on a public agenda."""
    is_private = exempt_information.is_private_decision(decision)
    title = exempt_information.safe_title(decision) if is_private else decision.title
    return f"Decided between meetings: {title}"[:255]


def _validate_submission_open(
    submission: Submission, body: Body, outcome: Outcome, replaces: Decision | None
) -> list[str]:
    """Check that the submission is open and not on an agenda. One on an agenda can only be withdrawn."""
    errors = decision_base.validate_submitted_text(submission)
    if submission.body_id != body.pk:
        errors.append(
            ErrorDetail(f"This was submitted to the {submission.body}, not the {body}.", code="submitted_to_other_body")
        )
    if replaces is not None:
        return errors
    waiting = OPEN_STATES if outcome == Outcome.WITHDRAWN else (SubmissionState.PROPOSED,)
    if submission.state in OPEN_STATES and submission.state not in waiting:
        errors.append(
            ErrorDetail(
                f"This is on the agenda for a meeting of the {body}. To decide it between meetings, remove it from "
                "the agenda first.",
                code="submission_on_agenda",
            )
        )
    elif submission.state not in waiting:
        last = submission.decisions.exclude_replaced().order_by("-pk").first()
        outcome_then = (
            f": {last.get_outcome_display().lower()}, recorded {format_moment(last.recorded_at)}" if last else ""
        )
        errors.append(
            ErrorDetail(
                f"This submission is no longer open. Its status is “{submission.get_state_display()}”{outcome_then}.",
                code="submission_closed",
            )
        )
    return errors
