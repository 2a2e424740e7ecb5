"""Factories for boards, editions, meetings and decisions. They use the real actions, so rows are in the ledger."""

from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, field
from datetime import date, datetime, time, timedelta
from typing import TypeVar
from unittest import mock

from django.contrib.auth import get_user_model
from django.db import connection, models, transaction
from django.utils import timezone
from django.utils.text import slugify
from wagtail.models import Page

from cms.models import StrategyPage
from governance.approvals.actions import submit as submit_actions
from governance.bodies.actions import appointments, memberships, registers
from governance.bodies.actions import terms as terms_actions
from governance.core.ledger import actors
from governance.core.ledger.actors import Command
from governance.decisions.actions import confirm, delegated, duty_overrides
from governance.decisions.actions import record as record_actions
from governance.decisions.conditions.actions import discharge
from governance.documents.actions import editions
from governance.meetings.actions import agenda, attendance, schedule, status
from governance.meetings.exports.formatting import format_meeting
from governance.meetings.minutes import minutes_text
from governance.meetings.minutes.actions import minutes as minutes_actions
from governance.meetings.minutes.actions.notes import write_notes
from governance.meetings.minutes.exports import minutes as minutes_export
from governance.models import (
    AgendaItem,
    Attendance,
    Basis,
    Body,
    Condition,
    Decision,
    Document,
    Edition,
    LegalKind,
    Meeting,
    Membership,
    Minutes,
    Override,
    Person,
    Pin,
    Post,
    Route,
    RouteStage,
    Seat,
    Submission,
    Terms,
)
from governance.rules import exempt_information
from governance.rules.types import OPEN, Mandate, NewCondition, Privacy, Resolution
from governance.states import Outcome, SubmissionState
from signpost.exports.outline import Outline, PinnedText, as_text

Row = TypeVar("Row", bound=models.Model)
BY = Command("tests")
LONG_AGO = date(2020, 1, 1)
WORDING = "Resolved: that the strategy be approved."


@dataclass
class Board:
    """A body with its officers and members."""

    body: Body
    lead: Person
    clerk: Person
    chair: Person
    members: list[Membership] = field(default_factory=list)


def save_without_ledger(row: Row) -> Row:
    """Save a row with a declared actor but without validation or a ledger entry."""
    with transaction.atomic(), actors.declare_actor(actors.actor_reference(BY)):
        row.save()
    return row


@contextmanager
def clock(moment: datetime) -> Iterator[None]:
    """Freeze `timezone.now()` at `moment`."""
    with mock.patch.object(timezone, "now", return_value=moment):
        yield


def person(name: str, *, signs_in: bool = False) -> Person:
    email = f"{slugify(name)}@example.org"
    user = get_user_model().objects.create_user(email) if signs_in else None
    return registers.save_record(row=Person(name=name, user=user), by=BY)


def council_officer(post: Post) -> Person:
    """Create a person with an account and a council-wide post."""
    holder = person(post.label, signs_in=True)
    appointments.appoint(person=holder, body=None, post=post, valid_from=LONG_AGO, by=BY)
    return holder


def board(
    name: str = "SEND Board",
    *,
    kind: LegalKind = LegalKind.PARTNERSHIP,
    rule: dict | None = None,
    seats: Sequence[Seat] = (),
    official_record: Body.OfficialRecord = Body.OfficialRecord.HERE,
    **terms: object,
) -> Board:
    """Create a board with an optional quorum rule and one member per seat. `terms` sets other terms of reference."""
    body = registers.save_record(row=Body(name=name, slug=slugify(name), official_record=official_record), by=BY)
    terms_actions.agree_terms(
        body=body,
        legal_kind=kind,
        quorum_setting=Terms.Quorum.RULE if rule else Terms.Quorum.NONE,
        quorum_rule=rule,
        valid_from=LONG_AGO,
        by=BY,
        **terms,
    )
    posts = {
        post: person(f"{name} {post.label}", signs_in=True) for post in (Post.LEAD_OFFICER, Post.CLERK, Post.CHAIR)
    }
    for post, holder in posts.items():
        appointments.appoint(person=holder, body=body, post=post, valid_from=LONG_AGO, by=BY)
    return Board(
        body,
        lead=posts[Post.LEAD_OFFICER],
        clerk=posts[Post.CLERK],
        chair=posts[Post.CHAIR],
        members=[member(body, seat, f"{name} member {number}") for number, seat in enumerate(seats, start=1)],
    )


