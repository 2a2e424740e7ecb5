"""Open Referral UK records as publishers send them. The inputs are model-written."""

from datetime import date
from decimal import Decimal
from pathlib import Path

import pytest
from django.utils.html import strip_tags

from localoffer.imports.actions.run import import_services
from localoffer.imports.formats.oruk.records import Holiday
from localoffer.imports.values.text import strip_markup
from localoffer.models import Location, Organization, Schedule, Service, SourceRecord
from localoffer.schedules.occurrences import SchoolCalendar, occurrences
from tests.localoffer.support.feeds import a_service, run, write_feed

pytestmark = pytest.mark.django_db
HOURS = {"opens_at": "10:00", "closes_at": "11:30"}
MONDAYS = HOURS | {"freq": "WEEKLY", "byday": "MO"}


def import_case(name):
    output, code = run("import_services", Path(__file__).parent / "cases" / name)
    assert code == 0, output


def import_rows(tmp_path, *rows):
    output, code = run("import_services", write_feed(tmp_path / "feed.json", rows))
    assert code == 0, output
    return "\n".join(output)


def sessions(on=date(2027, 1, 1), days=30, schedules=None):
    schedules = Schedule.objects.all() if schedules is None else schedules
    return [session.starts for session in occurrences(schedules, on=on, calendar=SchoolCalendar(), days=days)]


def dates(**period):
    return " ".join(f"{starts.day}/{starts.month}" for starts in sessions(**period))


def get_api(client):
    return client.get(f"/api/oruk/v3/services/{Service.objects.get().pk}").json()


def get_page(client):
    return client.get(Service.objects.get().get_absolute_url()).content.decode()


def test_series_ends_on_its_until_date():
    import_case("oruk-series-end.json")

    assert dates(on=date(2024, 1, 1), days=2000) == "8/9 13/10 10/11 8/12"


@pytest.mark.parametrize(
    ("rule", "expected"),
    [
        ({"freq": "WEEKLY", "byday": "MO,TH", "interval": "2", "count": "3"}, "4/1 7/1 18/1"),
        ({"freq": "WEEKLY", "count": 9, "until": "20270111T235959Z"}, "4/1 11/1"),
        ({"freq": "WEEKLY", "byday": "TH", "count": 1}, "7/1"),
        ({"freq": "WEEKLY", "byday": "Thursday", "count": 2, "bymonthday": 0}, "7/1 14/1"),
        ({"freq": "MONTHLY", "bymonthday": 31, "count": 2}, "31/1 31/3"),
        ({"freq": "MONTHLY", "byday": ["FR"], "bysetpos": -1, "count": 2}, "29/1 26/2"),
        ({"freq": "daily", "count": 3}, "4/1 5/1 6/1"),
        ({"freq": "DAILY", "interval": 14, "count": 2}, "4/1 18/1"),
        ({"freq": "YEARLY"}, "4/1 4/1"),
        ({"byday": "2SA", "until": "2027-02-28"}, "9/1 13/2"),
    ],
)
def test_rule_is_converted_exactly(tmp_path, rule, expected):
    output = import_rows(tmp_path, a_service("Sunbeams", schedules=[HOURS | {"dtstart": "2027-01-04"} | rule]))

    assert dates(days=400) == expected
    assert len(output.splitlines()) == 1, "A warning follows the summary."


@pytest.mark.parametrize(
    ("rule", "text"),
    [
        ({"freq": "DAILY", "interval": 3}, "Every 3 days, 10am to 11:30am, from 4 January 2027"),
        ({"freq": "WEEKLY", "byday": "MO", "byweekno": "2,30"}, "in week 2,30 of the year"),
        ({"freq": "YEARLY", "byday": "1SA", "bymonth": 6}, "Every year on the first Saturday, in month 6"),
        ({"freq": "WEEKLY", "byday": "MO", "count": 6, "dtstart": None}, "6 sessions in all"),
        ({"freq": "WEEKLY", "byday": "market days"}, "market days"),
        ({"freq": "WEEKLY", "byday": "MO,SU", "interval": 2, "wkst": "SU"}, "Every 2 weeks on Monday and Sunday"),
        ({"until": "2027-03-01"}, "until 1 March 2027"),
    ],
)
def test_other_rules_are_kept_as_text_without_dates(tmp_path, rule, text):
    output = import_rows(tmp_path, a_service(schedules=[HOURS | {"dtstart": "2027-01-04"} | rule]))

    assert dates(days=400) == ""
    assert text in Schedule.objects.get().description
    assert "schedules[0].freq" in output


def test_interval_without_a_start_has_no_dates(tmp_path):
    output = import_rows(tmp_path, a_service(schedules=[MONDAYS | {"interval": 2}]))

    assert dates() == ""
    assert "schedules[0].interval" in output


def test_no_sessions_during_a_closure():
    import_case("oruk1-closure.json")

    assert dates(on=date(2026, 12, 10), days=62) == "14/12 1/2 8/2"


