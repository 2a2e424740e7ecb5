"""Ranking."""

from dataclasses import replace
from datetime import datetime, time, timedelta

import pytest
from django.http import QueryDict

from search import query, ranking
from search.documents import DocumentPlace, Point, SearchDocument
from search.exceptions import SearchError
from search.lexicon import thesaurus
from search.parser import ParserContext, parse_query
from search.pipeline.parameters import read_parameters
from search.query import Near, Preference, SearchRequest
from signpost import settable_clock
from tests.errors import raises_code

pytestmark = pytest.mark.everyday

HOME = Near(Point(52.40, -1.50), "CV1")
CLUB = SearchDocument(id="club", kind="activity", url="/", title="Swimming club")


def in_days(days):
    return datetime.combine(settable_clock.today() + timedelta(days=days), time(12), settable_clock.LONDON)


def first(embedded, *documents, **request):
    embedded.put("test", documents)
    return [hit.id for hit in embedded.search(SearchRequest("swimming", **request)).hits]


def test_field_weights_descend():
    assert ranking.weights().title > ranking.weights().other_names > ranking.weights().terms > ranking.weights().body


def test_missing_weight_is_an_error(monkeypatch, tmp_path):
    (tmp_path / "ranking.csv").write_text("name,weight,why\ntitle,8,Because.\n")
    monkeypatch.setattr(ranking, "DATA", tmp_path)

    with raises_code(SearchError, "invalid_weights"):
        ranking.weights.__wrapped__()


def test_upcoming_listing_is_boosted(embedded):
    later, soon = (replace(CLUB, id=name, occurrences=(in_days(days),)) for name, days in (("a", 30), ("b", 3)))

    assert first(embedded, later, soon) == ["b", "a"]


def test_recently_confirmed_listing_is_boosted(embedded):
    old, unknown, fresh = (
        replace(CLUB, id=name, confirmed_on=on)
        for name, on in (("a", in_days(-400).date()), ("b", None), ("c", in_days(-10).date()))
    )

    assert first(embedded, old, unknown, fresh) == ["c", "b", "a"]


def test_freshness_does_not_outweigh_text_score(embedded):
    aside = replace(
        CLUB, id="a", title="Club", body="swimming", confirmed_on=settable_clock.today(), occurrences=(in_days(1),)
    )

    assert first(embedded, aside, replace(CLUB, id="b", confirmed_on=in_days(-900).date())) == ["b", "a"]


def test_closed_listing_comes_last(embedded):
    assert first(embedded, replace(CLUB, id="a", closed=True), replace(CLUB, id="b", body="a long text")) == ["b", "a"]


def test_near_duplicates_are_demoted(embedded):
    twins = [replace(CLUB, id=f"twin-{number}", card={"organisation": "One Trust"}) for number in range(3)]
    other = replace(CLUB, id="z-other", title="Swimming group", body="for all", card={"organisation": "One Trust"})

    assert first(embedded, *twins, other) == ["twin-0", "z-other", "twin-1", "twin-2"]


def test_near_duplicate_from_another_source_is_demoted(index):
    one, other = (
        replace(CLUB, id=name, title=title, card={"organisation": name}, signs=frozenset({"CV61AA"}))
        for name, title in (("a", "Swimming Sunbeams"), ("b", "Swimming Sunbeams Club"))
    )
    index.put("test", [one, other, replace(CLUB, id="c", title="Swimming on Sundays and much else besides")])

    assert [hit.id for hit in index.search(SearchRequest("swimming")).hits] == ["a", "c", "b"]


def test_one_name_of_two_organisations_is_no_duplicate(embedded):
    ones = [replace(CLUB, id=name, card={"organisation": name}) for name in ("a", "b")]

    assert first(embedded, *ones, replace(CLUB, id="c", title="Swimming and much else")) == ["a", "b", "c"]


def test_service_available_anywhere_has_no_distance_penalty(embedded):
    at_the_door = replace(CLUB, id="a", title="Swimming club for all", places=(DocumentPlace(HOME.point),))
    anywhere = replace(CLUB, id="b", reach="city", places=(DocumentPlace(Point(53.0, -1.0)),))

    assert first(embedded, at_the_door, anywhere, near=HOME) == ["b", "a"]


def test_body_only_matches_rank_lower_and_allow_backfill(index):
    in_passing = [
        replace(
            CLUB,
            id=f"grant-{number}",
            title="Grants",
            body="For swimming and more",
            codes={"cost": frozenset({"free"})},
        )
        for number in range(12)
    ]
    free = replace(CLUB, id="y-free", codes={"cost": frozenset({"free"})})
    paid = replace(CLUB, id="z-paid", title="A swimming club", codes={"cost": frozenset({"under_5"})})

    others = [replace(CLUB, id=f"other-{number}", title="Music", codes=free.codes) for number in range(50)]

    free_of_charge = (Preference("cost", ("free",)),)

    result = first(index, *in_passing, *others, free, paid, preferences=free_of_charge)
    by_meaning_too = first(index, preferences=free_of_charge, meant="swimming")

    assert (result[:2], result[13]) == (["y-free", "grant-0"], "z-paid")
    assert by_meaning_too[:2] == ["y-free", "z-paid"]


