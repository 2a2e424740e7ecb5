"""Busy sites, the sitemaps in robots.txt, and pages with too many elements."""

import time
from types import SimpleNamespace
from unittest.mock import Mock

import pytest
from django.urls import reverse
from django.utils.http import http_date
from wagtail.documents.models import Document

from cms.launch.site_import import progress, selectors, tasks
from cms.launch.site_import.sources import downloader, markup
from cms.launch.site_import.sources.saved import SavedSource
from cms.launch.site_import.sources.web import WebSource
from cms.models import HomePage, SiteImport, User
from signpost.inputs import limits
from tests.cms.launch.site_import.sources.support import make_page, make_sitemap, read_outcomes
from tests.localoffer.support.local_server import serving

ALL_READ = {"/": "read", "/a": "read", "/b": "read"}


@pytest.fixture(autouse=True)
def slowdowns(monkeypatch):
    seconds = []
    monkeypatch.setattr(downloader, "time", SimpleNamespace(sleep=seconds.append, monotonic=time.monotonic))
    return seconds


@pytest.fixture
def old_site(local_downloads):
    with serving() as server:
        server.bodies = {
            "/": make_page("SEND", "a", "b"),
            "/a": b'<h1>Buses</h1><p>Read the <a href="/times.txt">bus times</a> before you set off.</p>',
            "/b": make_page("B"),
            "/times.txt": b"Every hour",
        }
        yield server


def crawl(old_site, wait=time.sleep):
    return read_outcomes(WebSource(old_site.address, wait=wait), old_site.address)


def run_import(old_site, monkeypatch, sleep):
    monkeypatch.setattr(progress, "time", SimpleNamespace(sleep=sleep, monotonic=time.monotonic))
    site_import = SiteImport.objects.create(source=old_site.address, parent=HomePage.objects.get())
    for status in (SiteImport.Status.READING, SiteImport.Status.IMPORTING):
        SiteImport.objects.update(status=status)
        tasks.continue_import.call(site_import_id=site_import.pk, status=status, user_id=None)


@pytest.mark.parametrize("path", ["/a", "/robots.txt"])
@pytest.mark.parametrize("status", [429, 503])
def test_retry_after_is_obeyed_and_later_requests_are_slower(old_site, slowdowns, path, status):
    old_site.answers[path] = (status, {"Retry-After": "90"})
    wait = Mock(side_effect=lambda seconds: old_site.answers.clear())

    assert crawl(old_site, wait) == ALL_READ
    wait.assert_called_once_with(90)
    assert (slowdowns[0], slowdowns[-1]) == (0, 1)


@pytest.mark.parametrize(
    ("header", "expected"),
    [("", [5, 10, 20, 40]), ("200", [200, 100]), (http_date(2**32), [300])],
)
def test_waiting_for_one_page_is_limited(old_site, header, expected):
    old_site.answers["/a"] = (429, {"Retry-After": header})
    waits = []

    assert crawl(old_site, waits.append) == ALL_READ | {"/a": "rate_limited"}
    assert waits == expected


def test_site_that_stays_busy_is_left_alone(old_site):
    old_site.bodies["/"] = make_page("SEND", "1", "2", "3", "b")
    old_site.answers = dict.fromkeys(["/1", "/2", "/3"], (429, {}))

    assert crawl(old_site, Mock())["/b"] == "rate_limited"
    assert old_site.asked[-1].path == "/3"


@pytest.mark.parametrize("path", ["/a", "/times.txt"])
def test_import_shows_that_it_is_waiting(db, client, old_site, monkeypatch, path):
    client.force_login(User.objects.create(email="admin@example.org", is_superuser=True))
    old_site.answers[path] = (429, {"Retry-After": "2"})
    screens = []

    def sleep(seconds):
        site_import = SiteImport.objects.get()
        screens.append(client.get(reverse("site_import:status", args=[site_import.pk])).text)
        SiteImport.objects.update(updated_at=site_import.updated_at - selectors.STOPPED_AFTER)
        old_site.answers.clear()

    run_import(old_site, monkeypatch, sleep)

    assert "in 2 seconds." in screens[0]
    assert "in 1 second." in screens[1]
    assert SiteImport.objects.get().wait_seconds == 0
    assert Document.objects.count() == 1


def test_discarding_ends_the_wait_without_blaming_the_page(db, old_site, monkeypatch):
    old_site.answers["/times.txt"] = (429, {"Retry-After": "60"})
    sleep = Mock(side_effect=lambda seconds: SiteImport.objects.update(status=SiteImport.Status.DISCARDING))

    run_import(old_site, monkeypatch, sleep)

    sleep.assert_called_once()
    assert not SiteImport.objects.get().pages.exclude(error="").exists()


def test_sitemaps_in_robots_txt_are_read_if_they_are_on_the_site(old_site):
    with serving() as other:
        rules = f"Sitemap: {other.address}/1.xml\nSitemap: {old_site.address}/2.xml\r\nsitemap: /3.xml"
        old_site.bodies["/robots.txt"] = rules.encode()
        old_site.bodies["/2.xml"] = make_sitemap("/a")
        old_site.bodies["/3.xml"] = make_sitemap("/b")
        old_site.bodies["/"] = make_page("SEND")

        assert crawl(old_site) == ALL_READ
        assert other.asked == []


@pytest.mark.parametrize("encoding", ["utf-8", "utf-16"])
def test_page_with_too_many_elements_is_refused_without_parsing_it_all(old_site, tmp_path, encoding):
    html = "<p>x" * limits.MAX_SITE_PAGE_ELEMENTS + '<a href="/c">C</a>'
    content = html.encode(encoding)
    old_site.bodies["/a"] = content
    (tmp_path / "a.html").write_bytes(content)

    assert crawl(old_site) == ALL_READ | {"/a": "too_many_elements"}
    assert [page.code for page in SavedSource(tmp_path).iter_pages()] == ["too_many_elements"]
    assert markup.read_markup(content).links == []
