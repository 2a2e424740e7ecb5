"""The steps of an edition's approval route, as the public may see them."""

from collections import defaultdict
from collections.abc import Collection, Iterable
from dataclasses import dataclass
from datetime import date, datetime
from functools import cache

from django.db.models import Count, Q, QuerySet, prefetch_related_objects
from django.urls import reverse
from django.utils import timezone

from governance.decisions import follow_up
from governance.decisions.public.decision_records import is_open
from governance.documents import approval_status
from governance.documents import routes as draft_routes
from governance.documents import selectors as document_selectors
from governance.documents.routes import RouteChooser
from governance.models import CLOSED, AgendaItem, Body, Decision, Edition, Meeting, Passage, Submission, Workshop
from governance.models.decisions.decision import IN_LEDGER, UNCONFIRMED_CORRECTION, DecisionQuerySet
from governance.rules import approval_routes
from governance.states import HAS_MET, ON_AN_AGENDA, EditionState, MeetingState, Outcome, SubmissionState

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


@dataclass(frozen=True, slots=True)
class _Outcomes:
    """By submission ID: its latest published decision, and whether the board's latest is under embargo."""

    published: dict[int | None, Decision]
    embargoed: set[int]


def get_route_steps(
    edition: Edition, public: document_selectors.PublicEdition | None = None, outline: RouteOutline | None = None
) -> tuple[Step, ...]:
    """Return the steps of an edition's latest approval round.

    They are: earlier discussions, each board in order, the date in force and the date superseded. Pass `public` and
    `outline` if they are already loaded.
    """
    outline = outline or load_route_outline(edition)
    return _build_steps(edition, outline, _load_outcomes([outline]), public)


def get_route_steps_by_edition(editions: Collection[Edition]) -> dict[int, tuple[Step, ...]]:
    """Return `get_route_steps()` for each edition ID, sharing the queries."""
    outlines = _load_outlines(editions)
    outcomes = _load_outcomes(outlines.values())
    return {edition.pk: _build_steps(edition, outlines[edition.pk], outcomes) for edition in editions}


def _load_outcomes(outlines: Iterable[RouteOutline]) -> _Outcomes:
    submissions = [submission for outline in outlines for submission in outline.submissions.values()]
    if not submissions:
        return _Outcomes({}, set())
    decisions = _get_route_decisions().filter(submission__in=[submission.pk for submission in submissions])
    in_order = sorted(decisions, key=lambda decision: decision.original.pk)
    published = {decision.submission_id: decision for decision in in_order}
    return _Outcomes(published, _find_embargoed(submissions, published))


def _build_steps(
    edition: Edition, outline: RouteOutline, outcomes: _Outcomes, public: document_selectors.PublicEdition | None = None
) -> tuple[Step, ...]:
    if (passage := outline.passage) is None:
        return outline.first_steps
    steps = []
    for stage in approval_routes.stages(passage):
        submission = outline.submissions.get(stage.number)
        steps.append(_step(passage, outline.bodies[stage.body], stage, submission, outcomes))
    in_force = (_in_force_step(edition), *_superseded_steps(edition, public)) if outline.snapshot_count else ()
    return (*outline.first_steps, *steps, *in_force)


def load_route_outline(edition: Edition) -> RouteOutline:
    return _load_outlines([edition])[edition.pk]


