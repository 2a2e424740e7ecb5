"""What a meeting asked somebody to do by a day: it stands first on the next agenda until a meeting closes
it. The body's clerk keeps it, and hands it over when its owner leaves; its owner may say how far it is."""

from datetime import date

from django.db.models import QuerySet
from django.utils import timezone

from governance import permissions
from governance.exceptions import raise_if_errors
from governance.ledger import chain
from governance.models import AgendaItem, Body, Meeting, MeetingAction, Person, Post
from governance.rules import agenda, double_submit
from governance.states import HAS_MET
from signpost.errors import ErrorDetail

CLOSED_AS = frozenset({MeetingAction.State.DONE, MeetingAction.State.DROPPED})


def assign_action(
    *,
    text: str,
    by: Person,
    body: Body | None = None,
    agenda_item: AgendaItem | None = None,
    owner: Person | None = None,
    owner_title: str = "",
    due_on: date | None = None,
) -> MeetingAction:
    """Something to be done, asked for at an item (whose body it is then), or by the body besides."""
    with chain.write_transaction():
        whose = agenda_item.meeting.body if agenda_item else body
        raise_if_errors(
            refusals(by=by, body=whose, agenda_item=agenda_item, text=text, owner=owner, owner_title=owner_title)
        )
        action = MeetingAction(
            body=whose,
            agenda_item=agenda_item,
            text=text,
            owner=owner,
            owner_title=owner_title,
            due_on=due_on,
        )
        raise_if_errors(double_submit.validate_not_duplicate(action))
        return chain.save_with_entry(action, action="action.assigned", by=by)


def refusals(
    *,
    by: Person,
    body: Body | None,
    agenda_item: AgendaItem | None = None,
    text: str | None = None,
    owner: Person | None = None,
    owner_title: str | None = None,
) -> list[str]:
    """Why nothing is asked of anybody. The owner is a person, or the post that the public reads."""
    if body is None:
        return [ErrorDetail("Select the committee or board that requested the action.", code="body_required")]
    reasons = _lacks(body, by) + (agenda.validate_on_agenda(agenda_item) if agenda_item else [])
    if agenda_item and agenda_item.meeting.state not in HAS_MET:
        reasons.append(ErrorDetail("Mark the meeting as held before adding actions.", code="meeting_not_held"))
    if text is not None and not text.strip():
        reasons.append(ErrorDetail("Enter a description of the action.", code="text_required"))
    if owner_title is not None and owner is None and not owner_title.strip():
        reasons.append(ErrorDetail("Select an owner for the action, or enter a job title.", code="owner_required"))
    return reasons


def report_progress(*, action: MeetingAction, progress: str, by: Person) -> MeetingAction:
    """How far it is, in the words of its owner or of the clerk."""
    with chain.write_transaction():
        action = MeetingAction.objects.select_for_update().get(pk=action.pk)
        raise_if_errors(refusals_to_report(action=action, progress=progress, by=by))
        action.progress = progress
        return chain.save_with_entry(action, action="action.progress", by=by)


def refusals_to_report(*, action: MeetingAction, by: Person, progress: str | None = None) -> list[str]:
    """Why `by` does not say how far it is."""
    reasons: list[str] = [] if action.owner_id == by.pk else _lacks(action.body, by)
    if progress is not None and not progress.strip():
        reasons.append(ErrorDetail("Enter a progress update.", code="progress_required"))
    return reasons + closed(action)


def close_action(
    *, action: MeetingAction, state: MeetingAction.State, by: Person, at_meeting: Meeting, progress: str = ""
) -> MeetingAction:
    """A later meeting found it done, or no longer wanted."""
    with chain.write_transaction():
        action = MeetingAction.objects.select_for_update().get(pk=action.pk)
        raise_if_errors(refusals_to_close(action=action, state=state, at_meeting=at_meeting, progress=progress, by=by))
        action.state, action.closed_at_meeting = state, at_meeting
        action.progress = progress or action.progress
        return chain.save_with_entry(action, action=f"action.{MeetingAction.State(state).value}", by=by)


