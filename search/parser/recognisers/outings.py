"""Recognise a request for an outing: "free days out", "somewhere calm to take the kids".

Most of its words describe the family, and as search terms they would find a group for grandparents or the guide to
exclusions. Only a word for something to see or do stays required.
"""

import re
from functools import cache

from search.lib.analysis import stem, stop_words
from search.lib.data_files import lines, rows
from search.parser import vocabulary
from search.parser.recognisers.whats_on import HAPPENING, INDOOR, OUTING_FILTERS, RAIN, SPORT
from search.parser.state import ParserState
from search.parser.tokens import Span, TokenStream
from search.parser.types import NEGATION_PREFIX, Part

# A guide or a service answers these, even about a day out.
_WANTS_HELP = re.compile(r"\b(?:help (?:with|paying|to pay)|advice|afford|discounts?|grants?|funding)\b")

_DAY_OUT = r"(?:day|morning|afternoon|trip)s? out(?! of)|(?:day|family) trips?"
_OUT_FOR_THE_DAY = r"out for (?:the|an?) (?:day|morning|afternoon)"
_PLACE_TO_VISIT = r"(?:places?|(?:some|any)?where|things) (?:\w+ ){0,3}(?:to|we can|can we) visit"
# These mean an outing, however the family describes itself.
_OUTING = re.compile(rf"\b(?:{_DAY_OUT}|outings?|excursions?|attractions?|{_OUT_FOR_THE_DAY}|{_PLACE_TO_VISIT})\b")


_PLACE_TO_GO = r"(?:places?|(?:some|any)?where) (?:\w+ ){0,4}(?:go|take|bring)"
_TAKE_OUT = r"(?:take|taking) (?:\w+ ){1,2}out"
_GO_OUT = r"(?:go|going|eat|eating) out|out (?:of the house|and about)"
# These ask where to go, which may also be for a haircut or a diagnosis.
_WHERE_TO_GO = re.compile(rf"\b(?:{_PLACE_TO_GO}|{_TAKE_OUT}|{_GO_OUT})\b")

_ANY_PLACE = re.compile(
    r"\b(?:(?:some|any) ?where|(?<!changing )places?|venues?|spots?|picnics?|(?<!he )(?<!only )walks)\b"
)
# These are an outing if the family goes together. Otherwise they may as well be a club.
_THINGS_TO_DO = re.compile(
    r"\b(?:(?:\w*things?|stuff) (?:\w+ ){0,4}do|what (?:can|could|shall) we (?:all )?do(?! about)|activities|ideas?|(?:weekend|holiday) plans|bored)\b"
)
_TOGETHER = re.compile(
    r"\b(?:family|families|together|we|us|(?:in|out)doors?|(?:with|the) (?:\w+ ){0,2}(?:kids|children|boys|girls|twins|siblings))\b"
)

_ASKS_FOR_HELP = r"help|support|advice|services?|someone|somebody"
_SOMEWHERE_SAFE = r"safe(?!.* (?:run|play|walk|explore))"
_CANNOT_GO = r"(?:cant|cannot|wont|never|doesnt|dont|not|hates?) (?:\w+ ){0,2}(?:go|going|take|get|leave|find)"
# A family that needs help, cannot go out, or needs somewhere safe or after school is not planning an outing.
_WANTS_SOMETHING_ELSE = re.compile(rf"\b(?:{_ASKS_FOR_HELP}|i go|after school|{_SOMEWHERE_SAFE}|{_CANNOT_GO})\b")

# What follows describes the child or the place: "where can I take my son who screams".
_DESCRIPTION = re.compile(r" (?:who|whos|where|that|thats|because|as|without)\b")
# With nothing else to choose by, these come before a library or a room for hire.
_USUAL_OUTINGS = ["day out", "museum", "country park", "farm", "zoo"]
_FAMILY_FILTERS = frozenset({"kind", "cost", "access", "near", "miles"})
_OTHER_FILTERS = frozenset({"words", "meaning", "language", "diagnosis"})
# These are in the list of activities, but alone they name something else.
_NOT_SUBJECTS = frozenset({"school", "team", "overnight", "residential", "class", "classes", "group", "groups"})


