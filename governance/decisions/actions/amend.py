"""A text changes on its way. A body changes the wording in its meeting; a condition is met by another text; a slip
is corrected under authority; or the lead officer says that what changed since a referral is minor, and the
clerk agrees. Anything else is material, and every body looks again (`approvals.actions.submit`)."""

from datetime import date
from typing import Any

from django.utils import timezone

from governance import permissions
from governance.approvals.actions import advance, submit
from governance.decisions.actions import base as decision_base
from governance.decisions.actions import delegated
from governance.documents import amendments, workflow
from governance.documents.actions import snapshots
from governance.exceptions import raise_if_errors
from governance.ledger import chain
from governance.models import (
    OPEN_STATES,
    AgendaItem,
    Basis,
    Decision,
    Edition,
    Passage,
    Person,
    Pin,
    PinAuthor,
    Post,
    RouteStage,
    Submission,
)
from governance.rules import approval_routes
from governance.rules.types import Mandate, Resolution
from governance.signals import record_changed
from governance.states import HAS_MET, EditionState, Outcome
from signpost.errors import ErrorDetail


def amend_in_meeting(*, agenda_item: AgendaItem, by: Person) -> Pin:
    """Pins the latest draft as the text that the body changed in its meeting, for the clerk to record its decision
    on (as `amended` of its resolution). The lead officer writes the words down and pins them."""
    with chain.writing():
        item = AgendaItem.objects.select_for_update().get(pk=agenda_item.pk)
        raise_if_errors(refusals_to_amend_in_meeting(agenda_item=item, by=by))
        submission = item.submission
        if submission is None or submission.pin is None:
            raise LookupError(f"{item} has no text")
        return snapshots.pin_edition(edition=submission.passage.edition, by=by, amends=submission.pin)


def refusals_to_amend_in_meeting(*, agenda_item: AgendaItem, by: Person) -> list[str]:
    """Why the text of the item cannot be changed to what the body agreed."""
    submission = agenda_item.submission
    if submission is None or submission.pin is None:
        return [ErrorDetail("No document has been submitted for this item.", code="item_has_no_snapshot")]
    edition = submission.passage.edition
    found = _lacks(edition, by)
    if agenda_item.meeting.state not in HAS_MET:
        found.append(ErrorDetail("Mark the meeting as held before recording an amendment.", code="meeting_not_held"))
    if approval_routes.stage(submission.passage, submission.stage).amending == RouteStage.Amending.NO:
        found.append(
            ErrorDetail(
                f"The approval route does not allow the {submission.body} to amend the text. It can refer the draft "
                "back instead.",
                code="amendment_not_allowed",
            )
        )
    if Decision.objects.settled().filter(agenda_item=agenda_item).exists():
        found.append(
            ErrorDetail(
                "The text cannot be amended because the decision on this item has been confirmed.",
                code="decision_confirmed",
            )
        )
    return found + snapshots.refusals(edition=edition)


def amend_under(*, decision: Decision, by: Person) -> Pin:
    """Pins the latest draft as a text changed by leave of a decision: to meet one of its conditions, or to correct a
    slip. It stands for the old one when that is decided."""
    with chain.writing():
        raise_if_errors(refusals_to_amend_under(decision=decision, by=by))
        if decision.pin is None:
            raise LookupError(f"{decision} has no text")
        newest = amendments.newest_of(decision)
        return snapshots.pin_edition(edition=decision.pin.edition, by=by, amends=newest, amended_under=decision)


def refusals_to_amend_under(*, decision: Decision, by: Person) -> list[str]:
    """Why no text can be changed by leave of that decision."""
    if decision.pin is None:
        return [ErrorDetail("That decision does not relate to a submitted document.", code="decision_has_no_snapshot")]
    found = _lacks(decision.pin.edition, by)
    return found + _gives_no_leave(decision) + snapshots.refusals(edition=decision.pin.edition)


def refusals_of_text(*, decision: Decision, amended: Pin) -> list[str]:
    """Why `amended` cannot stand for the text that was decided on."""
    newest = amendments.newest_of(decision)
    found = _gives_no_leave(decision) + snapshots.faults(amended)
    if newest is None or amended.amends_id != newest.pk:
        found.append(
            ErrorDetail(
                "That amendment is not based on the current version. Save the amended version again.",
                code="amendment_out_of_date",
            )
        )
    return found


