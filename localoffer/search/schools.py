"""Describe schools to the search app."""

from localoffer.models import School, SchoolType, Service
from localoffer.models.services.school import NEED_TERMS, PHASE_AGES
from search import registry
from search.documents import ALL_NEEDS, BASE_PREFIX, SCHOOL, SCHOOL_PHASE
from signpost.caching.lookups import cache_until_changed


@cache_until_changed
def get_school_types() -> list[registry.Term]:
    """Return nothing until schools have been imported, so that no query is given a filter that nothing can match."""
    return [registry.Term(code, str(name)) for code, name in SchoolType.choices] if School.objects.exists() else []


def get_school_codes(service: Service, focus: frozenset[str]) -> dict[str, frozenset[str]]:
    """Return a school's hidden facets. It loses the `focus` codes that would rank it first for a need or an age."""
    school, low, high = service.school, service.minimum_age, service.maximum_age
    phases = (
        str(phase)
        for phase, (youngest, oldest) in PHASE_AGES.items()
        if phase == school.phase or (low is not None and high is not None and low <= oldest and youngest <= high)
    )
    return {SCHOOL: frozenset({school.type}), SCHOOL_PHASE: frozenset(phases), "focus": _get_focus(service, focus)}


def _get_focus(service: Service, focus: frozenset[str]) -> frozenset[str]:
    school = service.school
    needs = [link.term for link in service.terms.all() if link.term.vocabulary.code == "need"]
    if school.type == SchoolType.MAINSTREAM_WITH_BASE:
        # Editors also tick the needs that the rest of the school supports.
        registered = [term for term in needs if term.code in map(NEED_TERMS.get, school.needs)]
        return frozenset(BASE_PREFIX + code for term in registered or needs for code in term.codes)
    is_unknown = school.type == SchoolType.SPECIAL and not needs
    return frozenset() if is_unknown else focus & {ALL_NEEDS}
