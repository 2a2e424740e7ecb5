"""The facts that several parts of an edition's page need. Each is loaded at most once, for several editions together."""

from collections import defaultdict
from collections.abc import Collection
from dataclasses import dataclass
from datetime import date, datetime
from functools import cached_property

from django.db.models import Min, QuerySet, prefetch_related_objects
from django.http import HttpRequest
from django.urls import reverse
from django.utils import timezone

from governance.approvals.public import IN_FORCE, Step, get_route_steps_by_edition
from governance.approvals.text_corrections.actions import find_correctable_text
from governance.coproduction.selectors import groups_not_engaged_by_edition
from governance.core import permissions
from governance.core.ledger.serializers import subject_of
from governance.core.redaction.permissions import can_read_draft
from governance.decisions.conditions import agenda_items
from governance.documents import approval_status, draft_diff, implications, renaming, routes
from governance.documents.actions import snapshots
from governance.documents.drafting.selectors import RETURNED, SENT, Handover, get_handovers
from governance.documents.pages import NO_TEXT
from governance.documents.routes import RouteChooser
from governance.meetings import papers
from governance.meetings.actions import external as external_meetings
from governance.models import (
    OPEN_STATES,
    AgendaItem,
    CallIn,
    Condition,
    Decision,
    Document,
    Edition,
    Engagement,
    InspectionCriterion,
    Judgement,
    LedgerEntry,
    Meeting,
    Passage,
    Person,
    Pin,
    PriorApproval,
    Priority,
    Route,
    RouteStage,
    StakeholderGroup,
    Submission,
    TextCorrection,
    Workshop,
)
from governance.models.hiding.reader import unredacted
from governance.overview.next_steps.meeting_step import MeetingStep
from governance.overview.next_steps.meetings import get_steps_by_meeting
from governance.plan.snapshot import NO_PRIORITIES
from governance.rules import approval_routes
from governance.scrutiny.call_in.selectors import get_open_call_ins
from governance.states import ON_AN_AGENDA, ConditionState, EditionState, Outcome
from governance.ui.base import AvailableAction, get_current_person, is_information_officer
from governance.ui.buttons import registry as action_registry

# How a revision stores a blank field and a stream with no blocks.
_EMPTY_VALUES = (None, "", "[]")
# Their text ends with a plan's actions or a self-evaluation's judgements, which change without the page being saved.
_KINDS_WITH_RECORDS = (Document.Kind.ACTION_PLAN, Document.Kind.SEF)


