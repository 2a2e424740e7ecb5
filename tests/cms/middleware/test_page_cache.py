"""The page cache serves only anonymous visitors, and never a stale page."""

from datetime import timedelta

import pytest
from django.core.cache import caches
from django.core.management import call_command
from django.db import connection, transaction
from django.http import HttpResponse
from django.test import Client
from django.test.utils import CaptureQueriesContext
from django.urls import get_resolver, reverse
from django.utils import timezone
from wagtail.models import PageViewRestriction

from cms.middleware.page_cache import CACHED_VIEWS
from cms.models import StandardPage, User
from cms.operations.jobs.schedule import sync_search_index
from governance.core.redaction.actions import withhold
from governance.models import Decision, Person, Withholding
from governance.plan import selectors as plan_selectors
from localoffer.imports.actions.run import import_services
from localoffer.listings.actions.suspend import suspend
from localoffer.listings.related import get_similar_listings
from localoffer.models import GuidePage, Service
from search.indexing import outbox
from search.lib.request_cache import cache_per_request, request_cache_scope
from search.models import CountedForm
from signpost import settable_clock
from signpost.caching.dependencies import depend_on_result
from tests.localoffer.support.content import add_saturday_club
from tests.localoffer.support.feeds import a_service
from tests.stress.processes import run_concurrently

PAGE = "/privacy/"
WHATS_ON = "/local-offer/whats-on/"


@pytest.fixture(autouse=True)
def clock(settings, monkeypatch):
    """Turn the cache on, and stop its clock."""
    settings.PAGE_CACHE = True
    caches["pages"].clear()
    clock = Clock()
    monkeypatch.setattr("cms.middleware.page_cache.timezone", clock)
    return clock


class Clock:
    def __init__(self):
        self.moment = timezone.now()

    def now(self):
        return self.moment


@pytest.fixture
def page(db):
    return StandardPage.objects.get(slug="privacy")


@cache_per_request
def count_users():
    return User.objects.count()


@depend_on_result
def has_many_users():
    return count_users() > 100


def is_hit(response):
    return response.get("Cache-Status") == "Signpost; hit"


def store(client, url):
    """Request a page until it is cached. The first request may write, such as by creating a rendition."""
    responses = [client.get(url) for _ in range(3)]
    assert is_hit(responses[-1])
    return responses[-1]


def test_listed_views_exist():
    apps = get_resolver().namespace_dict
    for view in CACHED_VIEWS:
        namespace, _, name = view.rpartition(":")
        assert name in (apps[namespace][1] if namespace else get_resolver()).reverse_dict


@pytest.mark.parametrize("encoding", ["", "gzip"])
def test_hit_repeats_response_in_one_query(client, db, encoding):
    client.get(PAGE, headers={"accept-encoding": "" if encoding else "gzip"})
    first = client.get(PAGE, headers={"accept-encoding": encoding})
    with CaptureQueriesContext(connection) as queries:
        second = client.get(PAGE, headers={"accept-encoding": encoding})

    assert len(queries) == 1
    assert second.content == first.content
    assert second.get("Content-Encoding", "") == encoding
    differing = dict(first.headers).items() ^ dict(second.headers).items()
    assert {name for name, _ in differing} == {"Cache-Status", "X-Request-ID"}
    assert "Content-Security-Policy" in second


def test_hit_is_logged(client, db, caplog):
    store(client, PAGE)
    with caplog.at_level("INFO", "signpost.access"):
        client.get(PAGE)
    assert f"GET {PAGE} 200" in caplog.text


def test_revalidation_gets_304_and_fills_cache(client, db):
    headers = {"accept-encoding": "gzip"}
    headers["if-none-match"] = client.get(PAGE, headers=headers)["ETag"]
    caches["pages"].clear()

    miss, hit = client.get(PAGE, headers=headers), client.get(PAGE, headers=headers)

    assert [(each.status_code, is_hit(each)) for each in (miss, hit)] == [(304, False), (304, True)]
    assert client.get(PAGE, headers={"accept-encoding": "gzip"}).content


