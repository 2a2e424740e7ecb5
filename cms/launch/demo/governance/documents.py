"""Demo documents, and the meetings and decisions that approve them.

Data dated up to March 2025 comes from the council's public paper of 13 March 2025 and cites it. The rest is invented
and marked as such. Later dates are relative to the load date.
"""

from collections.abc import Sequence
from dataclasses import replace
from datetime import date, time, timedelta
from typing import Any

from django.utils import timezone

from cms.launch.demo.dates import as_of, weekday
from cms.launch.demo.governance import annual_plans, coproduction, draft_strategy, indicators, texts
from cms.launch.demo.governance.actions import add_reported_meeting
from cms.launch.demo.governance.boards import COUNCIL, add_joiner_and_leaver, create_bodies, create_people
from cms.launch.demo.governance.steps import (
    COMMAND,
    INVENTED,
    LONDON,
    get_person,
    moment,
    schedule_meeting,
)
from cms.launch.demo.governance.texts import Text, read_text
from cms.launch.demo.images import illustration, image_block
from cms.models import ActionPlanPage, StrategiesPage, StrategyPage
from governance.approvals.actions import adopt, default_route, historic, submit
from governance.approvals.prior_approvals.actions import accept_document, add_document
from governance.bodies.actions import registers
from governance.core.files.actions import store_file
from governance.decisions.actions import confirm, record
from governance.documents.actions import editions, implications
from governance.documents.implications import HEALTH_INEQUALITIES
from governance.documents.pages import GovernedPage
from governance.meetings.actions import agenda, attendance, papers, status
from governance.meetings.draft_papers import actions as draft_papers
from governance.models import (
    AgendaItem,
    Attendance,
    Body,
    Condition,
    Document,
    Edition,
    Indicator,
    Person,
    PlanYear,
    Route,
    Seat,
    Submission,
)
from governance.plan.actions import years
from governance.plan.outturn.actions import publish_outturn
from governance.rules.types import NewCondition, Resolution
from governance.states import Outcome
from signpost.dates import AcademicYear
from signpost.exports import to_docx
from signpost.exports.formats import FORMATS
from signpost.exports.letterhead import Letterhead
from signpost.exports.outline import Outline, Paragraph

PAPER = "Briefing note to the Education and Children’s Services Scrutiny Board (2), 13 March 2025"
PLAN_ROUTE = "Board, then Health and Wellbeing Board"
PARTNERS = ("forum", "youth", "health")
LATE_PAPERS = "The young people’s forum needed more time to comment, and the chair agreed to wait."


def load(today: date) -> None:
    """Load the governance data, from the March 2025 workshop to a meeting three weeks from now."""
    create_people()
    indicators.assign_owners()
    bodies = create_bodies()
    add_joiner_and_leaver(bodies["scrutiny"], today)
    documents = _create_documents(bodies)
    _create_plan_route(bodies)
    assumed = default_route.create_default_route(
        workshop_body=bodies["workshop"],
        partnership_board=bodies["board"],
        health_board=bodies["health"],
        by=COMMAND,
    )
    _load_historic_records(bodies, documents)
    _load_annual_plans(documents["action-plan"], today)
    _load_interim_strategy(documents["strategy"], today)
    _load_draft_strategy(bodies, documents, assumed, today)


def _create_documents(bodies: dict[str, Body]) -> dict[str, Document]:
    definitions = {
        "strategy": (
            "SEND and Alternative Provision strategy",
            Document.Kind.STRATEGY,
            "What the council, the NHS, schools and families want to change for children and young people with SEND.",
            36,
        ),
        "jsna": (
            "SEND Joint Strategic Needs Assessment (JSNA)",
            Document.Kind.JSNA,
            "The facts: how many children and young people have which needs, and how that is changing.",
            24,
        ),
        "sef": (
            "SEND self-evaluation (SEF)",
            Document.Kind.SEF,
            "Where the partnership says honestly what works and what does not. Looked at again every year.",
            12,
        ),
        "action-plan": (
            "SEND and Alternative Provision action plan",
            Document.Kind.ACTION_PLAN,
            "Our actions for each school year, priority by priority.",
            12,
        ),
    }
    return {
        slug: editions.create_document(
            title=title,
            slug=slug,
            kind=kind,
            overseen_by=bodies["board"],
            summary=summary,
            review_months=months,
            by=COMMAND,
        )
        for slug, (title, kind, summary, months) in definitions.items()
    }


