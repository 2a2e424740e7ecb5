"""The page around the results: its counts, near misses, suggested changes and what it says when nothing fits."""

import re
from dataclasses import replace

import pytest
from django.http import QueryDict

from cms.models import SiteSettings
from localoffer.schedules.occurrences import SchoolCalendar
from localoffer.search.presenters import build_results
from search.bootstrap import set_up_synonyms
from search.pipeline.explanations import unmatched_filters
from search.pipeline.parameters import read_parameters
from search.pipeline.run import execute_search
from search.query import Hit
from signpost import settable_clock
from tests.localoffer.search.support import HOME_LATITUDE, a_minibus, add_listings, search_json, venue
from tests.localoffer.support.council import page, text, titles
from tests.localoffer.support.feeds import a_service

pytestmark = pytest.mark.usefixtures("council")


def an_activity(name, day, **more):
    places = [venue(name, HOME_LATITUDE, (day, "10:00"))]
    return a_service(name, send={"kind": "activity"}, service_at_locations=places, **more)


def counted(soup):
    return [card for card in soup.select("#results .card") if not card.select(".card__lacks")]


def changes(soup):
    return {text(link): link["href"] for link in soup.select("#wider-search a, .results-ways-on .chip")}


def test_at_most_five_near_misses_are_shown_and_the_heading_counts_them(client):
    names = ("Alder", "Birch", "Cedar", "Elm", "Hazel", "Larch", "Maple")
    add_listings(an_activity("Chess knights", "SA"), *(an_activity(f"{name} chess", "MO") for name in names))

    soup = page(client, q="chess on saturday")

    assert "1 result and 5 suggestions" in text(soup.h1)
    assert (len(counted(soup)), len(titles(soup))) == (1, 6)
    assert len(search_json(client, q="chess on saturday")["results"]) >= 8


@pytest.mark.parametrize("query", ["chess", "chess on saturday", "chess club", "my autistic son wont sleep"])
def test_each_filter_gives_the_number_of_results_beside_it(client, query):
    add_listings(an_activity("Chess knights", "SA"), an_activity("Chess rooks", "MO"), a_minibus())
    soup = page(client, q=query)

    assert soup.select("#filters [type=checkbox]")
    for box in soup.select("#filters [type=checkbox]"):
        number = int(re.findall(r"\d+", text(soup.find("label", {"for": box["id"]})))[-1])
        filtered = page(client, q=query, **{box["name"]: box["value"]})
        if not number:
            # The shared fields are always offered, and so is whatever the query ticked.
            assert box["name"] in ("cost", "access") or box.has_attr("checked")
            assert not re.search(r"\d result", text(filtered.h1))
            continue
        suggestions = re.findall(r"(\d+) suggestion", text(filtered.h1))
        heading = filtered.find("h2", string="Check before you go")
        to_check = heading.find_next("ul").select(".card") if heading and box["name"] in ("cost", "access") else []
        assert len(titles(filtered)) - len(to_check) == number + sum(map(int, suggestions))
        assert f": {number} result" in text(filtered.h1)


def test_near_misses_are_of_the_type_asked_for(client):
    shown = titles(page(client, q="swimming club on monday"))

    assert "Saturday swimming" in shown
    assert {"Swimming advice line", "Apply for a swimming badge"}.isdisjoint(shown)


def test_a_broad_word_keeps_its_narrower_terms(client):
    set_up_synonyms()
    add_listings(an_activity("Sports day", "SA", description="Try every sport."), an_activity("Rovers football", "SA"))

    assert {"Sports day", "Saturday swimming", "Rovers football"} <= set(titles(page(client, q="sport")))


def test_either_of_two_alternatives_is_shown(client):
    add_listings(an_activity("Chess knights", "SA", description="Chess by the swimming pool."))

    assert {"Chess knights", "Saturday swimming"} <= set(titles(page(client, q="chess or swimming")))


def test_a_mention_is_the_answer_when_nothing_is_about_the_word(client):
    add_listings(a_minibus())

    assert titles(page(client, q="chess")) == ["Minibus"]


