"""The public listing page."""

import json
from copy import copy
from datetime import date
from typing import Any
from urllib.parse import parse_qs, urlsplit

import pytest

import search.indexing.actions
from localoffer.imports.actions.run import import_services
from localoffer.listings.cards import format_times
from localoffer.listings.questionnaire import SEN_REPORT_QUESTION
from localoffer.models import (
    Location,
    Organization,
    OrganizationIdentifier,
    Schedule,
    Service,
    ServiceSlug,
    Source,
    Term,
)
from tests.localoffer.support.council import at, key, needs, page, text, topics
from tests.localoffer.support.feeds import a_service

TODAY = date(2026, 11, 24)

FULL = {
    "description": "Music for all.\n\nWe sing <b>loudly</b>.",
    "email": "sunbeams@example.org",
    "url": "https://example.org/sunbeams",
    "minimum_age": 5,
    "maximum_age": 18,
    "eligibility_description": "Children who like music.",
    "application_process": "Ring us first.",
    "attributes": needs("Autism") + topics("Things to do"),
    "organization": {"id": key("Sunbeams CIC"), "name": "Sunbeams CIC", "description": "A charity."},
    "phones": [
        {"id": key("voice"), "number": "01632 960123", "type": "voice"},
        {"id": key("text"), "number": "07700 900123", "type": "text", "description": "Text line"},
    ],
    "schedules": [
        {"id": key("weekly"), "freq": "WEEKLY", "byday": "SA", "opens_at": "10:00", "closes_at": "12:00",
         "send": {"except": ["2026-12-05"]}},
    ],
    "cost_options": [
        {"id": key("child"), "option": "Child", "amount": 4.5, "amount_description": "a session", "send": {"for": "child"}},
        {"id": key("carer"), "option": "Helper", "amount": 0, "send": {"for": "carer"}},
    ],
    "languages": [{"id": key("punjabi"), "name": "Punjabi", "code": "pa"}],
    "service_at_locations": [
        at("CV6 1AA", 52.428, -1.508, "Quill Hall", accessibility=[
            {"id": key("hoist"), "description": "A ceiling hoist.", "send": {"point": "hoist", "answer": "partly", "checked_on": "2026-06-23"}},
            {"id": key("lift"), "send": {"point": "lift", "answer": "no", "checked_on": "2026-06-23"}},
        ])
    ],
    "send": {
        "kind": "activity",
        "maximum_age_with_plan": 25,
        "diagnosis": "not_needed",
        "plan": "not_needed",
        "referral": ["self", "school"],
        "carer": "must_stay",
        "waiting": {"open": False, "weeks": 12, "as_of": "2026-11-03", "meanwhile": "Come to the open day."},
        "answers": [{"question": "How do you talk with families?", "answer": "Every week."}],
        "checked": {"on": "2026-11-03", "by": "provider", "role": "manager"},
    },
}  # fmt: skip
ALSO_CALLED = "Also called"
RUN_BY = "Run by"


@pytest.fixture(autouse=True)
def today(directory, settings, tmp_path):
    settings.DATA_DIR = tmp_path
    settings.TODAY = TODAY


def publish_listing(**values: Any) -> str:
    """Import a listing and return its URL."""
    outcome = import_services([a_service("Sunbeams", **values)], source="test")
    assert outcome.refused == 0
    return Service.objects.get().get_absolute_url()


def summary_rows(soup: Any) -> dict[str, str]:
    """Return each key fact as it is first seen, without its folds or buttons."""
    facts = copy(soup.select_one(".listing__facts"))
    for hidden in facts.select("details, button, .govuk-visually-hidden"):
        hidden.extract()
    return {text(row.dt): text(row.dd) for row in facts.select(".govuk-summary-list__row")}


def fact(soup: Any, name: str) -> Any:
    return next(row.dd for row in soup.select(".govuk-summary-list__row") if text(row.dt) == name)


def folds(soup: Any) -> dict[str, str]:
    return {text(fold.summary): text(fold.div) for fold in soup.select("details")}


def later_dates(soup: Any) -> list[str]:
    return [text(line) for line in soup.select(".listing__dates li > :first-child")]


def contact_text(soup: Any) -> str:
    return text(soup.select_one(".listing__contact"))


def facts_text(soup: Any) -> str:
    return text(soup.select_one(".listing__facts"))


