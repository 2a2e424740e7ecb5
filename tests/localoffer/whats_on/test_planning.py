"""Planning February half term: finding sessions in What's on, and keeping them on My list."""

from datetime import date, datetime, time, timedelta
from uuid import uuid4

import pytest
import vobject
from django.db import connection
from django.http import QueryDict
from django.test.utils import CaptureQueriesContext

from localoffer.imports.actions.run import import_services
from localoffer.models import Contact, CostOption, Location, Phone, Schedule, Service, ServiceTerm, Term
from localoffer.schedules.session_keys import SessionKey
from localoffer.schedules.session_notes import is_online_only, read_details
from localoffer.shortlist.cookie import COOKIE, MyList
from localoffer.whats_on.filters import parse_selection
from signpost.settable_clock import LONDON
from tests.localoffer.support.council import TODAY, at, key, page, session_rows, text, topics
from tests.localoffer.support.feeds import a_service, run
from tests.wording import HAS_CHANGED

pytestmark = pytest.mark.usefixtures("council")

WHATS_ON = "/local-offer/whats-on/"
MY_LIST = "/local-offer/my-list/"
HOLIDAYS = {"send": {"season": "school_holidays"}}
SATURDAY = "2027-02-20"


def weekday_club(name, kind="activity", timetable=(HOLIDAYS,), **fields):
    place = at("CV6 1AA", 52.428, -1.508, f"{name} hall")
    usual = {"freq": "WEEKLY", "byday": "MO,TU,WE,TH,FR", "opens_at": "09:00"}
    place["schedules"] = [usual | times | {"id": key(f"{name} {times}")} for times in timetable]
    return a_service(name, service_at_locations=[place], send={"kind": kind}, **fields)


def get_rows(client, **filters):
    """Return each listing's rows from Monday to Friday."""
    rows = {}
    for row in page(client, WHATS_ON, **{"from": "2027-02-15", "to": "2027-02-19"}, **filters).select(".card"):
        rows.setdefault(text(row.a), []).append(row)
    return rows


def press(client, action, *ids):
    return client.post(f"{MY_LIST}{action}/", {"ids": ids}, headers={"Origin": "http://testserver"})


def get_events(client):
    url = page(client, MY_LIST).select_one("a[href^='/'][href*='calendar.ics']")["href"]
    return vobject.readOne(client.get(url).content.decode()).vevent_list


@pytest.fixture
def chosen(client, council):
    """Add one Saturday's swimming from its row."""
    value = page(client, WHATS_ON, **{"from": SATURDAY}).select_one(".card button")["value"]
    press(client, "add", value)
    return value


def test_holiday_schemes_are_listed_but_not_opening_hours(client):
    listings = [
        weekday_club("Acorns", "childcare", [HOLIDAYS, {"opens_at": "15:00"}]),
        weekday_club("Camp", "childcare", [{"valid_from": "2027-02-15", "valid_to": "2027-02-19"}]),
        weekday_club("Larks Playscheme", "service"),
        weekday_club("Owls", "service", attributes=topics("Things to do")),
        weekday_club("Nursery", "childcare", [{"valid_from": "2027-01-01", "valid_to": "2027-12-31"}]),
        weekday_club("Dentist", "service"),
    ]
    import_services(listings, source="clubs")
    Service.objects.filter(name="Acorns").update(waiting_open=True, waiting_weeks=6)

    rows = get_rows(client)

    assert list(rows) == ["Camp", "Larks Playscheme", "Owls", "Acorns"]
    assert "Waiting list: about 6 weeks" in text(rows["Acorns"][0].find_parent("details"))
    assert not any("3pm" in text(row) for row in rows["Acorns"])
    assert [text(row.a) for row in page(client, WHATS_ON).select(".card")] == ["Saturday swimming"]


def test_a_holiday_event_on_weekdays_only_is_a_club_even_at_a_place_to_go(client):
    week = {"valid_from": "2027-02-15", "valid_to": "2027-02-21"}
    camp = weekday_club("Multi sports", "event", [week])
    exhibition = weekday_club("Dinosaurs", "event", [week | {"byday": "MO,TU,WE,TH,FR,SA,SU"}])
    import_services([camp, exhibition], source="clubs")
    Service.objects.update(is_place_to_go=True)

    assert list(get_rows(client)) == ["Multi sports"]


