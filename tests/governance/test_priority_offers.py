"""Priorities are typed once: the workshop, the draft strategy and the plan each offer those of the others."""

import pytest
from bs4 import BeautifulSoup
from django.contrib.auth.models import Group
from django.urls import reverse
from django.utils import timezone
from wagtail.test.utils.form_data import querydict_from_html

from governance.approvals.actions import default_route, submit
from governance.approvals.workshops.actions import complete_workshop
from governance.documents import approval_status
from governance.documents.priorities import Priority
from governance.exceptions import ActionError
from governance.models.submissions import Access
from governance.plan import selectors as plan_selectors
from governance.plan.actions import content
from governance.plan.priority_offers import actions
from governance.plan.priority_offers.selectors import list_draft_offers, list_draft_priorities, list_offers
from governance.plan.public.presenters import load_delivery
from governance.plan.strategy import section_key
from governance.rules.types import Privacy
from tests.errors import raises_code
from tests.governance.privacy.support import withhold
from tests.governance.support import approval_rounds, officers, plans

TITLES = ["Early help", "Good jobs"]


@pytest.fixture(scope="module")
def module_data(module_db):
    cast = approval_rounds.boards()
    route = default_route.create_default_route(partnership_board=cast.board, health_board=cast.wellbeing, by=cast.clerk)
    strategy = approval_rounds.draft(cast)
    year = plans.start_three_year_plan(cast)
    content.remove_item(item=year.priorities.get(), by=cast.lead)
    return {"cast": cast, "route": route, "edition": strategy, "year": year}


@pytest.fixture
def year(initial_data):
    return initial_data["year"]


@pytest.fixture
def route(initial_data):
    return initial_data["route"]


def write_priorities(cast, edition, titles=TITLES):
    page = approval_rounds.page_of(edition)
    page.body = [{"type": "priorities", "value": [{"title": title, "text": "Soon."} for title in titles]}]
    page.save_revision(user=cast.lead.user)


def hold_workshop(cast, edition, route):
    return complete_workshop(
        edition=edition,
        route=route,
        held_on=timezone.localdate(),
        organisations="Schools",
        shared_priorities="- Early help\n- Good jobs",
        by=cast.lead,
    )


def find_offers(client, url):
    return BeautifulSoup(client.get(url).text, "html.parser").select(".priority-offer")


def read_titles(offer):
    return [title.text for title in offer.select("[data-title]")]


def test_a_plan_takes_its_strategys_priorities_and_is_matched_to_them(cast, lead, edition, year):
    write_priorities(cast, edition)
    url = reverse("plan_admin:year", args=[year.pk])
    [offer] = find_offers(lead, url)
    assert read_titles(offer) == TITLES

    lead.post(offer.find_parent("form")["action"], {"add-priorities": offer.button["value"]})

    assert find_offers(lead, url) == []
    approval_rounds.adopt(cast, edition)
    first, second = plan_selectors.priorities(year)
    assert (first.title, first.description) == ("Early help", "Soon.")
    content.add_action(priority=first, title="Recruit", due_on=year.ends_on, by=cast.lead)
    content.add_action(priority=second, title="Train", due_on=year.ends_on, by=cast.lead)
    approval_rounds.adopt(cast, year.edition)
    matched = load_delivery(edition.document_id, timezone.localdate()).matched_to("Good jobs")
    assert [priority for priority, _ in matched] == [second]


def test_saving_a_plans_links_keeps_its_matches_to_a_draft(cast, lead, edition, year):
    write_priorities(cast, edition, ["Old"])
    approval_rounds.adopt(cast, edition)
    write_priorities(cast, approval_rounds.draft(cast, slug="2030"))
    actions.add_to_plan(year=year, key=list_offers(year.edition)[0].key, by=cast.lead)
    url = reverse("plan_admin:strategy", args=[year.pk])
    form = BeautifulSoup(lead.get(url).text, "html.parser").select_one(".governance-form")

    assert lead.post(url, querydict_from_html(str(form))).status_code == 302

    matches = [priority.strategy_section for priority in plan_selectors.priorities(year)]
    assert matches == [section_key(title) for title in TITLES]


def test_a_draft_takes_its_workshops_priorities_and_keeps_unsaved_changes(cast, lead, edition, route):
    hold_workshop(cast, edition, route)
    url = reverse("wagtailadmin_pages:edit", args=[edition.page_id])
    [offer] = find_offers(lead, url)
    typed = {"title": "Renamed", "slug": "renamed", "summary": "New.", "cover-count": 0, "body-count": 0}

    response = lead.post(url, typed | {"add-priorities": offer.button["value"]})

    assert response.url == url
    edition.refresh_from_db()
    assert edition.page.specific.get_latest_revision_as_object().summary == "New."
    assert list_draft_priorities(edition) == [Priority(title) for title in TITLES]
    assert find_offers(lead, url) == []


def test_a_workshop_is_offered_each_different_list_once(cast, lead, edition, year):
    url = reverse("workshops_admin:complete", args=[edition.pk])
    assert find_offers(lead, url) == []
    write_priorities(cast, edition)
    for title in TITLES:
        content.add_priority(year=year, title=title, by=cast.lead)
    plans.start_three_year_plan(cast, title="Another plan")

    assert [read_titles(offer) for offer in find_offers(lead, url)] == [TITLES, ["Inclusion"]]


def test_only_what_was_shown_is_added_once_by_the_lead(cast, edition, year):
    write_priorities(cast, edition, ["Old"])
    [shown] = list_offers(year.edition)
    write_priorities(cast, edition)
    [current] = list_offers(year.edition)

    with raises_code(ActionError, "offer_changed"):
        actions.add_to_plan(year=year, key=shown.key, by=cast.lead)
    with raises_code(ActionError, "not_lead_officer"):
        actions.add_to_plan(year=year, key=current.key, by=cast.clerk)
    actions.add_to_plan(year=year, key=current.key, by=cast.lead)
    with raises_code(ActionError, "has_priorities"):
        actions.add_to_plan(year=year, key=current.key, by=cast.lead)


def test_an_editor_is_not_offered_a_draft_plan(cast, lead, edition, year):
    content.add_priority(year=year, title="Inclusion", by=cast.lead)
    editor = officers.account("editor")
    editor.groups.add(Group.objects.get(name="Editor"))

    assert list_draft_offers(edition, editor) == []
    assert len(list_draft_offers(edition, cast.lead.user)) == 1


def test_an_exempt_draft_and_its_workshop_are_not_offered(cast, edition, year, route):
    write_priorities(cast, edition, ["Secret"])
    hold_workshop(cast, edition, route)
    assert len(list_offers(year.edition)) == 2

    privacy = Privacy(access=Access.NOT_FOR_PUBLICATION, closed_reason="Prices")
    submit.submit_edition(
        edition=edition, route=route, privacy=privacy, public_title="A draft", engagement_reason="Later.", by=cast.lead
    )

    assert list_offers(year.edition) == []


def test_redacted_text_is_not_offered_even_to_someone_who_can_read_it(cast, lead, edition, year, route, monitoring):
    write_priorities(cast, edition, ["Secret"])
    workshop = hold_workshop(cast, edition, route)
    approval_rounds.adopt(cast, edition)
    url = reverse("plan_admin:year", args=[year.pk])
    assert len(find_offers(lead, url)) == 2

    withhold(workshop, monitoring, part="shared_priorities")
    withhold(approval_status.adopted_pin(edition), monitoring, part="html")

    assert find_offers(lead, url) == []
