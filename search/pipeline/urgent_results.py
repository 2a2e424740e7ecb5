"""Results when there is danger: support services first, and no leisure activity matched on dangerous words."""

from collections.abc import Iterable, Sequence
from dataclasses import replace
from functools import cache

from search.backends import local_engine
from search.crisis.assessment import Assessment, assess
from search.documents import LEISURE_TOPIC, PLACE
from search.lib import analysis
from search.lib.data_files import lines
from search.models import CrisisTheme
from search.parser import HAPPENING
from search.query import Concept, Cutoff, Hit, Preference, SearchRequest, SearchResult, any_of
from search.semantic import example_phrases

NO_ACTIVITIES = Preference("kind", (*HAPPENING, PLACE), refused=True)
NO_LEISURE = (NO_ACTIVITIES, Preference("topic", (LEISURE_TOPIC,), refused=True))
# Names of activities that are just as common in a description of danger: "running away", "left overnight".
AMBIGUOUS_ACTIVITIES = frozenset(
    {"running", "climbing", "swim", "pool", "park", "playground", "forest", "outdoors", "overnight", "residential"}
)
# After one of these, an activity is where the danger is: "at football", "in the swimming pool".
PLACE_WORDS = frozenset({"at", "in", "from", "off", "on", "during", "after"})


def assess_request(request: SearchRequest) -> Assessment:
    return assess(
        request.full_text, corrected=request.corrected_question, language=request.language, in_danger=request.in_danger
    )


def make_request_safe(request: SearchRequest, assessment: Assessment) -> SearchRequest:
    """Return the request to run. It changes in an emergency, or if a possible danger names a place or method.

    Places and methods are never search terms. Leisure activities are excluded unless the user asks for one in other
    words, and then the words of a crisis phrase are not search terms either."""
    if not (assessment.is_emergency or assessment.place_and_method_stems):
        return request
    text = request.full_text
    dangerous = assessment.place_and_method_stems
    if _asks_for_leisure(request, assessment):
        dangerous |= assessment.phrase_stems
    else:
        request = replace(request, demands=(*request.demands, *NO_LEISURE))
        if assessment.is_emergency and assessment.dangers:
            # Some activities are filed as services, so "collapsed at football" must not search for football.
            dangerous |= {analysis.stem(word) for word in analysis.plain(text) if word in _activity_names()}
            wanted = tuple(
                preference
                for preference in request.preferences
                if preference.filter not in {"kind", "topic"} or preference.refused
            )
            request = replace(request, preferences=wanted)
    return _remove_terms(request, dangerous, assessment) if dangerous else request


def find_first_results(request: SearchRequest, assessment: Assessment) -> tuple[Hit, ...]:
    """Return the support services or the guide to list first. The user's filters do not apply to the services."""
    if assessment.guide_names and "kind" not in request.filters:
        return find_guide(assessment.guide_names)
    support = assessment.support
    if not support.count:
        return ()
    # A listing that only mentions "refuge" or "urgent care" in passing is no help. For an unknown danger it may be.
    concept = any_of(support.names, is_loose=not support.is_general)
    search = replace(_support_request(support.names), concepts=(concept,), near=request.near, demands=NO_LEISURE)
    hits = [hit for hit in local_engine().search(search).hits if hit.fits_all and not hit.closed]
    # Any guide after the best only shares its topic, as bereavement does with suicide.
    guides = [hit for hit in hits if hit.kind == "guide"]
    hits = [hit for hit in hits if hit not in guides[1:]]
    return tuple(hits[: support.count])


def find_guide(names: tuple[str, ...]) -> tuple[Hit, ...]:
    """Return the best guide with one of `names` outside its body, if the site has one."""
    request = SearchRequest(concepts=(any_of(names, is_loose=True),), filters={"kind": ("guide",)})
    return tuple(hit for hit in local_engine().search(request).hits if hit.fits_all)[:1]


def find_safety_guide(names: tuple[str, ...]) -> tuple[Hit, ...]:
    """Return the guide on a danger, ranked by meaning as its support services are. Several may share its topic."""
    request = replace(_support_request(names), concepts=(any_of(names, is_loose=True),), filters={"kind": ("guide",)})
    return tuple(hit for hit in local_engine().search(request).hits if hit.fits_all)[:1]


