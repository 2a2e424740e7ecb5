"""A guide with a privacy setting is left out of search and every public list."""

import pytest
from django.urls import reverse
from wagtail.actions.move_page import MovePageAction
from wagtail.models import PageViewRestriction

import search.indexing.actions
from cms.models import FooterSettings, HomePage, StandardPage
from localoffer.models import Comment, GuideIndexPage, GuidePage, LocalOfferPage

pytestmark = pytest.mark.usefixtures("council")

TITLE = "Apply for a swimming badge"
SEARCHES = (
    reverse("localoffer:suggestions") + "?q=badg",
    "/local-offer/search/?q=badge",
    "/local-offer/search.json?q=badge",
    reverse("localoffer:search-atom") + "?q=badge",
)
LISTS = ("/local-offer/guides/", "/sitemap.xml")


@pytest.fixture
def guide():
    return GuidePage.objects.get(title=TITLE)


def showing(client, urls):
    responses = {url: client.get(url).text for url in urls}
    return [url for url, text in responses.items() if TITLE in text or "guides/swimming-badge" in text]


def restrict(page, restriction_type="login"):
    return PageViewRestriction.objects.create(page=page, restriction_type=restriction_type, password="secret")


@pytest.mark.parametrize(("levels_up", "restriction_type"), [(0, "password"), (1, "login"), (2, "groups")])
def test_guide_leaves_and_returns_on_the_next_request(client, settings, guide, levels_up, restriction_type):
    settings.PAGE_CACHE = True
    FooterSettings.objects.update_or_create(defaults={"links": [{"type": "page", "value": {"page": guide.pk}}]})
    everywhere = [*SEARCHES, *LISTS]
    assert showing(client, everywhere) == everywhere

    restriction = restrict(guide.get_ancestors(inclusive=True).reverse()[levels_up], restriction_type)
    assert showing(client, everywhere) == []

    restriction.delete()
    assert showing(client, everywhere) == everywhere


def test_guide_leaves_when_moved_under_a_private_page(client):
    staff = HomePage.objects.get().add_child(instance=StandardPage(title="Staff"))
    offer = staff.add_child(instance=LocalOfferPage(title="Staff offer"))
    restrict(staff)
    assert showing(client, SEARCHES)

    MovePageAction(GuideIndexPage.objects.get(), offer, pos="last-child").execute()

    assert showing(client, SEARCHES) == []


def test_alias_is_as_private_as_its_source(client, guide):
    guide.create_alias(update_slug="swimming-badge-2").create_alias(update_slug="swimming-badge-3")
    assert "swimming-badge-3" in client.get(SEARCHES[2]).text

    restrict(guide)

    assert showing(client, [*SEARCHES, *LISTS]) == []


def test_set_up_removes_a_private_guide_that_was_left_in_the_index(client, guide):
    PageViewRestriction.objects.bulk_create([PageViewRestriction(page=guide, restriction_type="login")])
    assert showing(client, SEARCHES)

    search.indexing.actions.bring_up_to_date()

    assert showing(client, SEARCHES) == []


def test_comment_does_not_link_to_a_private_guide(guide):
    restrict(guide)

    assert Comment(guide=guide).subject_url == ""
