"""The fields of an Outpost service that Signpost reads."""

from typing import Annotated, Any

from pydantic import AfterValidator, Field

from localoffer.imports.formats.field_types import (
    Age,
    Clock,
    Digits,
    Email,
    Group,
    Items,
    Latitude,
    Line,
    Longitude,
    Moment,
    Name,
    PhoneNumber,
    Pounds,
    Text,
    Url,
    line,
    one_of,
    refuse,
)
from localoffer.imports.formats.oruk.records import QuestionAndAnswer
from localoffer.imports.formats.outpost_visibility import DELETION_MARKERS, Visibility, Words, flag
from localoffer.imports.formats.record import Record

DAYS = {"monday": "MO", "tuesday": "TU", "wednesday": "WE", "thursday": "TH", "friday": "FR", "saturday": "SA", "sunday": "SU"}  # fmt: skip
RULE_FIELDS = ("interval", "byday", "bymonthday", "count")


def _drop_decimal_point(key: Any) -> Any:
    """Read 7.0 as 7, because some tools write every number with a decimal point."""
    return int(key) if isinstance(key, float) and key.is_integer() else key


def _check_service_id(key: Any) -> str:
    if type(key) not in (int, str) or key == "":
        raise refuse("required", "is missing" if key == "" else "must be a number or text")
    return str(key)[:255]


_Id = Annotated[Any, AfterValidator(_drop_decimal_point)]
_Flag = Annotated[bool | None, flag(None, "so it was not used"), Field(default=None)]


class _Part(Record):
    IGNORED = ("id",)


class Label(Record):
    name: Text
    label: Text


class _Category(Record):
    name: Line
    label: Line


class _Organisation(Record):
    id: _Id = None
    name: Line
    description: Text
    email: Email
    url: Url


class Schedule(Record):
    # Outpost generates the description from the other fields. The rule's fields are read as a `Rule`.
    IGNORED = ("id", "description", *RULE_FIELDS)

    weekday: Annotated[Text, one_of(DAYS)]
    freq: Text
    dtstart: Words
    until: Words
    opens_at: Clock
    closes_at: Clock


class Cost(_Part):
    option: Line
    amount: Pounds
    cost_type: Line


class Contact(_Part):
    name: Line
    title: Line
    email: Email
    phone: PhoneNumber
    visible: Annotated[bool | None, flag(False, "so the contact is not public")] = None


class Point(Record):
    longitude: Longitude
    latitude: Latitude


class Geometry(Record):
    coordinates: list[Any] = Field(default_factory=list)


class Location(Record):
    IGNORED = ("preferred_for_post",)

    id: _Id = None
    visible: Annotated[bool | None, flag(False, "so the address is confidential")] = None
    mask_exact_address: Annotated[bool | None, flag(True, "so the address is confidential")] = None
    name: Line
    address_1: Annotated[Digits, line(255)]
    city: Line
    state_province: Line
    postal_code: Annotated[Text, line(20)]
    country: Annotated[Text, line(100)]
    geometry: Group[Geometry]
    accessibilities: Items[Label]


class _LocalOffer(Record):
    description: Text
    survey_answers: Items[QuestionAndAnswer]


class Service(Visibility):
    IGNORED = ("score", "distance_away", "created_at", *DELETION_MARKERS)

    id: Annotated[_Id, AfterValidator(_check_service_id)]
    name: Name
    description: Text
    url: Url
    email: Email
    min_age: Age
    max_age: Age
    updated_at: Moment
    free: _Flag
    needs_referral: _Flag
    organisation: _Organisation | None = None
    taxonomies: Items[_Category]
    send_needs: Items[_Category]
    suitabilities: Items[_Category]
    local_offer: Group[_LocalOffer]
    locations: Items[Location]
    contacts: Items[Contact]
    regular_schedules: Items[Schedule]
    cost_options: Items[Cost]