def test_body_match_counts_as_some_words(embedded):
    needles = replace(CLUB, title="Brave steps", body="For who fears a blood test", codes={"cost": frozenset({"free"})})
    hounds = replace(CLUB, id="hounds", title="Blood hounds")
    others = [replace(CLUB, id=f"other-{number}", title="Music") for number in range(50)]
    embedded.put("test", [*others, needles, hounds])

    result = embedded.search(SearchRequest("blood test scissors", preferences=(Preference("cost", ("free",)),)))

    assert [hit.id for hit in result.hits][:2] == ["club", "hounds"]


def test_common_word_has_lower_weight_unless_in_thesaurus():
    strange, known = thesaurus.Thesaurus(()), thesaurus.Thesaurus([thesaurus.Group("understand", same=("insight",))])

    assert [concept.weight for concept in strange.concepts("understand splints")] == [ranking.weights().everyday, 1]
    assert [concept.weight for concept in known.concepts("understand")] == [1]


def test_verbatim_match_satisfies_soft_filters(index):
    """ "Travel training" is a name, not training about travel."""
    travel = Preference("topic", ("travel",))
    topic = {"topic": frozenset({"travel"})}
    others = [
        SearchDocument(id=f"other-{number}", kind="service", url="/", title="Training to travel", codes=topic)
        for number in range(3)
    ]
    feet = SearchDocument(id="feet", kind="service", url="/", title="My own feet", body="Travel training, one to one.")
    index.put("test", [*others, feet])
    request = SearchRequest("travel training", preferences=(travel,))

    assert "feet" not in [hit.id for hit in index.search(request).hits][:3]
    result = index.search(replace(request, verbatim=query.verbatim("any travel training?")))
    assert (result.hits[0].id, result.hits[0].lacks, result.total) == ("feet", (), 4)


def test_wrong_day_outranks_wrong_age(embedded):
    too_old = replace(CLUB, id="a", minimum_age=16, codes={"day": frozenset({"saturday"})})
    on_sunday = replace(CLUB, id="b", codes={"day": frozenset({"sunday"})})
    preferences = (Preference("age", ages=(9, 9)), Preference("day", ("saturday",)))

    assert first(embedded, too_old, on_sunday, preferences=preferences) == ["b", "a"]


def test_exact_day_and_time_slot_ranks_first(index):
    both = {"day": frozenset({"saturday", "monday"}), "time": frozenset({"morning", "afternoon"})}
    apart = replace(CLUB, id="a", codes=both | {"slot": frozenset({"saturday-afternoon", "monday-morning"})})
    at_once = replace(CLUB, id="b", codes=both | {"slot": frozenset({"saturday-morning", "monday-afternoon"})})
    preferences = parse_query("saturday mornings", ParserContext(settable_clock.today())).preferences

    assert first(index, apart, at_once, preferences=preferences) == ["b", "a"]
    result = index.search(SearchRequest(preferences=preferences))
    assert (result.total, [preference.filter for preference in result.hits[1].lacks]) == (1, ["time"])


@pytest.mark.parametrize("refusal", ["not online", "not sundays"])
def test_negated_match_ranks_below_wrong_age(embedded, refusal):
    unwanted = replace(CLUB, id="a", codes={"delivery": frozenset({"online"}), "day": frozenset({"sunday"})})
    for_adults = replace(CLUB, id="b", minimum_age=18, codes={"delivery": frozenset({"in_person"})})
    others = (replace(CLUB, id=f"other {number}", title="Club") for number in range(9))
    preferences = parse_query(f"{refusal}, age 7", ParserContext(settable_clock.today())).preferences

    order = first(embedded, unwanted, for_adults, *others, preferences=preferences)

    assert order.index("b") < order.index("a")


@pytest.mark.parametrize("wish", ["sunday", "age 5"])
def test_only_title_match_ranks_first_despite_unmatched_filter(index, db, wish):
    falconry = replace(
        CLUB, id="birds", title="Quillfeather falconry", minimum_age=8, codes={"day": frozenset({"saturday"})}
    )
    sundays = [
        replace(CLUB, id=name, title=name, codes={"day": frozenset({"sunday"})})
        for name in ("Museum", "Play for under 5s")
    ]
    others = [replace(CLUB, id=f"other-{number}", title="Music", minimum_age=number % 10) for number in range(100)]
    index.put("test", [falconry, *sundays, *others])

    result = index.search(read_parameters(QueryDict(f"q=falconry+{wish}")).request)

    assert result.hits[0].id == "birds"
