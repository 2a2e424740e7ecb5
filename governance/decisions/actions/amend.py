"""Amend a text during its approval.

A text can be amended by a body in its meeting, to meet a condition, or as a minor change after a referral if the
clerk agrees. Any other change is material and every body considers it again (see
`approvals.actions.submit`).
"""

from collections.abc import Sequence

from governance.approvals.actions import submit
from governance.approvals.actions.effects import rounds
from governance.core.ledger import chain
from governance.core.permissions import validate_clerk, validate_document_lead
from governance.documents import amendments, approval_status, workflow
from governance.documents.actions import implications, snapshots
from governance.documents.selectors import get_referrals
from governance.exceptions import raise_if_errors, validate_reason
from governance.models import (
    OPEN_STATES,
    AgendaItem,
    Decision,
    Edition,
    Passage,
    Person,
    Pin,
    PinAuthor,
    RouteStage,
    Submission,
)
from governance.rules import approval_routes
from governance.signals import record_changed
from governance.states import HAS_MET, EditionState
from signpost.errors import ErrorDetail

_NO_TEXT = ErrorDetail("That decision does not relate to a submitted document.", code="decision_has_no_snapshot")


def amend_in_meeting(*, agenda_item: AgendaItem, by: Person) -> Pin:
    """Snapshot the latest draft as the text that the body amended in its meeting.

    The lead officer does this. The clerk then records the decision with the snapshot as `Resolution.amended`.
    """
    with chain.write_transaction():
        item = AgendaItem.objects.select_for_update().get(pk=agenda_item.pk)
        raise_if_errors(validate_meeting_amendment(agenda_item=item, by=by))
        submission = item.submission
        if submission is None or submission.pin is None:
            raise LookupError(f"{item} has no text")
        return snapshots.pin_edition(edition=submission.passage.edition, by=by, amends=submission.pin)


def validate_meeting_amendment(*, agenda_item: AgendaItem, by: Person) -> list[str]:
    submission = agenda_item.submission
    if submission is None or submission.pin is None:
        return [ErrorDetail("No document has been submitted for this item.", code="item_has_no_snapshot")]
    edition = submission.passage.edition
    errors = validate_document_lead(edition.document, by)
    if agenda_item.meeting.state not in HAS_MET:
        errors.append(ErrorDetail("Mark the meeting as held before recording an amendment.", code="meeting_not_held"))
    if approval_routes.stage(submission.passage, submission.stage).amending == RouteStage.Amending.NO:
        errors.append(
            ErrorDetail(
                f"The approval route does not allow the {submission.body} to amend the text. It can refer the draft "
                "back instead.",
                code="amendment_not_allowed",
            )
        )
    if Decision.records.confirmed_or_imported().filter(agenda_item=agenda_item).exists():
        errors.append(
            ErrorDetail(
                "The text cannot be amended because the decision on this item has been confirmed.",
                code="decision_confirmed",
            )
        )
    return errors + snapshots.validate_snapshot(edition=edition)


def amend_under(*, decision: Decision, by: Person) -> Pin:
    """Snapshot the latest draft as an amendment that `decision` authorises, to meet a condition.

    It replaces the approved text once the discharge has been decided.
    """
    with chain.write_transaction():
        raise_if_errors(validate_amendment_under(decision=decision, by=by))
        if decision.pin is None:
            raise LookupError(f"{decision} has no text")
        newest = amendments.get_latest_decided_version(decision)
        return snapshots.pin_edition(edition=decision.pin.edition, by=by, amends=newest, amended_under=decision)


def validate_amendment_under(*, decision: Decision, by: Person) -> list[str]:
    if decision.pin is None:
        return [_NO_TEXT]
    errors = validate_document_lead(decision.pin.edition.document, by) + _validate_amendable(decision)
    return errors or snapshots.validate_snapshot(edition=decision.pin.edition)


def validate_amended_snapshot(*, decision: Decision, amended: Pin) -> list[str]:
    newest = amendments.get_latest_decided_version(decision)
    errors = _validate_amendable(decision) + snapshots.validate_integrity(amended)
    if newest is None or amended.amends_id != newest.pk:
        errors.append(
            ErrorDetail(
                "That amendment is not based on the current version. Save the amended version again.",
                code="amendment_out_of_date",
            )
        )
    return errors


def _validate_amendable(decision: Decision) -> list[str]:
    """Allow amendments only until the text reaches the next body, which must see what it is deciding on."""
    if decision.submission is None:
        return [_NO_TEXT]
    errors: list[str] = []
    if not Decision.records.still_valid().filter(pk=decision.pk).exists():
        errors.append(
            ErrorDetail(
                "That decision has not been confirmed or is no longer in effect.", code="decision_not_in_effect"
            )
        )
    submission = decision.submission
    later = submission.passage.submissions.filter(stage__gt=submission.stage).order_by("stage").last()
    if later and not approval_status.get_holding_conditions().filter(decision=decision).exists():
        errors.append(
            ErrorDetail(
                f"The text has since gone to the {later.body}, so it can no longer be changed under the decision of "
                f"the {decision.body}.",
                code="later_stage_reached",
            )
        )
    return errors


