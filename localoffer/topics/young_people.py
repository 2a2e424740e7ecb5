"""Read the pages and services of the section for young people."""

from localoffer.listings.related import INFORMATION_KINDS, get_service_kinds
from localoffer.models import Service, YoungPeopleTopicPage
from localoffer.topics.selectors import Entry, build_entry, get_key_services, get_topic_pages, search_page_filters
from search.lib.request_cache import request_cache_scope
from search.pipeline.browsing.ages import OLDEST

AGES = "16-25"
# A listing that also takes children below secondary age is usually written to their parents.
YOUNGEST = 11
PARENTS_TOPIC = "parents-carers-and-siblings"
MAX_SERVICES = 3


def get_topics() -> list[Entry]:
    return get_topic_pages(YoungPeopleTopicPage)


@request_cache_scope()
def get_services(page: YoungPeopleTopicPage) -> list[Entry]:
    """Return the editor's public services, or else the best matches that suit teenagers and young adults."""
    if chosen := get_key_services(page):
        return chosen
    if not (filters := page.get_search_filters()):
        return []
    hits = search_page_filters([*filters, ("age", AGES)], get_service_kinds()).result.hits
    matches = {hit.id: hit for hit in hits if hit.fits_all and not hit.closed and hit.kind not in INFORMATION_KINDS}
    listings = Service.objects.filter(pk__in=matches).exclude(terms__term__code=PARENTS_TOPIC).only("pk")
    # Advice on money and rights is seldom for teenagers alone.
    suitable = listings.filter(minimum_age__gte=YOUNGEST) or listings.filter(kind="service").exclude(
        maximum_age__lt=OLDEST
    )
    ids = {str(service.pk) for service in suitable}
    return [build_entry(hit) for pk, hit in matches.items() if pk in ids][:MAX_SERVICES]
