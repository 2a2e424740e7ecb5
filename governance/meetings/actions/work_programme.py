"""Maintain a body's work programme and draft agendas from it.

The body's clerk maintains it. Another body's clerk can refer items to it.
"""

from collections.abc import Iterable
from datetime import date
from typing import Any

from django.utils import timezone

from governance.core.ledger import chain
from governance.core.permissions import validate_clerk
from governance.core.redaction import actions as redaction_actions
from governance.exceptions import raise_if_errors, validate_reason
from governance.meetings import work_programme
from governance.meetings.actions import agenda as agenda_actions
from governance.meetings.actions import papers, schedule
from governance.models import AgendaItem, Body, Meeting, Person, WorkItem
from governance.rules import agenda, double_submit, exempt_information
from governance.states import Outcome
from signpost.errors import ErrorDetail


def plan_item(
    *, body: Body, by: Person, purpose: AgendaItem.Purpose = AgendaItem.Purpose.DISCUSS, **fields: Any
) -> WorkItem:
    """Add an item to the work programme. `fields` are those of `WorkItem`, such as `title`, `meeting` and `wanted_by`."""
    with chain.write_transaction():
        planned = WorkItem(body=body, purpose=purpose, **fields)
        raise_if_errors(validate_clerk(body=body, by=by) + _validate_fields(planned))
        raise_if_errors(double_submit.validate_not_duplicate(planned))
        return chain.save_with_entry(planned, action="work.planned", by=by)


def refer_item(
    *, agenda_item: AgendaItem, to: Body, by: Person, title: str = "", note: str = "", wanted_by: date | None = None
) -> WorkItem:
    """Refer an agenda item to another body's work programme."""
    with chain.write_transaction():
        title = title or agenda_item.title
        referred = WorkItem(body=to, title=title, note=note, wanted_by=wanted_by, arose_from=agenda_item)
        errors = validate_arising_work(agenda_item=agenda_item, by=by)
        raise_if_errors(errors + validate_recipient(agenda_item=agenda_item, to=to) + _validate_fields(referred))
        return chain.save_with_entry(referred, action="work.referred", by=by)


def validate_arising_work(*, agenda_item: AgendaItem, by: Person) -> list[str]:
    """Check that `by` can refer the item, or plan work that arose from it."""
    return validate_clerk(body=agenda_item.meeting.body, by=by) + agenda.validate_on_agenda(agenda_item)


def validate_recipient(*, agenda_item: AgendaItem, to: Body) -> list[str]:
    sender = agenda_item.meeting.body
    errors: list[str] = []
    if to.pk == sender.pk:
        errors.append(
            ErrorDetail(
                f"This item is already with the {sender}. Add it to the work programme instead.",
                code="referred_to_same_body",
            )
        )
    if WorkItem.objects.filter(body=to, arose_from=agenda_item).exclude(state=WorkItem.State.DROPPED).exists():
        errors.append(ErrorDetail(f"This item has already been referred to the {to}.", code="already_referred"))
    return errors


def add_to_agenda(*, work_item: WorkItem, meeting: Meeting, by: Person, recommendation: str = "") -> AgendaItem:
    """Add a work programme item to an agenda, in private if it came from a private item.

    A repeated item keeps its recommendation, and a deferred one also keeps its papers.
    """
    with chain.write_transaction():
        planned = WorkItem.objects.select_for_update().get(pk=work_item.pk)
        raise_if_errors(validate_add_to_agenda(work_item=planned, meeting=meeting, by=by))
        # `agenda_item` is set if it was removed from an earlier agenda.
        came_from = [
            item for item in (planned.agenda_item, planned.arose_from) if item and exempt_information.is_private(item)
        ]
        source = planned.arose_from
        is_repeat = source and (source.meeting.body_id, source.title) == (planned.body_id, planned.title)
        if source and is_repeat:
            recommendation = recommendation or source.recommendation
        item = agenda_actions.list_item(
            meeting=meeting,
            title=planned.title,
            purpose=AgendaItem.Purpose(planned.purpose),
            recommendation=recommendation,
            came_from=came_from[0] if came_from else None,
            by=by,
        )
        if last := planned.agenda_item or source:
            redaction_actions.copy_redactions(came_from=last, onto=item, by=by)
        if source and is_repeat and source.decisions.filter(outcome=Outcome.DEFERRED).exists():
            papers.carry_papers(item=source, onto=item, by=by)
        planned.agenda_item = item
        planned.meeting = meeting
        planned.state = WorkItem.State.LISTED
        chain.save_with_entry(planned, action="work.listed", by=by)
        return item


