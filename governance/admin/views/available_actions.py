"""What can happen to an edition now: each possibility with the form that does it, or with the sentences
that say what stands in its way."""

from collections.abc import Iterator

from django.db.models import Prefetch, QuerySet
from django.urls import reverse
from django.utils.formats import date_format

from governance.admin.base import Possibility, why_not
from governance.admin.forms import AgendaOfForm
from governance.admin.views import agenda_item_panel
from governance.admin.views.submit_form import SubmitForm
from governance.approvals import selectors as approval_selectors
from governance.approvals.actions import submit, workshops
from governance.decisions.actions import conditions, confirm
from governance.meetings.actions import base
from governance.models import Decision, Edition, Meeting, Passage, Person, Route, RouteStage, Submission, Workshop
from governance.rules import approval_routes
from governance.states import ConditionState, EditionState, MeetingState, SubmissionState


def possibilities(edition: Edition, by: Person | None) -> list[Possibility]:
    """In the order in which they are likely to be wanted."""
    match edition.state:
        case EditionState.DRAFTING:
            return _draft_actions(edition, by)
        case EditionState.IN_GOVERNANCE:
            return list(_next_step(edition, by))
    return []


def meetings_for(submission: Submission) -> QuerySet[Meeting]:
    """The meetings at which the submission's body could decide on it."""
    scheduled = Meeting.objects.filter(body=submission.body_id, state=MeetingState.SCHEDULED)
    return scheduled.select_related("body").order_by("starts_at")


def workshop_links(workshop: Workshop | None, by: Person | None) -> list[Possibility]:
    """Return the changes that `by` may make to an existing workshop."""
    if workshop is None or by is None:
        return []
    edition = workshop.edition
    label, name = ("Edit workshop record", "complete") if workshop.is_completed else ("Edit date and venue", "plan")
    links = [
        Possibility(label, workshops.validate_completion(edition=edition, by=by), _workshop_url(name, edition)),
        Possibility(
            "Cancel workshop",
            workshops.validate_cancellation(workshop=workshop, by=by),
            _workshop_url("cancel", edition),
        ),
    ]
    return [link for link in links if not link.refusals]


def _workshop_url(name: str, edition: Edition) -> str:
    return reverse(f"workshops_admin:{name}", args=[edition.pk])


def _draft_actions(edition: Edition, by: Person | None) -> list[Possibility]:
    if not approval_selectors.awaits_workshop(edition):
        return [_submit(edition, by)]
    errors = why_not(workshops.validate_completion, edition=edition, by=by)
    note = "Record the workshop now if you are not ready to submit the draft."
    actions = [Possibility("Complete workshop", errors, _workshop_url("complete", edition), note=note)]
    if errors:
        return actions
    if approval_selectors.workshop_for(edition) is None:
        note = "Set a date, if the workshop has not taken place yet."
        actions.insert(0, Possibility("Plan workshop", [], _workshop_url("plan", edition), note=note))
    return [*actions, _submit(edition, by)]


def _submit(edition: Edition, by: Person | None) -> Possibility:
    """Return the submit form, offering every approval route that can be used."""
    label = "Submit for approval"
    routes = Route.objects.prefetch_related(Prefetch("stages", RouteStage.objects.standing())).order_by("name")
    if not routes:
        return Possibility(label, ["No approval route has been set up. Ask a clerk to add one."])
    if refusals := why_not(submit.validate_submission, edition=edition, by=by):
        return Possibility(label, refusals)
    faults = {route: approval_routes.faults(route) for route in routes}
    is_open = [route for route, found in faults.items() if not found]
    if not is_open:
        return Possibility(label, list(dict.fromkeys(each for found in faults.values() for each in found)))
    default = approval_selectors.default_route(edition)
    ways = [_way(route) for route in is_open]
    if default in is_open:
        ways = [_way(route) for route in is_open if route == default]
    elif len(is_open) > 1:
        ways = [f"{route.name}: {way[0].lower()}{way[1:]}" for route, way in zip(is_open, ways, strict=True)]
    return Possibility(
        label,
        [],
        reverse("governance_admin:edition-submit", args=[edition.pk]),
        SubmitForm(edition=edition, routes=Route.objects.filter(pk__in=[each.pk for each in is_open]).order_by("name")),
        " ".join(ways) + " Submitting locks this version until the boards have decided.",
        name="submit",
    )


