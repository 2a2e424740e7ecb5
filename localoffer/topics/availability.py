"""Find which parts of the Local Offer have content, so that pages link only to those. Nothing here runs a search."""

from datetime import date
from typing import Any

from django.db.models import Q, QuerySet

from localoffer.lib.sendiass import is_sendiass
from localoffer.models import AnnualReport, GuidePage, GuideTerm, Schedule, Service, Term
from localoffer.models.services.listing import ServiceQuerySet, has_schedule
from localoffer.search.query_string import QueryString
from localoffer.taxonomy.listed_pages import get_listed_pages
from search import registry
from signpost import settable_clock
from signpost.caching.lookups import cache_until_changed
from signpost.caching.page_tree import PageNode, get_page_tree

MAX_EXAMPLES = 3
# Families expect clubs under this topic, so guides alone leave it empty.
ACTIVITIES_TOPIC = "things-to-do"


def get_empty_topics() -> list[registry.Term]:
    """Return the top-level topics that have no public listing or guide."""
    used = get_used_topics()
    return [term for term in registry.vocabulary("topic") if not term.parent and term.code not in used]


def get_used_topics() -> frozenset[str]:
    """Return the codes of the topics that have a public listing or guide, with their parents' codes."""
    return _load_used_topics(settable_clock.today())


def has_guides() -> bool:
    return bool(_get_guides() or get_listed_pages())


@cache_until_changed
def has_listings() -> bool:
    return Service.objects.published().exists()


@cache_until_changed
def has_annual_reports() -> bool:
    return AnnualReport.objects.exists()


def get_search_hint() -> str:
    """Return example searches that the site can answer, or "" if it has nothing to suggest."""
    examples = _find_examples(settable_clock.today())
    return f"For example: {', '.join(examples)}" if examples else ""


def get_independent_advice_url() -> str:
    """Return a search for SENDIASS if a guide or listing is named after it, or else the contact page."""
    if _has_sendiass(settable_clock.today()):
        return QueryString((("q", "sendiass"),)).href
    return "/contact/#free-independent-advice"


@cache_until_changed
def _has_sendiass(today: date) -> bool:
    if any("sendias" in guide.title.lower() for guide in _get_guides()):
        return True
    return any(is_sendiass(name) for names in _get_advice_names(today) for name in names)


def _get_advice_names(today: date) -> QuerySet[Service, Any]:
    """Return the names that may pass `is_sendiass()`."""
    is_candidate = Q()
    for text in ("ias", "advice"):
        is_candidate |= Q(name__icontains=text) | Q(alternate_name__icontains=text)
    return _get_listings(today).filter(is_candidate).values_list("name", "alternate_name")


@cache_until_changed
def _find_examples(today: date) -> list[str]:
    examples = []
    if _has_saturday_swimming(today):
        examples.append("swimming on Saturdays")
    if _has_title("sleep", today):
        examples.append("help with sleep")
    if _has_title("ehc", today):
        examples.append("how to ask for an EHC plan")
    if examples:
        return examples
    used = _load_used_topics(today)
    # A name with a comma would read as two examples.
    names = [term.name for term in registry.vocabulary("topic") if term.code in used and "," not in term.name]
    return [name.lower() for name in names[:MAX_EXAMPLES]]


@cache_until_changed
def _has_title(text: str, today: date) -> bool:
    """Return whether a public guide or listing has this lower-case text in its title."""
    if any(text in guide.title.lower() for guide in _get_guides()):
        return True
    is_named = Q(name__icontains=text) | Q(alternate_name__icontains=text)
    return _get_listings(today).filter(is_named).exists()


def _has_saturday_swimming(today: date) -> bool:
    on_saturdays = has_schedule(Schedule.objects.filter(byday__contains="SA"))
    return _get_listings(today).filter(on_saturdays, name__icontains="swim").exists()


@cache_until_changed
def _get_guides() -> list[PageNode]:
    return get_page_tree().get_public(GuidePage)


def _get_listings(today: date) -> ServiceQuerySet:
    return Service.objects.published().not_over(today).order_by()


@cache_until_changed
def _load_used_topics(today: date) -> frozenset[str]:
    tagged = _get_listings(today).filter(terms__term__vocabulary__code="topic")
    return _add_guides_and_parents(frozenset(tagged.values_list("terms__term__code", flat=True).distinct()))


@cache_until_changed
def _add_guides_and_parents(listed: frozenset[str]) -> frozenset[str]:
    guide_ids = [page.pk for page in _get_guides()]
    guide_topics = GuideTerm.objects.filter(page__in=guide_ids, term__vocabulary__code="topic").order_by()
    advised = set(guide_topics.values_list("term__code", flat=True))
    advised |= {page.topic.code for page in get_listed_pages() if page.topic and page.is_advice}
    used: set[str] = set()
    for code, with_parents in _get_topic_codes().items():
        if code in listed or (code in advised and ACTIVITIES_TOPIC not in with_parents):
            used.update(with_parents)
    return frozenset(used)


@cache_until_changed
def _get_topic_codes() -> dict[str, tuple[str, ...]]:
    terms = Term.everything.of("topic").select_related("parent__parent", "merged_into__parent")
    return {term.code: term.codes for term in terms}
