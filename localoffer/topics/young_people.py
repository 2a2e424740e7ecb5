"""Read the pages and services of the section for young people."""

from itertools import islice

from localoffer.listings.related import get_service_kinds
from localoffer.models import Service, YoungPeopleTopicPage
from localoffer.topics.selectors import Entry, build_entry, get_key_services, get_topic_pages, search_page_filters
from search.lib.request_cache import request_cache_scope
from search.pipeline.run import iter_full_matches

AGES = "16-25"
# A listing that also takes children below secondary age is usually written to their parents.
YOUNGEST = 11
PARENTS_TOPIC = "parents-carers-and-siblings"
MAX_SERVICES = 3


def get_topics() -> list[Entry]:
    return get_topic_pages(YoungPeopleTopicPage)


@request_cache_scope()
def get_services(page: YoungPeopleTopicPage) -> list[Entry]:
    """Return the editor's public services, or else the best matches that are only for teenagers and young adults."""
    if chosen := get_key_services(page):
        return chosen
    if not (filters := page.get_search_filters()):
        return []
    suitable = Service.objects.filter(minimum_age__gte=YOUNGEST).exclude(terms__term__code=PARENTS_TOPIC)
    ids = set(map(str, suitable.values_list("pk", flat=True)))
    hits = iter_full_matches(search_page_filters([*filters, ("age", AGES)], get_service_kinds()))
    return list(islice((build_entry(hit) for hit in hits if hit.id in ids and not hit.closed), MAX_SERVICES))
