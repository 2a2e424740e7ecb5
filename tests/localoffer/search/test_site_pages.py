"""Ordinary pages, topic pages and the glossary in search."""

import pytest
from wagtail.models import PageViewRestriction

from cms.models import HomePage, StandardPage
from localoffer.models import GlossaryEntry, GlossaryPage, TopicIndexPage, TopicPage
from search.bootstrap import set_up_synonyms
from search.documents import SITE_KINDS
from tests.localoffer.support.council import page, text, titles

pytestmark = pytest.mark.usefixtures("council")


def search(client, query):
    return client.get("/local-offer/search.json", {"q": query}).json()


def find(client, query):
    return [each["url"] for each in search(client, query)["results"] if each["kind"] in SITE_KINDS]


def define(client, query):
    return search(client, query).get("definition", {}).get("term", "").partition(" (")[0]


@pytest.fixture
def newsletter(council):
    parent = HomePage.objects.get().add_child(instance=StandardPage(title="Updates", slug="updates"))
    return parent.add_child(instance=StandardPage(title="Newsletter", body="<p>Swimming, and a zeppelin.</p>"))


def test_a_page_is_found_by_its_title_or_by_words_that_nothing_else_has(client, newsletter):
    assert titles(page(client, q="newsletter"))[0] == "Newsletter"
    assert titles(page(client, q="zeppelin"))[0] == "Newsletter"
    assert not find(client, "swimming")
    assert not find(client, "")


@pytest.mark.parametrize(
    "hide",
    [
        lambda each: each.unpublish(),
        lambda each: each.delete(),
        lambda each: PageViewRestriction.objects.create(page=each.get_parent(), restriction_type="login"),
    ],
    ids=["unpublished", "deleted", "private parent"],
)
def test_a_hidden_page_leaves_search(client, newsletter, hide):
    assert find(client, "newsletter")
    hide(newsletter)

    assert not find(client, "newsletter")


def test_an_edit_is_found_only_once_published(client, newsletter):
    newsletter.title = "Bulletin"
    revision = newsletter.save_revision()
    assert not find(client, "bulletin")

    revision.publish()
    assert find(client, "bulletin")


def test_a_result_follows_its_parents_url(client, newsletter):
    assert find(client, "newsletter") == ["/updates/newsletter/"]
    parent = newsletter.get_parent().specific
    parent.slug = "news"
    parent.save_revision().publish()

    assert find(client, "newsletter") == ["/news/newsletter/"]


def test_a_topic_page_follows_the_best_listings_and_guides(client):
    before = titles(page(client, q="swimming"))[:3]
    TopicIndexPage.objects.get().add_child(instance=TopicPage(title="Swimming", summary="Where to swim."))

    assert titles(page(client, q="swimming"))[:4] == [*before, "Swimming"]


def test_a_young_peoples_page_says_who_it_is_for(client):
    assert "Money: for young people" in titles(page(client, q="money"))


def test_a_definition_is_given_only_when_it_answers_the_query(client):
    set_up_synonyms()
    expected = {
        "What's a SENCO?": "SENCO",
        "what does ehcp stand for": "EHC plan",
        "what does camhs stand for": "CAMHS",
        "eotas": "EOTAS",
        "what is respite": "Short breaks",
        "extra time in gcses": "Access arrangements",
        "the senco never replies": "",
        "how do i get a blue badge": "",
        "school wont do an ehc plan": "",
        "school": "",
    }

    assert {query: define(client, query) for query in expected} == expected


def test_a_definition_links_to_its_entry_and_is_not_a_card(client):
    soup = page(client, q="what is eotas")
    path, anchor = soup.select_one("#definition a")["href"].split("#")

    assert text(page(client, path).find(id=anchor)) == text(soup.select_one("#definition h2"))
    assert not find(client, "what is eotas")
    assert "no results" not in text(soup.h1)
    assert not soup.select("#nothing-found")


def test_definitions_follow_the_published_glossary(client):
    glossary = GlossaryPage.objects.get()
    glossary.entries = [GlossaryEntry(term="Panel", definition="A meeting.")]
    revision = glossary.save_revision()
    assert (define(client, "panel"), define(client, "eotas")) == ("", "EOTAS")

    revision.publish()
    assert (define(client, "panel"), define(client, "eotas")) == ("Panel", "")

    GlossaryPage.objects.get().unpublish()
    assert not define(client, "panel")
