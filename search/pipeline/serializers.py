"""Serialise search results for search.json."""

from collections.abc import Iterable, Mapping
from typing import Any
from urllib.parse import urlencode

from search import registry
from search.crisis.contact_choice import Contact
from search.crisis.panel import Urgent
from search.pipeline.autocomplete import Suggestion
from search.pipeline.explanations import access_caveats, lacks_words, reasons
from search.pipeline.filters import WORDS
from search.pipeline.parameters import SearchParameters
from search.pipeline.relaxations import relaxations
from search.pipeline.run import SearchResponse
from search.query import FacetCount, Hit

REQUIRED_KEYS = frozenset({"query", "total", "page", "pages", "results", "facets"})


def as_json(asked: SearchParameters, answer: SearchResponse, *, page: str = "") -> dict[str, Any]:
    """Serialise a response, omitting empty optional keys. `page` is the path of the equivalent HTML page."""
    result = answer.result

    def path(parameters: tuple[tuple[str, str], ...]) -> str:
        return f"{page}?{urlencode(parameters)}"

    wider_searches = () if answer.is_clear_emergency else relaxations(asked, result)
    data = {
        "query": asked.query,
        "query_language": asked.language,
        "total": result.total,
        "page": result.page,
        "pages": result.pages,
        "understood": [
            {"filter": part.filter, "value": value, "text": part.text, "without": path(asked.less(part))}
            for part in asked.understood
            for value in (part.value, *part.also)
        ],
        "corrected": asked.corrected and asked.corrected.text,
        "urgent": answer.urgent and _urgent(answer.urgent),
        "helpline": answer.helpline and _contact(answer.helpline),
        "definition": answer.definition and answer.definition._asdict(),
        "problems": [*(problem.text for problem in asked.problems), *answer.notices],
        "results": [hit_as_json(hit, asked) for hit in result.hits],
        "decisions": [hit_as_json(hit, asked) for hit in result.decisions],
        "facets": _facets(result.facets),
        "relaxations": [
            {"without": item.without, "total": item.total, "url": path(item.parameters)} for item in wider_searches
        ],
    }
    return {key: value for key, value in data.items() if value or key in REQUIRED_KEYS}


def suggestions_as_json(typed: str, found: Iterable[Suggestion]) -> dict[str, Any]:
    return {
        "query": typed,
        "suggestions": [
            {"text": suggestion.text, "kind": suggestion.kind} | ({"url": suggestion.url} if suggestion.url else {})
            for suggestion in found
        ],
    }


def hit_as_json(hit: Hit, asked: SearchParameters) -> dict[str, Any]:
    """Serialise a hit. `lacks` lists the unmatched filters, and `why` the reasons it matched.

    A partial match that meets every filter lacks "words", so any hit without `lacks` is counted in `total`.
    """
    lacks = [*(preference.filter for preference in hit.lacks), *([WORDS] if lacks_words(hit, asked) else [])]
    data = {
        "kind": hit.kind,
        "id": hit.id,
        "title": hit.title,
        "url": hit.url,
        "summary": hit.summary,
        "distance_miles": None if hit.distance_miles is None else round(hit.distance_miles, 1),
        "reach": hit.reach,
        "next": hit.next and hit.next.isoformat(),
        "confirmed_on": hit.confirmed_on and hit.confirmed_on.isoformat(),
        "lacks": list(dict.fromkeys(lacks)),
        "caveats": list(access_caveats(hit, asked)),
        "why": list(reasons(hit, asked)),
    }
    return {key: value for key, value in data.items() if value not in (None, "", [])}


def _facets(facets: Mapping[str, tuple[FacetCount, ...]]) -> dict[str, list[dict[str, Any]]]:
    named = {}
    for facet, counts in facets.items():
        names = {term.code: term.name for term in registry.vocabulary(facet)}
        named[facet] = [
            {
                "value": facet_count.value,
                "name": names.get(facet_count.value, facet_count.value),
                "count": facet_count.count,
            }
            for facet_count in counts
        ]
    return named


def _urgent(urgent: Urgent) -> dict[str, Any]:
    data = {
        "level": urgent.level.value,
        "title": urgent.title,
        "theme": urgent.theme.value,
        "instruction": urgent.full_instruction,
        "contacts": [_contact(contact) for contact in urgent.relevant_contacts],
        "links": [{"theme": theme.value, "text": theme.label, "url": url} for theme, url in urgent.theme_links],
    }
    return {key: value for key, value in data.items() if value}


def _contact(contact: Contact) -> dict[str, str]:
    data = {
        "name": contact.name,
        "phone": contact.phone,
        "text": contact.text,
        "url": contact.url,
        "hours": contact.hours,
    }
    return {key: value for key, value in data.items() if value}
