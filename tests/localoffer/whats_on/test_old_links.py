"""Links and calendar subscriptions that are opened after their dates. February half term is 13 to 21 February 2027."""

from datetime import date

import pytest
import vobject

from localoffer.models import SchoolTerm
from tests.localoffer.support.council import page, text

pytestmark = pytest.mark.usefixtures("council")

WHATS_ON = "/local-offer/whats-on/"
CALENDAR = f"{WHATS_ON}calendar.ics"
AFTER_HALF_TERM = date(2027, 2, 24)


def get_event_days(client, url):
    calendar = vobject.readOne(client.get(url).content.decode())
    return [event.dtstart.value.date() for event in calendar.contents.get("vevent", [])]


def get_notice(soup):
    return text(soup.select_one("#date-notice"))


def get_heading(soup):
    return text(soup.select_one("#results-summary h2"))


@pytest.mark.everyday
@pytest.mark.parametrize(
    ("query", "notice"),
    [
        ("when=february-half-term", "These dates have passed: the February half term ended on 21 February 2027."),
        ("from=2027-02-13&to=2027-02-21", "The dates 13 to 21 February 2027 have passed."),
    ],
)
def test_a_pages_links_keep_meaning_its_dates(client, settings, query, notice):
    soup = page(client, f"{WHATS_ON}?{query}&age=7")
    calendar = soup.find("a", string="download the dates")["href"]
    printout = soup.find("a", string="Print all these dates")["href"]
    assert get_event_days(client, calendar) == [date(2027, 2, 13), date(2027, 2, 20)]

    settings.TODAY = date(2027, 2, 17)
    assert get_event_days(client, calendar) == [date(2027, 2, 20)]

    for saturday in (date(2027, 2, 27), date(2028, 2, 19)):
        settings.TODAY = saturday
        assert get_event_days(client, calendar) == []
        assert f"{notice} Showing the next 7 days instead." in text(page(client, printout).main)


def test_a_holiday_that_has_passed_shows_what_is_on_now_with_the_same_filters(client, settings):
    link = page(client, WHATS_ON, age="7").find("a", string="February half term")["href"]
    settings.TODAY = AFTER_HALF_TERM

    soup = page(client, link)

    assert "These dates have passed" in get_notice(soup)
    assert get_heading(soup) == "Next 7 days: 24 February to 2 March"
    assert "Saturday swimming" in text(soup.select_one("#results"))
    assert soup.find("a", string="download the dates")["href"] == f"{CALENDAR}?age=7"


@pytest.mark.parametrize("name", ["from", "to"])
def test_a_single_day_that_has_passed(client, name):
    soup = page(client, WHATS_ON, **{name: "2026-11-21"})

    assert get_notice(soup) == "Saturday 21 November 2026 has passed. Showing the next 7 days instead."


def test_christmas_keeps_its_link_after_new_year(client, settings):
    link = page(client, WHATS_ON).find("a", string="Christmas holidays")["href"]
    settings.TODAY = date(2027, 1, 2)

    soup = page(client, link)

    assert not get_notice(soup)
    assert soup.select_one(".chip--here")["href"] == link


def test_a_holiday_without_a_year_says_when_its_dates_are_next_years(client, settings):
    assert not get_notice(page(client, WHATS_ON, when="february-half-term"))
    settings.TODAY = AFTER_HALF_TERM

    soup = page(client, WHATS_ON, when="february-half-term")

    assert get_notice(soup).startswith("These dates are next year, in February 2028.")
    assert get_heading(soup) == "February half term: 19 to 27 February 2028"
    assert soup.select_one("#date-notice a")["href"] == WHATS_ON
    assert get_event_days(client, f"{CALENDAR}?when=february-half-term") == []
    assert get_event_days(client, soup.find("a", string="download the dates")["href"])


@pytest.mark.parametrize("when", ["february-half-term", "february-half-term-2028"])
def test_a_holiday_without_term_dates_is_explained_and_its_calendar_is_empty(client, settings, when):
    SchoolTerm.objects.filter(starts_on__gt=date(2027, 8, 1)).delete()
    settings.TODAY = AFTER_HALF_TERM

    assert get_notice(page(client, WHATS_ON, when=when)).startswith("We do not have dates for the")
    assert get_event_days(client, f"{CALENDAR}?when={when}") == []