def _create_plan_route(bodies: dict[str, Body]) -> None:
    accepts = [Outcome.APPROVED, Outcome.APPROVED_WITH_CONDITIONS, Outcome.ENDORSED]
    stages = [{"body": bodies[body], "accepts": accepts} for body in ("board", "health")]
    registers.create_route(name=PLAN_ROUTE, stages=stages, by=COMMAND)


def _load_historic_records(bodies: dict[str, Body], documents: dict[str, Document]) -> None:
    """Load only the facts that the briefing note states."""
    _add_earlier_document(
        documents["strategy"],
        "SEND Strategy 2019 to 2022: lifting the cloud of limitation",
        "The current SEND and AP strategy is under review (paragraph 5.1).",
        period="2019 to 2022",
        period_ends=date(2022, 12, 31),
    )
    _add_earlier_document(
        documents["jsna"], "SEND and AP Joint Strategic Needs Assessment 2024", texts.JSNA_EXCERPT, period="2024"
    )
    evaluation = _add_earlier_document(
        documents["sef"], "Revised SEND and AP Self Evaluation Framework", texts.SEF_EXCERPT, period="2024"
    )
    for body, date_stated in (("board", "June 2024"), ("health", "")):
        historic.record_imported_decision(
            edition=evaluation,
            body=bodies[body],
            outcome=Outcome.APPROVED,
            date_stated=date_stated,
            wording=texts.SEF_APPROVAL,
            source=PAPER,
            by=COMMAND,
        )
    plan_2024 = _add_earlier_document(
        documents["action-plan"],
        "Local area SEND and AP action plan for the academic year 2024/25",
        texts.PLAN_EXCERPT,
        period="2024/25",
        period_starts=date(2024, 9, 1),
        period_ends=date(2025, 8, 31),
    )
    annual_plans.load_2024(plan_2024)
    scrutiny = add_reported_meeting(
        body=bodies["scrutiny"], starts_at=moment(date(2025, 3, 13)), source=PAPER, by=get_person("clerk")
    )
    agenda.list_item(
        meeting=scrutiny,
        title="SEND and Alternative Provision Strategy Refresh",
        recommendation=texts.SCRUTINY_RECOMMENDATION,
        by=get_person("clerk"),
    )


def _add_earlier_document(document: Document, title: str, excerpt: str, **details: Any) -> Edition:
    """Add a real document as already in force. Its file is invented, and says so in its name and text."""
    lead = get_person("lead")
    notice = Paragraph("This file is a placeholder. It is not the council’s document.")
    data = to_docx.render(Outline(title, INVENTED, (notice,)), Letterhead(COUNCIL, INVENTED))
    file = store_file(name=f"{INVENTED} ({document.slug}).docx", data=data, by=lead)
    approval = add_document(document=document, title=title, file=file, by=lead, **details)
    accept_document(approval=approval, source=PAPER, excerpt=excerpt, by=get_person("clerk"))
    return Edition.objects.get(prior_approvals=approval)


def _load_annual_plans(document: Document, today: date) -> None:
    """Follow the briefing note's plan with invented ones for last year and this year."""
    lead = get_person("lead")
    this_year = AcademicYear.containing(today)
    previous = PlanYear.objects.get(edition__document=document)
    if previous.start_year < this_year.before.begins:
        first = date(this_year.before.begins, 6, 20)
        with as_of(moment(first - timedelta(weeks=3))):
            last = _start_annual_plan(previous, this_year.before, lead)
            annual_plans.draft_last_year(last, lead)
        approve_edition(last.edition, first)
        _close_year(previous, last, lead, first)
        annual_plans.report_past_year(last, "last")
        previous = last

    first = today - timedelta(weeks=14)
    with as_of(moment(first - timedelta(weeks=3))):
        current = _start_annual_plan(previous, this_year, lead)
        annual_plans.draft_current_year(current, today)
    approve_edition(current.edition, first)
    annual_plans.finish_summer_action(previous)
    _close_year(previous, current, lead, first)
    annual_plans.report_current_year(current.edition, today)


