"""Describe schools to the search app."""

from localoffer.models import School, SchoolPhase, SchoolType
from search import registry
from search.documents import ALL_NEEDS, SCHOOL, SCHOOL_PHASE
from signpost.caching.lookups import cache_until_changed


@cache_until_changed
def get_school_types() -> list[registry.Term]:
    """Return nothing until schools have been imported, so that no query is given a filter that nothing can match."""
    return [registry.Term(code, str(name)) for code, name in SchoolType.choices] if School.objects.exists() else []


def get_school_codes(school: School, focus: frozenset[str]) -> dict[str, frozenset[str]]:
    """Return a school's hidden facets. It loses the `focus` codes that would rank it first for a need or an age."""
    phases = (
        (SchoolPhase.PRIMARY, SchoolPhase.SECONDARY) if school.phase == SchoolPhase.ALL_THROUGH else (school.phase,)
    )
    # A base takes only the needs that it lists, and a special school that lists none has not said.
    is_selective = school.type == SchoolType.MAINSTREAM_WITH_BASE or (
        school.type == SchoolType.SPECIAL and not school.needs
    )
    return {
        SCHOOL: frozenset({school.type}),
        SCHOOL_PHASE: frozenset(str(phase) for phase in phases if phase),
        "focus": frozenset() if is_selective else focus & {ALL_NEEDS},
    }
