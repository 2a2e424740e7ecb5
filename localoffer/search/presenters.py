"""Build the search results page from the parsed query and its results, without a database query per result."""

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date

from django.template.defaultfilters import pluralize
from django.urls import reverse
from django.utils import timezone
from django.utils.text import Truncator

from localoffer.listings.cards import read_access
from localoffer.listings.facets import SESSION_KINDS
from localoffer.listings.freshness import Freshness, Rules, freshness, load_rules
from localoffer.listings.open_activities import ACTIVITY_KINDS
from localoffer.listings.related import INFORMATION_KINDS
from localoffer.listings.sessions import has_sessions
from localoffer.models import Kind, Reach
from localoffer.models.services.choices import PLACE_TO_GO
from localoffer.schedules.closures import with_requested_closures
from localoffer.schedules.descriptions import describe_missing_terms
from localoffer.schedules.occurrences import SchoolCalendar
from localoffer.search.carried import Parameters, add_to_url, get_carried
from localoffer.search.changes import WiderRadius, find_wider_radius, suggest_changes
from localoffer.search.filter_form import (
    SHARED_FACETS,
    Chip,
    Counts,
    Facet,
    FilterForm,
    build_facet,
    build_filter_form,
    iter_chips,
    name_code,
)
from localoffer.search.query_string import QueryString, SearchLink, without_postcodes
from localoffer.search.unconfirmed import Unconfirmed
from search import registry
from search.crisis.contact_choice import Contact
from search.crisis.panel import Urgent
from search.documents import PARTLY_PREFIX, SCHOOL
from search.lib import analysis, dates
from search.parser import Part
from search.parser.intent import is_education_dispute
from search.pipeline.explanations import lacks_words, list_caveats, unmatched_filters
from search.pipeline.parameters import MAX_QUERY_LENGTH, SearchParameters
from search.pipeline.run import SearchResponse
from search.query import Hit, Intent, SearchResult
from search.unmet_needs.summary import sign_summary, summarize_search

# The headings of the facets that follow the shared fields: the most important to families first.
FACET_NAMES = {
    "need": "Need",
    "topic": "Topic",
    "day": "Day",
    "time": "Time of day",
    "season": "Term time or holidays",
    "kind": "Type",
    "referral": "Referral",
    "diagnosis": "Diagnosis",
    "delivery": "How you can use it",
    "language": "Language",
}
MAX_HEADING_WORDS = 9
SORT_NAMES = {"best": "best match", "near": "nearest", "soonest": "soonest", "az": "A to Z"}

Terms = Mapping[str, Mapping[str, registry.Term]]


@dataclass(frozen=True, slots=True)
class Card:
    """A result: the hit, its freshness, and the parts of the query that it does and does not match."""

    hit: Hit
    kind_name: str
    freshness: Freshness
    lacks: tuple[str, ...] = ()
    has_begun: bool = False  # on the requested day, so show its times instead of its next date
    near_duplicates: tuple["Card", ...] = ()  # near-duplicates, grouped under this card
    caveats: tuple[str, ...] = ()  # for the requested facts that are unknown, met partly or met at only some venues
    asked_access: tuple[str, ...] = ()  # the codes that have a badge because the family asked for them
    names_a_day: bool = False  # the search does, so a place gives that day's hours

    @property
    def misses_a_filter(self) -> bool:
        return bool(self.lacks) or any(preference.is_access_need for preference in self.hit.lacks)


