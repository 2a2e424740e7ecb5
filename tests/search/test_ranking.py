"""The order of results, by the weights of one table."""

from dataclasses import replace
from datetime import datetime, time, timedelta

import pytest
from django.http import QueryDict

from search import query, ranking
from search.documents import DocumentPlace, Point, SearchDocument
from search.lexicon import thesaurus
from search.lib import dates
from search.parser import ParserContext, parse_query
from search.pipeline.parameters import read_parameters
from search.query import Near, Preference, SearchRequest

HOME = Near(Point(52.40, -1.50), "CV1")
CLUB = SearchDocument(id="club", kind="activity", url="/", title="Swimming club")


def in_days(days):
    return datetime.combine(dates.today() + timedelta(days=days), time(12), dates.LONDON)


def first(embedded, *documents, **request):
    embedded.put("test", documents)
    return [hit.id for hit in embedded.search(SearchRequest("swimming", **request)).hits]


def test_the_table_holds_every_weight_with_its_reason():
    assert ranking.weights().title > ranking.weights().other_names > ranking.weights().terms > ranking.weights().body


def test_a_line_that_is_missing_is_said(monkeypatch, tmp_path):
    (tmp_path / "ranking.csv").write_text("name,weight,why\ntitle,8,Because.\n")
    monkeypatch.setattr(ranking, "DATA", tmp_path)

    with pytest.raises(ValueError, match=r"ranking\.csv"):
        ranking.weights.__wrapped__()


def test_what_is_on_soon_stands_before_what_is_on_later(embedded):
    later, soon = (replace(CLUB, id=name, occurrences=(in_days(days),)) for name, days in (("a", 30), ("b", 3)))

    assert first(embedded, later, soon) == ["b", "a"]


def test_what_was_confirmed_lately_stands_before_what_was_not(embedded):
    old, unknown, fresh = (
        replace(CLUB, id=name, confirmed_on=on)
        for name, on in (("a", in_days(-400).date()), ("b", None), ("c", in_days(-10).date()))
    )

    assert first(embedded, old, unknown, fresh) == ["c", "b", "a"]


def test_no_freshness_makes_up_for_a_worse_match(embedded):
    aside = replace(CLUB, id="a", title="Club", body="swimming", confirmed_on=dates.today(), occurrences=(in_days(1),))

    assert first(embedded, aside, replace(CLUB, id="b", confirmed_on=in_days(-900).date())) == ["b", "a"]


def test_what_is_closed_sinks(embedded):
    assert first(embedded, replace(CLUB, id="a", closed=True), replace(CLUB, id="b", body="a long text")) == ["b", "a"]


def test_near_duplicates_make_room_for_others(embedded):
    twins = [replace(CLUB, id=f"twin-{number}", card={"organisation": "One Trust"}) for number in range(3)]
    other = replace(CLUB, id="z-other", title="Swimming group", body="for all", card={"organisation": "One Trust"})

    assert first(embedded, *twins, other) == ["twin-0", "z-other", "twin-1", "twin-2"]


def test_a_near_duplicate_from_another_source_makes_room_too(index):
    one, other = (
        replace(CLUB, id=name, title=title, card={"organisation": name}, signs=frozenset({"CV61AA"}))
        for name, title in (("a", "Swimming Sunbeams"), ("b", "Swimming Sunbeams Club"))
    )
    index.put("test", [one, other, replace(CLUB, id="c", title="Swimming on Sundays and much else besides")])

    assert [hit.id for hit in index.search(SearchRequest("swimming")).hits] == ["a", "c", "b"]


def test_one_name_of_two_organisations_is_no_duplicate(embedded):
    ones = [replace(CLUB, id=name, card={"organisation": name}) for name in ("a", "b")]

    assert first(embedded, *ones, replace(CLUB, id="c", title="Swimming and much else")) == ["a", "b", "c"]


def test_distance_alone_never_puts_a_place_before_what_reaches_everyone(embedded):
    at_the_door = replace(CLUB, id="a", title="Swimming club for all", places=(DocumentPlace(HOME.point),))
    anywhere = replace(CLUB, id="b", reach="city", places=(DocumentPlace(Point(53.0, -1.0)),))

    assert first(embedded, at_the_door, anywhere, near=HOME) == ["b", "a"]