def test_camps_are_on_each_day_without_crowding_it(client):
    camps = [weekday_club(f"Camp {letter}") for letter in "ABCDE"]
    import_services([*camps, weekday_club("Judo", timetable=[{"byday": "TU", "opens_at": "17:00"}])], source="clubs")

    tuesday = page(client, WHATS_ON, when="february-half-term").find(id="day-2027-02-16").parent

    assert [text(row.a) for row in tuesday.ul.select("li")] == ["Judo", "Camp A", "Camp B", "Camp C"]
    assert [text(row.a) for row in tuesday.details.select("li")] == ["Camp D", "Camp E"]


def test_a_fold_is_open_if_it_has_a_chosen_session(client, chosen):
    [fold] = page(client, WHATS_ON, when="february-half-term").select(".day details[open]")

    assert fold.button["value"] == chosen


def test_several_ages_are_parsed():
    for typed, ages, problems in [
        ("7 and 13", (7, 13), 0),
        ("7 13", (7, 13), 0),
        ("7&age=13,7", (7, 13), 0),
        ("18 months, 0", (1.5, 0), 0),
        ("teen, 7", (7,), 1),
        ("7-13", (), 1),
        ("7.13", (), 1),
        ("Seven and thirteen", (7, 13), 0),
        ("7 1/2, 13", (7.5, 13), 0),
        ("seven and a half, 1 month, 26 months", (7.5, 0.08, 2.17), 0),
        ("2 years 6 months", (), 1),
        ("1 2 3 4 5 6 7", (1, 2, 3, 4, 5, 6), 1),
    ]:
        parsed = parse_selection(QueryDict(f"age={typed}"), today=TODAY, breaks=())
        assert (parsed.narrowed.ages, len(parsed.problems)) == (ages, problems), typed
        assert parsed.selection.href.count("age=") == bool(ages)
        linked = QueryDict(parsed.selection.href.partition("?")[2])
        assert parse_selection(linked, today=TODAY, breaks=()).narrowed.ages == parsed.narrowed.ages


def test_sessions_say_which_ages_they_suit(client):
    limits = {"Both": 5, "Teens": 13, "Adults": 18, "Unknown": None}
    import_services([weekday_club(name, minimum_age=age) for name, age in limits.items()], source="clubs")

    tags = {name: text(rows[0].select_one(".govuk-tag")) for name, rows in get_rows(client, age="7, 13yrs").items()}

    assert tags == {"Both": "Suits both ages", "Teens": "Suits age 13", "Unknown": "Ask about ages"}


def test_a_need_keeps_general_clubs_but_not_other_specialists(client):
    needs = {
        "Broad": ["autism", "adhd", "learning-disability"],
        "Narrow": ["autism"],
        "Pan-disability football": ["autism"],
        "Untagged": [],
        "Autism club": [],
        "Deaf club": [],
    }
    import_services([weekday_club(name) for name in needs], source="clubs")
    for name, codes in needs.items():
        for term in Term.objects.of("need").filter(code__in=codes):
            ServiceTerm.objects.create(service=Service.objects.get(name=name), term=term)

    rows = get_rows(client, need="deaf-and-hearing")

    assert list(rows) == ["Broad", "Deaf club", "Pan-disability football", "Untagged"]
    assert [name for name in rows if "For the need you chose" in text(rows[name][0])] == ["Deaf club"]
    assert not get_rows(client, need="no-diagnosis-needed")


def test_chosen_sessions_are_listed_by_day_shared_and_removed(client, chosen):
    import_services([weekday_club("Acorns")], source="clubs")
    days = [row.button["value"] for row in get_rows(client)["Acorns"]]

    response = press(client, "add", days[1], days[3])

    assert get_rows(client)["Acorns"][1].find(id=response.url.partition("#")[2])
    for url in (MY_LIST, f"{MY_LIST}offline/", f"{MY_LIST}?ids={client.cookies[COOKIE].value}"):
        soup = page(client, url)
        headings = [text(day) for day in soup.select(".saved-day")]
        assert headings == ["Tuesday 16 February", "Thursday 18 February", "Saturday 20 February"]
        assert "Quill Pool, 1 Hall Street" in session_rows(soup)[2]
        assert len(soup.select(".card")) == 3
        assert "Changed" not in text(soup.main)
    press(client, "remove", days[1])
    assert [event.dtstart.value.day for event in get_events(client)] == [18, 20]


