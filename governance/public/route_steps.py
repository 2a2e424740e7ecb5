"""The steps of an edition's approval route, as the public may see them."""

from dataclasses import dataclass
from datetime import date, datetime
from functools import cache

from django.db.models import Q, QuerySet, prefetch_related_objects
from django.urls import reverse
from django.utils import timezone

from governance.approvals import selectors as approval_selectors
from governance.decisions import follow_up
from governance.documents import approval_status
from governance.documents import selectors as document_selectors
from governance.models import (
    CLOSED,
    Body,
    Decision,
    Edition,
    Passage,
    Submission,
    Workshop,
)
from governance.models.decisions.decision import DecisionQuerySet
from governance.public.decision_records import is_open
from governance.rules import approval_routes
from governance.states import (
    HAS_MET,
    ON_AN_AGENDA,
    EditionState,
    MeetingState,
    Outcome,
    SubmissionState,
)

# The title of the step that follows the last board.
IN_FORCE = "In force"


@dataclass(frozen=True, slots=True)
class Step:
    """One step of an approval route. `state` is "done", "here", "ahead" or "stopped"."""

    title: str
    state: str
    date: date | str | None = None
    detail: str = ""
    href: str = ""


@dataclass(frozen=True, slots=True)
class RouteOutline:
    """An edition's latest approval round, without its decisions. Submissions are keyed by stage, and bodies by ID."""

    passage: Passage | None
    first_steps: tuple[Step, ...]
    submissions: dict[int, Submission]
    bodies: dict[int, Body]
    snapshot_count: int


def get_route_steps(
    edition: Edition, public: document_selectors.PublicEdition | None = None, outline: RouteOutline | None = None
) -> tuple[Step, ...]:
    """Return the steps of an edition's latest approval round.

    They are: earlier discussions, each board in order, the date in force and the date superseded. Pass `public` and
    `outline` if they are already loaded.
    """
    outline = outline or load_route_outline(edition)
    if (passage := outline.passage) is None:
        return outline.first_steps
    ids = [each.pk for each in outline.submissions.values()]
    decisions = sorted(_get_route_decisions().filter(submission__in=ids), key=lambda each: each.original.pk)
    latest = {decision.submission_id: decision for decision in decisions}
    steps = []
    for stage in approval_routes.stages(passage):
        submission = outline.submissions.get(stage.number)
        decision = latest.get(submission.pk) if submission else None
        steps.append(_step(passage, outline.bodies[stage.body], stage, submission, decision))
    in_force = (_in_force_step(edition), *_superseded_steps(edition, public)) if outline.snapshot_count else ()
    return (*outline.first_steps, *steps, *in_force)


def load_route_outline(edition: Edition) -> RouteOutline:
    passage = edition.latest_passage
    workshop = approval_selectors.workshop_for(edition)
    is_draft = edition.state == EditionState.DRAFTING
    before = _discussion_steps(edition, until=passage.started_at if passage else timezone.now(), workshop=workshop)
    if workshop and (workshop.is_completed or is_draft):
        before = (*before, _workshop_step(workshop))
    if passage is None:
        return RouteOutline(None, (*before, *_expected_steps(edition, workshop)) if is_draft else before, {}, {}, 0)
    submissions = {each.stage: each for each in _round_submissions(passage)}
    prefetch_related_objects(
        [each for each in submissions.values() if each.state in ON_AN_AGENDA], "agenda_items__meeting"
    )
    bodies = Body.objects.in_bulk([stage.body for stage in approval_routes.stages(passage)])
    return RouteOutline(passage, before, submissions, bodies, edition.pins.count())


@cache
def _get_route_decisions() -> DecisionQuerySet:
    """Return a queryset to filter. It is built once, because building it takes longer than running it."""
    return (
        Decision.objects.in_ledger()
        .published()
        .exclude_replaced()
        .exclude_unconfirmed_corrections()
        .with_later_status()
        .select_related("confirmation", "agenda_item")
        .order_by("pk")
    )


def _workshop_step(workshop: Workshop) -> Step:
    state, detail = ("done", "Shared priorities agreed") if workshop.is_completed else ("here", "Planned")
    return Step(workshop.body.name, state, workshop.held_on, detail, workshop.get_absolute_url())


def _expected_steps(edition: Edition, workshop: Workshop | None) -> tuple[Step, ...]:
    """Return the remaining steps of an unsubmitted draft's default route, if it has one."""
    route = workshop.route if workshop else approval_selectors.default_route(edition)
    if route is None:
        return ()
    stages = route.stages.current() if workshop is None else approval_routes.board_stages(route)
    steps = [Step(stage.body.name, "ahead") for stage in stages]
    if steps and (workshop is None or workshop.is_completed):
        steps[0] = Step(steps[0].title, "here", detail="Draft being prepared" if workshop else "No date set")
    return (*steps, Step(IN_FORCE, "ahead"))


def _round_submissions(passage: Passage) -> QuerySet[Submission]:
    """Return the round's submissions, preceded by those from an earlier round whose approvals still count."""
    if passage.change not in approval_status.CONTINUING:
        return passage.submissions.all()
    accepted = approval_status.acceptances(passage)
    counting = [decision.submission_id for decision in accepted.values()]
    needless = Q(state=SubmissionState.WITHDRAWN, stage__in=list(accepted))
    submissions = Submission.objects.filter((Q(passage=passage) & ~needless) | Q(pk__in=counting))
    return submissions.order_by("passage__number", "stage")