def refusals_to_close(
    *,
    action: MeetingAction,
    by: Person,
    state: MeetingAction.State | None = None,
    at_meeting: Meeting | None = None,
    progress: str | None = None,
) -> list[str]:
    """Why it stays open. The body closes it at a meeting, never its owner alone."""
    reasons = _lacks(action.body, by) + closed(action)
    if state is not None and state not in CLOSED_AS:
        reasons.append(
            ErrorDetail("Select whether the action has been completed or dropped.", code="closing_state_required")
        )
    if at_meeting and at_meeting.body_id != action.body_id:
        reasons.append(
            ErrorDetail(
                f"This action must be closed by the {action.body}, not the {at_meeting.body}.",
                code="meeting_of_other_body",
            )
        )
    if at_meeting and at_meeting.state not in HAS_MET:
        reasons.append(ErrorDetail("Select a meeting that has been held.", code="meeting_not_held"))
    noted_at = action.agenda_item.meeting if action.agenda_item else None
    if at_meeting and noted_at and at_meeting.starts_at < noted_at.starts_at:
        reasons.append(
            ErrorDetail(
                f"This action was raised later, at {noted_at}. Select that meeting or a later one.",
                code="meeting_before_action",
            )
        )
    if state == MeetingAction.State.DROPPED and progress is not None and not (progress.strip() or action.progress):
        reasons.append(ErrorDetail("Enter a reason for dropping the action.", code="reason_required"))
    return reasons


def hand_over(*, body: Body, owner: Person, to: Person, reason: str, by: Person) -> list[MeetingAction]:
    """All that somebody still has to do for a body goes to another, as when they leave: the reason is given once, and
    each action is entered by itself."""
    with chain.write_transaction():
        raise_if_errors(refusals_to_hand_over(body=body, owner=owner, to=to, reason=reason, by=by))
        handed = list(owned(body, owner).select_for_update())
        for action in handed:
            action.owner = to
            chain.save_with_entry(action, action="action.handed_over", by=by, why=reason)
        return handed


def refusals_to_hand_over(
    *, body: Body, by: Person, owner: Person | None = None, to: Person | None = None, reason: str | None = None
) -> list[str]:
    """Why it all stays with whom it is."""
    reasons = _lacks(body, by)
    if owner is None and not body.actions.filter(state=MeetingAction.State.OPEN, owner__isnull=False).exists():
        reasons.append(
            ErrorDetail(f"The {body} has no open actions assigned to a named person.", code="no_assigned_actions")
        )
    if owner and not owned(body, owner).exists():
        reasons.append(ErrorDetail(f"{owner} has no open actions for the {body}.", code="owner_has_no_actions"))
    if owner and owner == to:
        reasons.append(
            ErrorDetail(f"These actions are already assigned to {owner}. Select a different owner.", code="same_owner")
        )
    if reason is not None and not reason.strip():
        reasons.append(ErrorDetail("Enter a reason for reassigning the actions.", code="reason_required"))
    return reasons


def owned(body: Body, owner: Person) -> QuerySet[MeetingAction]:
    """What a person still has to do for a body."""
    return MeetingAction.objects.filter(body=body, owner=owner, state=MeetingAction.State.OPEN).order_by("pk")


def note_reminder(*, action: MeetingAction, by: Person) -> MeetingAction:
    """Its owner was reminded today."""
    with chain.write_transaction():
        action = MeetingAction.objects.select_for_update().get(pk=action.pk)
        raise_if_errors(refusals_to_remind(action=action, by=by))
        action.chased_on = timezone.localdate()
        return chain.save_with_entry(action, action="action.chased", by=by)


def refusals_to_remind(*, action: MeetingAction, by: Person) -> list[str]:
    """Why nobody is reminded of it now."""
    reasons = _lacks(action.body, by) + closed(action)
    if action.chased_on == timezone.localdate():
        reasons.append(ErrorDetail("The owner has already been sent a reminder today.", code="already_reminded"))
    return reasons


def _lacks(body: Body, by: Person) -> list[str]:
    return permissions.lacks(by, post=Post.CLERK, body=body, on=timezone.localdate())


def closed(action: MeetingAction) -> list[str]:
    """Why nothing is changed in it any more."""
    if action.state == MeetingAction.State.OPEN:
        return []
    return [
        ErrorDetail(
            f"This action has already been marked as {action.get_state_display().lower()}.", code="action_closed"
        )
    ]
