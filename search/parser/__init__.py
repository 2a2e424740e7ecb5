"""Parse a query into search terms and filters. The parser is pure: all its context is passed in.

Recognisers run in order and consume the words they match, so the most specific run first: places, fixed phrases,
prices, ages, days, then taxonomy names. The remaining words, minus filler, are the search terms.
A query is first read as a request. If that shows it to want advice, it is read again with fewer filters.
A wish for a day out needs no fixed phrase, because the context's classifier recognises it.
"""

import re
from collections.abc import Iterator
from dataclasses import dataclass, replace

from search.documents import ADVICE_KINDS, HAPPENING, LEISURE_TOPIC, OUTING_KINDS, PLACE
from search.lib.analysis import common_stems, stem
from search.parser import vocabulary
from search.parser.dates import calendar_dates
from search.parser.dates.times import clock_times
from search.parser.intent import asks_for_leisure, decide_intent, is_outing, names_activity
from search.parser.recognisers import keywords, location, time, topic
from search.parser.recognisers.age import find_ages, find_birth_dates, find_invalid_ages
from search.parser.recognisers.cost import find_costs
from search.parser.recognisers.governance import find_plan_subject
from search.parser.recognisers.schools import read_schools
from search.parser.recognisers.topic import MEANING
from search.parser.state import BUILT_IN_NAMES, ParserState
from search.parser.tokens import Span, TokenStream
from search.parser.types import NEGATION_PREFIX, Note, ParserContext, Part, PlaceMention
from search.query import Intent, Near, Preference, codes_of

__all__ = [
    "BUILT_IN_NAMES",
    "MEANING",
    "NEGATION_PREFIX",
    "Note",
    "ParsedQuery",
    "ParserContext",
    "Part",
    "PlaceMention",
    "parse_query",
]

COST_NAMES = {"free": "Free", "under_5": "Under £5", "under_10": "Under £10", "carer_free": "A carer comes free"}
# A thesaurus phrase of this many words takes priority over a parser phrase inside it.
LONG_PHRASE_WORDS = 4
_STAFF_RATIO = re.compile(r"\b(?:one|two|1|2) to (?:one|1)\b")
# Facets whose values are alternatives: "Saturdays or Sundays" and "Saturdays and Sundays" mean the same.
ALTERNATIVES = frozenset({"day", "time", "kind", "language", "referral", "delivery", "season"})


@dataclass(frozen=True, slots=True)
class ParsedQuery:
    """A parsed query.

    - `words`: the remaining search terms.
    - `hints`: optional words that only add to the score.
    - `asides`: the names of parsed filters, which add to the score with their synonyms.
    - `preferences`: the soft filters of the `parts`, plus weak ones that only affect the order.
    - `notes`: messages about input that could not be used.
    - `unexplained`: the number of unparsed words, with stop words counting half, because "tell them what its really
      like" still has a meaning.
    """

    words: str = ""
    unexplained: float = 0
    hints: str = ""
    asides: tuple[str, ...] = ()
    parts: tuple[Part, ...] = ()
    preferences: tuple[Preference, ...] = ()
    near: Near | None = None
    asks_where: bool = False
    notes: tuple[Note, ...] = ()
    intent: Intent = Intent.UNKNOWN
    wants_leisure: bool = False


def parse_query(text: str, knowledge: ParserContext) -> ParsedQuery:
    """Parse `text` using `knowledge`. Never raises, whatever the text."""
    # Removing a filter does not change what the query asks for.
    state = _read(text, replace(knowledge, without=()), wants_advice=False)
    filters = [part.preference for part in state.parts if part.preference]
    # "What is the council doing about special schools" asks neither for a school nor for advice on choosing one.
    is_about_plans = bool(find_plan_subject(text))
    purpose = knowledge.purpose_of(text)
    intent = Intent.UNKNOWN if is_about_plans else decide_intent(state.stream, filters, purpose)
    wants_outing = intent == Intent.ATTEND and is_outing(filters, purpose)
    wants_leisure = wants_outing or (intent == Intent.ATTEND and asks_for_leisure(state.stream, filters))
    describes_problem = intent == Intent.ADVICE or is_about_plans
    if describes_problem or knowledge.without:
        state = _read(text, knowledge, wants_advice=describes_problem)
    if wants_outing:
        _prefer_places(state)
    stream = state.stream
    words = keywords.extract_keywords(state)
    parts = time.with_hours(_merge_alternatives(state.parts), state)
    preferences = list(dict.fromkeys(part.preference for part in parts if part.preference))
    if PLACE in codes_of(preferences, "kind"):
        optional = [word for word in words if _describes_family(word, wants_outing=wants_outing)]
        state.hints += optional
        words = [word for word in words if word not in optional]
    explained = {at for part in parts for at in range(part.span.first, part.span.end)}
    return ParsedQuery(
        words=" ".join(words),
        unexplained=(len(words) + max(len(words), len(stream.words) - len(explained))) / 2,
        hints=" ".join(dict.fromkeys(state.hints)),
        asides=tuple(dict.fromkeys(state.asides)),
        parts=tuple(sorted(parts, key=lambda part: (part.span.first, part.span.end))),
        preferences=(*preferences, *_prefer_kinds(intent, preferences), *time.weak_preferences(preferences, stream)),
        near=next((part.near for part in parts if part.near), None),
        asks_where=state.asks_where and not location.has_location(state),
        notes=tuple(state.notes),
        intent=intent,
        wants_leisure=wants_leisure,
    )


