"""The URLs of earlier releases redirect to their new names."""

import pytest
from django.test import Client
from django.urls import resolve

from cms.renamed_urls import RENAMED_URLS
from governance.admin.action_views.registry import ACTIONS
from tests.compat.routes import example_url, is_served

pytestmark = pytest.mark.django_db


def test_every_old_url_redirects_to_a_view(client):
    names = {name for actions in ACTIONS.values() for name in actions}
    for old in RENAMED_URLS:
        below = {"acts/": "meeting/1/cancel/", "<slug:slug>/take-back/": "1/"}
        url = example_url(f"/{old}") + next((rest for end, rest in below.items() if old.endswith(end)), "")

        response = client.get(url)

        assert response.status_code == 308, old
        assert is_served(response.url), old
        if "/acts/" in old:
            assert resolve(response.url).kwargs["name"] in names, old


def test_post_keeps_its_token_and_query_string_and_needs_no_csrf_token_to_be_redirected():
    response = Client(enforce_csrf_checks=True).post("/local-offer/still-right/a:b%3Fc/send/?next=%2Fa&b=1")

    assert (response.status_code, response.url) == (308, "/local-offer/confirm-listings/a:b%3Fc/send/?next=%2Fa&b=1")


@pytest.mark.parametrize(
    ("old", "new"),
    [
        ("edition/7/take-back", "edition/7/return-to-draft"),
        ("interest/7/take-back", "interest/7/void"),
        ("item/7/close", "item/7/make-exempt"),
        ("action/7/close", "action/7/close"),
    ],
)
def test_an_action_name_that_had_two_meanings_keeps_each(client, old, new):
    assert client.post(f"/admin/governance/acts/{old}/").url == f"/admin/governance/actions/{new}/"
