"""Notice a search for something to do that no listing mentions, and offer the nearest things to do instead."""

import re
from collections.abc import Sequence
from dataclasses import replace

from search.backends import embedded_engine
from search.crisis.assessment import Assessment
from search.documents import ADVICE_KINDS
from search.lexicon import thesaurus
from search.lib import analysis
from search.lib.language_codes import ENGLISH
from search.parser.activities import Activity, find_wanted_activities, load_activities
from search.pipeline.promotions import add_promoted
from search.query import MAX_NEAR_MISSES, Intent, Preference, SearchRequest, SearchResult, any_of

# "Where can he" and "is there" only ask for a listing.
_QUESTION = re.compile(r"(?:how|why|when|should|can|could|will|do|does|is|are|what (?:is|are))\b(?! there)")
_ONLY_LISTINGS = Preference("kind", ADVICE_KINDS, refused=True)


def find_unlisted(request: SearchRequest, assessment: Assessment) -> list[Activity]:
    """Return the activities to say have no listing, unless an editor has promoted a result for the search."""
    activities = _find_unmentioned(request, assessment)
    if activities and add_promoted((), request):
        return []
    return activities


def _find_unmentioned(request: SearchRequest, assessment: Assessment) -> list[Activity]:
    """Return the activities that the query asks for, if no listing mentions any of them. Filters do not count."""
    if assessment.urgent or assessment.guide_names or not _may_want_a_listing(request):
        return []
    activities = find_wanted_activities(request)
    if not activities:
        return _find_unknown_activity(request)
    if any(activity.is_help for activity in activities) or not _is_the_subject(activities, request):
        return []
    return [] if _is_any_mentioned(activities) else activities


def ask_for_nearest(request: SearchRequest, unlisted: Sequence[Activity]) -> SearchRequest:
    """Search only things to do, and for the broader activity if there is one: dance for ballet."""
    request = replace(request, excluded=request.excluded | embedded_engine().find_all_but_leisure(), page=1)
    broader = " ".join(activity.kind_of for activity in unlisted).strip()
    if not broader:
        return request
    return replace(request, words=broader, concepts=thesaurus.concepts(broader), meant=broader, verbatim=None)


def keep_as_suggestions(result: SearchResult) -> SearchResult:
    """Return the first few hits, none of which counts as a result."""
    hits = tuple(hit._replace(only_fills=True) for hit in result.hits[:MAX_NEAR_MISSES])
    return replace(result, total=0, page=1, pages=1, hits=hits, facets={})


def _may_want_a_listing(request: SearchRequest) -> bool:
    if request.language != ENGLISH or request.with_decisions or request.intent in (Intent.ADVICE, Intent.SCHOOL):
        return False
    return not _QUESTION.match(" ".join(analysis.plain(request.corrected_question)))


def _is_the_subject(activities: Sequence[Activity], request: SearchRequest) -> bool:
    """Return whether the query wants to attend or has no other keyword. "Scared of restaurants" is a need."""
    if request.intent == Intent.ATTEND:
        return True
    named = analysis.tokens(" ".join(_list_phrases(activities)))
    return set(analysis.query_terms(request.words)).issubset(named)


def _is_any_mentioned(activities: Sequence[Activity]) -> bool:
    """Return whether a listing has one of the activities, or a narrower one: judo for martial arts."""
    names = {activity.name for activity in activities}
    narrower = [activity for activity in load_activities() if activity.kind_of in names]
    phrases = [phrase for phrase in _list_phrases([*activities, *narrower]) if _may_be_in_use(phrase)]
    if not phrases:
        return False
    mention = SearchRequest(concepts=(any_of(phrases),), demands=(_ONLY_LISTINGS,))
    return bool(embedded_engine().totals([mention])[0])


def _may_be_in_use(phrase: str) -> bool:
    """The index matches stems, but a fenced garden does not mention fencing."""
    indexed = embedded_engine().lexicon().words
    return all(word in indexed for word in analysis.plain(phrase) if word.endswith("ing"))


def _find_unknown_activity(request: SearchRequest) -> list[Activity]:
    """Return the subject of a club or class, as in "bagpipe lessons", if nothing on the site has it or a synonym."""
    if not (request.names_a_topic and "activity" in request.wanted_codes("kind")):
        return []
    mentions = [SearchRequest(concepts=(concept,)) for concept in request.concepts]
    return [] if any(embedded_engine().totals(mentions)) else [Activity(request.words)]


def _list_phrases(activities: Sequence[Activity]) -> list[str]:
    return [phrase for activity in activities for phrase in activity.phrases]
