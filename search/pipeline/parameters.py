"""What a family or another program asks in an address (interchange 3), read as a search request. Whatever
stands there, a request comes out; what we could not use is said in words."""

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from functools import cache

from django.http import QueryDict

from search import geography, registry
from search.areas.current import area
from search.crisis import detection as crisis_detection
from search.documents import FACETS, CONJUNCTIVE_FACETS
from search.geography import find_place
from search.lexicon import thesaurus
from search.lib import analysis, dates
from search.parser import HAPPENING, MEANING, REFUSED, Knowledge, Part, ParsedQuery, parse_query, vocabulary
from search.parser.recognisers.governance import asks_about_decisions
from search.pipeline import spelling
from search.pipeline.filters import OLDEST, PARAMETERS, Demand, demands, not_understood, refusals, together
from search.query import SORTS, Near, Preference, SearchRequest, any_of, verbatim
from search.registry import Term
from search.semantic import embeddings, example_phrases

# So many letters of a question are understood, looked for and held by the links of its page. All of it is listened to for
# danger. What is heard there also one page further on is said by a parameter.
LONGEST_QUESTION = 1000
HELP_NOW = ("help", "now")
FARTHEST = 500
CHOICES_READ = 50
LAST_PAGE = 1_000_000
# What is understood of these says nothing of what a question is about.
CIRCUMSTANCES = frozenset({"day", "time", "near", "miles"})

_AGE = re.compile(r"([0-9]{1,3}(?:\.[0-9]{1,6})?) ?(?:y|yrs?|years?(?: olds?)?)?", re.IGNORECASE)
_MILES = re.compile(r"([0-9]{1,3}(?:\.[0-9]{1,6})?) ?(?:m|mi|miles?)?", re.IGNORECASE)
_CODE = re.compile(r"[a-z0-9_-]{1,80}")


@dataclass(frozen=True, slots=True)
class Problem:
    """Something asked that we could not use: which parameter, and a sentence to show."""

    parameter: str
    text: str


@dataclass(frozen=True, slots=True)
class Asked:
    """A question read. `query`, `near`, `miles` and `age` are as typed, to stand in the form again; `understood`
    is what we take the question (as `corrected`) to mean, and `without` names the parts of it that are switched off.
    `demanded` is what was understood once and is asked for as a parameter; `related` are other things worth searching for. `near_problem` says that we do not know the place."""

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
    demanded: tuple[Demand, ...] = ()
    problems: tuple[Problem, ...] = ()

    @property
    def parameters(self) -> tuple[tuple[str, str], ...]:
        """The address of this question: its parameters, less those that could not be used. A place we do not know
        is kept, since the family can mend it."""
        request = self.request
        single = {
            "q": self.query[:LONGEST_QUESTION],
            "near": self.near,
            "miles": self.miles if request.miles is not None else "",
            "age": self.age if request.age is not None else "",
            "literal": "1" if self.literal else "",
            "sort": "" if request.sort == SORTS[0] else request.sort,
        }
        chosen = [(facet, code) for facet in FACETS for code in request.filters.get(facet, ())]
        demanded = [(each.filter, each.value) for each in self.demanded]
        switched_off = [("without", key) for key in self.without]
        danger = [HELP_NOW] if request.in_danger else []
        return (*((name, value) for name, value in single.items() if value), *chosen, *demanded, *switched_off, *danger)

    def less(self, part: Part) -> tuple[tuple[str, str], ...]:
        """The address of this question without a part that we understood."""
        return (*self.parameters, ("without", part.key))

    @property
    def near_problem(self) -> str:
        return next((problem.text for problem in self.problems if problem.parameter == "near"), "")


