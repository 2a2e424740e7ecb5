"""What a page of search results shows: an answer of search, with the links and words around it.

Everything comes from the question and the answer. No record is read for a result."""

from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass, replace
from datetime import date
from itertools import takewhile

from django.utils import timezone
from django.utils.text import Truncator

from localoffer.listings.freshness import Freshness, Rules, freshness, load_rules
from localoffer.listings.related import GUIDE_KINDS, INFORMATION_KINDS
from localoffer.schedules.occurrences import SchoolCalendar
from localoffer.search.browse import Entry, first_guides, first_needs
from localoffer.search.query_string import Question, without_postcodes
from search import registry
from search.crisis.detection import Urgent
from search.lib import dates
from search.parser import Part
from search.pipeline.explanations import lacking, lacks_words, reasons
from search.pipeline.more_like_this import explaining
from search.pipeline.parameters import HELP_NOW, LONGEST_QUESTION, Asked
from search.pipeline.relaxations import Relaxation, relaxations
from search.pipeline.run import Answer
from search.query import Hit
from search.unmet_needs.summary import come_down, sealed

# Facets in the order families decide by, with the words over them (the order of the filters column).
FACET_NAMES = {
    "need": "Need",
    "topic": "What it is about",
    "day": "Day",
    "time": "Time of day",
    "season": "Term time or holidays",
    "cost": "Cost",
    "access": "Access",
    "kind": "Kind",
    "referral": "How to get it",
    "diagnosis": "Diagnosis",
    "delivery": "How it is given",
    "language": "Language",
}
FACETS_OPEN_AT_FIRST = 1
WORDS_OF_HEADING = 9
WIDEST_SHOWN = 2
DISTANCES = (1, 2, 3, 5, 10, 20)
SORT_NAMES = {"best": "best match", "near": "nearest", "soonest": "soonest", "az": "A to Z"}

Terms = Mapping[str, Mapping[str, registry.Term]]


@dataclass(frozen=True, slots=True)
class Choice:
    """A way to narrow the results: choosing a chosen one takes it away."""

    text: str
    href: str
    count: int | None
    selected: bool
    is_part: bool = False  # of the choice above it


@dataclass(frozen=True, slots=True)
class Facet:
    """The choices of one sort; `is_open` where the family should see them at once."""

    name: str
    title: str
    choices: tuple[Choice, ...]
    is_open: bool


@dataclass(frozen=True, slots=True)
class Step:
    """A link to a search that is one step away; `is_here` for the one we are on."""

    text: str
    href: str
    is_here: bool = False


@dataclass(frozen=True, slots=True)
class Card:
    """One result: what the index holds of it, how far its details can be relied on, and what of the question it
    has and has not."""

    hit: Hit
    kind_name: str
    freshness: Freshness
    why: tuple[str, ...] = ()
    lacks: tuple[str, ...] = ()
    lacks_words: bool = False
    is_public_holiday: bool = False  # when it is next on
    has_begun: bool = False  # on the day that was asked for, so that its times say more than its next date
    like_it: tuple["Card", ...] = ()  # near duplicates, folded under this one

    @property
    def can_be_confirmed(self) -> bool:
        return self.hit.kind not in INFORMATION_KINDS


@dataclass(frozen=True, slots=True)
class Results:
    """A page of results, from top to bottom."""

    query: str
    heading: str
    total: int
    is_filled: bool  # with what comes close, and is not counted
    page: int
    pages: int
    near: str
    miles: str
    age: str
    problems: tuple[str, ...]
    urgent: Urgent | None
    sorts: tuple[Step, ...]
    distances: tuple[tuple[str, str], ...]
    hidden: tuple[tuple[str, str], ...]
    corrected: tuple[tuple[str, bool], ...]  # each word of the question as we read it, and whether it was mended
    understood: tuple[Step, ...]
    exactly: str
    see_also: tuple[Step, ...]
    chosen: tuple[Step, ...]
    chosen_count: int
    facets: tuple[Facet, ...]
    support: tuple[Card, ...]  # listed first under the urgent panel
    cards: tuple[Card, ...]
    anywhere: tuple[Card, ...]
    anywhere_number: int  # with those that are folded
    unplaced: tuple[Card, ...]  # given at a place, and we do not know how far it is
    partly: tuple[Card, ...]
    decisions: tuple[Card, ...]
    wider: tuple[Step, ...]
    widest: tuple[Step, ...]  # the first few of them that find anything, where nothing was found
    needs: tuple[Entry, ...]  # to begin anew with, where nothing was found
    start_again: str
    could_not_find: str  # what the form says when this was not it; nothing that was typed
    guides: tuple[Hit, ...]  # that explain what was asked for, or what most families ask, where nothing was found
    question: Question