@dataclass(frozen=True, slots=True)
class Results:
    """The context for a results page."""

    query: str
    language: str
    translation: str  # the English terms of a query in another language
    heading: str
    total: int
    count_text: str  # the number of results, or what is shown instead
    wider_radius: WiderRadius | None
    page: int
    pages: int
    form: FilterForm
    carried: Parameters
    problems: tuple[str, ...]
    urgent: Urgent | None
    helpline: Contact | None  # shown quietly, for bullying or loneliness
    sorts: tuple[SearchLink, ...]
    hidden: tuple[tuple[str, str], ...]
    corrected: tuple[tuple[str, bool], ...]  # (word, was corrected) for each query word
    understood: tuple[SearchLink, ...]
    exactly: str
    see_also: tuple[SearchLink, ...]
    chosen: tuple[Chip, ...]
    chosen_count: int
    facets: tuple[Facet, ...]
    support: tuple[Card, ...]  # listed first under the urgent panel or the helpline
    cards: tuple[Card, ...]
    anywhere: tuple[Card, ...]
    anywhere_count: int  # includes grouped near-duplicates
    unplaced: tuple[Card, ...]  # at a venue whose distance is unknown
    near_misses: tuple[Card, ...]  # those below every result or best match; the others are in `cards`
    guesses: tuple[Hit, ...]  # with nothing that fits: the closest pages, which may well be unrelated
    decisions: tuple[Card, ...]
    changes: tuple[SearchLink, ...]
    has_mentions: bool  # an exact search would add documents that only mention the words
    is_about_schools: bool
    could_not_find: str  # signed token for the "could not find" form; contains no typed text
    question: QueryString
    whats_on_url: str = ""
    is_dispute: bool = False  # with a school or the council, so SENDIASS is offered
    near_problem: str = ""  # the one of `problems` that is about the place
    offers_map: bool = False
    offers_outings: bool = False  # so What's on and Places to go are linked
    to_check: tuple[Card, ...] = ()  # those that may suit, but do not confirm a requested fact
    unlisted: str = ""  # what was asked for, if no listing mentions it

    @property
    def is_emergency(self) -> bool:
        return self.urgent is not None and self.urgent.is_emergency

    @property
    def things_to_do_url(self) -> str:
        return add_to_url(reverse("localoffer:search"), (("q", "things to do"), *self.carried))

    @property
    def filter_form_fields(self) -> tuple[tuple[str, str], ...]:
        """The hidden fields of the filter form: every parameter that it has no visible field for."""
        facets = (*self.form.facets, *self.facets)
        checkboxes = {(facet.name, choice.code) for facet in facets for choice in facet.choices}
        parameters = self.question.hidden("page", "near", "miles", "age")
        return tuple(parameter for parameter in parameters if parameter not in checkboxes)


def build_results(
    asked: SearchParameters,
    answer: SearchResponse,
    *,
    today: date,
    calendar: SchoolCalendar,
    unconfirmed: Iterable[Unconfirmed] = (),
) -> Results:
    """Return the results page for a parsed query and its search result."""
    query_string = QueryString.of(asked)
    request = answer.request
    result = answer.result
    terms = {facet: {term.code: term for term in registry.vocabulary(facet)} for facet in ("kind", "cost")}
    review_rules = load_rules()
    is_guess = bool(request.cutoff and request.cutoff.is_guess) and not answer.unlisted
    guesses = tuple(hit for hit in result.hits if is_guess and hit.only_fills and hit.id not in answer.support_ids)
    cards = [_build_card(hit, asked, terms, review_rules, today) for hit in result.hits if hit not in guesses]
    support = tuple(replace(card, lacks=()) for card in cards if card.hit.id in answer.support_ids)
    grouped = _group_duplicates(
        (card for card in cards if card.hit.id not in answer.support_ids),
        lambda card: not (card.hit.only_fills or _lacks_distance(card, answer)),
    )
    without_distance = [card for card in grouped if _lacks_distance(card, answer)]
    anywhere = tuple(card for card in without_distance if "far" not in card.hit.card)
    changes = () if answer.unlisted else suggest_changes(asked, answer)
    end = _count_leading_cards(grouped, answer, can_be_widened=bool(changes))
    doubtful = [] if answer.unlisted else [card for card in grouped if _needs_checking(card, asked)]
    to_check = list(doubtful)
    for each in unconfirmed:
        card = _build_card(each.hit, asked, terms, review_rules, today)
        to_check.append(replace(card, caveats=(*card.caveats, *_describe_unconfirmed(each, terms))))
    chosen = _active_filters(query_string, asked)
    carried = get_carried(asked)
    counts = {facet: {item.value: item.count for item in items} for facet, items in result.facets.items()}
    whats_on_url = "" if answer.urgent else _build_whats_on_url(asked, carried)
    return Results(
        query=asked.query,
        language=asked.language,
        translation=asked.translation,
        heading=_heading(asked, answer),
        total=result.total,
        count_text=_count_text(cards, answer, leading=grouped[:end], has_unconfirmed=len(to_check) > len(doubtful)),
        wider_radius=None if answer.unlisted else find_wider_radius(asked, answer),
        page=result.page,
        pages=result.pages,
        form=build_filter_form(asked, counts),
        carried=carried,
        problems=(
            *(problem.text for problem in asked.problems),
            *answer.notices,
            *_term_dates_notices(asked, calendar),
        ),
        urgent=answer.urgent,
        helpline=answer.helpline,
        sorts=_sorts(query_string, asked, result),
        hidden=query_string.hidden("q") + _about_parameter(asked, carried),
        corrected=_corrected(asked),
        understood=tuple(SearchLink(part.name, QueryString(asked.less(part)).href) for part in _unique_parts(asked)),
        exactly=query_string.changed("literal", "1").without("without").href,
        see_also=tuple(SearchLink(term, QueryString((("q", term),)).href) for term in asked.related),
        chosen=chosen,
        chosen_count=len(chosen),
        facets=_facets(asked, counts),
        support=support,
        cards=tuple(card for card in grouped[:end] if not _lacks_distance(card, answer) and card not in doubtful),
        anywhere=anywhere,
        anywhere_count=sum(
            _lacks_distance(member, answer) for card in anywhere for member in (card, *card.near_duplicates)
        ),
        unplaced=tuple(card for card in without_distance if "far" in card.hit.card),
        near_misses=tuple(card for card in grouped[end:] if card not in doubtful),
        to_check=tuple(to_check),
        guesses=() if support else guesses,
        decisions=tuple(_build_card(hit, asked, terms, review_rules, today) for hit in _named_decisions(answer)),
        changes=changes,
        has_mentions=bool(
            result.total and request.words == asked.query.lower() and request.cutoff and request.cutoff.relevant
        ),
        is_about_schools=bool(request.wanted_codes(SCHOOL)) or request.wanted_codes("kind") == (Kind.SETTING,),
        could_not_find="" if answer.urgent else sign_summary(summarize_search(asked)),
        question=query_string,
        whats_on_url=whats_on_url,
        offers_outings=not answer.urgent and (bool(whats_on_url) or _may_be_an_outing(asked, carried)),
        is_dispute=request.intent == Intent.ADVICE and is_education_dispute(request.corrected_question),
        near_problem=asked.near_problem,
        offers_map=_is_map_useful(answer),
        unlisted=" or ".join(answer.unlisted),
    )


