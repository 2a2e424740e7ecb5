"""Find a listing by its phone number, however the listing and the query write it."""

from search.lib import analysis
from search.query import STORY_WORDS, Concept, SearchRequest, Variant
from signpost.phones.recogniser import find_main_number, find_numbers


def find_phone_tokens(text: str) -> list[str]:
    """Return the index token of each full number: its digits, without the leading 0 or +44."""
    return [number.digits for number in find_numbers(text) if not number.is_short]


def read_phone_search(query: str) -> SearchRequest | None:
    """Return a request for the query's phone number alone, or None if it has none or gives one within a story."""
    number = find_main_number(query)
    if number is None or number.is_short:
        return None
    typed = query[number.start : number.end]
    other_words = analysis.query_terms(query.replace(typed, " "))
    if len(other_words) >= STORY_WORDS:
        return None
    # A guide or page has only the number as it is written.
    ways = (Variant(tuple(analysis.tokens(typed))), Variant((number.digits,)))
    return SearchRequest(words=typed, concepts=(Concept(ways),))
