"""Search results under the urgent panel: support services first, and no leisure activity matched on dangerous words."""

from collections.abc import Iterable, Sequence
from dataclasses import replace
from functools import cache

from search.backends import local_engine
from search.crisis import classifier
from search.crisis import detection as crisis_detection
from search.crisis.theme_help import SERVICE_NAMES
from search.lib import analysis
from search.lib.data_files import lines
from search.models import CrisisTheme
from search.parser import HAPPENING
from search.query import Concept, Hit, Preference, SearchRequest, SearchResult, any_of
from search.semantic import example_phrases

LEISURE_TOPIC = "things-to-do"
NO_LEISURE = (Preference("kind", HAPPENING, refused=True), Preference("topic", (LEISURE_TOPIC,), refused=True))
# Two leaves the best match for the query itself, such as an eating disorder service, in the top three.
SUPPORT_COUNT = 2
# Long messages raise many false alarms, and "CAMHS" is a phrase too. One service leaves the other results in view.
SUPPORT_COUNT_IF_UNCERTAIN = 1
# Names of activities that are just as common in a description of danger: "running away", "left overnight".
AMBIGUOUS_ACTIVITIES = frozenset(
    {"running", "climbing", "swim", "pool", "park", "playground", "forest", "outdoors", "overnight", "residential"}
)
# After one of these, an activity is where the danger is: "at football", "in the swimming pool".
PLACE_WORDS = frozenset({"at", "in", "from", "off", "on", "during", "after"})


def restrict_request(request: SearchRequest) -> SearchRequest:
    """Return the request to run under the urgent panel.

    Places and methods are never search terms. Leisure activities are excluded unless the user asks for one in other
    words, and then the words of a crisis phrase are not search terms either."""
    text = request.full_text
    # `request.words` has its spelling corrected, so it can name a place that the typed text does not.
    dangerous = crisis_detection.find_place_and_method_stems(f"{text} {request.words}")
    phrase_stems = crisis_detection.find_phrase_stems(text)
    if _asks_for_leisure(request, text, dangerous | phrase_stems):
        dangerous |= phrase_stems
    else:
        request = replace(request, demands=(*request.demands, *NO_LEISURE))
        if crisis_detection.find_dangers(text):
            # Some activities are filed as services, so "collapsed at football" must not search for football.
            dangerous |= {analysis.stem(word) for word in analysis.plain(text) if word in _activity_names()}
            wanted = tuple(each for each in request.preferences if each.filter not in {"kind", "topic"} or each.refused)
            request = replace(request, preferences=wanted)
    return _remove_terms(request, dangerous, _support_names(text)) if dangerous else request


def find_support(request: SearchRequest) -> tuple[Hit, ...]:
    """Return the support services to list first. The user's filters do not apply to them."""
    text = request.full_text
    if not (_is_known_danger(text) or _may_need_general_support(text)):
        return ()
    names = _support_names(text)
    # A listing that only mentions "refuge" or "urgent care" in passing is no help. For an unknown danger it may be.
    concept = any_of(names, is_loose=_is_known_danger(text))
    support = replace(_support_request(names), concepts=(concept,), near=request.near, demands=NO_LEISURE)
    hits = [hit for hit in local_engine().search(support).hits if hit.fits_all and not hit.closed]
    return tuple(hits[: SUPPORT_COUNT if _is_clear_danger(text) else SUPPORT_COUNT_IF_UNCERTAIN])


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


def _is_known_danger(text: str) -> bool:
    return bool(crisis_detection.find_dangers(text) or crisis_detection.find_behaviour(text))


def _may_need_general_support(text: str) -> bool:
    """General support is mostly for mental health, which the classifier can rule out only in a short message."""
    return (
        len(analysis.plain(text)) > classifier.WINDOW_SIZE
        or crisis_detection.is_named(text)
        or bool(crisis_detection.find_place_and_method_stems(text))
        or crisis_detection.may_be_mental_health(text)
    )


def _is_clear_danger(text: str) -> bool:
    if crisis_detection.find_crisis_services(text) or crisis_detection.find_place_and_method_stems(text):
        return True
    is_short = len(analysis.plain(text)) <= classifier.WINDOW_SIZE
    return is_short and _is_known_danger(text) and not crisis_detection.is_named(text)


def _support_names(text: str) -> tuple[str, ...]:
    if not _is_known_danger(text) and crisis_detection.find_place_and_method_stems(text):
        return SERVICE_NAMES[CrisisTheme.MENTAL_HEALTH]
    return crisis_detection.find_service_names(text)


def _support_request(names: Sequence[str]) -> SearchRequest:
    return SearchRequest(concepts=(any_of(names),), themes=example_phrases.about(names), meant=" ".join(names))


def _asks_for_leisure(request: SearchRequest, text: str, dangerous: frozenset[str]) -> bool:
    leisure = {*HAPPENING, LEISURE_TOPIC}
    if not leisure.isdisjoint((*request.filters.get("kind", ()), *request.filters.get("topic", ()))):
        return True
    dangers = crisis_detection.find_dangers(text)
    if {*dangers} - {CrisisTheme.MENTAL_HEALTH}:
        return False  # The activity is part of the story: "missing from holiday club", "my swimming coach hurts me".
    wanted = (code for each in (*request.preferences, *request.demands) if not each.refused for code in each.codes)
    words = analysis.plain(text)
    is_asked_for = [
        analysis.stem(word) not in dangerous and not (dangers and PLACE_WORDS.intersection(words[max(0, at - 2) : at]))
        for at, word in enumerate(words)
        if word in _activity_names()
    ]
    if dangers and is_asked_for:
        return any(is_asked_for)
    return any(is_asked_for) or not leisure.isdisjoint(wanted)


def _remove_terms(request: SearchRequest, stems: frozenset[str], support_names: Sequence[str]) -> SearchRequest:
    """Remove `stems` from everything that is matched. If no search term is left, search for support instead."""

    def clean_text(text: str) -> str:
        return " ".join(word for word in text.split() if stems.isdisjoint(analysis.tokens(word)))

    def clean_concepts(concepts: Iterable[Concept]) -> tuple[Concept, ...]:
        return tuple(each for each in concepts if stems.isdisjoint(each.ways[0].tokens))

    support = _support_request(support_names)
    concepts, meant = clean_concepts(request.concepts), clean_text(request.meant)
    # The topics were inferred from the whole message, so "jumping" may have suggested trampolining.
    topics = example_phrases.themes(meant, len(concepts)) if request.themes else ()
    cleaned = replace(
        request,
        words=clean_text(request.words),
        concepts=concepts,
        verbatim=None,
        hints=clean_text(request.hints),
        asides=clean_concepts(request.asides),
        themes=(*support.themes, *topics),
        meant=meant,
    )
    if cleaned.concepts or (cleaned.words and not request.concepts):
        return cleaned
    return replace(cleaned, concepts=support.concepts, meant=support.meant)


@cache
def _activity_names() -> frozenset[str]:
    names = {name.strip() for line in lines("leisure_activities.txt") for name in line.split(",")}
    return frozenset(names - AMBIGUOUS_ACTIVITIES)