def read_parameters(parameters: QueryDict) -> Asked:
    """The request that the parameters of an address make. A repeated single parameter counts once, the
    last; unknown parameters are nobody's business."""
    problems: list[Problem] = []
    query = _tidy(parameters.get("q", ""), crisis_detection.MAX_MESSAGE_LENGTH)
    looked_at = query[:LONGEST_QUESTION]
    typed = {name: _tidy(parameters.get(name, ""), 100) for name in ("near", "miles", "age", "sort", "page")}
    said = analysis.plain(query[: 2 * LONGEST_QUESTION])
    if len(said) > analysis.MAX_QUERY_WORDS:
        problems.append(Problem("q", f"That is a lot of words. We looked for the first {analysis.MAX_QUERY_WORDS}."))
    elif len(query) > LONGEST_QUESTION:
        problems.append(Problem("q", f"That is very long. We looked at the first {LONGEST_QUESTION:,} letters."))
    literal = parameters.get("literal") == "1"
    switched_off = parameters.getlist("without")[:CHOICES_READ]
    without = tuple(dict.fromkeys(_tidy(key, 80) for key in switched_off if key.strip()))
    filters = _filters(parameters, problems)
    sent_back = {name: _typed_codes(parameters, name) for name in PARAMETERS}
    demanded = demands(sent_back)
    problems += [
        Problem(name, f"We could not use {name} “{value}”, so we left it out.")
        for name, value in not_understood(sent_back)
    ]
    if query and not said:
        problems.append(Problem("q", f"We found no words in “{query[:40]}”, so this is everything."))
    mended = None if literal else corrected(looked_at)
    meant = mended.text if mended else looked_at
    understood = ParsedQuery(looked_at) if literal else parse_query(meant, _knowledge(without))
    near = _near(typed["near"], problems) if typed["near"] else understood.near
    age = None if any(each.filter == "age" for each in demanded) else _age(typed["age"], problems)
    hard = _Hard(filters, typed, together(demanded), age, understood.preferences, near)
    parts = tuple(part for part in understood.parts if not hard.settles(part))
    problems += [Problem(note.parameter, note.text) for note in understood.notes]
    if understood.asks_where and not near and not typed["near"]:
        problems.append(Problem("near", f"Tell us a postcode or a part of {area().label} to see what is near you."))
    request = replace(
        SearchRequest(understood.words) if literal else _looked_for(understood, meant),
        question=looked_at,
        in_danger=_is_in_danger(parameters, query),
        preferences=tuple(each for each in understood.preferences if not hard.replaces(each)),
        near=near,
        miles=_miles(typed["miles"], near or typed["near"], problems),
        age=age,
        filters=filters,
        demands=hard.demands,
        sort=_sort(typed["sort"], near or typed["near"], problems),
        page=_page(typed["page"], problems),
        with_decisions=asks_about_decisions(meant),
    )
    return Asked(
        request=_nearest_first(request, parts) if near else request,
        query=query,
        near=typed["near"],
        miles=typed["miles"],
        age=typed["age"],
        literal=literal,
        corrected=mended,
        related=() if literal else thesaurus.related(meant),
        understood=parts,
        without=without,
        demanded=demanded,
        problems=tuple(problems),
    )


def corrected(text: str) -> spelling.Corrected | None:
    """`text` with its slips mended, but for the words that we understand whatever the index holds; None without any,
    and where mending would take away a danger that it names."""
    mended = spelling.corrected(text, also_known=_known_words(area().place_words))
    return None if mended and crisis_detection.is_named(text) and not crisis_detection.is_named(mended.text) else mended


def of_this_question(parameters: QueryDict) -> QueryDict:
    """What a form sent, without `about`: the question of the page before. If this is another one, it is understood afresh, and
    nothing that was switched off or heard before stays in its address, which families give away."""
    if "about" not in parameters:
        return parameters
    kept = parameters.copy()
    if _tidy(kept.pop("about")[-1], LONGEST_QUESTION) != _tidy(kept.get("q", ""), LONGEST_QUESTION):
        for name in ("literal", "without", HELP_NOW[0]):
            kept.pop(name, None)
    return kept


def _is_in_danger(parameters: QueryDict, query: str) -> bool:
    """Whether danger is known of that the part we look for may not speak of."""
    name, value = HELP_NOW
    return parameters.get(name) == value or (
        len(query) > LONGEST_QUESTION and crisis_detection.urgent(query) is not None
    )


