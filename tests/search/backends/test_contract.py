"""Contract tests that every backend must pass."""

from dataclasses import replace
from datetime import UTC, date, datetime

import pytest

from search.documents import DocumentPlace, DocumentSession, Point, SearchDocument
from search.query import Near, Preference, SearchRequest, verbatim

pytestmark = pytest.mark.everyday

HOME = Near(Point(52.40, -1.50), "CV1")
NEXT_DOOR = (DocumentPlace(Point(52.401, -1.50), "CV1 2"),)
FAR_AWAY = (DocumentPlace(Point(52.60, -1.50), "Nuneaton"),)


def club(document_id="club", **changes):
    return replace(
        SearchDocument(id=document_id, kind="activity", url=f"/{document_id}/", title="Club", places=NEXT_DOOR),
        **changes,
    )


def result_ids(index, request):
    return [hit.id for hit in index.search(request).hits]


def test_a_word_in_the_title_weighs_more_than_in_the_text(index):
    index.put(
        "test", [club("text", body="swimming"), club("title", title="Swimming"), club("other", other_names="swimming")]
    )

    assert result_ids(index, SearchRequest("swimming")) == ["title", "other", "text"]


def test_hit_has_all_card_fields(index):
    index.put(
        "test",
        [
            club(
                summary="Music and play.",
                places=FAR_AWAY + NEXT_DOOR,
                occurrences=(datetime(2000, 1, 1, tzinfo=UTC), datetime(2040, 1, 1, 10, tzinfo=UTC)),
                confirmed_on=date(2026, 10, 2),
                card={"cost": "Free"},
            )
        ],
    )

    [hit] = index.search(SearchRequest(near=HOME)).hits

    assert (hit.title, hit.url, hit.summary, hit.place) == ("Club", "/club/", "Music and play.", "CV1 2")
    assert (hit.next, hit.confirmed_on) == (datetime(2040, 1, 1, 10, tzinfo=UTC), date(2026, 10, 2))
    assert hit.card == {"cost": "Free"}
    assert hit.distance_miles == pytest.approx(0.069, abs=0.001)


def test_partial_matches_come_last(index):
    index.put("test", [club("some", title="Swimming swimming"), club("all", body="swimming in a wheelchair")])

    result = index.search(SearchRequest("swimming wheelchair"))

    assert [(hit.id, hit.matched_all_words) for hit in result.hits] == [("all", True), ("some", False)]
    assert (result.total, [hit.only_fills for hit in result.hits]) == (1, [False, True])


def test_naming_field_match_counts_when_nothing_has_all_words(index):
    index.put("test", [club("about", title="Cooking"), club("mentions", body="Parking is free.")])

    result = index.search(SearchRequest("gluten free cooking"))

    assert ([(hit.id, hit.only_fills) for hit in result.hits], result.total) == (
        [("about", False), ("mentions", True)],
        1,
    )


def test_adding_a_filter_never_increases_the_total(index):
    free = {"cost": frozenset({"free"})}
    index.put(
        "test", [club("all", title="Sensory swimming"), *(club(name, title="Swimming", codes=free) for name in "ab")]
    )

    totals = index.totals(
        [
            SearchRequest("sensory swimming"),
            SearchRequest("sensory swimming", preferences=(Preference("cost", ("free",)),)),
            SearchRequest("sensory swimming", filters={"cost": ("free",)}),
        ]
    )

    assert totals == [1, 0, 0]


def test_enough_full_matches_need_no_backfill(index):
    index.put(
        "test",
        [club(f"all-{number:02}", title="Swimming club") for number in range(10)] + [club("some", title="Swimming")],
    )

    assert index.search(SearchRequest("swimming club")).total == 10


def test_partial_matches_that_pass_filters_are_shown(index):
    index.put("test", [club(f"all-{number:02}", title="Swimming club") for number in range(10)])
    index.put("test", [club("some", title="Swimming", codes={"cost": frozenset({"free"})})])

    assert result_ids(index, SearchRequest("swimming club", filters={"cost": ("free",)})) == ["some"]


