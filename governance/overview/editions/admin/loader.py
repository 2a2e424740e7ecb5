"""Load each kind of fact for several editions at once, when the first of them needs it."""

from collections import defaultdict
from collections.abc import Collection
from datetime import date
from functools import cached_property

from django.db.models import Min
from django.utils import timezone

from governance.approvals.public import Step, get_route_steps_by_edition
from governance.coproduction.selectors import groups_not_engaged_by_edition
from governance.core.ledger.serializers import subject_of
from governance.decisions.conditions import agenda_items
from governance.documents import approval_status, implications, renaming, routes
from governance.documents.drafting.selectors import Handover, get_handovers
from governance.documents.routes import RouteChooser
from governance.meetings import papers
from governance.models import (
    AgendaItem,
    CallIn,
    Condition,
    Decision,
    Edition,
    Engagement,
    InspectionCriterion,
    Judgement,
    LedgerEntry,
    Meeting,
    Passage,
    PriorApproval,
    Priority,
    StakeholderGroup,
    Submission,
    TextCorrection,
    Workshop,
)
from governance.scrutiny.call_in.selectors import get_open_call_ins
from governance.states import ON_AN_AGENDA, ConditionState, EditionState, Outcome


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
        referrals = Decision.objects.still_valid().filter(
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
        decisions = Decision.objects.exclude_replaced().filter(submission__in=self.current_submissions.values())
        decisions = decisions.select_related("body", "confirmation", "agenda_item__meeting").order_by("pk")
        return {decision.submission_id: decision for decision in decisions}

    @cached_property
    def conditions(self) -> dict[int, list[Condition]]:
        """The conditions of those decisions that must still be met first, by decision ID."""
        conditions = Condition.objects.filter(
            decision__in=self.decisions.values(), suspensive=True, state=ConditionState.OPEN
        )
        by_decision = defaultdict(list)
        for condition in conditions.select_related("decision__body", "owner", "discharge").order_by("number"):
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