def member(body: Body, seat: Seat, name: str, *, voting: bool = True, valid_from: date = LONG_AGO) -> Membership:
    return memberships.seat_member(
        person=person(name),
        body=body,
        seat=seat,
        voting=voting,
        public_form=Membership.PublicForm.SEAT,
        valid_from=valid_from,
        by=BY,
    )


def cabinet(name: str = "Cabinet") -> Board:
    """Create an executive whose decisions can be called in until 4pm on the fifth working day."""
    return board(name, kind=LegalKind.EXECUTIVE, call_in_days=5, call_in_until=time(16), call_in_members=2)


def councillors(*names: str) -> list[Person]:
    """Create councillors who can sign a call-in."""
    council = registers.get_or_create_body(name="Council", by=BY)
    return [member(council, Seat.COUNCILLOR, name).person for name in names]


def route(
    *boards: Board,
    accepts: Sequence[Outcome] = (Outcome.APPROVED,),
    effective_after_days: int = 0,
    amending: RouteStage.Amending = RouteStage.Amending.CONCUR,
    named: str = "",
) -> Route:
    new_route = registers.save_record(
        row=Route(name=named or ", then ".join(board.body.name for board in boards)), by=BY
    )
    for number, stage_board in enumerate(boards, start=1):
        registers.save_record(
            row=RouteStage(
                route=new_route,
                number=number,
                body=stage_board.body,
                accepts=list(accepts),
                effective_after_days=effective_after_days,
                amending=amending,
            ),
            by=BY,
        )
    return new_route


def draft(
    overseer: Board,
    text: str = "Every child is heard.",
    *,
    slug: str = "2026",
    author: Person | None = None,
    titled: str = "",
) -> Edition:
    """Create a draft edition with its page, written by `author` (by default the lead officer).

    The first call also creates the document. `titled` sets the title of all three.
    """
    page = StrategyPage(title=titled or f"Strategy {slug}", slug=f"strategy-{slug}", live=False, summary=text)
    page.body = [("heading", "What we will do"), ("paragraph", f"<p>{text}</p>")]
    Page.get_first_root_node().add_child(instance=page)
    page.save_revision(user=(author or overseer.lead).user)
    document = Document.objects.first() or editions.create_document(
        title=titled or "SEND Strategy",
        slug="send-strategy",
        kind=Document.Kind.STRATEGY,
        overseen_by=overseer.body,
        by=BY,
    )
    return editions.create_edition(document=document, slug=slug, title=page.title, page=page, by=overseer.lead)


def write(edition: Edition, text: str, *, author: Person) -> None:
    """Save a new draft revision of the edition's page."""
    page = Page.objects.get(pk=edition.page_id).specific
    page.summary = text
    page.save_revision(user=author.user)


def submit(edition: Edition, along: Route, overseer: Board) -> Submission:
    return submit_actions.submit_edition(edition=edition, route=along, by=overseer.lead)


def pending_submission(edition: Edition) -> Submission:
    """Return the edition's submission that awaits a meeting."""
    return Submission.objects.get(passage__edition=edition, state=SubmissionState.PROPOSED)


def recent_start_time() -> datetime:
    """Return a start time earlier today: about 9am, or an hour ago if that is earlier (less just after midnight).

    Each call returns a slightly later time, because a body cannot have two meetings at once.
    """
    now = timezone.localtime()
    midnight = now.replace(hour=0, minute=0, second=0, microsecond=0)
    since = now - midnight
    return min(midnight + timedelta(hours=9) + since / 1440, now - min(timedelta(hours=1), since / 2))


def item(before: Board, submission: Submission | None = None, *, held: bool = True, days_ago: int = 0) -> AgendaItem:
    """Create an agenda item at a meeting that started `days_ago` days ago."""
    meeting = schedule.schedule_meeting(
        body=before.body,
        starts_at=recent_start_time() - timedelta(days=days_ago),
        in_the_past=True,
        by=before.clerk,
    )
    listed = agenda.list_item(meeting=meeting, title="The strategy", submission=submission, by=before.clerk)
    if held:
        status.hold_meeting(meeting=meeting, by=before.clerk)
    return AgendaItem.objects.get(pk=listed.pk)


