"""An access need is met only by a "Yes" at the venue of the matching session."""

import pytest
from django.urls import reverse

import search.indexing.actions
from localoffer.imports.actions.run import import_services
from tests.localoffer.support.council import at, key, page, session_rows, term, text
from tests.localoffer.support.feeds import a_service
from tests.wording import DOES_NOT_MATCH

pytestmark = pytest.mark.usefixtures("council")

HOME, FIVE_MILES = 52.428, 52.5
NOTE = "Two steps into the <small> room."
WHATS_ON = "/local-offer/whats-on/"


def venue(name, day="", *, latitude=HOME, postcode="CV6 1AA", note=NOTE, season="all_year", **answers):
    facts = [
        {"description": note if answer == "partly" else "", "send": {"point": point, "answer": answer}}
        for point, answer in answers.items()
    ]
    schedule = {"id": key(f"{name} {day}"), "freq": "WEEKLY", "byday": day, "opens_at": "10:00"}
    schedules = [schedule | {"send": {"season": season}}] if day else []
    return at(postcode, latitude, latitude and -1.508, name, accessibility=facts) | {"schedules": schedules}


def add_club(*venues, name="Chess club", **fields):
    listing = a_service(name, service_at_locations=list(venues), send={"kind": "activity"}, **fields)
    assert import_services([listing], source=name).refused == 0
    search.indexing.actions.rebuild()


def get_json(client, **parameters):
    return client.get("/local-offer/search.json", parameters).json()


def get_club(client, **parameters):
    return next((hit for hit in get_json(client, **parameters)["results"] if hit["title"] == "Chess club"), None)


def counts(client, facet, **parameters):
    return {item["value"]: item["count"] for item in get_json(client, **parameters)["facets"].get(facet, ())}


def sessions(client, **parameters):
    """Return the rows that pass the filters, without those to check before you go."""
    soup = page(client, WHATS_ON, **parameters)
    for fold in soup.select(".day details"):
        if "Check before you go" in fold.summary.text:
            fold.decompose()
    return session_rows(soup)


@pytest.mark.parametrize("query", ["step-free access", "chess step free", "wheelchair chess", "chess with a ramp"])
def test_partly_is_a_partial_match_whatever_the_text_says(client, query):
    add_club(
        venue("Hall", "SA", step_free="partly"),
        description="Wheelchair chess with a ramp. Step-free access.",
        attributes=[term("Access", "Step-free access")],
    )

    club = get_club(client, q=query)

    assert get_json(client, q=query)["total"] == 0
    assert club["lacks"] == ["access"]
    assert club["caveats"] == [f"Partly step-free: {NOTE}"]
    assert "Chess club" not in client.get(reverse("localoffer:search-atom"), {"q": query}).text


def test_card_gives_the_caveat_for_the_needs_that_were_asked_for(client):
    add_club(venue("Hall", "SA", step_free="partly", hoist="partly", lift="partly"))

    card = text(page(client, q="chess step free with a hoist").select_one(".card"))

    assert f"Partly step-free: {NOTE}" in card
    assert f"Hoist (partly): {NOTE}" in card
    assert card.count(NOTE) == 2
    assert DOES_NOT_MATCH not in card
    assert "Partly" not in text(page(client, q="chess").select_one(".card"))


def test_partly_meets_one_of_two_alternatives_only_if_the_other_is_yes(client):
    add_club(venue("Hall", "SA", quiet_space="partly", low_sensory_times="yes"))

    assert not {"lacks", "caveats"} & get_club(client, q="quiet chess").keys()


def test_partly_does_not_pass_a_ticked_filter(client):
    add_club(venue("Hall", "SA", step_free="partly", hoist="yes"))

    assert get_club(client, access="step_free") is None
    assert counts(client, "access", q="chess") == {"hoist": 1}
    assert sessions(client, access="step_free") == []


