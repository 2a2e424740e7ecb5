"""The documents that the results page keeps from the ranking."""

from dataclasses import replace

import pytest

from search.documents import NO_SPACES, SearchDocument
from search.query import Intent, Preference, SearchRequest, any_of, literal_concepts


def a_document(title, **more):
    return SearchDocument(title, "service", "/", title, **more)


def a_request(query, **more):
    request = SearchRequest(query, literal_concepts(query), question=query, corrected_question=query, meant=query)
    return replace(request, **more)


def show(engine, request):
    return engine.search(replace(request, cutoff=engine.find_cutoff(request))).hits


def test_the_best_match_is_a_result_and_a_synonym_in_another_sense_is_not(embedded):
    counselling = a_document("Counselling", summary="Talk about sadness.", body="Help with grief.")
    embedded.put("test", [counselling, a_document("Football drills", other_names="passing")])

    hits = show(embedded, a_request("bereavement", concepts=(any_of(["bereavement", "grief", "passing"]),)))

    assert [hit.title for hit in hits if not hit.only_fills] == ["Counselling"]


def test_the_top_of_the_ranking_is_shown_whatever_its_type(embedded):
    embedded.put("test", [a_document("Grants and money", codes={"kind": frozenset({"guide"})})])

    hits = show(embedded, a_request("money", preferences=(Preference("kind", ("activity",)),)))

    assert [hit.title for hit in hits] == ["Grants and money"]


@pytest.mark.parametrize(
    ("state", "is_shown"), [({}, True), ({"closed": True}, False), ({"codes": {"focus": {NO_SPACES}}}, False)]
)
def test_a_closed_or_full_listing_does_not_pad_the_page(embedded, state, is_shown):
    clinics = [a_document(f"Sleep {name}", summary="Sleep at night.") for name in ("clinic", "advice", "workshop")]
    embedded.put(
        "test",
        [
            *clinics,
            a_document("Bedtime advice", summary="Sleep at night, for parents and carers.", body="Sleep.", **state),
        ],
    )

    hits = show(embedded, a_request("sleep", intent=Intent.ADVICE))

    assert ("Bedtime advice" in [hit.title for hit in hits]) is is_shown
