"""An edition sets out on its route: its text is pinned, the route is copied, and it is put before
the first body. Each later body is asked about the same pin."""

from collections.abc import Mapping
from typing import Any

from django.db.models import Q
from django.utils import timezone

from governance import permissions
from governance.coproduction import actions as coproduction_actions
from governance.documents import workflow
from governance.documents.actions import snapshots
from governance.exceptions import raise_if_errors
from governance.ledger import chain
from governance.ledger.actors import Actor, person_of
from governance.models import CLOSED, Decision, Edition, Passage, Person, Pin, Post, Route, Submission, Workshop
from governance.rules import approval_routes, exempt_information
from governance.rules.types import OPEN, Privacy, columns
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
    engagement_reason: str | None = None,
    recommendation: str = "",
) -> Submission:
    """Starts a passage of `edition` along `route`; returns its first submission. After an earlier passage what
    changed is material, and every body looks again; `decisions.actions.amend` has what is minor. With a closed `privacy` nobody but
    those entitled reads that it is before its bodies, from the beginning on; its item has the `public_title`.

    `engagement_reason` explains any stakeholder groups that a strategy has not engaged. None skips that check."""
    with chain.writing():
        edition = Edition.objects.select_for_update().get(pk=edition.pk)
        raise_if_errors(refusals(edition=edition, route=route, by=by, privacy=privacy, public_title=public_title))
        if engagement_reason is not None:
            coproduction_actions.explain_gap(edition=edition, reason=engagement_reason, by=by)
        pin = snapshots.pin_edition(edition=edition, by=by)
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
        chain.keep(passage, action="passage.started", by=by)
        edition.state = EditionState.IN_GOVERNANCE
        chain.keep(edition, action="edition.submitted", by=by)
        first = approval_routes.stages(passage)[0]
        private = {**columns(privacy), "public_title": public_title} if privacy.access in CLOSED else None
        submission = put_before(
            passage=passage, stage=first, pin=pin, by=by, private=private, recommendation=recommendation
        )
        workflow.follow(edition)
        record_changed.send(sender=Edition, pk=edition.pk)
        return submission


def refusals(
    *,
    edition: Edition,
    by: Person,
    route: Route | None = None,
    privacy: Privacy = OPEN,
    public_title: str = "",
) -> list[str]:
    """Why `by` may not submit the edition, along `route` when that is chosen."""
    reasons = permissions.lacks(by, post=Post.LEAD_OFFICER, body=edition.document.overseen_by, on=timezone.localdate())
    if edition.state != EditionState.DRAFTING:
        reasons.append(
            ErrorDetail(
                f"Only a draft can be submitted. The status of {edition} is “{edition.get_state_display()}”.",
                code="edition_not_draft",
            )
        )
    if route:
        reasons += approval_routes.faults(route) + _not_private_so(route, privacy, public_title)
        reasons += _validate_workshop(edition, route)
    return reasons + snapshots.refusals(edition=edition)


def _validate_workshop(edition: Edition, route: Route) -> list[str]:
    if approval_routes.workshop_stage(route) and not edition.workshops.filter(state=Workshop.State.COMPLETED).exists():
        return [
            ErrorDetail(
                "Complete the workshop first. It is the first stage of this route.", code="workshop_not_completed"
            )
        ]
    return []


def _not_private_so(route: Route, privacy: Privacy, public_title: str) -> list[str]:
    """The first body's rules say on which ground: a later one asks its clerk for another where its own differ."""
    first = next(iter(approval_routes.board_stages(route)), None)
    if first is None:
        return []
    return exempt_information.refusals_to_keep_private(
        first.body, privacy, public_title=public_title, on=timezone.localdate()
    )


def continue_passage(*, passage: Passage, change: Passage.Change, reason: str, by: Actor) -> Passage:
    """Another passage along the copy of the route that an ended one took; for `decisions.actions.amend` and for what follows
    a decision."""
    following = Passage(
        edition=passage.edition,
        number=passage.number + 1,
        stages=passage.stages,
        assumption=passage.assumption,
        started_at=timezone.now(),
        change=change,
        change_reason=reason,
    )
    return chain.keep(following, action="passage.started", by=by)


def put_before(
    *,
    passage: Passage,
    stage: approval_routes.Stage,
    pin: Pin,
    by: Actor,
    private: Mapping[str, Any] | None = None,
    recommendation: str | None = None,
) -> Submission:
    """Asks the body of one stage about the pinned text; for submitting and for what follows a decision. Unless it is
    told how it is `private`, what was private before the last body stays private before this one. The
    recommendation carries over from the previous submission unless one is given."""
    before = Submission.objects.filter(passage__edition=passage.edition_id).order_by("-pk").first()
    if recommendation is None:
        recommendation = before.recommendation if before else ""
    submission = Submission(
        passage=passage,
        stage=stage.number,
        body_id=stage.body,
        pin=pin,
        **(private or (exempt_information.columns(before) if before else {})),
        recommendation=recommendation,
        submitted_at=timezone.now(),
        submitted_by=person_of(by),
    )
    return chain.keep(submission, action="submission.proposed", by=by)