def _discussion_steps(edition: Edition, *, until: datetime, workshop: Workshop | None) -> tuple[Step, ...]:
    """Return a step for each meeting that discussed the edition without being asked to decide on it."""
    items = edition.discussed.filter(
        submission=None, meeting__state__in=[*HAS_MET, MeetingState.REPORTED], meeting__starts_at__lt=until
    )
    if workshop:
        # A clerk may also have recorded the workshop as a meeting, but it has its own step.
        items = items.exclude(meeting__body=workshop.body_id, meeting__starts_at__date=workshop.held_on)
    return tuple(
        Step(
            item.meeting.body_name,
            "done",
            item.meeting.date_stated or timezone.localdate(item.meeting.starts_at),
            "Historical record" if item.meeting.state == MeetingState.REPORTED else "Discussed",
            reverse("governance:meeting", args=[item.meeting_id]),
        )
        for item in items.exclude(access__in=CLOSED).select_related("meeting__body").order_by("meeting__starts_at")
    )


def _step(
    passage: Passage, body: Body, stage: approval_routes.Stage, submission: Submission | None, decision: Decision | None
) -> Step:
    """Return the step for one board. An exempt submission shows only the board and whether it is still there."""
    if submission is None:
        return Step(body.name, "stopped" if passage.ended_at else "ahead")
    if submission.state == SubmissionState.WITHDRAWN and passage.ended_at is None:
        # A correction recalled the edition to an earlier board.
        return Step(body.name, "ahead")
    if submission.access in CLOSED:
        return Step(body.name, "here" if passage.ended_at is None else "done")
    if _awaits_publication(submission, decision):
        return Step(body.name, "stopped" if passage.ended_at else "here", detail="Outcome not published yet")
    if decision is None or submission.state != SubmissionState.DECIDED:
        return _waiting_step(body, submission, decision)
    accepted = approval_routes.can_advance(
        stage, outcome=decision.outcome, quorum_met=decision.quorum_of_outcome.get("met")
    )
    state = "done" if decision.is_settled and accepted else "stopped" if passage.ended_at else "here"
    detail = decision.get_outcome_display() + (f", {decision.taken_back}" if decision.taken_back else "")
    if note := decision.correction_note:
        detail = f"{detail}. {note}"
    if decision.taken_back:
        state = "stopped" if passage.ended_at else "here"
    return Step(
        body.name_on(decision.decided_on or timezone.localdate(decision.recorded_at)),
        state,
        decision.original.decided_on or decision.date_text,
        detail if decision.is_settled else f"{detail}, not yet confirmed",
        decision.get_absolute_url() if is_open(decision) else "",
    )


def _awaits_publication(submission: Submission, last_published: Decision | None) -> bool:
    """Return whether the board's latest decision is under embargo. It may follow a published one, such as a deferral."""
    if submission.state != SubmissionState.DECIDED:
        return False
    if last_published is None:
        return True
    if last_published.outcome == Outcome.APPROVED and not last_published.taken_back:
        return False
    return submission.decisions.unconfirmed().exclude_unconfirmed_corrections().unpublished().exists()


def _waiting_step(body: Body, submission: Submission, last: Decision | None) -> Step:
    if submission.state == SubmissionState.WITHDRAWN:
        return Step(body.name, "stopped", detail="Withdrawn")
    deferral = ""
    if last and last.outcome == Outcome.DEFERRED and last.decided_on and is_open(last) and not last.taken_back:
        deferral = " ".join([f"Deferred on {last.date_text}.", *follow_up.describe_correction(last), ""])
    items = submission.agenda_items.all() if submission.state in ON_AN_AGENDA else ()
    if item := max(items, key=lambda each: each.pk, default=None):
        status = "Sent for decision" if body.is_recorded_elsewhere else "On the agenda"
        return Step(body.name, "here", timezone.localdate(item.meeting.starts_at), f"{deferral}{status}")
    return Step(body.name, "here", detail=f"{deferral}Meeting date to be confirmed")


def _in_force_step(edition: Edition) -> Step:
    match edition.state:
        case EditionState.SUPERSEDED if edition.was_overtaken:
            return Step(IN_FORCE, "stopped")
        case EditionState.IN_FORCE | EditionState.SUPERSEDED:
            return Step(IN_FORCE, "done", edition.effective_on)
        case EditionState.ADOPTED:
            has_begun = edition.effective_on is not None and edition.effective_on <= timezone.localdate()
            return Step(IN_FORCE, "done" if has_begun else "ahead", edition.effective_on)
        case EditionState.IN_GOVERNANCE:
            return Step(IN_FORCE, "ahead")
    return Step(IN_FORCE, "stopped")


def _superseded_steps(edition: Edition, public: document_selectors.PublicEdition | None) -> tuple[Step, ...]:
    """Return the step for an edition that was in force and is superseded, linking to the current edition."""
    if edition.state != EditionState.SUPERSEDED or edition.was_overtaken:
        return ()
    public = public or document_selectors.public_edition(edition)
    if public is None:
        return ()
    url = public.in_force.get_absolute_url() if public.in_force else ""
    return (Step("Replaced by a later version", "done", public.until, href=url),)
