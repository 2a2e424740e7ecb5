"""Parse URL parameters into a search request. Invalid input never raises: it is reported as a `Problem`."""

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from functools import cache, lru_cache

from django.http import QueryDict

from search import geography, registry
from search.areas.current import area
from search.crisis.assessment import assess
from search.crisis.rules.phrases import certain_words, is_named
from search.crisis.rules.tokens import MAX_MESSAGE_LENGTH
from search.documents import CONJUNCTIVE_FACETS, FACETS, HAPPENING, PLACE, SCHOOL
from search.geography import find_place
from search.languages.detection import detect_language
from search.languages.translation import apply_translation, translate_query
from search.lexicon import thesaurus
from search.lib import analysis
from search.lib.language_codes import ENGLISH
from search.lib.request_cache import cache_per_request
from search.parser import MEANING, NEGATION_PREFIX, ParsedQuery, ParserContext, Part, parse_query, vocabulary
from search.parser.phone_numbers import read_phone_search
from search.parser.recognisers.governance import asks_about_decisions, find_plan_subject
from search.pipeline import spelling
from search.pipeline.ages import format_ages, read_age, read_ages
from search.pipeline.filters import (
    PARAMETERS,
    HardFilter,
    find_invalid_values,
    merge_filters,
    negated_codes,
    parse_hard_filters,
)
from search.pipeline.schools import narrow_to_schools
from search.query import SORTS, Near, Preference, SearchRequest, codes_of, verbatim
from search.registry import Term
from search.semantic import embeddings, example_phrases
from search.semantic.purpose import classify_purpose
from signpost import settable_clock

# This many characters of a query are parsed, searched and repeated in links. Crisis detection reads beyond it, and
# HELP_NOW carries its result to later pages.
MAX_QUERY_LENGTH = 1000
HELP_NOW = ("help", "now")
MAX_MILES = 500
MAX_CHOICES = 50
MAX_PAGE = 1_000_000
# Filters that say nothing about a query's topic.
NON_TOPIC_FILTERS = frozenset({"day", "time", "near", "miles"})

_MILES = re.compile(r"([0-9]{1,3}(?:\.[0-9]{1,6})?) ?(?:m|mi|miles?)?", re.IGNORECASE)
_CODE = re.compile(r"[a-z0-9_-]{1,80}")


@dataclass(frozen=True, slots=True)
class Problem:
    """A parameter that could not be used, and a message for the user."""

    parameter: str
    text: str


@dataclass(frozen=True, slots=True)
class SearchParameters:
    """A search request with the input that it was parsed from.

    `query`, `near`, `miles` and `age` are as typed, for redisplay. `understood` holds the filters parsed from the
    `corrected` query, and `without` the keys of those that the user removed. `demanded` holds hard filters from the
    URL, and `related` suggests other searches. `near_problem` is the message about the location, if any.
    `language` is the query's language code. If it is not English, `translation` has the terms that were searched for.
    """

    request: SearchRequest
    query: str = ""
    near: str = ""
    miles: str = ""
    age: str = ""
    literal: bool = False
    corrected: spelling.Corrected | None = None
    related: tuple[str, ...] = ()
    understood: tuple[Part, ...] = ()
    without: tuple[str, ...] = ()
    demanded: tuple[HardFilter, ...] = ()
    problems: tuple[Problem, ...] = ()
    translation: str = ""

    @property
    def parameters(self) -> tuple[tuple[str, str], ...]:
        """The URL parameters for this search, without invalid ones. An unknown place stays, so the user can correct
        it.
        """
        request = self.request
        single = {
            "q": self.query[:MAX_QUERY_LENGTH],
            "near": self.near,
            "miles": self.miles if request.miles is not None else "",
            "age": format_ages(request.ages),
            "literal": "1" if self.literal else "",
            "sort": "" if request.sort == SORTS[0] else request.sort,
        }
        chosen = [(facet, code) for facet in FACETS for code in request.filters.get(facet, ())]
        demanded = [(hard_filter.filter, hard_filter.value) for hard_filter in self.demanded]
        switched_off = [("without", key) for key in self.without]
        danger = [HELP_NOW] if request.in_danger else []
        return (*((name, value) for name, value in single.items() if value), *chosen, *demanded, *switched_off, *danger)

    def less(self, part: Part) -> tuple[tuple[str, str], ...]:
        """Return the URL parameters with one parsed filter removed."""
        return (*self.parameters, ("without", part.key))

    @property
    def language(self) -> str:
        return self.request.language

    @property
    def near_problem(self) -> str:
        return next((problem.text for problem in self.problems if problem.parameter == "near"), "")