def _start_annual_plan(previous: PlanYear, year: AcademicYear, lead: Person) -> PlanYear:
    edition = _create_draft(
        previous.edition.document,
        ActionPlanPage,
        read_text("annual_plan"),
        slug=year.slug,
        title=f"SEND and AP action plan {year}",
        period=str(year),
        period_ends=year.last,
    )
    return years.create_year(edition=edition, start_year=year.begins, follows=previous, by=lead)


def _close_year(old: PlanYear, new: PlanYear, lead: Person, first: date) -> None:
    """Close the old plan once the new one, whose `first` meeting is given, is in force."""
    closed_on = max(new.starts_on, first + timedelta(weeks=4))
    with as_of(moment(closed_on, hour=0)):
        publish_outturn(year=old, by=lead)


def _load_interim_strategy(document: Document, today: date) -> None:
    """Put an invented strategy in force, because the briefing note gives only the title of the real one."""
    first = today - timedelta(weeks=36)
    ends_on = date(today.year + 1, 12, 31)
    with as_of(moment(first - timedelta(weeks=3))):
        edition = _create_draft(
            document,
            StrategyPage,
            _designed_strategy(),
            slug="interim",
            title="Interim SEND Strategy",
            period=f"{first.year} to {ends_on.year}",
            period_ends=ends_on,
            predecessor=document.editions.get(slug="2019-to-2022"),
        )
        coproduction.log_interim_feedback(edition, get_person("lead"), first - timedelta(weeks=6))
    reason = (
        "It keeps the priorities that families helped to choose. Every group will be asked about the next strategy."
    )
    approve_edition(edition, first, engagement_reason=reason)


def _designed_strategy() -> Text:
    """Return the strategy in force with its cover, its foreword's portrait, a picture and a chart."""
    text = read_text("interim_strategy")
    body = text.body
    foreword = next(block for block in body if block["type"] == "foreword")
    foreword["value"]["portrait"] = illustration("portrait").pk
    weekends = body.index({"type": "heading", "value": "At weekends and in the holidays"})
    body.insert(weekends + 1, image_block("swimming"))
    adulthood = body.index({"type": "heading", "value": "Becoming an adult"})
    indicator = Indicator.objects.get(slug="supported-internships")
    body.insert(adulthood + 2, {"type": "indicator_chart", "value": {"indicator": str(indicator.pk)}})
    picture = illustration("park")
    cover = [{"type": "picture", "value": {"image": picture.pk, "alt": picture.description}}]
    for logo in map(illustration, PARTNERS):
        cover.append({"type": "logo", "value": {"image": logo.pk, "name": logo.description}})
    return replace(text, cover=cover)


def approve_edition(edition: Edition, first: date, engagement_reason: str = "") -> None:
    """Submit an edition three weeks before its `first` meeting, have both boards approve it and put it in force."""
    with as_of(moment(first - timedelta(weeks=3))):
        route = Route.objects.get(name=PLAN_ROUTE)
        submit.submit_edition(edition=edition, route=route, engagement_reason=engagement_reason, by=get_person("lead"))
    for chair, day in (("chair", first), ("hwb-chair", first + timedelta(weeks=3))):
        submission = edition.passages.get().submissions.latest("stage")
        item = _schedule_submission(submission, day, f"Approval of the {edition.title}")
        _decide(item, get_person(chair), wording=f"That the {edition.title} be approved.", late_member=True)
    edition.refresh_from_db()
    assert edition.effective_on is not None
    with as_of(moment(edition.effective_on, hour=0)):
        adopt.bring_due_into_force(by=COMMAND)


