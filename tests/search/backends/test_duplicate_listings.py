"""Near-duplicate keys for listings."""

import pytest

from search.backends import duplicates
from search.documents import SearchDocument


def keys(title: str, organisation: str = "", *signs: str) -> set[int]:
    card = {"organisation": organisation} if organisation else {}
    document = SearchDocument(id="1", kind="activity", url="/", title=title, card=card, signs=frozenset(signs))
    return set(duplicates.keys(document))


@pytest.mark.parametrize(
    ("one", "other"),
    [
        (("Stay and play", "Hillfields Hub"), ("Stay and Play", "Hillfields Hub")),
        (("Saturday Sunbeams", "Sunbeams CIC"), ("Sunbeams Saturday Club", "Sunbeams")),
        (("Saturday Sunbeams", "Sunbeams CIC", "CV61AA"), ("The Saturday Sunbeams Group", "The city", "CV61AA")),
        (("Sunbeams", "", "1632960101"), ("Sunbeams Coventry", "", "1632960101", "CV61AA")),
        (("Waiting Well", "Spindle"), ("Spindle: Waiting Well", "Spindle")),
        (("Short breaks", "The city"), ("Short breaks service", "The city")),
        (("The youth club", "The city"), ("Youth club", "The city")),
    ],
)
def test_duplicates_match_despite_type_words_and_town(one, other):
    assert keys(*one) & keys(*other)


@pytest.mark.parametrize(
    ("one", "other"),
    [
        (("Saturday Sunbeams", "Sunbeams", "CV61AA"), ("Sunday Sunbeams", "Sunbeams", "CV61AA")),
        (("Sunbeams, 5 to 8", "Sunbeams", "CV61AA"), ("Sunbeams, 9 to 12", "Sunbeams", "CV61AA")),
        (("Sunbeams Foleshill", "Sunbeams"), ("Sunbeams Tile Hill", "Sunbeams")),
        (("Swimming club", "One Trust"), ("Swimming group", "One Trust")),
        (("Makaton course", "One Trust"), ("Makaton group", "One Trust")),
        (("Autism support group", "One Trust"), ("Autism support service", "One Trust")),
        (("Autism support group, 5 to 8", "One Trust"), ("Autism support service, 5 to 8", "One Trust")),
        (("Sunbeams autism support group", "Sunbeams"), ("Sunbeams autism support service", "Sunbeams")),
        (
            ("Sunbeams autism support group", "Sunbeams Trust", "1632960101"),
            ("Sunbeams autism support service", "Sunbeams Trust", "1632960101"),
        ),
    ],
)
def test_different_days_ages_places_and_types_are_distinct(one, other):
    assert not keys(*one) & keys(*other)


@pytest.mark.parametrize("name", ["Youth club", "Stay and play", "Under 5s group", "Tile Hill youth group"])
def test_generic_names_at_one_venue_are_distinct(name):
    assert not keys(name, "The Scouts", "CV61AA") & keys(name, "The library", "CV61AA")


def test_no_keys_without_organisation_or_match_key():
    assert keys("Saturday Sunbeams") == set()