def read_parameters(parameters: QueryDict, *, count_only: bool = False) -> SearchParameters:
    """Parse a query string. The last value of a single-valued parameter wins, and unknown parameters are ignored.

    `count_only` skips inferring the query's topics, which is slow and never changes the number of results.
    """
    problems: list[Problem] = []
    query = _clean(parameters.get("q", ""), MAX_MESSAGE_LENGTH)
    truncated = query[:MAX_QUERY_LENGTH]
    typed = {name: _clean(parameters.get(name, ""), 100) for name in ("near", "miles", "age", "sort", "page")}
    words = analysis.plain(query[: 2 * MAX_QUERY_LENGTH])
    language = find_language(truncated)
    if language == ENGLISH and len(words) > analysis.MAX_QUERY_WORDS:
        problems.append(Problem("q", f"That is a lot of words. We looked for the first {analysis.MAX_QUERY_WORDS}."))
    elif len(query) > MAX_QUERY_LENGTH:
        problems.append(Problem("q", f"That is very long. We looked at the first {MAX_QUERY_LENGTH:,} letters."))
    literal = parameters.get("literal") == "1"
    switched_off = parameters.getlist("without")[:MAX_CHOICES]
    without = tuple(dict.fromkeys(_clean(key, 80) for key in switched_off if key.strip()))
    filters = _filters(parameters, problems)
    sent_back = {name: _typed_codes(parameters, name) for name in PARAMETERS}
    demanded = parse_hard_filters(sent_back)
    problems += [
        Problem(name, f"We could not use {name} “{value}”, so we left it out.")
        for name, value in find_invalid_values(sent_back)
    ]
    if query and not words:
        problems.append(Problem("q", f"We found no words in “{query[:40]}”, so this is everything."))
    is_translated = language != ENGLISH and not literal
    correction = None if literal or is_translated else correct_query(truncated)
    respelled_query = correction.text if correction else truncated
    translation = translate_query(truncated, language) if is_translated else ""
    corrected_query = translation if is_translated else respelled_query
    asks_for_help = parameters.get(HELP_NOW[0]) == HELP_NOW[1]
    unparsed = SearchRequest(truncated) if literal else read_phone_search(truncated)
    has_text = bool(corrected_query) and not unparsed
    parsed = _parse(corrected_query, without, thesaurus.active_thesaurus()) if has_text else ParsedQuery()
    near = _near(typed["near"], problems) if typed["near"] else parsed.near
    ages = () if any(item.filter == "age" for item in demanded) else _ages(typed["age"], problems)
    hard = _ExplicitFilters(filters, typed, merge_filters(demanded), ages, parsed.preferences, near)
    parts = tuple(part for part in parsed.parts if not hard.overrides(part))
    problems += [Problem(note.parameter, note.text) for note in parsed.notes]
    if near and (outside := geography.outside_area_notice(near.label)):
        problems.append(Problem("area", outside))
    if parsed.asks_where and not near and not typed["near"]:
        problems.append(Problem("near", f"Tell us a postcode or a part of {area().label} to see what is near you."))
    request = unparsed or _build_request(parsed, corrected_query, count_only=count_only)
    request = replace(
        request,
        question=truncated,
        corrected_question=corrected_query,
        full_question="" if query == truncated else query,
        in_danger=asks_for_help or (query != truncated and assess(query, language=language).is_clear_emergency),
        preferences=tuple(item for item in parsed.preferences if not hard.replaces(item)),
        near=near,
        miles=_miles(typed["miles"], near or typed["near"], problems),
        age=ages[0] if ages else None,
        other_ages=ages[1:],
        filters=filters,
        demands=hard.demands,
        sort=_sort(typed["sort"], near or typed["near"], problems),
        page=_page(typed["page"], problems),
        with_decisions=asks_about_decisions(corrected_query),
        plan_subject=find_plan_subject(corrected_query),
        language=language,
        intent=parsed.intent,
        wants_leisure=parsed.wants_leisure,
    )
    if is_translated:
        request = apply_translation(request, translation)
    return SearchParameters(
        request=narrow_to_schools(_nearest_first(request, parts) if near else request),
        query=query,
        near=typed["near"],
        miles=typed["miles"],
        age=typed["age"],
        literal=literal,
        corrected=correction,
        related=() if literal else thesaurus.related(corrected_query),
        understood=parts,
        without=without,
        demanded=demanded,
        problems=tuple(problems),
        translation=translation,
    )