def _load_outlines(editions: Collection[Edition]) -> dict[int, RouteOutline]:
    rounds = Passage.objects.filter(edition__in=editions).annotate(snapshot_count=Count("edition__pins"))
    passages = {passage.edition_id: passage for passage in rounds.order_by("number")}
    workshops = draft_routes.get_workshops(editions)
    discussions = _load_discussions(editions)
    submissions = _load_submissions(passages.values())
    body_ids = {stage.body for passage in passages.values() for stage in approval_routes.stages(passage)}
    bodies = Body.objects.in_bulk(body_ids)
    routes = RouteChooser()
    outlines = {}
    for edition in editions:
        passage = passages.get(edition.pk)
        workshop = workshops.get(edition.pk)
        is_draft = edition.state == EditionState.DRAFTING
        until = passage.started_at if passage else timezone.now()
        before = _discussion_steps(discussions[edition.pk], until=until, workshop=workshop)
        if workshop and (workshop.is_completed or is_draft):
            before = (*before, _workshop_step(workshop))
        if passage:
            outlines[edition.pk] = RouteOutline(
                passage, before, submissions[passage.pk], bodies, passage.snapshot_count
            )
        else:
            expected = _expected_steps(edition, workshop, routes) if is_draft else ()
            outlines[edition.pk] = RouteOutline(None, (*before, *expected), {}, {}, 0)
    return outlines


@cache
def _get_route_decisions() -> DecisionQuerySet:
    """Return a queryset to filter. It is built once, because building it takes longer than running it."""
    return (
        Decision.records.filter(IN_LEDGER)
        .published()
        .exclude_replaced()
        .exclude(UNCONFIRMED_CORRECTION)
        .select_related("confirmation", "agenda_item")
        .order_by("pk")
    )


def _workshop_step(workshop: Workshop) -> Step:
    state, detail = ("done", "Shared priorities agreed") if workshop.is_completed else ("here", "Planned")
    return Step(workshop.body.name, state, workshop.held_on, detail, workshop.get_absolute_url())


def _expected_steps(edition: Edition, workshop: Workshop | None, routes: RouteChooser) -> tuple[Step, ...]:
    """Return the remaining steps of an unsubmitted draft's default route, if it has one."""
    route = routes.find_default(edition.document, workshop, was_submitted=False)
    if route is None:
        return ()
    stages = [stage for stage in routes.get_stages(route) if workshop is None or not stage.is_workshop]
    steps = [Step(stage.body.name, "ahead") for stage in stages]
    if steps and (workshop is None or workshop.is_completed):
        steps[0] = Step(steps[0].title, "here", detail="Draft being prepared" if workshop else "No date set")
    return (*steps, Step(IN_FORCE, "ahead"))


def _load_submissions(passages: Collection[Passage]) -> dict[int, dict[int, Submission]]:
    """Return the submissions that each round shows, by the round's ID and then by stage."""
    by_round: dict[int, dict[int, Submission]] = {passage.pk: {} for passage in passages}
    continuing = [passage for passage in passages if passage.change in approval_status.CONTINUING]
    for submission in Submission.objects.filter(passage__in=set(passages) - set(continuing)):
        by_round[submission.passage_id][submission.stage] = submission
    for passage in continuing:
        by_round[passage.pk] = {submission.stage: submission for submission in _continuing_submissions(passage)}
    shown = [submission for stages in by_round.values() for submission in stages.values()]
    listed = [submission for submission in shown if submission.state in ON_AN_AGENDA]
    prefetch_related_objects(listed, "agenda_items__meeting")
    return by_round


def _continuing_submissions(passage: Passage) -> QuerySet[Submission]:
    """Return the round's submissions, preceded by those from an earlier round whose approvals still count."""
    accepted = approval_status.acceptances(passage)
    counting = [decision.submission_id for decision in accepted.values()]
    needless = Q(state=SubmissionState.WITHDRAWN, stage__in=list(accepted))
    submissions = Submission.objects.filter((Q(passage=passage) & ~needless) | Q(pk__in=counting))
    return submissions.order_by("passage__number", "stage")


def _load_discussions(editions: Collection[Edition]) -> dict[int | None, list[Meeting]]:
    """Return the meetings that discussed each edition in public without being asked to decide on it, by edition ID."""
    items = AgendaItem.objects.filter(
        edition__in=editions, submission=None, meeting__state__in=[*HAS_MET, MeetingState.REPORTED]
    )
    meetings = defaultdict(list)
    for item in items.exclude(access__in=CLOSED).select_related("meeting__body").order_by("meeting__starts_at"):
        meetings[item.edition_id].append(item.meeting)
    return meetings