def test_an_answer_in_other_words_is_not_called_a_miss(client):
    add_listings(
        a_service(
            "Home adaptations", description="Grants for a stairlift, ramp or downstairs bathroom, to adapt a house."
        )
    )

    soup = page(client, q="cant carry her up the stairs anymore")

    assert titles(soup)[0] == "Home adaptations"
    assert ": best matches" in text(soup.h1)
    assert not soup.select(".card__lacks, .results-group, #nothing-found")


def test_a_card_asks_the_family_to_check_a_fact_that_is_not_known(client):
    add_listings(an_activity("Chess knights", "MO"))

    card = page(client, q="chess on saturday with a hoist").select_one(".card")

    assert text(card.select_one(".card__lacks")) == "Does not match: Saturday"
    assert "Hoist: not known" in text(card)


def test_a_guide_is_not_said_to_miss_a_need_or_type():
    asked = read_parameters(QueryDict("q=autism club age 9"))
    club = Hit("1", "activity", "Chess", "/", "", "place", lacks=asked.request.preferences)

    assert len(unmatched_filters(club, asked)) == 3
    assert unmatched_filters(club._replace(kind="guide"), asked) == ("Age 9",)


def test_a_guide_is_not_said_to_miss_an_access_need_or_a_day():
    asked = read_parameters(QueryDict("q=swimming with a hoist on saturday"))
    club = Hit("1", "activity", "Chess", "/", "", "place", lacks=asked.request.preferences)

    assert len(unmatched_filters(club, asked)) == 2
    assert unmatched_filters(club._replace(kind="guide"), asked) == ()


@pytest.mark.parametrize(("selected", "count"), [("", "best matches"), ("&kind=activity", "1 result and 1 suggestion")])
def test_a_suggestion_above_a_result_is_counted_only_with_a_filter(selected, count):
    add_listings(an_activity("Chess knights", "SA"), an_activity("Chess rooks", "MO"))
    asked = read_parameters(QueryDict(f"q=chess{selected}"))
    answer = execute_search(asked.request, relevant_only=True)
    first, second = answer.result.hits[:2]
    mixed = replace(answer.result, total=1, hits=(first._replace(only_fills=True), second))

    results = build_results(
        asked, replace(answer, result=mixed), today=settable_clock.today(), calendar=SchoolCalendar()
    )

    assert results.count_text == count


def test_when_nothing_fits_the_page_offers_a_person(client):
    SiteSettings.objects.update(contact_phone="024 7496 0000")
    query = "help with funeral costs for disabled children"

    soup = page(client, q=query)

    assert search_json(client, q=query)["results"]
    assert (titles(soup), changes(soup)) == ([], {})
    assert text(soup.h1) == "No listing mentions ‘funeral costs’."
    assert "024 7496 0000" in text(soup.select_one("#nothing-found"))


@pytest.mark.parametrize("parameters", [{"q": "chess on sunday"}, {"q": "chess", "day": "sunday"}])
def test_another_day_is_offered(client, parameters):
    add_listings(an_activity("Chess knights", "SA"))

    offered = changes(page(client, **parameters))

    assert "1 result" in text(page(client, offered["Any day"]).h1)


@pytest.mark.parametrize("query", ["chess age 15", "chess with a hoist", "chess not saturdays", "chess falconry"])
def test_dropping_an_age_a_need_or_a_word_is_not_offered(client, query):
    add_listings(an_activity("Chess knights", "SA", maximum_age=11))

    assert changes(page(client, q=query)) == {}


def test_filters_that_leave_nothing_can_be_removed_together(client):
    offered = changes(page(client, q="swimming", need="downs-syndrome", access="hoist", kind="activity"))

    assert "Saturday swimming" in titles(page(client, offered["Remove all filters"]))


def test_skip_link_comes_before_the_header_but_never_skips_urgent_help(client):
    link = page(client, q="swimming").body.select("a")[1]
    urgent = str(page(client, q="i want to kill myself"))

    assert (text(link), link["href"]) == ("Skip to results", "#results")
    assert "Skip to results" not in urgent[: urgent.index("tel:999")]
