"""Submit an edition for approval, withdraw it or return it to draft.

Submitting snapshots the text, copies the route and goes to the first body. Later bodies get the same snapshot.
"""

from collections.abc import Mapping, Sequence
from typing import Any

from django.db.models import Q
from django.utils import timezone

from governance.coproduction import actions as coproduction_actions
from governance.core import emails, permissions
from governance.core.ledger import chain
from governance.core.ledger.actors import Actor, person_of
from governance.documents import workflow
from governance.documents.actions import implications, snapshots
from governance.exceptions import raise_if_errors
from governance.meetings.actions import external as external_meetings
from governance.models import CLOSED, OPEN_STATES, Decision, Edition, Passage, Person, Pin, Route, Submission, Workshop
from governance.rules import approval_routes, exempt_information
from governance.rules.types import OPEN, Privacy, model_fields
from governance.signals import record_changed
from governance.states import EDITION_TRANSITIONS, ON_AN_AGENDA, EditionState, SubmissionState
from signpost.errors import ErrorDetail


def submit_edition(
    *,
    edition: Edition,
    route: Route,
    by: Person,
    change_reason: str = "",
    privacy: Privacy = OPEN,
    public_title: str = "",
    engagement_reason: str = "",
    recommendation: str = "",
    implication_reviews: Sequence[implications.Review] = (),
) -> Submission:
    """Start an approval round for `edition` on `route` and return its first submission.

    After an earlier round, the change counts as material and every body considers it again; see
    `decisions.actions.amend` for minor changes. With an exempt or confidential `privacy`, only entitled users can
    see that it was submitted, and its agenda item shows `public_title`. `engagement_reason` explains any stakeholder
    groups that a strategy has not engaged. If the text has changed, an implication that is not
    in `implication_reviews` is shown as signed off for an earlier version.
    """
    with chain.write_transaction():
        edition = Edition.objects.select_for_update().get(pk=edition.pk)
        raise_if_errors(
            validate_submission(edition=edition, route=route, by=by, privacy=privacy, public_title=public_title)
        )
        coproduction_actions.explain_gap(edition=edition, reason=engagement_reason, by=by)
        pin = snapshots.pin_edition(edition=edition, by=by)
        implications.review_implications(edition=edition, implication_reviews=implication_reviews, by=by)
        number = edition.passages.count() + 1
        passage = Passage(
            edition=edition,
            number=number,
            stages=approval_routes.snapshot(route),
            assumption=route.assumption,
            started_at=timezone.now(),
            change=Passage.Change.FIRST if number == 1 else Passage.Change.MATERIAL,
            change_reason=change_reason,
        )
        chain.save_with_entry(passage, action="passage.started", by=by)
        edition.state = EditionState.IN_GOVERNANCE
        chain.save_with_entry(edition, action="edition.submitted", by=by)
        first = approval_routes.stages(passage)[0]
        private = {**model_fields(privacy), "public_title": public_title} if privacy.access in CLOSED else None
        submission = submit_to_stage(
            passage=passage, stage=first, pin=pin, by=by, private=private, recommendation=recommendation
        )
        workflow.sync_workflow(edition)
        record_changed.send(sender=Edition, pk=edition.pk)
        return submission


def validate_submission(
    *,
    edition: Edition,
    by: Person,
    route: Route | None = None,
    privacy: Privacy = OPEN,
    public_title: str = "",
) -> list[str]:
    errors = permissions.validate_document_lead(edition.document, by)
    if edition.state != EditionState.DRAFTING:
        message = f"Only a draft can be submitted. The status of {edition} is “{edition.get_state_display()}”."
        errors.append(ErrorDetail(message, code="edition_not_draft"))
    if route:
        errors += approval_routes.validate_route(route) + _validate_privacy(route, privacy, public_title)
        errors += _validate_workshop(edition, route)
    return errors + snapshots.validate_snapshot(edition=edition)


def _validate_workshop(edition: Edition, route: Route) -> list[str]:
    if approval_routes.workshop_stage(route) and not edition.workshops.filter(state=Workshop.State.COMPLETED).exists():
        message = "Complete the workshop first. It is the first stage of this route."
        return [ErrorDetail(message, code="workshop_not_completed")]
    return []


def _validate_privacy(route: Route, privacy: Privacy, public_title: str) -> list[str]:
    """Check the ground against the first body's rules. A later body's clerk picks another if its rules differ."""
    first = next(iter(approval_routes.board_stages(route)), None)
    if first is None:
        return []
    return exempt_information.validate_privacy(first.body, privacy, public_title=public_title, on=timezone.localdate())


def continue_passage(*, passage: Passage, change: Passage.Change, reason: str, by: Actor) -> Passage:
    """Start a new approval round on the same copy of the route as `passage`."""
    following = Passage(
        edition=passage.edition,
        number=passage.number + 1,
        stages=passage.stages,
        assumption=passage.assumption,
        started_at=timezone.now(),
        change=change,
        change_reason=reason,
    )
    return chain.save_with_entry(following, action="passage.started", by=by)


