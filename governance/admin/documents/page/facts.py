"""The facts that several parts of an edition's page need, each loaded at most once."""

from dataclasses import dataclass
from functools import cached_property

from django.http import HttpRequest
from django.urls import reverse

from governance import permissions
from governance.admin.action_views import registry as action_registry
from governance.admin.base import AvailableAction, get_current_person
from governance.approvals import selectors as approval_selectors
from governance.coproduction.selectors import groups_not_engaged
from governance.decisions.actions import amend
from governance.documents import approval_status, draft_diff, implications
from governance.documents.actions import snapshots
from governance.meetings.draft_papers import selectors as draft_papers
from governance.models import (
    OPEN_STATES,
    AgendaItem,
    Decision,
    Edition,
    Person,
    Pin,
    Route,
    RouteStage,
    StakeholderGroup,
    Submission,
    Workshop,
)
from governance.redaction.permissions import can_read_draft
from governance.states import EditionState
from governance.text_corrections.actions import find_correctable_text


@dataclass
class SharedFacts:
    """The facts without a reader, as a lead officer who may edit the draft would find them."""

    edition: Edition

    @cached_property
    def is_lead(self) -> bool:
        return True

    @cached_property
    def may_read(self) -> bool:
        return True

    @cached_property
    def may_edit(self) -> bool:
        return True

    @property
    def is_draft(self) -> bool:
        return self.edition.state == EditionState.DRAFTING

    @cached_property
    def expected_route(self) -> Route | None:
        return approval_selectors.expected_route(self.edition)

    @cached_property
    def expected_stages(self) -> list[RouteStage]:
        if self.expected_route is None:
            return []
        return list(self.expected_route.stages.current())

    @cached_property
    def workshop(self) -> Workshop | None:
        return approval_selectors.workshop_for(self.edition)

    @cached_property
    def not_engaged(self) -> list[StakeholderGroup]:
        return groups_not_engaged(self.edition)

    @cached_property
    def statements(self) -> list[implications.Line]:
        if self.edition.page_id is None:
            return []
        return approval_selectors.expected_implications(self.edition, self.expected_route)

    @cached_property
    def text_errors(self) -> list[str]:
        return snapshots.validate_snapshot(edition=self.edition)

    @cached_property
    def draft(self) -> draft_diff.Draft:
        return draft_diff.compare(self.edition, is_read=self.may_read)

    @cached_property
    def approved_text(self) -> Pin | None:
        return find_correctable_text(self.edition)

    @cached_property
    def referral(self) -> Decision | None:
        return amend.find_referral(self.edition)

    @cached_property
    def submission(self) -> Submission | None:
        """The submission at which the edition stands, while it is awaiting approval."""
        current = Submission.objects.filter(passage__edition=self.edition, passage__ended_at=None)
        return approval_status.get_current_submission(current.select_related("body", "passage"))

    @property
    def open_submission(self) -> Submission | None:
        if self.submission and self.submission.state in OPEN_STATES:
            return self.submission
        return None

    @cached_property
    def last_submission(self) -> Submission | None:
        return Submission.objects.filter(passage__edition=self.edition, pin__isnull=False).order_by("pk").last()

    @cached_property
    def item(self) -> AgendaItem | None:
        """The agenda item at which the edition is waiting for a decision."""
        if self.open_submission is None:
            return None
        return draft_papers.find_item(self.open_submission)

    def get_url(self, name: str) -> str:
        """Return the URL of one of the edition's tabs or screens."""
        return reverse(f"governance_admin:edition-{name}", args=[self.edition.pk])

    def get_action_url(self, name: str) -> str:
        return reverse("governance_admin:act", args=["edition", self.edition.pk, name])


@dataclass
class EditionFacts(SharedFacts):
    """The facts for the user who is reading the page."""

    request: HttpRequest

    @property
    def by(self) -> Person | None:
        return get_current_person(self.request)

    @cached_property
    def is_lead(self) -> bool:
        return self.by is not None and not permissions.validate_document_lead(self.edition.document, self.by)

    @cached_property
    def may_read(self) -> bool:
        return can_read_draft(self.edition, self.request.user)

    @cached_property
    def may_edit(self) -> bool:
        page = self.edition.page
        return page is not None and page.specific_deferred.permissions_for_user(self.request.user).can_edit()

    def get_actions(self, *names: str) -> list[AvailableAction]:
        """Validate the named actions, and return those that the user can take."""
        return action_registry.get_available("edition", self.edition, self.by, names=names)