def attend(
    agenda_item: AgendaItem,
    clerk: Person,
    *members: Membership,
    mode: Attendance.Mode = Attendance.Mode.IN_ROOM,
    arrived_at: time | None = None,
    left_at: time | None = None,
) -> None:
    for membership in members:
        attendance.record_attendance(
            meeting=agenda_item.meeting,
            membership=membership,
            state=Attendance.State.PRESENT,
            mode=mode,
            arrived_at=arrived_at,
            left_at=left_at,
            by=clerk,
        )


def record_decision(
    *,
    agenda_item: AgendaItem,
    by: Person,
    submission: Submission | None = None,
    replaces: Decision | None = None,
    **resolved: object,
) -> Decision:
    """Record a decision, passing `resolved` to `Resolution`."""
    return record_actions.record_decision(
        agenda_item=agenda_item, by=by, submission=submission, replaces=replaces, resolution=Resolution(**resolved)
    )


def recording_errors(
    *, agenda_item: AgendaItem, by: Person, replaces: Decision | None = None, **resolved: object
) -> list[str]:
    """Return the errors that stop `by` recording a decision, optionally with the `resolved` values."""
    defaults = {
        "outcome": Outcome.APPROVED,
        "wording": WORDING,
        "decided_on": timezone.localdate(agenda_item.meeting.starts_at),
    }
    resolution = Resolution(**defaults | resolved) if resolved else None
    return record_actions.validate_decision(agenda_item=agenda_item, by=by, replaces=replaces, resolution=resolution)


def decide_between_meetings(
    *,
    body: Body,
    by: Person,
    basis: Basis,
    decided_by: Person | None = None,
    authorised_by: Decision | None = None,
    clause: str = "",
    title: str = "",
    submission: Submission | None = None,
    privacy: Privacy = OPEN,
    replaces: Decision | None = None,
    **resolved: object,
) -> Decision:
    """Record a decision made between meetings."""
    return delegated.decide_outside_a_meeting(
        body=body,
        mandate=Mandate(basis=basis, decided_by=decided_by, authorised_by=authorised_by, clause=clause),
        resolution=Resolution(**resolved),
        by=by,
        title=title,
        submission=submission,
        privacy=privacy,
        replaces=replaces,
    )


def record_text_correction(*, decision: Decision, amended: Pin, **details: object) -> Decision:
    """Store a clerical correction to an approved text as a decision, as earlier releases did."""
    return decide_between_meetings(
        body=decision.body,
        basis=Basis.DELEGATED,
        authorised_by=decision,
        title=f"Correction of {amended.title}",
        outcome=Outcome.APPROVED,
        alternatives="None: this corrects a clerical error.",
        concerns=decision,
        amended=amended,
        **details,
    )


def override(
    agenda_item: AgendaItem,
    person: Person,
    duty: Override.Duty,
    *,
    asked_by: Person,
    by: Person,
    reason: str = "One clerk.",
) -> Override:
    """Request and approve an exception to separation of duties."""
    proposal = duty_overrides.propose_override(
        agenda_item=agenda_item, person=person, duty=duty, reason=reason, by=asked_by
    )
    return duty_overrides.agree_override(agenda_item=agenda_item, proposal=proposal, by=by)


def record(before: Board, agenda_item: AgendaItem, outcome: Outcome = Outcome.APPROVED, **changed: object) -> Decision:
    """Record a decision as the clerk. `changed` overrides the defaults."""
    defaults = {
        "agenda_item": agenda_item,
        "outcome": outcome,
        "wording": WORDING,
        "decided_on": timezone.localdate(agenda_item.meeting.starts_at),
        "by": before.clerk,
        **required_fields(outcome),
    }
    if exempt_information.is_private(AgendaItem.objects.get(pk=agenda_item.pk)):
        defaults["public_wording"] = "It was agreed."
    return record_decision(**defaults | changed)


