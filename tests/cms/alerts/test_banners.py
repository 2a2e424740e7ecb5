"""Alert banners show where and when the editor chose."""

from datetime import UTC, datetime, timedelta

import pytest
from django.core.cache import caches
from django.db import connection
from django.template.loader import render_to_string
from django.test.utils import CaptureQueriesContext
from django.urls import reverse
from django.utils import timezone
from wagtail.contrib.redirects.models import Redirect

from cms.alerts.links import is_dead_link
from cms.alerts.selectors import get_alert_banners
from cms.models import AlertBanner
from localoffer.imports.actions.run import import_services
from localoffer.models import GuideIndexPage, GuidePage, KeyGuide, Service, Term, TopicPage
from tests.cms.accounts.support import make_user
from tests.localoffer.support.feeds import a_service

pytestmark = pytest.mark.django_db

MESSAGE = "School transport is cancelled today"
FORM = {"message": MESSAGE, "ends_at": "2099-07-01 17:00", "is_site_wide": "on"}


@pytest.fixture
def banner():
    return AlertBanner.objects.create(message=MESSAGE, ends_at=timezone.now() + timedelta(days=1))


def add_guide(title):
    return GuideIndexPage.objects.get().add_child(instance=GuidePage(title=title, summary=title, body="Text"))


def find_showing(client, urls):
    return [url for url in urls if MESSAGE in client.get(url).text]


def test_it_starts_and_ends_on_time_despite_caches(client, settings, monkeypatch, site_settings):
    settings.PAGE_CACHE = True
    caches["pages"].clear()
    start = timezone.now().replace(minute=10)
    end = start.replace(minute=20)
    AlertBanner.objects.create(message=MESSAGE, starts_at=start, ends_at=end, is_site_wide=True)

    def get_at(moment, etag=""):
        monkeypatch.setattr(timezone, "now", lambda: moment)
        return client.get("/privacy/", headers={"if-none-match": etag})

    for moment, is_shown in ((start, True), (end, False)):
        *_, before = (get_at(moment - timedelta(seconds=1)) for _ in range(3))
        after = get_at(moment, before["ETag"])

        assert (before["Cache-Status"], before["Cache-Control"]) == ("Signpost; hit", "no-cache")
        assert after.status_code == 200
        assert (MESSAGE in before.text, MESSAGE in after.text) == (not is_shown, is_shown)


def test_a_topic_covers_its_page_guides_listings_and_search(client, home, banner):
    topic = Term.objects.get(vocabulary__code="topic", code="travel-and-transport")
    subtopic = Term.objects.create(vocabulary=topic.vocabulary, parent=topic, name="Taxis")
    banner.topics.add(topic)
    page = home.add_child(instance=TopicPage(title="Travel", summary="Travel", topic=topic))
    guide = add_guide("Buses")
    guide.terms.create(term=topic)
    guide.save()
    import_services([a_service("Taxi"), a_service("Swim")], source="test")
    taxi = Service.objects.get(name="Taxi")
    taxi.terms.create(term=subtopic)
    taxi.save()

    covered = [page.url, guide.url, taxi.get_absolute_url(), f"/local-offer/search/?topic={topic.code}"]
    others = ["/", add_guide("Money").url, Service.objects.get(name="Swim").get_absolute_url(), "/local-offer/search/"]

    assert find_showing(client, covered + others) == covered


def test_a_topic_page_without_a_category_covers_its_key_guides(client, home, banner):
    guide = add_guide("Annual reviews")
    page = home.add_child(instance=TopicPage(title="EHC plans", summary="Plans", key_guides=[KeyGuide(guide=guide)]))
    banner.topic_pages.add(page)

    assert find_showing(client, ["/", page.url, guide.url]) == [page.url, guide.url]
    page.delete()
    assert find_showing(client, ["/", guide.url]) == []


