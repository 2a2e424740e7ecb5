"""The What's on page, calendar files, and the home page's highlights."""

from datetime import UTC, date, datetime, timedelta
from unittest.mock import patch

import pytest
import vobject
from django.http import QueryDict
from django.test import Client
from hypothesis import given
from hypothesis import strategies as st

from localoffer.imports.actions.run import import_services
from localoffer.listings.sessions import find_slots
from localoffer.models import AccessFact, Answer, CostOption, Flag, Location, Schedule, Service
from localoffer.reviews.actions.flag import flag
from localoffer.schedules.school_calendar import school_breaks, school_calendar
from localoffer.search.carried import MAX_DAYS
from localoffer.whats_on.filters import parse_selection
from localoffer.whats_on.presenters import MAX_PAGE_ROWS, PAGE_SIZE
from localoffer.whats_on.selectors import get_week_highlights
from search.pipeline.parameters import SearchParameters
from search.query import SearchRequest
from signpost.caching.table_versions import ignore_other_writers
from signpost.settable_clock import LONDON
from tests.localoffer.support.council import access_term, at, club, key, page, session_rows, text
from tests.localoffer.support.feeds import a_service

pytestmark = pytest.mark.usefixtures("council")

WHATS_ON = "/local-offer/whats-on/"


def on(day: int, hour: int = 0) -> datetime:
    """Return a time in November 2026. The 24th is a Tuesday."""
    return datetime(2026, 11, day, hour, tzinfo=LONDON)


def this_week(now: datetime):
    return tuple(get_week_highlights(now, school_calendar(), limit=100))


def titles(sessions) -> list[str]:
    return [each.title for each in sessions]


def calendar_of(client: Client, address: str = WHATS_ON + "calendar.ics", **parameters: object):
    """Fetch a calendar file and parse it with an independent library."""
    response = client.get(address, parameters)
    assert (response.status_code, response["Content-Type"]) == (200, "text/calendar; charset=utf-8")
    return vobject.readOne(response.content.decode())


def sessions(soup) -> list[str]:
    return [text(each) for each in soup.select(".card__title")]


def test_default_is_next_seven_days_in_order(client: Client) -> None:
    import_services([club("Friday club", "FR"), club("Chess", "FR", "09:00", "10:00")], source="clubs")

    soup = page(client, WHATS_ON)

    assert session_rows(soup) == [
        "9am to 10am Chess Chess hall",
        "10am to midday Friday club Friday club hall",
        "10am to midday Saturday swimming Quill Pool Free Ages 5 to 11 Full, with a wait of about 3 months (Nov 2026)",
    ]
    assert [text(each) for each in soup.select("h3.govuk-heading-m")] == ["Friday 27 November", "Saturday 28 November"]
    assert text(soup.select_one("[aria-current=page].chip")) == "Next 7 days"


def test_flagged_listing_has_a_warning(client: Client) -> None:
    flag(service=Service.objects.get(name="Saturday swimming"), reason=Flag.Reason.CHANGED)

    assert "may be out of date. Call first" in text(page(client, WHATS_ON).select_one(".card"))
    assert "may be out of date. Call first" in calendar_of(client).vevent.description.value


@pytest.mark.parametrize(
    ("query", "expected"),
    [
        ({"when": "today"}, []),
        ({"when": "weekend"}, ["Saturday swimming"]),
        ({"from": "2026-11-27", "to": "2026-11-27"}, ["Friday club"]),
        ({"from": "2026-11-27"}, ["Friday club"]),
        ({"to": "2026-11-27"}, ["Friday club"]),
        ({"from": "2026-11-28", "to": "2026-11-27"}, ["Friday club", "Saturday swimming"]),
        ({"age": "12"}, ["Friday club"]),
        ({"need": "autism"}, ["Friday club", "Saturday swimming"]),
        ({"need": "vision"}, ["Friday club"]),
        ({"cost": "free"}, ["Saturday swimming"]),
        ({"near": "CV6 1AA", "miles": "1"}, ["Saturday swimming"]),
        ({"near": "CV6 1AA"}, ["Friday club", "Saturday swimming"]),
    ],
)
def test_date_and_search_filters(client: Client, query: dict[str, str], expected: list[str]) -> None:
    place = at("CV4 7AL", 52.384, -1.56, "Far hall")
    place["schedules"] = [{"id": key("fridays"), "freq": "WEEKLY", "byday": "FR", "opens_at": "10:00"}]
    friday_club = a_service("Friday club", minimum_age=12, service_at_locations=[place], send={"kind": "activity"})
    import_services([friday_club], source="clubs")
    CostOption.objects.create(service=Service.objects.get(name="Friday club"), amount=5)

    assert sessions(page(client, WHATS_ON, **query)) == expected


