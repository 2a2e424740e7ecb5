from datetime import date, timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from governance.documents.actions import editions
from governance.exceptions import ActionError
from governance.imports.actions import historic
from governance.meetings import work_programme
from governance.meetings.actions import private_session
from governance.models import Access, Document, LegalKind
from governance.plan.actions import content, years
from governance.scrutiny import selectors
from governance.scrutiny.actions import questions, recommendations
from governance.states import EditionState
from tests.errors import raises_code
from tests.factories import governance as making
from tests.governance.support import officers

BY = making.BY


@pytest.fixture(scope="module")
def module_data(module_db):
    committee = making.board("Scrutiny Board", kind=LegalKind.SCRUTINY)
    return {"committee": committee, "item": making.item(committee, days_ago=10), "cabinet": making.cabinet()}


@pytest.fixture
def item(initial_data):
    return initial_data["item"]


@pytest.fixture
def clerk(committee):
    return officers.signed_in(committee.clerk, role="Governance officer")


def days_ago(days):
    return timezone.localdate() - timedelta(days=days)


def ask(item, by, **changes):
    details = {"text": "How long is the wait?", "put_to": "Head of SEND", "due_on": days_ago(1)} | changes
    return questions.record_question(agenda_item=item, by=by, **details)


def statuses(item):
    return [each.status for each in selectors.list_meeting_items(item.meeting)]


def add_plan_action(board, *, approved):
    document = editions.create_document(
        title="Plan", slug="plan", kind=Document.Kind.ACTION_PLAN, overseen_by=board.body, by=BY
    )
    details = {"document": document, "slug": "2024-25", "title": "Plan 2024/25", "by": BY}
    edition = (
        historic.import_edition(state=EditionState.IN_FORCE, source="A paper", **details)
        if approved
        else editions.create_edition(**details)
    )
    priority = content.add_priority(year=years.create_year(edition=edition, start_year=2024, by=BY), title="One", by=BY)
    return content.add_action(priority=priority, title="Recruit therapists", due_on=date(2025, 3, 1), by=BY)


@pytest.mark.slow
def test_a_question_is_overdue_until_the_clerk_records_the_response(clerk, client, committee, item):
    data = {"text": "How long is the wait?", "put_to": "Head of SEND", "due_on": days_ago(1)}
    assert data["text"] in clerk.post(reverse("scrutiny_admin:add", args=[item.pk]), data, follow=True).text
    assert statuses(item) == ["Overdue"]

    url = reverse("scrutiny_admin:response", args=[work_programme.overdue(committee.body).get().pk])
    too_early = clerk.post(url, {"answer": "Twelve weeks.", "answered_on": days_ago(11)})
    assert too_early.context["form"].has_error("answered_on", "out_of_range")
    clerk.post(url, {"answer": "Twelve weeks.", "answered_on": days_ago(0)})

    assert statuses(item) == ["Answered"]
    page = client.get("/scrutiny/").text
    assert all(text in page for text in ("How long is the wait?", "Head of SEND", "Twelve weeks."))


def test_the_list_links_only_to_forms_that_the_officer_can_use(initial_data, clerk, committee, item):
    question = ask(item, committee.clerk)
    recommendation = recommendations.recommend(
        agenda_item=item,
        to=initial_data["cabinet"].body,
        text="Cut the wait.",
        received_on=days_ago(1),
        by=committee.clerk,
    )
    for_the_board = {
        reverse("scrutiny_admin:add", args=[item.pk]),
        reverse("scrutiny_admin:response", args=[question.pk]),
        reverse("governance_admin:act", args=["item", item.pk, "recommend"]),
    }
    for_any_officer = {reverse("scrutiny_admin:plan_action", args=[question.pk])}
    respond = reverse("governance_admin:act", args=["action", recommendation.pk, "answer"])
    urls = {*for_the_board, *for_any_officer, respond}

    def offered(client):
        page = client.get(reverse("scrutiny_admin:index")).text
        return {url for url in urls if url in page}

    assert offered(clerk) == urls
    cabinet_clerk = officers.signed_in(initial_data["cabinet"].clerk, role="Governance officer")
    assert offered(cabinet_clerk) == {*for_any_officer, respond}


def test_editing_a_response_to_a_recommendation_starts_from_the_saved_one(initial_data, clerk, committee, item):
    action = recommendations.recommend(
        agenda_item=item, to=initial_data["cabinet"].body, text="Cut it.", received_on=days_ago(2), by=committee.clerk
    )
    recommendations.answer(action=action, answer="From May.", answered_on=days_ago(1), by=committee.clerk)

    form = clerk.get(reverse("governance_admin:act", args=["action", action.pk, "answer"])).context["form"]

    assert (form["answer"].value(), form["answered_on"].value()) == ("From May.", days_ago(1))


def test_a_question_answered_at_the_meeting_leaves_nothing_to_do(committee, item):
    ask(item, committee.clerk, due_on=None, response="Twelve weeks.")
    assert statuses(item) == ["Answered"]
    assert not work_programme.open_actions(committee.body)


@pytest.mark.parametrize(("due_on", "code"), [(None, "deadline_required"), (date(2020, 1, 1), "deadline_too_early")])
def test_an_unanswered_question_needs_a_deadline_after_the_meeting(committee, item, due_on, code):
    with raises_code(ActionError, code):
        ask(item, committee.clerk, due_on=due_on)


def test_only_a_scrutiny_boards_officers_record_questions(initial_data, committee, item):
    cabinet = initial_data["cabinet"]
    with raises_code(ActionError, "not_board_officer"):
        ask(item, cabinet.clerk)
    with raises_code(ActionError, "not_scrutiny"):
        ask(making.item(cabinet), cabinet.clerk)


@pytest.mark.parametrize("approved", [True, False])
@pytest.mark.slow
def test_a_recommendation_shows_the_plan_action_once_the_plan_is_approved(
    initial_data, clerk, client, committee, item, approved
):
    recommendation = recommendations.recommend(
        agenda_item=item,
        to=initial_data["cabinet"].body,
        text="Cut the wait.",
        received_on=days_ago(1),
        by=committee.clerk,
    )
    plan_action = add_plan_action(committee, approved=approved)
    clerk.post(reverse("scrutiny_admin:plan_action", args=[recommendation.pk]), {"plan_action": plan_action.pk})

    for url in ("/scrutiny/", f"/meetings/{item.meeting_id}/"):
        page = client.get(url).text
        assert "Recommendation: Cut the wait." in page
        assert ("Recruit therapists" in page) == approved


def test_a_question_on_an_exempt_item_is_not_public(client, committee, item):
    ask(item, committee.clerk)
    private_session.make_item_private(
        agenda_item=item,
        access=Access.EXEMPT,
        exempt_paragraph=3,
        public_title="Fees",
        closed_reason="It would weaken the council’s position.",
        by=committee.clerk,
    )
    for url in ("/scrutiny/", f"/meetings/{item.meeting_id}/"):
        assert "How long" not in client.get(url).text


def test_the_meeting_page_shows_each_items_resolution(client, send_board, item):
    decided = making.item(send_board)
    making.record(send_board, decided, wording="That the wait be cut.")
    assert "That the wait be cut." in client.get(f"/meetings/{decided.meeting_id}/").text