def remove_filler(result: SearchResult, cutoff: Cutoff | None = None) -> SearchResult:
    """Return the page without the partial matches that pad out a short list.

    A guide that ranks first stays if the cutoff is sure of it, such as restraint for "locked in a room at school".
    """
    hits = [hit for hit in result.hits if not hit.only_fills]
    is_sure = cutoff is not None and not (cutoff.is_guess or cutoff.is_tentative)
    guides = [hit for hit in result.hits[:1] if is_sure and hit.only_fills and hit.kind == "guide"]
    return replace(result, hits=(*guides, *hits))


def put_first(support: Sequence[Hit], result: SearchResult) -> SearchResult:
    """Return the page with `support` at the top of page 1 and left out of later pages.

    Page 1 grows to make room, so no result is lost and the total and the number of pages do not change."""
    support_ids = {hit.id for hit in support}
    rest = tuple(hit for hit in result.hits if hit.id not in support_ids)
    if result.page > 1:
        # Repeat a support service rather than show an empty last page.
        return replace(result, hits=rest or result.hits)
    on_page = {hit.id: hit for hit in result.hits}
    first = (on_page.get(hit.id, hit._replace(matched_all_words=False, only_fills=True)) for hit in support)
    return replace(result, hits=(*first, *rest))


def _support_request(names: Sequence[str]) -> SearchRequest:
    return SearchRequest(concepts=(any_of(names),), themes=example_phrases.about(names), meant=" ".join(names))


def _asks_for_leisure(request: SearchRequest, assessment: Assessment) -> bool:
    leisure = {*HAPPENING, PLACE, LEISURE_TOPIC}
    if not leisure.isdisjoint((*request.filters.get("kind", ()), *request.filters.get("topic", ()))):
        return True
    dangers = assessment.dangers
    if {*dangers} - {CrisisTheme.MENTAL_HEALTH}:
        return False  # The activity is part of the story: "missing from holiday club", "my swimming coach hurts me".
    wanted = (
        code
        for criterion in (*request.preferences, *request.demands)
        if not criterion.refused
        for code in criterion.codes
    )
    words = analysis.plain(request.full_text)
    dangerous = assessment.place_and_method_stems | assessment.phrase_stems
    is_asked_for = [
        analysis.stem(word) not in dangerous and not (dangers and PLACE_WORDS.intersection(words[max(0, at - 2) : at]))
        for at, word in enumerate(words)
        if word in _activity_names()
    ]
    if dangers and is_asked_for:
        return any(is_asked_for)
    return any(is_asked_for) or not leisure.isdisjoint(wanted)


def _remove_terms(request: SearchRequest, stems: frozenset[str], assessment: Assessment) -> SearchRequest:
    """Remove `stems` from everything that is matched. If no search term is left, search for support instead."""

    def clean_text(text: str) -> str:
        return " ".join(word for word in text.split() if stems.isdisjoint(analysis.tokens(word)))

    def clean_concepts(concepts: Iterable[Concept]) -> tuple[Concept, ...]:
        return tuple(concept for concept in concepts if stems.isdisjoint(concept.ways[0].tokens))

    support = _support_request(assessment.support.names)
    concepts = clean_concepts(request.concepts)
    meant = clean_text(request.meant)
    # The topics were inferred from the whole message, so "jumping" may have suggested trampolining.
    topics = example_phrases.themes(meant, len(concepts)) if request.themes else ()
    if assessment.is_emergency:
        topics = (*support.themes, *topics)
    cleaned = replace(
        request,
        words=clean_text(request.words),
        concepts=concepts,
        verbatim=None,
        hints=clean_text(request.hints),
        asides=clean_concepts(request.asides),
        themes=topics,
        meant=meant,
    )
    if cleaned.concepts or (cleaned.words and not request.concepts):
        return cleaned
    return replace(cleaned, concepts=support.concepts, meant=support.meant)


@cache
def _activity_names() -> frozenset[str]:
    names = {name.strip() for line in lines("leisure_activities.txt") for name in line.split(",")}
    return frozenset(names - AMBIGUOUS_ACTIVITIES)