def _looked_for(understood: ParsedQuery, meant: str) -> SearchRequest:
    """What a question looks for, in every way it is said. Who names danger and asks for nothing else looks for help with
    it; whatever else was asked for is looked for as ever, and what helps stands higher."""
    asides = tuple(concept for text in understood.asides for concept in thesaurus.concepts(text))
    wanted = _what_it_is_about(meant, understood)
    request = SearchRequest(words=understood.words, hints=understood.hints, asides=asides, meant=wanted)
    danger = crisis_detection.find_crisis_services(meant)
    asked, surely = understood.words, example_phrases.about(danger.names) if danger else ()
    if danger:
        asked = " ".join(word for word in asked.split() if analysis.stem(word) not in danger.said)
    if danger and danger.said and not asked:
        return replace(request, concepts=(any_of(danger.names),), themes=surely, meant=" ".join(danger.names))
    return replace(
        request,
        verbatim=verbatim(meant) if wanted else None,
        concepts=thesaurus.concepts(asked),
        themes=(*surely, *example_phrases.themes(wanted, understood.unexplained)),
    )


def _nearest_first(request: SearchRequest, parts: Sequence[Part]) -> SearchRequest:
    """Who asks for no more than something to do near a place wants what is nearest, whether or not it is called an activity.
    Any other request stays as it is."""
    forms = [part for part in parts if part.preference and part.preference.codes == HAPPENING]
    if request.concepts or request.asides or not forms:
        return request
    said = {word for part in forms for word in analysis.plain(part.text)}
    hints = " ".join(word for word in request.hints.split() if word not in said)
    return replace(request, hints=hints, meant=hints, themes=(), verbatim=None)


def _what_it_is_about(text: str, understood: ParsedQuery) -> str:
    """A question without what it refuses, and without when and where it is wanted: "not football" is as near to football as
    "football" is, and "whats on tonight" is not about sleep. Short forms are spelt out. Nothing where no more is said,
    or where all that is looked for is a name: "falconry age 5" is not about being five."""
    if not understood.asides and _is_a_name(understood.words):
        return ""
    for part in understood.parts:
        wish = part.preference
        # "Football with disabled parking" is about football.
        is_a_condition = wish and wish.filter in ("access", "cost") and not wish.words and understood.words
        if part.filter in CIRCUMSTANCES or is_a_condition or (wish and wish.refused):
            text = text.replace(part.text, "", 1)
        elif part.filter == MEANING:
            text = re.sub(rf"\b{re.escape(part.text)}\b", part.value, text, count=1)
    return text if analysis.remove_stop_words(analysis.query_tokens(text)) else ""


def _is_a_name(text: str) -> bool:
    """Whether it has words, of which neither the table of meanings nor the synonyms know any."""
    return bool(text) and embeddings.direction(text) is None and all(each.is_bare for each in thesaurus.concepts(text))


@cache
def _known_words(place_words: frozenset[str]) -> frozenset[str]:
    """The folded words that are no slips of the pen, whatever the index holds."""
    return vocabulary.known_words().union(example_phrases.known_words(), place_words, crisis_detection.certain_words())


def _tidy(text: str, longest: int) -> str:
    """`text` on one line, without control characters, not endless."""
    printable = "".join(letter if letter.isprintable() else " " for letter in text[: 2 * longest])
    return " ".join(printable.split())[:longest].rstrip()


def _knowledge(without: tuple[str, ...]) -> Knowledge:
    """What understanding may know: of this directory, on this day."""
    return Knowledge(
        today=dates.today(),
        time_of_day=dates.now().time(),
        terms={facet: registry.vocabulary(facet) for facet in FACETS} | {"need": _needs()},
        breaks=registry.school_breaks(),
        places=geography.places_in,
        area=area().name,
        concepts=thesaurus.concepts,
        is_a_saying=thesaurus.active_thesaurus().knows,
        without=frozenset(without),
    )


