"""Related listings for a guide, a listing or a topic, from a live search."""

from localoffer.models import GuidePage, Service, Term
from search import registry
from search.documents import PAGE_KINDS
from search.pipeline.more_like_this import find_similar
from search.query import Hit, Near

# Result types that are pages to read, as opposed to services.
INFORMATION_KINDS = frozenset({"guide", "apply", "contact", "decision", *PAGE_KINDS})
# The subset that is guidance for families.
GUIDE_KINDS = ("guide", "apply", "contact")


def get_listings_for_guide(guide: GuidePage) -> tuple[Hit, ...]:
    """Return the top open listings in the guide's topics, ranked by shared needs and then title words."""
    topics = [term.code for term in guide.topics()]
    needs = [term.code for term in guide.needs()]
    if not topics or not get_service_kinds():
        return ()
    return find_similar(
        guide.title, codes={"need": needs}, filters={"kind": get_service_kinds(), "topic": tuple(topics)}
    )


def get_similar_listings(service: Service) -> tuple[Hit, ...]:
    """Return the top open listings that share topics or needs with `service`, which need not be public."""
    codes: dict[str, list[str]] = {"topic": [], "need": []}
    for link in service.terms.all():
        codes.setdefault(link.term.vocabulary.code, []).append(link.term.code)
    shared = {facet: codes[facet] for facet in ("topic", "need")}
    if not any(shared.values()) or not get_service_kinds():
        return ()
    return find_similar(
        service.name,
        codes=shared,
        filters={"kind": get_service_kinds()},
        near=_get_search_origin(service),
        without=str(service.pk),
    )


def listings_about(topic: Term) -> tuple[Hit, ...]:
    """Return the best few open listings in a topic or its subtopics."""
    kinds = get_service_kinds()
    return find_similar(topic.public_name, codes={}, filters={"kind": kinds, "topic": (topic.code,)}) if kinds else ()


def get_service_kinds() -> tuple[str, ...]:
    return tuple(term.code for term in registry.vocabulary("kind") if term.code not in INFORMATION_KINDS)


def _get_search_origin(service: Service) -> Near | None:
    points = (place.location.get_distance_point() for place in service.places.all())
    return next((Near(point, "here") for point in points if point), None)
