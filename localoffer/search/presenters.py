"""Build the search results page from the parsed query and its results, without a database query per result.

`asked` is the parsed query and its filters, and `answer` is what the search returned. A near miss (`Hit.only_fills`)
matches only part of the query. It may be shown, but is not counted in the total.
"""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace
from datetime import date
from itertools import takewhile

from django.template.defaultfilters import pluralize
from django.utils.text import Truncator

from localoffer.listings.freshness import load_rules
from localoffer.listings.related import INFORMATION_KINDS
from localoffer.listings.selectors import ACTIVITY_KINDS
from localoffer.models import Kind, Reach
from localoffer.schedules.descriptions import describe_missing_terms
from localoffer.schedules.occurrences import SchoolCalendar
from localoffer.search.carried import Parameters, get_carried
from localoffer.search.changes import WiderRadius, find_wider_radius, suggest_changes
from localoffer.search.controls import build_facets, build_filter_chips, build_sort_links
from localoffer.search.filter_form import (
    PREFILLED,
    SHARED_FACETS,
    Chip,
    Facet,
    FilterForm,
    build_filter_form,
    get_understood_values,
)
from localoffer.search.query_string import QueryString, SearchLink, without_postcodes
from localoffer.search.results import Result, add_session_keys, build_result, group_duplicates
from localoffer.search.unconfirmed import Unconfirmed, describe_unconfirmed
from search.crisis.contact_choice import Contact
from search.crisis.panel import Urgent
from search.documents import SCHOOL
from search.lib import analysis
from search.parser import Part
from search.parser.intent import is_education_dispute
from search.pipeline.explanations import lacks_words
from search.pipeline.parameters import MAX_QUERY_LENGTH, SearchParameters
from search.pipeline.run import SearchResponse
from search.query import Hit, Intent
from search.unmet_needs.summary import sign_summary, summarize_search

MAX_HEADING_WORDS = 9