def structured_data(soup: Any) -> dict[str, Any]:
    return json.loads(soup.select_one('script[type="application/ld+json"]').string)


def test_summary_shows_the_key_details(client):
    soup = page(client, publish_listing(**FULL))

    summary = summary_rows(soup)
    assert list(summary) == ["When", "Where", "Who", "Cost", "How to join", "Access", "Languages"]
    assert summary["Who"] == (
        "Ages 5 to 18, or 25 with an EHC plan Children who like music. You do not need a diagnosis "
        "or an EHC plan. A parent or carer needs to stay."
    )
    assert summary["Cost"] == "Child or young person: £4.50 a session Parent or carer (Helper): Free"
    assert summary["When"].startswith("Every Saturday, 10am to midday Not on: Saturday 5 December Next: ")
    assert summary["Where"] == "Quill Hall 1 Hall Street, Coventry, CV6 1AA Get directions"
    assert "You do not need a referral." in contact_text(soup)
    assert "Ring us first." in contact_text(soup)
    assert "Details confirmed by the provider (manager) 3 weeks ago." in facts_text(soup)
    assert text(soup.h1) == "Sunbeams"
    assert f"{RUN_BY} Sunbeams CIC" in text(soup)


def test_unknown_details_are_labelled(client):
    soup = page(client, publish_listing())

    assert summary_rows(soup)["Cost"] == "We do not have this information."
    assert "We have not checked these details." in facts_text(soup)


def test_missing_contact_details_offer_council_help(client):
    assert "We have no contact details for this service yet. Ask us" in text(page(client, publish_listing()))


def test_provider_text_is_not_rendered_as_html(client):
    soup = page(client, publish_listing(**FULL))

    assert soup.find("b") is None


def test_accessibility_distinguishes_not_asked_from_no(client):
    soup = page(client, publish_listing(**FULL))

    assert [text(badge) for badge in fact(soup, "Access").select(".badge")] == ["Hoist: partly", "Lift: no"]
    assert [text(note) for note in soup.select(".listing__access li")] == ["Hoist (partly): A ceiling hoist."]
    assert len(soup.select(".listing__not-asked li")) == Term.objects.of("access").exclude(code="indoors").count() - 2


def test_contact_details_are_links(client):
    soup = page(client, publish_listing(**FULL))

    links = {link["href"] for link in soup.main.select("a")}
    assert {
        "tel:01632960123",
        "sms:07700900123",
        "mailto:sunbeams@example.org",
        "https://example.org/sunbeams",
    } <= links


def test_phone_numbers_are_deduplicated_per_extension(client):
    written = [("01632 960123", ""), ("+44 1632 960123", ""), ("(01632) 960123", "7")]
    phones = [{"id": key(number), "number": number, "extension": extension} for number, extension in written]

    soup = page(client, publish_listing(phones=phones))

    shown = {text(link) for link in soup.main.select("a.listing__way[href^='tel:']")}
    assert shown == {"Call 01632 960123", "Call (01632) 960123"}


def test_second_number_in_a_field_is_not_dropped_as_a_duplicate(client):
    written = ["01632 960123", "01632 960123 or 01632 960222", "01632 960222"]

    soup = page(client, publish_listing(phones=[{"id": key(number), "number": number} for number in written]))

    shown = {text(link) for link in soup.main.select("a.listing__way[href^='tel:']")}
    assert shown == {"Call 01632 960123", "Call 01632 960123 or 01632 960222"}


def test_external_links_send_no_referrer(client):
    soup = page(client, publish_listing(**FULL))

    outside = [link for link in soup.main.select("a") if link["href"].startswith("http")]
    assert outside
    assert all({"noopener", "noreferrer"} <= set(link["rel"]) for link in outside)


@pytest.mark.parametrize(("start", "words"), [("2027-02-15", "from 15 February 2027 to"), ("2026-02-16", "until")])
def test_times_give_a_start_date_until_it_has_passed(client, start, words):
    schedule = {"freq": "WEEKLY", "byday": "MO", "valid_from": start, "valid_to": "2027-03-22"}

    soup = page(client, publish_listing(schedules=[schedule]))

    assert f"Every Monday, {words} 22 March 2027" in text(soup)


