"""The steps that get decisions confirmed: those of one meeting, or one taken between meetings."""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import replace
from datetime import date

from django.urls import reverse
from django.utils import timezone

from governance.core import permissions
from governance.decisions import attendance_changes, mandates, sign_off
from governance.decisions.actions import confirm
from governance.decisions.selectors import CONFIRM_WITHIN
from governance.models import Decision, Person, Terms
from governance.models.hiding.reader import unredacted
from governance.overview.next_steps.jobs import Job
from governance.overview.next_steps.meeting_step import MeetingStep, Role, get_ids, list_clerks
from governance.ui.meeting_steps import Step as Tab
from governance.ui.record_urls import get_correction_url, get_detail_url, get_item_url
from signpost.caching.lookups import cache_until_changed
from signpost.home.tasks import Group


@cache_until_changed
def list_steps_between_meetings(decision_id: int, on: date) -> list[MeetingStep]:
    with unredacted(), permissions.cache_lookups():
        return list(iter_steps([Decision.records.get(pk=decision_id)], on))


def iter_steps(decisions: Sequence[Decision], on: date) -> Iterator[MeetingStep]:
    """Yield the steps for these unconfirmed decisions."""
    yield from iter_query_steps(decisions, on)
    yield from iter_confirmation_steps(decisions, on)


def iter_query_steps(decisions: Sequence[Decision], on: date) -> Iterator[MeetingStep]:
    if not decisions:  # most meetings have none, and the query is slow to build
        return
    queries = list(sign_off.get_open_queries().filter(decision__in=decisions).order_by("raised_at"))
    if not queries:
        return
    first = queries[0].decision
    yield MeetingStep(
        job=Job.ANSWER_QUERY,
        detail="The chair has queried a decision.",
        role=Role.CLERK,
        people=get_ids(list_clerks(first.body, on)),
        since=timezone.localdate(queries[0].raised_at),
        url=sign_off.get_url(first),
        tab=Tab.DECISIONS,
        group=_get_correction_group(first, on),
        decision_ids=tuple(dict.fromkeys(query.decision_id for query in queries)),
    )


def iter_confirmation_steps(decisions: Sequence[Decision], on: date) -> Iterator[MeetingStep]:
    if not decisions:
        return
    by_id = {decision.pk: decision for decision in decisions}
    waiting = [by_id[pk] for pk in sign_off.get_waiting().filter(pk__in=by_id).values_list("pk", flat=True)]
    for outdated in attendance_changes.list_outdated(waiting):
        waiting.remove(outdated)
        yield _correct_for_attendance(outdated, on)
    if not waiting:
        return
    step = _build_step(waiting)
    match sign_off.get_method(waiting[0]):
        case Terms.Confirming.CHAIR:
            yield from _ask_chairs(waiting, on) or [step]
        case Terms.Confirming.SHEET:
            yield from _ask_second_officers(waiting, on) or [
                replace(step, job=Job.CONFIRM_FROM_SHEET, role=Role.SECOND_OFFICER)
            ]
        case Terms.Confirming.LINK:
            confirmers = sign_off.Confirmers(waiting)
            if unsent := [decision for decision in waiting if not confirmers.find_link_holders(decision)]:
                yield _send_link(unsent, on)
                return
            yield step  # nobody's task here, because the chair works from the email
    if step.get_days_late(on):
        yield _chase(step, waiting[0], on)


def _correct_for_attendance(decision: Decision, on: date) -> MeetingStep:
    clerks = list_clerks(decision.body, on)
    recorders = [clerk for clerk in clerks if clerk.pk == decision.recorded_by_id]
    subject = f"item {decision.agenda_item.display_number}" if decision.agenda_item else "the decision"
    return MeetingStep(
        job=Job.CORRECT_FOR_ATTENDANCE,
        about=subject,
        detail="Attendance has changed, so the decision cannot be confirmed as it was recorded.",
        role=Role.CLERK,
        people=get_ids(recorders or clerks),
        since=timezone.localdate(decision.recorded_at),
        url=get_correction_url(decision),
        tab=Tab.DECISIONS,
        group=_get_correction_group(decision, on),
        kind="Correct decisions to match the attendance",
        decision_ids=(decision.pk,),
    )


