"""A provider gives a calendar, an editor approves it, and every public view follows it."""

from datetime import timedelta

import pytest
from django.core import mail, serializers
from django.core.management import call_command
from django.test import Client
from django.urls import reverse
from django.utils import timezone

import search.indexing.actions
from localoffer.bootstrap import set_up_change_rules
from localoffer.imports.actions.run import import_services
from localoffer.listings.actions.restore import restore
from localoffer.listings.provenance import get_manually_edited_fields
from localoffer.merging.actions import validate_merge
from localoffer.models import CalendarFeed, Provider, ProviderAccess, Schedule, Service
from localoffer.schedules.calendar_dates import OUT_OF_DATE
from signpost.errors import error_codes
from tests import accounts
from tests.localoffer.calendars.support import CHILD, EXPORTS, GOOGLE, TODAY, UNCHANGED, wrap
from tests.localoffer.providers.support import send, sign_in_as, url_for
from tests.localoffer.shortlist.support import press_button
from tests.localoffer.support.council import at, club, key, page, session_rows, text, topics
from tests.localoffer.support.editors import dashboard_links, form_of
from tests.localoffer.support.feeds import a_service
from tests.localoffer.support.oruk_feed import FEED

PATH = "/private-key123/basic.ics"
WHATS_ON = "/local-offer/whats-on/"


@pytest.fixture
def swimming(db, settings, tmp_path):
    settings.DATA_DIR = tmp_path
    settings.TODAY = TODAY
    set_up_change_rules()
    times = [
        {"id": key(day), "freq": "WEEKLY", "byday": day, "opens_at": "09:00", "closes_at": "09:45"}
        for day in ("SA", "WE")
    ]
    listing = a_service(
        "Quill swimming",
        schedules=times,
        service_at_locations=[at("CV6 1AA", 52.428, -1.508)],
        attributes=topics("Things to do"),
        send={"kind": "activity"},
    )
    assert import_services([listing, club("Chess", "MO")], source="test").refused == 0
    Schedule.objects.filter(byday="SA").update(minimum_age=5, maximum_age=8, price=3, season="term_time")
    return Service.objects.get(name="Quill swimming")


@pytest.fixture
def provider(swimming):
    account = Provider.objects.create(email="pat@quill.example", joined_on=TODAY, terms_accepted_on=TODAY)
    ProviderAccess.objects.create(provider=account, service=swimming, given_on=TODAY)
    return sign_in_as(Client(), account)


@pytest.fixture
def editor(swimming):
    return accounts.signed_in("Editor")


@pytest.fixture
def requested(swimming, provider, server):
    server.bodies[PATH] = UNCHANGED
    session = swimming.schedules.get(byday="SA")
    url = url_for("provider-calendar", swimming.slug)
    assert send(provider, url, session=session.pk, address=server.address + PATH, words="swim").status_code == 302
    return CalendarFeed.objects.get()


@pytest.fixture
def feed(requested, editor):
    submit(editor, reverse("calendars:review", args=[requested.pk]))
    return CalendarFeed.objects.get()


@pytest.fixture
def run_night(django_capture_on_commit_callbacks):
    def run():
        with django_capture_on_commit_callbacks(execute=True):
            call_command("read_calendars")

    return run


def submit(client, url, **values):
    response = client.post(url, form_of(client, url) | values)
    assert response.status_code == 302, response.context["form"].errors
    return response


def on(day):
    return {"from": day, "to": day}


def whats_on(day):
    return " ".join(session_rows(page(Client(), WHATS_ON, **on(day))))


def search_card(query="swimming"):
    search.indexing.actions.sync()
    return " ".join(map(text, page(Client(), q=query).select(".card")))


@pytest.mark.release
@pytest.mark.parametrize("app", EXPORTS)
def test_whats_on_search_my_list_and_the_api_follow(client, swimming, feed, server, run_night, settings, app):
    search.indexing.actions.rebuild()
    other_session = swimming.schedules.filter(byday="WE").values().get()
    for day in ("2027-04-03", "2027-04-10"):
        press_button(client, "add", page(client, WHATS_ON, **on(day)).select_one(".card button")["value"])

    server.bodies[PATH] = EXPORTS[app]
    run_night()

    assert whats_on("2027-03-27").startswith("10am to midday")
    assert whats_on("2027-04-03").startswith("2pm to 4pm")
    assert "£3" in whats_on("2027-04-03")
    assert "5 to 8" in whats_on("2027-04-03")
    assert "Cancelled" in whats_on("2027-04-10")
    assert whats_on("2027-04-17").startswith("10am to midday")

    moved, cancelled = map(text, page(client, "/local-offer/my-list/").select(".card")[:2])
    assert "2pm to 4pm" in moved
    assert "The time has changed" in moved
    assert "Cancelled" in cancelled

    api = client.get(f"{FEED}/services/{swimming.pk}")
    dated = [row for row in api.json()["schedules"] if row.get("valid_from")]
    assert len({row["id"] for row in dated}) == 5
    assert [(row["valid_from"], row["opens_at"][:5], row["send"].get("except", [])) for row in dated[1:4]] == [
        ("2027-03-27", "10:00", []),
        ("2027-04-03", "14:00", []),
        ("2027-04-10", "10:00", ["2027-04-10"]),
    ]

    listing = text(page(client, swimming.get_absolute_url()))
    assert "On set dates, 10am to midday" in listing
    assert "Not on: Saturday 10 April" in listing
    assert "20270403T130000Z" in client.get(url_for("service-calendar", swimming.slug)).text
    for public in (api.text, listing):
        assert "key123" not in public
    rows = [*Schedule.history.all(), *CalendarFeed.objects.all()]
    assert CHILD not in serializers.serialize("json", rows)
    assert swimming.schedules.filter(byday="WE").values().get() == other_session

    settings.TODAY = TODAY.replace(month=4, day=1)
    run_night()
    assert "Next: Saturday 3 April, 2pm" in search_card()
    settings.TODAY = TODAY.replace(month=4, day=8)
    run_night()
    assert "Not on: Saturday 10 April" in search_card()
    assert "Next: Wednesday 14 April" in search_card()