@pytest.mark.parametrize(
    ("model", "change", "message", "summary"),
    [
        (Schedule, {"except_dates": [SATURDAY]}, "Cancelled", "Cancelled: Saturday swimming"),
        (Schedule, {"opens_at": time(11)}, "You chose 10am to midday", "Changed: Saturday swimming"),
        (Schedule, {"byday": "SU"}, "no longer listed", "Cancelled: Saturday swimming"),
        (Location, {"address_1": "9 New Road"}, f"address {HAS_CHANGED}", "Changed: Saturday swimming"),
        (Service, {"suspended_on": TODAY}, "not available", "Cancelled: A session you chose"),
    ],
)
def test_a_later_change_reaches_the_list_and_its_calendar(client, chosen, model, change, message, summary):
    [before] = get_events(client)

    model.objects.update(**change)

    [after] = get_events(client)
    card = page(client, MY_LIST).select_one(".card")
    assert message in text(card)
    assert summary.partition(":")[0] in text(card.select_one(".card__tags"))
    assert (after.uid.value, after.summary.value) == (before.uid.value, summary)


def test_the_list_lasts_until_its_last_session(client, chosen, settings):
    expires = TODAY + timedelta(seconds=client.cookies[COOKIE]["max-age"])
    assert expires == date(2027, 2, 21)

    settings.TODAY = expires
    assert not session_rows(page(client, MY_LIST))


def test_a_crisis_service_session_is_not_saved_offline(client, chosen):
    Service.objects.update(is_about_danger=True)

    assert client.get(f"{MY_LIST}offline/").status_code == 204
    assert page(client, MY_LIST).select(".govuk-exit-this-page")


def test_no_day_or_an_impossible_day_is_explained(client, chosen):
    for ids in ([], [chosen.replace("20270220", "20270231")], [chosen.replace("20270220", "99991231")]):
        assert b'id="nothing-added"' in client.get(press(client, "add", *ids).url).content
    assert client.cookies[COOKIE].value == chosen


def test_a_full_list_fits_in_a_cookie_and_loses_nothing():
    starts = datetime(2027, 2, 20, 10, tzinfo=LONDON)
    sessions = [SessionKey(uuid4(), starts, time(12), "00ff") for _ in range(60)]
    for listings in (0, 1, 99, 100):
        full = MyList.of([uuid4() for _ in range(listings)], sessions)

        assert full.is_full
        assert len(full.text) < 4000
        assert MyList.read(full.text) == full.with_ids([uuid4()]) == full


def test_an_online_session_has_its_own_note_and_price_and_no_venue(client):
    swimming = Service.objects.get(name="Saturday swimming")
    Schedule.objects.update(is_online=True, description="Members get a link.")
    CostOption.objects.create(service=swimming, option="Friday", amount=3)
    CostOption.objects.create(service=swimming, option="Online Saturday", amount=0)

    row = page(client, WHATS_ON, cost="free", **{"from": SATURDAY}).select_one(".card")
    press(client, "add", row.button["value"])

    [event] = get_events(client)
    assert event.location.value == "Online"
    for shown in (text(row), session_rows(page(client, MY_LIST))[0], event.description.value):
        assert "Members get a link" in shown
        assert "Free" in shown
        assert "Quill Pool" not in shown


def test_only_a_plain_note_removes_a_venue_or_price():
    assert all(map(is_online_only, ["Online.", "Repeat, online only", "On Zoom"]))
    assert read_details("Free. No booking").price == 0
    for note in ("Book online only", "Booking: online only", "In the room and online", "Free play", "Parking: free"):
        assert not is_online_only(note)
        assert read_details(note).price is None


def test_a_row_has_requirements_each_days_note_and_no_sibling_price(client):
    timetable = [HOLIDAYS, HOLIDAYS | {"opens_at": "15:00", "description": "Quiet session"}]
    import_services([weekday_club("Acorns", timetable=timetable)], source="clubs")
    Service.objects.update(plan="needed", diagnosis="needed", referral=["school"])
    for payer, amount in (("child", 45), ("sibling", 15)):
        CostOption.objects.create(service=Service.objects.get(name="Acorns"), payer=payer, amount=amount)

    row = text(get_rows(client)["Acorns"][1])

    assert "You need an EHC plan, a diagnosis and a referral." in row
    assert "3pm Quiet session" in row
    assert "£45" in row
    assert "£15" not in row


def test_an_age_error_comes_first_and_keeps_the_text(client):
    soup = page(client, WHATS_ON, age="7 & 133")

    assert "133" in text(soup.h1.find_previous("a", href="#filters"))
    assert soup.select_one("#age")["value"] == "7 & 133"


