"""Facet codes and result card text."""

from datetime import date
from typing import Any

import pytest

from localoffer.cards.text import build_card_text
from localoffer.imports.actions.run import import_services
from localoffer.lib.formatting import format_age_range
from localoffer.listings.facets import get_facet_codes
from localoffer.models import Service
from localoffer.schedules.school_calendar import school_calendar
from search.models import KnownPlace
from tests.localoffer.support.feeds import a_service, at_a_place

pytestmark = pytest.mark.usefixtures("directory")

TODAY = date(2026, 11, 24)


def import_listing(**values: Any) -> Service:
    assert import_services([a_service(**values)], source="feed").added == 1
    return Service.objects.with_parts().get()


def import_and_get_codes(**values: Any) -> dict[str, set[str]]:
    values.setdefault("name", "Sunbeams")  # A name with a day in it would disagree with other days.
    return {
        facet: set(item)
        for facet, item in get_facet_codes(import_listing(**values), on=TODAY, calendar=school_calendar()).items()
    }


@pytest.mark.parametrize(
    ("diagnosis", "is_found"),
    [("not_needed", True), ("waiting_is_enough", True), ("needed", False), ("not_asked", False)],
)
def test_no_diagnosis_need_matches_listings_without_the_requirement(diagnosis: str, is_found: bool) -> None:
    result = import_and_get_codes(send={"diagnosis": diagnosis})

    assert ("no-diagnosis-needed" in result.get("need", ())) is is_found
    assert Service.objects.about("need", ["no-diagnosis-needed"]).exists() is is_found
    assert not Service.objects.about("need", ["autism"]).exists()


def test_empty_listing_has_only_a_kind_facet() -> None:
    assert import_and_get_codes() == {"kind": {"service"}}


def test_need_facet_includes_parent_terms() -> None:
    result = import_and_get_codes(
        attributes=[{"taxonomy_term": {"name": "Autism"}}, {"taxonomy_term": {"name": "Things to do"}}]
    )

    assert result["need"] == {"autism", "communication-and-interaction"}
    assert result["topic"] == {"things-to-do"}


@pytest.mark.parametrize(
    ("answer", "is_found"), [("yes", True), ("partly", False), ("no", False), ("not_asked", False)]
)
def test_access_is_found_by_yes_only(answer: str, is_found: bool) -> None:
    place = at_a_place(accessibility=[{"send": {"point": "hoist", "answer": answer}}])

    assert ("hoist" in import_and_get_codes(service_at_locations=place).get("access", ())) is is_found


@pytest.mark.parametrize(
    ("opens", "closes", "parts"),
    [
        ("09:00", "12:00", {"morning"}),
        ("09:00", "17:00", {"morning", "afternoon"}),
        ("15:30", "17:30", {"afternoon", "evening"}),
        ("18:00", "09:00", {"evening"}),
        ("14:00", "14:00", {"afternoon", "evening"}),
        ("00:00", "23:59", {"morning", "afternoon", "evening"}),
        ("12:00", None, {"afternoon"}),
    ],
)
def test_times_of_day(opens: str, closes: str | None, parts: set[str]) -> None:
    assert (
        import_and_get_codes(schedules=[{"byday": "SA", "freq": "WEEKLY", "opens_at": opens, "closes_at": closes}])[
            "time"
        ]
        == parts
    )


def test_slots_pair_each_day_with_its_time() -> None:
    times = [{"byday": day, "freq": "WEEKLY", "opens_at": at} for day, at in (("SA", "14:00"), ("MO", "10:00"))]

    assert import_and_get_codes(schedules=times)["slot"] == {"saturday-afternoon", "monday-morning"}


@pytest.mark.parametrize(
    ("times", "rhythm"),
    [
        ({"freq": "WEEKLY", "byday": "TU", "interval": 2, "dtstart": "2026-11-03"}, {"fortnightly"}),
        ({"freq": "MONTHLY", "byday": "2TU"}, {"monthly"}),
        ({"freq": "WEEKLY", "byday": "TU"}, None),
    ],
)
def test_frequency_facet(times: dict[str, Any], rhythm: set[str] | None) -> None:
    assert import_and_get_codes(schedules=[times]).get("rhythm") == rhythm


def test_days_and_seasons_include_venues_and_exclude_ended_schedules() -> None:
    place = at_a_place()
    place[0]["schedules"] = [{"byday": "TU", "freq": "WEEKLY", "send": {"season": "term_time"}}]
    over = {"byday": "MO", "freq": "WEEKLY", "valid_to": "2026-11-01"}

    result = import_and_get_codes(service_at_locations=place, schedules=[over])

    assert result["day"] == {"tuesday"}
    assert result["season"] == {"term_time"}


def test_one_off_uses_the_weekday_and_season_of_its_date() -> None:
    result = import_and_get_codes(
        schedules=[{"valid_from": "2026-12-28", "valid_to": "2026-12-28", "opens_at": "10:00"}]
    )

    assert result["day"] == {"monday"}
    assert result["season"] == {"school_holidays"}


