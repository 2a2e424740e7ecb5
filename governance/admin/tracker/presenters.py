"""Sort editions into the tracker's columns, each with its next date and its blockers."""

from collections.abc import Iterator
from dataclasses import dataclass, field
from datetime import date

from django.utils import timezone

from governance.admin.dashboard import blockers
from governance.approvals import selectors as approval_selectors
from governance.coproduction import selectors as coproduction_selectors
from governance.decisions.actions import amend
from governance.documents import implications
from governance.ledger.serializers import subject_of
from governance.models import (
    OPEN_STATES,
    Body,
    Consultation,
    Edition,
    Meeting,
    RouteStage,
    StakeholderGroup,
    Submission,
    Workshop,
)
from governance.redaction.permissions import Rights
from governance.rules import approval_routes
from governance.states import ON_AN_AGENDA, EditionState, MeetingState, SubmissionState

DRAFTING, WORKSHOP, IN_FORCE = "Drafting", "Workshop", "In force"
TRACKED_STATES = (EditionState.DRAFTING, EditionState.IN_GOVERNANCE, EditionState.ADOPTED, EditionState.IN_FORCE)


@dataclass(frozen=True, slots=True)
class KeyDate:
    label: str
    day: date

    @property
    def has_passed(self) -> bool:
        return self.day < timezone.localdate()


@dataclass(frozen=True, slots=True)
class Card:
    """One edition. Its `stage` is a board, or the title of one of the fixed columns."""

    edition: Edition
    stage: Body | str
    status: str = ""
    next_date: KeyDate | None = None
    blockers: list[str] = field(default_factory=list)
    note: str = ""


@dataclass(frozen=True, slots=True)
class Column:
    title: str
    cards: list[Card]


def get_columns(rights: Rights) -> list[Column]:
    """Return the columns in route order, leaving out whatever is private to a user with these rights."""
    cards = sorted(_get_cards(rights), key=lambda card: card.next_date.day if card.next_date else date.max)
    stages = dict.fromkeys([DRAFTING, WORKSHOP, *_get_boards()])
    # A draft keeps its board even if that board has since been taken off the route.
    stages |= dict.fromkeys(card.stage for card in cards if card.stage != IN_FORCE)
    return [Column(str(stage), [card for card in cards if card.stage == stage]) for stage in (*stages, IN_FORCE)]


def _get_boards() -> list[Body]:
    """Return the boards on any route, ordered by the latest position that each has on one."""
    positions: dict[Body, int] = {}
    stages_so_far: dict[int, int] = {}
    for stage in RouteStage.objects.current().exclude(purpose=RouteStage.Purpose.WORKSHOP):
        position = stages_so_far[stage.route_id] = stages_so_far.get(stage.route_id, 0) + 1
        positions[stage.body] = max(position, positions.get(stage.body, 0))
    return sorted(positions, key=lambda body: (positions[body], body.pk))


def _get_cards(rights: Rights) -> Iterator[Card]:
    tracked = Edition.objects.filter(state__in=TRACKED_STATES).exclude(page__in=rights.unlisted)
    editions = list(tracked.select_related("document__overseen_by"))
    workshops = {each.edition_id: each for each in approval_selectors.current_workshops().filter(edition__in=tracked)}
    not_engaged = coproduction_selectors.groups_not_engaged_by_edition(editions)
    submissions = Submission.objects.filter(passage__edition__in=tracked).select_related("body", "passage")
    latest = {each.passage.edition_id: each for each in submissions.order_by("pk")}
    for edition in editions:
        submission = latest.get(edition.pk)
        if edition.state == EditionState.DRAFTING:
            yield _draft_card(edition, workshops.get(edition.pk), not_engaged[edition.pk], submission)
        elif edition.state != EditionState.IN_GOVERNANCE:
            yield _approved_card(edition)
        elif submission and subject_of(submission) in rights.private:
            yield Card(edition, submission.body, "Being considered in private")
        elif submission:
            yield _submitted_card(edition, submission)


def _draft_card(
    edition: Edition, workshop: Workshop | None, not_engaged: list[StakeholderGroup], earlier: Submission | None
) -> Card:
    """Return the card of an unsubmitted draft. `earlier` is its last submission, if it has come back from a board."""
    problems = blockers.get_blockers(edition)
    if workshop and not workshop.is_completed:
        return Card(edition, WORKSHOP, "Workshop planned", KeyDate("Workshop", workshop.held_on), problems)
    names = "; ".join(group.name for group in not_engaged)
    note = f"Not yet engaged: {names}. You can still submit if you give a reason." if names else ""
    next_date = _get_consultation_date(edition)
    if earlier:
        referral = amend.find_referral(edition)
        status = f"Referred back by the {referral.body}" if referral else "Returned to draft"
        return Card(edition, DRAFTING, status, next_date, problems, note)
    boards = approval_routes.board_stages(workshop.route) if workshop else []
    if workshop and boards:
        due = KeyDate("Draft due", workshop.draft_due_on) if workshop.draft_due_on else None
        return Card(edition, boards[0].body, "Workshop completed, not yet submitted", next_date or due, problems, note)
    return Card(edition, DRAFTING, "Not yet submitted", next_date, problems, note)


def _get_consultation_date(edition: Edition) -> KeyDate | None:
    today = timezone.localdate()
    current = Consultation.objects.filter(edition=edition, cancelled_on=None, closes_on__gte=today)
    consultation = current.order_by("closes_on").first()
    if consultation is None:
        return None
    if consultation.opens_on > today:
        return KeyDate("Consultation opens", consultation.opens_on)
    return KeyDate("Comments due" if consultation.is_private else "Consultation closes", consultation.closes_on)


def _submitted_card(edition: Edition, submission: Submission) -> Card:
    problems = blockers.get_blockers(edition)
    if submission.state in OPEN_STATES and (missing := implications.names_missing(edition, submission.body)):
        problems.append(f"Required implications are missing: {', '.join(missing)}.")
    if submission.state in ON_AN_AGENDA:
        meeting = Meeting.objects.filter(items__submission=submission).order_by("items__pk").last()
        return Card(edition, submission.body, "On the agenda", _get_meeting_date("Meeting", meeting), problems)
    if submission.state == SubmissionState.PROPOSED:
        scheduled = Meeting.objects.filter(body=submission.body, state=MeetingState.SCHEDULED)
        meeting = scheduled.filter(starts_at__gte=timezone.now()).order_by("starts_at").first()
        return Card(edition, submission.body, "Submitted", _get_meeting_date("Next meeting", meeting), problems)
    return Card(edition, submission.body, "Decision recorded", None, problems)


def _get_meeting_date(label: str, meeting: Meeting | None) -> KeyDate | None:
    return KeyDate(label, timezone.localdate(meeting.starts_at)) if meeting else None


def _approved_card(edition: Edition) -> Card:
    if edition.state == EditionState.ADOPTED:
        if edition.effective_on:
            return Card(edition, IN_FORCE, "Approved", KeyDate("Takes effect", edition.effective_on))
        return Card(edition, IN_FORCE, "Approved, not yet in force", None, blockers.get_blockers(edition))
    dates = [
        KeyDate(label, day)
        for label, day in (("Review due", edition.review_due_on), ("End date", edition.period_ends))
        if day
    ]
    status = "Under review" if edition.under_review_since else ""
    return Card(edition, IN_FORCE, status, min(dates, key=lambda each: each.day, default=None))