def results(asked: Asked, answer: Answer, *, today: date, calendar: SchoolCalendar) -> Results:
    """The page for `asked` and its `answer` on the day `today`."""
    question, request, result = Question.of(asked), answer.request, answer.result
    terms = {facet: {term.code: term for term in registry.vocabulary(facet)} for facet in FACET_NAMES}
    held = load_rules()
    cards = [_card(hit, asked, terms, held, today, calendar) for hit in result.hits]
    support = tuple(
        replace(card, why=(), lacks=(), lacks_words=False) for card in cards if card.hit.id in answer.support_ids
    )
    cards = [card for card in cards if card.hit.id not in answer.support_ids]
    # Below the first that lacks something, the order mixes what merely fits with what is about the words.
    whole = {card.hit.id for card in takewhile(lambda card: card.hit.fits_all, cards)}
    folded = _folded(cards, lambda card: card.hit.id in whole and not _stands_apart(card, answer))
    apart = [card for card in folded if card.hit.id in whole and _stands_apart(card, answer)]
    anywhere = tuple(card for card in apart if "far" not in card.hit.card)
    chosen = _chosen(question, asked, terms)
    # Relaxed queries are counted without the limits that apply under the urgent panel, so their totals would be wrong.
    with_less = () if answer.urgent else relaxations(asked, result)
    wider = _wider(question, asked, with_less, terms)
    return Results(
        query=asked.query,
        heading=_heading(asked, answer),
        total=result.total,
        is_filled=any(card.hit.only_fills for card in cards) or bool(support and not result.total),
        page=result.page,
        pages=result.pages,
        near=asked.near,
        miles=asked.miles if request.miles is not None else "",
        age=dict(asked.parameters).get("age", ""),
        problems=(*(problem.text for problem in asked.problems), *answer.notices),
        urgent=answer.urgent,
        sorts=_sorts(question, asked),
        distances=_distances(asked),
        hidden=question.hidden("q", "near", "miles", "age") + _about(asked),
        corrected=_corrected(asked),
        understood=tuple(Step(part.name, Question(asked.less(part)).href) for part in _parts(asked)),
        exactly=question.changed("literal", "1").without("without").href,
        see_also=tuple(Step(term, Question((("q", term),)).href) for term in asked.related),
        chosen=chosen,
        chosen_count=sum(len(codes) for codes in request.filters.values())
        + (request.age is not None)
        + len(asked.demanded),
        facets=_facets(question, answer, terms),
        support=support,
        cards=tuple(card for card in folded if card.hit.id in whole and not _stands_apart(card, answer)),
        anywhere=anywhere,
        anywhere_number=sum(_stands_apart(each, answer) for card in anywhere for each in (card, *card.like_it)),
        unplaced=tuple(card for card in apart if "far" in card.hit.card),
        partly=tuple(card for card in folded if card.hit.id not in whole),
        decisions=tuple(_card(hit, asked, terms, held, today, calendar) for hit in result.decisions),
        wider=wider,
        widest=() if result.total else wider[: min(len(with_less), WIDEST_SHOWN)],
        needs=() if result.total else first_needs(),
        start_again=Question().href,
        could_not_find="" if answer.urgent else sealed(come_down(asked)),
        guides=() if result.total else explaining(request, kinds=GUIDE_KINDS) or first_guides(),
        question=question,
    )


