"""Map a GIAS establishment to a listing. A missing column gives no value, so the stored one is kept."""

import re
from typing import Annotated
from uuid import UUID, uuid5

from pydantic import Field

from localoffer.imports.exceptions import InvalidRowError
from localoffer.imports.formats.base import derive_uuid
from localoffer.imports.formats.field_types import Line, PhoneNumber, Text, Url, line
from localoffer.imports.formats.record import Record
from localoffer.imports.types import Listing, PlaceRow, Values
from localoffer.models import Kind, SchoolBase, SchoolNeed, SchoolPhase, SchoolType
from localoffer.models.imports import SCHOOLS_SOURCE
from localoffer.models.locations import format_postcode
from localoffer.schools.imports import columns
from localoffer.schools.imports.columns import Establishment
from localoffer.suggestions.statutory import suggest_for_school
from localoffer.suggestions.types import Suggestion
from search.areas.directory import convert_grid_reference
from signpost.phones.numbering_plan import format_national, is_national
from signpost.tables.headings import heading_key

PHASES = {
    "nursery": SchoolPhase.NURSERY,
    "primary": SchoolPhase.PRIMARY,
    "middledeemedprimary": SchoolPhase.PRIMARY,
    "secondary": SchoolPhase.SECONDARY,
    "middledeemedsecondary": SchoolPhase.SECONDARY,
    "allthrough": SchoolPhase.ALL_THROUGH,
    "16plus": SchoolPhase.POST_16,
}
BASES = {
    "resourcedprovision": SchoolBase.RESOURCED_PROVISION,
    "senunit": SchoolBase.SEN_UNIT,
    "resourcedprovisionandsenunit": SchoolBase.BOTH,
}
# BESD is the former code for SEMH.
NEED_CODES = {code.upper(): code for code in SchoolNeed.values} | {"BESD": SchoolNeed.SEMH.value}
BLANK = ("", "notapplicable", "notrecorded", "na", "null")
SECTION_41 = {"approved": True, "notapproved": False}
NO_AGE_LIMIT = 99


class _School(Record):
    """The columns that are published as text. Codes and counts are read from `sent`."""

    name: Annotated[Line, Field(alias="EstablishmentName")]
    website: Annotated[Url, Field(alias="SchoolWebsite")]
    phone: Annotated[PhoneNumber, Field(alias="TelephoneNum")]
    street: Annotated[Line, Field(alias="Street")]
    locality: Annotated[Line, Field(alias="Locality")]
    address_3: Annotated[Line, Field(alias="Address3")]
    town: Annotated[Line, Field(alias="Town")]
    postcode: Annotated[Text, line(20), Field(alias="Postcode")]


def listing(value: Establishment) -> Listing:
    """Map a row whose "id" is the URN that the school was first imported with. Raises InvalidRowError."""
    row = _School.read(value)
    name = row.name
    if not name:
        raise InvalidRowError("EstablishmentName", "is missing or too long", code="required")
    if columns.get_status(value) is None:
        raise InvalidRowError("EstablishmentStatus", "is not a known status", code="unknown_status")
    key = derive_uuid(SCHOOLS_SOURCE, "service", value["id"])
    ages = _read_ages(row)
    facts = _read_facts(row, ages)
    values = {"name": name, "kind": Kind.SETTING.value} | ages
    result = Listing(id=key, source_id=value["id"], values=values, school=facts)
    if own_authority := value.get("own_authority"):
        result.suggestion = Suggestion(
            statutory=suggest_for_school(facts, is_local=facts["authority"] == own_authority)
        )
    if "Town" in value and ages:
        values["description"] = _describe(row, facts)
    if "SchoolWebsite" in value:
        values["url"] = row.website
    if "TelephoneNum" in value:
        number = format_national(row.phone) if is_national(row.phone) else row.phone
        result.parts["phones"] = [{"oruk_id": uuid5(key, "phone"), "number": number}] if number else []
    if row.has("Postcode") or row.has("Easting"):
        result.places = [_read_venue(row, key, name)]
    return result