def _needs_checking(card: Card, asked: SearchParameters) -> bool:
    """Return whether all that keeps a card from the results is a fact that is unknown or only partly true."""
    hit = card.hit
    if not hit.only_fills or hit.kind in INFORMATION_KINDS or card.lacks or lacks_words(hit, asked):
        return False
    return any(each.filter in SHARED_FACETS or each.is_about_attending for each in hit.lacks)


def _describe_unconfirmed(unconfirmed: Unconfirmed, terms: Terms) -> list[str]:
    """Return caveats for an unknown cost and a facility that is partly there. An unknown facility has a badge."""
    caveats = []
    for chosen in unconfirmed.filters:
        if chosen.filter == "cost":
            costs = " or ".join(_term_name(terms, "cost", code) for code in chosen.codes)
            caveats.append(f"Check with the provider: {costs}")
        elif partly := unconfirmed.hit.card.get(PARTLY_PREFIX + chosen.codes[0]):
            caveats.append(partly)
    return caveats


def _may_be_an_outing(asked: SearchParameters, carried: Parameters) -> bool:
    """A question about school or benefits has no use for the other two pages."""
    request = asked.request
    if request.wants_leisure or request.intent == Intent.ATTEND:
        return True
    return request.intent == Intent.UNKNOWN and (bool(carried) or not asked.parameters)


def _build_whats_on_url(asked: SearchParameters, carried: Parameters) -> str:
    """Return What's on for the query's dates, if it asks for a school holiday or things to do on a date."""
    request = asked.request
    wanted = [preference for preference in request.preferences if not preference.refused]
    is_outing = not set(ACTIVITY_KINDS).isdisjoint(request.wanted_codes("kind"))
    spans = [span for each in wanted if is_outing or each.filter == "season" for span in each.dates]
    if not spans or not has_sessions():
        return ""
    first, last = min(spans)
    days = (("from", first.isoformat()), ("to", last.isoformat()))
    return add_to_url(reverse("localoffer:whats-on"), days + carried)