@pytest.mark.parametrize(("age", "fits"), [(4.9, False), (5, True), (7, True), (11, True), (12, False)])
def test_age_range_is_inclusive(index, age, fits):
    index.put("test", [club(minimum_age=5, maximum_age=11)])

    assert bool(index.search(SearchRequest(age=age)).total) == fits


def test_an_unknown_age_is_open(index):
    index.put("test", [club("any"), club("up", minimum_age=16), club("down", maximum_age=5)])

    assert result_ids(index, SearchRequest(age=17, sort="az")) == ["any", "up"]


def test_facet_codes_use_or_except_access(index):
    index.put(
        "test",
        [
            club("hoist", codes={"need": frozenset({"autism"}), "access": frozenset({"hoist"})}),
            club("both", codes={"need": frozenset({"adhd"}), "access": frozenset({"hoist", "step_free"})}),
        ],
    )

    assert result_ids(index, SearchRequest(filters={"need": ("autism", "adhd")})) == ["both", "hoist"]
    assert result_ids(index, SearchRequest(filters={"access": ("hoist", "step_free")})) == ["both"]


def test_counts_ignore_their_own_facets_selection_but_access_does_not(index):
    index.put(
        "test",
        [
            club("autism", codes={"need": frozenset({"autism"}), "access": frozenset({"hoist"})}),
            club("adhd", codes={"need": frozenset({"adhd"}), "access": frozenset({"lift"})}),
        ],
    )

    by_need = index.search(SearchRequest(filters={"need": ("autism",)})).facets
    by_access = index.search(SearchRequest(filters={"access": ("hoist",)})).facets

    assert {item.value: item.count for item in by_need["need"]} == {"autism": 1, "adhd": 1}
    assert {item.value: item.count for item in by_need["access"]} == {"hoist": 1}
    assert {item.value: item.count for item in by_access["access"]} == {"hoist": 1}


def test_unknown_facet_value_fails_a_filter(index):
    index.put("test", [club()])

    assert not index.search(SearchRequest(filters={"diagnosis": ("not_needed",)})).total


def test_radius_keeps_services_available_anywhere(index):
    index.put(
        "test",
        [
            club("far", places=FAR_AWAY),
            club("city", reach="city", places=FAR_AWAY),
            club("phone", places=()),
            club("near"),
        ],
    )

    result = index.search(SearchRequest(near=HOME, miles=3))

    assert {hit.id for hit in result.hits} == {"near", "city", "phone"}
    assert {hit.id for hit in result.hits if hit.distance_miles is None} == {"city", "phone"}


def test_nearest_results_alternate_with_those_available_anywhere(index):
    index.put(
        "test", [club("far", places=FAR_AWAY), club("near"), club("a-line", places=()), club("b-line", places=())]
    )

    assert result_ids(index, SearchRequest(near=HOME)) == ["near", "a-line", "far", "b-line"]


def test_distance_sort_puts_unlocated_results_last(index):
    claims_a_place = club("a-nowhere", places=(), reach="place")
    index.put("test", [club("far", places=FAR_AWAY), club("near"), claims_a_place, club("b-city", reach="city")])

    assert result_ids(index, SearchRequest(near=HOME, sort="near")) == ["near", "far", "a-nowhere", "b-city"]


def test_related_decisions_need_a_naming_field_match(index):
    about = SearchDocument(id="decision:1", kind="decision", url="/", title="The swimming strategy")
    aside = SearchDocument(id="decision:2", kind="decision", url="/", title="Minutes", body="A word on swimming.")
    index.put("test", [club("club", title="Swimming"), about, aside])

    assert [hit.id for hit in index.search(SearchRequest("swimming")).decisions] == ["decision:1"]


@pytest.mark.painless
def test_service_available_anywhere_outranks_a_distant_one(index):
    index.put("test", [club("a-near", title="Sleep help"), club("b-phone", title="Sleep help", places=())])
    index.put("test", [club("far", title="Sleep help", places=FAR_AWAY)])

    phone_first = result_ids(index, SearchRequest("sleep help", near=HOME))

    assert phone_first.index("b-phone") < phone_first.index("far")


