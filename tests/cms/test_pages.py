"""The home page, the legal pages and the error pages."""

from datetime import UTC, datetime
from unittest import mock
from urllib.parse import parse_qs, urlsplit

import pytest
from bs4 import BeautifulSoup
from django.db import DatabaseError
from django.test import Client
from django.utils import timezone

from cms.bootstrap.legal_pages import SLUGS, create_legal_pages
from cms.models import StandardPage, StrategiesPage
from cms.models.home import get_navigation_links
from cms.templating.filters import long_date
from localoffer.models import Term
from localoffer.search.browse import get_age_links, get_common_need_links
from search import registry


def test_home_page_has_search_and_crisis_number(client, home):
    text = client.get("/").content.decode()

    assert "What do you need?" in text
    assert 'action="/local-offer/search/"' in text
    assert "Call 999" in text
    assert 'href="/help-now/">get urgent help' in text


def test_browsing_sets_no_cookie(client, home):
    for address in ("/", "/privacy/", "/no-such-page/"):
        response = client.get(address)

        assert not response.cookies, address


@pytest.mark.parametrize("slug", SLUGS)
def test_legal_page_exists(client, home, slug):
    response = client.get(f"/{slug}/")

    assert response.status_code == 200
    assert "<h1" in response.content.decode()


def test_the_accessibility_statement_says_when_it_was_last_changed(client, home):
    statement = StandardPage.objects.get(slug="accessibility")
    written = long_date(statement.last_published_at)
    assert f"Last updated: {written}" in client.get("/accessibility/").content.decode()

    with mock.patch.object(timezone, "now", return_value=datetime(2031, 5, 6, 12, tzinfo=UTC)):
        statement.save_revision().publish()

    assert "Last updated: 6 May 2031" in client.get("/accessibility/").content.decode()


def test_edited_legal_pages_are_not_overwritten(home):
    page = StandardPage.objects.get(slug="privacy")
    page.body = "<p>Our own words.</p>"
    page.save()

    create_legal_pages(home)

    assert str(StandardPage.objects.get(slug="privacy").body) == "<p>Our own words.</p>"
    assert StandardPage.objects.count() == len(SLUGS)


def test_demo_pages_have_banner_and_noindex(client, site_settings):
    site_settings.site_name = "Coventry SEND"
    site_settings.demonstration = True
    site_settings.save()

    for address in ("/", "/privacy/", "/account/login/", "/no-such-page/"):
        text = client.get(address).content.decode()
        assert "This is a demonstration site." in text
        assert '<meta name="robots" content="noindex">' in text


def test_real_site_has_no_demo_banner(client, home):
    text = client.get("/").content.decode()

    assert "demonstration" not in text.lower()
    assert "noindex" not in text


def test_home_page_links_use_valid_search_filters(home):
    facets = {facet: {term.code for term in registry.vocabulary(facet)} for facet in ("topic", "kind", "need")}

    for url in (
        *(link.href for link in get_navigation_links(0)),
        *(entry.href for entry in (*get_age_links(), *get_common_need_links())),
    ):
        parameters = parse_qs(urlsplit(url).query)
        assert set(parameters) <= {"age", *facets}, url
        for facet, known in facets.items():
            assert set(parameters.get(facet, [])) <= known, url


def test_needs_use_plain_names(client, home):
    Term.objects.filter(code="sensory-and-physical").update(plain_name="Body, eyes and ears")

    for url in ("/", "/local-offer/"):
        html = client.get(url).content.decode()
        assert "Body, eyes and ears" in html, url
        assert "Speech and language" in html, url
        for official in ("Sensory and physical", "Speech, language and communication", "Cognition and learning"):
            assert official not in html, (url, official)


def test_needs_come_in_the_order_families_look_for_them(client, home):

    chips = BeautifulSoup(client.get("/").content.decode(), "html.parser").select("[aria-labelledby=by-need] .chip")

    assert [chip.get_text() for chip in chips] == [
        "Autism",
        "ADHD",
        "Learning disability",
        "Speech and language",
        "Mental health",
        "No diagnosis yet",
        "All needs",
    ]


def test_a_missing_page_says_what_to_do(client, home):
    response = client.get("/no-such-page/")

    assert response.status_code == 404
    assert "We cannot find that page" in response.content.decode()


def test_unknown_host_returns_400_page(client, home):
    response = client.get("/", headers={"host": "evil.example"})

    assert response.status_code == 400
    assert "There is a problem with this request" in response.content.decode()


def test_500_page_renders_without_a_database(home, site_settings, monkeypatch):
    site_settings.site_name = "Coventry SEND"
    site_settings.save()
    client = Client(raise_request_exception=False)
    client.get("/")

    def fail(*args, **kwargs):
        raise DatabaseError("the disk is full")

    with monkeypatch.context() as broken:
        broken.setattr("django.db.backends.utils.CursorWrapper.execute", fail)
        response = client.get("/")

    text = response.content.decode()
    assert response.status_code == 500
    assert "Sorry, there is a problem with this website" in text
    assert "Coventry SEND" in text
    assert "999" in text
    assert "disk" not in text


def test_csrf_failure_page(home):
    strict = Client(enforce_csrf_checks=True)

    response = strict.post("/account/login/", {"login": "ada@example.org", "password": "whatever it is"})

    assert response.status_code == 403
    assert "We could not submit your form" in response.content.decode()


def test_strategies_page_has_no_draft_preview(client, home, administrator):
    client.force_login(administrator)

    response = client.get(f"/admin/pages/{StrategiesPage.objects.get().pk}/view_draft/", follow=True)

    assert response.redirect_chain == [("/admin/", 302)]
