"""Build the contents of an agenda item's screen, and save its interests and decision."""

from collections.abc import Sequence
from copy import copy
from dataclasses import dataclass
from functools import cached_property
from typing import Any

from django.db import transaction

from governance.coproduction import selectors as coproduction_selectors
from governance.core.ledger import embargo
from governance.decisions import follow_up
from governance.decisions.actions import confirm
from governance.decisions.actions import record as record_actions
from governance.decisions.admin.decision_forms import ItemForms
from governance.decisions.admin.public_heading import preview_heading
from governance.decisions.conditions import agenda_items
from governance.documents import text_diff
from governance.exceptions import ActionError, raise_if_errors
from governance.meetings.actions import attendance, status
from governance.meetings.papers import compare_with_stage_before
from governance.models import (
    AgendaItem,
    Condition,
    Decision,
    EngagementGap,
    Interest,
    Meeting,
    MeetingAction,
    Paper,
    Person,
)
from governance.rules import approval_routes, exempt_information, quorum
from governance.rules import attendance as attendance_rules
from governance.states import TO_COME, MeetingState
from governance.ui.base import AvailableAction, get_blocking_errors
from signpost.errors import ErrorDetail


@dataclass(frozen=True, slots=True)
class ItemActions:
    """The actions available for an agenda item.

    `interests`, `papers` and `actions` pair each record with its actions. `additions` add a paper or action,
    `elsewhere` actions are the rare ones, and `after` actions apply to the decision. `to_take_off` tells the
    clerk what to do instead of removing the item once the agenda is published.
    """

    interests: Sequence[tuple[Interest, Sequence[AvailableAction]]] = ()
    papers: Sequence[tuple[Paper, Sequence[AvailableAction]]] = ()
    actions: Sequence[tuple[MeetingAction, Sequence[AvailableAction]]] = ()
    additions: Sequence[AvailableAction] = ()
    outstanding: Sequence[AvailableAction] = ()
    elsewhere: Sequence[AvailableAction] = ()
    to_take_off: Sequence[str] = ()
    after: Sequence[AvailableAction] = ()


@dataclass(frozen=True)
class ItemPanel:
    """The contents of an item's screen. Only the parts that the template shows are loaded."""

    item: AgendaItem
    by: Person | None
    decision: Decision | None
    available_actions: ItemActions
    posted: ItemForms | None
    action_errors: Sequence[str]

    @cached_property
    def forms(self) -> ItemForms:
        return self.posted or build_forms(self.item)

    @cached_property
    def quorum_sentences(self) -> Sequence[str]:
        return quorum.for_item(self.item).sentences

    @cached_property
    def to_write_up(self) -> list[str]:
        return get_blocking_errors(attendance.validate_item_editable, agenda_item=self.item, by=self.by)

    @cached_property
    def to_record(self) -> list[str]:
        return get_blocking_errors(validate_recording, agenda_item=self.item, by=self.by)

    @cached_property
    def to_confirm(self) -> list[str]:
        return get_blocking_errors(confirm.validate_confirmation, decision=self.decision, by=self.by)

    @property
    def opens_presence(self) -> bool:
        """Whether to unfold the time and interests, because some are declared, wrong or needed for the quorum."""
        if self.decision or self.available_actions.interests or any(form.errors for form in self.forms.presence_forms):
            return True
        part_time = self.item.meeting.attendance.exclude(arrived_at=None, left_at=None)
        return self.item.taken_at is None and part_time.exists()

    @property
    def public_heading(self) -> str:
        return preview_heading(self.forms)

    @property
    def saving_publishes(self) -> bool:
        return embargo.recording_publishes(self.item)

    @property
    def warnings(self) -> list[str]:
        """Non-blocking warnings to show before the decision is recorded."""
        return [] if self.decision else record_actions.find_warnings(agenda_item=self.item)

    @property
    def conditions_to_sign_off(self) -> list[Condition]:
        """The conditions that hold up an edition until this body signs them off, which this item may be for."""
        if self.decision or self.item.submission_id:
            return []
        waiting = agenda_items.get_waiting(self.item.meeting.body).filter(suspensive=True)
        return [condition for condition in waiting if agenda_items.get_candidates(condition).contains(self.item)]

    @cached_property
    def condition(self) -> Condition | None:
        """The condition that the item was listed for, while it still needs signing off."""
        if self.decision or self.item.condition_id is None:
            return None
        return agenda_items.get_waiting(self.item.meeting.body).filter(pk=self.item.condition_id).first()

    @property
    def public_part_missing(self) -> list[str]:
        """Errors for the public text that a private decision still lacks."""
        return exempt_information.validate_outcome_publication(self.item) if self.decision else []

    @property
    def roll(self) -> list[attendance_rules.RollEntry]:
        """Every member of the body, with their attendance for this item."""
        return attendance_rules.roll(self.item)

    @property
    def difference(self) -> text_diff.Difference | None:
        """The changes to the text since the body's previous decision on it."""
        pin = self.item.submission.pin if self.item.submission else None
        own = (
            Decision.records.confirmed_or_imported()
            .filter(body=self.item.meeting.body_id)
            .exclude(agenda_item=self.item)
        )
        return text_diff.since_last(text_diff.exclude_sign_offs(own), pin) if pin else None

    @property
    def since_stage_before(self) -> text_diff.Difference | None:
        return compare_with_stage_before(self.item.submission) if self.item.submission else None

    @property
    def engagement_gap(self) -> EngagementGap | None:
        return coproduction_selectors.get_gap(self.item.submission) if self.item.submission else None

    @property
    def since(self) -> list[str]:
        """Sentences on the decision's later status: publication, call-in deadline and call-ins."""
        return follow_up.describe(follow_up.for_decision(self.decision)) if self.decision else []

    @property
    def ground(self) -> str:
        """A sentence giving the exemption ground, or an empty string if the item is public."""
        return exempt_information.describe_ground(self.item)

    @property
    def problems(self) -> bool:
        """Whether the submitted forms have errors."""
        return self.posted is not None and (bool(self.action_errors) or any(form.errors for form in self.forms.all))


