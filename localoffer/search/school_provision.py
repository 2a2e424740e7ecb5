"""A school's phases and the needs that its base is for, as both search and the finder match them."""

from localoffer.models import SchoolType, Service, Term
from localoffer.models.services.school import NEED_TERMS, PHASE_AGES


def get_phases(service: Service) -> frozenset[str]:
    """Return the phase in the register, and any other whose ages the school teaches."""
    phases = set()
    for phase, (youngest, oldest) in PHASE_AGES.items():
        if phase == service.school.phase or _teaches_any_age(service, youngest, oldest):
            phases.add(phase.value)
    return frozenset(phases)


def _teaches_any_age(service: Service, youngest: int, oldest: int) -> bool:
    if service.minimum_age is None or service.maximum_age is None:
        return False
    return service.minimum_age <= oldest and youngest <= service.maximum_age


def get_base_needs(service: Service) -> frozenset[str]:
    """Return the codes of the listing's needs that its base is for, with their parents.

    Editors also tick the needs that the rest of the school supports, so the register decides if it names any.
    """
    school = service.school
    if school.type != SchoolType.MAINSTREAM_WITH_BASE:
        return frozenset()
    needs: set[str] = set()
    for link in service.terms.all():
        if link.term.vocabulary.code == "need":
            needs.update(link.term.codes)
    if school.needs:
        needs &= _get_current_codes(school.needs)
    return frozenset(needs)


def _get_current_codes(register_needs: list[str]) -> set[str]:
    """Translate the register's needs to terms and their parents, following any merges."""
    original_codes = [NEED_TERMS[need] for need in register_needs if need in NEED_TERMS]
    terms = Term.everything.filter(vocabulary__code="need", code__in=original_codes)
    codes: set[str] = set()
    for term in terms.select_related("parent"):
        codes.update(term.codes)
    return codes