def test_next_dates_and_cancellations_are_shown(client):
    soup = page(client, publish_listing(**FULL))

    assert "Next: Saturday 28 November, 10am to midday" in summary_rows(soup)["When"]
    assert later_dates(soup)[:3] == [
        "Saturday 5 December Cancelled",
        "Saturday 12 December, 10am to midday",
        "Saturday 19 December, 10am to midday",
    ]


def test_cancelled_event_shows_a_warning(client):
    fair = {"id": key("fair"), "valid_from": "2026-11-28", "valid_to": "2026-11-28", "opens_at": "10:00"}

    soup = page(
        client, publish_listing(schedules=[fair | {"send": {"except": ["2026-11-28"]}}], send={"kind": "event"})
    )

    assert "Not on: Saturday 28 November." in text(soup.select_one(".govuk-warning-text"))
    assert summary_rows(soup)["When"] == "Not on: Saturday 28 November"


def test_cancelling_the_next_date_shows_a_warning(client):
    def warnings():
        return " ".join(text(item) for item in page(client, url).select(".govuk-warning-text"))

    url = publish_listing(**FULL)
    assert "Not on" not in warnings()  # only the second date is cancelled

    Schedule.objects.update(except_dates=["2026-11-28", "2026-12-12"])

    assert "Not on: Saturday 28 November." in warnings()


def test_cancellation_names_the_time_when_a_day_has_two_sessions(client):
    times = [{"id": key(at), "freq": "WEEKLY", "byday": "SA", "opens_at": at} for at in ("10:00", "14:00")]
    url = publish_listing(schedules=times)
    Schedule.objects.filter(opens_at="10:00").update(except_dates=["2026-11-28"])

    soup = page(client, url)

    assert "Next: Saturday 28 November, 2pm" in summary_rows(soup)["When"]
    assert "Not on: Saturday 28 November, 10am" in text(soup)


def test_a_distant_cancellation_has_its_year(client):
    url = publish_listing(**FULL)
    Schedule.objects.update(except_dates=["2027-01-02", "2027-10-30"])

    assert "Not on: Saturday 2 January; Saturday 30 October 2027" in text(page(client, url))


def test_cancellation_is_hidden_after_the_schedule_moves_day(client):
    url = publish_listing(**FULL)
    Schedule.objects.update(byday="SU")

    assert "Not on:" not in text(page(client, url))


def test_a_summer_scheme_has_dates_in_winter(client):
    weeks = {"valid_from": "2027-08-02", "valid_to": "2027-08-09"}
    url = publish_listing(
        schedules=[{"id": key("camp"), "freq": "WEEKLY", "byday": "MO", "opens_at": "10:00", **weeks}]
    )

    soup = page(client, url)
    calendar = client.get(soup.select_one("a[href^='/'][href$='.ics']")["href"])

    assert later_dates(soup) == ["Monday 9 August, 10am"]
    assert calendar.text.count("BEGIN:VEVENT") == 2


def test_times_stay_right_when_the_clocks_change(client, settings):
    settings.TODAY = date(2027, 3, 26)

    soup = page(client, publish_listing(**FULL))

    assert "Next: Saturday 27 March, 10am to midday" in summary_rows(soup)["When"]
    assert later_dates(soup)[0] == "Saturday 3 April, 10am to midday"


def test_confidential_venue_shows_only_its_area(client):
    address = publish_listing(service_at_locations=[at("CV6 1AA", 52.4281, -1.5083, "Safe House")])
    Location.objects.update(mask_exact_address=True)

    shown = client.get(address).content.decode()

    assert "CV6" in shown
    assert "private" in shown
    for secret in ("Safe House", "1 Hall Street", "1AA", "52.4281", "1.5083", "Get directions"):
        assert secret not in shown


def test_directions_state_no_start_or_way_of_travelling(client):
    url = publish_listing(**FULL)

    link = fact(page(client, f"{url}?near=CV1+5LP"), "Where").a

    assert text(link).startswith("Get directions")
    assert "noreferrer" in link["rel"]
    assert parse_qs(urlsplit(link["href"]).query) == {
        "api": ["1"],
        "destination": ["1 Hall Street, Coventry, CV6 1AA"],
    }


def test_each_venues_prices_and_contacts_are_with_the_listings(client):
    places = [at("CV6 1AA", 52.428, -1.508, "North Hall"), at("CV3 1AA", 52.39, -1.48, "South Hall")]
    places[1]["cost_options"] = [{"id": key("south price"), "amount": 3}]
    places[1]["phones"] = [{"id": key("south phone"), "number": "01632 960200"}]

    soup = page(client, publish_listing(email="sunbeams@example.org", service_at_locations=places))

    assert summary_rows(soup)["Cost"] == "At South Hall: £3"
    assert folds(soup)["Contact the venue"] == "South Hall: Call 01632 960200"


