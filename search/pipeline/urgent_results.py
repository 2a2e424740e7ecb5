"""Choose the support services that come first when there is danger, and the guides that would mislead."""

from collections.abc import Sequence
from dataclasses import replace

from search.backends import embedded_engine, local_engine
from search.crisis.assessment import Assessment
from search.documents import GUIDE_KINDS, HAPPENING, LEISURE_TOPIC, PLACE
from search.query import Hit, Preference, SearchRequest, any_of
from search.semantic import example_phrases

_NO_LEISURE = (
    Preference("kind", (*HAPPENING, PLACE), refused=True),
    Preference("topic", (LEISURE_TOPIC,), refused=True),
)


def find_support(request: SearchRequest, assessment: Assessment) -> tuple[Hit, ...]:
    """Return the support services or the guide to list first. The user's filters do not apply to the services."""
    if assessment.is_about_bullying and "kind" not in request.filters:
        return _find_guide(assessment.guide_names)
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
    """Return the IDs of every guide but the one on the danger, if the closest could mislead."""
    if not assessment.guides_may_mislead:
        return frozenset()
    safe_ids = {hit.id for hit in _find_guide(assessment.support.names)}
    return embedded_engine().find_having("kind", GUIDE_KINDS) - safe_ids


def _find_guide(names: Sequence[str]) -> tuple[Hit, ...]:
    """Return the best guide with one of `names` outside its body, if the site has one."""
    request = replace(_build_request(names, is_loose=True), filters={"kind": ("guide",)})
    return tuple(hit for hit in local_engine().search(request).hits if hit.fits_all)[:1]


def _build_request(names: Sequence[str], *, is_loose: bool) -> SearchRequest:
    concept = any_of(names, is_loose=is_loose)
    return SearchRequest(concepts=(concept,), themes=example_phrases.about(names), meant=" ".join(names))
