"""The GIAS columns that are read, and the meaning of their codes. No other column is ever stored."""

import re
from collections.abc import Iterable

from localoffer.models import SchoolType
from signpost.tables.headings import heading_key

# One row of the file, keyed by the names in COLUMNS. A column that the file lacks has no key.
Establishment = dict[str, str]

REQUIRED = ("URN", "EstablishmentName", "LA (code)", "TypeOfEstablishment", "EstablishmentStatus")
NEEDS = tuple(f"SEN{number}" for number in range(1, 14))
# Specialist places cannot be counted without these.
PLACES = ("SchoolCapacity", "TypeOfResourcedProvision", "ResourcedProvisionCapacity", "SenUnitCapacity")
EXPECTED = (*PLACES, "SEN1", "StatutoryLowAge", "StatutoryHighAge", "NumberOfPupils", "Street", "Postcode")
COLUMNS = (
    *REQUIRED, *EXPECTED, *NEEDS[1:], "LA", "EstablishmentNumber", "TypeOfEstablishment (code)",
    "EstablishmentStatus (code)", "PhaseOfEducation", "Gender", "PlacesPRU", "ResourcedProvisionOnRoll", "SenUnitOnRoll",
    "Locality", "Address3", "Town", "Easting", "Northing", "SchoolWebsite", "TelephoneNum", "GSSLACode",
    "DistrictAdministrative (code)", "LastChangedDate", "Section41Approved",
)  # fmt: skip
LINK_COLUMNS = ("URN", "LinkURN", "LinkType")

OPEN = "Open"
CLOSED = "Closed"
CLOSING = "Open, but proposed to close"
PROPOSED = "Proposed to open"
STATUSES = {1: OPEN, 2: CLOSED, 3: CLOSING, 4: PROPOSED}

# Establishment types by code. Those under None are not imported.
TYPES: dict[SchoolType | None, dict[int, str]] = {
    SchoolType.MAINSTREAM: {
        1: "Community school", 2: "Voluntary aided school", 3: "Voluntary controlled school", 5: "Foundation school",
        6: "City technology college", 11: "Other independent school", 15: "Local authority nursery school",
        28: "Academy sponsor led", 34: "Academy converter", 35: "Free schools", 40: "University technical college",
        41: "Studio schools",
    },
    SchoolType.SPECIAL: {
        7: "Community special school", 8: "Non-maintained special school", 10: "Other independent special school",
        12: "Foundation special school", 33: "Academy special sponsor led", 36: "Free schools special",
        44: "Academy special converter",
    },
    SchoolType.ALTERNATIVE_PROVISION: {
        14: "Pupil referral unit", 38: "Free schools alternative provision",
        42: "Academy alternative provision converter", 43: "Academy alternative provision sponsor led",
    },
    SchoolType.COLLEGE: {
        18: "Further education", 31: "Sixth form centres", 32: "Special post 16 institution",
        39: "Free schools 16 to 19", 45: "Academy 16-19 converter", 46: "Academy 16 to 19 sponsor led",
    },
    None: {
        24: "Secure units", 25: "Offshore schools", 26: "Service children's education", 27: "Miscellaneous",
        29: "Higher education institutions", 30: "Welsh establishment", 37: "British schools overseas",
        47: "Children's centre", 48: "Children's centre linked site", 49: "Online provider",
        56: "Institution funded by other government department", 57: "Academy secure 16 to 19",
    },
}  # fmt: skip
SCHOOL_TYPES = {code: school_type for school_type, names in TYPES.items() for code in names if school_type}
TYPE_NAMES = {code: name for names in TYPES.values() for code, name in names.items()}
INDEPENDENT_TYPES = (10, 11)
SPECIALIST_COLLEGE = 32


def find_columns(headings: Iterable[str], names: Iterable[str] = COLUMNS) -> dict[str, int]:
    """Return the position of each of `names` that is present, whatever its case and with or without “(name)”."""
    positions = {heading_key(heading): position for position, heading in enumerate(headings)}
    return {
        name: positions[key]
        for name in names
        for key in (heading_key(name), heading_key(f"{name} (name)"))
        if key in positions
    }


def find_missing(headings: Iterable[str], names: Iterable[str] = REQUIRED) -> list[str]:
    """Return the `names` that are absent. A column of codes can replace its column of names."""
    present = find_columns(headings)
    return [name for name in names if name not in present and f"{name} (code)" not in present]


def parse_number(text: str) -> int | None:
    """Read a whole number, allowing for a spreadsheet's formatting. Return None for anything else."""
    match = re.fullmatch(r"(\d{1,9}|\d{1,3},\d{3})(?:[.,]00?)?", text)
    return int(match[1].replace(",", "")) if match else None


def get_status(row: Establishment) -> str | None:
    return STATUSES.get(_get_code(row, "EstablishmentStatus", STATUSES))


def get_type_code(row: Establishment) -> int:
    return _get_code(row, "TypeOfEstablishment", TYPE_NAMES)


def _get_code(row: Establishment, column: str, names: dict[int, str]) -> int:
    """Return a column's code, looking it up by name if there is none, or 0."""
    if code := parse_number(row.get(f"{column} (code)", "")):
        return code
    key = heading_key(row.get(column, ""))
    return next((code for code, name in names.items() if heading_key(name) == key), 0)
