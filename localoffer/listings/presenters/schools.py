"""A school's facts from the Department for Education, worded for families."""

from dataclasses import dataclass

from localoffer.models import SchoolBase, SchoolNeed, SchoolPhase, SchoolType, Service

TYPE_DESCRIPTIONS: dict[str, str] = {
    SchoolType.MAINSTREAM: "Teaches children with and without special educational needs.",
    SchoolType.MAINSTREAM_WITH_BASE: "Has a unit or resourced provision, with specialist staff for certain needs.",
    SchoolType.SPECIAL: "Only for children with special educational needs, usually with an EHC plan.",
    SchoolType.ALTERNATIVE_PROVISION: "For children who cannot go to their usual school, such as after illness or exclusion.",
    SchoolType.COLLEGE: "Courses and training from age 16.",
}
BASE_DESCRIPTIONS: dict[str, str] = {
    SchoolBase.RESOURCED_PROVISION: "Resourced provision: pupils spend most of their time in mainstream classes, with specialist support.",
    SchoolBase.SEN_UNIT: "SEN unit: pupils spend at least half of their time in separate, specialist classes.",
}


@dataclass(frozen=True, slots=True)
class SchoolFacts:
    """A school's type, specialism and size.

    `places` is the size of the specialist provision, full or not, and None if there is none or it is unknown.
    """

    type: str
    type_name: str
    type_description: str
    noun: str
    is_independent: bool
    is_specialist_college: bool
    bases: tuple[str, ...]
    needs: tuple[str, ...]
    places: int | None
    pupils: int | None
    is_section_41_approved: bool | None
    must_publish_inclusion_strategy: bool

    @property
    def right_to_request(self) -> str:
        """Return a card's line about the right to request a Section 41 school, or "" for any other school."""
        if not self.is_section_41_approved:
            return ""
        return f"Section 41 approved: you have the right to request this {self.noun} in an EHC plan"

    @property
    def specialism(self) -> str:
        """Return one line for a card, such as "Base for: autism"."""
        needs = "; ".join(self.needs).lower()
        if not needs:
            return ""
        label = "Base for" if self.bases else "Specialises in"
        return f"{label}: {needs}"


def present_school(service: Service) -> SchoolFacts | None:
    """Return the facts of a listing fetched `with_parts`, or None if it is not an imported school."""
    school = getattr(service, "school", None)
    if school is None:
        return None
    noun = "nursery" if school.phase == SchoolPhase.NURSERY else "school"
    name = "Specialist college" if school.is_specialist_college else school.get_type_display().replace("school", noun)
    # The register also calls some pupil referral units and special schools "SEN units".
    base = school.base if school.type == SchoolType.MAINSTREAM_WITH_BASE else ""
    return SchoolFacts(
        type=school.type,
        type_name=f"Independent {name.lower()}" if school.is_independent else name,
        type_description=TYPE_DESCRIPTIONS[school.type],
        noun="college" if school.type == SchoolType.COLLEGE else noun,
        is_independent=school.is_independent,
        is_specialist_college=school.is_specialist_college,
        bases=tuple(text for code, text in BASE_DESCRIPTIONS.items() if base in (code, SchoolBase.BOTH)),
        needs=tuple(str(label) for code, label in SchoolNeed.choices if code in school.needs),
        places=school.specialist_places,
        # Beside the capacity of the whole school, the number of pupils would suggest a number of vacancies.
        pupils=school.pupils if base or not school.specialist_places else None,
        is_section_41_approved=school.is_section_41_approved,
        must_publish_inclusion_strategy=school.must_publish_inclusion_strategy,
    )