def test_the_same_hours_on_a_run_of_days_take_one_line(client):
    days = [{"id": key(day), "freq": "WEEKLY", "byday": day, "opens_at": "10:00"} for day in ("TU", "WE", "TH", "FR")]
    days[3]["opens_at"] = "11:00"

    soup = page(client, publish_listing(schedules=days))

    assert summary_rows(soup)["When"] == "Tuesday to Thursday, from 10am Every Friday, from 11am"
    assert format_times(Schedule.objects.all(), TODAY) == "Tuesday to Thursday, 10am; Every Friday, 11am"


def test_times_name_their_venue_when_there_are_several(client):
    places = [at("CV6 1AA", 52.428, -1.508, "North Hall"), at("CV3 1AA", 52.39, -1.48, "South Hall")]
    for place, days in zip(places, (("MO", "FR"), ("TU", "FR")), strict=True):
        place["schedules"] = [
            {"id": key(f"{place['id']} {day}"), "freq": "WEEKLY", "byday": day, "opens_at": "09:30"} for day in days
        ]

    soup = page(client, publish_listing(service_at_locations=places))

    assert summary_rows(soup)["When"].startswith(
        "Every Monday, from 9:30am, North Hall "
        "Every Friday, from 9:30am, North Hall and South Hall "
        "Every Tuesday, from 9:30am, South Hall"
    )


def test_virtual_venue_details_are_shown_with_the_listing(client):
    online = {
        "id": key("online"),
        "location": {"id": key("online place"), "location_type": "virtual"},
        "schedules": [{"id": key("mondays"), "freq": "WEEKLY", "byday": "MO", "opens_at": "19:00"}],
        "phones": [{"id": key("online phone"), "number": "01632 960200"}],
        "cost_options": [{"id": key("online price"), "option": "Online", "amount": 3}],
    }
    hall = at("CV6 1AA", 52.428, -1.508, "North Hall")
    hall["schedules"] = [{"id": key("tuesdays"), "freq": "WEEKLY", "byday": "TU", "opens_at": "09:30"}]

    soup = page(client, publish_listing(service_at_locations=[hall, online]))

    shown = summary_rows(soup)
    assert shown["When"].startswith("Every Tuesday, from 9:30am, North Hall Every Monday, from 7pm, online or by phone")
    assert shown["Cost"] == "Online: £3"
    assert "Call 01632 960200" in contact_text(soup)


def test_full_listing_shows_a_warning_and_interim_support(client):
    soup = page(client, publish_listing(**FULL))

    assert "Full, with a wait of about 3 months (Nov 2026)" in text(soup.select_one(".govuk-warning-text"))
    assert "Come to the open day." in text(soup)


def test_closed_listing_shows_a_warning_and_no_dates(client):
    assert "Saturday 28 November" in text(page(client, publish_listing(**FULL)))
    soup = page(client, publish_listing(**{**FULL, "status": "temporarily closed"}))

    assert "Temporarily closed." in text(soup.select_one(".govuk-warning-text"))
    assert "Saturday 28 November" not in text(soup)


@pytest.mark.parametrize(
    ("on", "says"),
    [
        ("2026-03-01", "They may have changed, so check with the provider"),
        ("2025-01-01", "These details have not been checked since 1 January 2025."),
    ],
)
def test_stale_details_show_a_warning(client, on, says):
    soup = page(client, publish_listing(send={"checked": {"on": on, "by": "council"}}))

    assert says in text(soup)
    assert "Details confirmed by the council" in text(soup)


def test_footer_has_the_disclaimer(client):
    foot = text(page(client, publish_listing(**FULL)).select_one(".listing__foot"))

    assert "The council does not inspect or recommend services that other organisations run." in foot
    assert "Questions to ask before you go" in foot
    assert "Is something wrong or missing? Tell us" in foot


def test_source_attribution_is_shown(client):
    address = publish_listing(**FULL)
    Source.objects.filter(name="test").update(
        title="Buckinghamshire's directory, open licence", url="https://example.org/"
    )

    assert "Source: Buckinghamshire's directory, open licence" in text(page(client, address))