class FactLoader:
    """Dictionaries are keyed by edition ID unless they say otherwise. Where several rows match, the last one counts."""

    def __init__(self, editions: Collection[Edition]) -> None:
        self._editions = editions
        self._drafts = [edition for edition in editions if edition.state == EditionState.DRAFTING]
        self._papers_due: dict[int, date] = {}
        self.routes = RouteChooser()

    # Drafts

    @cached_property
    def workshops(self) -> dict[int, Workshop]:
        return routes.get_workshops(self._editions)

    @cached_property
    def started_on(self) -> dict[int, date]:
        versions = Edition.history.filter(id__in=[draft.pk for draft in self._drafts]).order_by()
        first_saves = versions.values_list("id").annotate(Min("history_date"))
        return {pk: timezone.localdate(saved_at) for pk, saved_at in first_saves}

    @cached_property
    def handovers(self) -> dict[int, Handover]:
        return get_handovers(self._editions)

    @cached_property
    def statements(self) -> implications.Statements:
        return implications.Statements(self._editions)

    @cached_property
    def not_engaged(self) -> dict[int, list[StakeholderGroup]]:
        return groups_not_engaged_by_edition(self._editions)

    @cached_property
    def ids_with_engagement(self) -> set[int]:
        engagements = Engagement.objects.filter(edition__in=self._drafts, is_removed=False)
        return set(engagements.values_list("edition", flat=True))

    @cached_property
    def ids_with_priorities(self) -> set[int]:
        priorities = Priority.objects.filter(year__edition__in=self._drafts, is_removed=False)
        return set(priorities.values_list("year__edition", flat=True))

    @cached_property
    def criteria(self) -> list[InspectionCriterion]:
        return list(InspectionCriterion.objects.filter(is_removed=False))

    @cached_property
    def judged_criterion_ids(self) -> dict[int, set[int]]:
        judgements = Judgement.objects.filter(edition__in=self._drafts, is_removed=False)
        judged = defaultdict(set)
        for edition_id, criterion_id in judgements.values_list("edition", "criterion"):
            judged[edition_id].add(criterion_id)
        return judged

    @cached_property
    def referrals(self) -> dict[int, Decision]:
        """The decisions that ended the drafts' latest approval rounds by referring them back."""
        latest = [self.passages[draft.pk] for draft in self._drafts if draft.pk in self.passages]
        ended = [passage for passage in latest if passage.ended_at]
        if not ended:
            return {}
        referrals = Decision.records.still_valid().filter(
            submission__passage__in=ended, outcome=Outcome.REFERRED_BACK, pin__isnull=False
        )
        referrals = referrals.select_related("body", "submission__passage").order_by("pk")
        return {referral.submission.passage.edition_id: referral for referral in referrals if referral.submission}

    # Approval

    @cached_property
    def ids_with_name_chosen(self) -> set[int]:
        ids = {subject_of(edition): edition.pk for edition in self._editions}
        entries = LedgerEntry.objects.filter(subject__in=ids, action=renaming.NAME_CHOSEN)
        return {ids[subject] for subject in entries.values_list("subject", flat=True)}

    @cached_property
    def route_steps(self) -> dict[int, tuple[Step, ...]]:
        return get_route_steps_by_edition(self._editions)

    @cached_property
    def passages(self) -> dict[int, Passage]:
        """The latest approval rounds."""
        passages = Passage.objects.filter(edition__in=self._editions).order_by("number")
        return {passage.edition_id: passage for passage in passages}

    @cached_property
    def submissions(self) -> dict[int, list[Submission]]:
        """Every submission of every round, oldest first."""
        submissions = Submission.objects.filter(passage__edition__in=self._editions).select_related("passage")
        by_edition = defaultdict(list)
        for submission in submissions.order_by("pk"):
            by_edition[submission.passage.edition_id].append(submission)
        return by_edition

    @cached_property
    def pinned_revision_ids(self) -> dict[int, int | None]:
        """The page revisions that the drafts submitted, by submission ID."""
        return dict(Submission.objects.filter(passage__edition__in=self._drafts).values_list("pk", "pin__revision"))

    @cached_property
    def current_submissions(self) -> dict[int, Submission]:
        under_way = Submission.objects.filter(passage__edition__in=self._editions, passage__ended_at=None)
        submissions = approval_status.order_current_last(under_way.select_related("body", "passage"))
        return {submission.passage.edition_id: submission for submission in submissions}

    @cached_property
    def items(self) -> dict[int | None, AgendaItem]:
        """The agenda items that wait for a decision, by submission ID."""
        listed = [submission for submission in self.current_submissions.values() if submission.state in ON_AN_AGENDA]
        items = AgendaItem.objects.listed().filter(submission__in=listed).select_related("meeting__body")
        return {item.submission_id: item for item in items.order_by("pk")}

    def get_papers_due_on(self, meeting: Meeting) -> date:
        if meeting.pk not in self._papers_due:
            self._papers_due[meeting.pk] = papers.notice(meeting).due_on
        return self._papers_due[meeting.pk]

    @cached_property
    def decisions(self) -> dict[int | None, Decision]:
        """The decisions on the current submissions, by submission ID."""
        decisions = Decision.records.exclude_replaced().filter(submission__in=self.current_submissions.values())
        decisions = decisions.select_related("body", "confirmation", "agenda_item__meeting").order_by("pk")
        return {decision.submission_id: decision for decision in decisions}

    def list_meeting_steps(self, meeting: Meeting, on: date) -> list[MeetingStep]:
        """Return a meeting's steps, which are loaded with those of every meeting that the editions wait for."""
        return get_steps_by_meeting({meeting, *self._awaited_meetings}, on)[meeting.pk]

    @cached_property
    def _awaited_meetings(self) -> list[Meeting]:
        unconfirmed = [decision.agenda_item for decision in self.decisions.values() if not decision.is_settled]
        return [item.meeting for item in (*self.items.values(), *unconfirmed) if item]

    @cached_property
    def conditions(self) -> dict[int, list[Condition]]:
        """The conditions of those decisions that must still be met first, by decision ID."""
        conditions = Condition.objects.filter(
            decision__in=self.decisions.values(), suspensive=True, state=ConditionState.OPEN
        )
        by_decision = defaultdict(list)
        for condition in conditions.select_related(
            "decision__body", "decision__current", "owner", "discharge"
        ).order_by("number"):
            by_decision[condition.decision_id].append(condition)
        return by_decision

    @cached_property
    def condition_items(self) -> dict[int | None, AgendaItem]:
        """The agenda items that will consider those conditions, by condition ID."""
        return agenda_items.get_items([condition for group in self.conditions.values() for condition in group])

    @cached_property
    def call_ins(self) -> dict[int, CallIn]:
        """The oldest unresolved call-ins."""
        call_ins = get_open_call_ins().filter(decision__submission__passage__edition__in=self._editions)
        by_edition = {}
        for call_in in call_ins.select_related("decision__submission__passage").reverse():
            if submission := call_in.decision.submission:
                by_edition[submission.passage.edition_id] = call_in
        return by_edition

    # After approval

    @cached_property
    def corrections(self) -> dict[int, TextCorrection]:
        corrections = TextCorrection.objects.filter(pin__edition__in=self._editions, state__in=TextCorrection.OPEN)
        return {correction.pin.edition_id: correction for correction in corrections.select_related("pin")}

    @cached_property
    def prior_approvals(self) -> dict[int | None, PriorApproval]:
        approvals = PriorApproval.objects.filter(edition__in=self._editions, state__in=PriorApproval.OPEN)
        return {approval.edition_id: approval for approval in approvals}

    @cached_property
    def editions_by_document(self) -> dict[int, list[Edition]]:
        editions = Edition.objects.filter(document__in={edition.document_id for edition in self._editions})
        by_document = defaultdict(list)
        for edition in editions.select_related("document").order_by("pk"):
            by_document[edition.document_id].append(edition)
        return by_document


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


def list_route_steps(facts: SharedFacts) -> list[Step]:
    """Return the public steps. Where those stop short of a board, add the route that a draft is expected to take."""
    steps = list(facts.loader.route_steps[facts.edition.pk])
    if not facts.is_draft or any(step.title == IN_FORCE for step in steps):
        return steps
    expected = [Step(stage.body.name, "ahead") for stage in facts.expected_stages]
    return [*steps, Step("Draft", "here", detail="Not yet submitted"), *expected, Step(IN_FORCE, "ahead")]
