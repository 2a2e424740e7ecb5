"""Helpers that take a strategy through two boards using the real actions."""

from dataclasses import dataclass
from datetime import date

from django.contrib.auth import get_user_model
from django.core.files.base import ContentFile
from django.utils import timezone
from wagtail.documents import get_document_model
from wagtail.models import Page, Site

from cms.models import HomePage, StrategiesPage, StrategyPage
from governance.approvals.actions import submit as submit_actions
from governance.bodies.actions import appointments, registers, terms
from governance.core.ledger.actors import Command
from governance.decisions.actions import confirm
from governance.documents.actions import editions
from governance.meetings.actions import agenda, schedule, status
from governance.models import Body, Decision, Edition, LegalKind, Person, Post, Route, RouteStage, Submission
from governance.states import Outcome, SubmissionState
from tests.factories.governance import recent_start_time, record_decision, required_fields

BY = Command("tests")
LONG_AGO = date(2020, 1, 1)


@dataclass
class Boards:
    """Two boards on one approval route, and their officers."""

    board: Body
    wellbeing: Body
    route: Route
    lead: Person
    clerk: Person
    chair: Person


def boards(effective_after_days: int = 0) -> Boards:
    lead, clerk, chair = (_person(post) for post in ("lead", "clerk", "chair"))
    board, wellbeing = (_body(name, lead, clerk, chair) for name in ("SEND Board", "Health and Wellbeing Board"))
    route = registers.save_record(row=Route(name="Board, then Health and Wellbeing Board"), by=BY)
    for number, body in enumerate((board, wellbeing), start=1):
        registers.save_record(
            row=RouteStage(
                route=route,
                number=number,
                body=body,
                accepts=[Outcome.APPROVED],
                effective_after_days=effective_after_days,
            ),
            by=BY,
        )
    return Boards(board, wellbeing, route, lead, clerk, chair)


def _person(post: str) -> Person:
    user = get_user_model().objects.create_user(f"{post}@example.org")
    return registers.save_record(row=Person(name=f"Rowan {post.title()}", user=user), by=BY)


def _body(name: str, lead: Person, clerk: Person, chair: Person) -> Body:
    body = registers.save_record(row=Body(name=name, slug=name.lower().replace(" ", "-")), by=BY)
    terms.agree_terms(body=body, legal_kind=LegalKind.PARTNERSHIP, valid_from=LONG_AGO, by=BY)
    for person, post in ((lead, Post.LEAD_OFFICER), (clerk, Post.CLERK), (chair, Post.CHAIR)):
        appointments.appoint(person=person, body=body, post=post, valid_from=LONG_AGO, by=BY)
    return body


def strategies_page() -> StrategiesPage:
    """Return the parent page of governed pages, creating it and its site if needed."""
    existing = StrategiesPage.objects.first()
    if existing:
        return existing
    home = HomePage(title="Home", slug="our-home")
    Page.get_first_root_node().add_child(instance=home)
    Site.objects.update_or_create(is_default_site=True, defaults={"hostname": "127.0.0.1", "root_page": home})
    return home.add_child(instance=StrategiesPage(title="Strategies", slug="strategies"))


def document(name: str = "plan.txt", data: bytes = b"the plan as it was"):
    file = get_document_model()(title="The plan")
    file.file.save(name, ContentFile(data))
    return file


def body_of(words: str, attachment=None) -> list[tuple[str, object]]:
    blocks = [("heading", "What we will do"), ("paragraph", f"<p>{words}</p>")]
    return blocks + ([("attachment", attachment)] if attachment else [])


def draft(cast: Boards, words: str = "Every child is heard.", slug: str = "2026", attachment=None) -> Edition:
    """Create an edition whose page holds `words`, saved as a draft by the lead officer."""
    page = StrategyPage(title=f"Strategy {slug}", slug=f"strategy-{slug}", live=False)
    page.body = body_of(words, attachment)
    strategies_page().add_child(instance=page)
    page.save_revision(user=cast.lead.user)
    strategy = cast.board.documents.first() or editions.create_document(
        title="SEND Strategy", slug="send-strategy", kind="strategy", overseen_by=cast.board, by=BY
    )
    return editions.create_edition(document=strategy, slug=slug, title=f"Strategy {slug}", page=page, by=cast.lead)


def draft_titled(cast: Boards, title: str) -> Edition:
    """Create a draft for 2030 that has a title of its own."""
    return editions.amend_edition(edition=draft(cast, slug="2030"), title=title, period="2030", by=cast.lead)


def submit(cast: Boards, edition: Edition) -> Submission:
    submission = submit_actions.submit_edition(
        edition=edition, route=cast.route, by=cast.lead, engagement_reason="They meet next term."
    )
    edition.refresh_from_db()
    return submission


def decide(
    cast: Boards, edition: Edition, outcome: Outcome = Outcome.APPROVED, confirmed: bool = True, **fields
) -> Decision:
    """Hold a meeting on the edition's pending submission and record a decision."""
    submission = Submission.objects.get(passage__edition=edition, state=SubmissionState.PROPOSED)
    meeting = schedule.schedule_meeting(
        body=submission.body, starts_at=recent_start_time(), in_the_past=True, by=cast.clerk
    )
    item = agenda.list_item(meeting=meeting, submission=submission, by=cast.clerk)
    status.hold_meeting(meeting=meeting, by=cast.clerk)
    decision = record_decision(
        agenda_item=item,
        outcome=outcome,
        wording="Resolved: that the strategy be approved.",
        decided_on=timezone.localdate(meeting.starts_at),
        by=cast.clerk,
        **required_fields(outcome) | fields,
    )
    if confirmed:
        confirm.confirm_decision(decision=decision, by=cast.chair)
    edition.refresh_from_db()
    return decision


def adopt(cast: Boards, edition: Edition) -> Edition:
    """Take a draft through both boards."""
    submit(cast, edition)
    decide(cast, edition)
    decide(cast, edition)
    return edition


def page_of(edition: Edition) -> StrategyPage:
    """Reload the edition's page from the database."""
    return StrategyPage.objects.get(pk=edition.page_id)
