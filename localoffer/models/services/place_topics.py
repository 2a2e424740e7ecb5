"""The topic that a place to go has unless it is given another."""

from localoffer.models.services.listing import Service
from localoffer.models.services.parts import ServiceTerm
from localoffer.models.taxonomy import Term
from search.documents import LEISURE_TOPIC


def get_default_topic() -> Term | None:
    """Return Things to do, or the topic that it was merged into."""
    topic = Term.everything.filter(vocabulary__code="topic", code=LEISURE_TOPIC).first()
    return topic.current if topic else None


def build_missing_topic(service: Service) -> ServiceTerm | None:
    """Return an unsaved link to the default topic, for a saved place to go that has no topic."""
    if not service.is_place_to_go:
        return None
    if ServiceTerm.objects.filter(service=service, term__vocabulary__code="topic").exists():
        return None
    topic = get_default_topic()
    return ServiceTerm(service=service, term=topic) if topic else None