@pytest.mark.parametrize(
    "personal",
    [
        {"headers": {"cookie": "sessionid=abc"}},
        {"headers": {"cookie": "my_list=abc"}},
        {"headers": {"cookie": "messages=abc"}},
        {"headers": {"authorization": "Basic abc"}},
        {"query_params": {"near": "CV1 1AA"}},
        {"query_params": {"utm_source": "newsletter", "near": "CV1 1AA"}},
    ],
)
def test_personal_request_is_neither_stored_nor_served(db, personal):
    Client().get(PAGE, **personal)
    assert not is_hit(Client().get(PAGE))
    assert not is_hit(Client().get(PAGE, **personal))


@pytest.mark.parametrize("other", [{"secure": True}, {"headers": {"host": "localhost"}}])
def test_each_origin_has_its_own_copy(client, db, other):
    store(client, PAGE)
    assert not is_hit(client.get(PAGE, **other))


@pytest.mark.parametrize("url", ["/local-offer/search/", "/local-offer/comments/new/", "/account/login/", "/nothing/"])
def test_forms_and_errors_are_not_stored(db, url):
    Client().get(url)
    assert not is_hit(Client().get(url))


@pytest.mark.parametrize("header", ["Set-Cookie", "private", "no-store"])
def test_personal_response_is_not_stored(db, monkeypatch, header):
    def serve(*args):
        response = HttpResponse("Hello")
        if header == "Set-Cookie":
            response.set_cookie("name", "value")
        else:
            response["Cache-Control"] = header
        return response

    monkeypatch.setattr(StandardPage, "serve", serve)
    assert Client().get(PAGE).text == "Hello"
    assert not is_hit(Client().get(PAGE))


def test_restricted_page_is_not_stored(client, page):
    store(client, PAGE)
    PageViewRestriction.objects.create(page=page, restriction_type="password", password="secret")

    responses = [Client().get(PAGE) for _ in range(2)]

    assert not any(map(is_hit, responses))
    assert 'type="password"' in responses[1].text


def test_publishing_and_unpublishing_are_visible(client, page):
    store(client, PAGE)
    page.title = "Your information"
    page.save_revision().publish()
    assert "Your information" in client.get(PAGE).text

    store(client, PAGE)
    page.refresh_from_db()
    page.unpublish()
    assert client.get(PAGE).status_code == 404


def test_import_is_visible(client, db):
    import_services([a_service(description="Music")], source="feed")
    url = Service.objects.get().get_absolute_url()
    store(client, url)

    import_services([a_service(description="Trampolining")], source="feed")

    assert "Trampolining" in client.get(url).text


def test_a_write_discards_only_pages_that_read_it(client, db, monkeypatch):
    monkeypatch.setattr(StandardPage, "serve", lambda *args: HttpResponse(f"{User.objects.count()} users"))
    before = store(client, PAGE).text
    store(client, WHATS_ON)

    User.objects.create_user("new@example.org")
    CountedForm.objects.create(mark="a", hour=timezone.now())

    assert client.get(PAGE).text != before
    assert is_hit(client.get(WHATS_ON))


def test_a_page_follows_its_menu_but_not_the_tables_behind_it(client, db):
    assert "What’s on" not in store(client, "/decisions/").text

    club = add_saturday_club().service
    assert "What’s on" in client.get("/decisions/").text

    store(client, "/decisions/")
    club.description = "Swimming."
    club.save()
    StandardPage.objects.get(slug="privacy").save_revision()
    assert is_hit(client.get("/decisions/"))


def test_a_menu_cannot_hide_the_pages_own_reads_in_a_per_request_cache(client, db, monkeypatch):
    @request_cache_scope()
    def serve(*args):
        has_many_users()
        return HttpResponse(f"{count_users()} users")

    monkeypatch.setattr(StandardPage, "serve", serve)
    before = store(client, PAGE).text

    User.objects.create_user("new@example.org")

    assert client.get(PAGE).text != before


def test_a_progress_update_keeps_listings_and_guides(client, demonstration):
    listing = Service.objects.get(slug="ripple-swimming-lessons").get_absolute_url()
    guide = GuidePage.objects.in_english().get(slug="short-breaks").url
    for url in (listing, guide, "/plan/"):
        store(client, url)
    lead = Client()
    lead.force_login(User.objects.get(email="lead@example.org"))
    action = plan_selectors.actions().filter(priority__year=plan_selectors.current_year())[0]

    values = {"status": "green", "text": "On track.", "dated": timezone.localdate()}
    assert lead.post(reverse("plan_admin:update", args=[action.pk]), values).status_code == 302

    assert [is_hit(client.get(url)) for url in (listing, guide, "/plan/")] == [True, True, False]


