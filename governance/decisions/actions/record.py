"""Record a decision taken at a meeting. The recorder cannot be an author of the text.

See `delegated` for decisions between meetings and `confirm` for the sign-off.
"""

from dataclasses import replace

from governance.approvals.actions.effects import rounds
from governance.core.ledger import chain
from governance.core.permissions import validate_clerk
from governance.decisions import attendance_changes, shortfalls
from governance.decisions.actions import base as decision_base
from governance.documents import approval_status
from governance.documents.actions import snapshots
from governance.exceptions import raise_if_errors
from governance.models import (
    CLOSED,
    OPEN_STATES,
    AgendaItem,
    Condition,
    Decision,
    Override,
    Person,
    Pin,
    RouteStage,
    Submission,
)
from governance.rules import (
    agenda,
    approval_routes,
    attendance,
    exempt_information,
    quorum,
    separation_of_duties,
    voting,
)
from governance.rules.dates import format_moment
from governance.rules.resolutions import validate_kind_quorum
from governance.rules.types import Resolution
from governance.states import (
    GRANTING,
    ON_AN_AGENDA,
    OUTCOMES_WITHOUT_QUORUM,
    ConditionState,
    MeetingState,
    SubmissionState,
)
from signpost.dates import format_date_time
from signpost.errors import ErrorDetail


def record_decision(
    *,
    agenda_item: AgendaItem,
    resolution: Resolution,
    by: Person,
    submission: Submission | None = None,
    replaces: Decision | None = None,
) -> Decision:
    """Record the decision on an agenda item, with that item's quorum. If `submission` is given, it must be the item's.

    Until it is confirmed, the recorder can re-record it by passing `replaces`. Both records are kept.
    """
    with chain.write_transaction():
        item = AgendaItem.objects.select_for_update().get(pk=agenda_item.pk)
        errors = validate_decision(agenda_item=item, by=by, resolution=resolution, replaces=replaces)
        if submission and submission.pk != item.submission_id:
            errors.append(ErrorDetail("That draft is not the subject of this item.", code="edition_not_for_item"))
        raise_if_errors(errors)
        decision = build_decision(item, resolution)
        # A correction needs its own quorum. `quorum_of_outcome` gives that of the original decision.
        decision.counted, decision.quorum = attendance_changes.take_headcount(item)
        decision.shortfalls = shortfalls.find_for_item(item)
        decision.replaces = replaces
        if exempt_information.is_private(item):
            resolution = replace(resolution, public_title=exempt_information.title(item))
        decision_base.save_decision(decision=decision, resolution=resolution, by=by)
        if item.submission and item.submission.state in OPEN_STATES:
            decision_base.mark_decided(submission=item.submission, by=by)
        return decision


def build_decision(item: AgendaItem, resolution: Resolution) -> Decision:
    """Return an unsaved decision with its subject and outcome. A correction has the subject of what it corrects."""
    decision = Decision(
        body=item.meeting.body,
        agenda_item=item,
        submission=item.submission,
        pin=decision_base.snapshot_decided_on(item.submission, resolution),
        title=item.title,
        outcome=resolution.outcome,
        first_decided_on=resolution.decided_on,
        kind=resolution.kind,
        concerns=resolution.concerns,
    )
    if resolution.kind == Decision.Kind.CORRECTION and resolution.concerns:
        decision.submission = resolution.concerns.submission
        decision.pin = decision.pin or resolution.concerns.pin
        decision.title = resolution.concerns.title
    return decision


def validate_decision(
    *, agenda_item: AgendaItem, by: Person, resolution: Resolution | None = None, replaces: Decision | None = None
) -> list[str]:
    """Validate a decision. Omit `resolution` to run only the checks that apply before the form is filled in."""
    item = agenda_item
    body = agenda_item.meeting.body
    amended = resolution.amended if resolution else None
    errors = agenda.validate_on_agenda(item) + _validate_meeting_held(item)
    errors += validate_clerk(body=body, by=by)
    errors += exempt_information.validate_private_item(item)
    if resolution and exempt_information.is_private(item) and not resolution.public_wording.strip():
        message = f"Item {item.number} is private: enter the public wording of the resolution."
        errors.append(ErrorDetail(message, code="public_wording_required"))
    errors += _validate_not_recorded(item, by=by, replaces=replaces)
    text = decision_base.snapshot_decided_on(item.submission, resolution)
    errors += separation_of_duties.validate_duty(by, duty=Override.Duty.RECORD, pin=text, item=item)
    errors += _validate_submission_state(item.submission, replaces) + _validate_item_privacy(item)
    errors += _validate_amendment(item, amended)
    errors += _validate_stays_discharge(replaces, resolution)
    if resolution is None:
        return errors
    if item.submission and resolution.kind != Decision.Kind.RESOLUTION:
        errors.append(
            ErrorDetail(
                "This item is for a decision on a draft. Record this under a separate agenda item.",
                code="separate_item_required",
            )
        )
    errors += _validate_outcome(item, resolution)
    errors += validate_edition_can_follow(resolution)
    errors += _validate_related_privacy(item, resolution.concerns)
    corrected = resolution.concerns if resolution.kind == Decision.Kind.CORRECTION else None
    errors += decision_base.validate_text_conditions(corrected.submission if corrected else item.submission, resolution)
    errors += voting.validate_votes(item=item, votes=resolution.votes, outcome=resolution.outcome)
    met_on = attendance.day_of(item.meeting)
    return errors + decision_base.validate_resolution(
        body=body, resolution=resolution, met_on=met_on, replaces=replaces
    )