def _named_decisions(answer: SearchResponse) -> list[Hit]:
    """Return the decisions with the whole query in their title. By synonym, "swimming" finds a pooled budget."""
    words = set(analysis.query_terms(answer.request.corrected_question))
    return [hit for hit in answer.result.decisions if words <= set(analysis.tokens(hit.title))]


def _count_leading_cards(cards: Sequence[Card], answer: SearchResponse, *, can_be_widened: bool) -> int:
    """Count the cards that are offered as answers: those down to the last result.

    Without results, near misses that pass every filter are the answer, unless another day or distance has results.
    """
    cutoff = answer.request.cutoff
    if answer.result.total or answer.unlisted or can_be_widened or cutoff is None or cutoff.is_tentative:
        return max((at + 1 for at, card in enumerate(cards) if not card.hit.only_fills), default=0)
    return next((at for at, card in enumerate(cards) if card.misses_a_filter), len(cards))


def _count_text(
    cards: Sequence[Card], answer: SearchResponse, *, leading: Sequence[Card], has_unconfirmed: bool
) -> str:
    """Count the cards. Support services are listed whether they match or not, so no number would be right then."""
    total = answer.result.total
    near_misses = [card for card in cards if card.hit.only_fills]
    if any(card.hit.id in answer.support_ids for card in near_misses):
        return "best matches"
    # A number would not match the cards above "More that may help". With a filter, it confirms that filter's count.
    is_mixed = any(card.hit.only_fills for card in leading)
    if total and is_mixed and answer.result.pages == 1 and not answer.request.filters:
        return "best matches"
    if total or answer.definition:
        text = f"{total:,} result{pluralize(total)}" if total else "1 definition"
        return f"{text} and {len(near_misses)} suggestion{pluralize(near_misses)}" if near_misses else text
    if leading:
        return "best matches"
    if has_unconfirmed:
        return "no exact matches"
    if not near_misses:
        return "no results"
    return "no exact matches" if near_misses[0].misses_a_filter else "closest matches"


def _term_dates_notices(asked: SearchParameters, calendar: SchoolCalendar) -> list[str]:
    """Warn if the query names days that the term dates do not cover."""
    unknown_days = []
    for condition in (*asked.request.preferences, *asked.request.demands):
        for first, last in condition.dates:
            if day := calendar.find_unknown_day(first, last):
                unknown_days.append(day)
    if not unknown_days:
        return []
    return [describe_missing_terms(min(unknown_days))]


def _build_card(hit: Hit, asked: SearchParameters, terms: Terms, review_rules: Rules, today: date) -> Card:
    without_badge = tuple(preference for preference in hit.unknown if not preference.is_access_need)
    return Card(
        with_requested_closures(hit, asked.request),
        PLACE_TO_GO if "is_place" in hit.card else _term_name(terms, "kind", hit.kind),
        freshness(hit.confirmed_on, today=today, rule=review_rules.of(hit.kind), is_flagged="doubt" in hit.card),
        lacks=unmatched_filters(hit, asked),
        has_begun=_has_begun(hit, today),
        caveats=list_caveats(hit._replace(unknown=without_badge), asked),
        asked_access=_get_asked_access(hit, asked),
        names_a_day=bool(asked.request.wanted_codes("day")) or any(each.dates for each in asked.request.preferences),
    )


def _get_asked_access(hit: Hit, asked: SearchParameters) -> tuple[str, ...]:
    """Return the facilities that were ticked, and those in the query that the listing has or says nothing about."""
    codes = list(asked.request.filters.get("access", ()))
    provided = read_access(hit.card).yes
    for preference in asked.request.preferences:
        if preference.is_access_need:
            codes += [code for code in preference.codes if code in provided or preference in hit.unknown]
    return tuple(codes)


def _has_begun(hit: Hit, today: date) -> bool:
    """Return whether a session is under way, or there are no more starts on the requested days."""
    is_for_today = any(boost.dates and boost.dates[-1][1] == today for boost in hit.fits)
    return hit.next is not None and (hit.next < dates.now() or (is_for_today and timezone.localdate(hit.next) > today))