# Minor changes after a referral


def resubmit_as_minor(
    *, edition: Edition, reason: str, by: Person, implication_reviews: Sequence[implications.Review] = ()
) -> Submission:
    """Resubmit a referred-back edition as a minor change.

    Once the referring body's clerk agrees, it resumes at that body. Earlier bodies' decisions remain valid.
    """
    with chain.write_transaction():
        edition = Edition.objects.select_for_update().get(pk=edition.pk)
        raise_if_errors(validate_resubmission(edition=edition, by=by) + validate_reason(reason))
        referral = find_referral(edition)
        if referral is None or referral.submission is None:
            raise LookupError(f"{edition} was not referred back")
        pin = snapshots.pin_edition(edition=edition, by=by, amends=referral.pin, amended_under=referral)
        implications.review_implications(edition=edition, implication_reviews=implication_reviews, by=by)
        passage = submit.continue_passage(
            passage=referral.submission.passage, change=Passage.Change.MINOR, reason=reason, by=by
        )
        passage.first_stage = referral.submission.stage
        stage = approval_routes.stage(passage, passage.first_stage)
        submission = submit.submit_to_stage(passage=passage, stage=stage, pin=pin, by=by)
        chain.save_with_entry(passage, action="passage.asks", by=by)
        edition.state = EditionState.IN_GOVERNANCE
        chain.save_with_entry(edition, action="edition.submitted", by=by)
        workflow.sync_workflow(edition)
        record_changed.send(sender=Edition, pk=edition.pk)
        return submission


def validate_resubmission(*, edition: Edition, by: Person) -> list[str]:
    errors = validate_document_lead(edition.document, by)
    if edition.state != EditionState.DRAFTING:
        errors.append(
            ErrorDetail(
                f"Only a draft can be submitted. The status of {edition} is “{edition.get_state_display()}”.",
                code="edition_not_draft",
            )
        )
    if find_referral(edition) is None:
        errors.append(
            ErrorDetail(
                "This draft has not been referred back, so it cannot be resubmitted as a minor change. Submit it "
                "through the full approval route.",
                code="not_referred_back",
            )
        )
    return errors + snapshots.validate_snapshot(edition=edition)


def find_referral(edition: Edition) -> Decision | None:
    """Return the decision that last referred the edition back to its authors, or None."""
    return get_referrals(edition).filter(pin__isnull=False).order_by("-pk").first()


def agree_minor(*, passage: Passage, by: Person) -> Passage:
    """Record that the referring body's clerk accepts the change as minor."""
    with chain.write_transaction():
        passage = Passage.objects.select_for_update().get(pk=passage.pk)
        raise_if_errors(validate_change_assessment(passage=passage, by=by))
        passage.change_agreed_by = by
        chain.save_with_entry(passage, action="passage.agreed_minor", by=by)
        workflow.sync_workflow(passage.edition)
        return passage


def mark_as_material(*, passage: Passage, reason: str, by: Person) -> Submission:
    """Record that the change is material, and submit the same text to the first body."""
    with chain.write_transaction():
        passage = Passage.objects.select_for_update().get(pk=passage.pk)
        raise_if_errors(validate_change_assessment(passage=passage, by=by) + validate_reason(reason))
        pin = passage.submissions.get().pin
        if pin is None:
            raise LookupError(f"{passage} has no text")
        rounds.close_passage(passage=passage, by=by, why=reason)
        following = submit.continue_passage(passage=passage, change=Passage.Change.MATERIAL, reason=reason, by=by)
        submission = submit.submit_to_stage(
            passage=following, stage=approval_routes.stages(following)[0], pin=pin, by=by
        )
        workflow.sync_workflow(following.edition)
        record_changed.send(sender=Edition, pk=passage.edition_id)
        return submission


def validate_change_assessment(*, passage: Passage, by: Person) -> list[str]:
    """Check that `by` is the referring body's clerk and not an author, and that the change awaits assessment."""
    if passage.change != Passage.Change.MINOR:
        return [ErrorDetail("This was not submitted as a minor change.", code="not_a_minor_change")]
    submission = passage.submissions.select_related("body").order_by("stage").first()
    if submission is None:
        return [ErrorDetail("No version has been submitted for approval.", code="round_has_no_snapshot")]
    errors = validate_clerk(body=submission.body, by=by)
    if passage.change_agreed_by_id is not None:
        errors.append(ErrorDetail("The change has already been accepted as minor.", code="minor_change_already_agreed"))
    if submission.state not in OPEN_STATES:
        errors.append(
            ErrorDetail(
                f"This submission is no longer open. Its status is “{submission.get_state_display()}”.",
                code="submission_closed",
            )
        )
    if PinAuthor.objects.filter(pin=submission.pin, person=by).exists():
        errors.append(
            ErrorDetail(
                "You wrote part of this text, so someone else must decide whether the change is minor.",
                code="assessor_is_author",
            )
        )
    return errors