def _card(hit: Hit, asked: Asked, terms: Terms, held: Rules, today: date, calendar: SchoolCalendar) -> Card:
    return Card(
        hit,
        _name(terms, "kind", hit.kind),
        freshness(hit.confirmed_on, today=today, rule=held.of(hit.kind), is_flagged="doubt" in hit.card),
        why=reasons(hit, asked) if asked.query else (),
        lacks=lacking(hit, asked),
        lacks_words=lacks_words(hit, asked),
        is_public_holiday=hit.next is not None and calendar.is_public_holiday(timezone.localdate(hit.next)),
        has_begun=_has_begun(hit, today),
    )


def _has_begun(hit: Hit, today: date) -> bool:
    """Whether it is on now, and starts no more on the days that were wished for."""
    is_for_today = any(wish.dates and wish.dates[-1][1] == today for wish in hit.fits)
    return hit.next is not None and (hit.next < dates.now() or (is_for_today and timezone.localdate(hit.next) > today))


def _folded(cards: Iterable[Card], stands_first: Callable[[Card], bool]) -> tuple[Card, ...]:
    """The cards, near duplicates under the best of them that `stands_first`, else under the best: one source may know the
    place that another left out. All of them are still counted."""
    together: list[list[Card]] = []
    having: dict[int, list[Card]] = {}
    for card in cards:
        its = next((having[key] for key in card.hit.alike if key in having), None)
        if its is None:
            together.append(its := [])
        its.append(card)
        for key in card.hit.alike:
            having.setdefault(key, its)
    return tuple(_under(next(filter(stands_first, its), its[0]), its) for its in together)


def _under(top: Card, together: Iterable[Card]) -> Card:
    return replace(top, like_it=tuple(card for card in together if card is not top))


def _about(asked: Asked) -> tuple[tuple[str, str], ...]:
    """What tells, once the form is sent, whether how to read the question is still about the same one."""
    is_told = asked.literal or asked.without or asked.request.in_danger
    return (("about", asked.query[:LONGEST_QUESTION]),) if is_told else ()


def _corrected(asked: Asked) -> tuple[tuple[str, bool], ...]:
    typed = set(asked.query.split())
    return tuple((word, word not in typed) for word in asked.corrected.text.split()) if asked.corrected else ()


def _parts(asked: Asked) -> Iterable[Part]:
    """What was understood, each once."""
    return {part.key: part for part in asked.understood}.values()


def _heading(asked: Asked, answer: Answer) -> str:
    """What was searched for, as much of it as leaves the results in sight. A title stays in the browser's history, for anyone to
    see who picks up the phone: it names neither a postcode nor what somebody in danger wrote."""
    if answer.urgent:
        return "Search"
    said = Truncator(without_postcodes(asked.corrected.text if asked.corrected else asked.query)).words(
        WORDS_OF_HEADING
    )
    return said or "Everything in the Local Offer"


def _stands_apart(card: Card, answer: Answer) -> bool:
    """Whether it has no distance to be in order by: only where a place was given. Pages that explain keep their place in the
    ranking wherever the family is."""
    return bool(answer.request.near) and card.hit.distance_miles is None and card.hit.kind not in INFORMATION_KINDS


def _sorts(question: Question, asked: Asked) -> tuple[Step, ...]:
    return tuple(
        Step(
            name,
            (question.without("sort") if sort == "best" else question.changed("sort", sort)).href,
            is_here=asked.request.sort == sort,
        )
        for sort, name in SORT_NAMES.items()
        if sort != "near" or asked.request.near
    )


def _distances(asked: Asked) -> tuple[tuple[str, str], ...]:
    """What the list of distances offers, and the one in use, whatever was typed."""
    offered = {str(miles): f"within {miles} mile{'s' if miles > 1 else ''}" for miles in DISTANCES}
    if asked.request.miles is not None and asked.miles not in offered:
        offered[asked.miles] = f"within {asked.request.miles:g} miles"
    return (("", "any distance"), *offered.items())


