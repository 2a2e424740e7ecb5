"""Parsed filters are soft: full matches rank first and are counted, and partial matches report what they lack."""

from dataclasses import replace
from datetime import UTC, date, datetime, timedelta

import pytest
from hypothesis import given
from hypothesis import strategies as st

from search.documents import ALL_NEEDS, DAY_PARTS, FACETS, DocumentPlace, Point, SearchDocument
from search.query import BACKFILL_THRESHOLD, PAGE_SIZE, Near, Preference, SearchRequest, literal_concepts
from tests.search.support import brute_force

pytestmark = pytest.mark.everyday

CODES = {
    "need": ["autism", "adhd"],
    "day": ["monday", "saturday"],
    "time": ["morning", "evening"],
    "hour": ["09:00", "18:00"],
    "slot": ["monday-morning", "saturday-evening"],
    "cost": ["free"],
    "season": ["term_time", "school_holidays"],
}
TOLD = ["hoist", "lift"]
TITLES = ["Swimming", "Saturday swimming", "Autism club", "Free play", ""]
TODAY = date(2040, 1, 1)
MOMENTS = [
    datetime(2040, 1, 7, 10, tzinfo=UTC),
    datetime(2040, 1, 9, 23, 30, tzinfo=UTC),
    datetime(2040, 6, 1, 9, tzinfo=UTC),
    datetime(2040, 8, 1, 9, tzinfo=UTC),
]
HOME = Near(Point(52.4, -1.5), "home")
PLACES = [Point(52.41, -1.5), Point(52.5, -1.5)]  # Under one mile from HOME, and about seven.
ages = st.none() | st.integers(0, 25).map(float)


@st.composite
def documents(draw):
    return [
        SearchDocument(
            id=f"id-{number:02}",
            kind="activity",
            url=f"/{number}/",
            title=title,
            codes={
                facet: frozenset(draw(st.lists(st.sampled_from(codes), max_size=2))) for facet, codes in CODES.items()
            },
            told={"access": frozenset(draw(st.lists(st.sampled_from(TOLD), max_size=2)))},
            minimum_age=draw(ages),
            maximum_age=draw(ages),
            closed=draw(st.booleans()),
            places=tuple(DocumentPlace(place) for place in draw(st.lists(st.sampled_from(PLACES), max_size=2))),
            occurrences=tuple(draw(st.lists(st.sampled_from(MOMENTS), max_size=2, unique=True))),
            ends={start: start + timedelta(hours=draw(st.sampled_from([2, 9]))) for start in MOMENTS[:2]},
        )
        for number, title in enumerate(draw(st.lists(st.sampled_from(TITLES), max_size=40)))
    ]


def of_a_facet(facet):
    codes = st.lists(st.sampled_from([*CODES[facet], "unknown"]), min_size=1, max_size=2, unique=True).map(tuple)
    return st.builds(Preference, st.just(facet), codes, words=st.sampled_from(["", "autism"]), weak=st.booleans())


preferences = st.one_of(
    *map(of_a_facet, CODES),
    st.builds(Preference, st.just("access"), st.lists(st.sampled_from(TOLD), min_size=1, max_size=1).map(tuple)),
    st.builds(Preference, st.just("day"), st.just(("saturday",)), refused=st.just(True)),
    st.just(Preference("time", ("morning",), on_days=("monday",))),
    st.just(Preference("miles", within=3.0)),
    st.just(Preference("words", words="swimming", concepts=literal_concepts("swimming"), refused=True)),
    st.builds(
        Preference,
        st.just("day"),
        st.just(("saturday",)),
        dates=st.sampled_from([(date(2040, 1, 7), date(2040, 1, 8)), (date(2040, 7, 1), date(2040, 7, 31))]).map(
            lambda span: (span,)
        ),
    ),
    st.sampled_from(list(DAY_PARTS)).map(
        lambda part: Preference(
            "time", (part,), dates=((date(2040, 1, 7), date(2040, 1, 10)),), hours=(DAY_PARTS[part],)
        )
    ),
    st.builds(
        lambda low, more: Preference("age", ages=(float(low), float(low + more))), st.integers(0, 20), st.integers(0, 5)
    ),
)
requests = st.builds(
    SearchRequest,
    words=st.sampled_from(["", "swimming", "autism saturday"]),
    near=st.sampled_from([None, HOME]),
    preferences=st.lists(preferences, max_size=3, unique=True).map(tuple),
    demands=st.lists(preferences.filter(lambda each: not each.weak), max_size=1).map(tuple),
    filters=st.fixed_dictionaries({}, optional={"need": st.just(("autism",))}),
    sort=st.sampled_from(["best", "az"]),
)