@cache_per_request
def find_language(text: str) -> str:
    """Return the code of the language that a query is written in."""
    return detect_language(text, lambda: correction.changes if (correction := correct_query(text)) else ())


@cache_per_request
def correct_query(text: str) -> spelling.Corrected | None:
    """Correct spelling, leaving the parser's own words alone.

    Return None if nothing changes, or if the correction would remove a crisis phrase.
    """
    correction = spelling.correct_spelling(text, also_known=_known_words(area().place_words))
    return None if correction and is_named(text) and not is_named(correction.text) else correction


def drop_stale_parameters(parameters: QueryDict) -> QueryDict:
    """Remove `about`, the previous query. If the query has changed, also remove the state that belonged to the old
    one.

    This keeps removed filters and the crisis flag out of URLs that families share.
    """
    if "about" not in parameters:
        return parameters
    cleaned = parameters.copy()
    if _clean(cleaned.pop("about")[-1], MAX_QUERY_LENGTH) != _clean(cleaned.get("q", ""), MAX_QUERY_LENGTH):
        for name in ("literal", "without", HELP_NOW[0]):
            cleaned.pop(name, None)
    return cleaned


def _build_request(parsed: ParsedQuery, text_query: str, *, count_only: bool) -> SearchRequest:
    """Build the text part of the request, with synonyms."""
    asides = tuple(concept for text in parsed.asides for concept in thesaurus.concepts(text))
    semantic_text = _semantic_text(text_query, parsed)
    request = SearchRequest(words=parsed.words, hints=parsed.hints, asides=asides, meant=semantic_text)
    keywords = parsed.words
    facets = {preference.filter for preference in parsed.preferences if not (preference.weak or preference.refused)}
    # "Half term" asks for whatever is on then, and not for whatever mentions it.
    names_a_holiday = any(preference.filter == "season" and preference.dates for preference in parsed.preferences)
    is_holiday_plan = names_a_holiday and any(preference.codes == HAPPENING for preference in parsed.preferences)
    has_asides = bool(parsed.asides) and not is_holiday_plan
    is_phrase = bool(semantic_text) and (bool(keywords) or not is_holiday_plan)
    return replace(
        request,
        verbatim=verbatim(_without_location(text_query, parsed.parts)) if is_phrase else None,
        concepts=thesaurus.concepts(keywords),
        says_more_than_filters=_says_more_than_filters(text_query, facets, has_asides=has_asides),
        names_a_type=not facets.isdisjoint({"kind", SCHOOL}),
        themes=() if count_only else example_phrases.themes(semantic_text, parsed.unexplained),
    )


def _without_location(text: str, parts: Sequence[Part]) -> str:
    """Remove "near Frome" and "within 3 miles", but not a bare name, which may be part of a title: "Frome Tigers"."""
    for part in parts:
        is_bare_name = part.near and analysis.plain(part.text) == analysis.plain(part.near.label)
        if part.filter in ("near", "miles") and not is_bare_name:
            text = text.replace(part.text, "", 1)
    return text


def _nearest_first(request: SearchRequest, parts: Sequence[Part]) -> SearchRequest:
    """Drop text scoring from a plain "things to do" request near a place, so that it sorts by distance."""
    forms = [part for part in parts if part.preference and part.preference.codes == HAPPENING]
    if request.concepts or request.asides or not forms:
        return request
    type_words = {word for part in forms for word in analysis.plain(part.text)}
    hints = " ".join(word for word in request.hints.split() if word not in type_words)
    # A day is not a subject: a choir would be judged off topic for "on Saturday".
    time_words = {word for part in parts if part.filter in NON_TOPIC_FILTERS for word in analysis.plain(part.text)}
    subject = " ".join(word for word in hints.split() if word not in time_words)
    if not analysis.remove_stop_words(analysis.query_tokens(subject)):
        subject = ""
    return replace(request, hints=hints, meant=subject, themes=(), verbatim=None)


