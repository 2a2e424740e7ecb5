"""The tracker, a document's page, and the home page's link."""

from datetime import timedelta
from io import BytesIO

import pytest
from bs4 import BeautifulSoup
from django.urls import reverse
from django.utils import timezone
from openpyxl import load_workbook

from cms.launch.demo.dates import as_of
from governance.approvals.actions import default_route, submit
from governance.approvals.workshops import actions as workshop_actions
from governance.bodies.actions import registers
from governance.core.redaction.actions import withhold
from governance.documents.actions import editions, reviews
from governance.meetings.actions import agenda, schedule
from governance.models import Access, Body, Post, Withholding
from governance.overview.next_steps.jobs import Job
from governance.rules.types import Privacy
from governance.states import Outcome
from governance.ui import site
from signpost.dates import format_date
from signpost.exports.to_xlsx import HEADING_ROW
from tests import accounts
from tests.factories import governance as making
from tests.governance.support import approval_rounds, officers, plans
from tests.governance.support.next_steps import get_step

pytestmark = pytest.mark.django_db

URL = "/admin/governance/editions/"


@pytest.fixture(scope="module")
def module_data(two_boards):
    return two_boards


@pytest.fixture
def edition(cast):
    return approval_rounds.draft(cast)


@pytest.fixture
def chair(cast):
    return officers.signed_in(cast.chair)


def get_rows(client, **query):
    return client.get(URL, query).context["rows"]


def get_sheet(client, **query):
    response = client.get(URL, {"export": "xlsx", **query})
    return list(load_workbook(BytesIO(response.content)).active.values)


def add_document(title, body):
    return editions.create_document(title=title, slug="other", kind="strategy", overseen_by=body, by=approval_rounds.BY)


def test_a_draft_goes_to_its_workshop_and_then_to_the_first_board(cast, edition, chair):
    today = timezone.localdate()
    body = registers.save_record(row=Body(name="Strategy workshop", slug="workshop"), by=approval_rounds.BY)
    default_route.create_default_route(
        workshop_body=body, partnership_board=cast.board, health_board=cast.wellbeing, by=approval_rounds.BY
    )
    workshop_actions.plan_workshop(edition=edition, held_on=today, by=cast.lead)
    (row,) = get_rows(chair)
    assert (row.stage, row.position) == ("Strategy workshop", "Stage 1 of 4")
    assert (row.meeting.board, row.meeting.day) == (body.name, today)

    due = today + timedelta(weeks=8)
    workshop_actions.complete_workshop(
        edition=edition, held_on=today, draft_due_on=due, organisations="NHS", shared_priorities="Waits", by=cast.lead
    )
    (row,) = get_rows(chair)
    assert (row.meeting.board, row.meeting.day) == (cast.board.name, None)


def test_a_row_says_who_has_a_draft_and_whether_it_is_on_the_next_agenda(cast, edition, chair):
    submission = approval_rounds.submit(cast, edition)
    meeting = schedule.schedule_meeting(body=cast.board, starts_at=timezone.now() + timedelta(weeks=3), by=cast.clerk)
    day = timezone.localdate(meeting.starts_at)
    step = get_step(edition)
    shown = officers.words(chair.get(URL))
    assert (
        f"Stage 1 of 3 SEND Board {step.waits_for} {cast.clerk.name} {step.title} {day.day} {day:%b %Y} not on agenda"
        in shown
    )

    agenda.list_item(meeting=meeting, submission=submission, by=cast.clerk)

    (row,) = get_rows(chair)
    assert (row.meeting.day, row.meeting.is_booked) == (day, True)


def test_a_decision_that_awaits_sign_off_goes_to_the_following_board(cast, edition, chair):
    approval_rounds.submit(cast, edition)
    approval_rounds.decide(cast, edition, confirmed=False)

    (row,) = get_rows(chair)
    assert (row.stage, row.meeting.board) == ("SEND Board", cast.wellbeing.name)


def test_a_draft_that_is_referred_back_returns_to_drafting(cast, edition, chair):
    approval_rounds.submit(cast, edition)
    approval_rounds.decide(cast, edition, Outcome.REFERRED_BACK)

    (row,) = get_rows(chair)
    assert (row.stage, row.meeting.board) == ("Drafting", cast.board.name)


def test_late_work_comes_first_and_is_marked_in_words(cast, edition):
    add_document("A plan with no draft", cast.board)
    approval_rounds.adopt(cast, edition)
    reviews.set_review(edition=edition, review_by=timezone.localdate(), by=cast.lead)
    edition.refresh_from_db()

    with making.clock(timezone.now() + timedelta(days=5)):
        days = get_step(edition).get_days_late(timezone.localdate())
        response = officers.signed_in(cast.chair).get(URL)

    assert days >= 5
    assert [row.title for row in response.context["rows"]] == ["Strategy 2026", "A plan with no draft"]
    assert "1 thing is late" in officers.words(response)
    assert f"{days} days" in officers.words(response)


def test_a_step_with_no_due_date_says_how_long_it_has_waited(cast, edition):
    approval_rounds.submit(cast, edition)

    with making.clock(timezone.now() + timedelta(days=40)):
        days = (timezone.localdate() - get_step(edition).since).days
        shown = officers.words(officers.signed_in(cast.chair).get(URL))

    assert f"Waiting {days} days" in shown