def _needs() -> tuple[Term, ...]:
    """The directory's needs, by their other names also those that the synonyms in use give them."""
    said = thesaurus.active_thesaurus()

    def others(name: str) -> list[str]:
        return [" ".join(other) for other in said.also_called(name)]

    return tuple(
        replace(
            term, aliases=(*term.aliases, *(other for name in (term.name, *term.aliases) for other in others(name)))
        )
        for term in registry.vocabulary("need")
    )


@dataclass(frozen=True, slots=True)
class _Hard:
    """What the parameters ask for, which settles what is `understood` of the same name."""

    filters: Mapping[str, tuple[str, ...]]
    typed: Mapping[str, str]
    demands: tuple[Preference, ...]
    age: float | None
    understood: tuple[Preference, ...]
    near: Near | None

    def settles(self, part: Part) -> bool:
        """Whether a parameter already says what this part does, so that there is nothing to take away."""
        wish, chosen = part.preference, self.filters.get(part.filter)
        if chosen and wish and part.filter not in CONJUNCTIVE_FACETS and set(chosen) <= {*wish.codes}:
            return True
        return self.replaces(wish) if wish else bool(self.typed.get(part.filter))

    def replaces(self, wish: Preference) -> bool:
        if wish.ages:
            return self._replaces_ages(wish.ages)
        if wish.within is not None:
            return bool(self.typed["miles"]) or self.near is None  # from nowhere, nothing is near
        return any(wish.gives_way_to(facet) for facet in self.filters) or any(
            wish.is_said_by(demand) for demand in self.demands
        )

    def _replaces_ages(self, ages: tuple[float, float]) -> bool:
        """An age that is one of those understood leaves the others ("two boys 8 and 11"); any other replaces all."""
        asked = [demand.ages for demand in self.demands if demand.ages]
        asked += [(self.age, self.age)] if self.age is not None else []
        if any(wish.ages in asked for wish in self.understood):
            return ages in asked
        return bool(asked)


def _near(typed: str, problems: list[Problem]) -> Near | None:
    place = find_place(typed) if typed else None
    if typed and place is None:
        problems.append(
            Problem("near", f"We do not know the place “{typed}”. Check the postcode, or try another place name.")
        )
    return place


def _miles(typed: str, near: object, problems: list[Problem]) -> float | None:
    if not typed:
        return None
    read = _MILES.fullmatch(typed)
    if not read or not 0 < float(read[1]) <= FARTHEST:
        problems.append(Problem("miles", f"The distance has to be a number of miles, such as 3, not “{typed}”."))
        return None
    if not near:
        problems.append(Problem("miles", "Tell us a postcode or place as well, so that we can look near it."))
    return float(read[1])


def _age(typed: str, problems: list[Problem]) -> float | None:
    if not typed:
        return None
    read = _AGE.fullmatch(typed)
    if not read or float(read[1]) > OLDEST:
        problems.append(Problem("age", f"The age has to be a number of years, such as 7, not “{typed}”."))
        return None
    return float(read[1])


def _filters(parameters: QueryDict, problems: list[Problem]) -> dict[str, tuple[str, ...]]:
    filters = {}
    for facet in FACETS:
        codes = _typed_codes(parameters, facet)
        refused = refusals(facet, codes)
        typed = [code for code in codes if code not in refused]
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
    """The values of a repeatable parameter, each once; the code of a term that was merged is that of what it means now."""
    typed = [_tidy(code, 80).lower() for code in parameters.getlist(name)[:CHOICES_READ]]
    now = {before: term.code for term in registry.vocabulary(name) for before in term.formerly} if any(typed) else {}
    now |= {REFUSED + before: REFUSED + code for before, code in now.items()}
    return [code for code in dict.fromkeys(now.get(code, code) for code in typed) if code]


def _known(facet: str) -> set[str] | None:
    """The facet's codes, or None when nobody registered any and we take what is well formed."""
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
    if not 0 < page <= LAST_PAGE:
        problems.append(Problem("page", f"There is no page “{typed[:40]}”, so this is another one."))
    return min(max(1, page), LAST_PAGE)
