"""The search page and the search JSON API."""

from collections.abc import Iterator
from dataclasses import replace
from datetime import time
from urllib.parse import parse_qs, urlencode, urlsplit

import jsonschema
import pytest

import search.bootstrap
import search.indexing.actions
from localoffer.imports.actions.run import import_services
from localoffer.models import Schedule, Service
from search.backends import engine
from search.documents import DocumentPlace, Point, SearchDocument
from signpost import settable_clock
from signpost.dates import format_hours
from tests.localoffer.support.council import SEARCH, at, key, needs, page, text, titles
from tests.localoffer.support.feeds import a_service
from tests.wording import DOES_NOT_MATCH

pytestmark = pytest.mark.usefixtures("council")

JSON = "/local-offer/search.json"
UNDERSTOOD = "[aria-label='From your search']"
PARAMETERS = [
    "q", "near", "miles", "age", "need", "topic", "kind", "access", "day", "season", "time", "cost", "referral",
    "diagnosis", "delivery", "language", "literal", "sort", "page", "nonsense",
]  # fmt: skip
HOSTILE = [
    "", " ", "\x00", "x" * 5000, "'", '"', "'; DROP TABLE localoffer_service; --", "<script>alert(1)</script>", "{{7*7}}",
    "%", "*", "NEAR(", "a AND", "-1", "0", "1e309", "NaN", "inf", "9" * 400, "٣", "🏊", "\u202e", "../../etc/passwd", "CV6 1AA",
]  # fmt: skip

HIT = {
    "type": "object",
    "required": ["kind", "id", "title", "url", "reach"],
    "additionalProperties": False,
    "properties": {
        "kind": {"type": "string"},
        "id": {"type": "string"},
        "title": {"type": "string"},
        "url": {"type": "string", "pattern": "^/"},
        "summary": {"type": "string"},
        "distance_miles": {"type": "number", "minimum": 0},
        "reach": {"enum": ["place", "city", "national"]},
        "next": {"type": "string", "format": "date-time"},
        "confirmed_on": {"type": "string", "format": "date"},
        "lacks": {"type": "array", "items": {"type": "string"}},
        "why": {"type": "array", "items": {"type": "string"}},
    },
}
CONTACT = {
    "type": "object",
    "required": ["name"],
    "additionalProperties": False,
    "properties": {key: {"type": "string"} for key in ("name", "phone", "text", "url", "hours")},
}
RESPONSE_SCHEMA = {
    "type": "object",
    "required": ["query", "total", "page", "pages", "results", "facets"],
    "properties": {
        "query": {"type": "string"},
        "total": {"type": "integer", "minimum": 0},
        "page": {"type": "integer", "minimum": 1},
        "pages": {"type": "integer", "minimum": 1},
        "results": {"type": "array", "items": HIT, "maxItems": 20},
        "decisions": {"type": "array", "items": HIT, "minItems": 1},
        "problems": {"type": "array", "items": {"type": "string"}, "minItems": 1},
        "urgent": {
            "type": "object",
            "required": ["title", "contacts"],
            "properties": {"title": {"type": "string"}, "contacts": {"type": "array", "items": CONTACT, "minItems": 1}},
        },
        "facets": {
            "type": "object",
            "additionalProperties": {
                "type": "array",
                "items": {
                    "type": "object",
                    "required": ["value", "name", "count"],
                    "properties": {
                        "value": {"type": "string"},
                        "name": {"type": "string"},
                        "count": {"type": "integer", "minimum": 1},
                    },
                },
            },
        },
    },
}
NO_RESULTS = "no results"
REMOTE_HEADING = "Online, by phone or at home"


def hostile_parameters() -> Iterator[dict[str, list[str]]]:
    """Yield each hostile value as the query alone, then rotate the values through all the other parameters."""
    yield from ({"q": [value, value]} for value in HOSTILE)
    others = [each for each in PARAMETERS if each != "q"]
    for turn in range(len(HOSTILE)):
        values = (HOSTILE[(turn + place) % len(HOSTILE)] for place in range(len(others)))
        yield {"q": ["swimming"]} | {name: [value, value] for name, value in zip(others, values, strict=True)}


def test_page_handles_hostile_parameters(client):
    for parameters in hostile_parameters():
        soup = page(client, **parameters)

        assert len(soup.select("h1")) == 1, parameters
        assert not any("alert" in script.get_text() for script in soup.select("script")), parameters


def test_json_matches_schema_for_hostile_parameters(client):
    for parameters in hostile_parameters():
        response = client.get(JSON, parameters)

        assert (response.status_code, response["Content-Type"]) == (200, "application/json"), parameters
        jsonschema.validate(response.json(), RESPONSE_SCHEMA, format_checker=jsonschema.FormatChecker())


def test_invalid_utf8_is_handled(client):
    assert client.get(f"{SEARCH}?q=%ff%fe&need=%ed%a0%80&page=%00").status_code == 200


def test_json_matches_the_page(client):
    parameters = {"q": "swimming", "near": "CV6 1AA", "need": "autism"}

    data = client.get(JSON, parameters).json()

    assert (data["query"], data["total"]) == ("swimming", 2)
    assert sorted(hit["title"] for hit in data["results"]) == sorted(titles(page(client, **parameters)))
    swimming = next(hit for hit in data["results"] if hit["title"] == "Saturday swimming")
    assert swimming["distance_miles"] == 0
    assert swimming["next"] == "2026-11-28T10:00:00+00:00"
    assert swimming["confirmed_on"] == "2026-11-03"
    assert {"value": "autism", "name": "Autism", "count": 2} in data["facets"]["need"]


