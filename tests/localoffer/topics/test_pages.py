"""Topic pages, the page for young people and the glossary."""

import pytest
from django.contrib.staticfiles import finders
from django.urls import reverse
from wagtail.models import PageViewRestriction
from wagtail.test.utils.form_data import inline_formset, nested_form_data, streamfield

from localoffer.bootstrap import set_up_pages
from localoffer.models import (
    AgePage,
    GlossaryEntry,
    GlossaryPage,
    GuidePage,
    KeyGuide,
    KeyService,
    Service,
    Status,
    Term,
    TopicIndexPage,
    TopicPage,
    YoungPeoplePage,
    YoungPeopleTopicPage,
)
from localoffer.models.browse.illustrations import Illustration
from tests.localoffer.support.council import page, text

pytestmark = pytest.mark.usefixtures("council")
URL = "/local-offer/topics/autism/"


@pytest.fixture
def topic():
    autism = TopicPage(
        title="Autism",
        slug="autism",
        summary="Help for autistic children.",
        need=Term.objects.get(code="autism"),
        key_guides=[KeyGuide(guide=GuidePage.objects.get(slug="swimming-badge"), sort_order=0)],
        key_services=[KeyService(service=Service.objects.get(name="Sleep clinic"), sort_order=0)],
    )
    return TopicIndexPage.objects.get().add_child(instance=autism)


def links(soup, section):
    return [text(link) for link in soup.select(f"[aria-labelledby={section}] li a")]


@pytest.mark.everyday
def test_key_links_come_first_and_are_not_repeated(client, topic):
    soup = page(client, URL)

    assert links(soup, "topic-key-guides") == ["Apply for a swimming badge"]
    assert links(soup, "topic-key-services") == ["Sleep clinic"]
    assert "Saturday swimming" in links(soup, "topic-other-services")
    assert "Sleep clinic" not in links(soup, "topic-other-services")
    assert soup.select("main a[href='/local-offer/search/?need=autism']")


def test_key_links_that_are_not_public_are_left_out(client, topic):
    Service.objects.filter(name="Sleep clinic").update(status=Status.DEFUNCT)
    PageViewRestriction.objects.create(page=GuidePage.objects.get(slug="swimming-badge"), restriction_type="login")

    soup = page(client, URL)

    assert links(soup, "topic-key-guides") == links(soup, "topic-key-services") == []


def test_a_topic_without_a_filter_does_not_list_the_whole_directory(client, topic):
    TopicPage.objects.filter(pk=topic.pk).update(need=None)

    assert links(page(client, URL), "topic-other-services") == []


@pytest.mark.parametrize("url", ["/", "/local-offer/topics/"])
def test_only_published_topics_are_linked(client, topic, url):
    assert page(client, url).select(f"main a[href='{URL}']")

    topic.unpublish()

    assert not page(client, url).select(f"main a[href='{URL}']")


def test_the_landing_page_leads_to_the_topics_without_repeating_the_home_page(client, topic):
    landing = page(client, "/local-offer/").main

    assert not landing.select(f"a[href='{URL}'], #by-age")
    assert page(client, landing.select_one(".picture-tile a")["href"]).select(f"main a[href='{URL}']")


def test_topic_pages_come_before_the_categories_and_have_a_default_picture(client, topic):
    soup = page(client, "/")

    assert links(soup, "by-topic")[:2] == ["Autism", "Things to do"]
    assert "infinity" in soup.select_one("[aria-labelledby=by-topic] img")["src"]
    assert len(soup.select("main a:-soup-contains(Autism)")) == 1


def test_every_picture_has_a_file():
    assert [name for name in Illustration if not finders.find(f"localoffer/illustrations/{name}.svg")] == []


def test_an_editor_publishes_a_topic(editor):
    url = reverse("wagtailadmin_pages:add", args=["localoffer", "topicpage", TopicIndexPage.objects.get().pk])
    form = {
        "title": "Autism",
        "slug": "autism",
        "summary": "Help for autistic children.",
        "illustration": "kite",
        "body": streamfield([]),
        "need": Term.objects.get(code="autism").pk,
        "key_guides": inline_formset([{"guide": GuidePage.objects.get(slug="sleep").pk}]),
        "key_services": inline_formset([{"service": Service.objects.get(name="Sleep clinic").pk}]),
        "action-publish": "1",
    }

    assert editor.post(url, nested_form_data(form)).status_code == 302

    assert links(page(editor, URL), "topic-key-services") == ["Sleep clinic"]
    assert "kite" in page(editor, "/").select_one("[aria-labelledby=by-topic] img")["src"]
    edit = reverse("wagtailadmin_pages:edit", args=[TopicPage.objects.get(slug="autism").pk])
    assert "Sleep clinic" in editor.get(edit).content.decode()


@pytest.mark.parametrize("model", [TopicIndexPage, AgePage, YoungPeoplePage, YoungPeopleTopicPage, GlossaryPage])
def test_an_editor_can_open_the_initial_pages(editor, model):
    initial = model.objects.first()

    assert editor.get(reverse("wagtailadmin_pages:edit", args=[initial.pk])).status_code == 200
    assert text(page(editor, initial.get_url_parts()[2]).h1) == initial.title


def test_set_up_keeps_edits_and_adds_missing_pages():
    glossary = GlossaryPage.objects.get()
    glossary.slug, glossary.entries = "jargon", [GlossaryEntry(term="Ours", definition="Our own term.")]
    glossary.save_revision().publish()
    YoungPeoplePage.objects.get().delete()

    set_up_pages()

    assert [entry.term for entry in GlossaryPage.objects.get().entries.all()] == ["Ours"]
    assert YoungPeoplePage.objects.get().get_url_parts()[2] == "/local-offer/young-people/"


def test_glossary_sorts_terms_under_their_letters():
    terms = ["SENCO", "autism", "20-week limit", "ADHD"]
    glossary = GlossaryPage(entries=[GlossaryEntry(term=term) for term in terms])

    letters = [(letter, list(map(str, entries))) for letter, entries in glossary.entries_by_letter().items()]

    assert letters == [("0-9", ["20-week limit"]), ("A", ["ADHD", "autism"]), ("S", ["SENCO"])]


def test_the_home_page_shows_the_editors_first_six_topics(client):
    index = TopicIndexPage.objects.get()
    topics = [index.add_child(instance=TopicPage(title=title, summary="Help.")) for title in "ABCDEFG"]
    topics[-1].move(topics[0], pos="left")

    soup = page(client, "/")

    assert links(soup, "by-topic") == list("GABCDE")
    assert len(page(client, soup.find("a", string="See all topics")["href"]).select(".picture-tile")) == 7


def test_the_home_page_puts_things_to_do_before_the_topics(client, topic):
    Service.objects.filter(name="Saturday swimming").update(is_place_to_go=True)

    tiles = page(client, "/").select(".picture-tile a")

    assert [text(tile) for tile in tiles[:3]] == ["What’s on", "Places to go", "Autism"]