@dataclass(frozen=True, slots=True, kw_only=True)
class Results:
    """The context for a results page. Make one with `build_results()`."""

    asked: SearchParameters
    answer: SearchResponse

    # Above the results.
    heading: str
    count_text: str  # the number of results, or what is shown instead
    problems: tuple[str, ...]
    corrected: tuple[tuple[str, bool], ...]  # (word, was corrected) for each query word
    hidden: tuple[tuple[str, str], ...]  # the hidden fields of the search box

    # Filters and order.
    form: FilterForm
    facets: tuple[Facet, ...]  # those that follow the form's fields
    understood: tuple[SearchLink, ...]  # the filters read from the query, each as a link that removes it
    chosen: tuple[Chip, ...]  # the filters set in the form
    carried: Parameters  # the filters that links take to other pages
    sorts: tuple[SearchLink, ...]

    # The lists of results, from the top of the page.
    support: tuple[Result, ...]  # listed first under the urgent panel or the helpline
    cards: tuple[Result, ...]
    anywhere: tuple[Result, ...]  # online, by phone or at home, if the search has a location
    unplaced: tuple[Result, ...]  # at a venue whose distance is unknown
    to_check: tuple[Result, ...]  # those that may suit, but do not confirm a requested fact
    near_misses: tuple[Result, ...]  # those below every result or best match; the others are in `cards`
    guesses: tuple[Hit, ...]  # with nothing that fits: the closest pages, which may well be unrelated
    decisions: tuple[Result, ...]  # the council's

    # Next steps.
    wider_radius: WiderRadius | None
    changes: tuple[SearchLink, ...]  # those that give more results, such as "Any day"
    see_also: tuple[SearchLink, ...]
    outing_days: tuple[date, date] | None  # the first and last, for the links to What's on and Places to go
    could_not_find: str  # signed token for the "could not find" form; contains no typed text

    @property
    def query(self) -> str:
        return self.asked.query

    @property
    def language(self) -> str:
        return self.asked.language

    @property
    def translation(self) -> str:
        """The English terms of a query in another language."""
        return self.asked.translation

    @property
    def near_problem(self) -> str:
        """The one of `problems` that is about the place."""
        return self.asked.near_problem

    @property
    def question(self) -> QueryString:
        """The query string of this search, from which links to others are built."""
        return QueryString.of(self.asked)

    @property
    def exactly(self) -> str:
        """The URL of a search for exactly the typed words."""
        return self.question.changed("literal", "1").without("without").href

    @property
    def total(self) -> int:
        return self.answer.result.total

    @property
    def page(self) -> int:
        return self.answer.result.page

    @property
    def pages(self) -> int:
        return self.answer.result.pages

    @property
    def chosen_count(self) -> int:
        return len(self.chosen)

    @property
    def anywhere_count(self) -> int:
        """The number of listings in `anywhere`, including near-duplicates that have no distance either."""
        members = [member for card in self.anywhere for member in (card, *card.near_duplicates)]
        return sum(_lacks_distance(member, self.answer) for member in members)

    @property
    def unlisted(self) -> str:
        """The search's main word, if no listing mentions it."""
        return self.answer.unlisted

    @property
    def urgent(self) -> Urgent | None:
        return self.answer.urgent

    @property
    def helpline(self) -> Contact | None:
        """Shown quietly, for bullying or loneliness."""
        return self.answer.helpline

    @property
    def is_emergency(self) -> bool:
        return self.answer.is_emergency

    @property
    def is_folded(self) -> bool:
        """True after a clear emergency, when only the support services are in view."""
        return self.answer.is_clear_emergency

    @property
    def folded_cards(self) -> tuple[Result, ...]:
        return (*self.cards, *self.anywhere, *self.unplaced, *self.to_check, *self.near_misses)

    @property
    def has_mentions(self) -> bool:
        """True if an exact search would add documents that only mention the words."""
        request = self.answer.request
        is_only_words = request.words == self.query.lower()
        return bool(self.total and is_only_words and request.cutoff and request.cutoff.relevant)

    @property
    def is_about_schools(self) -> bool:
        request = self.answer.request
        return bool(request.wanted_codes(SCHOOL)) or request.wanted_codes("kind") == (Kind.SETTING,)

    @property
    def is_dispute(self) -> bool:
        """True for a disagreement with a school or the council, so SENDIASS is offered."""
        request = self.answer.request
        return request.intent == Intent.ADVICE and is_education_dispute(request.corrected_question)

    @property
    def offers_map(self) -> bool:
        return _is_map_useful(self.answer)

    @property
    def offers_outings(self) -> bool:
        """True if the page links to What's on and Places to go."""
        if self.urgent:
            return False
        return bool(self.outing_days) or _may_be_an_outing(self.asked, self.carried)

    @property
    def is_day_out(self) -> bool:
        return self.offers_outings and self.asked.request.wants_places

    @property
    def filter_form_fields(self) -> tuple[tuple[str, str], ...]:
        """The hidden fields of the filter form: every parameter that it has no visible field for."""
        facets = (*self.form.facets, *self.facets)
        checkboxes = {(facet.name, choice.code) for facet in facets for choice in facet.choices}
        parameters = self.question.hidden("page", "near", "miles", "age")
        hidden = tuple(parameter for parameter in parameters if parameter not in checkboxes)
        return (*hidden, PREFILLED) if get_understood_values(self.asked) else hidden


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
    review_rules = load_rules()

    def card_for(hit: Hit) -> Result:
        return build_result(hit, asked, review_rules, today)

    is_guess = bool(request.cutoff and request.cutoff.is_guess) and not answer.unlisted
    guesses = tuple(hit for hit in result.hits if is_guess and hit.only_fills and hit.id not in answer.support_ids)
    cards = add_session_keys([card_for(hit) for hit in result.hits if hit not in guesses])
    support = tuple(replace(card, lacks=()) for card in cards if card.hit.id in answer.support_ids)
    others = [card for card in cards if card.hit.id not in answer.support_ids]
    grouped = group_duplicates(others, lambda card: not (card.hit.only_fills or _lacks_distance(card, answer)))
    without_distance = [card for card in grouped if _lacks_distance(card, answer)]

    changes = () if answer.unlisted else suggest_changes(asked, answer)
    leading_count = _count_leading_cards(grouped, answer, can_be_widened=bool(changes))
    leading = grouped[:leading_count]
    trailing = grouped[leading_count:]

    doubtful = [] if answer.unlisted else [card for card in grouped if _needs_checking(card, asked)]
    unconfirmed_cards = []
    for candidate in unconfirmed:
        card = card_for(candidate.hit)
        caveats = (*card.caveats, *describe_unconfirmed(candidate))
        unconfirmed_cards.append(replace(card, caveats=caveats))

    carried = get_carried(asked)
    counts = {facet: {code.value: code.count for code in codes} for facet, codes in result.facets.items()}
    parsing_problems = [problem.text for problem in asked.problems]
    return Results(
        asked=asked,
        answer=answer,
        heading=_heading(asked, answer),
        count_text=_count_text(cards, answer, leading=leading, has_unconfirmed=bool(unconfirmed_cards)),
        problems=(*parsing_problems, *answer.notices, *_term_dates_notices(asked, calendar)),
        corrected=_corrected(asked),
        hidden=query_string.hidden("q") + _about_parameter(asked, carried),
        form=build_filter_form(asked, counts),
        facets=build_facets(asked, counts),
        understood=tuple(SearchLink(part.name, QueryString(asked.less(part)).href) for part in _unique_parts(asked)),
        chosen=build_filter_chips(query_string, asked),
        carried=carried,
        sorts=build_sort_links(query_string, asked, result),
        support=support,
        cards=tuple(card for card in leading if not _lacks_distance(card, answer) and card not in doubtful),
        anywhere=tuple(card for card in without_distance if "far" not in card.hit.card),
        unplaced=tuple(card for card in without_distance if "far" in card.hit.card),
        to_check=(*doubtful, *unconfirmed_cards),
        near_misses=tuple(card for card in trailing if card not in doubtful),
        guesses=() if support else guesses,
        decisions=tuple(card_for(hit) for hit in _named_decisions(answer)),
        wider_radius=None if answer.unlisted else find_wider_radius(asked, answer),
        changes=changes,
        see_also=tuple(SearchLink(term, QueryString((("q", term),)).href) for term in asked.related),
        outing_days=None if answer.urgent else _find_outing_days(asked),
        could_not_find="" if answer.urgent else sign_summary(summarize_search(asked)),
    )


