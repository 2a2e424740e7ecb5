"""Guide pages, the guide index and the Local Offer landing page."""

import re
from datetime import date, timedelta

import pytest
from wagtail.models import Locale

from cms.downloads.presenters import build_outline
from localoffer.imports.actions.run import import_services
from localoffer.models import GuidePage
from localoffer.search.query_string import QueryString, without_postcodes
from tests.localoffer.support.council import page, text, titles
from tests.localoffer.support.feeds import a_service

pytestmark = pytest.mark.usefixtures("council")


def test_guide_renders_text_without_scripts(client):
    soup = page(client, "/local-offer/guides/sleep/")

    assert text(soup.h1) == "Sleep"
    assert "What to try when your child will not sleep." in text(soup)
    assert text(soup.select_one(".prose strong")) == "diary"
    assert not soup.select(".prose script")


def test_external_links_send_no_referrer(client):
    outside, inside = page(client, "/local-offer/guides/sleep/").select(".prose a")

    assert outside["rel"] == ["noopener", "noreferrer"]
    assert not inside.has_attr("rel")


def test_guide_shows_review_date_and_owner(client):
    assert "Last reviewed on 1 October 2026 by Health team." in text(page(client, "/local-offer/guides/sleep/"))


def test_a_guide_long_past_its_review_date_says_so_in_translations_and_downloads(client, settings):
    warning = "This guide may be out of date. It was due for review in December 2026."
    guide = GuidePage.objects.get(slug="sleep")
    polish = guide.copy_for_translation(Locale.objects.get_or_create(language_code="pl")[0], copy_parents=True)
    guide.review_by = date(2026, 12, 1)
    guide.save_revision().publish()
    settings.TODAY = guide.review_by + timedelta(days=90)
    assert warning not in text(page(client, guide.address))

    settings.TODAY += timedelta(days=1)

    assert warning in text(page(client, guide.address).select_one("[lang=en] > .govuk-warning-text"))
    assert polish.review_warning == warning
    assert warning in build_outline(guide).standing


def test_guide_lists_related_services(client):
    helpers = page(client, "/local-offer/guides/sleep/").select_one(".guide__helpers")

    assert [text(link) for link in helpers.select("li a")] == ["Sleep clinic"]


def test_a_preview_shows_the_draft_and_not_the_published_guide(client):
    assert page(client, "/local-offer/guides/sleep/").select(".guide__helpers")
    draft = GuidePage.objects.get(slug="sleep")
    draft.title, draft.body, draft.terms = "Bedtime", "<p>Dim the lights.</p>", []

    html = draft.make_preview_request().render().text

    assert "Bedtime" in html
    assert "Dim the lights." in html
    assert "Services that help" not in html


def test_guide_reads_only_the_versions_itself_its_terms_and_its_services(client, django_assert_max_num_queries):
    for _ in range(2):  # the first request may create the site settings
        client.get("/local-offer/guides/sleep/")

    with django_assert_max_num_queries(4):
        client.get("/local-offer/guides/sleep/")


def test_glossary_follows_related_services(client):
    headings = [text(heading) for heading in page(client, "/local-offer/guides/sleep/").select("main h2")]

    assert headings == ["What you can do now", "Services that help", "Words used here"]


def test_related_services_exclude_closed_listings(client):
    soup = page(client, "/local-offer/guides/swimming-badge/")

    helpers = [text(link) for link in soup.select(".guide__helpers li a")]
    assert set(helpers) == {"Saturday swimming", "Swimming teachers"}


def test_index_groups_guides_by_topic(client):
    soup = page(client, "/local-offer/guides/")

    shelves = {text(shelf.h2): [text(link) for link in shelf.select("a")] for shelf in soup.select(".shelf")}
    assert shelves == {"Health and therapies": ["Sleep"], "Things to do": ["Apply for a swimming badge"]}


@pytest.mark.everyday
def test_unpublished_guide_is_not_listed(client):
    GuidePage.objects.get(slug="sleep").unpublish()

    assert "Sleep" not in text(page(client, "/local-offer/guides/").main)


def test_topic_index_counts_match_search_results(client):
    soup = page(client, "/local-offer/topics/")

    entries = soup.select(".browse li")
    assert len(entries) == 7  # only the topics and needs that have results
    for entry in entries:
        count = int(re.match(r"\d+", text(entry.select_one(".browse__count")))[0])
        assert count
        assert f"{count} result" in text(page(client, entry.a["href"]).h1)


@pytest.mark.everyday
@pytest.mark.parametrize(
    ("name", "youngest", "oldest"), [("0 to 4", 0, 2), ("5 to 10", 9, 12), ("11 to 15", 14, 18), ("16 to 25", 19, None)]
)
def test_age_link_finds_overlapping_ranges(client, name, youngest, oldest):
    import_services([a_service("For some", minimum_age=youngest, maximum_age=oldest)], source="feed")

    [link] = page(client, "/").select(f"[aria-labelledby=by-age] a:-soup-contains('{name}')")

    everything = page(client, link["href"]).find("a", string=re.compile("^See everything"))

    assert "For some" in titles(page(client, everything["href"]))


def test_landing_page_has_search_form(client):
    form = page(client, "/local-offer/").select_one("form[role=search]")

    assert (form["action"], form["method"]) == ("/local-offer/search/", "get")
    assert text(form.label) == "What do you need?"


def test_front_page_and_guides_take_a_bounded_number_of_queries(client, django_assert_max_num_queries):
    for url, max_queries in (("/local-offer/", 40), ("/local-offer/guides/", 30), ("/local-offer/guides/sleep/", 40)):
        page(client, url)
        with django_assert_max_num_queries(max_queries):
            page(client, url)


def test_adding_and_removing_a_parameter_restores_the_query():
    question = QueryString((("q", "swim"), ("need", "autism"), ("need", "adhd")))

    assert question.with_value("day", "monday").without("day", "monday") == question
    assert question.without("need", "adhd").with_value("need", "adhd") == question
    assert question.changed("sort", "az").changed("sort", "near").without("sort") == question
    assert QueryString().href == "/local-offer/search/"


@pytest.mark.parametrize(
    ("typed", "shown"),
    [
        ("near CV6 1AA", "near CV6"),
        ("cv61aa", "CV6"),
        ("w1a 0ax please", "W1A please"),
        ("year 6 maths", "year 6 maths"),
        ("swimming cv6 7yr old", "swimming cv6 7yr old"),
        ("swimming cv6 7yo", "swimming cv6 7yo"),
    ],
)
def test_postcodes_are_cut_to_their_district(typed, shown):
    assert without_postcodes(typed) == shown


def test_guide_about_abuse_has_exit_button(client):
    assert not page(client, "/local-offer/guides/sleep/").select(".govuk-exit-this-page")

    GuidePage.objects.filter(slug="sleep").update(also_called=["domestic abuse"])

    assert page(client, "/local-offer/guides/sleep/").select(".govuk-exit-this-page")

    GuidePage.objects.filter(slug="sleep").update(is_about_danger=False)

    assert not page(client, "/local-offer/guides/sleep/").select(".govuk-exit-this-page")