@pytest.mark.parametrize(
    ("values", "expected"),
    [
        ({"fees": "Free"}, {"free", "under_5", "under_10"}),
        ({"cost_options": [{"amount": 3}]}, {"under_5", "under_10"}),
        ({"fees": "£3", "cost_options": [{"amount": 12}]}, None),
        ({"fees": "It is free for families."}, {"free", "under_5", "under_10"}),
        ({"fees": "Free for under-5s, £9 for others"}, None),
        ({"cost_options": [{"amount": 0}]}, {"free", "under_5", "under_10"}),
        ({"cost_options": [{"amount": 4.99, "send": {"for": "child"}}]}, {"under_5", "under_10"}),
        ({"cost_options": [{"amount": 5}]}, {"under_10"}),
        ({"cost_options": [{"amount": 12}]}, None),
        ({"cost_options": [{"amount": 0}, {"amount": 6}]}, {"under_10"}),
        ({"cost_options": [{"amount": 12}, {"amount": 0, "send": {"for": "carer"}}]}, {"carer_free"}),
        ({"send": {"carer": "free"}}, {"carer_free"}),
        ({"fees": "Free", "cost_options": [{"amount": 12}]}, None),
        ({"cost_options": [{"amount": 3, "valid_to": "2026-01-01"}]}, None),
    ],
)
def test_costs(values: dict[str, Any], expected: set[str] | None) -> None:
    assert import_and_get_codes(**values).get("cost") == expected


@pytest.mark.parametrize(
    ("kind", "prices", "expected"),
    [
        ("childcare", {0: "funded hours", 48: "a day"}, "Free or £48 a day"),
        ("childcare", {6: "an hour, meals included"}, "£6 an hour"),
        ("childcare", {6: "an hour", 48: "a day"}, "£6 to £48"),
        ("activity", {0: "first session", 4: "a session"}, "£4"),
    ],
)
def test_card_cost_gives_the_period_and_funded_places(kind: str, prices: dict[int, str], expected: str) -> None:
    options = [{"amount": amount, "amount_description": per} for amount, per in prices.items()]

    assert build_card_text(import_listing(send={"kind": kind}, cost_options=options), on=TODAY)["cost"] == expected


def test_not_asked_gives_no_facet() -> None:
    assert "diagnosis" not in import_and_get_codes(send={"diagnosis": "not_asked", "carer": "not_asked"})


@pytest.mark.parametrize(
    ("lowest", "highest", "with_plan", "words"),
    [
        (5, 11, None, "Ages 5 to 11"),
        (16, None, None, "Age 16 and over"),
        (None, 4, None, "Up to age 4"),
        (0, 25, None, "Up to age 25"),
        (7, 7, None, "Age 7"),
        (0.5, 1.5, None, "Ages 6 to 18 months"),
        (0.5, 1, None, "Ages 6 to 12 months"),
        (1.5, 5, None, "Ages 18 months to 5 years"),
        (0.12, 0.5, None, "Ages 6 weeks to 6 months"),
        (2.5, 4.99, None, "Ages 2 years 6 months to 4 years 11 months"),
        (0.25, None, None, "Age 3 months and over"),
        (0, 0.92, None, "Up to 11 months"),
        (5, 18, 25, "Ages 5 to 18, or 25 with an EHC plan"),
        (None, None, None, ""),
    ],
)
def test_age_range_text(lowest: float | None, highest: float | None, with_plan: float | None, words: str) -> None:
    assert format_age_range(lowest, highest, with_plan) == words


def test_card_text() -> None:
    service = import_listing(
        minimum_age=5,
        maximum_age=11,
        cost_options=[{"amount": 2.5}, {"amount": 6}],
        schedules=[
            {
                "byday": "SA",
                "freq": "WEEKLY",
                "opens_at": "10:00",
                "closes_at": "12:00",
                "send": {"season": "term_time"},
            }
        ],
        service_at_locations=at_a_place(addresses=[{"postal_code": "HP21 7JF"}]),
        send={
            "carer": "must_stay",
            "diagnosis": "not_needed",
            "waiting": {"open": False, "weeks": 12, "as_of": "2026-11-03"},
            "checked": {"on": "2026-11-03", "by": "provider", "role": "Manager"},
        },
    )

    assert build_card_text(service, on=TODAY) == {
        "ages": "Ages 5 to 11",
        "cost": "£2.50 to £6",
        "diagnosis": "No diagnosis needed",
        "drawing": "localoffer/illustrations/signpost.svg",
        "must_wait": "full",
        "outside": "Outside Coventry",
        "waiting": "Full, with a wait of about 3 months (Nov 2026)",
        "when": "Every Saturday, 10am to midday, in term time",
        "where": "Hall",
    }


@pytest.mark.parametrize(
    ("postcode", "said"), [("CV6 1AA", ""), ("CV22 5DH", "Outside Coventry"), ("B1 1AA", "Outside Coventry")]
)
def test_other_district_in_the_same_postcode_area_is_outside(postcode: str, said: str) -> None:
    service = import_listing(service_at_locations=at_a_place(addresses=[{"postal_code": postcode}]))

    assert build_card_text(service, on=TODAY).get("outside", "") == said


def test_unknown_district_is_not_labelled_outside() -> None:
    for outcode in ("CV6", "CV22"):
        KnownPlace.objects.create(key=outcode.lower(), name=outcode, kind="outcode", latitude=52.4, longitude=-1.5)
    service = import_listing(service_at_locations=at_a_place(addresses=[{"postal_code": "CV56 9ZZ"}]))

    assert "outside" not in build_card_text(service, on=TODAY)