def test_card_with_several_venues_describes_one(client):
    near, far = at("CV6 1AA", 52.428, -1.508, "Near hall"), at("CV1 5LP", 52.35, -1.505, "Far hall")
    for place, day, number in ((near, "FR", "01632 960301"), (far, "WE", "01632 960302")):
        place["schedules"] = [{"id": key(f"{day} yoga"), "freq": "WEEKLY", "byday": day, "opens_at": "10:00"}]
        place["phones"] = [{"id": key(number), "number": number}]
    import_services([a_service("Yoga", send={"kind": "activity"}, service_at_locations=[near, far])], source="yoga")
    search.indexing.actions.rebuild()

    from_home = text(page(client, q="yoga", near="CV6 1AA").select_one(".card"))
    from_nowhere = text(page(client, q="yoga").select_one(".card"))

    assert "Next: Friday 27 November, 10am" in from_home
    assert "less than 0.1 miles, Near hall and 1 other venue" in from_home
    assert "Next: Wednesday 25 November, 10am" in from_nowhere
    assert "Far hall and 1 other venue" in from_nowhere
    assert ("01632 960301" in from_home, "01632 960302" in from_nowhere) == (True, True)


def test_venue_without_dates_shows_its_own_days(client):
    near, far = at("CV6 1AA", 52.428, -1.508, "Near hall"), at("CV1 5LP", 52.35, -1.505, "Far hall")
    near["schedules"] = [{"id": key("no time"), "freq": "WEEKLY", "byday": "MO"}]
    far["schedules"] = [{"id": key("with time"), "freq": "WEEKLY", "byday": "WE", "opens_at": "10:00"}]
    import_services([a_service("Yoga", send={"kind": "activity"}, service_at_locations=[near, far])], source="yoga")
    search.indexing.actions.rebuild()

    card = text(page(client, q="yoga", near="CV6 1AA").select_one(".card"))

    assert "Every Monday" in card
    assert "less than 0.1 miles, Near hall" in card
    assert "Wednesday" not in card


def test_card_shows_cancelled_dates_for_its_venue(client):
    near, far = at("CV6 1AA", 52.428, -1.508, "Near hall"), at("CV1 5LP", 52.35, -1.505, "Far hall")
    for place, day in ((near, "FR"), (far, "WE")):
        place["schedules"] = [{"id": key(f"{day} yoga"), "freq": "WEEKLY", "byday": day, "opens_at": "10:00"}]
    import_services([a_service("Yoga", send={"kind": "activity"}, service_at_locations=[near, far])], source="yoga")
    Schedule.objects.filter(byday="FR").update(except_dates=["2026-11-20", "2026-11-27", "2026-12-04", "2026-12-11"])
    search.indexing.actions.rebuild()

    from_home = text(page(client, q="yoga", near="CV6 1AA").select_one(".card"))
    from_far = text(page(client, q="yoga", near="CV1 5LP").select_one(".card"))

    assert "Next: Friday 18 December, 10am" in from_home
    assert "Not on: Friday 27 November; Friday 4 December and other days." in from_home
    assert "Not on" not in from_far


@pytest.mark.parametrize(
    ("query", "counted"),
    [
        ("yoga today", {"Yoga at noon", "Yoga at dusk"}),
        ("yoga open now", {"Yoga at noon"}),
        ("yoga this afternoon", {"Yoga at noon", "Yoga at dusk"}),
        ("yoga tonight", {"Yoga at dusk"}),
        ("yoga this morning", set()),
        ("yoga after school today", {"Yoga at dusk"}),
        ("yoga before school", {"Yoga at dawn"}),
        ("yoga after 6pm", {"Yoga at dawn", "Yoga at noon"}),
    ],
)
def test_finished_or_wrong_time_sessions_are_not_counted(client, monkeypatch, query, counted):
    def yoga(when, *times):
        weekly = [
            {"freq": "WEEKLY", "byday": day, "opens_at": opens, "closes_at": closes} for day, opens, closes in times
        ]
        return a_service(f"Yoga at {when}", schedules=[each | {"id": key(when + each["byday"])} for each in weekly])

    on_other_evenings = ("WE", "18:00", "19:00")
    classes = [
        yoga("dawn", ("TU", "07:00", "11:00"), on_other_evenings),
        yoga("noon", ("TU", "11:00", "13:00"), on_other_evenings),
        yoga("dusk", ("TU", "16:00", "18:00")),
    ]
    import_services(classes, source="yoga")
    search.indexing.actions.rebuild()
    noon = settable_clock.now().replace(hour=12)
    monkeypatch.setattr(settable_clock, "now", lambda: noon)

    data = client.get(JSON, {"q": query}).json()

    assert {each["title"] for each in data["results"] if "lacks" not in each} == counted
    assert data["total"] == len(counted)


def test_nearest_activity_ranks_first_regardless_of_title(client):
    def hall(name, latitude):
        venues = [at("CV6 1AA", latitude, -1.508, f"Hall for {name}")]
        return a_service(name, service_at_locations=venues, send={"kind": "activity"})

    import_services([hall("Fun activities and things to do", 52.46), hall("Drums", 52.428)], source="halls")
    search.indexing.actions.rebuild()

    shown = titles(page(client, q="things to do near cv6 1aa"))

    assert shown.index("Drums") < shown.index("Fun activities and things to do")