def find_warnings(*, agenda_item: AgendaItem) -> list[str]:
    """Return non-blocking warnings about things that will appear on the decision's public page."""
    pin = agenda_item.submission.pin if agenda_item.submission else None
    if pin is None:
        return []
    warnings: list[str] = []
    if snapshots.matches_erasure_entry(pin):
        warnings.append(
            ErrorDetail(
                "Personal data has been erased from this text since it was submitted, and readers will see a "
                "notice in its place. To approve a version without the notice, record the outcome as referred back.",
                code="snapshot_erased",
            )
        )
    if attendance.is_after_item(pin.pinned_at, agenda_item):
        warnings.append(
            ErrorDetail(
                f"This version was submitted on {format_date_time(pin.pinned_at)}, after the item was "
                "taken. The public page will say so. If members considered a different version, ask for that "
                "version to be submitted.",
                code="snapshot_after_item",
            )
        )
    return warnings


def _validate_item_privacy(item: AgendaItem) -> list[str]:
    """Require a private item for a private text: the decision follows the item, even if the text is released."""
    if item.submission is None or item.submission.access not in CLOSED or exempt_information.is_private(item):
        return []
    return [
        ErrorDetail(
            "The text is exempt or confidential, so the decision must be too. Take this item in private on the "
            "same ground.",
            code="exempt_text_in_public_item",
        )
    ]


def _validate_related_privacy(item: AgendaItem, concerns: Decision | None) -> list[str]:
    """Keep chains of inherited privacy within the depth that `CONCERNS_PREFIXES` covers.

    A decision about a private one inherits its privacy. A decision about that one must itself be taken in private.
    """
    if concerns is None or exempt_information.is_private(item) or not exempt_information.is_private_decision(concerns):
        return []
    if exempt_information.was_taken_in_private(concerns):
        return []
    return [
        ErrorDetail(
            "That decision relates to one taken in private. Take this item in private on the same ground.",
            code="exempt_decision_in_public_item",
        )
    ]


def validate_edition_can_follow(resolution: Resolution) -> list[str]:
    """Reject a correction or rescission that would make an edition wait for a condition after it has moved on."""
    return _validate_no_new_suspension(resolution) + _validate_condition_stays_met(resolution)


def _validate_no_new_suspension(resolution: Resolution) -> list[str]:
    """Reject a correction that adds a suspensive condition once the edition has left that round, unless already met."""
    original = resolution.concerns
    if resolution.kind != Decision.Kind.CORRECTION or original is None or original.submission is None:
        return []
    stage = approval_routes.stage(original.submission.passage, original.submission.stage)
    had_advanced = approval_routes.can_advance(
        stage, outcome=original.outcome, quorum_met=original.quorum_of_outcome.get("met")
    )
    if not had_advanced or approval_status.has_unmet_conditions(original) or rounds.can_return_to_stage(original):
        return []
    met = list(original.conditions.filter(state=ConditionState.MET))
    return [
        ErrorDetail(
            f"Condition {number}: the document has since ended or been resubmitted, so it cannot wait for this. If "
            "the condition was met, keep its original wording. Otherwise, record that the document does not "
            "wait for it, or ask the committee or board to rescind the decision.",
            code="condition_cannot_suspend",
        )
        for number, new in enumerate(resolution.conditions, start=1)
        if new.suspensive and not new.rewords and not any(condition.says(new.text) for condition in met)
    ]


def _validate_condition_stays_met(resolution: Resolution) -> list[str]:
    """Reject reopening a suspensive condition once the edition has advanced because it was met."""
    if resolution.concerns is None:
        return []
    met = Condition.objects.filter(discharge=resolution.concerns, state=ConditionState.MET)
    condition = met.filter(suspensive=True, decision__submission__isnull=False).first()
    if condition is None:
        return []
    stays_met = (resolution.kind == Decision.Kind.CORRECTION) == (resolution.outcome in GRANTING)
    if stays_met or approval_status.has_unmet_conditions(condition.decision):
        return []
    if resolution.kind == Decision.Kind.CORRECTION and rounds.can_return_to_stage(condition.decision):
        return []
    return [
        ErrorDetail(
            f"The draft moved on when condition {condition.number} was met, so the condition cannot be "
            f"reopened. Ask the committee or board to rescind the decision that set it: {condition.decision}.",
            code="condition_cannot_reopen",
        )
    ]