def _illustrated_strategy() -> Text:
    """Return the draft strategy with an image in its first section and a chart after its priorities."""
    text = read_text("draft_strategy")
    body = text.body
    indicator = Indicator.objects.get(slug="supported-internships")
    after_priorities = [block["type"] for block in body].index("priorities") + 1
    body.insert(after_priorities, {"type": "indicator_chart", "value": {"indicator": str(indicator.pk)}})
    body.insert(2, image_block("meeting", "Families and professionals worked on the priorities together."))
    return text


def _load_draft_strategy(bodies: dict[str, Body], documents: dict[str, Document], route: Route, today: date) -> None:
    """Load the new strategy: a workshop in March 2025, an approval six weeks ago and a board in three weeks."""
    lead = get_person("lead")
    clerk = get_person("clerk")
    with as_of(moment(today - timedelta(weeks=9))):
        edition = _create_draft(
            documents["strategy"],
            StrategyPage,
            _illustrated_strategy(),
            slug="refresh",
            title="Draft SEND and AP Strategy",
            title_stated=False,
            predecessor=documents["strategy"].editions.get(slug="interim"),
        )
        workshop = add_reported_meeting(
            body=bodies["workshop"], starts_at=moment(date(2025, 3, 11)), source=PAPER, by=clerk
        )
        agenda.list_item(
            meeting=workshop,
            title="Shared priorities for the new SEND and AP strategy",
            purpose=AgendaItem.Purpose.DISCUSS,
            edition=edition,
            by=clerk,
        )
        draft_strategy.hold_workshop(edition, lead)
        coproduction.log_engagements(edition, lead, timezone.localdate())
        _add_papers(edition, lead)
        submission = submit.submit_edition(
            edition=edition, route=route, by=lead, engagement_reason=coproduction.GAP_REASON
        )
    item = _schedule_submission(submission, today - timedelta(weeks=6), edition.title, late_reason=LATE_PAPERS)
    _decide(
        item,
        get_person("chair"),
        wording="That the draft SEND and AP Strategy be approved and sent to the Health and Wellbeing Board.",
        interest=True,
        conditions=[
            NewCondition(
                text="The costs are agreed with the Head of Finance.",
                owner=get_person("chair"),
                owner_title="Chair of the Board",
                due_on=today - timedelta(weeks=3),
                discharging=Condition.Discharging.CHAIR,
            ),
            NewCondition(
                text="An easy-read version is ready before the Health and Wellbeing Board meets.",
                owner_title="Head of SEND",
                due_on=today - timedelta(weeks=1),
                discharging=Condition.Discharging.CHAIR,
            ),
            NewCondition(
                text="The strategy says how families will hear about progress.",
                owner_title="Head of SEND",
                due_on=today - timedelta(weeks=4),
                discharging=Condition.Discharging.CHAIR,
                changes_text=True,
            ),
        ],
    )
    draft_strategy.make_requested_change(edition, moment(weekday(today - timedelta(weeks=5))))
    submission = edition.passages.get().submissions.latest("stage")
    _schedule_submission(submission, today + timedelta(weeks=3), edition.title, is_held=False)


def _create_draft(
    document: Document, page_type: type[GovernedPage], text: Text, *, slug: str, title: str, **edition_fields: Any
) -> Edition:
    """Create an edition and its page, written by the lead officer."""
    author = get_person("lead")
    page = page_type(
        title=title,
        slug=f"{document.slug}-{slug}",
        summary=text.summary,
        cover=text.cover,
        body=text.body,
        live=False,
        owner=author.user,
    )
    StrategiesPage.objects.get().add_child(instance=page)
    page.save_revision(user=author.user)
    edition = editions.create_edition(
        document=document,
        slug=slug,
        title=title,
        page=page,
        provenance=Edition.Provenance.INVENTED,
        source=INVENTED,
        by=COMMAND,
        **edition_fields,
    )
    record_health_inequalities(edition, author)
    return edition