def test_known_ages_come_first_each_day(client):
    limits = {"Bingo": None, "Cards": None, "Drama": 5}
    clubs = [weekday_club(name, timetable=[{"byday": "MO"}], minimum_age=age) for name, age in limits.items()]
    clubs.append(weekday_club("Judo", timetable=[{"byday": "MO", "description": "Ages 13 to 18."}], minimum_age=5))
    import_services(clubs, source="clubs")
    Service.objects.filter(name="Cards").update(eligibility_description="Ages: Children, Teenagers, Adults")

    tags = page(client, WHATS_ON, age="7, 13", **{"from": "2027-02-15"}).select(".card .govuk-tag")

    assert list(map(text, tags)) == ["Suits both ages", "Suits age 13", "For all ages", "Ask about ages"]


def test_a_calendar_entry_has_a_public_phone_number_and_is_not_a_booking(client, chosen):
    swimming = Service.objects.get(name="Saturday swimming")
    Phone.objects.all().delete()
    Contact.objects.create(service=swimming, name="Pat Private", is_personal=True, phone="01632 960998")
    assert "960998" not in get_events(client)[0].description.value

    Phone.objects.create(service=swimming, number="01632 960999")

    [event] = get_events(client)
    assert "Call 01632 960999" in event.description.value
    assert "does not book a place" in event.description.value


def test_the_printout_leaves_contact_details_to_the_footer(client):
    assert page(client, MY_LIST).main.find("a", href="/contact/").find_parent(class_="no-print")


def test_a_search_for_half_term_links_to_its_days(client):
    soup = page(client, "/local-offer/search/", q="half term 7 year old")

    assert soup.main.find("a", href=f"{WHATS_ON}?from=2027-02-13&to=2027-02-21&age=7")


def test_each_session_has_its_own_ages_and_cost(client, tmp_path):
    path = tmp_path / "clubs.csv"
    path.write_text(
        "Name,Type,Times,Ages,Cost\nJudo,Activity,Mon 4-5pm,5-11,Free\nJudo,Activity,Thu 6-7pm,12+,5\n"
        "Judo,Activity,Fri 5-6pm,5-11,3\nJudo,Activity,Fri 5-6pm,Year 8 to 11,5\n"
    )
    run("import_services", path)

    def find(**filters):
        return [row.partition("Judo ")[2] for row in session_rows(page(client, WHATS_ON, **filters)) if "Judo" in row]

    teens, both, juniors = find()
    assert (teens, juniors) == ("£5 Age 12 and over", "Free Ages 5 to 11")
    assert both == "Groups: Ages 5 to 11, Cost: £3; Ages: Year 8 to 11, Cost: £5 £3 or £5 Age 5 and over"
    assert find(age="14") == [teens, "£5 Ages: Year 8 to 11"]
    listing = page(client, "/local-offer/services/judo/")
    assert "Cost: £3" in [line.get_text() for line in listing.select(".listing__lines .listing__quiet")]
    assert find(cost="under_5") == ["£3 Ages 5 to 11", juniors]


def test_holiday_club_has_a_row_for_each_age_group(client):
    groups = [{"byday": "MO,TU", "description": "Ages 5 to 11"}, {"byday": "TH,FR", "description": "Ages 12 to 17"}]
    import_services([weekday_club("Camp", timetable=[HOLIDAYS | group for group in groups])], source="clubs")

    facts = [row.select_one(".card__facts") for row in get_rows(client)["Camp"]]

    assert [text(each) for each in facts] == ["Ages 5 to 11"] * 2 + ["Ages 12 to 17"] * 2


def test_a_week_long_event_has_a_row_for_each_child(client, tmp_path):
    path = tmp_path / "camps.csv"
    path.write_text(
        "Name,Start date,End date,Times,Ages\n"
        "Otters,15/02/2027,19/02/2027,Daily 9-12,5-7\n"
        "Otters,15/02/2027,19/02/2027,Daily 1-4pm,8-12\n"
    )
    run("import_services", path)

    facts = [row.select_one(".card__facts") for row in get_rows(client, age="6 and 10")["Otters"]]

    assert [text(each) for each in facts] == ["Ages 5 to 7", "Ages 8 to 12"] * 5


def test_a_holiday_is_calculated_again_only_after_a_change(client):
    page(client, WHATS_ON, when="february-half-term")
    with CaptureQueriesContext(connection) as queries:
        page(client, WHATS_ON, when="february-half-term")
    assert not any("localoffer_schedule" in query["sql"] for query in queries)

    Location.objects.update(mask_exact_address=True)

    assert "Quill Pool" not in text(page(client, WHATS_ON, when="february-half-term"))