def _semantic_text(text: str, parsed: ParsedQuery) -> str:
    """Return the text to embed: the query with abbreviations expanded, and without negations, times or places.

    Otherwise "not football" would be close to "football", and "whats on tonight" to sleep. Return "" if nothing
    remains, or if the only terms are unknown words: "falconry age 5" is not about being five.
    """
    if PLACE in codes_of(parsed.preferences, "kind"):
        return (
            f"{parsed.words} {parsed.hints}".strip()
        )  # Courses and playschemes resemble "a day out" more than a museum does.
    if not parsed.asides and _is_out_of_vocabulary(parsed.words):
        return ""
    for part in parsed.parts:
        preference = part.preference
        # "Football with disabled parking" is about football.
        is_a_condition = (
            preference and preference.filter in ("access", "cost") and not preference.words and parsed.words
        )
        if part.filter in NON_TOPIC_FILTERS or is_a_condition or (preference and preference.refused):
            text = text.replace(part.text, "", 1)
        elif part.filter == MEANING:
            text = re.sub(rf"\b{re.escape(part.text)}\b", part.value, text, count=1)
    return text if analysis.remove_stop_words(analysis.query_tokens(text)) else ""


def _is_out_of_vocabulary(text: str) -> bool:
    """Return whether the text has words, none of which has an embedding or a synonym."""
    return (
        bool(text)
        and embeddings.word_vector(text) is None
        and all(concept.is_bare for concept in thesaurus.concepts(text))
    )


@cache
def _known_words(place_words: frozenset[str]) -> frozenset[str]:
    """Return the words that spelling correction must leave alone."""
    known = vocabulary.known_words()
    return known.union(example_phrases.known_words(), place_words, certain_words())


def _clean(text: str, longest: int) -> str:
    """Collapse whitespace, strip control characters and truncate."""
    text = text[: 2 * longest]
    if not text.isprintable():
        text = "".join(letter if letter.isprintable() else " " for letter in text)
    return " ".join(text.split())[:longest].rstrip()


@cache_per_request
def _parse(text: str, without: tuple[str, ...], synonyms: thesaurus.Thesaurus) -> ParsedQuery:
    context = replace(_parser_context(synonyms), without=frozenset(without))
    return parse_query(text, context)


@cache_per_request
def _parser_context(synonyms: thesaurus.Thesaurus) -> ParserContext:
    """Return a context that remembers its lookups, because removing a parsed filter means parsing the query again."""
    places_in = cache(geography.places_in)
    terms = {facet: registry.vocabulary(facet) for facet in (*FACETS, SCHOOL)}
    return ParserContext(
        today=settable_clock.today(),
        time_of_day=settable_clock.now().time(),
        terms=terms | {"need": _with_synonyms(terms["need"], synonyms)},
        breaks=registry.school_breaks(),
        places=lambda words: places_in(tuple(words)),
        area=area().name,
        concepts=synonyms.concepts,
        is_a_saying=cache(synonyms.knows),
        outside_area_notice=geography.outside_area_notice,
        purpose_of=cache(classify_purpose),
    )


@lru_cache(maxsize=2)
def _with_synonyms(terms: tuple[Term, ...], synonyms: thesaurus.Thesaurus) -> tuple[Term, ...]:
    """Return the terms with their synonyms added as aliases."""

    def others(name: str) -> list[str]:
        return [" ".join(other) for other in synonyms.also_called(name)]

    return tuple(
        replace(
            term, aliases=(*term.aliases, *(other for name in (term.name, *term.aliases) for other in others(name)))
        )
        for term in terms
    )


@dataclass(frozen=True, slots=True)
class _ExplicitFilters:
    """The explicit URL filters, which override parsed filters of the same name."""

    filters: Mapping[str, tuple[str, ...]]
    typed: Mapping[str, str]
    demands: tuple[Preference, ...]
    ages: tuple[float, ...]
    understood: tuple[Preference, ...]
    near: Near | None

    def overrides(self, part: Part) -> bool:
        """Return whether an explicit filter makes this parsed part redundant."""
        preference = part.preference
        chosen = self.filters.get(part.filter)
        if chosen and preference and part.filter not in CONJUNCTIVE_FACETS and set(chosen) <= {*preference.codes}:
            return True
        return self.replaces(preference) if preference else bool(self.typed.get(part.filter))

    def replaces(self, wish: Preference) -> bool:
        if wish.ages:
            return self._replaces_ages(wish.ages)
        if wish.within is not None:
            return bool(self.typed["miles"]) or self.near is None  # A radius needs a location.
        return any(wish.is_overridden_by_facet(facet) for facet in self.filters) or any(
            wish.is_implied_by(demand) for demand in self.demands
        )

    def _replaces_ages(self, ages: tuple[float, float]) -> bool:
        """An explicit age that was also parsed leaves the other parsed ages ("two boys 8 and 11"). Any other
        replaces all.
        """
        explicit = [demand.ages for demand in self.demands if demand.ages]
        explicit += [(age, age) for age in self.ages]
        if any(preference.ages in explicit for preference in self.understood):
            return ages in explicit
        return bool(explicit)


