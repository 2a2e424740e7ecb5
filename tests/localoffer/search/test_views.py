"""The search page and its JSON, as families and other programs meet them."""

from collections.abc import Iterator
from dataclasses import replace
from urllib.parse import parse_qs, urlsplit

import jsonschema
import pytest

import search.bootstrap
import search.indexing.actions
from localoffer.imports.actions.run import import_services
from localoffer.models import Schedule
from search.backends import engine
from search.documents import DocumentPlace, Point, SearchDocument
from search.lib import dates
from tests.localoffer.support.council import SEARCH, at, key, needs, page, text, titles
from tests.localoffer.support.feeds import a_service

pytestmark = pytest.mark.usefixtures("council")

JSON = "/local-offer/search.json"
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
ANSWER = {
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


def hostile() -> Iterator[dict[str, list[str]]]:
    """Every hostile value in every parameter: first in what was typed, alone, then in all others at once, one further each time."""
    yield from ({"q": [value, value]} for value in HOSTILE)
    others = [each for each in PARAMETERS if each != "q"]
    for turn in range(len(HOSTILE)):
        values = (HOSTILE[(turn + place) % len(HOSTILE)] for place in range(len(others)))
        yield {"q": ["swimming"]} | {name: [value, value] for name, value in zip(others, values, strict=True)}


@pytest.mark.slow
def test_whatever_stands_in_a_parameter_the_page_is_a_normal_one(client):
    for asked in hostile():
        soup = page(client, **asked)

        assert len(soup.select("h1")) == 1, asked
        assert not any("alert" in script.get_text() for script in soup.select("script")), asked


@pytest.mark.slow
def test_whatever_stands_in_a_parameter_programs_get_the_shape_they_know(client):
    for asked in hostile():
        response = client.get(JSON, asked)

        assert (response.status_code, response["Content-Type"]) == (200, "application/json"), asked
        jsonschema.validate(response.json(), ANSWER, format_checker=jsonschema.FormatChecker())


def test_bytes_that_are_no_text_are_no_error(client):
    assert client.get(f"{SEARCH}?q=%ff%fe&need=%ed%a0%80&page=%00").status_code == 200


def test_programs_are_told_what_the_page_shows(client):
    asked = {"q": "swimming", "near": "CV6 1AA", "need": "autism"}

    answer = client.get(JSON, asked).json()

    assert (answer["query"], answer["total"]) == ("swimming", 2)
    assert sorted(hit["title"] for hit in answer["results"]) == sorted(titles(page(client, **asked)))
    swimming = next(hit for hit in answer["results"] if hit["title"] == "Saturday swimming")
    assert swimming["distance_miles"] == 0
    assert swimming["next"] == "2026-11-28T10:00:00+00:00"
    assert swimming["confirmed_on"] == "2026-11-03"
    assert {"value": "autism", "name": "Autism", "count": 2} in answer["facets"]["need"]


def test_a_card_of_several_places_speaks_of_one_of_them(client):
    near, far = at("CV6 1AA", 52.428, -1.508, "Near hall"), at("CV1 5LP", 52.35, -1.505, "Far hall")
    for place, day, number in ((near, "FR", "01632 960301"), (far, "WE", "01632 960302")):
        place["schedules"] = [{"id": key(f"{day} yoga"), "freq": "WEEKLY", "byday": day, "opens_at": "10:00"}]
        place["phones"] = [{"id": key(number), "number": number}]
    import_services([a_service("Yoga", service_at_locations=[near, far])], source="yoga")
    search.indexing.actions.rebuild()

    from_home = text(page(client, q="yoga", near="CV6 1AA").select_one(".card"))
    from_nowhere = text(page(client, q="yoga").select_one(".card"))

    assert "Next: Friday 27 November, 10am less than 0.1 miles, CV6, one of 2 places" in from_home
    assert "Next: Wednesday 25 November, 10am CV1, one of 2 places" in from_nowhere
    assert ("01632 960301" in from_home, "01632 960302" in from_nowhere) == (True, True)


def test_where_a_place_has_no_dates_to_come_its_own_days_are_said(client):
    near, far = at("CV6 1AA", 52.428, -1.508, "Near hall"), at("CV1 5LP", 52.35, -1.505, "Far hall")
    near["schedules"] = [{"id": key("no time"), "freq": "WEEKLY", "byday": "MO"}]
    far["schedules"] = [{"id": key("with time"), "freq": "WEEKLY", "byday": "WE", "opens_at": "10:00"}]
    import_services([a_service("Yoga", service_at_locations=[near, far])], source="yoga")
    search.indexing.actions.rebuild()

    card = text(page(client, q="yoga", near="CV6 1AA").select_one(".card"))

    assert "Every Monday less than 0.1 miles, CV6" in card
    assert "Wednesday" not in card


def test_beside_the_next_date_stands_which_dates_are_cancelled_at_that_place(client):
    near, far = at("CV6 1AA", 52.428, -1.508, "Near hall"), at("CV1 5LP", 52.35, -1.505, "Far hall")
    for place, day in ((near, "FR"), (far, "WE")):
        place["schedules"] = [{"id": key(f"{day} yoga"), "freq": "WEEKLY", "byday": day, "opens_at": "10:00"}]
    import_services([a_service("Yoga", service_at_locations=[near, far])], source="yoga")
    Schedule.objects.filter(byday="FR").update(except_dates=["2026-11-20", "2026-11-27", "2026-12-04", "2026-12-11"])
    search.indexing.actions.rebuild()

    from_home = text(page(client, q="yoga", near="CV6 1AA").select_one(".card"))
    from_far = text(page(client, q="yoga", near="CV1 5LP").select_one(".card"))

    assert "Next: Friday 18 December, 10am" in from_home
    assert "Not on: Friday 27 November; Friday 4 December and other days." in from_home
    assert "Not on" not in from_far


@pytest.mark.slow
@pytest.mark.parametrize(
    ("asked", "counted"),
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
def test_what_is_over_or_at_another_hour_is_not_counted(client, monkeypatch, asked, counted):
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
    noon = dates.now().replace(hour=12)
    monkeypatch.setattr(dates, "now", lambda: noon)

    answer = client.get(JSON, {"q": asked}).json()

    assert {each["title"] for each in answer["results"] if "lacks" not in each} == counted
    assert answer["total"] == len(counted)


def test_of_things_to_do_near_a_place_the_nearest_stands_first_whatever_it_is_called(client):
    def hall(name, latitude):
        there = [at("CV6 1AA", latitude, -1.508, f"Hall for {name}")]
        return a_service(name, service_at_locations=there, send={"kind": "activity"})

    import_services([hall("Fun activities and things to do", 52.46), hall("Drums", 52.428)], source="halls")
    search.indexing.actions.rebuild()

    shown = titles(page(client, q="things to do near cv6 1aa"))

    assert shown.index("Drums") < shown.index("Fun activities and things to do")


def test_what_has_begun_today_says_its_times_and_not_next_weeks_date(client, monkeypatch):
    times = {"freq": "WEEKLY", "byday": "TU", "opens_at": "10:00", "closes_at": "16:00"}
    import_services([a_service("Yoga", schedules=[{"id": key("tuesdays")} | times])], source="yoga")
    search.indexing.actions.rebuild()
    noon = dates.now().replace(hour=12)
    monkeypatch.setattr(dates, "now", lambda: noon)

    card = text(page(client, q="yoga today").select_one(".card"))

    assert "10am to 4pm" in card
    assert "Next:" not in card
    assert client.get(JSON, {"q": "yoga today"}).json()["results"][0]["next"] == "2026-11-24T10:00:00+00:00"


@pytest.mark.parametrize(("asked", "chip"), [("tomorrow", "day:wednesday"), ("saturday", "day:saturday")])
def test_to_take_the_only_chip_away_finds_everything(client, asked, chip):
    assert client.get(JSON, {"q": asked, "without": chip}).json()["total"] == client.get(JSON).json()["total"]


def test_what_says_a_word_in_another_way_shows_its_own(client):
    search.bootstrap.set_up_synonyms()
    import_services([a_service("Lido", description="An open-air pool.")], source="lido")
    search.indexing.actions.rebuild()

    [why] = [each["why"] for each in client.get(JSON, {"q": "swimming"}).json()["results"] if each["title"] == "Lido"]

    assert why == ["pool"]


def test_where_nothing_fits_what_a_wish_less_finds_stands_above_what_comes_close(client):
    soup = page(client, q="swimming teachers this weekend")

    assert "Without “Saturday 28 November or Sunday 29 November”: 1" in text(soup.select_one("#results > p"))


def test_what_is_not_counted_says_so_on_its_card(client):
    soup, total = page(client, q="swimming teachers"), client.get(JSON, {"q": "swimming teachers"}).json()["total"]

    assert len(soup.select(".card")) > total
    assert len([card for card in soup.select(".card") if not card.select(".card__lacks")]) == total


def test_a_next_date_on_a_public_holiday_is_said_with_doubt(client):
    times = {"freq": "WEEKLY", "byday": "FR", "opens_at": "10:00", "valid_from": "2026-12-25"}
    import_services([a_service("Yoga", schedules=[{"id": key("fridays")} | times])], source="yoga")
    search.indexing.actions.rebuild()

    card = text(page(client, q="yoga").select_one(".card"))

    assert "Next: Friday 25 December, 10am (public holiday: call to check)" in card


def fully_fitting(client, question: str, named: str) -> set[str]:
    """The titles, of those that begin with `named`, of what lacks nothing that was asked for."""
    found = client.get(JSON, {"q": question}).json()["results"]
    return {hit["title"] for hit in found if hit["title"].startswith(named) and "lacks" not in hit}


def test_what_is_asked_of_a_day_months_ahead_fits_what_still_goes_on_then(client):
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

    for question in ("easter football", "football in the summer holidays"):
        assert fully_fitting(client, question, "Football") == {"Football always"}, question
    first = client.get(JSON, {"q": "football in the summer holidays"}).json()["results"][0]
    assert first["next"].startswith("2027-07")


def test_what_is_on_another_saturday_or_was_cancelled_is_not_on_this_one(client):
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

    assert fully_fitting(client, "fair this saturday", "Fair") == {"Fair this"}
    assert fully_fitting(client, "fair in june", "Fair") == {"Fair in June"}


def test_what_is_on_many_times_a_day_is_known_to_be_on_in_months(client):
    sessions = [{"id": key(f"at {hour}"), "freq": "WEEKLY", "byday": "MO,TU,WE,TH,FR,SA,SU", "opens_at": f"{hour}:00"} for hour in range(10, 15)]  # fmt: skip
    import_services([a_service("Wave pool", schedules=sessions)], source="pool")
    search.indexing.actions.rebuild()

    assert fully_fitting(client, "wave pool february half term", "Wave") == {"Wave pool"}


def test_needs_are_called_what_families_call_them(client):
    listing = a_service("Talking club", attributes=needs("Speech, language and communication"))
    import_services([listing], source="talking")
    search.indexing.actions.rebuild()
    asked = {"q": "talking club", "need": "speech-language-and-communication"}

    soup = page(client, **asked)

    facet = client.get(JSON, asked).json()["facets"]["need"]
    assert {"value": "speech-language-and-communication", "name": "Speech and language", "count": 1} in facet
    assert "Speech and language" in [
        text(each).removeprefix("Remove: ").rstrip(" ✕") for each in soup.select(".results-chosen .chip")
    ]
    assert "Speech, language and communication" not in text(soup)


def test_an_empty_page_of_results_offers_needs_to_begin_with(client):
    soup = page(client, q="zzzz", literal="1", day="sunday")

    chips = soup.select("#results [aria-labelledby=by-need] .chip")
    assert (chips[0].get_text(), chips[0]["href"]) == ("Autism", f"{SEARCH}?need=autism")
    assert (chips[-1].get_text(), chips[-1]["href"]) == ("All needs", SEARCH)


def test_what_was_understood_can_be_taken_away_a_place_too(client):
    asked = {"q": "swimming near cv6 on saturday"}

    soup = page(client, **asked)

    chips = soup.select("[aria-labelledby=understood] .chip")
    assert [text(chip).removeprefix("Remove: ").rstrip(" ✕") for chip in chips] == ["Near CV6", "Saturday"]
    understood = client.get(JSON, asked).json()["understood"]
    assert [(part["filter"], part["without"]) for part in understood] == [
        ("near", chips[0]["href"]),
        ("day", chips[1]["href"]),
    ]
    anywhere = page(client, chips[0]["href"])
    assert "Near CV6" not in text(anywhere.select_one("[aria-labelledby=understood]"))


def test_a_slip_of_the_pen_is_mended_said_and_can_be_undone(client):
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

    assert not page(client, exactly).select("[aria-labelledby=understood]")


def sent(soup, **typed):
    """What the search form sends once this was typed into it."""
    fields = soup.select("form.search-box input[name]")
    return {field["name"]: field.get("value", "") for field in fields} | typed


def test_exactly_these_words_is_about_these_words_and_can_be_left(client):
    literal = page(client, q="swimming saturday", literal="1")

    nearer = page(client, **sent(literal, near="CV6 1AA"))
    assert not nearer.select("#understood")
    assert page(client, **sent(literal, q="swimming on saturday")).select("#understood")
    leaving = next(chip for chip in nearer.select(".chip") if "Exactly these words" in text(chip))
    assert page(client, leaving["href"]).select("#understood")


def test_what_was_taken_away_stays_away_from_this_question_alone(client):
    without = page(client, q="swimming saturday", without="day:saturday")

    assert "Saturday" not in understood(page(client, **sent(without, near="CV6 1AA")))
    assert "Saturday" in understood(page(client, **sent(without, q="yoga saturday")))


def test_the_address_of_a_question_holds_nothing_of_the_one_before(client):
    before = page(client, q="sleep near CV6 1AA", without="near:CV6 1AA")

    answer = client.get(SEARCH, sent(before, q="swimming"), follow=True)

    assert "swimming" in answer.request["QUERY_STRING"]
    assert not any(said in answer.request["QUERY_STRING"] for said in ("sleep", "1AA"))


def understood(soup):
    """The chips of what was understood."""
    return " ".join(text(chip) for chip in soup.select("[aria-labelledby=understood] .chip"))


def test_what_has_a_word_only_far_down_its_page_says_that_it_mentions_it(client):
    import_services([a_service("Minibus", description="Door to door.", fees="Half price to the zoo.")], source="bus")
    search.indexing.actions.rebuild()

    assert "Why it is here: mentions zoo" in text(page(client, q="zoo").select_one(".card"))


def test_a_result_says_why_it_is_here_and_what_it_lacks(client):
    soup = page(client, q="swimming on saturday")

    said = {text(card.select_one(".card__title")): text(card) for card in soup.select(".card")}
    assert "Why it is here: swimming, Saturday" in said["Saturday swimming"]
    assert "It may not fit. You asked for: Saturday" in said["Swimming teachers"]
    group = soup.find("h2", string="More that may help")
    assert "Swimming teachers" in text(group.find_next("ul"))


def test_only_reading_is_allowed(client):
    assert client.post(SEARCH).status_code == 405
    assert client.post(JSON).status_code == 405


def test_a_card_says_what_decides(client):
    card = page(client, q="saturday").select_one(".card")

    said = text(card)
    assert card.select_one("a")["href"] == "/local-offer/services/saturday-swimming/"
    for words in (
        "Activity",
        "Swimming for disabled children.",
        "Next: Saturday 28 November, 10am",
        "Free",
        "Ages 5 to 11",
        "CV6",
        "Full: waiting about 12 weeks (as of 3 November 2026).",
        "You do not need a diagnosis.",
        "A parent or carer stays.",
        "Details confirmed by the provider 3 weeks ago",
    ):
        assert words in said


def test_a_card_never_says_that_anyone_checked_what_nobody_confirmed(client):
    soup = page(client, q="advice line")

    assert "Not confirmed by a person yet" in text(soup.select_one(".card"))


def test_closed_is_said_plainly_and_so_is_far_away(client):
    said = text(page(client, q="mended").select_one(".card"))

    assert "Closed for now" in said
    assert "Outside Coventry" in said


def test_how_far_is_said_when_we_know_where_the_family_is(client):
    soup = page(client, q="lessons", near="CV6 1AA")

    assert "1.3 miles, CV1" in text(soup.select_one(".card"))


def test_what_has_no_place_is_never_hidden_by_one(client):
    soup = page(client, q="swimming", near="CV6 1AA", miles="1")

    group = soup.find("h2", string="Reaches you anywhere")
    assert text(group.find_next("p")) == "1 service that comes to you, or works by phone or online."
    assert text(group.find_next("ul")).startswith("Swimming advice line")
    assert "Swimming teachers" not in titles(soup)
    assert "Apply for a swimming badge" in titles(soup)


def test_what_is_given_far_away_reaches_nobody_at_home(client):
    """We hold the postcodes of our own area alone, and how far every other district is."""
    school = at("B13 8AA", None, None, "Far school")
    import_services([a_service("Chess school", service_at_locations=[school])], source="chess")
    search.indexing.actions.rebuild()

    assert titles(page(client, q="chess", near="CV6 1AA", miles="3", literal="1")) == []
    assert "16 miles, B13" in text(page(client, q="chess", near="CV6 1AA").select_one(".card"))


def test_a_place_that_nobody_can_find_on_a_map_is_not_said_to_reach_anywhere(client):
    hall = at("", None, None, "Village hall")
    by_phone = a_service("Chess by phone", send={"delivery": ["phone"]})
    import_services([a_service("Chess club", service_at_locations=[hall]), by_phone], source="chess")
    search.indexing.actions.rebuild()

    soup = page(client, q="chess", near="CV6 1AA", miles="3")

    unplaced = soup.find("h2", string="We do not know how far these are").find_next("ul")
    assert [text(link) for link in unplaced.select(".card__title a")] == ["Chess club"]
    anywhere = soup.find("h2", string="Reaches you anywhere").find_next("ul")
    assert [text(link) for link in anywhere.select(".card__title a")] == ["Chess by phone"]


def test_what_names_no_place_reaches_anywhere_unless_it_is_given_in_person(client):
    """Most feeds of others have no word for how something is given."""
    helpline = a_service("Chess helpline", phones=[{"number": "01632 960111"}])
    in_person = a_service("Chess mornings", send={"delivery": ["in_person"]})
    import_services([helpline, in_person], source="chess")
    search.indexing.actions.rebuild()

    soup = page(client, q="chess", near="CV6 1AA")

    anywhere = soup.find("h2", string="Reaches you anywhere").find_next("ul")
    assert [text(link) for link in anywhere.select(".card__title a")] == ["Chess helpline"]
    unplaced = soup.find("h2", string="We do not know how far these are").find_next("ul")
    assert [text(link) for link in unplaced.select(".card__title a")] == ["Chess mornings"]


def test_without_a_place_nothing_stands_apart(client):
    assert page(client, q="swimming").find("h2", string="Reaches you anywhere") is None


def test_those_with_some_of_the_words_come_under_a_line_that_says_so(client):
    soup = page(client, q="swimming lessons", literal="1")

    line = soup.find("h2", string="More that may help")
    assert titles(soup)[0] == "Swimming teachers"
    assert "Saturday swimming" in text(line.find_next("ul"))


@pytest.mark.parametrize(
    ("asked", "heading", "first_line"),
    [
        ("swimming teachers", "1 result, and more that come close", "More that may help"),
        ("swimming lessons on sunday", "0 results, but some come close", "These come closest"),
    ],
)
def test_the_heading_counts_what_programs_are_told_and_says_when_more_is_shown(client, asked, heading, first_line):
    soup, total = page(client, q=asked), client.get(JSON, {"q": asked}).json()["total"]

    assert soup.h1.get_text().startswith(f"{asked}: {heading}")
    assert heading.startswith(f"{total} result")
    assert text(soup.select_one(".results-group")) == first_line


def test_nearest_is_offered_only_with_a_place(client):
    without, with_place = page(client), page(client, near="cv6")

    assert "nearest" not in text(without.select_one(".results-head__sort"))
    nearest = with_place.select_one(".results-head__sort").find("a", string="nearest")
    assert parse_qs(urlsplit(nearest["href"]).query) == {"near": ["cv6"], "sort": ["near"]}


def test_a_place_we_do_not_know_is_said_and_the_rest_still_works(client):
    soup = page(client, q="swimming", near="Atlantis", miles="3")

    assert "We do not know the place “Atlantis”. Check the postcode" in text(soup.select_one(".search-problems"))
    assert "Saturday swimming" in titles(soup)
    assert soup.select_one("#near")["value"] == "Atlantis"


@pytest.mark.parametrize(("parameter", "value"), [("age", "seven"), ("age", "-3"), ("miles", "far"), ("miles", "-1")])
def test_a_number_that_made_no_sense_is_said(client, parameter, value):
    soup = page(client, q="swimming", near="cv6", **{parameter: value})

    assert value in text(soup.select_one(".search-problems"))
    assert titles(soup)


def test_a_distance_that_is_not_on_the_list_is_kept(client):
    chosen = page(client, near="cv6", miles="7").select_one("#miles option[selected]")

    assert (chosen["value"], text(chosen)) == ("7", "within 7 miles")


def test_an_age_finds_what_covers_it(client):
    assert "Saturday swimming" in titles(page(client, q="swimming", age="7"))
    assert "Saturday swimming" not in titles(page(client, q="swimming", age="17"))


def test_a_filter_is_a_link_that_toggles(client):
    soup = page(client, q="swimming")
    autism = option(soup, "Autism")

    chosen = page(client, autism.a["href"])
    again = page(client, option(chosen, "Autism").a["href"])

    assert text(autism) == "Autism 2 results"
    assert len(titles(chosen)) == 2
    assert text(option(chosen, "Autism")).startswith("Remove: Autism")
    assert titles(again) == titles(soup)


def test_choices_of_one_filter_are_alternatives_and_each_can_be_taken_away(client):
    soup = page(client, q="swimming", need=["autism", "adhd"], cost="free")

    chips = {text(chip).removesuffix(" ✕"): chip["href"] for chip in soup.select(".results-chosen .chip")}
    assert set(chips) == {"Remove: Autism", "Remove: ADHD", "Remove: Free"}
    assert parse_qs(urlsplit(chips["Remove: ADHD"]).query) == {"q": ["swimming"], "need": ["autism"], "cost": ["free"]}


@pytest.mark.slow
def test_a_filters_count_is_what_choosing_it_gives(client):
    soup = page(client)
    for link in soup.select(".facet__option"):
        count = int(link.select_one(".facet__count").find(string=True))

        assert f"{count} result" in text(page(client, link.a["href"]).h1)


def test_a_filter_that_would_find_nothing_is_not_offered(client):
    assert option(page(client, q="swimming"), "Down's syndrome") is None


def test_a_chosen_filter_that_finds_nothing_can_still_be_taken_away(client):
    soup = page(client, q="swimming", need="downs-syndrome")

    assert "0 results" in text(soup.h1)
    assert "Remove: Down's syndrome" in text(soup.select_one(".results-chosen"))


def test_a_form_keeps_the_filters_and_starts_at_the_first_page(client):
    form = page(client, q="swimming", need="autism", sort="az", page="1").select_one("form[role=search]")

    hidden = {(field["name"], field["value"]) for field in form.select("input[type=hidden]")}
    assert hidden == {("need", "autism"), ("sort", "az")}
    assert (form["method"], form["action"]) == ("get", SEARCH)


def test_labels_can_be_seen(client):
    soup = page(client)

    assert text(soup.find("label", attrs={"for": "q"})) == "What do you need?"
    for field in ("near", "miles", "age"):
        assert text(soup.find("label", attrs={"for": field}))


def test_how_to_get_it_is_asked_in_plain_words(client):
    import_services([a_service("Therapy", send={"referral": ["self", "gp"]})], source="more")
    search.indexing.actions.rebuild()

    facet = page(client).find("summary", string="How to get it").parent
    assert [text(choice.a) for choice in facet.select("li")] == ["Ask yourself", "Through a GP"]


def test_the_title_names_the_search_and_the_page(client):
    assert page(client, q="swimming").title.string.startswith("swimming: 5 results, page 1 of 1 - ")
    assert page(client).title.string.startswith("Everything in the Local Offer: 7 results, page 1 of 1 - ")


def test_a_long_question_leaves_the_results_in_sight(client):
    asked = "he cannot settle in his new class and the teacher says there is nobody to help him"

    heading = text(page(client, q=asked).h1)

    assert heading.startswith("he cannot settle in his new class and the…: ")


def test_no_title_holds_a_postcode(client):
    title = page(client, q="swimming near cv61aa", near="CV6 1AA").title.string

    assert "1AA" not in title.upper()
    assert title.startswith("swimming near CV6:")


def test_nothing_found_is_never_the_end(client):
    soup = page(client, q="zzzz", near="cv6", miles="1", need="autism", age="7", literal="1")

    ways = {text(link): link["href"] for link in soup.select("#results a")}
    for way in (
        "Within 2 miles",
        "Any distance",
        "Any age",
        "Without “Autism”",
        "Our guides",
        "Everything in the Local Offer",
    ):
        assert way in ways
    assert "need" not in parse_qs(urlsplit(ways["Without “Autism”"]).query)
    assert "Talk to a person" in text(soup.select_one("#results"))


def test_who_is_in_danger_sees_real_contacts_before_anything_else(client):
    soup = page(client, q="I want to kill myself")

    panel = soup.select_one("main section.urgent")
    first = next(child for child in soup.main.children if getattr(child, "name", None))
    assert first is panel
    assert panel["role"] == "region"
    links = {link["href"] for link in panel.select("a")}
    assert {"tel:999", "tel:111", "tel:116123", "tel:08001111", "sms:85258"} <= links
    assert any(link.startswith("https://") for link in links)
    assert soup.select_one(".govuk-exit-this-page") is not None


def test_what_one_wish_less_would_find_is_said_also_where_much_was_found(client):
    clubs = [
        a_service(f"Chess {day} {number}", schedules=[{"id": key(f"{day} {number}"), "freq": "WEEKLY", "byday": day}])
        for day, times in (("SA", 12), ("MO", 5))
        for number in range(times)
    ]
    import_services(clubs, source="clubs")
    search.indexing.actions.rebuild()

    soup = page(client, q="chess saturday")

    assert "12 results" in text(soup.h1)
    wider = soup.find("a", string="Without “Saturday”: 17")
    assert "17 results" in text(page(client, wider["href"]).h1)


def test_a_search_can_be_given_away_without_the_full_postcode(client):
    sharing = "open it without your full postcode"
    soup = page(client, q="swimming near CV6 1AA", near="CV6 1AA", need="autism")

    shared = page(client, soup.find("a", string=sharing)["href"])

    assert "1AA" not in str(shared)
    assert titles(shared) == titles(soup)
    assert not shared.find("a", string=sharing)


def test_when_the_cluster_is_gone_families_and_programs_find_all_the_same_and_are_told(client, settings):
    settings.SEARCH_URL = ["http://127.0.0.1:1"]

    soup, answer = page(client, q="swimming"), client.get(JSON, {"q": "swimming"}).json()

    assert "Saturday swimming" in titles(soup)
    assert "may be a little out of date" in text(soup.select_one(".search-problems"))
    assert any("may be a little out of date" in problem for problem in answer["problems"])


def test_who_is_in_danger_and_who_worries_are_each_told_what_to_do_next(client):
    panel = page(client, q="she wants to kill herself").select_one(".urgent")

    for says in ("I am a young person", "I am worried about someone"):
        address, _, part = panel.find("a", string=says)["href"].partition("#")
        assert page(client, address).find(id=part)


@pytest.mark.slow
def test_danger_is_heard_at_the_end_of_a_message_too_long_to_look_for(client):
    message = "He likes the swimming club. " * 400 + "I want to die"

    soup = page(client, q=message)

    assert soup.select_one(".urgent")
    assert "exit-this-page" in str(soup)
    assert soup.select_one("#q")["value"] == message
    assert not [box for box in soup.select("#q, #q ~ *") if box.has_attr("maxlength")]
    one_step_on = page(client, soup.select_one(".facet__option a")["href"])
    assert one_step_on.select_one(".urgent")
    assert page(client, **sent(one_step_on, near="CV6 1AA")).select_one(".urgent")
    assert not page(client, **sent(one_step_on, q="swimming")).select_one(".urgent")
    assert "urgent" in client.get(JSON, {"q": message}).json()
    assert "116 123" in client.get("/local-offer/search.atom", {"q": message}).content.decode()


def test_a_long_message_of_danger_is_answered_where_it_is(client):
    soup = page(client, q="He likes the swimming club. " * 150 + "I want to die")

    assert client.get(SEARCH, sent(soup, near="CV6 1AA")).status_code == 200


@pytest.mark.slow
def test_the_links_of_a_page_hold_no_more_of_a_message_than_is_looked_for(client):
    soup = page(client, q="He likes the swimming club. " * 400)

    assert max(len(link["href"]) for link in soup.select("a[href]")) < 2_000


def test_the_words_of_who_is_in_danger_stay_out_of_the_browsers_history(client):
    soup = page(client, q="I want to kill myself")

    assert soup.title.string.startswith("Search: ")
    assert "kill" not in text(soup.h1)
    assert "fewer words" not in text(soup)


def test_programs_are_given_the_same_contacts(client):
    urgent = client.get(JSON, {"q": "I want to kill myself"}).json()["urgent"]

    assert {"Samaritans", "Childline"} <= {contact["name"] for contact in urgent["contacts"]}


def test_decisions_stand_collapsed_at_the_end(client):
    engine().put(
        "decision", [SearchDocument("decision:1", "decision", "/decisions/1/", "The swimming strategy", "Agreed.")]
    )

    soup = page(client, q="swimming")

    group = soup.find("details", class_="govuk-details")
    assert text(group.summary) == "Council decisions about this (1)"
    assert not group.has_attr("open")
    assert "The swimming strategy" in text(group)
    assert "5 results" in text(soup.h1)


def test_pages_keep_the_question(client):
    import_services([a_service(f"Zither {number}", attributes=[]) for number in range(50)], source="many")
    search.indexing.actions.rebuild()

    soup = page(client, q="zither", sort="az")
    next_page = soup.select_one(".govuk-pagination__next a")["href"]

    assert parse_qs(urlsplit(next_page).query) == {"q": ["zither"], "sort": ["az"], "page": ["2"]}
    assert "page 2 of 3" in page(client, next_page).title.string
    assert len(titles(page(client, q="zither", page="999"))) == 10


def test_no_record_is_read_for_a_result(client, django_assert_max_num_queries):
    import_services([a_service(f"Chess {number}", attributes=[]) for number in range(50)], source="many")
    search.indexing.actions.rebuild()
    page(client)

    with django_assert_max_num_queries(25) as few:
        page(client, q="sleep")
    with django_assert_max_num_queries(35) as first:
        page(client, q="chess club near CV6 1AA")
    with django_assert_max_num_queries(25) as second:
        page(client, q="chess club near CV6 1AA", page="2")

    assert len(second) <= len(few) + 1  # the postcode; what one wish less would find is asked for the first page alone
    asked = [*first.captured_queries, *second.captured_queries]
    assert not any("localoffer_service" in query["sql"] for query in asked)


def test_a_visit_sets_no_cookie_and_asks_nobody_else(client):
    response = client.get(SEARCH, {"q": "swimming", "near": "CV6 1AA"})

    assert not response.cookies
    assert response["Referrer-Policy"] == "same-origin"
    soup = page(client, q="swimming")
    for element in soup.select("script[src], img[src], link[href], iframe[src]"):
        assert (element.get("src") or element.get("href")).startswith("/")
    assert not soup.select("[style], script:not([src]), style")


def option(soup, name):
    return next(
        (li for li in soup.select(".facet__option") if text(li.a).removeprefix("Remove: ").removesuffix(" ✕") == name),
        None,
    )


def test_near_duplicates_are_folded_under_the_best_and_still_counted(client):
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
    answer = client.get(JSON, {"q": "zugzwang"}).json()
    assert (answer["total"], len(answer["results"])) == (4, 4)


def test_one_club_from_two_sources_is_shown_once_whichever_of_them_lacks_what_was_asked(client):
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


def test_a_club_near_home_is_not_hidden_under_a_copy_that_tells_no_place(client):
    bare = SearchDocument(
        id="bare", kind="activity", url="/bare/", title="Zugzwang chess", card={"organisation": "Rooks"}
    )
    at_home = DocumentPlace(Point(52.43, -1.51), label="Foleshill")
    placed = replace(bare, id="placed", url="/placed/", title="Zugzwang chess club", places=(at_home,))
    engine().put("test", [bare, placed])
    asked = {"q": "zugzwang", "near": "CV6 1AA"}
    assert [hit["id"] for hit in client.get(JSON, asked).json()["results"]] == ["bare", "placed"]

    shown = page(client, **asked)

    [card] = shown.select("#results > ul.cards > li")
    assert card.select_one("h2 a, h3 a")["href"].startswith("/placed/")
    assert "and 1 more like this" in text(card.select_one("details summary"))
    assert shown.find("h2", string="Reaches you anywhere") is None


def test_what_another_program_sent_back_stands_among_the_filters_and_can_be_taken_away(client):
    soup = page(client, q="swimming", day="not-sunday", age="5-9")

    chosen = {text(link): link["href"] for link in soup.select("a") if "day=not-sunday" not in link["href"]}
    assert any("Not on Sundays" in name for name in chosen)
    assert soup.select_one("input[name=age]")["value"] == "5-9"


def test_support_services_are_listed_first_under_the_urgent_panel(client):
    engine().put("test", [SearchDocument("line", "helpline", "/line/", "Mental health crisis line", reach="city")])

    soup = page(client, q="swimming for my son who wants to die", near="CV6 1AA")

    assert text(soup.select_one("#results h2")) == "Support services"
    assert soup.select_one("#results a")["href"] == "/line/"