def required_fields(outcome: Outcome) -> dict[str, object]:
    """Return the extra resolution fields that the outcome requires."""
    match outcome:
        case Outcome.APPROVED_WITH_CONDITIONS:
            return {"conditions": [condition()]}
        case Outcome.REFERRED_BACK | Outcome.WITHDRAWN:
            return {"reasons": "The figures are of last year. Bring this year’s."}
    return {}


def condition(**changed: object) -> NewCondition:
    defaults = {
        "text": "That the finance officer agrees to the costs.",
        "owner_title": "Director of Education",
        "due_on": timezone.localdate() + timedelta(days=30),
    }
    return NewCondition(**defaults | changed)


def record_discharge(before: Board, owed: Condition) -> Decision:
    """Record the chair's discharge of a condition between meetings, without confirming it."""
    return discharge.discharge_condition(
        condition=owed,
        wording="The condition is met.",
        decided_on=timezone.localdate(),
        evidence="They wrote on 3 March.",
        decided_by=before.chair,
        by=before.clerk,
    )


def minutes(before: Board, meeting: Meeting, text: str) -> Minutes:
    """Write and publish draft minutes."""
    written = minutes_actions.write_minutes(meeting=meeting, text=text, by=before.clerk)
    return minutes_actions.publish_minutes(minutes=written, by=before.clerk)


def draft_minutes(before: Board, meeting: Meeting, closing: str = "") -> Minutes:
    """Save draft minutes as the clerk's screen does, with `closing` as the last note."""
    return write_notes(meeting=meeting, notes={minutes_text.CLOSING: f"<p>{closing}</p>"}, by=before.clerk)


def generate_plain_minutes(meeting: Meeting) -> str:
    return as_text(Outline("Minutes", format_meeting(meeting), tuple(minutes_export.generate_plain_parts(meeting))))


def plain_draft_minutes(before: Board, meeting: Meeting, closing: str = "") -> Minutes:
    """Save draft minutes as plain text, as sites hold them from before version 4."""
    text = f"{generate_plain_minutes(meeting)}\n{closing}"
    return minutes_actions.write_minutes(meeting=meeting, text=text, by=before.clerk)


MINUTES_WRITERS = (draft_minutes, plain_draft_minutes)


def read_minutes(meeting: Meeting) -> str:
    """Return the printed minutes as text. `as_text()` alone would leave out notes and approved sections."""
    lines = []
    for part in minutes_export.minutes(meeting, with_checkpoint=False).printed_parts:
        if isinstance(part, PinnedText):
            lines += minutes_text.list_lines(part.html)
        else:
            lines.append(as_text(Outline("", "", (part,))))
    return "\n".join(lines)


def settle(before: Board, decision: Decision) -> Decision:
    """Confirm a decision as the chair."""
    confirm.confirm_decision(decision=decision, by=before.chair)
    return Decision.records.get(pk=decision.pk)


def decide(before: Board, edition: Edition, outcome: Outcome = Outcome.APPROVED, **changed: object) -> Decision:
    """Hold a meeting on the edition's pending submission, then record and confirm a decision."""
    decision = settle(before, record(before, item(before, pending_submission(edition)), outcome, **changed))
    edition.refresh_from_db()
    return decision


def adopted(*boards: Board, slug: str = "2026", text: str = "Every child is heard.", after_days: int = 0) -> Edition:
    """Create an edition that every board has approved."""
    edition = draft(boards[0], text, slug=slug)
    along = Route.objects.first() or route(*boards, effective_after_days=after_days)
    submit(edition, along, boards[0])
    for each in boards:
        decide(each, edition)
    return edition


def drop_triggers(table: str) -> list[str]:
    """Drop a table's triggers and return their names. `triggers.install()` restores them."""
    with connection.cursor() as cursor:
        if connection.vendor == "postgresql":
            cursor.execute("SELECT tgname FROM pg_trigger WHERE tgrelid = %s::regclass AND NOT tgisinternal", [table])
        else:
            cursor.execute("SELECT name FROM sqlite_master WHERE type = 'trigger' AND tbl_name = %s", [table])
        names = [name for (name,) in cursor.fetchall()]
        for name in names:
            cursor.execute(f'DROP TRIGGER "{name}"' + (f' ON "{table}"' if connection.vendor == "postgresql" else ""))
    return names