def test_note_does_not_reveal_a_confidential_address(client):
    home = venue("Home", "SA", step_free="partly", note="One step at 1 Hall Street.")
    home["location"]["mask_exact_address"] = True
    add_club(home)

    assert get_club(client, q="chess step free")["caveats"] == ["Partly step-free: One step at (address kept secret)."]


@pytest.mark.parametrize(
    "hut",
    [{}, {"latitude": FIVE_MILES}, {"latitude": None, "postcode": ""}],
    ids=["same point", "elsewhere", "unlocated"],
)
def test_access_holds_on_the_requested_day(client, hut):
    add_club(venue("Hall", "MO", step_free="yes"), venue("Hut", "SA", step_free="partly", **hut))

    for when in ("on saturday", "this weekend", "not mondays", "28 november"):
        club = get_club(client, q=f"step free chess {when}")
        assert (club["lacks"], club["caveats"]) == (["access"], [f"Partly step-free: {NOTE}"]), when
    assert get_club(client, q="chess", access="step_free", day="saturday") is None
    assert get_club(client, q="chess on saturday", access="step_free") is None
    assert "lacks" not in get_club(client, q="step free chess on monday")
    assert counts(client, "access", q="chess", day="saturday") == {}
    assert counts(client, "access", q="chess", day="monday") == {"step_free": 1}
    assert counts(client, "day", q="chess", access="step_free") == {"monday": 1}


def test_access_holds_in_the_requested_season(client):
    add_club(venue("Hall", "MO", season="term_time", step_free="yes"), venue("Hut", "MO", season="school_holidays"))

    assert get_club(client, access="step_free", season="school_holidays") is None
    assert counts(client, "season", q="chess", access="step_free") == {"term_time": 1}


def test_card_and_map_show_the_venue_that_has_the_access(client):
    add_club(venue("Hall", "MO", latitude=FIVE_MILES, step_free="yes"), venue("Hut", "SA", step_free="no"))
    asked = {"q": "chess", "access": "step_free", "near": "CV6 1AA"}

    club = get_club(client, **asked)

    assert (round(club["distance_miles"]), club["next"][:10]) == (5, "2026-11-30")
    assert club["caveats"] == ["Check the venue: Hall has the access you asked for, but the others may not."]
    assert get_club(client, miles=1, **asked) is None
    assert text(page(client, miles=1, **asked).select_one("#wider-radius")).endswith("1 within 5 miles")
    assert [marker["name"] for marker in client.get(reverse("localoffer:search-map"), asked).json()["markers"]] == [
        "Hall"
    ]


def test_all_needs_are_met_at_one_venue(client):
    add_club(venue("Hall", "MO", step_free="yes"), venue("Hut", "SA", hoist="yes"))

    assert get_club(client, access=["step_free", "hoist"]) is None
    assert get_club(client, q="chess step free with a hoist")["lacks"] == ["access"]
    assert get_club(client, q="chess with a hoist", access="step_free")["lacks"] == ["access"]
    assert counts(client, "access", q="chess", access="hoist") == {"hoist": 1}
    assert sessions(client, access=["step_free", "hoist"]) == []


def test_venue_with_no_sessions_does_not_count(client):
    add_club(venue("Office", step_free="yes"), venue("Hut", "SA", step_free="no"))

    assert get_club(client, access="step_free") is None


def test_whats_on_lists_only_the_sessions_at_a_venue_with_the_access(client):
    add_club(venue("Hall", "MO", step_free="yes"), venue("Hut", "SA", step_free="partly"))
    fridays = [{"id": key("fridays"), "freq": "WEEKLY", "byday": "FR", "opens_at": "10:00"}]
    add_club(venue("Barn", step_free="yes"), venue("Loft", step_free="no"), name="Art club", schedules=fridays)

    confirmed = [row for row in sessions(client, access="step_free") if "Step-free access:" not in row]

    assert confirmed == ["10am Art club Barn Step-free access", "10am Chess club Hall Step-free access"]