def _read_number(row: _School, column: str) -> int | None:
    text = row.sent.get(column) or ""
    number = columns.parse_number(text)
    if number is None and heading_key(text) not in BLANK:
        row.keep(column, "is not a whole number")
    return number


def _read_ages(row: _School) -> Values:
    if "StatutoryLowAge" not in row.sent or "StatutoryHighAge" not in row.sent:
        return {}
    low = _read_number(row, "StatutoryLowAge")
    high = _read_number(row, "StatutoryHighAge")
    high = high if high and high < NO_AGE_LIMIT else None
    if low and low > (high or NO_AGE_LIMIT):
        row.keep("StatutoryLowAge", "is above the highest age")
        low = high = None
    return {"minimum_age": low, "maximum_age": high}


def _read_facts(row: _School, ages: Values) -> Values:
    urn = columns.parse_number(row.sent.get("URN", ""))
    code = columns.get_type_code(row.sent)
    if not urn:
        raise InvalidRowError("URN", "is not a number", code="wrong_type")
    if code not in columns.SCHOOL_TYPES:
        raise InvalidRowError("TypeOfEstablishment", "is not a known type", code="unknown_type")
    facts: Values = {
        "urn": urn,
        "authority": row.sent.get("LA (code)"),
        "type": columns.SCHOOL_TYPES[code].value,
        "establishment_type": columns.TYPE_NAMES[code],
        "is_independent": code in columns.INDEPENDENT_TYPES,
    }
    if number := _read_number(row, "EstablishmentNumber"):
        facts["establishment_number"] = str(number)[-4:]
    if phase := PHASES.get(heading_key(row.sent.get("PhaseOfEducation") or "")) or _infer_phase(**ages):
        facts["phase"] = phase.value
    if "SEN1" in row.sent:
        facts["needs"] = _read_needs(row)
    if "Section41Approved" in row.sent:
        facts["is_section_41_approved"] = _read_section_41(row)
    is_specialist = facts["type"] in (SchoolType.SPECIAL, SchoolType.ALTERNATIVE_PROVISION)
    return facts | _read_places(row, is_specialist=is_specialist or code == columns.SPECIALIST_COLLEGE)


def _read_section_41(row: _School) -> bool | None:
    stated = heading_key(row.sent.get("Section41Approved") or "")
    if stated not in SECTION_41 and stated not in BLANK:
        row.keep("Section41Approved", "is not “Approved” or “Not approved”")
    return SECTION_41.get(stated)


def _read_places(row: _School, *, is_specialist: bool) -> Values:
    facts = _read_base(row) if "TypeOfResourcedProvision" in row.sent else {}
    if "SchoolCapacity" in row.sent:
        facts["capacity"] = _read_number(row, "SchoolCapacity") or _read_number(row, "PlacesPRU") or None
    if "NumberOfPupils" in row.sent:
        facts["pupils"] = _read_number(row, "NumberOfPupils")
    if is_specialist:
        # Any unit is part of the school, so its places are not added.
        for whole, specialist in (("capacity", "specialist_places"), ("pupils", "specialist_pupils")):
            in_unit = facts.pop(specialist, None)
            if whole in facts:
                facts[specialist] = in_unit if facts[whole] is None else facts[whole]
    return facts


def _infer_phase(minimum_age: int | None = None, maximum_age: int | None = None) -> SchoolPhase | None:
    if minimum_age and minimum_age >= 16:
        return SchoolPhase.POST_16
    if minimum_age is None or maximum_age is None:
        return None
    if maximum_age <= 12:
        return SchoolPhase.NURSERY if maximum_age <= 5 else SchoolPhase.PRIMARY
    return SchoolPhase.SECONDARY if minimum_age >= 10 else SchoolPhase.ALL_THROUGH