@pytest.mark.everyday
def test_urgent_help_has_no_banner_above_it(client, banner):
    AlertBanner.objects.update(is_site_wide=True)
    ordinary = ["/contact/", "/local-offer/search/?q=swimming"]
    urgent = ["/help-now/", "/local-offer/search/?q=my+son+has+taken+an+overdose"]

    assert find_showing(client, ordinary + urgent) == ordinary


def test_the_offline_copy_has_no_banner(rf, banner):
    AlertBanner.objects.update(is_site_wide=True)
    context = {"saved": [], "today": timezone.localdate()}

    assert MESSAGE in render_to_string("base.html", context, rf.get("/"))
    assert MESSAGE not in render_to_string("localoffer/shortlist/my_list_offline.html", context, rf.get("/"))


def test_an_editor_adds_ends_and_restarts_one_in_uk_time(client):
    client.force_login(make_user("editor", "Editor"))
    index = client.post(reverse("alert_banners:add"), FORM, follow=True)
    banner = AlertBanner.objects.get()
    end_url = reverse("alert_banners:end", args=[banner.pk])
    assert banner.ends_at == datetime(2099, 7, 1, 16, tzinfo=UTC)
    assert end_url in index.text
    assert MESSAGE in client.get("/").text

    client.post(end_url, follow=True)
    assert MESSAGE not in client.get("/").text

    client.post(reverse("alert_banners:edit", args=[banner.pk]), FORM, follow=True)
    client.force_login(make_user("auditor", "Auditor"))
    client.post(end_url)
    assert MESSAGE in client.get("/").text


@pytest.mark.parametrize(
    ("change", "field", "code"),
    [
        ({"ends_at": ""}, "ends_at", "required"),
        ({"ends_at": "2020-01-01 09:00"}, "ends_at", "already_ended"),
        ({"starts_at": "2099-07-02 09:00"}, "ends_at", "ends_before_start"),
        ({"is_site_wide": ""}, "is_site_wide", "invalid_scope"),
        ({"link_url": "/contact/"}, "link_text", "link_text_required"),
        ({"link_url": "javascript:go()", "link_text": "Go"}, "link_url", "invalid_link"),
        ({"link_url": "/snow", "link_text": "Go"}, "link_url", "dead_link"),
    ],
)
def test_a_refused_form_keeps_its_input(client, change, field, code):
    client.force_login(make_user("editor", "Editor"))

    response = client.post(reverse("alert_banners:add"), FORM | change)

    assert response.context["form"].has_error(field, code)
    assert MESSAGE in response.text


def test_only_links_to_nothing_on_this_site_are_dead(settings):
    Redirect.add_redirect("/ice", "/contact/")
    draft = add_guide("Snow")
    draft.unpublish()
    dead = [draft.url, f"{settings.SITE_URL}/snow/", "/cy/snow/", "/snow.pdf", "/local-offer/services/snow/"]
    working = ["/", "/contact#top", "/ice/", "/local-offer/search?q=bus", add_guide("Bus").url, "https://example.org/a"]

    assert list(filter(is_dead_link, dead + working)) == dead


def test_a_change_to_listings_does_not_reload_the_pages_of_a_topic(rf, home, banner):
    banner.topics.add(Term.objects.get(vocabulary__code="topic", code="travel-and-transport"))
    import_services([a_service("Taxi")], source="test")
    guide = add_guide("Buses")
    get_alert_banners(rf.get("/"), guide)
    Service.objects.update(description="Changed")

    with CaptureQueriesContext(connection) as queries:
        get_alert_banners(rf.get("/"), guide)

    assert not [query for query in queries if "localoffer_" in query["sql"]]


def test_the_home_page_does_not_load_the_pages_of_a_topic(rf, home, banner):
    banner.topics.add(Term.objects.get(vocabulary__code="topic", code="travel-and-transport"))

    with CaptureQueriesContext(connection) as queries:
        get_alert_banners(rf.get("/"), home)

    assert not [query for query in queries if "localoffer_" in query["sql"]]