def validate_add_to_agenda(*, work_item: WorkItem, by: Person, meeting: Meeting | None = None) -> list[str]:
    errors = _validate_still_planned(work_item)
    if meeting is None:
        return errors + validate_clerk(body=work_item.body, by=by)
    if meeting.body_id != work_item.body_id:
        errors.append(
            ErrorDetail(
                f"This item is on the work programme of the {work_item.body}, not the {meeting.body}.",
                code="work_item_of_other_body",
            )
        )
    return errors + agenda_actions.validate_new_item(meeting=meeting, by=by, urgent_reason="")


def draft_agenda(*, meeting: Meeting, work_items: Iterable[WorkItem], by: Person) -> list[AgendaItem]:
    """Add the work programme items to the agenda, in order and atomically."""
    with chain.write_transaction():
        return [add_to_agenda(work_item=work_item, meeting=meeting, by=by) for work_item in work_items]


def validate_draft_agenda(*, meeting: Meeting, by: Person) -> list[str]:
    errors = agenda_actions.validate_new_item(meeting=meeting, by=by, urgent_reason="")
    if not work_programme.planned_for(meeting).exists():
        errors.append(ErrorDetail("The work programme has no items for this meeting.", code="nothing_planned"))
    return errors


def copy_items(*, meeting: Meeting, agenda_items: Iterable[AgendaItem], by: Person) -> list[AgendaItem]:
    """Copy items from earlier meetings to the agenda, atomically."""
    with chain.write_transaction():
        raise_if_errors(validate_copy_items(meeting=meeting, by=by))
        return [_copy_item(item, meeting, by) for item in agenda_items]


def _copy_item(source: AgendaItem, meeting: Meeting, by: Person) -> AgendaItem:
    item = agenda_actions.list_item(
        meeting=meeting,
        title=source.title,
        recommendation=source.recommendation,
        purpose=AgendaItem.Purpose.STANDING
        if agenda.is_standing_title(source.title)
        else AgendaItem.Purpose(source.purpose),
        presented_by=source.presented_by,
        by=by,
    )
    redaction_actions.copy_redactions(came_from=source, onto=item, by=by)
    return item


def validate_copy_items(*, meeting: Meeting, by: Person) -> list[str]:
    errors = agenda_actions.validate_new_item(meeting=meeting, by=by, urgent_reason="")
    if not work_programme.previous_items(meeting).items:
        errors.append(ErrorDetail("There are no items to copy from an earlier meeting.", code="nothing_to_copy"))
    return errors


def drop_planned(*, work_item: WorkItem, reason: str, by: Person) -> WorkItem:
    """Remove an item from the work programme."""
    with chain.write_transaction():
        planned = WorkItem.objects.select_for_update().get(pk=work_item.pk)
        raise_if_errors(validate_drop(work_item=planned, by=by) + validate_reason(reason))
        planned.state = WorkItem.State.DROPPED
        return chain.save_with_entry(planned, action="work.dropped", by=by, why=reason)


def validate_drop(*, work_item: WorkItem, by: Person) -> list[str]:
    errors = validate_clerk(body=work_item.body, by=by)
    return errors + _validate_still_planned(work_item)


def _validate_still_planned(work_item: WorkItem) -> list[str]:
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


def _validate_fields(planned: WorkItem) -> list[str]:
    meeting = planned.meeting
    errors: list[str] = []
    if not planned.title.strip():
        errors.append(ErrorDetail("Enter a title for the item.", code="title_required"))
    if meeting and meeting.body_id != planned.body_id:
        errors.append(
            ErrorDetail(
                f"That is a meeting of the {meeting.body}, not the {planned.body}.", code="meeting_of_other_body"
            )
        )
    if meeting and meeting.state not in schedule.TO_COME:
        errors.append(
            ErrorDetail(
                f"That meeting’s status is “{meeting.get_state_display()}”. Choose an upcoming meeting.",
                code="meeting_not_upcoming",
            )
        )
    if planned.wanted_by and planned.wanted_by < timezone.localdate():
        errors.append(
            ErrorDetail(
                "The target date must be today or in the future. You can also leave it blank.", code="date_in_past"
            )
        )
    return errors