def _read(text: str, knowledge: ParserContext, *, wants_advice: bool) -> ParserState:
    state = ParserState(TokenStream(text), knowledge, wants_advice)
    with state.stream.hiding(vocabulary.false_friends()):
        _recognise(state)
    return state


def _recognise(state: ParserState) -> None:
    location.read_places(state)
    phrases = state.thesaurus_phrases()
    state.long_phrases = [span for span in phrases if span.end - span.first >= LONG_PHRASE_WORDS]
    topic.read_phrases(state, before_names=True)
    _read_costs(state)
    time.note_waiting(state)
    for span in clock_times(state.stream):
        state.stream.take(span)
    _read_ages(state)
    time.read_days(state)
    topic.read_abbreviations(state)
    topic.read_negations(state)
    topic.read_names(state)
    topic.read_phrases(state, before_names=False)
    location.note_unknown_place(state)
    _keep_names(state, phrases)
    if not state.wants_advice:
        time.read_whats_on(state)
        read_schools(state)


def _prefer_places(state: ParserState) -> None:
    """Read the whole query as a request for places to go, instead of any phrase in it such as "things to do"."""
    state.parts = [part for part in state.parts if part.filter != "kind" or part.value.startswith(NEGATION_PREFIX)]
    whole_query = Span(0, len(state.stream.words))
    state.prefer("kind", state.known("kind", OUTING_KINDS), whole_query)


def _describes_family(word: str, *, wants_outing: bool) -> bool:
    """Return whether a word of "a day out, he gets tired" is about who is going, and not where."""
    is_everyday = stem(word) in common_stems()
    return is_everyday or (wants_outing and not names_activity(word))


def _prefer_kinds(intent: Intent, preferences: list[Preference]) -> Iterator[Preference]:
    """Yield the preferences that only affect the order: guides for a problem, and things to do for a request."""
    kinds = codes_of(preferences, "kind")
    if intent == Intent.ADVICE:
        yield Preference("kind", ADVICE_KINDS, weak=True)
    elif PLACE in kinds:
        yield Preference("kind", (PLACE,), weak=True)
    elif set(kinds) == set(HAPPENING):
        yield Preference("topic", (LEISURE_TOPIC,), weak=True)
    elif intent == Intent.ATTEND and not kinds:
        yield Preference("kind", HAPPENING, weak=True)


def _keep_names(state: ParserState, phrases: list[Span]) -> None:
    """Keep a thing's name as a search term, although its words are filters too: "youth club", "wheelchair football"."""
    stream = state.stream
    refused_ends = {part.span.end for part in state.parts if part.preference and part.preference.refused}
    for phrase in phrases:
        last = phrase.end - 1
        is_a_thing = stream.is_free(Span(last, phrase.end)) or stem(stream.words[last]) in vocabulary.form_words()
        if is_a_thing and phrase.end not in refused_ends:
            stream.release(phrase)


def _read_costs(state: ParserState) -> None:
    for cost in find_costs(state.stream):
        typed = state.stream.typed(cost.span)
        # "School say there is no money" does not ask for anything free.
        if state.wants_advice and typed.lower() == "no money":
            state.count(cost.span)
            continue
        if not cost.code:
            state.notes.append(Note("cost", f"We can only look for prices up to £10, so we left out “{typed}”."))
            continue
        words = "free" if cost.code == "free" else ""
        state.prefer("cost", (cost.code,), cost.span, words=words, name=COST_NAMES[cost.code])


def _read_ages(state: ParserState) -> None:
    stream = state.stream
    mentions = list(find_birth_dates(stream, state.knowledge.today))
    with stream.hiding(calendar_dates.NUMERIC_DATE), stream.hiding(_STAFF_RATIO):
        state.notes += [Note("age", f"We could not use the age “{typed}”.") for typed, _ in find_invalid_ages(stream)]
        mentions += find_ages(stream)
    for age in mentions:
        if age.counted:
            state.count(age.span)
        if state.is_wanted("age", age.value):
            preference = Preference("age", ages=(age.lowest, age.highest))
            state.add("age", age.value, age.span, age.name, preference=preference)


def _merge_alternatives(parts: list[Part]) -> list[Part]:
    """Give parts that are alternatives, or negations in the same facet, one shared preference."""
    joined: dict[tuple[str, bool], Preference] = {}

    def key(preference: Preference | None) -> tuple[str, bool] | None:
        is_mergeable = (
            preference and not preference.concepts and (preference.refused or preference.filter in ALTERNATIVES)
        )
        return (preference.filter, preference.refused) if preference and is_mergeable else None

    for part in parts:
        current = part.preference
        if current and (name := key(current)):
            before = joined.get(name, current)
            joined[name] = replace(
                before,
                codes=tuple(dict.fromkeys((*before.codes, *current.codes))),
                words=before.words if before.words == current.words else "",
                dates=tuple(dict.fromkeys((*before.dates, *current.dates))) if before.dates and current.dates else (),
            )
    return [replace(part, preference=joined[name]) if (name := key(part.preference)) else part for part in parts]
