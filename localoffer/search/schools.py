"""Describe schools to the search app."""

from localoffer.models import School, SchoolType, Service
from localoffer.search.school_provision import get_base_needs, get_phases
from search import registry
from search.documents import ALL_NEEDS, BASE_PREFIX, SCHOOL, SCHOOL_PHASE
from signpost.caching.lookups import cache_until_changed


@cache_until_changed
def get_school_types() -> list[registry.Term]:
    """Return nothing until schools have been imported, so that no query is given a filter that nothing can match."""
    return [registry.Term(code, str(name)) for code, name in SchoolType.choices] if School.objects.exists() else []


def get_school_codes(service: Service, focus: frozenset[str]) -> dict[str, frozenset[str]]:
    """Return a school's hidden facets. It loses the `focus` codes that would rank it first for a need or an age."""
    return {
        SCHOOL: frozenset({service.school.type}),
        SCHOOL_PHASE: get_phases(service),
        "focus": _get_focus(service, focus),
    }


def _get_focus(service: Service, focus: frozenset[str]) -> frozenset[str]:
    school = service.school
    if school.type == SchoolType.MAINSTREAM_WITH_BASE:
        return frozenset(BASE_PREFIX + code for code in get_base_needs(service))
    has_needs = any(link.term.vocabulary.code == "need" for link in service.terms.all())
    is_unknown = school.type == SchoolType.SPECIAL and not has_needs
    return frozenset() if is_unknown else focus & {ALL_NEEDS}