def test_session_under_way_shows_its_times(client, monkeypatch):
    times = {"freq": "WEEKLY", "byday": "TU", "opens_at": "10:00", "closes_at": "16:00"}
    import_services(
        [a_service("Yoga", send={"kind": "activity"}, schedules=[{"id": key("tuesdays")} | times])], source="yoga"
    )
    search.indexing.actions.rebuild()
    noon = settable_clock.now().replace(hour=12)
    monkeypatch.setattr(settable_clock, "now", lambda: noon)

    card = text(page(client, q="yoga today").select_one(".card"))

    assert "10am to 4pm" in card
    assert "Next:" not in card
    assert "Next:" in text(page(client, q="swimming").select_one(".card"))
    assert client.get(JSON, {"q": "yoga today"}).json()["results"][0]["next"] == "2026-11-24T10:00:00+00:00"


@pytest.mark.parametrize(("query", "chip"), [("tomorrow", "day:wednesday"), ("saturday", "day:saturday")])
def test_removing_the_only_parsed_filter_finds_everything(client, query, chip):
    assert client.get(JSON, {"q": query, "without": chip}).json()["total"] == client.get(JSON).json()["total"]


def test_synonym_match_shows_the_listings_own_word(client):
    search.bootstrap.set_up_synonyms()
    import_services([a_service("Lido", description="An open-air pool.")], source="lido")
    search.indexing.actions.rebuild()

    [why] = [each["why"] for each in client.get(JSON, {"q": "swimming"}).json()["results"] if each["title"] == "Lido"]

    assert why == ["pool"]


def test_missing_words_are_not_held_against_a_card(client):
    soup, total = page(client, q="swimming teachers"), client.get(JSON, {"q": "swimming teachers"}).json()["total"]

    assert len(soup.select(".card")) > total
    assert not soup.select(".card__lacks")


def test_next_date_on_a_public_holiday_has_a_warning(client):
    times = {"freq": "WEEKLY", "byday": "FR", "opens_at": "10:00", "valid_from": "2026-12-25"}
    import_services(
        [a_service("Yoga", send={"kind": "activity"}, schedules=[{"id": key("fridays")} | times])], source="yoga"
    )
    search.indexing.actions.rebuild()

    card = text(page(client, q="yoga").select_one(".card"))

    assert "Next: Friday 25 December, 10am (public holiday: call to check)" in card


def full_match_titles(client, query: str, prefix: str) -> set[str]:
    """Return the titles of the full matches that start with `prefix`."""
    results = client.get(JSON, {"q": query}).json()["results"]
    return {hit["title"] for hit in results if hit["title"].startswith(prefix) and "lacks" not in hit}


def test_distant_holiday_matches_listings_still_running_then(client):
    in_the_holidays = {"freq": "WEEKLY", "byday": "MO,TH", "opens_at": "10:00", "send": {"season": "school_holidays"}}
    at_christmas = in_the_holidays | {"valid_from": "2026-12-21", "valid_to": "2026-12-31"}
    in_term = in_the_holidays | {"send": {"season": "term_time"}}
    import_services(
        [
            a_service(f"Football {name}", schedules=[{"id": key(name)} | times])
            for name, times in {"always": in_the_holidays, "at Christmas": at_christmas, "in term": in_term}.items()
        ],
        source="football",
    )
    search.indexing.actions.rebuild()

    for query in ("easter football", "football in the summer holidays"):
        assert full_match_titles(client, query, "Football") == {"Football always"}, query
    first = client.get(JSON, {"q": "football in the summer holidays"}).json()["results"][0]
    assert first["next"].startswith("2027-07")


def test_specific_date_excludes_other_and_cancelled_dates(client):
    days = {"this": "2026-11-28", "cancelled": "2026-11-28", "in June": "2027-06-12"}
    import_services(
        [
            a_service(
                f"Fair {name}", schedules=[{"id": key(name), "valid_from": day, "valid_to": day, "opens_at": "10:00"}]
            )
            for name, day in days.items()
        ],
        source="fairs",
    )
    Schedule.objects.filter(service__name="Fair cancelled").update(except_dates=["2026-11-28"])
    search.indexing.actions.rebuild()

    assert full_match_titles(client, "fair this saturday", "Fair") == {"Fair this"}
    assert full_match_titles(client, "fair in june", "Fair") == {"Fair in June"}


def test_frequent_sessions_are_indexed_months_ahead(client):
    sessions = [{"id": key(f"at {hour}"), "freq": "WEEKLY", "byday": "MO,TU,WE,TH,FR,SA,SU", "opens_at": f"{hour}:00"} for hour in range(10, 15)]  # fmt: skip
    import_services([a_service("Wave pool", schedules=sessions)], source="pool")
    search.indexing.actions.rebuild()

    assert full_match_titles(client, "wave pool february half term", "Wave") == {"Wave pool"}


def test_needs_use_plain_names(client):
    listing = a_service("Talking club", attributes=needs("Speech, language and communication"))
    import_services([listing], source="talking")
    search.indexing.actions.rebuild()
    parameters = {"q": "talking club", "need": "speech-language-and-communication"}

    soup = page(client, **parameters)

    facet = client.get(JSON, parameters).json()["facets"]["need"]
    assert {"value": "speech-language-and-communication", "name": "Speech and language", "count": 1} in facet
    assert "Speech and language" in [
        text(each).removeprefix("Remove: ").rstrip(" ✕") for each in soup.select(".results-chosen .chip")
    ]
    assert "Speech, language and communication" not in text(soup)


