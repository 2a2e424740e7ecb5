"""A body's work programme: what it means to take, from which its agendas are drafted. Its clerk keeps it;
another body's clerk may refer something to it."""

from collections.abc import Iterable
from datetime import date

from django.utils import timezone

from governance import permissions
from governance.exceptions import raise_if_errors
from governance.ledger import chain
from governance.meetings import work_programme
from governance.meetings.actions import agenda as agenda_actions
from governance.meetings.actions import papers, schedule
from governance.models import AgendaItem, Body, Decision, Meeting, Person, Post, WorkItem
from governance.redaction import actions as redaction_actions
from governance.rules import agenda, double_submit, exempt_information
from governance.states import Outcome
from signpost.errors import ErrorDetail


def plan_item(
    *,
    body: Body,
    title: str,
    by: Person,
    purpose: AgendaItem.Purpose = AgendaItem.Purpose.DISCUSS,
    wanted_by: date | None = None,
    meeting: Meeting | None = None,
    note: str = "",
    arose_from: AgendaItem | None = None,
    decision: Decision | None = None,
) -> WorkItem:
    """Something for a coming meeting, or by a day. `arose_from`: the item at which it was asked for; `decision`: what was
    decided between meetings, for the body to note."""
    with chain.write_transaction():
        raise_if_errors(refusals(body=body, by=by, title=title, meeting=meeting, wanted_by=wanted_by))
        planned = WorkItem(
            body=body,
            title=title,
            purpose=purpose,
            wanted_by=wanted_by,
            meeting=meeting,
            note=note,
            arose_from=arose_from,
            decision=decision,
        )
        raise_if_errors(double_submit.validate_not_duplicate(planned))
        return chain.save_with_entry(planned, action="work.planned", by=by)


def refusals(
    *,
    body: Body,
    by: Person,
    title: str | None = None,
    meeting: Meeting | None = None,
    wanted_by: date | None = None,
) -> list[str]:
    """Why it does not go into the work programme."""
    reasons = permissions.lacks(by, post=Post.CLERK, body=body, on=timezone.localdate())
    return reasons + _faults(body, title, meeting, wanted_by)


def refer_item(
    *, agenda_item: AgendaItem, to: Body, by: Person, title: str = "", note: str = "", wanted_by: date | None = None
) -> WorkItem:
    """What one body asks another to take: it stands in that body's work programme, with where it came from."""
    with chain.write_transaction():
        title = title or agenda_item.title
        raise_if_errors(refusals_to_refer(agenda_item=agenda_item, to=to, by=by, wanted_by=wanted_by))
        referred = WorkItem(body=to, title=title, note=note, wanted_by=wanted_by, arose_from=agenda_item)
        return chain.save_with_entry(referred, action="work.referred", by=by)


def refusals_to_refer(
    *, agenda_item: AgendaItem, by: Person, to: Body | None = None, wanted_by: date | None = None
) -> list[str]:
    """Why the item is not referred. The clerk of the body that refers does it."""
    sender = agenda_item.meeting.body
    reasons = permissions.lacks(by, post=Post.CLERK, body=sender, on=timezone.localdate())
    reasons += agenda.validate_on_agenda(agenda_item)
    if to is None:
        return reasons
    if to.pk == sender.pk:
        reasons.append(
            ErrorDetail(
                f"This item is already with the {sender}. Add it to the work programme instead.",
                code="referred_to_same_body",
            )
        )
    if WorkItem.objects.filter(body=to, arose_from=agenda_item).exclude(state=WorkItem.State.DROPPED).exists():
        reasons.append(ErrorDetail(f"This item has already been referred to the {to}.", code="already_referred"))
    return reasons + _faults(to, None, None, wanted_by)


def list_planned(*, work_item: WorkItem, meeting: Meeting, by: Person, recommendation: str = "") -> AgendaItem:
    """Puts what was planned on an agenda: in private, when it comes from an item that is. What is taken once more is
    asked as it was before, and what was put off comes with its papers."""
    with chain.write_transaction():
        planned = WorkItem.objects.select_for_update().get(pk=work_item.pk)
        raise_if_errors(refusals_to_list(work_item=planned, meeting=meeting, by=by))
        # It may have come off an agenda.
        came_from = [
            item for item in (planned.agenda_item, planned.arose_from) if item and exempt_information.is_private(item)
        ]
        before = planned.arose_from
        is_again = before and (before.meeting.body_id, before.title) == (planned.body_id, planned.title)
        if before and is_again:
            recommendation = recommendation or before.recommendation
        item = agenda_actions.list_item(
            meeting=meeting,
            title=planned.title,
            purpose=AgendaItem.Purpose(planned.purpose),
            recommendation=recommendation,
            came_from=came_from[0] if came_from else None,
            by=by,
        )
        if last := planned.agenda_item or before:
            redaction_actions.carry(came_from=last, onto=item, by=by)
        if before and is_again and before.decisions.filter(outcome=Outcome.DEFERRED).exists():
            papers.carry_papers(item=before, onto=item, by=by)
        planned.agenda_item, planned.meeting = item, meeting
        planned.state = WorkItem.State.LISTED
        chain.save_with_entry(planned, action="work.listed", by=by)
        return item