def test_nothing_changes_or_is_fetched_until_an_editor_approves(requested, editor, server, run_night):
    run_night()

    assert len(server.asked) == 1
    assert whats_on("2027-03-20").startswith("9am")
    assert "1 calendar awaiting approval" in dashboard_links(editor)
    review = reverse("calendars:review", args=[requested.pk])
    assert page(editor, reverse("calendars:index")).find("a", href=review)
    preview = text(page(editor, review))
    assert "Saturday 3 April 2027, 10am to midday" in preview
    assert "key123" not in preview
    accounts.signed_in("Moderator").post(review)
    assert CalendarFeed.objects.get().approved_on is None


def test_an_editor_adds_a_calendar_to_a_venues_session(swimming, editor, server):
    server.bodies[PATH] = UNCHANGED
    chess = Service.objects.get(name="Chess")

    response = submit(editor, reverse("service:calendar", args=[chess.pk]), address=server.address + PATH)
    submit(editor, response.url)

    assert "Chess" in whats_on("2027-04-03")
    assert "Chess" not in whats_on("2027-03-22")


def test_a_provider_cannot_use_another_listings_session_or_calendar(swimming, feed, provider, server):
    chess = Schedule.objects.get(byday="MO")
    send(provider, url_for("provider-calendar", swimming.slug), session=chess.pk, address=server.address + PATH)
    assert CalendarFeed.objects.count() == 1

    CalendarFeed.objects.update(session=chess)
    assert send(provider, url_for("provider-calendar-remove", swimming.slug, feed.pk)).status_code == 404


@pytest.mark.parametrize(("status", "content"), [(404, GOOGLE), (200, wrap(""))], ids=["fails", "empties"])
def test_a_failure_keeps_the_dates_tells_people_once_and_warns_families_after_a_week(
    client, swimming, feed, editor, server, run_night, settings, status, content
):
    search.indexing.actions.rebuild()
    server.answers[PATH] = (status, {})
    server.bodies[PATH] = content
    mail.outbox.clear()

    def find_warnings(days_later):
        settings.TODAY = TODAY + timedelta(days=days_later)
        run_night()
        views = (whats_on("2027-04-03"), search_card(), text(page(client, swimming.get_absolute_url())))
        return [OUT_OF_DATE in view for view in views]

    assert find_warnings(7) == [False] * 3
    assert find_warnings(8) == [True] * 3
    assert whats_on("2027-04-03").startswith("10am")
    assert OUT_OF_DATE not in whats_on("2027-03-31")
    assert sorted(message.to[0] for message in mail.outbox) == ["editor@example.org", "pat@quill.example"]
    assert not any("key123" in message.body for message in mail.outbox)
    assert "1 calendar not updating" in dashboard_links(editor)

    server.answers.clear()
    server.bodies[PATH] = UNCHANGED
    assert find_warnings(9) == [False] * 3


def test_only_a_change_adds_a_version_and_imports_still_need_approval(swimming, feed, server, run_night):
    versions = Schedule.history.count()
    run_night()
    assert Schedule.history.count() == versions

    server.bodies[PATH] = GOOGLE
    run_night()
    assert Schedule.history.count() == versions + 1
    assert get_manually_edited_fields(Schedule, "service_id", [swimming.pk], whole=True)[swimming.pk]


@pytest.mark.everyday
def test_a_persons_price_and_cancellation_outlast_the_night(swimming, feed, editor, provider, server, run_night):
    submit(editor, reverse("service:edit", args=[swimming.pk]), **{"schedules-0-price": "4"})
    dates_page = url_for("provider-dates", swimming.slug)
    send(provider, dates_page, cancel=f"{feed.session_id}:2027-03-27")
    assert "Saturday 10 April" in text(page(provider, dates_page))
    server.bodies[PATH] = GOOGLE
    run_night()

    assert "£4" in whats_on("2027-04-03")
    assert "Cancelled" in whats_on("2027-03-27")
    assert "Saturday 10 April" not in text(page(provider, dates_page))
    times_page = page(provider, url_for("provider-change-page", swimming.slug, "times"))
    assert not times_page.select(f"[name^='schedule-{feed.session_id}-']")


def test_removing_a_calendar_brings_back_the_typed_times(swimming, feed, provider):
    send(provider, url_for("provider-calendar-remove", swimming.slug, feed.pk))

    session = Schedule.objects.get(pk=feed.session_id)
    assert (session.freq, session.season, session.valid_to) == ("WEEKLY", "term_time", None)
    assert whats_on("2027-03-20").startswith("9am to 9:45am")
    assert not CalendarFeed.objects.exists()


def test_restoring_a_version_leaves_the_calendars_dates(swimming, requested, editor):
    yesterday = timezone.now() - timedelta(days=1)
    for model in (Service, Schedule):
        model.history.update(history_date=yesterday)
    submit(editor, reverse("calendars:review", args=[requested.pk]))

    restore(service=swimming, at=yesterday, by=accounts.create_user())

    assert whats_on("2027-03-20").startswith("10am to midday")


def test_a_merge_cannot_lose_a_calendar(swimming, feed):
    listings = Service.objects.with_parts()
    errors = validate_merge(duplicate=listings.get(pk=swimming.pk), kept=listings.get(name="Chess"))

    assert error_codes(errors) == ["calendar"]