def test_parsed_filters_can_be_removed(client):
    parameters = {"q": "swimming near cv6 on saturday"}

    soup = page(client, **parameters)

    chips = soup.select(f"{UNDERSTOOD} .chip")
    assert [text(chip).removeprefix("Remove: ").rstrip(" ✕") for chip in chips] == ["Near CV6", "Saturday"]
    understood = client.get(JSON, parameters).json()["understood"]
    assert [(part["filter"], part["without"]) for part in understood] == [
        ("near", chips[0]["href"]),
        ("day", chips[1]["href"]),
    ]
    anywhere = page(client, chips[0]["href"])
    assert "Near CV6" not in text(anywhere.select_one(UNDERSTOOD))


def test_typo_is_corrected_and_can_be_undone(client):
    import_services([a_service(f"Dyslexia tutor {number}") for number in range(20)], source="tutors")
    search.indexing.actions.rebuild()

    soup = page(client, q="dislexia tutor")

    assert titles(soup)[0].startswith("Dyslexia tutor")
    assert "Showing results for dyslexia tutor. Search instead for dislexia tutor" in text(soup.main)
    assert [text(word) for word in soup.select(".results-corrected strong")] == ["dyslexia"]
    undone = page(client, soup.find("a", string="Search instead for dislexia tutor")["href"])
    assert "Showing results for" not in text(undone.main)


def test_the_words_can_be_searched_for_exactly(client):
    soup = page(client, q="swimming saturday")

    exactly = soup.find("a", string="Search for exactly these words")["href"]

    assert not page(client, exactly).select(UNDERSTOOD)


def form_data(soup, **changes):
    """Return the data that the search form would submit with these changes."""
    fields = soup.select("form.search-box input[name]")
    return {field["name"]: field.get("value", "") for field in fields} | changes


def test_literal_mode_applies_to_one_query_and_can_be_removed(client):
    literal = page(client, q="swimming saturday", literal="1")

    nearer = page(client, **form_data(literal, near="CV6 1AA"))
    assert not nearer.select(UNDERSTOOD)
    assert page(client, **form_data(literal, q="swimming on saturday")).select(UNDERSTOOD)
    leaving = next(chip for chip in nearer.select(".chip") if "Exactly these words" in text(chip))
    assert page(client, leaving["href"]).select(UNDERSTOOD)


def test_removed_filter_applies_to_one_query(client):
    without = page(client, q="swimming saturday", without="day:saturday")

    assert "Saturday" not in parsed_filter_text(page(client, **form_data(without, near="CV6 1AA")))
    assert "Saturday" in parsed_filter_text(page(client, **form_data(without, q="yoga saturday")))


def test_url_has_nothing_from_the_previous_query(client):
    before = page(client, q="sleep near CV6 1AA", without="near:CV6 1AA")

    response = client.get(SEARCH, form_data(before, q="swimming"), follow=True)

    assert "swimming" in response.request["QUERY_STRING"]
    assert not any(word in response.request["QUERY_STRING"] for word in ("sleep", "1AA"))


def parsed_filter_text(soup):
    return " ".join(text(chip) for chip in soup.select(f"{UNDERSTOOD} .chip"))


@pytest.mark.parametrize(
    ("kind", "lead"),
    [
        ("service", "Waiting list: about 2 years (Nov 2026)"),
        ("helpline", "Call 01632 960301"),
        ("activity", "Next: Monday 30 November, 9am"),
    ],
)
def test_card_leads_with_the_fact_that_suits_its_type(client, kind, lead):
    hours = {"id": key("mondays"), "freq": "WEEKLY", "byday": "MO", "opens_at": "09:00", "closes_at": "17:00"}
    listing = a_service("Yoga", send={"kind": kind}, schedules=[hours], phones=[{"number": "01632 960301"}])
    import_services([listing], source="yoga")
    Service.objects.filter(name="Yoga").update(waiting_open=True, waiting_weeks=104, waiting_as_of="2026-11-03")
    search.indexing.actions.rebuild()

    card = page(client, q="yoga").select_one(".card")

    assert text(card.select_one(".card__lead strong")) == lead
    assert format_hours(time(9), time(17)) not in text(card)
    assert bool(card.select("a[href^='tel:']")) == (kind == "helpline")


def test_card_says_what_does_not_match(client):
    soup = page(client, q="swimming on saturday")

    cards = {text(card.select_one(".card__title")): text(card) for card in soup.select(".card")}
    assert DOES_NOT_MATCH not in cards["Saturday swimming"]
    assert "Check with the provider: Saturday" in cards["Swimming teachers"]
    group = soup.find("h2", string="Check before you go")
    assert "Swimming teachers" in text(group.find_next("ul"))


def test_post_is_not_allowed(client):
    assert client.post(SEARCH).status_code == 405
    assert client.post(JSON).status_code == 405


def test_card_shows_key_details(client):
    card = page(client, q="saturday").select_one(".card")

    content = text(card)
    assert card.select_one("a")["href"] == "/local-offer/services/saturday-swimming/?session=20261128T10001200_2762"
    for expected in (
        "Activity",
        "Swimming for disabled children.",
        "Next: Saturday 28 November, 10am",
        "Free",
        "Ages 5 to 11",
        "Quill Pool",
        "Full, with a wait of about 3 months",
        "No diagnosis needed",
    ):
        assert expected in content
    assert "confirmed" not in content.lower()
    assert "confirmed" in text(page(client, card.select_one("a")["href"]).main)


def test_unconfirmed_listing_is_labelled(client):
    soup = page(client, q="advice line")

    assert "We have not checked these details" in text(soup.select_one(".card"))


def test_closed_and_out_of_area_are_labelled(client):
    content = text(page(client, q="mended").select_one(".card"))

    assert "Temporarily closed" in content
    assert "Outside Coventry" in content