def test_totals_facets_and_unmatched_filters_equal_brute_force(engine_factory, settings):
    settings.TODAY = TODAY

    @engine_factory.examples(120)
    @given(held=documents(), asked=st.lists(requests, min_size=1, max_size=4))
    def check(held, asked):
        engine = engine_factory()
        engine.put("test", held)

        for request in asked:
            result = engine.search(request)
            _equals_brute_force(result, held, request)
            assert engine.totals([request]) == [result.total]
            _assert_pages_have_no_repeats(result, engine, request)

    check()


def _equals_brute_force(answer, held, request):
    needed = [preference for preference in request.preferences if not preference.weak]
    by_id = {document.id: document for document in held}
    chosen = _counted(held, request)
    expected = {document.id for document in chosen}

    assert answer.total == len(expected)
    for facet in FACETS:
        counts = {item.value: item.count for item in answer.facets.get(facet, ())}
        if facet not in request.filters and facet != "kind":
            left = tuple(item for item in request.preferences if item.filter != facet or item.words)
            among = _counted(held, replace(request, preferences=left))
            every = [code for document in among for code in document.codes.get(facet, ())]
            assert counts == {code: every.count(code) for code in set(every)}
    shown = [hit.id for hit in answer.hits]
    assert len(shown) == len(set(shown))
    full = [document for document in chosen if brute_force.has_all_words(document, request)]
    enough = full if request.sort == "best" else chosen
    assert expected.issuperset(shown) or len(enough) < BACKFILL_THRESHOLD
    if len(expected) < BACKFILL_THRESHOLD:
        assert expected.issubset(shown)
    for hit in answer.hits:
        document = by_id[hit.id]
        assert brute_force.fits(document, request)
        assert set(hit.lacks) == {
            item for item in needed if not brute_force.matches_preference(document, item, request)
        }
        assert set(hit.fits) == {
            item for item in request.preferences if brute_force.matches_preference(document, item, request)
        }
    _assert_full_matches_first(answer.hits, by_id, request)


def _counted(held, request):
    needed = [preference for preference in request.preferences if not preference.weak]
    whole = {
        document.id
        for document in held
        if all(brute_force.matches_preference(document, item, request) for item in needed)
    }
    return [document for document in brute_force.results(held, request) if document.id in whole]


def _assert_pages_have_no_repeats(first, engine, request):
    pages = [engine.search(replace(request, page=page)) for page in range(1, first.pages + 1)]
    shown = [hit.id for page in pages for hit in page.hits]

    assert len(shown) == len(set(shown))
    assert sum(not hit.lacks for page in pages for hit in page.hits) >= first.total
    assert all(len(page.hits) <= PAGE_SIZE for page in pages)


def _assert_full_matches_first(hits, by_id, request):
    whole = [not hit.lacks and hit.matched_all_words for hit in hits]

    assert whole == sorted(whole, reverse=True)


SATURDAY = Preference("day", ("saturday",))


@pytest.fixture
def two(index):
    def document(name, day, **more):
        return SearchDocument(
            id=name, kind="activity", url="/", title="Swimming", codes={"day": frozenset(day)}, **more
        )

    index.put("test", [document("monday", {"monday"}), document("unsaid", set())])
    return index


def test_partial_matches_report_unmatched_filter(two):
    result = two.search(SearchRequest("swimming", preferences=(SATURDAY,)))

    assert result.total == 0
    assert [(hit.id, hit.lacks) for hit in result.hits] == [("unsaid", (SATURDAY,)), ("monday", (SATURDAY,))]


def test_a_parameter_stays_hard(two):
    result = two.search(SearchRequest("swimming", filters={"day": ("monday",)}, preferences=(SATURDAY,)))

    assert [hit.id for hit in result.hits] == ["monday"]


def test_soft_filter_match_backfills_without_the_words(two):
    result = two.search(SearchRequest("unicorns", preferences=(Preference("day", ("monday",)),)))

    assert (result.total, [hit.id for hit in result.hits]) == (0, ["monday"])