def _near(typed: str, problems: list[Problem]) -> Near | None:
    place = find_place(typed) if typed else None
    if typed and place is None:
        unknown = f"We do not know the place “{typed}”. Check the postcode, or try another place name."
        problems.append(Problem("near", geography.outside_area_notice(typed) or unknown))
    return place


def _miles(typed: str, near: object, problems: list[Problem]) -> float | None:
    if not typed:
        return None
    read = _MILES.fullmatch(typed)
    if not read or not 0 < float(read[1]) <= MAX_MILES:
        problems.append(Problem("miles", f"Enter the distance as a number of miles, such as 3, not “{typed}”."))
        return None
    if not near:
        problems.append(Problem("miles", "Tell us a postcode or place as well, so that we can look near it."))
    return float(read[1])


def _ages(typed: str, problems: list[Problem]) -> tuple[float, ...]:
    # Programs send exact ages, such as 7.25.
    if (only_age := read_age(typed)) is not None:
        return (only_age,)
    ages, errors = read_ages(typed) if typed else ((), [])
    problems += [Problem("age", error) for error in errors]
    return ages


def _filters(parameters: QueryDict, problems: list[Problem]) -> dict[str, tuple[str, ...]]:
    filters = {}
    for facet in FACETS:
        codes = _typed_codes(parameters, facet)
        negated = negated_codes(facet, codes)
        typed = [code for code in codes if code not in negated]
        if not typed:
            continue
        known = _known(facet)
        chosen = [code for code in typed if (code in known if known is not None else _CODE.fullmatch(code))]
        unknown = [code for code in typed if code not in chosen]
        problems += [Problem(facet, f"We do not know the {facet} “{code}”, so we left it out.") for code in unknown]
        if chosen:
            filters[facet] = tuple(chosen)
    return filters


def _typed_codes(parameters: QueryDict, name: str) -> list[str]:
    """Return a parameter's distinct values, mapping the codes of merged terms to their replacements."""
    if name not in parameters:
        return []
    typed = [_clean(code, 80).lower() for code in parameters.getlist(name)[:MAX_CHOICES]]
    current_codes = {before: term.code for term in registry.vocabulary(name) for before in term.formerly}
    current_codes |= {NEGATION_PREFIX + before: NEGATION_PREFIX + code for before, code in current_codes.items()}
    return [code for code in dict.fromkeys(current_codes.get(code, code) for code in typed) if code]


def _known(facet: str) -> set[str] | None:
    """Return the facet's codes, or None if it has no vocabulary and any well-formed code is accepted."""
    return {term.code for term in registry.vocabulary(facet)} if registry.has_vocabulary(facet) else None


def _sort(typed: str, near: object, problems: list[Problem]) -> str:
    if not typed or typed in SORTS:
        if typed == "near" and not near:
            problems.append(Problem("sort", "Tell us a postcode or place to see the nearest first."))
        return typed or SORTS[0]
    problems.append(Problem("sort", f"We cannot sort by “{typed}”. These are the best matches first."))
    return SORTS[0]


def _page(typed: str, problems: list[Problem]) -> int:
    try:
        page = int(typed or 1)
    except ValueError:
        page = 0
    if not 0 < page <= MAX_PAGE:
        problems.append(Problem("page", f"There is no page “{typed[:40]}”, so this is another one."))
    return min(max(1, page), MAX_PAGE)


def _says_more_than_filters(text: str, facets: set[str], *, has_asides: bool) -> bool:
    """True for "my 3 year old is not talking" and "dads group", but not "autism" or "free things to do"."""
    if {"need"} <= facets <= {"need", "age", "topic"}:
        return len(text.split()) > 2
    return has_asides and facets.isdisjoint({"need", "topic", "access", SCHOOL})
