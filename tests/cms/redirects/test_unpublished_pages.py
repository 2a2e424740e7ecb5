"""Renaming or moving a page while it is unpublished."""

import pytest
from wagtail.contrib.redirects.models import Redirect

from cms.models import StandardPage


def add_page(parent, slug, *, live=True):
    page = parent.add_child(instance=StandardPage(title=slug, slug=slug, live=False))
    if live:
        publish(page)
    return page


def publish(page):
    page.refresh_from_db()
    page.save_revision().publish()
    page.refresh_from_db()


@pytest.fixture
def rename(django_capture_on_commit_callbacks):
    def rename(page, slug):
        with django_capture_on_commit_callbacks(execute=True):
            page.slug = slug
            page.save()

    return rename


@pytest.fixture
def travel(home):
    """An unpublished page with a live child."""
    page = add_page(home, "travel")
    add_page(page, "buses")
    page.unpublish()
    return page


def test_the_old_url_redirects_only_once_the_page_is_published_again(client, travel, rename):
    rename(travel, "transport")
    while_unpublished = client.get("/travel/")
    publish(travel)

    assert while_unpublished.status_code == 404
    assert "transport" not in while_unpublished.text
    assert client.get("/travel/").url == "/transport/"


def test_a_live_child_redirects_at_once(client, travel, rename):
    rename(travel, "transport")

    assert client.get("/travel/buses/").url == "/transport/buses/"


def test_moving_redirects_too(client, home, travel):
    travel.move(add_page(home, "school"), "last-child")
    publish(travel)

    assert client.get("/travel/").url == "/school/travel/"
    assert client.get("/travel/buses/").url == "/school/travel/buses/"


def test_a_slug_that_was_never_public_is_not_recorded(home, rename):
    draft = add_page(home, "first-idea", live=False)
    withdrawn = add_page(home, "respite")
    withdrawn.unpublish()

    rename(draft, "second-idea")
    rename(withdrawn, "closing-the-centre")
    rename(withdrawn, "short-breaks")

    assert [redirect.old_path for redirect in Redirect.objects.all()] == ["/respite"]
