"""Listings that help with what a guide is about, or that are like another one, found by the search engine
at the moment of asking."""

from localoffer.models import GuidePage, Service, Term
from search import registry
from search.pipeline.more_like_this import like
from search.query import Hit, Near

# Kinds that are pages to read, not something to go to or to ring.
KINDS_THAT_EXPLAIN = frozenset({"guide", "apply", "contact", "decision"})
# Those of them that tell a family what to do.
EXPLAINING = ("guide", "apply", "contact")


def services_that_help(guide: GuidePage) -> tuple[Hit, ...]:
    """The best few open listings of the guide's topics: those for its needs first, then those that share words with its
    title. None for a guide of no topic."""
    topics = [term.code for term in guide.topics()]
    needs = [term.code for term in guide.needs()]
    if not topics or not _kinds():
        return ()
    return like(guide.title, codes={"need": needs}, filters={"kind": _kinds(), "topic": tuple(topics)})


def listings_like(service: Service) -> tuple[Hit, ...]:
    """The best few open listings about the same things as `service`, which need not be public itself."""
    codes: dict[str, list[str]] = {"topic": [], "need": []}
    for link in service.terms.all():
        codes.setdefault(link.term.vocabulary.code, []).append(link.term.code)
    shared = {facet: codes[facet] for facet in ("topic", "need")}
    if not any(shared.values()) or not _kinds():
        return ()
    return like(service.name, codes=shared, filters={"kind": _kinds()}, near=_place(service), without=str(service.pk))


def listings_about(topic: Term) -> tuple[Hit, ...]:
    """Return the best few open listings in a topic or its subtopics."""
    kinds = _kinds()
    return like(topic.public_name, codes={}, filters={"kind": kinds, "topic": (topic.code,)}) if kinds else ()


def _kinds() -> tuple[str, ...]:
    """The kinds of what one can go to or ring."""
    return tuple(term.code for term in registry.vocabulary("kind") if term.code not in KINDS_THAT_EXPLAIN)


def _place(service: Service) -> Near | None:
    points = (place.location.measured_to() for place in service.places.all())
    return next((Near(point, "here") for point in points if point), None)
