"""The screens for scrutiny's questions and recommendations."""

from datetime import date

import pytest
from django.urls import reverse
from django.utils import timezone

from governance.approvals.actions import historic
from governance.documents.actions import editions
from governance.meetings import work_programme
from governance.models import Document
from governance.plan.actions import content, years
from governance.scrutiny.actions import recommendations
from governance.states import EditionState
from tests.factories import governance as making
from tests.governance.scrutiny.support import ask_question, days_ago, list_statuses
from tests.governance.support import officers

BY = making.BY


@pytest.fixture(scope="module")
def module_data(scrutiny_meeting_data):
    return scrutiny_meeting_data


@pytest.fixture
def clerk(committee):
    return officers.signed_in(committee.clerk, role="Governance officer")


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


def test_a_question_is_overdue_until_the_clerk_records_the_response(clerk, client, committee, item):
    data = {"text": "How long is the wait?", "put_to": "Head of SEND", "due_on": days_ago(1)}
    assert data["text"] in clerk.post(reverse("scrutiny_admin:add", args=[item.pk]), data, follow=True).text
    assert list_statuses(item) == ["Overdue"]

    url = reverse("scrutiny_admin:response", args=[work_programme.overdue(timezone.localdate()).get().pk])
    too_early = clerk.post(url, {"answer": "Twelve weeks.", "answered_on": days_ago(11)})
    assert too_early.context["form"].has_error("answered_on", "out_of_range")
    clerk.post(url, {"answer": "Twelve weeks.", "answered_on": days_ago(0)})

    assert list_statuses(item) == ["Answered"]
    page = client.get("/scrutiny/").text
    assert all(text in page for text in ("How long is the wait?", "Head of SEND", "Twelve weeks."))


def test_the_list_links_only_to_forms_that_the_officer_can_use(initial_data, clerk, committee, item):
    question = ask_question(item, committee.clerk)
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


@pytest.mark.parametrize("approved", [True, False])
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