def _discussion_steps(meetings: list[Meeting], *, until: datetime, workshop: Workshop | None) -> tuple[Step, ...]:
    steps = []
    for meeting in meetings:
        day = timezone.localdate(meeting.starts_at)
        # A clerk may also have recorded the workshop as a meeting, but it has its own step.
        is_workshop = workshop is not None and (workshop.body_id, workshop.held_on) == (meeting.body_id, day)
        if meeting.starts_at < until and not is_workshop:
            detail = "Historical record" if meeting.state == MeetingState.REPORTED else "Discussed"
            url = reverse("governance:meeting", args=[meeting.pk])
            steps.append(Step(meeting.body_name, "done", meeting.date_stated or day, detail, url))
    return tuple(steps)


def _step(
    passage: Passage, body: Body, stage: approval_routes.Stage, submission: Submission | None, outcomes: _Outcomes
) -> Step:
    """Return the step for one board. An exempt submission shows only the board and whether it is still there."""
    if submission is None:
        return Step(body.name, "stopped" if passage.ended_at else "ahead")
    if submission.state == SubmissionState.WITHDRAWN and passage.ended_at is None:
        # A correction recalled the edition to an earlier board.
        return Step(body.name, "ahead")
    if submission.access in CLOSED:
        return Step(body.name, "here" if passage.ended_at is None else "done")
    if submission.pk in outcomes.embargoed:
        return Step(body.name, "stopped" if passage.ended_at else "here", detail="Outcome not published yet")
    decision = outcomes.published.get(submission.pk)
    if decision is None or submission.state != SubmissionState.DECIDED:
        return _waiting_step(body, submission, decision)
    accepted = approval_routes.can_advance(
        stage, outcome=decision.outcome, quorum_met=decision.quorum_of_outcome.get("met")
    )
    unfinished = "stopped" if passage.ended_at else "here"
    state = "done" if decision.is_settled and accepted else unfinished
    detail = decision.get_outcome_display() + (f", {decision.taken_back}" if decision.taken_back else "")
    if note := decision.correction_note:
        detail = f"{detail}. {note}"
    if decision.taken_back:
        state = unfinished
    return Step(
        body.name_on(decision.decided_on or timezone.localdate(decision.recorded_at)),
        state,
        decision.original.decided_on or decision.date_text,
        detail if decision.is_settled else f"{detail}, not yet confirmed",
        decision.get_absolute_url() if is_open(decision) else "",
    )


def _find_embargoed(submissions: list[Submission], published: dict[int | None, Decision]) -> set[int]:
    """Return the IDs of those whose latest decision is under embargo. It may follow a published one, such as a deferral."""
    embargoed = set()
    in_doubt = []
    for submission in submissions:
        if submission.state != SubmissionState.DECIDED:
            continue
        last = published.get(submission.pk)
        if last is None:
            embargoed.add(submission.pk)
        elif last.outcome != Outcome.APPROVED or last.taken_back:
            in_doubt.append(submission.pk)
    if in_doubt:
        later = Decision.records.filter(submission__in=in_doubt).unconfirmed().exclude(UNCONFIRMED_CORRECTION)
        embargoed.update(later.unpublished().values_list("submission", flat=True))
    return embargoed


def _waiting_step(body: Body, submission: Submission, last: Decision | None) -> Step:
    if submission.state == SubmissionState.WITHDRAWN:
        return Step(body.name, "stopped", detail="Withdrawn")
    deferral = ""
    if last and last.outcome == Outcome.DEFERRED and last.decided_on and is_open(last) and not last.taken_back:
        deferral = " ".join([f"Deferred on {last.date_text}.", *follow_up.describe_correction(last), ""])
    items = submission.agenda_items.all() if submission.state in ON_AN_AGENDA else ()
    if item := max(items, key=lambda agenda_item: agenda_item.pk, default=None):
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