@pytest.mark.painless
def test_distance_decay_survives_semantic_reranking(index):
    index.put("test", [club("far", title="Swimming", places=FAR_AWAY), club("near", title="Swimming")])

    assert result_ids(index, SearchRequest("swimming", meant="swimming", near=HOME)) == ["near", "far"]


def test_the_nearest_of_many_places_counts(index):
    index.put("test", [club(places=FAR_AWAY + NEXT_DOOR)])

    assert index.search(SearchRequest(near=HOME, miles=1)).total == 1


@pytest.mark.painless
def test_soonest_sort_ignores_past_dates_and_puts_undated_last(index):
    over, sooner, later = (datetime(year, 1, 1, 10, tzinfo=UTC) for year in (2020, 2040, 2041))
    index.put(
        "test",
        [
            club("a-undated"),
            club("b-over", occurrences=(over,)),
            club("c-later", occurrences=(over, later)),
            club("d-sooner", occurrences=(sooner, later)),
            club("e-closed", occurrences=(sooner,), closed=True),
        ],
    )

    assert result_ids(index, SearchRequest(sort="soonest")) == [
        "d-sooner",
        "c-later",
        "a-undated",
        "b-over",
        "e-closed",
    ]


@pytest.mark.parametrize("sort", ["near", "soonest"])
@pytest.mark.painless
def test_distance_and_date_sorts_ignore_text_score(index, sort):
    sooner, later = datetime(2040, 1, 1, 10, tzinfo=UTC), datetime(2040, 2, 1, 10, tzinfo=UTC)
    index.put(
        "test",
        [
            club("mentions", body="We went swimming once.", occurrences=(sooner,)),
            club("swims", title="Swimming", places=FAR_AWAY, occurrences=(later,)),
        ],
    )

    assert result_ids(index, SearchRequest("swimming", near=HOME, sort=sort)) == ["mentions", "swims"]


@pytest.mark.parametrize(
    "asked", [{"filters": {"time": ("evening",)}}, {"preferences": (Preference("time", ("evening",)),)}]
)
@pytest.mark.painless
def test_soonest_sort_respects_time_of_day(index, asked):
    """17:00 BST is 16:00 UTC. A listing with only an afternoon start counts as open in the evening."""
    morning, evening, afternoon, next_evening = (
        datetime(2040, 7, day, hour, tzinfo=UTC) for day, hour in ((2, 9), (3, 16), (4, 13), (5, 18))
    )
    held = {"a": (morning, next_evening), "b": (evening,), "c": (afternoon,)}
    index.put(
        "test", [club(key, occurrences=values, codes={"time": frozenset({"evening"})}) for key, values in held.items()]
    )

    hits = index.search(SearchRequest(sort="soonest", **asked)).hits

    assert [(hit.id, hit.next) for hit in hits] == [("b", evening), ("c", afternoon), ("a", next_evening)]


@pytest.mark.painless
def test_next_occurrence_starts_from_requested_date(index):
    before, morning, afternoon = (datetime(2040, 1, day, hour, tzinfo=UTC) for day, hour in ((5, 9), (7, 10), (7, 14)))
    index.put("test", [club("a", occurrences=(before, afternoon)), club("b", occurrences=(morning,))])
    saturday = Preference("day", ("saturday",), dates=((date(2040, 1, 7), date(2040, 1, 7)),))

    hits = index.search(SearchRequest(preferences=(saturday,), sort="soonest")).hits

    assert [(hit.id, hit.next) for hit in hits] == [("b", morning), ("a", afternoon)]


@pytest.mark.parametrize(
    "asked", [{"filters": {"day": ("saturday",)}}, {"preferences": (Preference("day", ("saturday",)),)}]
)
@pytest.mark.painless
def test_next_occurrence_is_on_requested_weekday(index, asked):
    """Includes BST, when the local day starts an hour before the UTC day."""
    wednesday, saturday, next_saturday = (datetime(2040, 7, day, 23, 30, tzinfo=UTC) for day in (3, 6, 13))
    codes = {"day": frozenset({"wednesday", "saturday"})}
    index.put(
        "test",
        [
            club("a", occurrences=(wednesday, next_saturday), codes=codes),
            club("b", occurrences=(saturday,), codes=codes),
        ],
    )

    hits = index.search(SearchRequest(sort="soonest", **asked)).hits

    assert [(hit.id, hit.next) for hit in hits] == [("b", saturday), ("a", next_saturday)]


