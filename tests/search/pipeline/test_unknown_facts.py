"""A listing that does not state a fact is told apart from one that contradicts it."""

import pytest

from search.backends import engine
from search.pipeline.unknown_facts import mark_unknown_facts
from search.query import Hit, Preference, SearchResult


@pytest.mark.parametrize(
    ("facet", "wanted", "stated", "price", "is_unknown"),
    [
        ("day", "saturday", {}, "", True),
        ("day", "saturday", {"day": "monday"}, "", False),
        ("access", "hoist", {"access": "step-free"}, "", True),
        ("access", "hoist", {"access_no": "hoist"}, "", False),
        ("need", "adhd", {"need": "autism"}, "", True),
        ("carer", "not_needed", {"carer": "free"}, "", True),
        ("carer", "not_needed", {"carer": "must_stay"}, "", False),
        ("cost", "free", {}, "Ask us", True),
        ("cost", "free", {}, "£25", False),
        ("cost", "carer_free", {"cost": "under_5"}, "£3", True),
    ],
)
def test_only_a_missing_fact_is_unknown(db, source, facet, wanted, stated, price, is_unknown):
    source.put("club", "Club", kind="activity", codes={name: frozenset({code}) for name, code in stated.items()})
    engine().put("memory", source.values())
    hit = Hit("club", "activity", "Club", "/", "", "place", lacks=(Preference(facet, (wanted,)),), card={"cost": price})

    [marked] = mark_unknown_facts(SearchResult(0, 1, 1, (hit,))).hits

    assert bool(marked.unknown) == is_unknown
