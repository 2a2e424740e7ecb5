"""Decide whether a query asks for advice, something to attend or a school, from the cues in `intent_cues.csv`."""

import re
from collections.abc import Sequence
from functools import cache

from search.documents import HAPPENING, LEISURE_TOPIC, OUTING_KINDS, PLACE, PLACE_KINDS, SCHOOL
from search.lib.data_files import lines, rows
from search.parser import vocabulary
from search.parser.tokens import TokenStream
from search.query import Intent, Preference, Purpose, codes_of

# "He is 7, Saturday" states nothing but its filters.
_INTRODUCTIONS = frozenset({"i", "im", "am", "he", "hes", "she", "shes", "is", "has", "my", "son", "daughter"})


def decide_intent(stream: TokenStream, filters: Sequence[Preference], purpose: Purpose | None) -> Intent:
    """Return the intent of a query, given the `filters` that were consumed from `stream` by reading it as a request."""
    text = " ".join(stream.words)
    kinds = codes_of(filters, "kind")
    names_a_place = any(kind in PLACE_KINDS for kind in kinds)
    is_bookable = names_a_place or _has_cue("activity", text) or _has_cue("bookable", text)
    has_conditions = any(parsed_filter.is_about_attending or parsed_filter.is_access_need for parsed_filter in filters)

    if _has_cue("rights", text):
        return Intent.ADVICE
    if codes_of(filters, SCHOOL):
        return Intent.SCHOOL
    if is_outing(filters, purpose):
        return Intent.ATTEND
    # "Where to go for a diagnosis" has only the words of a search for things to do.
    if purpose == Purpose.HELP and _asks_for_things_to_do(filters) and not has_conditions:
        return Intent.ADVICE
    if _asks_how(stream) and not (names_a_place or has_conditions):
        return Intent.ADVICE
    if _describes_problem(stream, is_bookable=is_bookable, has_conditions=has_conditions):
        return Intent.ADVICE
    if kinds == ["setting"]:
        return Intent.SCHOOL
    if is_bookable or has_conditions:
        return Intent.ATTEND
    return Intent.UNKNOWN


def is_outing(filters: Sequence[Preference], purpose: Purpose | None) -> bool:
    """Return whether the query is a wish for a day out, and names no other type of listing."""
    return purpose == Purpose.OUTING and set(codes_of(filters, "kind")) <= set(OUTING_KINDS)


def names_activity(text: str) -> bool:
    return _has_cue("activity", text)


def is_education_dispute(query: str) -> bool:
    """Return whether a request for advice questions what a school or the council has done."""
    text = " ".join(TokenStream(query).words)
    return _has_cue("education", text) and any(_has_cue(name, text) for name in ("rights", "dispute", "barred"))


def asks_for_leisure(stream: TokenStream, filters: Sequence[Preference]) -> bool:
    """Return whether the query asks for things to do, on no other topic and not for parents."""
    if not _asks_for_things_to_do(filters) or set(codes_of(filters, "topic")) - {LEISURE_TOPIC}:
        return False
    return not _has_cue("learning", " ".join(stream.words))


def _asks_for_things_to_do(filters: Sequence[Preference]) -> bool:
    return set(codes_of(filters, "kind")) - {PLACE} == set(HAPPENING)


def is_bookable_name(words: str) -> bool:
    """Return whether the words are just the name of an activity or of something to book: "judo", "barber"."""
    return any(_compile_cue(name).fullmatch(words) for name in ("activity", "bookable"))


def _asks_how(stream: TokenStream) -> bool:
    """Return whether the query has a phrase such as "how do I", even in its consumed words."""
    return any(vocabulary.how_to().find(TokenStream(stream.text)))


def _describes_problem(stream: TokenStream, *, is_bookable: bool, has_conditions: bool) -> bool:
    text = " ".join(stream.words)
    # Words that are already filters, such as "no diagnosis" and "cant do stairs", tell no story.
    words = [stream.words[at] for at in stream.left()]
    rest = " ".join(words)
    # "I need a break" wishes for nothing that can be attended.
    is_wished = (is_bookable or has_conditions) and _has_cue("wish", text)
    is_statement = _has_cue("statement", rest) and not _INTRODUCTIONS.issuperset(words)

    if _has_cue("request", text):
        return False
    if _has_cue("dispute", text) or _has_cue("barred", text):
        return not _has_cue("search", text)
    if _has_cue("availability", text):
        return False
    if _has_cue("problem", rest) or _has_cue("difficulty", text):
        # "He was banned from football on Saturday", but not "behaviour workshop on Saturday".
        return not is_bookable or (is_statement and not is_wished)
    return is_statement and not (is_bookable or is_wished or _has_cue("search", text))


def _has_cue(name: str, text: str) -> bool:
    return bool(_compile_cue(name).search(text))


@cache
def _compile_cue(name: str) -> re.Pattern[str]:
    patterns = [row["pattern"] for row in rows("intent_cues.csv") if row["cue"] == name]
    if name == "activity":
        for line in lines("leisure_activities.txt"):
            patterns += [activity.strip() for activity in line.split(",")]
    return re.compile(rf"\b(?:{'|'.join(patterns)})\b")