def refusals_to_list(*, work_item: WorkItem, by: Person, meeting: Meeting | None = None) -> list[str]:
    """Why it does not go on an agenda."""
    reasons = _no_longer_planned(work_item)
    if meeting is None:
        return reasons + permissions.lacks(by, post=Post.CLERK, body=work_item.body, on=timezone.localdate())
    if meeting.body_id != work_item.body_id:
        reasons.append(
            ErrorDetail(
                f"This item is on the work programme of the {work_item.body}, not the {meeting.body}.",
                code="work_item_of_other_body",
            )
        )
    return reasons + agenda_actions.validate_new_item(meeting=meeting, by=by, urgent_reason="")


def draft_agenda(*, meeting: Meeting, work_items: Iterable[WorkItem], by: Person) -> list[AgendaItem]:
    """Puts what was planned on the agenda of a meeting, one after the other; all of it, or nothing."""
    with chain.write_transaction():
        return [list_planned(work_item=each, meeting=meeting, by=by) for each in work_items]


def refusals_to_draft(*, meeting: Meeting, by: Person) -> list[str]:
    """Why nothing that was planned goes on the agenda."""
    reasons = agenda_actions.validate_new_item(meeting=meeting, by=by, urgent_reason="")
    if not work_programme.planned_for(meeting).exists():
        reasons.append(ErrorDetail("The work programme has no items for this meeting.", code="nothing_planned"))
    return reasons


def take_again(*, meeting: Meeting, agenda_items: Iterable[AgendaItem], by: Person) -> list[AgendaItem]:
    """Puts on the agenda what the body took at meetings before, as it stood there; all of it, or nothing."""
    with chain.write_transaction():
        raise_if_errors(refusals_to_take_again(meeting=meeting, by=by))
        return [_take_again(each, meeting, by) for each in agenda_items]


def _take_again(before: AgendaItem, meeting: Meeting, by: Person) -> AgendaItem:
    item = agenda_actions.list_item(
        meeting=meeting,
        title=before.title,
        recommendation=before.recommendation,
        purpose=AgendaItem.Purpose(before.purpose),
        presented_by=before.presented_by,
        by=by,
    )
    redaction_actions.carry(came_from=before, onto=item, by=by)
    return item


def refusals_to_take_again(*, meeting: Meeting, by: Person) -> list[str]:
    """Why nothing of an earlier meeting goes on the agenda."""
    reasons = agenda_actions.validate_new_item(meeting=meeting, by=by, urgent_reason="")
    if not work_programme.taken_before(meeting).items:
        reasons.append(ErrorDetail("There are no items to copy from an earlier meeting.", code="nothing_to_copy"))
    return reasons


def drop_planned(*, work_item: WorkItem, reason: str, by: Person) -> WorkItem:
    """It is not taken after all."""
    with chain.write_transaction():
        planned = WorkItem.objects.select_for_update().get(pk=work_item.pk)
        raise_if_errors(refusals_to_drop(work_item=planned, reason=reason, by=by))
        planned.state = WorkItem.State.DROPPED
        return chain.save_with_entry(planned, action="work.dropped", by=by, why=reason)


def refusals_to_drop(*, work_item: WorkItem, by: Person, reason: str | None = None) -> list[str]:
    """Why it stays in the programme."""
    reasons = permissions.lacks(by, post=Post.CLERK, body=work_item.body, on=timezone.localdate())
    reasons += _no_longer_planned(work_item)
    if reason is not None and not reason.strip():
        reasons.append(
            ErrorDetail("Enter a reason for removing the item from the work programme.", code="reason_required")
        )
    return reasons


def _no_longer_planned(work_item: WorkItem) -> list[str]:
    match work_item.state:
        case WorkItem.State.LISTED:
            return [
                ErrorDetail(f"This item is already on the agenda for {work_item.meeting}.", code="work_item_on_agenda")
            ]
        case WorkItem.State.DROPPED:
            return [
                ErrorDetail(
                    "This item was removed from the work programme. Add it again if it is still needed.",
                    code="work_item_dropped",
                )
            ]
    return []


def _faults(body: Body, title: str | None, meeting: Meeting | None, wanted_by: date | None) -> list[str]:
    reasons: list[str] = []
    if title is not None and not title.strip():
        reasons.append(ErrorDetail("Enter a title for the item.", code="title_required"))
    if meeting and meeting.body_id != body.pk:
        reasons.append(
            ErrorDetail(f"That is a meeting of the {meeting.body}, not the {body}.", code="meeting_of_other_body")
        )
    if meeting and meeting.state not in schedule.TO_COME:
        reasons.append(
            ErrorDetail(
                f"That meeting’s status is “{meeting.get_state_display()}”. Choose an upcoming meeting.",
                code="meeting_not_upcoming",
            )
        )
    if wanted_by and wanted_by < timezone.localdate():
        reasons.append(
            ErrorDetail(
                "The target date must be today or in the future. You can also leave it blank.", code="date_in_past"
            )
        )
    return reasons