@pytest.mark.parametrize(
    "wish",
    [
        Preference("day", ("sunday",), refused=True),
        Preference("time", ("morning",), refused=True),
        Preference("time", ("evening",)),
    ],
)
def test_next_occurrence_respects_preferences(index, wish):
    sunday_morning, monday_evening = datetime(2040, 1, 8, 10, tzinfo=UTC), datetime(2040, 1, 9, 18, tzinfo=UTC)
    index.put("test", [club(occurrences=(sunday_morning, monday_evening))])

    [hit] = index.search(SearchRequest("club", preferences=(wish,))).hits

    assert hit.next == monday_evening


def test_next_occurrence_falls_back_to_any_time_that_day(index):
    friday, saturday = datetime(2040, 1, 6, 10, tzinfo=UTC), datetime(2040, 1, 7, 10, tzinfo=UTC)
    index.put("test", [club(occurrences=(friday, saturday))])
    preferences = (Preference("day", ("saturday",)), Preference("time", ("evening",)))

    [hit] = index.search(SearchRequest("club", preferences=preferences)).hits

    assert hit.next == saturday


def test_next_occurrence_falls_back_to_any_day(index):
    wednesday = datetime(2040, 7, 4, 10, tzinfo=UTC)
    index.put("test", [club(occurrences=(wednesday,))])

    [hit] = index.search(SearchRequest("club", preferences=(Preference("day", ("saturday",)),))).hits

    assert hit.next == wednesday


def test_hit_shows_one_venue_and_its_details(index):
    sooner, later = datetime(2040, 1, 1, 10, tzinfo=UTC), datetime(2040, 2, 1, 10, tzinfo=UTC)
    far = replace(FAR_AWAY[0], occurrences=(sooner,), card={"when": "Every Sunday"})
    near = replace(NEXT_DOOR[0], occurrences=(later,), card={"when": "Every Wednesday"})
    index.put("test", [club(places=(near, far), occurrences=(sooner, later), card={"when": "Both", "cost": "£2"})])

    [from_home] = index.search(SearchRequest(near=HOME)).hits
    [from_nowhere] = index.search(SearchRequest()).hits

    assert (from_home.place, from_home.next) == ("CV1 2", later)
    assert from_home.card == {"when": "Every Wednesday", "cost": "£2"}
    assert (from_nowhere.place, from_nowhere.next) == ("Nuneaton", sooner)


@pytest.mark.parametrize(("sort", "names_the_far_one"), [("best", True), ("near", False)])
@pytest.mark.painless
def test_hit_shows_venue_for_requested_day_unless_sorted_by_distance(index, sort, names_the_far_one):
    monday, saturday = datetime(2040, 1, 2, 10, tzinfo=UTC), datetime(2040, 1, 7, 10, tzinfo=UTC)
    near, far = DocumentPlace(HOME.point, "CV1", (monday,)), replace(FAR_AWAY[0], occurrences=(saturday,))
    days = {"day": frozenset({"monday", "saturday"})}
    index.put("test", [club(places=(near, far), occurrences=(monday, saturday), codes=days)])
    preference = Preference("day", ("saturday",))

    [hit] = index.search(SearchRequest("club", near=HOME, preferences=(preference,), sort=sort)).hits

    assert (hit.next == saturday, hit.place == far.label, hit.distance_miles > 1) == (names_the_far_one,) * 3


@pytest.mark.painless
def test_hit_shows_venue_for_requested_date(index):
    this_week, next_week = datetime(2040, 1, 7, 10, tzinfo=UTC), datetime(2040, 1, 14, 10, tzinfo=UTC)
    places = DocumentPlace(HOME.point, "CV1", (next_week,)), replace(FAR_AWAY[0], occurrences=(this_week,))
    index.put("test", [club(places=places, occurrences=(this_week, next_week))])
    preference = Preference("day", ("saturday",), dates=((this_week.date(),) * 2,))

    [hit] = index.search(SearchRequest("club", near=HOME, preferences=(preference,))).hits

    assert hit.next == this_week