def _way(route: Route) -> str:
    """Where a route leads, in a sentence, and what of it is assumed."""
    bodies = ", then ".join(str(stage.body) for stage in route.stages.all() if not stage.is_workshop)
    return f"It goes to {bodies}." + (f" {route.assumption}" if route.assumption else "")


def _next_step(edition: Edition, by: Person | None) -> Iterator[Possibility]:
    submission = Submission.objects.filter(passage__edition=edition, passage__ended_at__isnull=True).last()
    if submission is None:
        return
    match submission.state:
        case SubmissionState.PROPOSED:
            yield from _put_on_agenda(submission, by)
        case SubmissionState.SCHEDULED | SubmissionState.PUBLISHED:
            yield from _record(submission, by)
        case SubmissionState.DECIDED:
            yield from _confirm(submission, by)


def needs_meeting(submission: Submission) -> bool:
    """Return whether finding a meeting is all that the clerk has left to do for a submission."""
    passage = submission.passage
    awaits_ruling = passage.change == Passage.Change.MINOR and passage.change_agreed_by_id is None
    return submission.state == SubmissionState.PROPOSED and not awaits_ruling


def schedule_url(submission: Submission) -> str:
    """Return the URL of the screen that puts a submission on the agenda of a new or existing meeting."""
    return f"{reverse('governance_admin:meeting-new')}?submission={submission.pk}"


def add_to_existing_meeting(submission: Submission) -> Possibility | None:
    """Return the form that adds a submission to a scheduled meeting, or None if its board has none."""
    meetings = meetings_for(submission)
    url = reverse("governance_admin:edition-list", args=[submission.passage.edition_id])
    return Possibility("Add to agenda", [], url, AgendaOfForm(meetings=meetings)) if meetings else None


def _put_on_agenda(submission: Submission, by: Person | None) -> Iterator[Possibility]:
    note = f"Waiting for a meeting of the {submission.body}."
    if refusals := why_not(base.refusals, body=submission.body, by=by):
        yield Possibility("Add to agenda", refusals, note=note)
        return
    if existing := add_to_existing_meeting(submission):
        yield existing
    yield Possibility("Schedule a meeting", [], schedule_url(submission), note=note)


def _record(submission: Submission, by: Person | None) -> Iterator[Possibility]:
    item = submission.agenda_items.select_related("meeting__body").order_by("pk").last()
    if item:
        url = agenda_item_panel.address(item)
        refusals = why_not(agenda_item_panel.validate_recording, agenda_item=item, by=by)
        yield Possibility("Record decision", refusals, url, note=f"Item {item.number}: {item.meeting}")


def _confirm(submission: Submission, by: Person | None) -> Iterator[Possibility]:
    decision = Decision.objects.standing().filter(submission=submission).order_by("pk").last()
    if decision and decision.is_settled:
        yield from _meet_conditions(decision, by)
    elif decision and decision.agenda_item:
        url = reverse("governance_admin:decision-confirm", args=[decision.pk])
        refusals = why_not(confirm.validate_confirmation, decision=decision, by=by)
        note = f"Recorded: {decision.get_outcome_display().lower()}."
        yield Possibility("Confirm decision", refusals, url, note=note)


def _meet_conditions(decision: Decision, by: Person | None) -> Iterator[Possibility]:
    """A confirmed decision holds the edition up only by what must be done first."""
    for condition in decision.conditions.filter(suspensive=True, state=ConditionState.OPEN).order_by("number"):
        who = condition.owner_title or str(condition.owner or "no owner")
        due = f", by {date_format(condition.due_on, 'j F Y')}" if condition.due_on else ""
        yield Possibility(
            "Sign off condition",
            why_not(conditions.validate_discharge, condition=condition, by=by),
            reverse("governance_admin:act", args=["condition", condition.pk, "discharge"]),
            note=f"The {decision.body} approved this edition subject to a condition, which must be met first: {condition.text} ({who}{due})",
        )