def test_nearby_sessions_come_before_earlier_distant_ones(client: Client) -> None:
    place = at("CV37 6BB", 52.19, -1.70, "Far hall")
    place["schedules"] = [{"id": key("fridays"), "freq": "WEEKLY", "byday": "FR", "opens_at": "10:00"}]
    import_services([a_service("Friday club", service_at_locations=[place], send={"kind": "activity"})], source="clubs")

    nearby = page(client, WHATS_ON, near="CV6 1AA")
    further = page(client, nearby.select_one("#distance-group a")["href"])

    assert sessions(nearby) == ["Saturday swimming"]
    assert sessions(further) == ["Friday club"]


def test_access_filter(client: Client) -> None:
    import_services([club("Friday club", "FR")], source="clubs")
    hall, pool = (Location.objects.get(name=name) for name in ("Friday club hall", "Quill Pool"))
    AccessFact.objects.create(location=hall, point=access_term("hoist"), answer=Answer.YES)
    AccessFact.objects.create(location=pool, point=access_term("hoist"), answer=Answer.NO)

    assert sessions(page(client, WHATS_ON, access="hoist")) == ["Friday club"]


def test_half_term_can_be_selected_by_name(client: Client) -> None:
    half_term = next(each for each in school_breaks() if each.first.month == 2 and each.first.year == 2027)
    holiday_club = club("Holiday club", "MO")
    holiday_club["service_at_locations"][0]["schedules"][0]["send"] = {"season": "school_holidays"}
    import_services([holiday_club], source="clubs")

    soup = page(client, WHATS_ON, when="february-half-term")

    assert text(soup.select_one("[aria-current=page].chip")) == "February half term"
    assert "Holiday club" in sessions(soup)
    days = [text(each) for each in soup.select("h3.govuk-heading-m")]
    assert f"Monday {(half_term.first + timedelta(-half_term.first.weekday() % 7)).day} February" in days


@pytest.mark.parametrize(
    ("query", "message"),
    [
        ({"when": "yesterday"}, "We did not recognise those dates"),
        ({"from": "2026-13-99"}, "We did not recognise the date “2026-13-99”"),
        ({"from": "\x00"}, "We did not recognise the date"),
        ({"from": "0001-01-01"}, "That date is too far ahead"),
        ({"to": "9999-12-31"}, "That date is too far ahead"),
        ({"to": "2030-01-01"}, "That date range is too long"),
        ({"age": "400"}, "Enter an age such as"),
        ({"near": "nowhere"}, "We do not know the place"),
        ({"need": "rubbish"}, "We do not know the need"),
    ],
)
def test_invalid_parameters_are_explained(client: Client, query: dict[str, str], message: str) -> None:
    soup = page(client, WHATS_ON, **query)

    assert message in text(soup.select_one(".govuk-error-summary"))
    assert soup.select(".card") or "We could not find any sessions" in text(soup.main)


@given(
    st.dictionaries(st.sampled_from(["when", "from", "to", "page"]), st.text(max_size=12) | st.dates().map(str)),
    st.dates(date(2020, 1, 1), date(2040, 1, 1)),
)
def test_date_range_is_always_future_ordered_and_bounded(query: dict[str, str], today: date) -> None:
    parameters = QueryDict(mutable=True)
    parameters.update(query)

    with patch("localoffer.whats_on.filters.read_shared_filters", return_value=SearchParameters(SearchRequest())):
        parsed = parse_selection(parameters, today=today, breaks=())

    assert today <= parsed.span.first <= parsed.span.last < parsed.span.first + timedelta(days=MAX_DAYS)