def _validate_meeting_held(item: AgendaItem) -> list[str]:
    meeting = item.meeting
    match meeting.state:
        case MeetingState.HELD:
            return []
        case MeetingState.ADJOURNED if item.taken_at is not None:
            return []
        case MeetingState.ADJOURNED:
            return [
                ErrorDetail(
                    "The meeting was adjourned. If this item was taken before the adjournment, record the time it was "
                    "taken.",
                    code="item_time_required",
                )
            ]
        case MeetingState.SCHEDULED | MeetingState.PUBLISHED:
            return [ErrorDetail("Mark the meeting as held before recording a decision.", code="meeting_not_held")]
    return [
        ErrorDetail(
            f"A decision cannot be recorded because the meeting’s status is “{meeting.get_state_display()}”.",
            code="meeting_called_off",
        )
    ]


def _validate_not_recorded(item: AgendaItem, *, by: Person, replaces: Decision | None) -> list[str]:
    """Allow one decision per item. The recorder can replace it until it is confirmed."""
    last = Decision.records.exclude_replaced().filter(agenda_item=item).first()
    if last is None:
        if replaces is None:
            return []
        return [ErrorDetail("There is no decision on this item to replace.", code="no_decision_to_replace")]
    if replaces is None or last.is_direct_correction:
        return [
            ErrorDetail(
                f"The clerk already recorded a decision on this item {format_moment(last.recorded_at)}: {last.resolved}.",
                code="already_recorded",
            )
        ]
    return decision_base.validate_is_latest(last, replaces) or decision_base.validate_replacement(last, by=by)


def _validate_stays_discharge(replaces: Decision | None, resolution: Resolution | None) -> list[str]:
    """Check that a discharge is only replaced by another discharge."""
    if replaces is None or replaces.kind != Decision.Kind.DISCHARGE:
        return []
    if resolution and resolution.kind == Decision.Kind.DISCHARGE:
        return []
    return [
        ErrorDetail(
            "This decision records whether a condition was met. Correct it from that condition, on the page "
            "of the original decision.",
            code="re_record_from_condition",
        )
    ]


def _validate_submission_state(submission: Submission | None, replaces: Decision | None) -> list[str]:
    if submission is None:
        return []
    expected = (SubmissionState.DECIDED,) if replaces else ON_AN_AGENDA
    errors: list[str] = []
    if submission.state not in expected:
        errors.append(
            ErrorDetail(
                f"A decision cannot be recorded because the submission’s status is “{submission.get_state_display()}”.",
                code="submission_not_on_agenda",
            )
        )
    return errors + decision_base.validate_submitted_text(submission)


def _validate_amendment(item: AgendaItem, amended: Pin | None) -> list[str]:
    if amended is None:
        return []
    submission = item.submission
    if submission is None:
        return [] if amended.amends_id else [ErrorDetail("That version is not an amendment.", code="not_an_amendment")]
    errors = snapshots.validate_integrity(amended)
    if amended.amends_id != submission.pin_id:
        errors.append(
            ErrorDetail(
                "That amendment is not based on the version considered at the meeting. Save the amended version again.",
                code="amendment_of_other_version",
            )
        )
    stage = approval_routes.stage(submission.passage, submission.stage)
    if stage.amending == RouteStage.Amending.NO:
        errors.append(
            ErrorDetail(
                f"The approval route does not allow the {item.meeting.body} to amend the text. Record the outcome "
                "as referred back.",
                code="amendment_not_allowed",
            )
        )
    return errors


def _validate_outcome(item: AgendaItem, resolution: Resolution) -> list[str]:
    """Check that the route and the quorum allow the outcome."""
    errors = []
    if resolution.kind == Decision.Kind.RESOLUTION:
        errors = approval_routes.validate_outcome(item.meeting.body, item.submission, resolution.outcome)
    return errors or _validate_quorum(item, resolution)


def _validate_quorum(item: AgendaItem, resolution: Resolution) -> list[str]:
    """Allow an inquorate meeting only to note or defer the item, and not to agree the recommendation."""
    present = quorum.for_item(item)
    if errors := validate_kind_quorum(resolution.kind, present.met):
        return [*errors, *present.sentences]
    if present.met is not False or resolution.outcome in OUTCOMES_WITHOUT_QUORUM:
        recommended = item.recommendation.strip()
        if present.met is False and recommended and resolution.wording.strip() == recommended:
            return [
                ErrorDetail(
                    "The meeting was inquorate for this item, so the recommendation cannot have been agreed. Record "
                    "what was noted, or the date it was deferred to.",
                    code="inquorate_recommendation",
                )
            ]
        return []
    return [
        ErrorDetail(
            "The meeting was inquorate for this item, so it can only be noted or deferred. "
            f"{' '.join(present.sentences)}",
            code="inquorate",
        )
    ]