def test_every_source_of_a_listing_is_named(client):
    address = publish_listing(**FULL)
    import_services([a_service("Sunbeams", **FULL)], source="another-feed.json")

    shown = text(page(client, address))

    assert "Source: test" in shown
    assert "Source: another-feed.json" in shown


def test_registration_number_links_to_the_inspectorate(client):
    address = publish_listing(**FULL)
    OrganizationIdentifier.objects.create(
        organization=Organization.objects.get(), identifier_type="Ofsted URN", identifier="EY123456"
    )

    link = page(client, address).find("a", href="https://reports.ofsted.gov.uk/search?q=EY123456")

    assert "See what Ofsted says" in text(link)


EXTRA_DETAILS = {
    "alternate_name": "The Sunbeams",
    "organization": {
        "id": key("Sunbeams CIC"),
        "name": "Sunbeams CIC",
        "description": "Parents began it in 2009.\n\nAll of us have <b>disabled</b> children.",
        "organization_identifiers": [
            {"id": key("charity"), "identifier_scheme": "GB-CHC", "identifier_type": "Charity number", "identifier": "123456"},
            {"id": key("ofsted"), "identifier_type": "Ofsted URN", "identifier": "EY123456"},
            {"id": key("cqc"), "identifier_type": "Care Quality Commission", "identifier": "1-234567"},
            {"id": key("company"), "identifier_scheme": "GB-COH", "identifier_type": "Company number", "identifier": "07654321"},
        ],
    },
    "schedules": [
        {"id": key("weekly"), "freq": "WEEKLY", "byday": "SA", "opens_at": "10:00",
         "description": "The quiet hour is at 11am.", "notes": "Ring the bell."},
        {"id": key("monday"), "freq": "WEEKLY", "byday": "MO", "description": "Bring a towel.", "notes": "bring a towel"},
        {"id": key("words"), "notes": "Some evenings in May."},
    ],
    "send": {
        "also_called": ["The Sunbeams", "Music club", "sunbeams", "music club", "Saturday singers"],
        "checked": {"on": "2026-11-03", "by": "provider", "role": "club leader"},
    },
}  # fmt: skip


def test_other_names_are_deduplicated(client):
    soup = page(client, publish_listing(**EXTRA_DETAILS))

    assert [text(item) for item in soup.select(".listing__foot p") if ALSO_CALLED in text(item)] == [
        "Also called: Music club, Saturday singers"
    ]


def test_eligibility_decision_maker_is_shown(client):
    soup = page(client, publish_listing(send={"who_decides": "The council’s panel."}))

    assert "Who decides if you are eligible The council’s panel." in text(soup.main)


def test_confirmer_role_is_shown(client):
    shown = "Details confirmed by the provider (club leader) 3 weeks ago"

    soup = page(client, publish_listing(**EXTRA_DETAILS))

    assert shown in facts_text(soup)


def test_a_role_that_repeats_who_confirmed_is_left_out(client):
    checked = {"on": "2026-11-03", "by": "provider", "role": "Provider"}

    soup = page(client, publish_listing(send={"checked": checked}))

    assert "Details confirmed by the provider 3 weeks ago" in facts_text(soup)


def test_schedule_notes_are_shown_without_repetition(client):
    soup = page(client, publish_listing(**EXTRA_DETAILS))

    when = fact(soup, "When").ul
    assert [text(item) for item in when.select("li")] == [
        "Every Saturday, from 10am The quiet hour is at 11am. Ring the bell.",
        "Every Monday Bring a towel.",
        "Some evenings in May.",
    ]


def test_organisation_description_is_shown(client):
    soup = page(client, publish_listing(**EXTRA_DETAILS))

    assert folds(soup)["About Sunbeams CIC"] == "Parents began it in 2009. All of us have disabled children."


@pytest.mark.parametrize("says", ["Sunbeams CIC", "Sunbeams", "Music for all.", None])
def test_redundant_organisation_description_is_omitted(client, says):
    organisation = {"id": key("Sunbeams CIC"), "name": "Sunbeams CIC", "description": says}

    soup = page(client, publish_listing(description="Music for all.", organization=organisation))

    assert "About Sunbeams CIC" not in folds(soup)


