"""Past events leave search and reviews, and their pages say that they are over."""

from datetime import date, time, timedelta

import pytest
from django.core.management import call_command
from django.test import Client

from localoffer.listings.freshness import load_rules
from localoffer.models import Kind, Location, Schedule, Service, ServiceAtLocation
from localoffer.reviews.actions.request import (
    SendingDays,
    close_answered,
    get_daily_quota,
    get_due_recipients,
    open_request,
)
from localoffer.reviews.selectors import forecast, summarise_freshness
from localoffer.search.documents import service_document, service_documents
from search.indexing.actions import rebuild
from search.indexing.daily_refresh import refresh_if_due
from search.query import Hit
from tests.localoffer.support.council import page, text, titles

DAY = date(2027, 1, 10)
pytestmark = pytest.mark.usefixtures("directory")


def create_event(**values) -> Service:
    return Service.objects.create(**{"name": "Relaxed show", "kind": Kind.EVENT, "email": "box@example.org"} | values)


def test_event_is_indexed_until_its_last_day(settings) -> None:
    event = create_event()
    at = ServiceAtLocation.objects.create(service=event, location=Location.objects.create(name="Theatre"))
    Schedule.objects.create(service_at_location=at, valid_from=DAY, valid_to=DAY)

    settings.TODAY = DAY
    assert [item.id for item in service_documents()] == [str(event.pk)]
    settings.TODAY = DAY + timedelta(days=1)
    assert list(service_documents()) == []
    assert service_document(str(event.pk)) is None


@pytest.mark.parametrize("renew", [refresh_if_due, lambda: call_command("maintain_listings")])
def test_daily_job_removes_past_events_from_search(client: Client, settings, tmp_path, renew) -> None:
    settings.DATA_DIR, settings.TODAY = tmp_path, DAY
    Schedule.objects.create(service=create_event(), valid_from=DAY, valid_to=DAY, opens_at=time(10))
    rebuild()
    assert titles(page(client, q="relaxed show")) == ["Relaxed show"]

    settings.TODAY = DAY + timedelta(days=1)
    renew()

    assert titles(page(client, q="relaxed show")) == []


def test_past_event_page_says_it_is_over(client: Client, settings) -> None:
    event = create_event()
    assert "When Contact the provider" in text(page(client, event.get_absolute_url()).main)
    Schedule.objects.create(service=event, valid_from=DAY, valid_to=DAY)

    settings.TODAY = DAY
    assert not page(client, event.get_absolute_url()).select(".govuk-warning-text")
    settings.TODAY = DAY + timedelta(days=1)
    content = text(page(client, event.get_absolute_url()).main)

    assert "This event ended on 10 January 2027." in content
    assert "When Contact the provider" not in content


@pytest.mark.parametrize("first_day", ["valid_from", "dtstart"])
def test_event_with_only_a_start_date_ends_that_day(client: Client, settings, first_day: str) -> None:
    """Imported feeds often give only a start date."""
    event, course = create_event(), create_event(name="Course", kind=Kind.ACTIVITY)
    for service in (event, course):
        Schedule.objects.create(service=service, **{first_day: DAY}, opens_at=time(10))

    assert not Service.objects.over(DAY).exists()
    settings.TODAY = DAY + timedelta(days=1)
    assert list(Service.objects.over(settings.TODAY)) == [event]
    content = text(page(client, event.get_absolute_url()).main)
    assert "This event ended on 10 January 2027." in content
    assert "The last day was" not in text(page(client, course.get_absolute_url()).main)


def test_activity_between_seasons_stays_indexed_with_its_last_day(client: Client, settings) -> None:
    club = create_event(kind=Kind.ACTIVITY, name="Summer camp")
    Schedule.objects.create(service=club, valid_from=date(2026, 7, 20), valid_to=date(2026, 8, 28), byday="MO")
    settings.TODAY = DAY

    result = service_document(str(club.pk))
    assert result is not None
    assert result.card["when"] == "Last day: 28 August 2026"
    assert "The last day was 28 August 2026. Ask the provider if it will run again." in text(
        page(client, club.get_absolute_url()).main
    )


def test_related_activity_shows_that_it_has_ended(client: Client, monkeypatch) -> None:
    hit = Hit("1", "activity", "Summer camp", "/", "", "", card={"when": "Last day: 28 August 2026", "cost": "£5"})
    monkeypatch.setattr("localoffer.listings.views.get_similar_listings", lambda service: (hit,))

    assert "Summer camp Activity £5 Last day: 28 August 2026." in text(
        page(client, create_event().get_absolute_url()).main
    )


def test_an_event_without_a_last_day_is_not_over(settings) -> None:
    settings.TODAY = DAY
    create_event()
    yearly = create_event(name="Every first Sunday")
    Schedule.objects.create(service=yearly, valid_from=date(2026, 1, 1), valid_to=date(2026, 6, 1))
    Schedule.objects.create(service=yearly, freq="MONTHLY", byday="1SU")
    in_words = create_event(name="Winter fair")
    Schedule.objects.create(service=in_words, valid_from=date(2026, 12, 1), description="Daily until spring")

    assert Service.objects.over(DAY).count() == 0
    assert len(list(service_documents())) == 3


def test_past_events_are_excluded_from_the_forecast_and_quota(settings) -> None:
    for number in range(300):
        Schedule.objects.create(service=create_event(name=f"Fair {number}"), valid_from=DAY, valid_to=DAY)
    settings.TODAY = DAY + timedelta(days=1)

    assert forecast(load_rules(), today=settings.TODAY).overdue == 0
    assert get_daily_quota(SendingDays(), load_rules(), settings.TODAY) == 1


def test_review_request_closes_when_the_event_ends(settings) -> None:
    event = create_event()
    Schedule.objects.create(service=event, valid_from=DAY, valid_to=DAY)
    settings.TODAY = DAY
    [party] = get_due_recipients(load_rules(), DAY)
    request = open_request(party=party, today=DAY)
    assert close_answered(today=DAY) == 0

    settings.TODAY = DAY + timedelta(days=1)
    assert close_answered(today=settings.TODAY) == 1
    assert not request.unanswered().exists()


def test_past_events_are_not_reviewed() -> None:
    event = create_event()
    Schedule.objects.create(service=event, valid_from=DAY, valid_to=DAY)

    assert [party.listings for party in get_due_recipients(load_rules(), DAY)] == [(event,)]
    assert list(get_due_recipients(load_rules(), DAY + timedelta(days=1))) == []
    assert summarise_freshness(load_rules(), today=DAY + timedelta(days=1)).whole.listings == 0