def record_health_inequalities(edition: Edition, lead: Person) -> None:
    """Add the statement that both boards require in their papers."""
    implications.record_implication(
        edition=edition,
        kind=edition.document.overseen_by.implication_types.get(name=HEALTH_INEQUALITIES),
        text="It aims to improve life outcomes for children and young people with additional needs, starting with the "
        "areas where families wait longest for help.",
        signed_off_by_post="Director of Public Health",
        signed_off_on=timezone.localdate(),
        by=lead,
    )


def _schedule_submission(
    submission: Submission, day: date, title: str, *, is_held: bool = True, late_reason: str = ""
) -> AgendaItem:
    """Schedule a meeting with two standing items and the submission, and return the submission's agenda item.

    The papers of a held meeting are published on time, unless there is a `late_reason`.
    """
    clerk = get_person("clerk")
    day = weekday(day)
    days_before = 4 if late_reason else 16
    prepared_at = moment(day - timedelta(days=days_before)) if is_held else timezone.now()
    with as_of(prepared_at):
        meeting = schedule_meeting(submission.body, moment(day))
        for usual in ("Apologies and declarations of interest", "Minutes of the last meeting and matters arising"):
            agenda.list_item(meeting=meeting, title=usual, by=clerk)
        item = agenda.list_item(
            meeting=meeting,
            submission=submission,
            title=title,
            recommendation="That the Board approve the text as put before it.",
            by=clerk,
        )
        if is_held:
            papers.publish_papers(meeting=meeting, short_notice_reason=late_reason, by=clerk)
    return item


def _decide(
    item: AgendaItem,
    chair: Person,
    *,
    wording: str,
    late_member: bool = False,
    interest: bool = False,
    conditions: Sequence[NewCondition] = (),
) -> None:
    """Hold the meeting, record attendance, then record and confirm the item's decision."""
    clerk = get_person("clerk")
    with as_of(item.meeting.starts_at + timedelta(hours=3)):
        status.hold_meeting(meeting=item.meeting, by=clerk)
        item.refresh_from_db()
        members = list(item.meeting.body.memberships.order_by("pk"))
        for number, member in enumerate(members):
            attendance.record_attendance(
                meeting=item.meeting,
                membership=member,
                state=Attendance.State.APOLOGIES if number in {4, 9} else Attendance.State.PRESENT,
                arrived_at=time(14, 25) if late_member and number == 2 else None,
                by=clerk,
            )
        attendance.record_item_time(agenda_item=item, taken_at=time(14, 40), by=clerk)
        if interest:
            voluntary = next(member for member in members if member.seat == Seat.VOLUNTARY)
            attendance.declare_interest(
                agenda_item=item, membership=voluntary, nature="Works for a charity named in the draft.", by=clerk
            )
        decision = record.record_decision(
            agenda_item=item,
            resolution=Resolution(
                outcome=Outcome.APPROVED_WITH_CONDITIONS if conditions else Outcome.APPROVED,
                wording=wording,
                conditions=conditions,
                reasons="It answers what families and schools asked for, and its cost is within the agreed budget.",
                alternatives="To keep the present text for another year. "
                "Not chosen, since it no longer matches what children need.",
                minute_number=f"{item.number}.1",
                shortfall_reason=item.meeting.short_notice_reason,
                decided_on=item.meeting.starts_at.astimezone(LONDON).date(),
            ),
            by=clerk,
        )
        confirm.confirm_decision(decision=decision, by=chair)


def _add_papers(edition: Edition, lead: Person) -> None:
    draft_papers.save_cover_note(
        edition=edition,
        background="This draft will replace the interim strategy. It builds on the partnership workshop’s priorities.",
        contact="SEND strategy lead, send.strategy@example.org",
        by=lead,
    )
    data = FORMATS["docx"].render(texts.EQUALITY_ASSESSMENT, Letterhead(""))
    file = store_file(name="equality-impact-assessment.docx", data=data, by=lead)
    draft_papers.add_appendix(edition=edition, title=texts.EQUALITY_ASSESSMENT.title, file=file, by=lead)