def test_registration_numbers_are_shown(client):
    foot = page(client, publish_listing(**EXTRA_DETAILS)).select_one(".listing__foot")

    assert "Charity number 123456" in [text(item) for item in foot.select("p")]
    assert "Registered with Ofsted: EY123456." in text(foot)
    assert "Registered with the Care Quality Commission: 1-234567." in text(foot)
    assert "07654321" not in text(foot)


def test_empty_fields_have_no_label(client):
    url = publish_listing()
    shown = text(page(client, url).main)

    for label in (ALSO_CALLED, "Charity number", RUN_BY, "Who runs it", "Registered with", "()"):
        assert label not in shown
    Service.objects.update(organization=Organization.objects.create(name="Sunbeams", description="Parents began it."))
    assert "Who runs it" in folds(page(client, url))


def test_query_count_is_bounded_with_extra_details(client, django_assert_max_num_queries):
    places = [at("CV6 1AA", 52.4 + number / 100, -1.5, f"Hall {number}") for number in range(30)]
    for number, place in enumerate(places):
        place["schedules"] = [
            {"id": key(f"notes {number}"), "freq": "WEEKLY", "byday": "SA", "notes": f"Door {number}."}
        ]
    address = publish_listing(**{**EXTRA_DETAILS, "service_at_locations": places})
    page(client, address)

    with django_assert_max_num_queries(40):
        page(client, address)


def test_impossible_age_is_imported_as_unknown(client):
    address = publish_listing(minimum_age=5, maximum_age=999, send={"maximum_age_with_plan": -1})

    service = Service.objects.get()
    assert (service.minimum_age, service.maximum_age, service.maximum_age_with_plan) == (5, None, None)
    assert service.extra == {"maximum_age": 999, "send": {"maximum_age_with_plan": -1}}
    assert summary_rows(page(client, address))["Who"] == "Age 5 and over"


def test_impossible_age_clears_the_previous_value(client):
    publish_listing(maximum_age=18)

    publish_listing(maximum_age=999)

    assert Service.objects.get().maximum_age is None


def test_free_is_shown_once(client):
    free = [{"id": key("free"), "option": "Free", "amount": 0, "send": {"for": "family"}}]

    assert summary_rows(page(client, publish_listing(cost_options=free, fees="Free.")))["Cost"] == "Free"


def test_school_links_to_its_sen_information_report(client):
    url = "https://example.org/school/sen-report"
    answers = [{"question": SEN_REPORT_QUESTION, "answer": url}, {"question": "Can we visit?", "answer": "Yes."}]

    main = page(client, publish_listing(send={"kind": "setting", "answers": answers})).main

    assert "SEN information report" in text(main.select_one(f'a[href="{url}"]'))
    assert SEN_REPORT_QUESTION not in text(main)
    assert "Can we visit?" in text(main)


def test_school_shows_admission_details(client):
    admission = {"places": "14 places. Two are free.", "process": "Apply by 31 October."}

    main = text(page(client, publish_listing(send={"kind": "setting", "admission": admission})).main)

    assert "Getting a place 14 places. Two are free. How and when to apply Apply by 31 October." in main


def test_local_offer_answers_are_expandable(client):
    soup = page(client, publish_listing(**FULL))

    assert "How do you talk with families? Every week." in [text(item) for item in soup.select("details")]


@pytest.mark.parametrize("status", ["inactive", "defunct"])
def test_unpublished_listing_returns_410_with_similar_listings(client, status):
    address = publish_listing(**{**FULL, "status": status})
    import_services([a_service("Music for all", attributes=topics("Things to do"))], source="more")
    search.indexing.actions.rebuild()

    soup = page(client, address, status=410)

    assert text(soup.h1) == "This listing is not available"
    assert "Sunbeams" not in text(soup)
    assert [text(link) for link in soup.select(".hits a")] == ["Music for all"]
    assert soup.main.find("a", string="Things to do")["href"] == "/local-offer/search/?topic=things-to-do"


def test_print_url_redirects_to_the_page(client):
    address = publish_listing(**FULL)

    assert client.get(f"{address}print/")["Location"] == address


def test_old_slug_redirects(client):
    address = publish_listing(**FULL)
    ServiceSlug.objects.create(slug="old-name", service_id=Service.objects.get().pk)

    response = client.get("/local-offer/services/old-name/")

    assert (response.status_code, response["Location"]) == (301, address)


def test_unknown_slug_returns_404(client):
    assert client.get("/local-offer/services/nothing/").status_code == 404