def _read_needs(row: _School) -> list[str]:
    found = set()
    for column in columns.NEEDS:
        text = row.sent.get(column) or ""
        if code := NEED_CODES.get(re.split(r"\W", text)[0].upper()):
            found.add(code)
        elif heading_key(text) not in BLANK:
            row.keep(column, "is not a known type of need")
    return [code for code in SchoolNeed.values if code in found]


def _read_base(row: _School) -> Values:
    stated = heading_key(row.sent.get("TypeOfResourcedProvision", ""))
    if stated not in BASES:
        if stated not in BLANK:
            row.keep("TypeOfResourcedProvision", "is not a known type of base")
        return {"base": "", "specialist_places": None, "specialist_pupils": None}
    base = BASES[stated]
    facts: Values = {"base": base.value}
    if base == SchoolBase.BOTH and _repeats_one_base(row):
        row.warn(
            "SenUnitCapacity",
            f"{row.sent.get('EstablishmentName')} has the same figures for its resourced provision and its SEN unit, "
            "so they are counted once. Check with the school",
        )
        base = SchoolBase.SEN_UNIT
    if "ResourcedProvisionCapacity" in row.sent:
        facts["specialist_places"] = _count_in_base(row, base, "Capacity") or None
    if "ResourcedProvisionOnRoll" in row.sent:
        facts["specialist_pupils"] = _count_in_base(row, base, "OnRoll")
    return facts


def _repeats_one_base(row: _School) -> bool:
    """Return whether the school seems to have entered one base under both headings."""
    capacity = _read_number(row, "SenUnitCapacity")
    on_roll = _read_number(row, "SenUnitOnRoll")
    return (
        bool(capacity or on_roll)
        and capacity == _read_number(row, "ResourcedProvisionCapacity")
        and on_roll == _read_number(row, "ResourcedProvisionOnRoll")
    )


def _count_in_base(row: _School, base: SchoolBase, measure: str) -> int | None:
    """Add the figures of two bases. A single base's figure counts once, whichever columns it is in."""
    provision = _read_number(row, f"ResourcedProvision{measure}")
    unit = _read_number(row, f"SenUnit{measure}")
    if provision is None or unit is None:
        return unit if provision is None else provision
    if base == SchoolBase.BOTH:
        return provision + unit
    return (unit or provision) if base == SchoolBase.SEN_UNIT else (provision or unit)


def _describe(row: _School, facts: Values) -> str:
    """Return a sentence such as "Primary school in Coventry." Bases and needs change too often to include."""
    noun = str(SchoolType(facts["type"]).label)
    if facts["type"] == SchoolType.MAINSTREAM and facts.get("phase") not in (None, SchoolPhase.POST_16):
        noun = f"{SchoolPhase(facts['phase']).label} school"
    elif columns.get_type_code(row.sent) == columns.SPECIALIST_COLLEGE:
        noun = "Specialist college"
    words = [f"Independent {noun.lower()}" if facts["is_independent"] else noun]
    if (gender := (row.sent.get("Gender") or "").lower()) in ("boys", "girls"):
        words.append(f"for {gender}")
    if row.town:
        words.append(f"in {row.town}")
    return f"{' '.join(words)}."


def _read_venue(row: _School, key: UUID, name: str) -> PlaceRow:
    location: Values = {"name": name}
    if "Street" in row.sent:
        lines = (row.street, row.locality, row.address_3)
        location["address_1"] = ", ".join(filter(None, lines))[:255]
    if "Town" in row.sent:
        location["city"] = row.town
    if "Postcode" in row.sent:
        location["postal_code"] = format_postcode(row.postcode)
    # Without a grid reference the postcode is used, because earlier coordinates may be those of a former site.
    location["latitude"] = location["longitude"] = None
    east = _read_number(row, "Easting")
    north = _read_number(row, "Northing")
    if east and north and max(east, north) < 700_000:  # in England
        location["latitude"], location["longitude"] = convert_grid_reference(east, north)
    return PlaceRow(id=uuid5(key, "place"), location_id=uuid5(key, "location"), location=location)