def test_distance_is_shown_with_a_location(client):
    soup = page(client, q="lessons", near="CV6 1AA")

    assert "1.3 miles, Town baths" in text(soup.select_one(".card"))


def test_location_filter_keeps_remote_services(client):
    soup = page(client, q="swimming", near="CV6 1AA", miles="1")

    group = soup.find("h2", string=REMOTE_HEADING)
    assert text(group.find_next("p")) == "1 service that comes to you, or works by phone or online."
    assert text(group.find_next("ul")).startswith("Swimming advice line")
    assert "Swimming teachers" not in titles(soup)
    assert "Apply for a swimming badge" in titles(soup)


def test_distant_venue_is_not_treated_as_remote(client):
    """Only local postcodes are stored. Other districts have a centre point."""
    school = at("B13 8AA", None, None, "Far school")
    import_services([a_service("Chess school", service_at_locations=[school])], source="chess")
    search.indexing.actions.rebuild()

    assert titles(page(client, q="chess", near="CV6 1AA", miles="3", literal="1")) == []
    assert "16 miles, Far school" in text(page(client, q="chess", near="CV6 1AA").select_one(".card"))


def test_unlocated_venue_is_not_treated_as_remote(client):
    hall = at("", None, None, "Village hall")
    by_phone = a_service("Chess by phone", send={"delivery": ["phone"]})
    import_services([a_service("Chess club", service_at_locations=[hall]), by_phone], source="chess")
    search.indexing.actions.rebuild()

    soup = page(client, q="chess", near="CV6 1AA", miles="3")

    unplaced = soup.find("h2", string="Distance not known").find_next("ul")
    assert [text(link) for link in unplaced.select(".card__title a")] == ["Chess club"]
    anywhere = soup.find("h2", string=REMOTE_HEADING).find_next("ul")
    assert [text(link) for link in anywhere.select(".card__title a")] == ["Chess by phone"]


def test_listing_without_a_venue_is_remote_unless_in_person(client):
    """Most imported feeds do not state a delivery method."""
    helpline = a_service("Chess helpline", phones=[{"number": "01632 960111"}])
    in_person = a_service("Chess mornings", send={"delivery": ["in_person"]})
    import_services([helpline, in_person], source="chess")
    search.indexing.actions.rebuild()

    soup = page(client, q="chess", near="CV6 1AA")

    anywhere = soup.find("h2", string=REMOTE_HEADING).find_next("ul")
    assert [text(link) for link in anywhere.select(".card__title a")] == ["Chess helpline"]
    unplaced = soup.find("h2", string="Distance not known").find_next("ul")
    assert [text(link) for link in unplaced.select(".card__title a")] == ["Chess mornings"]


def test_no_remote_group_without_a_location(client):
    assert page(client, q="swimming").find("h2", string=REMOTE_HEADING) is None


def test_partial_matches_have_their_own_heading(client):
    soup = page(client, q="swimming lessons", literal="1")

    line = soup.find("h2", string="More that may help")
    assert titles(soup)[0] == "Swimming teachers"
    assert "Saturday swimming" in text(line.find_next("ul"))


@pytest.mark.parametrize(
    ("query", "heading", "first_line"),
    [
        ("swimming teachers", "1 result", "More that may help"),
        ("swimming club on sunday", "no exact matches", "Check before you go"),
    ],
)
def test_heading_does_not_count_partial_matches(client, query, heading, first_line):
    soup = page(client, q=query)

    assert soup.h1.get_text().startswith(f"{query}: {heading}")
    assert text(soup.select_one(".results-group")) == first_line


def test_nearest_is_offered_only_with_a_place(client):
    without, with_place = page(client), page(client, near="cv6")

    assert not without.find("a", string="nearest")
    nearest = with_place.select_one("#sorts").find("a", string="nearest")
    assert parse_qs(urlsplit(nearest["href"]).query) == {"near": ["cv6"], "sort": ["near"]}


def test_unknown_place_is_reported_and_ignored(client):
    soup = page(client, q="swimming", near="Atlantis", miles="3")

    assert "We do not know the place “Atlantis”. Check the postcode" in text(soup.select_one(".search-problems"))
    assert "Saturday swimming" in titles(soup)
    assert soup.select_one("#near")["value"] == "Atlantis"
    assert soup.find("a", string="Change place")["href"] == "#filters"


@pytest.mark.parametrize(("parameter", "value"), [("age", "teen"), ("age", "-3"), ("miles", "far"), ("miles", "-1")])
def test_invalid_number_is_reported(client, parameter, value):
    soup = page(client, q="swimming", near="cv6", **{parameter: value})

    assert value in text(soup.select_one(".search-problems"))
    assert titles(soup)


def test_custom_distance_stays_selected(client):
    chosen = page(client, near="cv6", miles="7").select_one("#miles option[selected]")

    assert (chosen["value"], text(chosen)) == ("7", "Within 7 miles")


def test_age_filter(client):
    assert "Saturday swimming" in titles(page(client, q="swimming", age="7"))
    assert "Saturday swimming" not in titles(page(client, q="swimming", age="17"))


def test_a_filter_is_a_checkbox_that_toggles(client):
    soup = page(client, q="swimming")
    autism = option(soup, "Autism")

    chosen = toggle(client, autism)
    again = toggle(client, option(chosen, "Autism"))

    assert text(autism) == "Autism 2 results"
    assert len(titles(chosen)) == 2
    assert option(chosen, "Autism").input.has_attr("checked")
    assert titles(again) == titles(soup)