def submit_to_stage(
    *,
    passage: Passage,
    stage: approval_routes.Stage,
    pin: Pin,
    by: Actor,
    private: Mapping[str, Any] | None = None,
    recommendation: str | None = None,
) -> Submission:
    """Submit the snapshot to the body at `stage`.

    Privacy and the recommendation carry over from the previous submission unless they are given.
    """
    previous = Submission.objects.filter(passage__edition=passage.edition_id).order_by("-pk").first()
    if recommendation is None:
        recommendation = previous.recommendation if previous else ""
    if previous:
        implications.flag_earlier_sign_offs(previous=previous, pin=pin, by=by)
    if previous and not private:
        private = exempt_information.privacy_fields(previous)
    submission = Submission(
        passage=passage,
        stage=stage.number,
        body_id=stage.body,
        pin=pin,
        **(private or {}),
        recommendation=recommendation,
        submitted_at=timezone.now(),
        submitted_by=person_of(by),
    )
    chain.save_with_entry(submission, action="submission.proposed", by=by)
    emails.notify_submitted(submission)
    return submission


def withdraw_edition(*, edition: Edition, reason: str, by: Person) -> Edition:
    """Permanently withdraw a draft or an edition that is awaiting approval."""
    with chain.write_transaction():
        edition = Edition.objects.select_for_update().get(pk=edition.pk)
        raise_if_errors(validate_withdrawal(edition=edition, reason=reason, by=by))
        return _remove_from_route(edition, EditionState.WITHDRAWN, "edition.withdrawn", reason=reason, by=by)


def return_to_draft(*, edition: Edition, reason: str, by: Person) -> Edition:
    """Return a submitted edition to draft. If it is resubmitted, every body considers the new text."""
    with chain.write_transaction():
        edition = Edition.objects.select_for_update().get(pk=edition.pk)
        raise_if_errors(validate_return_to_draft(edition=edition, reason=reason, by=by))
        return _remove_from_route(edition, EditionState.DRAFTING, "edition.taken_back", reason=reason, by=by)


def validate_return_to_draft(*, edition: Edition, by: Person, reason: str | None = None) -> list[str]:
    errors = permissions.validate_document_lead(edition.document, by)
    if edition.state != EditionState.IN_GOVERNANCE:
        message = f"{edition} is not awaiting approval. Its status is “{edition.get_state_display()}”."
        errors.append(ErrorDetail(message, code="edition_not_awaiting_approval"))
    errors += _validate_not_on_agenda(edition)
    if reason is not None and not reason.strip():
        errors.append(ErrorDetail("Enter a reason for returning it to draft.", code="reason_required"))
    return errors


def _remove_from_route(edition: Edition, state: EditionState, action: str, *, reason: str, by: Person) -> Edition:
    passage = edition.passages.filter(ended_at__isnull=True).first()
    if passage:
        for submission in passage.submissions.filter(state__in=OPEN_STATES):
            if sent := external_meetings.find_sent_item(submission):
                external_meetings.unlist_item(item=sent, reason=reason, by=by)
            submission.state = SubmissionState.WITHDRAWN
            chain.save_with_entry(submission, action="submission.withdrawn", by=by, why=reason)
        passage.ended_at = timezone.now()
        chain.save_with_entry(passage, action="passage.ended", by=by, why=reason)
    edition.state = state
    chain.save_with_entry(edition, action=action, by=by, why=reason)
    workflow.sync_workflow(edition)
    record_changed.send(sender=Edition, pk=edition.pk)
    return edition


def validate_withdrawal(*, edition: Edition, by: Person, reason: str | None = None) -> list[str]:
    """Return errors that prevent withdrawal. Once an edition is on an agenda, only the body can end it."""
    errors = permissions.validate_document_lead(edition.document, by)
    if EditionState.WITHDRAWN not in EDITION_TRANSITIONS[EditionState(edition.state)]:
        message = f"{edition} cannot be withdrawn because its status is “{edition.get_state_display()}”."
        errors.append(ErrorDetail(message, code="edition_not_withdrawable"))
    errors += _validate_not_on_agenda(edition)
    if reason is not None and not reason.strip():
        errors.append(ErrorDetail("Enter a reason for withdrawing it.", code="reason_required"))
    return errors


def _validate_not_on_agenda(edition: Edition) -> list[str]:
    """Return errors until the clerk removes the item or its decision is confirmed, regardless of past deferrals."""
    unconfirmed = Decision.records.unconfirmed().filter(kind=Decision.Kind.RESOLUTION, submission__isnull=False)
    submissions = Submission.objects.filter(passage__edition=edition, passage__ended_at__isnull=True).filter(
        Q(state__in=ON_AN_AGENDA) | Q(state=SubmissionState.DECIDED, pk__in=unconfirmed.values("submission"))
    )
    return [
        _build_on_agenda_error(submission)
        for submission in submissions
        if external_meetings.find_sent_item(submission) is None
    ]


def _build_on_agenda_error(submission: Submission) -> ErrorDetail:
    if submission.state == SubmissionState.SCHEDULED:
        return ErrorDetail(
            f"This draft is on an agenda of the {submission.body}. Ask its clerk to remove the item before the "
            "agenda is published.",
            code="on_draft_agenda",
        )
    return ErrorDetail(
        f"This draft is being considered by the {submission.body}. Ask for it to be referred back.",
        code="under_consideration",
    )
