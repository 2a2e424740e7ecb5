"""The public news pages."""

from datetime import timedelta
from xml.etree import ElementTree

import pytest
from django.utils import timezone

from cms.models import NewsIndexPage, StandardPage
from cms.models.news import NEW_FOR
from cms.news.actions import get_or_create_index
from cms.news.presenters import PER_PAGE
from governance.coproduction.consultations.actions import consultations
from governance.models import Consultation
from localoffer.models import Service, Status
from search.indexing import actions as indexing_actions
from tests.cms.news.support import add_news
from tests.governance.support import approval_rounds as rounds
from tests.localoffer.support.content import add_guide, add_listing, add_saturday_club
from tests.localoffer.support.council import page, text

pytestmark = pytest.mark.django_db
OLD = NEW_FOR.days + 1


def read_titles(client, url, selector=".card__title", **parameters):
    return [text(each) for each in page(client, url, **parameters).select(selector)]


def read_headlines(client):
    return read_titles(client, "/", "[aria-labelledby=latest-news] li a")


def open_consultation(cast):
    today = timezone.localdate()
    return consultations.create_consultation(
        edition=rounds.draft(cast),
        title="Parks",
        introduction="Tell us.",
        opens_on=today,
        closes_on=today,
        by=cast.lead,
    )


def test_nothing_mentions_news_until_an_item_is_public(client):
    add_news(live=False)
    add_news("For staff").view_restrictions.create(restriction_type="login")

    assert "news" not in client.get("/").text.lower()
    assert "/latest-news/" not in client.get("/sitemap.xml").text
    assert "There is no news" in client.get("/latest-news/").text
    assert "<entry>" not in client.get("/news.atom").text


def test_the_home_page_has_the_latest_three(client):
    for days_ago in (2, 0, 3, 1):
        add_news(f"Item {days_ago}", days_ago=days_ago)

    assert read_headlines(client) == ["Item 0", "Item 1", "Item 2"]


def test_the_home_page_shows_a_consultation_once(client):
    cast = rounds.boards()
    consultation = open_consultation(cast)
    add_news("Tell us about parks", consultation=Consultation.objects.get())
    for days_ago in (1, 2, 3):
        add_news(f"Item {days_ago}", days_ago=days_ago)

    assert read_titles(client, "/", ".invitation a") == ["Consultation: Parks"]
    assert read_headlines(client) == ["Item 1", "Item 2", "Item 3"]
    assert "Tell us about parks" in read_titles(client, "/latest-news/")

    consultations.cancel_consultation(consultation=consultation, reason="Opened too soon.", by=cast.lead)

    assert read_headlines(client) == ["Tell us about parks", "Item 1", "Item 2"]


def test_things_to_do_and_topics_follow_search_and_news_comes_after_all_help(client):
    add_saturday_club()
    add_news()

    sections = [section["aria-labelledby"] for section in page(client, "/").select("main section")]

    assert sections[:3] == ["things-to-do", "by-topic", "start-here-title"]
    assert sections[-1] == "latest-news"


def test_an_item_leaves_the_home_page_as_it_grows_old(client, settings):
    item = add_news()
    settings.TODAY = item.published_on + NEW_FOR
    assert read_headlines(client) == [item.title]
    assert "older news" not in client.get(item.url).text

    settings.TODAY = item.published_on + NEW_FOR + timedelta(days=1)

    assert not page(client, "/").select("#latest-news")
    assert page(client, "/").select('footer a[href="/latest-news/"]')
    assert read_titles(client, "/latest-news/") == [item.title]
    assert "older news" in client.get(item.url).text


def test_the_list_has_pages(client):
    for days_ago in range(PER_PAGE + 1):
        add_news(f"Item {days_ago}", days_ago=days_ago)

    assert page(client, "/latest-news/").select('a[href="?page=2"]')
    assert read_titles(client, "/latest-news/?page=2") == [f"Item {PER_PAGE}"]


def test_the_feed_keeps_text_as_text_and_an_items_id_when_it_is_renamed(client):
    item = add_news("Tom & <Jerry>", summary="<b>Soon</b>\x0b")

    def read_entry():
        entry = ElementTree.fromstring(client.get("/news.atom").content).find("{*}entry")
        return {child.tag.partition("}")[2]: child for child in entry}

    before = read_entry()
    assert before["title"].text == "Tom & <Jerry>"
    assert before["summary"].text.strip() == "<b>Soon</b>"
    assert before["summary"].get("type") == "text"
    assert before["link"].get("href") == item.full_url

    item.slug = "renamed"
    item.save()
    assert read_entry()["id"].text == before["id"].text


def test_links_are_shown_only_while_their_pages_are_public(client):
    cast = rounds.boards()
    consultation = open_consultation(cast)
    guide = add_guide("Benefits")
    item = add_news(listing=add_listing("Otters"), guide=guide, consultation=Consultation.objects.get())
    assert read_titles(client, item.url, ".described-links__link") == ["Otters", "Benefits", "Consultation: Parks"]
    assert "Find out more" in client.get(item.url).text

    Service.objects.update(status=Status.INACTIVE)
    guide.unpublish()
    consultations.cancel_consultation(consultation=consultation, reason="Opened too soon.", by=cast.lead)

    assert "Find out more" not in client.get(item.url).text


def test_the_mailing_list_is_linked_once_it_is_set(client, site_settings):
    assert "by email" not in client.get("/latest-news/").text

    site_settings.mailing_list_url = "https://example.org/sign-up"
    site_settings.save()

    assert "by email" in page(client, "/latest-news/").select_one('main a[href="https://example.org/sign-up"]').text
    assert page(client, "/").select('footer a[href="https://example.org/sign-up"]')


def test_the_list_leaves_its_url_to_an_existing_page(home):
    NewsIndexPage.objects.get().delete()
    home.refresh_from_db()
    home.add_child(instance=StandardPage(title="Latest news"))

    assert get_or_create_index(home).url == "/latest-news-1/"


@pytest.fixture
def search(client, settings, tmp_path):
    settings.DATA_DIR = tmp_path

    def find(query):
        indexing_actions.rebuild()
        return [each["title"] for each in client.get("/local-offer/search.json", {"q": query}).json()["results"]]

    return find


@pytest.mark.everyday
def test_search_leads_with_new_news_that_the_query_names(search):
    add_listing("Gliders", description="Ice skating lessons.")
    add_news("Ice skating lessons")

    assert search("ice skating lessons") == ["Ice skating lessons", "Gliders"]
    assert search("news") == ["Ice skating lessons"]


def test_old_news_is_found_only_by_words_that_no_listing_has(search):
    add_listing("Gliders", description="Ice skating lessons.")
    add_news("Ice skating lessons at Wombat Arena", days_ago=OLD)

    assert search("ice skating lessons") == ["Gliders"]
    assert set(search("ice skating lessons wombat arena")) == {"Gliders", "Ice skating lessons at Wombat Arena"}