def _gives_no_leave(decision: Decision) -> list[str]:
    """A body lets its text be changed until another has it before it: that one must see what it decides on."""
    if decision.submission is None:
        return [ErrorDetail("That decision does not relate to a submitted document.", code="decision_has_no_snapshot")]
    found: list[str] = []
    if not Decision.objects.holding().filter(pk=decision.pk).exists():
        found.append(
            ErrorDetail(
                "That decision has not been confirmed or is no longer in effect.", code="decision_not_in_effect"
            )
        )
    submission = decision.submission
    if later := submission.passage.submissions.filter(stage__gt=submission.stage).order_by("stage").last():
        found.append(
            ErrorDetail(
                f"The text has since gone to the {later.body}, so it can no longer be changed under the decision of "
                f"the {decision.body}.",
                code="later_stage_reached",
            )
        )
    return found


def correct_text(
    *,
    decision: Decision,
    amended: Pin,
    wording: str,
    decided_on: date,
    by: Person,
    decided_by: Person,
    reasons: str,
    basis: Basis = Basis.DELEGATED,
    authority_clause: str = "",
    alternatives: str = "None: this corrects a clerical error.",
    outcome: Outcome = Outcome.APPROVED,
    replaces: Decision | None = None,
) -> Decision:
    """The clerk records that a slip in an approved text was corrected by an officer or the chair, under the authority
    that the approving `decision` gave, or a clause of the constitution. Once that is confirmed, the amended text is
    the one that stands."""
    with chain.writing():
        raise_if_errors(refusals_to_correct(decision=decision, by=by, amended=amended, decided_by=decided_by))
        return delegated.decide_outside_a_meeting(
            body=decision.body,
            mandate=Mandate(
                basis=basis,
                decided_by=decided_by,
                authorised_by=None if authority_clause else decision,
                clause=authority_clause,
            ),
            resolution=Resolution(
                outcome=outcome,
                wording=wording,
                decided_on=decided_on,
                reasons=reasons,
                alternatives=alternatives,
                concerns=decision,
                amended=amended,
            ),
            by=by,
            title=f"Correction of {amended.title}"[:255],
            replaces=replaces,
        )


def record_correction_anew(*, replaces: Decision, by: Person, **said: Any) -> Decision:
    """Until it is confirmed, who recorded that a slip was corrected puts that right (`said`: as above), or records with
    `Outcome.REJECTED` that the text stays as it was; both entries stay."""
    raise_if_errors(refusals_to_record_correction_anew(replaces=replaces, by=by))
    return correct_text(decision=_corrected_by(replaces), replaces=replaces, by=by, **said)


def refusals_to_record_correction_anew(*, replaces: Decision, by: Person) -> list[str]:
    """Why `by` does not put right what was recorded of a slip."""
    if replaces.kind != Decision.Kind.RESOLUTION or replaces.submission or not (replaces.pin and replaces.concerns):
        return [ErrorDetail("This decision is not a correction of a clerical error.", code="not_a_clerical_correction")]
    return decision_base.refusals_to_replace(replaces, by=by) or refusals_to_correct(decision=replaces.concerns, by=by)


def _corrected_by(correction: Decision) -> Decision:
    if correction.concerns is None:
        raise LookupError(f"{correction} corrects no text")
    return correction.concerns


def refusals_to_correct(
    *, decision: Decision, by: Person, amended: Pin | None = None, decided_by: Person | None = None
) -> list[str]:
    """Why the text cannot be corrected without asking the bodies again."""
    found = permissions.lacks(by, post=Post.CLERK, body=decision.body, on=timezone.localdate())
    if decision.pin is None or decision.submission is None:
        return [
            *found,
            ErrorDetail("That decision does not relate to a submitted document.", code="decision_has_no_snapshot"),
        ]
    found += _gives_no_leave(decision) if amended is None else refusals_of_text(decision=decision, amended=amended)
    if decided_by and PinAuthor.objects.filter(pin=amended or decision.pin, person=decided_by).exists():
        found.append(
            ErrorDetail(
                f"{decided_by} wrote part of this text, so someone else must approve the correction.",
                code="decision_maker_is_author",
            )
        )
    return found


# Between two passages


def resubmit_as_minor(*, edition: Edition, reason: str, by: Person) -> Submission:
    """The lead officer says that what changed since the referral is minor. The edition goes on where it was
    referred back, once the clerk of that body agrees; the bodies before keep their decisions."""
    with chain.writing():
        edition = Edition.objects.select_for_update().get(pk=edition.pk)
        raise_if_errors(refusals_to_resubmit(edition=edition, by=by, reason=reason))
        referral = referral_of(edition)
        if referral is None or referral.submission is None:
            raise LookupError(f"{edition} was not referred back")
        pin = snapshots.pin_edition(edition=edition, by=by, amends=referral.pin, amended_under=referral)
        passage = submit.continue_passage(
            passage=referral.submission.passage, change=Passage.Change.MINOR, reason=reason, by=by
        )
        passage.first_stage = referral.submission.stage
        stage = approval_routes.stage(passage, passage.first_stage)
        submission = submit.put_before(passage=passage, stage=stage, pin=pin, by=by)
        chain.keep(passage, action="passage.asks", by=by)
        edition.state = EditionState.IN_GOVERNANCE
        chain.keep(edition, action="edition.submitted", by=by)
        workflow.follow(edition)
        record_changed.send(sender=Edition, pk=edition.pk)
        return submission


