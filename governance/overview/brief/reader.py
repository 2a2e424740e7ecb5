"""One person reading one meeting's brief: what they may see, and which pages they can open."""

from dataclasses import dataclass
from datetime import date
from functools import cached_property
from typing import Any

from django.db.models import Model
from django.urls import reverse

from governance.core.ledger.serializers import subject_of
from governance.core.redaction.permissions import can_open_files, redactor_for, rights_of
from governance.models import AgendaItem, Condition, Meeting, MeetingAction, Person, PlanAction, PlanYear
from governance.models.meetings import MET
from governance.overview.tracker.late import LateItem, describe_owner
from governance.overview.tracker.overview import Overview, build_overview, list_board_editions
from governance.plan import selectors as plan_selectors
from governance.plan.progress import ActionProgress
from governance.plan.rounds.permissions import list_note_boards
from governance.states import EditionState
from governance.ui.base import can_view_governance, get_person
from governance.ui.record_urls import get_item_url


@dataclass
class Reader:
    user: Any
    meeting: Meeting
    today: date

    @property
    def person(self) -> Person | None:
        return get_person(self.user)

    @property
    def is_officer(self) -> bool:
        """Whether they can open the governance screens. Anyone else gets public pages."""
        return can_view_governance(self.user)

    @cached_property
    def is_on_board(self) -> bool:
        return list_note_boards(self.person).contains(self.meeting.body)

    @property
    def sees_private_figures(self) -> bool:
        return self.is_on_board or can_open_files(self.meeting, self.user)

    @cached_property
    def last_meeting(self) -> Meeting | None:
        earlier = self.meeting.body.meetings.filter(MET, starts_at__lt=self.meeting.starts_at)
        return earlier.order_by("starts_at").last()

    @cached_property
    def edition_ids(self) -> set[int]:
        """The editions that the board oversees, or that were submitted to it."""
        return set(list_board_editions(self.meeting.body).values_list("pk", flat=True))

    @cached_property
    def tracker(self) -> Overview:
        """The tracker, filtered by the board. It alone decides what the brief lists as late."""
        return build_overview(self.user, self.today, self.meeting.body)

    @cached_property
    def actions(self) -> list[ActionProgress]:
        return plan_selectors.latest_progress_in(self.plans, self.today)

    @cached_property
    def late_action_keys(self) -> set[int]:
        """The keys of those actions that are late."""
        late = {item.record.key for item in self.tracker.late_items if isinstance(item.record, PlanAction)}
        return late.intersection(progress.action.key for progress in self.actions)

    @cached_property
    def other_late_items(self) -> list[LateItem]:
        """The rest of the late work, longest late first."""
        return [item for item in self.tracker.late_items if not self._is_listed_action(item)]

    def _is_listed_action(self, item: LateItem) -> bool:
        return isinstance(item.record, PlanAction) and item.record.key in self.late_action_keys

    @cached_property
    def plans(self) -> list[PlanYear]:
        """The plans in force among those editions. Someone who has only the public pages gets the public ones."""
        years = [
            year
            for year in plan_selectors.list_years()
            if year.edition.state == EditionState.IN_FORCE
            and year.edition_id in self.edition_ids
            and self.can_read(year.edition)
        ]
        return years if self.is_officer else plan_selectors.public_versions(self.today, years=years)

    def can_read(self, record: Model) -> bool:
        return subject_of(record) not in redactor_for(self.user).rights.private

    def is_private(self, record: Model) -> bool:
        return subject_of(record) in self._private_to_outsiders

    @cached_property
    def _private_to_outsiders(self) -> dict[str, str]:
        return rights_of(frozenset()).private

    def describe_owner(self, record: Condition | MeetingAction | PlanAction) -> str:
        """Only the governance screens name an owner. Other pages give a job title."""
        if self.is_officer or record.owner_id is None:
            return describe_owner(record)
        return record.owner_title or "Owner’s job title not given"

    def get_meeting_url(self, meeting: Meeting) -> str:
        return reverse("governance_admin:meeting" if self.is_officer else "governance:meeting", args=[meeting.pk])

    def get_item_url(self, item: AgendaItem) -> str:
        if self.is_officer:
            return get_item_url(item)
        return f"{reverse('governance:meeting', args=[item.meeting_id])}#item-{item.number}"