def test_the_filter_form_keeps_the_rest_of_the_search(client):
    form = page(client, q="swimming", near="cv6", need="autism", sort="az", page="2").select_one("#filters form")

    hidden = {(field["name"], field["value"]) for field in form.select("input[type=hidden]")}
    assert hidden == {("q", "swimming"), ("sort", "az")}
    assert form.select_one("#near")["value"] == "cv6"
    assert [text(button) for button in form.select("[type=submit]")] == ["Update", "Apply filters"]


def test_each_selected_filter_value_can_be_removed(client):
    soup = page(client, q="swimming", need=["autism", "adhd"], cost="free")

    chips = {text(chip).removesuffix(" ✕"): chip["href"] for chip in soup.select(".results-chosen .chip")}
    assert set(chips) == {"Remove: Autism", "Remove: ADHD", "Remove: Free"}
    assert parse_qs(urlsplit(chips["Remove: ADHD"]).query) == {"q": ["swimming"], "need": ["autism"], "cost": ["free"]}


def test_facet_counts_match_results(client):
    soup = page(client)
    for choice in soup.select(".filters__option"):
        count = int(choice.select_one(".facet__count").find(string=True))

        assert text(toggle(client, choice).h1).startswith(f"{count} result" if count else "No ")


def test_a_filter_that_would_find_nothing_is_not_offered(client):
    assert option(page(client, q="swimming"), "Down's syndrome") is None


def test_a_chosen_filter_that_finds_nothing_can_still_be_taken_away(client):
    soup = page(client, q="swimming", need="downs-syndrome")

    assert NO_RESULTS in text(soup.h1)
    assert "Remove: Down's syndrome" in text(soup.select_one(".results-chosen"))


def test_a_form_keeps_the_filters_and_starts_at_the_first_page(client):
    form = page(client, q="swimming", need="autism", sort="az", page="1").select_one("form[role=search]")

    hidden = {(field["name"], field["value"]) for field in form.select("input[type=hidden]")}
    assert hidden == {("need", "autism"), ("sort", "az")}
    assert (form["method"], form["action"]) == ("get", SEARCH)


def test_search_fields_have_labels(client):
    soup = page(client)

    assert text(soup.find("label", attrs={"for": "q"})) == "What do you need?"
    for field in ("near", "miles", "age"):
        assert text(soup.find("label", attrs={"for": field}))


def test_referral_facet_labels(client):
    import_services([a_service("Therapy", send={"referral": ["self", "gp"]})], source="more")
    search.indexing.actions.rebuild()

    facet = page(client).find("summary", string="Referral").parent
    assert [text(name) for name in facet.select(".filters__name")] == ["You can refer yourself", "Through a GP"]


def test_the_title_names_the_search_and_the_page(client):
    assert page(client, q="swimming").title.string.startswith("swimming: 5 results, page 1 of 1 - ")
    assert page(client).title.string.startswith("Everything in the Local Offer: 7 results, page 1 of 1 - ")


def test_long_query_is_truncated_in_the_heading(client):
    query = "he cannot settle in his new class and the teacher says there is nobody to help him"

    heading = text(page(client, q=query).h1)

    assert heading.startswith("he cannot settle in his new class and the…: ")


def test_title_has_no_full_postcode(client):
    title = page(client, q="swimming near cv61aa", near="CV6 1AA").title.string

    assert "1AA" not in title.upper()
    assert title.startswith("swimming near CV6:")


def test_crisis_query_shows_contacts_first(client):
    soup = page(client, q="I want to kill myself")

    panel = soup.select_one("main section.urgent")
    first = next(child for child in soup.main.children if getattr(child, "name", None))
    assert first is panel
    assert panel["role"] == "region"
    links = {link["href"] for link in panel.select("a")}
    assert {"tel:999", "tel:111", "tel:116123", "/help-now/"} <= links
    assert len(panel.select(".urgent__call, .urgent__contacts li")) == 5
    assert any(link.startswith("https://") for link in links)
    assert soup.select_one(".govuk-exit-this-page") is not None


def test_search_can_be_shared_without_the_full_postcode(client):
    sharing = "open it without your full postcode"
    soup = page(client, q="swimming near CV6 1AA", near="CV6 1AA", need="autism")

    shared = page(client, soup.find("a", string=sharing)["href"])

    assert "1AA" not in str(shared)
    assert titles(shared) == titles(soup)
    assert not shared.find("a", string=sharing)


def test_cluster_outage_falls_back_with_a_notice(client, settings):
    settings.SEARCH_URL = ["http://127.0.0.1:1"]

    soup, data = page(client, q="swimming"), client.get(JSON, {"q": "swimming"}).json()

    assert "Saturday swimming" in titles(soup)
    assert "may be a little out of date" in text(soup.select_one(".search-problems"))
    assert any("may be a little out of date" in problem for problem in data["problems"])


def test_crisis_panel_links_to_advice_for_each_audience(client):
    panel = page(client, q="she wants to kill herself").select_one(".urgent")

    for label in ("I am a young person", "I am worried about someone"):
        url, _, part = panel.find("a", string=label)["href"].partition("#")
        assert page(client, url).find(id=part)


