"""Compare a school's register facts, and keep its need and topic terms in step with them."""

from localoffer.imports.term_mapping import Terms
from localoffer.imports.types import Values
from localoffer.imports.writer.change_set import ChangeSet
from localoffer.listings.diff import field_label, format_value
from localoffer.models import School, SchoolPhase, SchoolType, Service, ServiceTerm
from localoffer.models.services.school import NEED_TERMS


def compare_school(service: Service, facts: Values, changes: ChangeSet, terms: Terms) -> None:
    """Queue the changes. Nobody edits these facts locally, so they never conflict. Skipped ones are offered again."""
    school = changes.stored.schools.get(service.pk)
    if facts["type"] == SchoolType.MAINSTREAM and facts.get("base", school and school.base):
        facts = facts | {"type": SchoolType.MAINSTREAM_WITH_BASE.value}
    before = _get_term_ids(school, terms) if school else set()
    if school is None:
        school = School(service=service, **facts)
        changes.create(school, on=service)
    for field in School._meta.concrete_fields:
        name = field.name
        if name in facts and facts[name] != getattr(school, name):
            old = format_value(getattr(school, name), field)
            new = format_value(facts[name], field)
            if changes.should_apply(f"school.{name}", field_label(School, name), old, new, ""):
                changes.set_values(school, {name: facts[name]})
            else:
                changes.current.pending.add("school")
    after = _get_term_ids(school, terms)
    links = {link.term_id: link for link in changes.stored.term_links.get(service.pk, ())}
    for term in sorted(after - before - links.keys()):
        changes.create(ServiceTerm(service=service, term_id=term), on=service)
    for term in (before - after) & links.keys():
        changes.remove(links[term])


def _get_term_ids(school: School, terms: Terms) -> set[int]:
    topics = ["alternative-provision" if school.type == SchoolType.ALTERNATIVE_PROVISION else "schools-and-colleges"]
    if school.phase == SchoolPhase.NURSERY:
        topics.append("early-years-and-childcare")
    found = [terms.find(code, ("topic",)) for code in topics]
    found += [terms.find(NEED_TERMS[need], ("need",)) for need in school.needs if need in NEED_TERMS]
    return {terms.ids[term] for term in found if term}