def test_signing_in_keeps_pages(client, db):
    user = User.objects.create_user("new@example.org")
    store(client, PAGE)
    Client().force_login(user)
    assert is_hit(client.get(PAGE))


def test_page_lasts_until_the_hour_ends(client, db, clock):
    clock.moment = clock.moment.replace(minute=10, second=0)
    store(client, PAGE)

    clock.moment += timedelta(minutes=49, seconds=59)
    assert is_hit(client.get(PAGE))

    clock.moment += timedelta(seconds=1)
    assert not is_hit(client.get(PAGE))


@pytest.mark.parametrize("url", ["/", WHATS_ON, "/local-offer/services/morning-swim/"])
def test_page_expires_when_a_session_ends(client, db, clock, monkeypatch, url):
    clock.moment = settable_clock.now().replace(hour=10, minute=5, second=0)
    monkeypatch.setattr(settable_clock, "now", clock.now)
    session = {"freq": "WEEKLY", "byday": f"{clock.moment:%a}"[:2].upper(), "opens_at": "09:00", "closes_at": "10:30"}
    import_services([a_service("Morning swim", schedules=[session], send={"kind": "activity"})], source="feed")
    before = store(client, url).text

    clock.moment += timedelta(minutes=24)
    assert is_hit(client.get(url))

    clock.moment += timedelta(minutes=1)
    assert client.get(url).text != before


@pytest.mark.parametrize("url", ["/", WHATS_ON, "/decisions/", "/local-offer/schools/"])
def test_tracking_parameters_share_the_page_and_leave_no_trace(client, db, url):
    tracked = store(client, f"{url}?utm_source=first-visitor&fbclid=first-visitor")

    assert "first-visitor" not in tracked.text
    assert is_hit(client.get(url))
    assert is_hit(client.get(f"{url}?gclid=another"))


def test_idle_scheduled_jobs_keep_pages(client, db):
    def run_frequent_jobs():
        call_command("publish_scheduled")
        call_command("send_webhooks", "--queue")
        sync_search_index()

    run_frequent_jobs()
    store(client, PAGE)
    run_frequent_jobs()
    assert is_hit(client.get(PAGE))


def test_date_rolls_over(client, db, settings):
    settings.TODAY = timezone.localdate()
    period = {"valid_to": str(settings.TODAY), "valid_from": str(settings.TODAY), "dtstart": str(settings.TODAY)}
    session = {"freq": "WEEKLY", "byday": f"{settings.TODAY:%a}"[:2].upper(), "opens_at": "10:00"} | period
    import_services([a_service("Last session", schedules=[session], send={"kind": "activity"})], source="feed")
    assert "Last session" in store(client, WHATS_ON).text

    settings.TODAY += timedelta(days=1)

    assert "Last session" not in client.get(WHATS_ON).text


def test_page_rendered_before_indexing_is_replaced(client, demonstration):
    listing = next(each for each in Service.objects.published() if get_similar_listings(each))
    url, similar = listing.get_absolute_url(), Service.objects.get(pk=get_similar_listings(listing)[0].id)
    with outbox.defer_indexing():
        with transaction.atomic():
            similar.name += " renamed"
            similar.save()
        store(client, url)

    response = client.get(url)

    assert not is_hit(response)
    assert " renamed" in response.text


def test_changes_in_another_process_are_visible(client, demonstration):
    listing = Service.objects.published().first()
    decision = Decision.records.get(title__startswith="Overnight short breaks")
    listing_url, decision_url = listing.get_absolute_url(), f"/decisions/{decision.pk}/"
    editor = User.objects.get(email="editor@example.org")
    officer = Person.objects.get(user__email="monitoring@example.org")

    store(client, listing_url)
    (result,) = run_concurrently(lambda: transaction.atomic(suspend)(service=listing, reason="A concern", by=editor))
    assert result.returned == "Suspension"
    assert client.get(listing_url).status_code == 410

    assert "Thirty families" in store(client, decision_url).text
    (result,) = run_concurrently(lambda: withhold(subject=decision, ground=Withholding.Ground.PERSONAL, by=officer))
    assert result.returned == "Withholding"
    assert "Thirty families" not in client.get(decision_url).text