def test_backfill_is_flagged_and_not_counted(index):
    free = {"cost": frozenset({"free"})}
    index.put("test", [club("a", title="Chess", codes=free), club("b", title="Drums", codes=free)])

    result = index.search(SearchRequest("chess", preferences=(Preference("cost", ("free",)),)))

    assert (result.total, [(hit.id, hit.only_fills) for hit in result.hits]) == (1, [("a", False), ("b", True)])


def test_venue_without_dates_has_no_next_occurrence(index):
    sooner = datetime(2040, 1, 1, 10, tzinfo=UTC)
    places = (replace(NEXT_DOOR[0], occurrences=()), replace(FAR_AWAY[0], occurrences=(sooner,)))
    index.put("test", [club(places=places, occurrences=(sooner,))])

    [hit] = index.search(SearchRequest(near=HOME)).hits

    assert (hit.place, hit.next) == ("CV1 2", None)


def test_closed_listings_come_last(index):
    index.put("test", [club("closed", title="Swimming", closed=True), club("open", body="swimming")])

    assert result_ids(index, SearchRequest("swimming")) == ["open", "closed"]
    assert result_ids(index, SearchRequest(sort="az")) == ["open", "closed"]


def test_decisions_are_listed_separately(index):
    index.put(
        "test", [club("guide", title="Short breaks"), club("decision:1", kind="decision", title="Short breaks agreed")]
    )

    result = index.search(SearchRequest("short breaks"))

    assert (result.total, [hit.id for hit in result.decisions]) == (1, ["decision:1"])
    assert not index.search(SearchRequest()).decisions
    assert {item.value for item in result.facets["kind"]} == {"activity"}


@pytest.mark.parametrize("asked", [{"with_decisions": True}, {"filters": {"kind": ("decision",)}}])
def test_decisions_are_among_the_results_when_asked_for(index, asked):
    index.put("test", [club("decision:1", kind="decision", title="Short breaks agreed")])

    result = index.search(SearchRequest("short breaks", **asked))

    assert ([hit.id for hit in result.hits], result.decisions) == (["decision:1"], ())


def test_a_page_beyond_the_end_is_the_last(index):
    index.put("test", [club(f"club-{number:02}") for number in range(21)])

    result = index.search(SearchRequest(page=99))

    assert (result.page, result.pages, len(result.hits)) == (2, 2, 1)


def test_pages_neither_repeat_nor_miss_any(index):
    index.put("test", [club(f"club-{number:03}", title="Swimming") for number in range(130)])

    shown = [item for page in range(1, 8) for item in result_ids(index, SearchRequest("swimming", page=page))]

    assert shown == sorted(shown)
    assert len(set(shown)) == 130


@pytest.mark.painless
def test_empty_index_returns_no_results(index):
    result = index.search(SearchRequest("anything", near=HOME, miles=2, age=3, filters={"need": ("autism",)}))

    assert (result.total, result.page, result.pages, result.hits, result.facets) == (0, 1, 1, (), {})


def test_a_document_put_again_is_replaced(index):
    index.put("test", [club(title="Swimming")])
    index.put("test", [club(title="Dancing")])

    assert not result_ids(index, SearchRequest("swimming"))
    assert result_ids(index, SearchRequest("dancing")) == ["club"]


def test_one_bad_document_leaves_the_index_as_it_was(index):
    index.put("test", [club("old")])

    with pytest.raises(TypeError):
        index.put("test", [club("new"), club("bad", card={"cost": object()})])

    assert result_ids(index, SearchRequest()) == ["old"]


def test_version_changes_with_each_write(index):
    for change in (
        lambda: index.put("test", [club()]),
        lambda: index.put("test", [club(url="/moved/")]),
        lambda: index.remove("test", ["club"]),
    ):
        before = index.version()
        assert index.version() == before
        change()
        assert index.version() != before


def test_only_its_own_source_removes_a_document(index):
    index.put("services", [club()])
    index.remove("guides", ["club"])

    assert result_ids(index, SearchRequest()) == ["club"]


