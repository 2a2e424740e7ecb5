"""The tabs of an edition’s page, and what they cost."""

import pytest
from django.contrib.auth.models import Group
from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.urls import reverse
from django.utils import timezone

from governance.approvals.actions import default_route
from governance.approvals.workshops import actions as workshop_actions
from governance.overview.editions.admin.tabs import TABS
from tests.governance.support import approval_rounds
from tests.governance.support.edition_page import module_data, page, tab

__all__ = ["module_data"]  # imported fixtures

pytestmark = pytest.mark.django_db

MAX_QUERIES = 60


def count_queries(client, url):
    client.get(url)
    with CaptureQueriesContext(connection) as queries:
        assert client.get(url).status_code == 200
    return len(queries)


def test_more_decisions_make_no_more_queries(cast, clerk, edition):
    urls = [page(edition), tab(edition, "decisions")]
    approval_rounds.submit(cast, edition)
    approval_rounds.decide(cast, edition, outcome="deferred")
    with_one = [count_queries(clerk, url) for url in urls]

    approval_rounds.decide(cast, edition, outcome="deferred")
    approval_rounds.decide(cast, edition, outcome="deferred")

    assert [count_queries(clerk, url) for url in urls] == with_one
    assert max(with_one) <= MAX_QUERIES


def test_each_tab_has_the_sections_whose_anchors_open_it(cast, lead, edition):
    default_route.create_default_route(partnership_board=cast.board, health_board=cast.wellbeing, by=cast.clerk)
    workshop_actions.plan_workshop(edition=edition, held_on=timezone.localdate(), by=cast.lead)

    for each in TABS.values():
        html = lead.get(reverse(f"governance_admin:{each.url_name}", args=[edition.pk])).text
        assert [name for name in each.sections if f'id="{name}-section"' not in html] == []


def test_an_edition_in_force_offers_easy_read_to_those_who_can_add_it(cast, clerk, lead, edition):
    approval_rounds.adopt(cast, edition)
    url = reverse("add-document-version", args=[edition.pk])
    assert url in lead.get(page(edition)).text
    assert url not in clerk.get(page(edition)).text

    cast.clerk.user.groups.add(Group.objects.get(name="Editor"))

    assert url in clerk.get(page(edition)).text