def _get_correction_group(decision: Decision, on: date) -> Group | None:
    """Return the urgent task group if the decision is overdue for confirmation, which must wait for its correction."""
    confirm_by = timezone.localdate(decision.recorded_at) + CONFIRM_WITHIN
    return Group.URGENT if confirm_by < on else None


def _build_step(decisions: Sequence[Decision]) -> MeetingStep:
    """Return the step of confirming these decisions, not yet given to anyone."""
    first = decisions[0]
    if len(decisions) > 1:
        about = f"{len(decisions)} decisions"
    elif first.kind == Decision.Kind.CORRECTION or first.replaces_id:
        about = "the corrected decision"
    else:
        about = "the decision"
    recorded_on = timezone.localdate(min(decision.recorded_at for decision in decisions))
    return MeetingStep(
        job=Job.CONFIRM,
        about=about,
        role=Role.DECISION_MAKER if first.decided_by_id else Role.CHAIR,
        kind="Confirm decisions",
        since=recorded_on,
        due_on=recorded_on + CONFIRM_WITHIN,
        url=sign_off.get_url(first),
        tab=Tab.DECISIONS,
        decision_ids=tuple(decision.pk for decision in decisions),
    )


def _ask_chairs(waiting: list[Decision], on: date) -> list[MeetingStep]:
    chairs = mandates.chairs(waiting[0].body, on)
    if waiting[0].decided_by:
        chairs.append(waiting[0].decided_by)
    steps = []
    for decisions, people in _share_out(waiting, chairs).items():
        able = [person for person in people if _can_confirm_any(person, decisions)]
        if able:
            steps.append(replace(_build_step(decisions), people=get_ids(able)))
    return steps


def _can_confirm_any(chair: Person, decisions: Sequence[Decision]) -> bool:
    return any(not confirm.validate_confirmation(decision=decision, by=chair) for decision in decisions)


def _ask_second_officers(waiting: list[Decision], on: date) -> list[MeetingStep]:
    officers: list[Person] = []
    for post in permissions.CHECKING_POSTS:
        officers += permissions.holders(post=post, body=waiting[0].body, on=on)
    steps = []
    for decisions, people in _share_out(waiting, officers).items():
        first = decisions[0]
        able = [person for person in people if not confirm.validate_sheet_confirmation(decision=first, by=person)]
        if able:
            url = reverse("governance_admin:act", args=["decision", first.pk, "confirm-from-sheet"])
            step = replace(
                _build_step(decisions), job=Job.CONFIRM_FROM_SHEET, role=Role.SECOND_OFFICER, people=get_ids(able)
            )
            steps.append(replace(step, url=url))
    return steps


def _share_out(waiting: list[Decision], people: list[Person]) -> dict[tuple[Decision, ...], list[Person]]:
    """Group the people by the decisions that they can confirm without a conflict. Usually there is one group."""
    confirmers = sign_off.Confirmers(waiting)
    shares: dict[tuple[Decision, ...], list[Person]] = defaultdict(list)
    for person in people:
        if decisions := tuple(decision for decision in waiting if not confirmers.has_conflict(person, decision)):
            shares[decisions].append(person)
    return shares


def _send_link(unsent: list[Decision], on: date) -> MeetingStep:
    return replace(
        _build_step(unsent),
        job=Job.SEND_LINK,
        role=Role.CLERK,
        kind="",
        people=get_ids(list_clerks(unsent[0].body, on)),
        url=reverse("governance_admin:act", args=["decision", unsent[0].pk, "send-link"]),
    )


def _chase(overdue: MeetingStep, first: Decision, on: date) -> MeetingStep:
    return replace(
        overdue,
        job=Job.CHASE_CONFIRMATION,
        role=Role.CLERK,
        kind="",
        people=get_ids(list_clerks(first.body, on)),
        url=get_item_url(first.agenda_item) if first.agenda_item else get_detail_url(first),
    )