def test_what_fits_and_only_mentions_the_words_stands_second_and_leaves_room_for_what_is_about_them(index):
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

    found = first(index, *in_passing, *others, free, paid, preferences=free_of_charge)
    by_meaning_too = first(index, preferences=free_of_charge, meant="swimming")

    assert (found[:2], found[13]) == (["y-free", "grant-0"], "z-paid")
    assert by_meaning_too[:2] == ["y-free", "z-paid"]


def test_words_in_the_long_text_are_more_than_none(embedded):
    needles = replace(CLUB, title="Brave steps", body="For who fears a blood test", codes={"cost": frozenset({"free"})})
    hounds = replace(CLUB, id="hounds", title="Blood hounds")
    others = [replace(CLUB, id=f"other-{number}", title="Music") for number in range(50)]
    embedded.put("test", [*others, needles, hounds])

    found = embedded.search(SearchRequest("blood test scissors", preferences=(Preference("cost", ("free",)),)))

    assert [hit.id for hit in found.hits][:2] == ["club", "hounds"]


def test_a_word_that_everybody_uses_says_less_unless_it_names_something_we_know():
    strange, known = thesaurus.Thesaurus(()), thesaurus.Thesaurus([thesaurus.Group("understand", same=("insight",))])

    assert [concept.weight for concept in strange.concepts("understand splints")] == [ranking.weights().everyday, 1]
    assert [concept.weight for concept in known.concepts("understand")] == [1]


def test_what_says_the_very_question_was_meant_whatever_was_understood_of_it(index):
    """ "Travel training" is no training about travel, nor any other thing of the topic."""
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


def test_what_is_on_another_day_stands_before_what_is_for_another_age(embedded):
    too_old = replace(CLUB, id="a", minimum_age=16, codes={"day": frozenset({"saturday"})})
    on_sunday = replace(CLUB, id="b", codes={"day": frozenset({"sunday"})})
    wishes = (Preference("age", ages=(9, 9)), Preference("day", ("saturday",)))

    assert first(embedded, too_old, on_sunday, preferences=wishes) == ["b", "a"]


def test_what_is_on_saturday_mornings_stands_before_what_is_on_saturdays_and_in_the_morning(index):
    both = {"day": frozenset({"saturday", "monday"}), "time": frozenset({"morning", "afternoon"})}
    apart = replace(CLUB, id="a", codes=both | {"slot": frozenset({"saturday-afternoon", "monday-morning"})})
    at_once = replace(CLUB, id="b", codes=both | {"slot": frozenset({"saturday-morning", "monday-afternoon"})})
    wishes = parse_query("saturday mornings", ParserContext(dates.today())).preferences

    assert first(index, apart, at_once, preferences=wishes) == ["b", "a"]
    found = index.search(SearchRequest(preferences=wishes))
    assert (found.total, [wish.filter for wish in found.hits[1].lacks]) == (1, ["time"])


@pytest.mark.parametrize("refusal", ["not online", "not sundays"])
def test_what_was_refused_stands_below_what_is_for_another_age(embedded, refusal):
    unwanted = replace(CLUB, id="a", codes={"delivery": frozenset({"online"}), "day": frozenset({"sunday"})})
    for_adults = replace(CLUB, id="b", minimum_age=18, codes={"delivery": frozenset({"in_person"})})
    others = (replace(CLUB, id=f"other {number}", title="Club") for number in range(9))
    wishes = parse_query(f"{refusal}, age 7", ParserContext(dates.today())).preferences

    order = first(embedded, unwanted, for_adults, *others, preferences=wishes)

    assert order.index("b") < order.index("a")


@pytest.mark.parametrize("wish", ["sunday", "age 5"])
def test_the_one_thing_that_is_called_so_stands_first_though_it_lacks_a_wish(index, db, wish):
    falconry = replace(
        CLUB, id="birds", title="Quillfeather falconry", minimum_age=8, codes={"day": frozenset({"saturday"})}
    )
    sundays = [
        replace(CLUB, id=name, title=name, codes={"day": frozenset({"sunday"})})
        for name in ("Museum", "Play for under 5s")
    ]
    others = [replace(CLUB, id=f"other-{number}", title="Music", minimum_age=number % 10) for number in range(100)]
    index.put("test", [falconry, *sundays, *others])

    found = index.search(read_parameters(QueryDict(f"q=falconry+{wish}")).request)

    assert found.hits[0].id == "birds"