def _group_duplicates(cards: Iterable[Card], is_preferred: Callable[[Card], bool]) -> tuple[Card, ...]:
    """Group near-duplicates under their best preferred card, or else their best card.

    The preference matters because one source may have a venue that another lacks. All cards still count in the
    total.
    """
    groups: list[list[Card]] = []
    group_by_key: dict[int, list[Card]] = {}
    for card in cards:
        group = next((group_by_key[key] for key in card.hit.alike if key in group_by_key), None)
        if group is None:
            groups.append(group := [])
        group.append(card)
        for key in card.hit.alike:
            group_by_key.setdefault(key, group)
    return tuple(_with_duplicates(next(filter(is_preferred, group), group[0]), group) for group in groups)


def _with_duplicates(top: Card, group: Iterable[Card]) -> Card:
    return replace(top, near_duplicates=tuple(card for card in group if card is not top))


def _about_parameter(asked: SearchParameters, carried: Parameters) -> tuple[tuple[str, str], ...]:
    """Return the hidden field that detects a changed query, so that what belonged to this one can be dropped."""
    has_overrides = asked.literal or asked.without or asked.request.in_danger
    return (("about", asked.query[:MAX_QUERY_LENGTH]),) if has_overrides or carried else ()


def _corrected(asked: SearchParameters) -> tuple[tuple[str, bool], ...]:
    original = set(asked.query.split())
    return tuple((word, word not in original) for word in asked.corrected.text.split()) if asked.corrected else ()


def _unique_parts(asked: SearchParameters) -> Iterable[Part]:
    """Return the parsed filters without duplicates."""
    return {part.key: part for part in asked.understood}.values()


def _heading(asked: SearchParameters, answer: SearchResponse) -> str:
    """Return the query, truncated so that the results stay in view.

    Titles remain in the browser's history, so this never includes a full postcode or a crisis query.
    """
    if answer.urgent:
        return "Search"
    heading = Truncator(without_postcodes(asked.corrected.text if asked.corrected else asked.query)).words(
        MAX_HEADING_WORDS
    )
    return heading or "Everything in the Local Offer"


def _lacks_distance(card: Card, answer: SearchResponse) -> bool:
    """Return whether the search has a location but the card has no distance.

    Guides and near misses are exempt: they keep their rank wherever the family is.
    """
    is_exempt = card.hit.only_fills or card.hit.kind in INFORMATION_KINDS
    return bool(answer.request.near) and card.hit.distance_miles is None and not is_exempt


def _is_map_useful(answer: SearchResponse) -> bool:
    """Return whether there are venues to compare, for a family that is not just asking for advice."""
    if answer.request.intent == Intent.ADVICE and not answer.request.near:
        return False
    matches = [hit for hit in answer.result.hits if not hit.only_fills]
    return sum(len(hit.places) for hit in matches if hit.reach == Reach.PLACE) > 1


def _sorts(query_string: QueryString, asked: SearchParameters, result: SearchResult) -> tuple[SearchLink, ...]:
    """Return the order in use and those that would help with these results, or nothing if there is no choice."""
    matches = [hit for hit in result.hits if not hit.only_fills]
    offered = {"best", asked.request.sort}
    if sum(hit.distance_miles is not None for hit in matches) > 1:
        offered.add("near")
    if sum(hit.kind in SESSION_KINDS and hit.next is not None for hit in matches) > 1:
        offered.add("soonest")
    if result.pages > 1:
        offered.add("az")
    if len(offered) == 1:
        return ()
    return tuple(
        SearchLink(
            name,
            (query_string.without("sort") if sort == "best" else query_string.changed("sort", sort)).href,
            is_here=asked.request.sort == sort,
        )
        for sort, name in SORT_NAMES.items()
        if sort in offered
    )


def _active_filters(query_string: QueryString, asked: SearchParameters) -> tuple[Chip, ...]:
    chips = list(iter_chips(asked, query_string, FACET_NAMES))
    for other in asked.demanded:
        chips.append(Chip(other.filter, other.name, query_string.without(other.filter, other.value)))
    if asked.literal:
        chips.append(Chip("literal", "Exactly these words", query_string.without("literal")))
    return tuple(chips)


def _facets(asked: SearchParameters, counts: Counts) -> tuple[Facet, ...]:
    first, *others = (build_facet(name, title, asked, counts) for name, title in FACET_NAMES.items())
    return tuple(facet for facet in (replace(first, is_open=True), *others) if facet.choices)


def _term_name(terms: Terms, facet: str, code: str) -> str:
    """Return a term's name, or a readable form of its code if it is unknown."""
    term = terms[facet].get(code)
    return term.name if term else name_code(code)