def read_outing(state: ParserState) -> None:
    """Set `wants_outing`, and consume every word but the subject. This runs last, to see which words are left."""
    stream = state.stream
    if state.knowledge.is_emergency or f"kind:{HAPPENING[0]}" in state.knowledge.without:
        return
    cue = _find_cue(state)
    if cue is None:
        return
    state.wants_outing = True
    if not any(part.filter == "kind" for part in state.parts):
        state.prefer("kind", state.known("kind", HAPPENING), cue, name="Things to do")
    cue_words = stream.words[cue.first : cue.end]
    state.hints = [word for word in state.hints if word not in cue_words]

    features = [word for at in stream.left() for word in _load_features().get(stem(stream.words[at]), ())]
    has_alternatives = "or" in stream.words
    for at in _list_content(state):
        word = stream.words[at]
        if _is_subject(word) and not has_alternatives:
            continue
        if stem(word) not in _load_stems("background", "companion") and word not in cue_words:
            features.append(word)
        stream.take(Span(at, at + 1))
    is_open_choice = not (features or _list_content(state) or INDOOR in state.asides or SPORT in state.asides)
    state.asides += _USUAL_OUTINGS if is_open_choice else features


def _find_cue(state: ParserState) -> Span | None:
    """Return the words that ask for an outing, or None if the query may want something else."""
    if not all(_suits_an_outing(part, state) for part in state.parts):
        return None
    text = " ".join(state.stream.words)
    if _WANTS_HELP.search(text):
        return None
    if match := _OUTING.search(text):
        return _get_span(text, match)
    if _WANTS_SOMETHING_ELSE.search(text):
        return None

    end = len(state.stream.words)
    match = _WHERE_TO_GO.search(text)
    if match and (description := _DESCRIPTION.search(text, match.end())):
        end = text.count(" ", 0, description.start()) + 1
    match = match or _ANY_PLACE.search(text) or RAIN.search(text)
    if not match and _is_for_everyone(state, text):
        match = _THINGS_TO_DO.search(text)
    if not match:
        return None
    is_outing = all(_is_about_outings(state.stream, at) for at in _list_content(state) if at < end)
    return _get_span(text, match) if is_outing else None


def _is_for_everyone(state: ParserState, text: str) -> bool:
    """Return whether things to do are for the family together. For one child or one day, a session may suit better."""
    has_several_ages = sum(part.filter == "age" for part in state.parts) > 1
    if has_several_ages or _TOGETHER.search(text) or INDOOR in state.asides:
        return True
    return "activities" not in text and all(part.filter in _FAMILY_FILTERS for part in state.parts)


def _suits_an_outing(part: Part, state: ParserState) -> bool:
    """Return False for a filter that only a club or a service could match."""
    if part.filter == "kind":
        return (part.value, *part.also) == state.known("kind", HAPPENING) or part.value.startswith(NEGATION_PREFIX)
    return part.filter in OUTING_FILTERS or part.filter in _OTHER_FILTERS


def _get_span(text: str, match: re.Match[str]) -> Span:
    return Span(text.count(" ", 0, match.start()), text.count(" ", 0, match.end()) + 1)


def _list_content(state: ParserState) -> list[int]:
    """Return the positions of the unconsumed words that could be search terms."""
    words = state.stream.words
    content = (at for at in state.stream.left() if words[at] not in stop_words() and not words[at].isdecimal())
    return [at for at in content if stem(words[at]) not in vocabulary.generic_words()]


def _is_subject(word: str) -> bool:
    return stem(word) in _load_subjects() and stem(word) not in _load_stems("feature")


def _is_about_outings(stream: TokenStream, at: int) -> bool:
    word = stem(stream.words[at])
    if word in _load_stems("companion"):
        return not stream.before(at).endswith("for ")  # "Somewhere for dads" is a group.
    return word in _load_subjects() or word in _load_stems("feature", "background")


@cache
def _load_subjects() -> frozenset[str]:
    activities = (word for line in lines("leisure_activities.txt") for word in line.replace(",", " ").split())
    return _load_stems("sight").union(stem(word) for word in activities if word not in _NOT_SUBJECTS)


@cache
def _load_stems(*roles: str) -> frozenset[str]:
    return frozenset(
        stem(word) for row in rows("outing_words.csv") if row["role"] in roles for word in row["words"].split()
    )


@cache
def _load_features() -> dict[str, list[str]]:
    """Map each word's stem to the words that listings use for it."""
    return {stem(word): row["also_finds"].split() for row in rows("outing_words.csv") for word in row["words"].split()}