def test_a_document_has_one_row_and_its_page_has_every_edition(cast, edition, chair):
    approval_rounds.adopt(cast, edition)
    review_by = timezone.localdate() + timedelta(days=400)
    reviews.set_review(edition=edition, review_by=review_by, by=cast.lead)
    approval_rounds.draft(cast, slug="2027")

    (row,) = get_rows(chair)

    assert (row.title, row.review_date, row.edition_count) == ("Strategy 2027", review_by, 2)
    assert "Strategy 2027 Drafting Strategy 2026 In force" in officers.words(chair.get(row.document_url))


def test_a_board_sees_what_it_oversees_and_what_is_on_its_way_there(cast, edition, chair):
    add_document("Travel plan", cast.board)

    assert len(get_rows(chair, board=cast.board.pk)) == 2
    assert [row.title for row in get_rows(chair, board=cast.wellbeing.pk)] == ["Strategy 2026"]
    printed = f"Health and Wellbeing Board, {format_date(timezone.localdate())}"
    assert printed in chair.get(URL, {"board": cast.wellbeing.pk}).text


@pytest.mark.everyday
def test_an_unknown_board_is_an_error_and_is_not_exported(edition, chair):
    response = chair.get(URL, {"board": "x", "export": "xlsx"})

    assert response.context["form"].has_error("board", "invalid_choice")
    assert edition.title in response.text


def test_the_export_has_the_same_columns_and_filter(cast, edition, chair):
    add_document("Travel plan", cast.board)
    approval_rounds.submit(cast, edition)
    on_screen = BeautifulSoup(chair.get(URL).content, "html.parser").select(".tracker-table thead th")

    headings, row = get_sheet(chair, board=cast.wellbeing.pk)[HEADING_ROW - 1 :]

    assert list(headings) == [heading.text for heading in on_screen]
    assert row[0] == "Strategy 2026"
    assert row[1] == "SEND Board\nStage 1 of 3: SEND Board > Health and Wellbeing Board > In force"
    assert row[2].startswith(get_step(edition).waits_for)


@pytest.mark.everyday
def test_a_private_draft_is_shown_only_to_its_own_boards_and_is_marked(cast, edition, chair):
    privacy = Privacy(access=Access.NOT_FOR_PUBLICATION, closed_reason="Commercial terms.")
    submit.submit_edition(edition=edition, route=cast.route, by=cast.lead, privacy=privacy, public_title="A plan")
    outsider = accounts.signed_in("Scrutiny officer")

    assert "Strategy 2026 Exempt" in officers.words(chair.get(URL))
    assert "Not for publication" in get_sheet(chair)[1][0]
    assert get_rows(outsider) == []
    assert edition.title not in str(get_sheet(outsider))
    assert edition.title not in outsider.get(reverse("governance_admin:document", args=[edition.document_id])).text


def test_a_redacted_title_is_neither_shown_nor_exported(cast, edition):
    approval_rounds.adopt(cast, edition)
    outsider = accounts.signed_in("Scrutiny officer")
    assert edition.title in outsider.get(URL).text

    officer = making.council_officer(Post.MONITORING_OFFICER)
    withhold(subject=edition, ground=Withholding.Ground.PERSONAL, by=officer)

    assert edition.title not in outsider.get(URL).text
    assert edition.title not in str(get_sheet(outsider))


def test_only_those_who_can_start_a_draft_are_offered_it(cast, edition, chair):
    lead = officers.signed_in(cast.lead)
    start, add = reverse("governance_admin:edition-new"), reverse("governance_admin:prior-approval-new")
    document_url = reverse("governance_admin:document", args=[edition.document_id])

    for page, link in ((URL, start), (URL, add), (document_url, start)):
        assert link in lead.get(page).text
        assert link not in chair.get(page).text


def test_an_empty_tracker_says_what_to_do(cast, chair):
    assert "start a draft of a new one" in officers.signed_in(cast.lead).get(URL).text
    assert "lead officer adds them" in chair.get(URL).text


def test_the_home_page_and_the_short_url_lead_to_the_tracker(edition, chair):
    home = chair.get("/admin/").text

    assert f'href="{URL}">Open the tracker</a>' in home
    assert edition.title not in home
    assert chair.get("/admin/tracker/?board=1").url == f"{URL}?board=1"


def test_a_plan_with_an_overdue_action_is_late(cast, chair):
    action = plans.draft_plan(cast).action
    approval_rounds.adopt(cast, action.priority.year.edition)
    assert "Nothing is late" in officers.words(chair.get(URL))

    with as_of(timezone.localtime() + (action.due_on - timezone.localdate()) + timedelta(days=2)):
        later = officers.signed_in(cast.chair)
        shown = officers.words(later.get(URL))
        sheet = get_sheet(later)

    assert "2 things are late" in shown  # the plan has ended, so the next one is late too
    assert f"Plan action: {action.reference} {action.title}" in shown
    assert "2 days late" in shown
    assert Job.NOTHING.sentence not in shown
    assert "2 things are late" in sheet[1][0]
    assert sheet[-1][4] == 2


def test_the_delivery_menu_does_not_repeat_wagtails_reports_label():
    labels = [item.label for item in site.delivery_menu.build_menu().registered_menu_items]

    assert [label for label in labels if "reports" in label.lower()] == ["Board reports"]