def test_venues_answer_overrides_the_text_for_an_access_need(index):
    step_free = frozenset({"step_free"})
    claims = {"title": "Step free club", "told": {"access": step_free}}
    answers = {"yes": "access", "partly": "access_partly", "no": "access_no", "unanswered": "need"}
    index.put("test", [club(name, codes={facet: step_free}, **claims) for name, facet in answers.items()])
    need = Preference("access", ("step_free",), words="step free")

    result = index.search(SearchRequest(preferences=(need,), verbatim=verbatim("step free")))

    assert result.total == 2
    assert {hit.id: hit.lacks for hit in result.hits} == {"yes": (), "unanswered": (), "partly": (need,)}


@pytest.mark.painless
def test_access_gap_fails_a_filter_and_a_preference(index):
    hoist = frozenset({"hoist"})
    places = DocumentPlace(None, "Town", (), access=hoist), replace(NEXT_DOOR[0], occurrences=(), access=frozenset())
    index.put("test", [club(name, codes={"access": hoist}, places=places) for name in ("here", "elsewhere")])
    request = SearchRequest("club", near=HOME, access_gaps={("hoist",): frozenset({"elsewhere"})})

    typed = index.search(replace(request, preferences=(Preference("access", ("hoist",)),)))

    assert [(hit.id, hit.fits_all) for hit in typed.hits] == [("here", True), ("elsewhere", False)]
    assert result_ids(index, replace(request, filters={"access": ("hoist",)})) == ["here"]


@pytest.mark.painless
def test_a_run_without_sessions_matches_only_its_own_holiday(index):
    holidays = {"season": frozenset({"school_holidays"})}
    february = club("february", codes=holidays | {"period": frozenset({"2040-02-14"})})
    summer = club("summer", codes=holidays | {"period": frozenset({"2040-08-01"})})
    index.put("test", [february, summer, club("undated", codes=holidays)])
    half_term = Preference("season", ("school_holidays",), dates=((date(2040, 2, 11), date(2040, 2, 19)),))

    hits = index.search(SearchRequest(preferences=(half_term,))).hits

    assert {hit.id for hit in hits if hit.fits_all} == {"february", "undated"}


def test_a_session_gap_fails_a_filter_and_a_preference(index):
    saturday = Preference("day", ("saturday",))
    index.put("test", [club(name, codes={"day": frozenset(saturday.codes)}) for name in ("juniors", "teens")])
    juniors = frozenset({"juniors"})

    typed = index.search(SearchRequest("club", preferences=(saturday,), session_gaps={saturday: juniors}))

    assert [(hit.id, hit.lacks) for hit in typed.hits] == [("teens", ()), ("juniors", (saturday,))]
    assert result_ids(index, SearchRequest("club", without_session=juniors)) == ["teens"]


def test_a_hit_shows_the_session_that_matches(index):
    first, second = (datetime(2040, 1, day, 10, tzinfo=UTC) for day in (1, 2))
    juniors = DocumentSession(5, 8, occurrences={first: None}, point=NEXT_DOOR[0].point)
    card = {"when": "Mondays", "ages": "Ages 13 to 17", "cost": "£12"}
    teens = DocumentSession(13, 17, occurrences={second: None}, point=FAR_AWAY[0].point, card=card)
    index.put("test", [club(places=NEXT_DOOR + FAR_AWAY, occurrences=(first, second), sessions=(juniors, teens))])

    [hit] = index.search(SearchRequest(age=15)).hits

    assert (hit.next, hit.place, hit.card) == (second, "Nuneaton", card)


def test_a_place_to_go_has_that_type_as_well_as_its_own(index):
    index.put("test", [club("park", is_place_to_go=True), club("judo")])

    counts = {item.value: item.count for item in index.search(SearchRequest()).facets["kind"]}

    assert counts == {"activity": 2, "place": 1}
    assert result_ids(index, SearchRequest(filters={"kind": ("place",)})) == ["park"]
    assert result_ids(index, SearchRequest(preferences=(Preference("kind", ("place",), weak=True),)))[0] == "park"
