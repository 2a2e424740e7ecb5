"""A site with little content links only to what it has."""

import pytest

from cms.legal.actions import draft_standard_wording
from cms.models import HomePage, StandardPage
from governance.core.ledger.actors import Command
from governance.indicators.actions import save_indicator
from governance.models import Indicator
from localoffer.models import (
    GuideTerm,
    Schedule,
    Service,
    Status,
    Term,
    TopicIndexPage,
    TopicPage,
)
from localoffer.topics.availability import get_empty_topics, get_independent_advice_url, get_search_hint
from search.backends import engine
from search.indexing.actions import bring_up_to_date
from tests.localoffer.support.content import add_guide, add_listing, add_saturday_club
from tests.localoffer.support.council import page, text

pytestmark = pytest.mark.usefixtures("directory")


def test_a_topic_is_empty_until_it_has_a_public_guide_or_listing():
    everything = set(get_empty_topics())
    guide = add_guide()
    add_listing()
    assert {term.code for term in everything - set(get_empty_topics())} == {"money-and-benefits", "things-to-do"}

    guide.unpublish()
    Service.objects.update(status=Status.DEFUNCT)

    assert set(get_empty_topics()) == everything


def hrefs(client, url="/", within="body"):
    return [link["href"] for link in page(client, url).select(f"{within} a[href]")]


def test_an_empty_site_links_to_no_search_or_empty_section(client, settings, tmp_path):
    settings.DATA_DIR = tmp_path
    bring_up_to_date()
    without_figures = Indicator(title="EHC plans", slug="ehc-plans", unit=Indicator.Unit.COUNT, is_public=True)
    save_indicator(indicator=without_figures, by=Command("set_up"))
    offer_pages = ["", "topics/", "ages-0-to-4/", "schools/", "comments/"]
    urls = ["/", "/strategies/", *(f"/local-offer/{path}" for path in offer_pages)]

    linked = {href for url in urls for href in hrefs(client, url)}

    assert [href for href in linked if href.startswith("/local-offer/search/")] == []
    assert not linked & {"/strategies/", "/plan/", "/decisions/", "/bodies/", "/scrutiny/", "/forward-plan/"}
    assert not linked & {f"/local-offer/{name}/" for name in ("guides", "topics", "whats-on", "print", "annual-report")}
    assert linked >= {
        "/help-now/",
        "/have-your-say/you-said-we-did/",
        "/local-offer/short-breaks-statement/",
    }
    assert not page(client, "/").select("#by-topic, #q-hint, [aria-describedby=q-hint]")


@pytest.mark.parametrize("url", ["/", "/local-offer/"])
def test_waiting_times_are_linked_once_there_is_a_service_to_wait_for(client, url):
    assert "/local-offer/waiting-times/" not in hrefs(client, url, within="main")

    add_listing("Autism assessment", "diagnosis-and-after")

    assert "/local-offer/waiting-times/" in hrefs(client, url, within="main")


def test_a_topic_page_replaces_only_its_own_tile(client):
    add_guide()
    add_listing()
    money = TopicPage(title="Money", summary="Benefits.", topic=Term.objects.get(code="money-and-benefits"))
    TopicIndexPage.objects.get().add_child(instance=money)

    tiles = hrefs(client, within="[aria-labelledby=by-topic] li")

    assert tiles == ["/local-offer/topics/money/", "/local-offer/search/?topic=things-to-do"]


def test_the_examples_follow_the_content():
    add_listing()
    assert get_search_hint() == "For example: things to do"

    add_guide("Sleep")
    assert get_search_hint() == "For example: help with sleep"

    add_guide("EHC plans")
    add_saturday_club("Swimming")
    assert get_search_hint() == HomePage().example


def test_an_editors_own_hint_is_shown_as_written(client):
    HomePage.objects.update(example="Try: football")

    assert text(page(client, "/").select_one("#q-hint")) == "Try: football"


def test_whats_on_is_linked_until_the_last_timetable_ends(client, settings, tmp_path):
    settings.DATA_DIR = tmp_path
    bring_up_to_date()
    clubs = TopicPage(title="Clubs", summary="Fun.", topic=Term.objects.get(code="things-to-do"))
    TopicIndexPage.objects.get().add_child(instance=clubs)
    add_saturday_club()
    assert hrefs(client, clubs.url).count("/local-offer/whats-on/") == 2  # the menu and the page

    Schedule.objects.update(valid_to="2020-01-01")

    assert "/local-offer/whats-on/" not in hrefs(client, clubs.url)


def test_independent_advice_is_on_the_contact_page_until_search_can_find_it(client):
    draft_standard_wording(StandardPage.objects.get(slug="contact")).publish()
    path, anchor = get_independent_advice_url().split("#")
    assert page(client, path).find(id=anchor).find_next("a")["href"].startswith("https://")

    add_listing("Bristol SENDIASS")

    assert get_independent_advice_url() == "/local-offer/search/?q=sendiass"


def test_the_home_page_runs_no_search(client, monkeypatch):
    add_guide("Sleep")
    monkeypatch.setattr(type(engine()), "search", lambda *args, **kwargs: pytest.fail("The home page searched"))

    assert page(client, "/").select("#by-topic")


def test_the_clubs_tile_needs_a_listing(client):
    topic = Term.objects.get(code="things-to-do")
    GuideTerm.objects.create(page=add_guide(), term=topic)
    clubs = TopicIndexPage.objects.get().add_child(instance=TopicPage(title="Clubs", summary="Fun.", topic=topic))
    assert clubs.url not in hrefs(client)
    assert topic.code in {term.code for term in get_empty_topics()}

    add_listing()

    assert clubs.url in hrefs(client)


def test_independent_advice_is_found_under_its_other_names(client):
    for name in ("Dementia Information, Advice and Support Service", "Train enthusiasts"):
        add_listing(name)
    assert get_independent_advice_url().startswith("/contact/")

    for name in ("Information, Advice & Support Service", "SEND IASS", "Shire SENDIAS"):
        listing = add_listing(name)
        bring_up_to_date()
        assert name in text(page(client, get_independent_advice_url()).main)
        Service.objects.filter(pk=listing.pk).update(status=Status.INACTIVE)
