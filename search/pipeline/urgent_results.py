"""Choose the support services that come first when there is danger, and the guides that could be dangerous."""

from collections.abc import Sequence
from dataclasses import replace

from search.backends import local_engine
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