def refusals_to_resubmit(*, edition: Edition, by: Person, reason: str | None = None) -> list[str]:
    """Why the edition cannot go on where it was referred back."""
    found = _lacks(edition, by)
    if edition.state != EditionState.DRAFTING:
        found.append(
            ErrorDetail(
                f"Only a draft can be submitted. The status of {edition} is “{edition.get_state_display()}”.",
                code="edition_not_draft",
            )
        )
    if referral_of(edition) is None:
        found.append(
            ErrorDetail(
                "This draft has not been referred back, so it cannot be resubmitted as a minor change. Submit it "
                "through the full approval route.",
                code="not_referred_back",
            )
        )
    if reason is not None and not reason.strip():
        found.append(ErrorDetail("Enter what has changed and why the change is minor.", code="reason_required"))
    return found + snapshots.refusals(edition=edition)


def referral_of(edition: Edition) -> Decision | None:
    """The decision by which the edition came back to its authors last."""
    passage = edition.latest_passage
    if passage is None or passage.ended_at is None or edition.state != EditionState.DRAFTING:
        return None
    referred = Decision.objects.holding().filter(submission__passage=passage, outcome=Outcome.REFERRED_BACK)
    return referred.filter(pin__isnull=False).order_by("-pk").first()


def agree_minor(*, passage: Passage, by: Person) -> Passage:
    """The clerk of the body that referred it back agrees that what changed is minor."""
    with chain.writing():
        passage = Passage.objects.select_for_update().get(pk=passage.pk)
        raise_if_errors(refusals_to_judge(passage=passage, by=by))
        passage.change_agreed_by = by
        chain.keep(passage, action="passage.agreed_minor", by=by)
        workflow.follow(passage.edition)
        return passage


def find_material(*, passage: Passage, reason: str, by: Person) -> Submission:
    """The clerk does not agree: the change is material, and the same text starts at the first body."""
    with chain.writing():
        passage = Passage.objects.select_for_update().get(pk=passage.pk)
        raise_if_errors(refusals_to_judge(passage=passage, by=by, reason=reason))
        pin = passage.submissions.get().pin
        if pin is None:
            raise LookupError(f"{passage} has no text")
        advance.close_passage(passage=passage, by=by, why=reason)
        following = submit.continue_passage(passage=passage, change=Passage.Change.MATERIAL, reason=reason, by=by)
        submission = submit.put_before(passage=following, stage=approval_routes.stages(following)[0], pin=pin, by=by)
        workflow.follow(following.edition)
        record_changed.send(sender=Edition, pk=passage.edition_id)
        return submission


def refusals_to_judge(*, passage: Passage, by: Person, reason: str | None = None) -> list[str]:
    """Why `by` may not say whether the change is minor: that is for the clerk of the body that referred it back, who
    wrote none of it."""
    if passage.change != Passage.Change.MINOR:
        return [ErrorDetail("This was not submitted as a minor change.", code="not_a_minor_change")]
    submission = passage.submissions.select_related("body").order_by("stage").first()
    if submission is None:
        return [ErrorDetail("No version has been submitted in this approval round.", code="round_has_no_snapshot")]
    found = permissions.lacks(by, post=Post.CLERK, body=submission.body, on=timezone.localdate())
    if passage.change_agreed_by_id is not None:
        found.append(ErrorDetail("The change has already been accepted as minor.", code="minor_change_already_agreed"))
    if submission.state not in OPEN_STATES:
        found.append(
            ErrorDetail(
                f"This submission is no longer open. Its status is “{submission.get_state_display()}”.",
                code="submission_closed",
            )
        )
    if PinAuthor.objects.filter(pin=submission.pin, person=by).exists():
        found.append(
            ErrorDetail(
                "You wrote part of this text, so someone else must decide whether the change is minor.",
                code="assessor_is_author",
            )
        )
    if reason is not None and not reason.strip():
        found.append(ErrorDetail("Enter why the change is material.", code="reason_required"))
    return found


def _lacks(edition: Edition, by: Person) -> list[str]:
    return permissions.lacks(by, post=Post.LEAD_OFFICER, body=edition.document.overseen_by, on=timezone.localdate())