@pytest.mark.release
def test_crisis_is_detected_at_the_end_of_a_long_query(client):
    message = "He likes the swimming club. " * 400 + "I want to die"

    soup = page(client, q=message)

    assert soup.select_one(".urgent")
    assert "exit-this-page" in str(soup)
    assert soup.select_one("#q")["value"] == message
    assert not [box for box in soup.select("#q, #q ~ *") if box.has_attr("maxlength")]
    assert page(client, **form_data(soup, near="CV6 1AA")).select_one(".urgent")
    assert not page(client, **form_data(soup, q="swimming")).select_one(".urgent")
    assert "urgent" in client.get(JSON, {"q": message}).json()
    assert "116 123" in client.get("/local-offer/search.atom", {"q": message}).content.decode()


def test_long_crisis_query_is_not_redirected(client):
    soup = page(client, q="He likes the swimming club. " * 150 + "I want to die")

    assert client.get(SEARCH, form_data(soup, near="CV6 1AA")).status_code == 200


def test_links_truncate_a_long_query(client):
    soup = page(client, q="He likes the swimming club. " * 400)

    assert max(len(link["href"]) for link in soup.select("a[href]")) < 2_000


def test_crisis_query_is_not_in_the_title(client):
    soup = page(client, q="I want to kill myself")

    assert "kill" not in soup.title.string + text(soup.h1)
    assert not soup.select("#nothing-found")


def test_results_are_folded_after_a_clear_emergency(client):
    soup = page(client, q="swimming, I want to die")

    folded = soup.select_one("details#other-results:not([open])")
    assert "Saturday swimming" in text(folded)
    assert not soup.select(".filters__option, #nothing-found, a[href*='.atom'], script[src*=filters]")
    assert NO_RESULTS not in text(soup).lower()


def test_the_translated_notice_is_above_the_english_panel(client):
    assert page(client, q="Moje dziecko nie oddycha").select_one(".language-help + .urgent")


def test_a_services_name_is_not_taken_for_a_worn_out_parent(client):
    assert page(client, q="camhs").select_one("#calm-line a")["href"] == "tel:111"


def test_a_possible_danger_gets_one_calm_line(client):
    soup = page(client, q="I can't cope any more")

    assert [link["href"] for link in soup.select("#calm-line a")] == ["tel:116123", "/help-now/"]
    assert not soup.select(".urgent, .govuk-exit-this-page")
    assert "cope" not in soup.title.string


@pytest.mark.parametrize(("query", "level"), [("I want to die", "emergency"), ("I can't cope any more", "possible")])
def test_json_gives_the_level(client, query, level):
    assert client.get(JSON, {"q": query}).json()["urgent"]["level"] == level


def test_json_includes_crisis_contacts(client):
    urgent = client.get(JSON, {"q": "I want to kill myself"}).json()["urgent"]

    assert {"Samaritans", "Childline"} <= {contact["name"] for contact in urgent["contacts"]}


def test_panel_and_json_give_the_themes_instruction_and_contacts(client):
    panel = page(client, q="we are homeless tonight").select_one(".urgent")
    urgent = client.get(JSON, {"q": "we are homeless tonight"}).json()["urgent"]

    assert urgent["theme"] == "housing"
    assert [contact["phone"] for contact in urgent["contacts"]] == ["999", "0808 800 4444", "18000"]
    assert urgent["instruction"] == " ".join(map(text, panel.select(".urgent__first, .urgent__advice")))
    assert [link["href"] for link in panel.select("a[href^=tel]")] == ["tel:999", "tel:08088004444"]


def test_an_unknown_danger_links_to_each_theme_on_the_help_page(client):
    panel, help_page = page(client, help="now").select_one(".urgent"), page(client, "/help-now/")
    urgent = client.get(JSON, {"help": "now"}).json()["urgent"]

    assert (urgent["theme"], len(urgent["links"])) == ("unknown", 6)
    for link in urgent["links"]:
        assert panel.find("a", string=link["text"])["href"] == link["url"]
        assert help_page.find(id=link["theme"]).parent.select(".urgent__contacts a[href^=tel]")


def test_bullying_gets_one_childline_line_and_no_panel(client):
    soup = page(client, q="im being bullied")

    assert not soup.select(".urgent")
    assert soup.select_one("#helpline a[href='tel:08001111']")
    assert client.get(JSON, {"q": "im being bullied"}).json()["helpline"]["name"] == "Childline"


def test_decisions_are_collapsed_at_the_end(client):
    engine().put(
        "decision", [SearchDocument("decision:1", "decision", "/decisions/1/", "The swimming strategy", "Agreed.")]
    )

    soup = page(client, q="swimming")

    group = soup.find("details", class_="govuk-details")
    assert text(group.summary) == "Council decisions about this (1)"
    assert not group.has_attr("open")
    assert "The swimming strategy" in text(group)
    assert "5 results" in text(soup.h1)


def test_a_decision_needs_the_whole_query_in_its_title(client):
    engine().put("decision", [SearchDocument("decision:1", "decision", "/decisions/1/", "The swimming strategy")])

    assert "The swimming strategy" not in text(page(client, q="swimming on saturday"))


@pytest.mark.parametrize(("query", "is_offered"), [("school wont let him swim", True), ("school swimming", False)])
def test_a_dispute_with_a_school_offers_sendiass(client, query, is_offered):
    assert bool(page(client, q=query).select("#independent-advice")) is is_offered


def test_pagination_keeps_the_query(client):
    import_services([a_service(f"Zither {number}", attributes=[]) for number in range(50)], source="many")
    search.indexing.actions.rebuild()

    soup = page(client, q="zither", sort="az")
    next_page = soup.select_one(".govuk-pagination__next a")["href"]

    assert parse_qs(urlsplit(next_page).query) == {"q": ["zither"], "sort": ["az"], "page": ["2"]}
    assert "page 2 of 3" in page(client, next_page).title.string
    assert len(titles(page(client, q="zither", page="999"))) == 10