def test_pagination(client: Client) -> None:
    import_services([club(f"Club {number}", "MO,TU,WE,TH") for number in range(10)], source="clubs")

    first, second = page(client, WHATS_ON), page(client, WHATS_ON, page="2")

    assert len(first.select(".day > ul .card")) == PAGE_SIZE
    assert len(sessions(first)) + len(sessions(second)) == 10 * 4 + 1
    assert sessions(page(client, WHATS_ON, page="1000000000")) == sessions(second)


def test_a_weekend_that_is_over_offers_the_next_one(client: Client) -> None:
    sunday_afternoon = on(29, hour=14)
    with patch.multiple("signpost.settable_clock", now=lambda: sunday_afternoon, today=sunday_afternoon.date):
        soup = page(client, WHATS_ON, when="weekend")

    assert "for the rest of today" in text(soup.main)
    assert soup.find("a", string="Next weekend: 1")["href"] == f"{WHATS_ON}?from=2026-12-05&to=2026-12-06"


def test_no_results_offers_broader_selections_with_counts(client: Client) -> None:
    soup = page(client, WHATS_ON, when="weekend", need="autism", age="15")

    [link] = soup.main.select("ul.govuk-list--spaced a")
    assert text(link) == "Without “Age 15”: 1"
    assert sessions(page(client, link["href"])) == ["Saturday swimming"]


def test_calendar_file_matches_the_page(client: Client) -> None:
    calendar = calendar_of(client, near="CV6 1AA", when="weekend")

    [entry] = calendar.vevent_list
    assert entry.summary.value == "Saturday swimming"
    assert entry.location.value == "Quill Pool, 1 Hall Street, Coventry, CV6 1AA"
    assert entry.dtstart.value == on(28, hour=10)
    assert entry.dtend.value == on(28, hour=12)
    assert "Free" in entry.description.value


def test_calendar_url_reduces_postcode_to_district(client: Client) -> None:
    links = page(client, WHATS_ON, near="CV6 1AA").select('a[href*="calendar.ics"]')

    assert {link["href"].removeprefix("webcal://testserver") for link in links} == {f"{WHATS_ON}calendar.ics?near=CV6"}


def test_wall_clock_times_stay_the_same_across_the_clock_change(client: Client, settings) -> None:
    """The clocks go forward on Sunday 28 March 2027."""
    settings.TODAY = date(2027, 3, 22)

    entries = calendar_of(client, **{"from": "2027-03-22", "to": "2027-04-04"}).vevent_list

    starts = [entry.dtstart.value.astimezone(UTC) for entry in entries]
    assert starts == [datetime(2027, 3, 27, 10, tzinfo=UTC), datetime(2027, 4, 3, 9, tzinfo=UTC)]
    assert {entry.dtstart.value.astimezone(LONDON).hour for entry in entries} == {10}


def test_calendar_uids_are_unique_and_stable(client: Client) -> None:
    parameters = {"from": "2026-11-24", "to": "2026-12-31"}

    uids = [entry.uid.value for entry in calendar_of(client, **parameters).vevent_list]

    assert len(uids) == len(set(uids)) == 5
    assert uids == [entry.uid.value for entry in calendar_of(client, **parameters).vevent_list]


def test_calendar_lines_are_folded_and_escaped(client: Client) -> None:
    """RFC 5545, 3.1 and 3.3.11."""
    name = "Comma, semicolon; backslash \\ and naïve " * 5
    import_services([club(name.strip(), "FR")], source="clubs")

    response = client.get(WHATS_ON + "calendar.ics")

    lines = response.content.split(b"\r\n")
    assert max(map(len, lines)) <= 75
    assert b"\n" not in response.content.replace(b"\r\n", b"")
    assert vobject.readOne(response.content.decode()).vevent_list[0].summary.value == name.strip()


