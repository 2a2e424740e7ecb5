"""Recognise "what's on" in its many forms. It excludes helplines and services, which are open but not "on"."""

import re

from search.documents import SCHEDULE_FACETS
from search.lib.analysis import stem, stop_words
from search.parser import vocabulary
from search.parser.recognisers.topic import MEANING
from search.parser.state import ParserState
from search.parser.tokens import Span
from search.query import Preference, any_of

HAPPENING = ("activity", "event")
_WHATS_ON = re.compile(r"\b(?:whats|what is|wats|wots)\b")
_ON = re.compile(r" on\b(?! (?:offer|a|an|his|her|my|the (?!\d|week))\b)")
# With a day or time and no subject, these ask for something to do.
_OPEN_QUESTION = re.compile(
    r"\b(?:(?:any|some) ?(?:thing|think|where)|owt|summat|much|things|stuff|w(?:ha|a|o)ts?|where|ideas?|suggestions?|plans|"
    r"planned|happening|bored|nothing|entertain\w*|occup(?:y|ied)|busy|outings?|(?:go|get) out(?: of the house)?)\b"
)
_ANYTHING_ON = re.compile(r"thing (?:going on|happening|on(?: for| near| in| around|$))\b")
_SOMEWHERE_TO_GO = re.compile(r"\b(?:some|any)where (?:\w+ ){1,3}to (?:go|take)\b")
RAIN = re.compile(
    r"\b(?:raining|(?<=its )pouring(?: down)?|(?:chucking|tipping) it down|rainy(?: days?)?|it rains|in the rain|(?:wet|bad) weather|(?<=on a )wet(?: day)?)\b"
)
_EXERCISE = re.compile(
    r"\b(?:(?:to|will) (?:tire|wear) (?:him|her|them|the kids) out|(?:burn|run) (?:off )?(?:\w+ ){0,2}energy|let off steam|"
    r"(?:climbing|bouncing off) the walls)\b"
)
SPORT = "sport"
INDOOR = "indoor"
OUTDOOR = "outdoor"
_OUTDOORS = ("outdoor", "forest", "playground", "farm", "allotment", "gardening", "cycling", "fun day")
_NOT_LEISURE = re.compile(r"\b(?:help|support|advice|services?|someone|somebody|open now)\b")
_FILLER = frozenset({"shall", "else", "round", "nearby", "locally", "interesting", "up", "open"})
_LINKING_WORDS = frozenset(
    {"a", "an", "and", "at", "for", "in", "my", "on", "or", "the", "with", "sen", "send", "disabled", "special", "needs",
     "child", "children", "kids", "son", "daughter", "boy", "girl", "family"}
)  # fmt: skip
# These give a time, but ask for something else: "playscheme", "open now".
_OTHER_SUBJECT = re.compile(r"scheme|\bhaf\b|\bnow\b", re.IGNORECASE)
OUTING_FILTERS = SCHEDULE_FACETS | {"age", "need", "near", "miles", "cost", "access"}


def read_weather(state: ParserState) -> None:
    """Rule out outdoor places on a wet day. As a search term, "rain" would find nothing else."""
    for _, span in state.stream.find(RAIN):
        state.stream.take(span)
        if state.is_wanted("words", "not-outdoors"):
            preference = Preference("words", words="outdoors", concepts=(any_of(_OUTDOORS),), refused=True)
            state.add("words", "not-outdoors", span, "Indoors", preference=preference)
            state.asides.append(INDOOR)


def read_exercise(state: ParserState) -> None:
    """Read "to tire him out" as sport. Its own words would find sleep advice, and "energy" help with bills."""
    for _, span in state.stream.find(_EXERCISE):
        if state.is_wanted(MEANING, SPORT):
            state.add(MEANING, SPORT, span, f"{state.stream.typed(span)} as “{SPORT}”")
            state.prefer("kind", state.known("kind", HAPPENING), span, name="Things to do")
            state.asides.append(SPORT)
            state.stream.take(span)


def read_whats_on(state: ParserState) -> None:
    """Add a filter for activities and events. This runs last, to see whether the query has another subject."""
    stream = state.stream
    # A date may have consumed the "on".
    spans = [span for _, span in stream.find(_WHATS_ON) if _ON.match(stream.after(span.end))]
    if not any(part.filter == "kind" for part in state.parts) and _SOMEWHERE_TO_GO.search(" ".join(stream.words)):
        spans.append(Span(0, len(stream.words)))
    if spans := spans or _take_open_question(state):
        state.prefer("kind", state.known("kind", HAPPENING), spans[0], name="Things to do")


def _take_open_question(state: ParserState) -> list[Span]:
    """Consume a question such as "anything happening on Sunday", and return the spans of its cues."""
    stream = state.stream
    facets = {part.filter for part in state.parts}
    # The question is the same after the user has removed its day.
    facets.update(SCHEDULE_FACETS.intersection(key.partition(":")[0] for key in state.knowledge.without))
    text = " ".join(stream.words)
    asks_when = not facets.isdisjoint(SCHEDULE_FACETS) or _ANYTHING_ON.search(text) or RAIN.search(text)
    if not asks_when or "kind" in facets or _NOT_LEISURE.search(text):
        return []
    spans = [span for _, span in stream.find(_OPEN_QUESTION)]
    if not spans and _is_only_a_time_off(state):
        spans = [Span(0, len(stream.words))]
    rest = [at for at in stream.left() if not any(span.first <= at < span.end for span in spans)]
    if not spans or not all(_is_filler(stream.words[at]) for at in rest):
        return []
    stream.take(Span(0, len(stream.words)))
    return spans


def _is_only_a_time_off(state: ParserState) -> bool:
    """Return whether the query gives a date or a holiday and little else: "half term autistic 7 year old"."""
    if any(state.stream.words[at] not in _LINKING_WORDS for at in state.stream.left()):
        return False
    if any(part.filter not in OUTING_FILTERS or _OTHER_SUBJECT.search(part.text) for part in state.parts):
        return False
    return any(part.preference.dates or part.value == "school_holidays" for part in state.parts if part.preference)


def _is_filler(word: str) -> bool:
    return word in _FILLER or word in stop_words() or stem(word) in vocabulary.generic_words()