def _chosen(question: Question, asked: Asked, terms: Terms) -> tuple[Step, ...]:
    """Every filter in use, with the address that takes it away."""
    request = asked.request
    steps = []
    if asked.literal:
        steps.append(Step("Exactly these words", question.without("literal").href))
    if request.age is not None:
        steps.append(Step(f"Age {request.age:g}", question.without("age").href))
    if request.near and request.miles is not None:
        text = f"Within {request.miles:g} mile{'' if request.miles == 1 else 's'} of {request.near.label}"
        steps.append(Step(text, question.without("miles").href))
    for demand in asked.demanded:
        steps.append(Step(demand.name, question.without(demand.filter, demand.value).href))
    for facet in FACET_NAMES:
        for code in request.filters.get(facet, ()):
            steps.append(Step(_name(terms, facet, code), question.without(facet, code).href))
    return tuple(steps)


def _facets(question: Question, answer: Answer, terms: Terms) -> tuple[Facet, ...]:
    facets = [
        Facet(
            name,
            title,
            tuple(_choices(question, answer, name, terms)),
            is_open=position < FACETS_OPEN_AT_FIRST or name in answer.request.filters,
        )
        for position, (name, title) in enumerate(FACET_NAMES.items())
    ]
    return tuple(facet for facet in facets if facet.choices)


def _choices(question: Question, answer: Answer, facet: str, terms: Terms) -> Iterable[Choice]:
    """The facet's choices in their own order: those with results, and those that are chosen."""
    counts = {each.value: each.count for each in answer.result.facets.get(facet, ())}
    chosen = answer.request.filters.get(facet, ())
    for code in dict.fromkeys((*terms[facet], *counts, *chosen)):
        if code not in chosen and not counts.get(code):
            continue
        term = terms[facet].get(code)
        yield Choice(
            text=_name(terms, facet, code),
            href=(question.without(facet, code) if code in chosen else question.having(facet, code)).href,
            count=counts.get(code, 0),
            selected=code in chosen,
            is_part=bool(term and term.parent),
        )


def _wider(question: Question, asked: Asked, found: tuple[Relaxation, ...], terms: Terms) -> tuple[Step, ...]:
    """Searches that ask for less, for when too little was found; those `found` first, with how much each would find."""
    chosen = {step.href: step.text for step in _narrower_taken_away(question, asked, terms)}
    counted = []
    for each in found:
        href = Question(each.parameters).href
        text = chosen.pop(href, "Without " + " and ".join(f"“{name}”" for name in each.names))
        counted.append(Step(f"{text}: {each.total}", href))
    return (*counted, *(Step(text, href) for href, text in chosen.items()))


def _narrower_taken_away(question: Question, asked: Asked, terms: Terms) -> list[Step]:
    """Searches without one of the parameters that narrow this one."""
    request = asked.request
    steps = []
    if request.near and request.miles is not None:
        farther = next((miles for miles in DISTANCES if miles > request.miles), None)
        if farther:
            steps.append(Step(f"Within {farther} miles", question.changed("miles", str(farther)).href))
        steps.append(Step("Any distance", question.without("miles").href))
    if request.age is not None:
        steps.append(Step("Any age", question.without("age").href))
    for demand in asked.demanded:
        steps.append(Step(f"Without “{demand.name}”", question.without(demand.filter, demand.value).href))
    for facet, codes in request.filters.items():
        for code in codes:
            steps.append(Step(f"Without “{_name(terms, facet, code)}”", question.without(facet, code).href))
    if asked.query and (request.filters or asked.demanded):
        steps.append(
            Step(
                f"Only the words “{Truncator(asked.query).words(WORDS_OF_HEADING)}”",
                Question(tuple(each for each in question.parameters if each[0] in ("q", HELP_NOW[0]))).href,
            )
        )
    return steps


def _name(terms: Terms, facet: str, code: str) -> str:
    """The words of a code; a code nobody gave a name is spelled out."""
    term = terms[facet].get(code)
    return term.name if term else code.replace("_", " ").replace("-", " ").capitalize()