def test_listing_has_subscribe_and_download_links(client: Client) -> None:
    import_services([club("Friday club", "FR", kind="service")], source="clubs")

    follow, file = page(client, "/local-offer/services/friday-club/").select('a[href$="calendar.ics"]')

    assert follow["href"] == f"webcal://testserver{file['href']}"
    assert calendar_of(client, file["href"]).vevent_list[0].dtstart.value == on(27, hour=10)


@pytest.mark.parametrize("address", ["/local-offer/services/saturday-swimming/calendar.ics", f"{WHATS_ON}calendar.ics"])
def test_cancellation_updates_the_calendar_event(client: Client, address: str) -> None:
    before = calendar_of(client, address).vevent_list[0]
    Schedule.objects.update(except_dates=["2026-11-28"])

    with patch("signpost.settable_clock.now", return_value=on(24, hour=13)):
        after = calendar_of(client, address).vevent_list[0]

    assert (before.status.value, after.status.value) == ("CONFIRMED", "CANCELLED")
    assert after.summary.value == f"Cancelled: {before.summary.value}"
    assert after.uid.value == before.uid.value
    assert int(after.sequence.value) > int(before.sequence.value)


def test_replacement_session_overrides_a_cancelled_one(client: Client) -> None:
    longer = club("Friday club", "FR")
    [times] = longer["service_at_locations"][0]["schedules"]
    only = {"valid_from": "2026-11-27", "valid_to": "2026-11-27", "opens_at": "10:00", "closes_at": "15:00"}
    longer["service_at_locations"][0]["schedules"] = [
        times | {"send": {"except": ["2026-11-27"]}},
        {"id": key("longer day")} | only,
    ]
    import_services([longer], source="clubs")

    first, second, *_ = calendar_of(client, "/local-offer/services/friday-club/calendar.ics").vevent_list

    assert (first.status.value, first.dtend.value) == ("CONFIRMED", on(27, hour=15))
    assert second.dtstart.value.date() == date(2026, 12, 4)


def test_calendar_event_warns_of_public_holiday(client: Client) -> None:
    import_services([club("Friday club", "FR")], source="clubs")

    entries = calendar_of(client, "/local-offer/services/friday-club/calendar.ics").vevent_list

    warned = [each.dtstart.value.date() for each in entries if "public holiday" in each.description.value]
    assert warned == [date(2026, 12, 25), date(2027, 1, 1)]


def test_unpublished_listing_has_an_empty_calendar(
    client: Client,
) -> None:
    address = "/local-offer/services/saturday-swimming/calendar.ics"
    assert b"Saturday swimming" in client.get(address).content
    Service.objects.filter(name="Saturday swimming").update(status="inactive")

    response = client.get(address)

    assert response.status_code == 200
    assert b"BEGIN:VEVENT" not in response.content
    assert b"swimming" not in response.content


def test_empty_week_links_to_all_things_to_do(client: Client) -> None:
    Schedule.objects.all().delete()

    soup = page(client, WHATS_ON)

    assert "We could not find any sessions" in text(soup.main)
    assert soup.select_one('a[href="/local-offer/search/?topic=things-to-do"]')


def test_cancelled_closed_distant_and_non_activity_listings_are_excluded() -> None:
    cancelled = club("Cancelled", "SA")
    cancelled["service_at_locations"][0]["schedules"][0]["send"] = {"except": ["2026-11-28"]}
    listings = [
        cancelled,
        club("Closed", "SA") | {"status": "temporarily closed"},
        club("Far away", "SA", postcode="B1 1AA"),
        club("Advice", "SA", kind="service"),
    ]
    import_services(listings, source="clubs")

    assert titles(this_week(on(24))) == ["Saturday swimming"]


def test_highlights_list_remaining_sessions_once_per_listing() -> None:
    import_services([club("Both days", "SA,SU", "14:00", "15:00")], source="clubs")

    assert titles(this_week(on(24))) == ["Saturday swimming", "Both days"]
    assert titles(this_week(on(28, hour=13))) == ["Both days"]
    assert titles(this_week(on(29, hour=13))) == ["Both days", "Saturday swimming"]
    assert titles(this_week(on(29, hour=16))) == ["Saturday swimming", "Both days"]


