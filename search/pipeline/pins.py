"""Find what goes above the ranked results: urgent support, a promoted result, an exact title, places or a definition."""

import re
from collections.abc import Sequence
from dataclasses import replace
from itertools import pairwise

from search import registry
from search.backends import embedded_engine, engine, local_engine
from search.crisis.assessment import Assessment
from search.documents import BOARD, GUIDE_KINDS, HAPPENING, LEISURE_TOPIC, NAMES, PLACE, STRATEGY, STUB, TRANSLATION
from search.lexicon import thesaurus
from search.lib import analysis
from search.lib.language_codes import ENGLISH
from search.pipeline.sessions import require_same_session, require_same_venue
from search.query import (
    BACKFILL_THRESHOLD,
    Concept,
    Cutoff,
    Definition,
    Hit,
    Preference,
    SearchRequest,
    SearchResult,
    Variant,
    any_of,
)
from search.semantic import example_phrases

_NO_LEISURE = (
    Preference("kind", (*HAPPENING, PLACE), refused=True),
    Preference("topic", (LEISURE_TOPIC,), refused=True),
)
MAX_DEFINITION_WORDS = 12

_WHAT_IS = r"(?:what (?:is|are|does|do)|whats|who (?:is|are)|define|explain)"
_MEANING_OF = r"(?:(?:the )?(?:meaning|definition) of |meant by )"
_STANDS_FOR = r"(?:means?|meaning|definition|explained|stands? for|short for|do|what is it)"
_QUESTION = re.compile(rf"(?:{_WHAT_IS} )?{_MEANING_OF}?(?:(?:an?|the) )?(?P<subject>.+?)(?: {_STANDS_FOR})?")

# "EHC plan (education, health and care plan, or EHCP)" has three names.
_BETWEEN_NAMES = re.compile(r"[()]|, or ")
MAX_PLACES = 3
_ONLY_PLACES = Preference("kind", (PLACE,))


def find_exact_titles(result: SearchResult, request: SearchRequest) -> list[Hit]:
    """Return the open results, apart from stubs, whose title or one of whose `NAMES` is the query.

    What the words parse as makes no difference: "Time for You" is a name.
    A query about the council's plans names each strategy that has all its words in one name, in any order.
    Failing that, it names the boards that it finds.
    With few results, a title that contains the query also counts, unless that is one word in several titles.
    A query in another language names the pages that it finds in that language, which have no English to score.
    """
    name = _normalise(request.corrected_question or request.question)
    if request.sort != "best" or not name.strip():
        return []
    matches = [hit for hit in (*result.hits, *_find_later_pages(result, request)) if hit.fits_all and not hit.closed]
    if request.language != ENGLISH:
        return [hit for hit in matches if hit.kind == TRANSLATION]
    named = [hit for hit in matches if name in _list_names(hit)]
    if request.with_decisions and not named:
        named = [hit for hit in matches if hit.kind == STRATEGY and _is_named_by_words(hit, name)]
    if not named:
        named = [hit for hit in matches if hit.kind == BOARD]
    if stubs := named and embedded_engine().find_having("focus", (STUB,), [hit.id for hit in named]):
        return [hit for hit in named if hit.id not in stubs]
    if named or result.total >= BACKFILL_THRESHOLD:
        return named
    return _find_within_titles(name, matches) or _find_subject(request, matches)


def _find_within_titles(name: str, matches: Sequence[Hit]) -> list[Hit]:
    within = [hit for hit in matches if name in _normalise(hit.title)]
    return within if len(within) == 1 or len(name.split()) > 1 else []


def _find_subject(request: SearchRequest, matches: Sequence[Hit]) -> list[Hit]:
    """Return the results named by a query's keywords, so that adding "for my son" to a name does not lose it."""
    if len(request.words.split()) < 2:
        return []
    return _find_within_titles(_normalise(request.words), matches)


def _list_names(hit: Hit) -> list[str]:
    return [_normalise(name) for name in (hit.title, *hit.card.get(NAMES, "").splitlines())]


def _is_named_by_words(hit: Hit, query: str) -> bool:
    words = set(query.split()).difference(analysis.stop_words())
    return bool(words) and any(words <= set(name.split()) for name in _list_names(hit))


def _find_later_pages(result: SearchResult, request: SearchRequest) -> tuple[Hit, ...]:
    """Return the site's own pages that rank below this page of results."""
    ids = request.page_ids - {hit.id for hit in result.hits}
    if not ids or result.pages == 1:
        return ()
    return local_engine().search(replace(request, cutoff=Cutoff.only(ids), page=1)).hits


def _normalise(text: str) -> str:
    """Return the words with a space at each end, for whole-word matching."""
    return f" {' '.join(analysis.plain(text))} "


def find_leading_places(request: SearchRequest) -> list[Hit]:
    """Return the best open places that match every filter, unless the query names what it wants.

    Without this, "with my teenager" would put a youth club above every place, because it is closer in meaning.
    """
    if not request.wants_places or request.words or request.sort != "best":
        return []
    places = engine().search(replace(request, demands=(*request.demands, _ONLY_PLACES), page=1))
    matches = [hit for hit in places.hits if hit.fits_all and not hit.only_fills and not hit.closed]
    return matches[:MAX_PLACES]


