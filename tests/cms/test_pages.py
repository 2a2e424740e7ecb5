"""The home page, the legal pages and the error pages."""

from datetime import UTC, datetime
from unittest import mock

import pytest
from bs4 import BeautifulSoup
from django.db import DatabaseError
from django.test import Client
from django.utils import timezone
from wagtail.models import PageViewRestriction

from cms.bootstrap.site import LEGAL_SLUGS, create_legal_pages
from cms.models import StandardPage, StrategiesPage
from cms.templating.filters import long_date
from localoffer.models import Term, TopicIndexPage
from search import registry
from search.indexing.actions import bring_up_to_date
from tests.localoffer.support.content import add_listing


@pytest.mark.parametrize(
    ("path", "landmark"),
    [
        ("/local-offer/whats-on/", "header"),
        ("/account/login/", "header"),
        ("/no-such-page/", "header"),
        ("/", "main"),
        ("/local-offer/", "main"),
        ("/local-offer/search/", "main"),
    ],
)
def test_every_page_has_one_search_box(client, home, path, landmark):
    [form] = BeautifulSoup(client.get(path).text, "html.parser").select("form[role=search]:has([name=q])")

    assert form["action"] == "/local-offer/search/"
    assert form.find_parent(landmark)


def test_no_search_box_comes_before_the_crisis_contacts(client, home):
    assert 'role="search"' not in client.get("/help-now/").text
    assert 'role="search"' in client.get("/contact/").text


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


@pytest.mark.parametrize("slug", LEGAL_SLUGS)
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
    assert StandardPage.objects.count() == len(LEGAL_SLUGS)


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


def test_start_here_leads_to_the_chosen_page_while_it_is_public(client, home):
    def start_link():
        return BeautifulSoup(client.get("/").text, "html.parser").select_one(".start-here a")["href"]

    assert start_link() == "/contact/"

    home.start_page = home.add_child(instance=StandardPage(title="First steps", slug="first-steps"))
    home.save_revision().publish()
    assert start_link() == "/first-steps/"

    restriction = PageViewRestriction.objects.create(page=home.start_page, restriction_type="login")
    assert start_link() == "/contact/"

    restriction.delete()
    home.start_page.unpublish()
    assert start_link() == "/contact/"


def test_a_site_without_topic_pages_shows_each_category_with_its_own_picture(client, home):
    for term in registry.vocabulary("topic"):
        add_listing(term.name, term.code)

    TopicIndexPage.objects.get().unpublish()  # the home page then has nowhere to send people for the rest

    tiles = BeautifulSoup(client.get("/").text, "html.parser").select("[aria-labelledby=by-topic] li")

    searches = [f"/local-offer/search/?topic={term.code}" for term in registry.vocabulary("topic")]
    assert [tile.a["href"] for tile in tiles] == searches
    assert len({tile.img["src"] for tile in tiles}) == len(searches)


def test_needs_use_plain_names(client, home, settings, tmp_path):
    settings.DATA_DIR = tmp_path
    Term.objects.filter(code="sensory-and-physical").update(plain_name="Body, eyes and ears")
    for term in registry.vocabulary("need"):
        add_listing(term.name, term.code)
    bring_up_to_date()

    html = client.get("/local-offer/topics/").text

    assert "Body, eyes and ears" in html
    assert "Speech and language" in html
    for official in ("Sensory and physical", "Speech, language and communication", "Cognition and learning"):
        assert Term.objects.filter(name=official).exists()
        assert official not in html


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