def test_public_holidays_are_marked(client: Client) -> None:
    import_services([club("Friday club", "FR,SA")], source="clubs")
    soup = page(client, WHATS_ON, **{"from": "2026-12-18", "to": "2026-12-26"})
    listing = page(client, Service.objects.get(name="Friday club").get_absolute_url())

    warning = "This is a public holiday. Many places are closed: call before you go."
    assert [text(each.find_previous("h3")) for each in soup.find_all("p", string=warning)] == [
        "Friday 25 December",
        "Saturday 26 December",  # the bank holiday is the Monday after it
    ]
    marked = [text(each) for each in listing.select("li") if "public holiday" in text(each)]
    assert [each.partition(",")[0].strip() for each in marked] == [
        "Friday 25 December",
        "Saturday 26 December",
        "Friday 1 January",
    ]


def test_home_page_marks_a_public_holiday(client: Client, settings) -> None:
    import_services([club("Saturday club", "SA")], source="clubs")
    warning = "(public holiday: call to check)"

    settings.TODAY = date(2026, 12, 21)
    assert warning in text(page(client, "/"))
    settings.TODAY = date(2026, 11, 24)
    assert warning not in text(page(client, "/"))


def test_session_under_way_is_included() -> None:
    assert titles(this_week(on(28, hour=11))) == ["Saturday swimming"]


def test_a_week_is_today_and_the_six_days_after_it() -> None:
    clubs = [
        club("Tonight", "TU", "20:00", "21:00"),
        club("In six days", "MO", "20:00", "21:00"),
        club("Over until next week", "TU", "09:00", "10:00"),
    ]
    import_services(clubs, source="clubs")

    assert titles(this_week(on(24, hour=12))) == ["Tonight", "Saturday swimming", "In six days"]


def dated(name: str, first: str, last: str) -> dict:
    listing = club(name, "")
    listing["service_at_locations"][0]["schedules"] = [
        {"id": key(f"{name} dates"), "valid_from": first, "valid_to": last, "opens_at": "10:00"}
    ]
    return listing


def test_home_page_prefers_events_then_sessions_to_daily_places(client: Client) -> None:
    Service.objects.update(waiting_open=True, waiting_weeks=None)
    clubs = [club(f"Club {number}", "SU") for number in range(4)]
    import_services([*clubs, club("Park", "MO,TU,WE,TH,FR"), dated("Fair", "2026-11-30", "2026-11-30")], source="clubs")

    soup = page(client, "/")

    assert sessions(soup) == ["Saturday swimming", "Club 0", "Club 1", "Fair"]
    assert text(soup.select_one(".card__lead")) == "Saturday 28 November, 10am to midday"


def test_events_and_daily_clubs_are_listed_by_day_and_full_ones_folded(client: Client) -> None:
    events = [dated("Fair", "2026-11-29", "2026-11-29"), dated("Exhibition", "2026-11-28", "2026-12-20")]
    import_services(events, source="clubs")

    saturday, sunday = page(client, WHATS_ON, when="weekend").select(".day")

    assert sessions(saturday.ul) == ["Exhibition"]
    assert sessions(sunday.ul) == ["Fair", "Exhibition"]
    assert "Full or waiting list (1)" in text(saturday.summary)
    assert sessions(saturday.select_one("details:not([open])")) == ["Saturday swimming"]


def test_highlights_prefer_a_club_with_spaces() -> None:
    import_services([club("Sunday drums", "SU")], source="clubs")
    friday = datetime(2026, 11, 27, 9, tzinfo=LONDON)

    [highlight] = get_week_highlights(friday, school_calendar(), limit=1)

    assert highlight.title == "Sunday drums"