def test_negated_day_excludes_listing_only_on_that_day(two):
    result = two.search(SearchRequest("swimming", preferences=(Preference("day", ("monday",), refused=True),)))

    assert [hit.id for hit in result.hits if not hit.lacks] == ["unsaid"]


def test_negated_term_ranks_last(index):
    for name, title in (("pool", "Swimming club"), ("gym", "Gym club")):
        index.put("test", [SearchDocument(id=name, kind="activity", url="/", title=title)])

    refused = Preference("words", words="swimming", concepts=literal_concepts("swimming"), refused=True)
    result = index.search(SearchRequest("club", preferences=(refused,)))

    assert [(hit.id, hit.lacks) for hit in result.hits] == [("gym", ()), ("pool", (refused,))]


def test_other_access_codes_are_not_a_mismatch(index):
    def document(name, access):
        return SearchDocument(id=name, kind="activity", url="/", title=f"Swimming {name}", codes={"access": access})

    index.put("test", [document("a", frozenset({"step_free"})), document("b", frozenset())])

    result = index.search(SearchRequest("swimming", preferences=(Preference("access", ("hoist",)),)))

    assert [hit.id for hit in result.hits] == ["a", "b"]


def test_other_needs_are_not_a_mismatch(index):
    def document(name, need):
        return SearchDocument(id=name, kind="activity", url="/", title=f"Swimming {name}", codes={"need": need})

    index.put("test", [document("a", frozenset({"autism"})), document("b", frozenset())])

    result = index.search(SearchRequest("swimming", preferences=(Preference("need", ("epilepsy",)),)))

    assert [hit.id for hit in result.hits] == ["a", "b"]


def test_service_kind_counts_as_unknown(index):
    for kind in ("helpline", "service"):
        index.put(
            "test", [SearchDocument(id=kind, kind=kind, url="/", title="Swimming", codes={"kind": frozenset({kind})})]
        )

    result = index.search(SearchRequest("swimming", preferences=(Preference("kind", ("activity",)),)))

    assert [hit.id for hit in result.hits] == ["service", "helpline"]


def test_inferred_codes_rank_lower_and_fail_hard_filters(index):
    club = SearchDocument(id="set", kind="activity", url="/", title="Swimming", codes={"need": frozenset({"autism"})})
    tells = replace(club, id="a-told", codes={}, told={"need": frozenset({"autism"})})
    index.put("test", [club, tells, replace(club, id="b-silent", codes={})])
    autism = Preference("need", ("autism",))

    result = index.search(SearchRequest("swimming", preferences=(autism,)))

    assert [(hit.id, hit.lacks) for hit in result.hits] == [("set", ()), ("a-told", ()), ("b-silent", (autism,))]
    assert index.search(SearchRequest("swimming", filters={"need": ("autism",)})).total == 1


def test_a_guide_needs_no_day(engine_factory):
    engine, sunday = engine_factory(), Preference("day", ("sunday",))
    engine.put("test", [SearchDocument(kind, kind, "/", "Swimming") for kind in ("guide", "activity")])

    hits = engine.search(SearchRequest("swimming", preferences=(sunday,))).hits

    assert {hit.id: (hit.only_fills, hit.fits, hit.lacks) for hit in hits} == {
        "guide": (False, (), ()),
        "activity": (True, (), (sunday,)),
    }
    assert engine.totals([SearchRequest(preferences=(sunday,))]) == [0]


def test_a_service_for_all_needs_matches_after_the_specialists(engine_factory):
    engine, adhd = engine_factory(), Preference("need", ("adhd",))
    engine.put(
        "test",
        [
            SearchDocument("general", "activity", "/", "Chess", codes={"focus": frozenset({ALL_NEEDS})}),
            SearchDocument("specialist", "activity", "/", "Games", body="Chess", codes={"need": frozenset({"adhd"})}),
            SearchDocument("other", "activity", "/", "Chess club", codes={"need": frozenset({"vision"})}),
        ],
    )

    result = engine.search(SearchRequest("chess", preferences=(adhd,)))

    assert ([hit.id for hit in result.hits if hit.fits_all], result.total) == (["specialist", "general"], 2)
    assert engine.totals([SearchRequest(preferences=(adhd,))]) == [1]