def normalize_search(text: str) -> str:
    """Remove capitals, punctuation and word endings."""
    return " ".join(analysis.tokens(text))


def add_promoted(support: tuple[Hit, ...], request: SearchRequest) -> tuple[Hit, ...]:
    """Return the results to list first: `support`, which is urgent help, and then any promoted result."""
    if request.sort != "best" or not request.question:
        return support
    document_id = _find_promoted_id(request)
    if document_id is None or any(hit.id == document_id for hit in support):
        return support
    promoted = find_open_hit(document_id, request)
    return (*support, promoted) if promoted else support


def find_open_hit(document_id: str, request: SearchRequest) -> Hit | None:
    """Return the document if it is indexed, is not closed and passes the request's hard filters."""
    ids = frozenset({document_id})
    lookup = SearchRequest(
        near=request.near,
        miles=request.miles,
        age=request.age,
        other_ages=request.other_ages,
        filters=request.filters,
        demands=request.demands,
        page_ids=ids,
        cutoff=Cutoff.only(ids),
    )
    result = local_engine().search(require_same_venue(require_same_session(lookup)))
    return next((hit for hit in result.hits if not hit.closed), None)


def _find_promoted_id(request: SearchRequest) -> str | None:
    as_typed = registry.find_promoted_id(normalize_search(request.question))
    return as_typed or registry.find_promoted_id(normalize_search(request.corrected_question))


def find_definition(request: SearchRequest) -> Definition | None:
    """Return the one entry that the query names ("what is a SENCO") or describes ("parking permit").

    A query that only uses a term, such as "the SENCO never replies", gets none.
    """
    words = analysis.plain(request.corrected_question)
    if request.page > 1 or request.language != ENGLISH or len(words) > MAX_DEFINITION_WORDS:
        return None
    entries = _find_named(" ".join(words)) or _find_described(request)
    return entries[0] if len(entries) == 1 else None


def _find_named(text: str) -> list[Definition]:
    """A synonym of the term counts only in a question, such as "what is respite"."""
    question = _QUESTION.fullmatch(text)
    if not question:
        return []
    subject = analysis.tokens(question["subject"])
    entries = embedded_engine().find_definitions(thesaurus.concepts(question["subject"]))
    names = {entry: _BETWEEN_NAMES.split(entry.term) for entry in entries}
    named = [entry for entry in entries if subject in map(analysis.tokens, names[entry])]
    if named or question["subject"] == text:
        return named
    synonyms = thesaurus.active_thesaurus().also_called
    return [entry for entry in entries if any(tuple(subject) in synonyms(name) for name in names[entry])]


def _find_described(request: SearchRequest) -> list[Definition]:
    """Return the entries that have all the keywords, including a pair of them that is in no other entry."""
    find = embedded_engine().find_definitions
    pairs = set(pairwise(analysis.query_terms(request.corrected_question)))
    return [
        entry
        for entry in (find(request.concepts) if pairs and request.concepts else ())
        if any(
            find([Concept((Variant(pair),))]) == [entry] for pair in pairs - set(pairwise(analysis.tokens(entry.term)))
        )
    ]


def find_support(request: SearchRequest, assessment: Assessment) -> tuple[Hit, ...]:
    """Return the support services or the guide to list first. The user's filters do not apply to the services."""
    if assessment.is_about_bullying and "kind" not in request.filters:
        return _find_guides(assessment.guide_names, kinds=("guide",))[:1]
    support = assessment.support
    if not support.count:
        return ()
    # A listing that only mentions "refuge" or "urgent care" in passing is no help. For an unknown danger it may be.
    search = _build_request(support.names, is_loose=not support.is_general)
    found = local_engine().search(replace(search, near=request.near, demands=_NO_LEISURE))
    hits = [hit for hit in found.hits if hit.fits_all and not hit.closed]
    # Any guide after the best only shares its topic, as bereavement does with suicide.
    guides = [hit for hit in hits if hit.kind == "guide"]
    hits = [hit for hit in hits if hit not in guides[1:]]
    return tuple(hits[: support.count])


def find_unsafe_guides(assessment: Assessment) -> frozenset[str]:
    """Return the IDs of the guides that could be dangerous in this kind of emergency."""
    if not assessment.unsafe_guide_names:
        return frozenset()
    unsafe = _find_guides(assessment.unsafe_guide_names, kinds=GUIDE_KINDS)
    # The guide to the danger itself may mention sleep or grief.
    on_the_danger = _find_guides(assessment.support.names, kinds=("guide",))[:1]
    return frozenset(hit.id for hit in unsafe) - {hit.id for hit in on_the_danger}


def _find_guides(names: Sequence[str], *, kinds: tuple[str, ...]) -> tuple[Hit, ...]:
    """Return the guides with one of `names` outside their body, with the best first."""
    request = replace(_build_request(names, is_loose=True), filters={"kind": kinds})
    return tuple(hit for hit in local_engine().search(request).hits if hit.fits_all)


def _build_request(names: Sequence[str], *, is_loose: bool) -> SearchRequest:
    concept = any_of(names, is_loose=is_loose)
    return SearchRequest(concepts=(concept,), themes=example_phrases.about(names), meant=" ".join(names))