def test_the_number_of_queries_does_not_grow_with_the_listing(client, django_assert_max_num_queries):
    places = [at("CV6 1AA", 52.4 + number / 100, -1.5, f"Hall {number}") for number in range(30)]
    address = publish_listing(**{**FULL, "service_at_locations": places})
    page(client, address)

    with django_assert_max_num_queries(40):
        page(client, address)


def test_page_sets_no_cookies_and_loads_nothing_external(client):
    address = publish_listing(**FULL)
    response = client.get(address)

    assert not response.cookies
    for element in page(client, address).select("script[src], img[src], link[href], iframe[src]"):
        assert (element.get("src") or element.get("href")).startswith("/")


def test_refuge_page_has_an_exit_button(client):
    refuge = Service.objects.create(name="Lantern House", also_called=["women's refuge"])
    club = Service.objects.create(name="Climbing")

    assert page(client, refuge.get_absolute_url()).select(".govuk-exit-this-page")
    assert not page(client, club.get_absolute_url()).select(".govuk-exit-this-page")


@pytest.mark.parametrize(
    ("waiting", "generated"),
    [({"open": True}, "Places now"), ({"open": True, "weeks": 14}, "List open: waiting about 14 weeks")],
)
def test_text_generated_by_a_release_1_feed_is_not_imported(waiting, generated):
    ramp = {"id": key("ramp"), "details": "Side door.\nStep-free way in: yes", "send": {"point": "step_free", "answer": "yes"}}  # fmt: skip
    hall = at("CV6 1AA", 52.428, -1.508, "Quill Hall", accessibility=[ramp])

    publish_listing(wait_time=f"Ask Jo.\n{generated}", send={"waiting": waiting}, service_at_locations=[hall])

    assert Service.objects.get().wait_time == "Ask Jo."
    assert Location.objects.get().accessibility.get().details == "Side door."


def test_opening_sentences_are_apart_from_the_rest_of_the_description(client):
    more = f"We sing {'and dance ' * 20}together."

    soup = page(client, publish_listing(description=f"Music at St. Mary's. All welcome. {more}"))

    assert text(soup.select_one(".listing__summary")) == "Music at St. Mary's. All welcome."
    assert text(soup.select_one(".listing__facts").find_next(class_="prose")) == more


def test_an_explanation_stays_with_the_sentence_that_it_explains(client):
    opening = f"We have a resource base. That means {'more and ' * 20}more help."

    soup = page(client, publish_listing(description=f"{opening} Visit us."))

    assert text(soup.select_one(".listing__summary")) == opening


def test_required_referral_names_who_can_refer(client):
    soup = page(client, publish_listing(send={"referral": ["gp", "school", "social_worker"]}))

    assert "You need a referral from your school, a GP or a social worker." in contact_text(soup)


def test_venue_contact_is_used_if_the_listing_has_none(client):
    hall = at("CV6 1AA", 52.428, -1.508, "Quill Hall") | {"phones": [{"id": key("hall"), "number": "01632 960200"}]}

    assert "Call 01632 960200" in contact_text(page(client, publish_listing(service_at_locations=[hall])))


def test_structured_data_describes_a_service(client):
    data = structured_data(page(client, publish_listing(**FULL)))

    contact, venue = data["availableChannel"]
    assert (data["@type"], data["name"], data["provider"]["name"]) == ("Service", "Sunbeams", "Sunbeams CIC")
    assert contact["servicePhone"]["telephone"] == "01632 960123"
    assert "CV6 1AA" in venue["serviceLocation"]["address"]


def test_structured_data_gives_the_date_of_an_event_but_no_confidential_venue(client):
    url = publish_listing(**FULL | {"send": {"kind": "event"}})
    assert structured_data(page(client, url))["location"][0]["name"] == "Quill Hall"
    Location.objects.update(mask_exact_address=True)

    data = structured_data(page(client, url))

    assert (data["@type"], data["startDate"]) == ("Event", "2026-11-28T10:00:00+00:00")
    assert "location" not in data


def test_provider_text_cannot_close_the_structured_data(client):
    url = publish_listing()
    description = "</script><b>Bold</b> & <!--"
    Service.objects.update(description=description)

    soup = page(client, url)

    assert structured_data(soup)["description"] == description
    assert soup.find("b") is None