def test_results_need_no_listing_queries(client, django_assert_max_num_queries):
    import_services([a_service(f"Chess {number}", attributes=[]) for number in range(50)], source="many")
    search.indexing.actions.rebuild()
    page(client)

    with django_assert_max_num_queries(25) as few:
        page(client, q="sleep")
    with django_assert_max_num_queries(35) as first:
        page(client, q="chess club near CV6 1AA")
    with django_assert_max_num_queries(25) as second:
        page(client, q="chess club near CV6 1AA", page="2")

    assert len(second) <= len(few) + 1  # one for the postcode; relaxed searches run only on page 1
    queries = [*first.captured_queries, *second.captured_queries]
    assert not any("localoffer_service" in query["sql"] for query in queries)


def test_page_sets_no_cookie_and_loads_nothing_external(client):
    response = client.get(SEARCH, {"q": "swimming", "near": "CV6 1AA"})

    assert not response.cookies
    assert response["Referrer-Policy"] == "same-origin"
    soup = page(client, q="swimming")
    for element in soup.select("script[src], img[src], link[href], iframe[src]"):
        assert (element.get("src") or element.get("href")).startswith("/")
    assert not soup.select("[style], script:not([src]), style")


def option(soup, name):
    return next(
        (item for item in soup.select(".filters__option") if text(item.select_one(".filters__name")) == name), None
    )


def toggle(client, item):
    """Tick or clear one checkbox, and submit the filter form."""
    form = item.find_parent("form")
    fields = [
        (field["name"], field["value"])
        for field in form.select("input")
        if field.get("type") != "checkbox" or field.has_attr("checked") != (field is item.input)
    ]
    return page(client, f"{form['action']}?{urlencode(fields)}")


def test_near_duplicates_are_grouped_and_still_counted(client):
    def document(number, organisation):
        return SearchDocument(
            id=f"chess-{number}", kind="activity", url=f"/chess-{number}/", title="Zugzwang chess",
            summary=f"Place {number}.", card={"organisation": organisation},
        )  # fmt: skip

    engine().put("test", [document(1, "Rooks"), document(2, "Rooks"), document(3, "Rooks"), document(4, "Bishops")])

    shown = page(client, q="zugzwang")
    [folded] = shown.select("#results details.govuk-details")

    assert "and 2 more like this" in text(folded.select_one("summary"))
    assert len(folded.select(".cards > li")) == 2
    assert len(shown.select("#results > ul.cards > li")) == 2
    data = client.get(JSON, {"q": "zugzwang"}).json()
    assert (data["total"], len(data["results"])) == (4, 4)


def test_duplicates_are_grouped_across_full_and_partial_matches(client):
    known = SearchDocument(
        id="known", kind="activity", url="/known/", title="Zugzwang chess", codes={"day": frozenset({"saturday"})},
        card={"organisation": "Rooks"}, signs=frozenset({"CV61AA"}),
    )  # fmt: skip
    unknown = replace(known, id="unknown", title="Zugzwang chess club", codes={}, card={"organisation": "The city"})
    engine().put("test", [known, unknown, replace(unknown, id="other", title="Zugzwang chess for grown-ups")])

    shown = page(client, q="zugzwang chess on saturdays")

    assert [text(card.select_one("h2, h3")) for card in shown.select("#results > ul.cards > li")][:2] == [
        "Zugzwang chess",
        "Zugzwang chess for grown-ups",
    ]
    assert "and 1 more like this" in text(shown.select_one("#results > ul.cards > li details summary"))


def test_duplicate_with_a_venue_is_shown_on_top(client):
    bare = SearchDocument(
        id="bare", kind="activity", url="/bare/", title="Zugzwang chess", card={"organisation": "Rooks"}
    )
    at_home = DocumentPlace(Point(52.43, -1.51), label="Foleshill")
    placed = replace(bare, id="placed", url="/placed/", title="Zugzwang chess club", places=(at_home,))
    engine().put("test", [bare, placed])
    parameters = {"q": "zugzwang", "near": "CV6 1AA"}
    assert [hit["id"] for hit in client.get(JSON, parameters).json()["results"]] == ["bare", "placed"]

    shown = page(client, **parameters)

    [card] = shown.select("#results > ul.cards > li")
    assert card.select_one("h2 a, h3 a")["href"].startswith("/placed/")
    assert "and 1 more like this" in text(card.select_one("details summary"))
    assert shown.find("h2", string=REMOTE_HEADING) is None


def test_negated_and_range_parameters_are_shown_as_filters(client):
    soup = page(client, q="swimming", day="not-sunday", age="5-9")

    chosen = {text(link): link["href"] for link in soup.select("a") if "day=not-sunday" not in link["href"]}
    assert any("Not on Sundays" in name for name in chosen)
    assert soup.select_one("input[name=age]")["value"] == "5-9"


def test_support_services_are_listed_first_under_the_urgent_panel(client):
    engine().put("test", [SearchDocument("line", "helpline", "/line/", "Mental health crisis line", reach="city")])

    soup = page(client, q="swimming for my son who wants to die", near="CV6 1AA")

    assert text(soup.select_one("#results h2")) == "Support services"
    assert soup.select_one("#results a")["href"] == "/line/"


@pytest.mark.parametrize("url", ["/local-offer/search/?q=swimming", "/local-offer/whats-on/"])
def test_long_lists_are_compressed(client, url):
    response = client.get(url, headers={"accept-encoding": "gzip"})

    assert response.headers["Content-Encoding"] == "gzip"