def _needs_checking(card: Result, asked: SearchParameters) -> bool:
    """Return whether all that keeps a card from the results is a fact that is unknown or only partly true."""
    hit = card.hit
    if not hit.only_fills or hit.kind in INFORMATION_KINDS or card.lacks or lacks_words(hit, asked):
        return False
    return any(preference.filter in SHARED_FACETS or preference.is_about_attending for preference in hit.lacks)


def _may_be_an_outing(asked: SearchParameters, carried: Parameters) -> bool:
    """Return whether What's on and Places to go could help. They cannot with a question about school or benefits."""
    request = asked.request
    if request.wants_leisure or request.intent == Intent.ATTEND:
        return True
    return request.intent == Intent.UNKNOWN and (bool(carried) or not asked.parameters)


def _find_outing_days(asked: SearchParameters) -> tuple[date, date] | None:
    """Return the query's dates, if it asks for a school holiday or things to do on a date."""
    request = asked.request
    wanted = [preference for preference in request.preferences if not preference.refused]
    is_outing = not set(ACTIVITY_KINDS).isdisjoint(request.wanted_codes("kind"))
    spans = [span for preference in wanted if is_outing or preference.filter == "season" for span in preference.dates]
    return min(spans, default=None)


def _named_decisions(answer: SearchResponse) -> list[Hit]:
    """Return the council's decisions that have every word of the query in their title.

    Looser matches mislead: through the synonym "pool", a search for swimming finds a pooled budget.
    """
    words = set(analysis.query_terms(answer.request.corrected_question))
    return [hit for hit in answer.result.decisions if words <= set(analysis.tokens(hit.title))]


def _count_leading_cards(cards: Sequence[Result], answer: SearchResponse, *, can_be_widened: bool) -> int:
    """Count the cards that are offered as answers: those down to the last result.

    Without results, near misses that pass every filter are the answer, unless another day or distance has results.
    """
    cutoff = answer.request.cutoff
    if answer.result.total or answer.unlisted or can_be_widened or cutoff is None or cutoff.is_tentative:
        result_positions = [position for position, card in enumerate(cards, start=1) if not card.hit.only_fills]
        return max(result_positions, default=0)
    passing = takewhile(lambda card: not card.misses_a_filter, cards)
    return len(list(passing))


def _count_text(
    cards: Sequence[Result], answer: SearchResponse, *, leading: Sequence[Result], has_unconfirmed: bool
) -> str:
    """Return the text beside the heading, such as "12 results", or "best matches" if a number would mislead.

    Support services are listed whether they match or not, so no number is right when one of them is a near miss.
    """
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


def _about_parameter(asked: SearchParameters, carried: Parameters) -> tuple[tuple[str, str], ...]:
    """Return the hidden field that detects a changed query, so that what belonged to this one can be dropped."""
    has_overrides = asked.literal or asked.without or asked.request.in_danger
    return (("about", asked.query[:MAX_QUERY_LENGTH]),) if has_overrides or carried else ()


def _corrected(asked: SearchParameters) -> tuple[tuple[str, bool], ...]:
    if not asked.corrected:
        return ()
    original = set(asked.query.split())
    return tuple((word, word not in original) for word in asked.corrected.text.split())


def _unique_parts(asked: SearchParameters) -> Iterable[Part]:
    """Return the parsed filters without duplicates."""
    return {part.key: part for part in asked.understood}.values()


def _heading(asked: SearchParameters, answer: SearchResponse) -> str:
    """Return the query, truncated so that the results stay in view.

    Titles remain in the browser's history, so this never includes a full postcode or a crisis query.
    """
    if answer.urgent:
        return "Search"
    query = asked.corrected.text if asked.corrected else asked.query
    heading = Truncator(without_postcodes(query)).words(MAX_HEADING_WORDS)
    return heading or "Everything in the Local Offer"


def _lacks_distance(card: Result, answer: SearchResponse) -> bool:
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