def test_related_listing_is_called_online_only_if_it_is(client):
    address = publish_listing(**{**FULL, "status": "inactive"})
    others = {
        "Chat": {"send": {"delivery": ["online", "phone"]}},
        "Quiz": {"service_at_locations": [{"location": {"name": "Zoom", "location_type": "virtual"}}]},
        "Music": {},
    }
    import_services(
        [a_service(name, attributes=topics("Things to do"), **fields) for name, fields in others.items()], source="more"
    )
    search.indexing.actions.rebuild()

    rows = page(client, address, status=410).select(".hits li")

    assert set(map(text, rows)) == {
        "Chat Service Online or by phone",
        "Quiz Service Online or by phone",
        "Music Service",
    }


def key_facts(client: Any, **values: Any) -> dict[str, str]:
    return summary_rows(page(client, publish_listing(**values)))


def test_the_summary_leads_and_each_fact_is_said_once(client):
    soup = page(client, publish_listing(**FULL))
    shown = text(soup.main)

    assert shown.index("Music for all.") < shown.index("Key facts")
    for words in ("Music for all.", "Every Saturday", "Hall Street", "Ages 5 to 18", "£4.50", "Ring us", "960123"):
        assert shown.count(words) == 1, words
    assert not soup.main.select("a[href^='#']")


def test_the_summary_describes_the_page_to_search_engines(client):
    soup = page(client, publish_listing(description='Music "for" all.\n\nWe sing.'))

    assert soup.select_one("meta[name=description]")["content"] == 'Music "for" all.'


def test_a_venue_named_like_its_listing_has_only_its_address(client):
    facts = key_facts(client, service_at_locations=[at("CV1 5LP", 52.35, -1.5, "Sunbeams")])

    assert facts["Where"] == "1 Hall Street, Coventry, CV1 5LP Get directions"


@pytest.mark.parametrize(
    ("values", "expected"),
    [
        ({"send": {"booking": "book_first"}, "application_process": "Ring us."}, "Book first. Ring us."),
        ({"send": {"booking": "turn_up"}, "application_process": "Just turn up, with socks."}, "Just turn up, with socks."),
        ({"send": {"booking": "turn_up", "referral": ["gp"]}}, "You need a referral from a GP."),
        ({"send": {"booking": "turn_up", "waiting": {"weeks": 3}}}, "Waiting list: about 3 weeks"),
    ],
)  # fmt: skip
def test_there_is_one_answer_about_getting_in(client, values, expected):
    facts = key_facts(client, email="a@example.org", **values)

    assert facts["How to use it"] == f"{expected} a@example.org"


def test_a_helpline_leads_with_its_contact(client):
    assert next(iter(key_facts(client, send={"kind": "helpline"}))) == "How to use it"


def test_key_facts_do_not_promise_what_only_one_venue_has(client):
    venues = [*FULL["service_at_locations"], at("CV1 5LP", 52.35, -1.5, "Hut")]

    soup = page(client, publish_listing(service_at_locations=venues))

    assert summary_rows(soup)["Access"] == "Ask about access before you go to: Hut."
    assert folds(soup)["Access: Quill Hall"].startswith("Hoist: partly Lift: no")


def test_a_long_list_of_venues_is_folded(client):
    venues = [at("CV6 1AA", 52.4 + number / 100, -1.5, f"Hall {number}") for number in range(5)]

    soup = page(client, publish_listing(service_at_locations=venues))

    assert summary_rows(soup)["Where"].count("Get directions") == 3
    assert folds(soup)["2 more venues"].count("Get directions") == 2


def test_key_facts_give_a_monthly_sessions_next_date_and_own_price(client):
    monthly = {"id": key("monthly"), "freq": "MONTHLY", "byday": "1SA", "opens_at": "10:00", "description": "Cost: £3"}

    facts = key_facts(client, schedules=[monthly], fees="Free")

    assert "Next: Saturday 5 December" in facts["When"]
    assert facts["Cost"] == "£3"


def test_a_long_fact_is_folded_in_place_and_stays_text(client):
    url = publish_listing()
    rest = f"Ask <b>us</b> {'and ask ' * 50}again."
    Service.objects.update(eligibility_description=f"For children.\n{rest}")

    soup = page(client, url)

    assert summary_rows(soup)["Who"] == "For children."
    assert folds(fact(soup, "Who")) == {"More about who it is for": rest}