def test_a_place_to_go_has_its_quiet_hour_but_not_its_opening_hours(client: Client) -> None:
    museum = club("Toy Museum", "MO,TU,WE,TH,FR")
    hours = museum["service_at_locations"][0]["schedules"]
    hours.append(hours[0] | {"id": key("quiet"), "byday": "SU", "description": "Quiet hour"})
    import_services([museum], source="clubs", accept_suggestions=True)

    soup = page(client, WHATS_ON)

    assert sessions(soup) == ["Saturday swimming", "Toy Museum"]
    assert soup.main.find("a", string="Places to go")
    # The call in the manual gets the opening hours.
    monday = datetime(2026, 11, 30, tzinfo=LONDON)
    assert len(find_slots(monday.date(), monday.date(), now=monday, calendar=school_calendar())) == 1


def test_day_links_reach_later_pages(client: Client) -> None:
    import_services([club(f"Club {number}", "MO,TU,WE,TH") for number in range(4)], source="clubs")
    soup = page(client, WHATS_ON, to="2026-12-10")

    first, *_, last = soup.select(".day-links a")

    assert text(soup.select_one(first["href"])) == "Today, Tuesday 24 November"
    url, anchor = last["href"].split("#")
    assert text(page(client, url).find(id=anchor)) == "Thursday 10 December"
    assert soup.find("a", string="More on Monday 7 December")["href"] == url


def test_folded_rows_are_limited_too(client: Client) -> None:
    Schedule.objects.update(byday="MO,TU,WE,TH,FR,SA,SU")

    assert len(sessions(page(client, WHATS_ON, to="2027-02-23"))) == MAX_PAGE_ROWS


def test_tomorrow_is_offered_late_in_the_day_or_when_today_is_empty(client: Client) -> None:
    import_services([club("Chess", "WE")], source="clubs")
    assert not page(client, WHATS_ON).find("a", string="Tomorrow")
    assert page(client, WHATS_ON, when="today").find("a", string="Tomorrow: 1")

    with patch("signpost.settable_clock.now", return_value=on(24, hour=16)):
        link = page(client, WHATS_ON).find("a", string="Tomorrow")

    assert sessions(page(client, link["href"])) == ["Chess"]


def test_groups_for_parents_are_included_on_request(client: Client) -> None:
    import_services([club("Coffee morning", "WE", kind="support_group") | {"minimum_age": 18}], source="clubs")
    assert sessions(page(client, WHATS_ON)) == ["Saturday swimming"]

    soup = page(client, WHATS_ON, groups="yes", age="7", need="autism")

    assert sessions(soup) == ["Coffee morning", "Saturday swimming"]
    assert soup.select_one("#groups[checked]")
    assert "Coffee morning" in client.get(soup.select_one("a[href^='/'][href*='calendar.ics']")["href"]).text


def test_highlights_query_count_is_bounded(client: Client, django_assert_max_num_queries) -> None:
    import_services([club(f"Club {number}", "SU") for number in range(40)], source="clubs")

    with django_assert_max_num_queries(17):
        this_week(on(24))


def test_highlights_are_loaded_again_only_after_a_change(django_assert_num_queries) -> None:
    with ignore_other_writers():
        first = this_week(on(24))
        with django_assert_num_queries(0):
            assert this_week(on(24)) == first

    Service.objects.filter(name=first[0].title).update(fees="Ask at the door")
    CostOption.objects.all().delete()

    assert this_week(on(24))[0].cost == "Ask at the door"


def test_page_query_count_is_bounded(client: Client, django_assert_max_num_queries) -> None:
    page(client, WHATS_ON)

    with django_assert_max_num_queries(28):
        page(client, WHATS_ON)


@pytest.mark.parametrize("line_break", ["\n", "\r", "\r\n", "\x0b"])
def test_a_line_break_in_a_name_stays_inside_its_calendar_property(client: Client, line_break: str) -> None:
    import_services([club("Chess", "FR")], source="clubs")
    Service.objects.filter(slug="chess").update(name=f"Chess, draughts; go{line_break}END:VCALENDAR")

    calendar = calendar_of(client, "/local-offer/services/chess/calendar.ics")

    names = {calendar.contents["name"][0].value, calendar.x_wr_calname.value, calendar.vevent.summary.value}
    assert names == {"Chess, draughts; go END:VCALENDAR"}