def test_closure_of_one_venue_leaves_the_others_open(tmp_path):
    closed = [{"closed": "true", "start_date": "2027-01-05", "end_date": "2027-01-20"}]
    places = [
        {"location": {"name": "Oak"}, "regular_schedule": [MONDAYS], "holidayScheduleCollection": closed},
        {"location": {"name": "Elm"}, "regular_schedule": [MONDAYS]},
    ]
    import_rows(tmp_path, a_service("Sunbeams", service_at_locations=places))

    at = {name: Schedule.objects.filter(service_at_location__location__name=name) for name in ("Oak", "Elm")}
    assert (dates(schedules=at["Oak"]), dates(schedules=at["Elm"])) == ("4/1 25/1", "4/1 11/1 18/1 25/1")


def test_holiday_hours_replace_the_usual_hours(tmp_path):
    holiday = {"closed": False, "opens_at": "14:00", "start_date": "2027-01-05", "end_date": "2027-01-20"}
    import_rows(tmp_path, a_service("Sunbeams", regular_schedules=[MONDAYS], holiday_schedules=[holiday]))

    assert [starts.hour for starts in sessions()] == [10, 14, 14, 10]


def test_closure_with_no_end_is_shown_as_text(client, directory, tmp_path):
    holiday = {"closed": True, "start_date": "2027-01-05"}
    import_rows(tmp_path, a_service("Open ended", regular_schedules=[MONDAYS], holiday_schedules=[holiday]))

    service = Service.objects.get(name="Open ended")
    page = client.get(service.get_absolute_url()).content.decode()
    assert dates(schedules=service.schedules.all()) == ""
    assert "Closed from 5 January 2027." in page
    assert "Every week on Monday, 10am to 11:30am" in page


def test_numbers_sent_as_text():
    import_case("numbers-as-text.json")

    assert Schedule.objects.get().interval == 2
    assert Service.objects.get(name="Paid Dance Class").cost_options.get().amount == Decimal("3.5")


@pytest.mark.parametrize(("sent", "expected"), [("True", True), ("false", False), (1, True), ("0", False), ("", None)])
def test_booleans_sent_as_text(sent, expected):
    assert Holiday.read({"closed": sent}).closed is expected


def test_version_1_ages_sent_as_text(tmp_path):
    import_rows(tmp_path, a_service(eligibilitys=[{"minimum_age": "5", "maximum_age": "11"}]))

    assert Service.objects.values_list("minimum_age", "maximum_age").get() == (5, 11)


def test_link_id_that_is_not_a_uuid(directory):
    import_case("oruk1-link-ids.json")

    assert [link.term.name for link in Service.objects.get(name="Tagged Youth Club").terms.all()] == ["Autism"]


def test_other_ids_are_stable_and_references_resolve():
    first = a_service(
        "One",
        id=1,
        organization={"id": 1, "name": "Trust"},
        schedules=[MONDAYS | {"id": 1}],
        service_at_locations=[{"id": 1, "location": {"id": "hall", "name": "Hall"}}],
    )
    second = a_service(
        "Two",
        id="b-2",
        organization_id="1",
        schedules=[MONDAYS | {"id": 1}],
        service_at_locations=[{"id": 1, "location_id": "hall"}],
    )
    import_services([first, second], source="feed")

    assert (
        Service.objects.filter(organization=Organization.objects.get(), places__location=Location.objects.get()).count()
        == 2
    )
    assert Schedule.objects.count() == 2
    outcome = import_services([first | {"id": "1"}, second | {"status": "?"}], source="feed")
    assert (outcome.unchanged, outcome.refused, SourceRecord.objects.gone().count()) == (1, 1, 0)
    assert import_services([a_service("Three", id=1)], source="another feed").added == 1


def test_hsds_fields_reach_the_page_and_the_api(client):
    import_case("oruk-fields-dropped.json")

    service, page = get_api(client), get_page(client)
    place = service["service_at_locations"][0]
    shown = service["fees"], place["location"]["addresses"][0]["address_1"], place["phones"][0]["number"]
    assert shown == ("£4 a session", "Unit 4, 12 Mill Lane", "01632 960111")
    assert all(text in strip_tags(page) for text in shown)


def test_confidential_venue_keeps_its_phone_private(client, tmp_path):
    location = {"name": "Refuge", "mask_exact_address": "true", "phones": [{"number": "01632 960111"}]}
    import_rows(tmp_path, a_service(service_at_locations=[{"location": location}]))

    assert "960111" not in str(get_api(client))


def test_ignored_field_is_named_once(tmp_path):
    assert import_rows(tmp_path, a_service("One", licenses="A"), a_service("Two", licenses="B")).count("licenses") == 1


def test_api_does_not_invent_a_town(client):
    import_case("town-invented.csv")

    assert get_api(client)["service_at_locations"][0]["location"]["addresses"][0]["city"] in ("", "Manchester")


@pytest.mark.parametrize(
    "text",
    ["For under <5 and >2", "Write to <toys@example.org>", "Ages <five, or more", "example.org/?a=1&region=2"],
)
def test_plain_text_is_not_parsed_as_html(text):
    assert strip_markup(text) == text
    assert strip_markup(f"<p><b>Note</b> &amp; {text}</p><script>x</script>") == f"Note & {text}"


@pytest.mark.parametrize("content", ["", "\n \n"])
def test_empty_ndjson_is_reported(tmp_path, content):
    (tmp_path / "feed.ndjson").write_text(content)

    output, code = run("import_services", tmp_path / "feed.ndjson")

    assert (code, "empty" in output[-1]) == (2, True)