def withdraw_edition(*, edition: Edition, reason: str, by: Person) -> Edition:
    """Takes an edition off its route for good, or gives up its draft."""
    with chain.writing():
        edition = Edition.objects.select_for_update().get(pk=edition.pk)
        raise_if_errors(refusals_to_withdraw(edition=edition, reason=reason, by=by))
        return _leave_the_route(edition, EditionState.WITHDRAWN, "edition.withdrawn", reason=reason, by=by)


def take_back_edition(*, edition: Edition, reason: str, by: Person) -> Edition:
    """An edition that was submitted too early, or in the wrong words, is a draft again and can be submitted anew; then
    every body is asked about the new text."""
    with chain.writing():
        edition = Edition.objects.select_for_update().get(pk=edition.pk)
        raise_if_errors(refusals_to_take_back(edition=edition, reason=reason, by=by))
        return _leave_the_route(edition, EditionState.DRAFTING, "edition.taken_back", reason=reason, by=by)


def refusals_to_take_back(*, edition: Edition, by: Person, reason: str | None = None) -> list[str]:
    """Why the edition stays before its bodies."""
    reasons = permissions.lacks(by, post=Post.LEAD_OFFICER, body=edition.document.overseen_by, on=timezone.localdate())
    if edition.state != EditionState.IN_GOVERNANCE:
        reasons.append(
            ErrorDetail(
                f"{edition} is not awaiting approval. Its status is “{edition.get_state_display()}”.",
                code="edition_not_awaiting_approval",
            )
        )
    reasons += _before_a_body(edition)
    if reason is not None and not reason.strip():
        reasons.append(ErrorDetail("Enter a reason for returning it to draft.", code="reason_required"))
    return reasons


def _leave_the_route(edition: Edition, state: EditionState, action: str, *, reason: str, by: Person) -> Edition:
    passage = edition.passages.filter(ended_at__isnull=True).first()
    if passage:
        for submission in passage.submissions.filter(state=SubmissionState.PROPOSED):
            submission.state = SubmissionState.WITHDRAWN
            chain.keep(submission, action="submission.withdrawn", by=by, why=reason)
        passage.ended_at = timezone.now()
        chain.keep(passage, action="passage.ended", by=by, why=reason)
    edition.state = state
    chain.keep(edition, action=action, by=by, why=reason)
    workflow.follow(edition)
    record_changed.send(sender=Edition, pk=edition.pk)
    return edition


def refusals_to_withdraw(*, edition: Edition, by: Person, reason: str | None = None) -> list[str]:
    """Why `by` may not withdraw the edition. Once it is on an agenda, only the body can end it."""
    reasons = permissions.lacks(by, post=Post.LEAD_OFFICER, body=edition.document.overseen_by, on=timezone.localdate())
    if EditionState.WITHDRAWN not in EDITION_TRANSITIONS[EditionState(edition.state)]:
        reasons.append(
            ErrorDetail(
                f"{edition} cannot be withdrawn because its status is “{edition.get_state_display()}”.",
                code="edition_not_withdrawable",
            )
        )
    reasons += _before_a_body(edition)
    if reason is not None and not reason.strip():
        reasons.append(ErrorDetail("Enter a reason for withdrawing it.", code="reason_required"))
    return reasons


def _before_a_body(edition: Edition) -> list[str]:
    """What is on an agenda stays there until its clerk takes it off, or what the body decided is confirmed; however often
    it was put off before."""
    unconfirmed = Decision.objects.unconfirmed().filter(kind=Decision.Kind.RESOLUTION, submission__isnull=False)
    before_a_body = Submission.objects.filter(passage__edition=edition, passage__ended_at__isnull=True).filter(
        Q(state__in=ON_AN_AGENDA) | Q(state=SubmissionState.DECIDED, pk__in=unconfirmed.values("submission"))
    )
    return [
        ErrorDetail(
            f"This edition is on an agenda of the {submission.body}. Ask its clerk to remove the item before the "
            "agenda is published.",
            code="on_draft_agenda",
        )
        if submission.state == SubmissionState.SCHEDULED
        else ErrorDetail(
            f"This edition is being considered by the {submission.body}. Ask for it to be referred back.",
            code="under_consideration",
        )
        for submission in before_a_body
    ]