def build_forms(item: AgendaItem, data: Any = None, *, presence_is_saved: bool = False) -> ItemForms:
    """Return an item's forms, offering only the outcomes that the quorum allows.

    A decision submitted for recording accepts every outcome, because the action's validator gives a more useful
    error than "invalid choice".
    """
    offers_all = bool(data) and not (presence_is_saved and "record" not in data)
    # Attendance can be saved together with the decision, so the quorum is not known until there is some.
    offers_all = offers_all or not item.meeting.attendance.exists()
    quorum_met = None if offers_all else quorum.for_item(item).met
    return ItemForms(
        item,
        outcomes=approval_routes.list_outcomes(item.submission, quorum_met=quorum_met),
        members=attendance_rules.members(item.meeting).order_by("person__name"),
        data=data,
        presence_is_saved=presence_is_saved,
    )


def save_presence(item_forms: ItemForms, by: Person) -> None:
    """Save any changes to the item's time and declared interests. Raise ActionError if they are invalid."""
    if not item_forms.presence_is_valid():
        raise ActionError([ErrorDetail("Correct the errors marked below.", code="invalid_presence")])
    with transaction.atomic():
        if item_forms.taken.has_changed() and item_forms.taken.cleaned_data["taken_at"]:
            attendance.record_item_time(agenda_item=item_forms.item, by=by, **item_forms.taken.cleaned_data)
        for interest in item_forms.changed_interests():
            attendance.declare_interest(agenda_item=item_forms.item, by=by, **interest)


def validate_recording(*, agenda_item: AgendaItem, by: Person) -> list[str]:
    """Return the reasons why a decision cannot be recorded, given that recording one marks its meeting as held."""
    item = agenda_item
    if item.meeting.state in TO_COME:
        if errors := status.validate_hold(meeting=item.meeting, by=by):
            return errors
        item = copy(agenda_item)
        item.meeting = copy(agenda_item.meeting)
        item.meeting.state = MeetingState.HELD
    return record_actions.validate_decision(agenda_item=item, by=by)


def record(item_forms: ItemForms, by: Person) -> Decision:
    """Record the decision and mark the meeting as held, or raise ActionError and do neither."""
    item = item_forms.item
    raise_if_errors(validate_recording(agenda_item=item, by=by))
    if not item_forms.decision_is_valid():
        raise ActionError(
            [ErrorDetail("The decision is incomplete. Correct the errors marked below.", code="incomplete_decision")]
        )
    with transaction.atomic():
        if item.meeting.state in TO_COME:
            status.hold_meeting(meeting=item.meeting, by=by)
        return record_actions.record_decision(
            agenda_item=item, resolution=item_forms.resolution(attendance_rules.day_of(item.meeting)), by=by
        )


def get_current_decisions(*meetings: Meeting) -> dict[int, Decision]:
    """Return the latest decision on each of the meetings' items, keyed by item ID."""
    decisions = Decision.records.exclude_replaced().filter(agenda_item__meeting__in=meetings)
    related = decisions.select_related("body", "recorded_by", "confirmation__confirmed_by").reverse()
    return {decision.agenda_item_id: decision for decision in related if decision.agenda_item_id}
