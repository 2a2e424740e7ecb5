"""The facts that several parts of an edition's page need, each loaded at most once."""

from dataclasses import dataclass
from datetime import datetime
from functools import cached_property

from django.db.models import QuerySet, prefetch_related_objects
from django.http import HttpRequest
from django.urls import reverse

from governance.approvals.text_corrections.actions import find_correctable_text
from governance.core import permissions
from governance.core.redaction.permissions import can_read_draft
from governance.documents import draft_diff, implications, renaming
from governance.documents.actions import snapshots
from governance.documents.drafting.selectors import RETURNED, SENT
from governance.documents.pages import NO_TEXT
from governance.meetings.actions import external as external_meetings
from governance.models import (
    OPEN_STATES,
    AgendaItem,
    Decision,
    Document,
    Edition,
    Passage,
    Person,
    Pin,
    Route,
    RouteStage,
    StakeholderGroup,
    Submission,
    Workshop,
)
from governance.models.hiding.reader import unredacted
from governance.overview.editions.admin.loader import FactLoader
from governance.plan.snapshot import NO_PRIORITIES
from governance.rules import approval_routes
from governance.states import EditionState
from governance.ui.base import AvailableAction, get_current_person, is_information_officer
from governance.ui.buttons import registry as action_registry

# How a revision stores a blank field and a stream with no blocks.
_EMPTY_VALUES = (None, "", "[]")
# Their text ends with a plan's actions or a self-evaluation's judgements, which change without the page being saved.
_KINDS_WITH_RECORDS = (Document.Kind.ACTION_PLAN, Document.Kind.SEF)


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
    def loader(self) -> FactLoader:
        """`load_facts()` replaces this with one that a whole list shares."""
        return FactLoader([self.edition])

    @property
    def passage(self) -> Passage | None:
        return self.loader.passages.get(self.edition.pk)

    @cached_property
    def expected_route(self) -> Route | None:
        was_submitted = self.passage is not None
        return self.loader.routes.find_expected(self.edition.document, self.workshop, was_submitted=was_submitted)

    @property
    def expected_stages(self) -> list[RouteStage]:
        if self.expected_route is None:
            return []
        return self.loader.routes.get_stages(self.expected_route)

    @property
    def workshop(self) -> Workshop | None:
        return self.loader.workshops.get(self.edition.pk)

    @property
    def not_engaged(self) -> list[StakeholderGroup]:
        return self.loader.not_engaged[self.edition.pk]

    @property
    def judged_criterion_ids(self) -> set[int]:
        return self.loader.judged_criterion_ids[self.edition.pk]

    @cached_property
    def statements(self) -> list[implications.Line]:
        """The implications that its overseeing body asks for, and the boards that it has gone to or will go to."""
        if self.edition.page_id is None:
            return []
        body_ids = {self.edition.document.overseen_by_id}
        body_ids.update(submission.body_id for submission in self.loader.submissions[self.edition.pk])
        if self.is_draft:
            body_ids.update(stage.body_id for stage in self.expected_stages if not stage.is_workshop)
        elif self.passage and self.passage.ended_at is None:
            body_ids.update(stage.body for stage in approval_routes.stages(self.passage))
        return self.loader.statements.list_lines(self.edition, body_ids)

    @cached_property
    def text_errors(self) -> list[str]:
        """Only whether the draft is empty. Any other check renders it, which is too slow for a list."""
        if hasattr(self.edition, "plan_year"):
            has_priorities = self.edition.pk in self.loader.ids_with_priorities
            return [] if has_priorities else [NO_PRIORITIES]
        if self._has_saved_text() or self.judged_criterion_ids:
            return []
        return [NO_TEXT]

    def _has_saved_text(self) -> bool:
        page = self.edition.page
        if page is None or page.latest_revision is None:
            return False
        content = page.latest_revision.content
        fields = set(getattr(page.specific_class, "pinned_fields", ())) - {"title"}
        return any(content.get(field) not in _EMPTY_VALUES for field in fields)

    @cached_property
    def draft(self) -> draft_diff.Draft:
        return draft_diff.compare(self.edition, is_read=self.may_read)

    @property
    def is_text_changed(self) -> bool:
        """Whether the text differs from the version last submitted. They are compared only if it could."""
        page = self.edition.page
        if page is None or self.last_submission is None:
            return False
        is_saved_since = page.latest_revision_id != self.loader.pinned_revision_ids[self.last_submission.pk]
        may_differ = is_saved_since or self.edition.document.kind in _KINDS_WITH_RECORDS
        return may_differ and not self.draft.is_same

    @cached_property
    def approved_text(self) -> Pin | None:
        return find_correctable_text(self.edition)

    @property
    def referral(self) -> Decision | None:
        return self.loader.referrals.get(self.edition.pk)

    @property
    def sent_at(self) -> datetime | None:
        """When an editor sent the text to the lead officer, if it is still with them."""
        return self._get_handover_time(SENT)

    @property
    def returned_at(self) -> datetime | None:
        """When the lead officer returned the text to its editors, if it is still with them."""
        return self._get_handover_time(RETURNED)

    def _get_handover_time(self, action: str) -> datetime | None:
        handover = self.loader.handovers.get(self.edition.pk)
        return handover.at if handover and handover.action == action else None

    @property
    def submission(self) -> Submission | None:
        """The submission at which the edition stands, while it is awaiting approval."""
        return self.loader.current_submissions.get(self.edition.pk)

    @property
    def open_submission(self) -> Submission | None:
        if self.submission and self.submission.state in OPEN_STATES:
            return self.submission
        return None

    @property
    def last_submission(self) -> Submission | None:
        submissions = reversed(self.loader.submissions[self.edition.pk])
        return next((submission for submission in submissions if submission.pin_id), None)

    @property
    def item(self) -> AgendaItem | None:
        """The agenda item at which the edition is waiting for a decision."""
        if self.open_submission is None:
            return None
        return self.loader.items.get(self.open_submission.pk)

    @property
    def is_with_external_board(self) -> bool:
        if self.item:
            return external_meetings.is_run_elsewhere(self.item.meeting)
        return self.open_submission is not None and self.open_submission.body.is_recorded_elsewhere

    @property
    def offers_renaming(self) -> bool:
        """Whether it has replaced an edition with another title, and nobody has chosen the document's name since."""
        if self.edition.state != EditionState.IN_FORCE or not renaming.can_be_renamed(self.edition.document):
            return False
        previous = self.find_other_edition(EditionState.SUPERSEDED, EditionState.LAPSED)
        if previous is None or not renaming.has_new_title(self.edition, previous):
            return False
        return self.edition.pk not in self.loader.ids_with_name_chosen

    def find_other_edition(self, *states: EditionState) -> Edition | None:
        """Return the latest of the document's other editions that is in one of these states."""
        editions = reversed(self.loader.editions_by_document[self.edition.document_id])
        return next((other for other in editions if other.state in states and other != self.edition), None)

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

    @cached_property
    def may_read_saved_drafts(self) -> bool:
        """Earlier drafts can have text that was taken out before any board saw it."""
        if self.edition.page_id is None:
            return False
        return self.may_edit or is_information_officer(self.request)

    @cached_property
    def text_errors(self) -> list[str]:
        return snapshots.validate_snapshot(edition=self.edition)

    def get_actions(self, *names: str) -> list[AvailableAction]:
        """Validate the named actions, and return those that the user can take."""
        return action_registry.get_available("edition", self.edition, self.by, names=names)


def load_facts(editions: QuerySet[Edition]) -> list[SharedFacts]:
    """Return the editions' facts, unredacted. Each kind of fact takes the same queries for any number of editions."""
    with unredacted():
        loaded = list(editions.select_related("document__overseen_by", "page", "plan_year"))
    pages = [edition.page for edition in loaded if edition.page and edition.state == EditionState.DRAFTING]
    prefetch_related_objects(pages, "latest_revision")
    loader = FactLoader(loaded)
    all_facts = [SharedFacts(edition) for edition in loaded]
    for facts in all_facts:
        facts.loader = loader
    return all_facts
