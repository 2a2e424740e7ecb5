"""The fields of a service that Signpost reads. A table's rows are written in this form too, with a few more keys."""

from functools import cache
from typing import Annotated, Any

from pydantic import AfterValidator, Field, ValidateAs, create_model

from localoffer.imports.formats.field_types import (
    Age,
    Boolean,
    Clock,
    Day,
    Digits,
    Email,
    Group,
    Identifier,
    IsoDays,
    Items,
    Latitude,
    Line,
    Longitude,
    Moment,
    Name,
    PhoneNumber,
    Pounds,
    Text,
    Texts,
    Url,
    get_type,
    line,
    one_of,
    refuse,
)
from localoffer.imports.formats.record import Record
from localoffer.imports.formats.recurrence import Rule
from localoffer.imports.formats.stated_dates import OTHER_CELLS
from localoffer.imports.formats.unsure import SOURCE_WORDS
from localoffer.imports.types import OLD_URLS_KEY, PLACE_KEY, WITHHELD_KEY, Values
from localoffer.listing_fields import API_FIELDS
from localoffer.models import Answer, CheckedBy, LocationType, Payer, Season
from localoffer.schedules.yearly_limits import MONTHS

# Where a table's row holds its own ID, and a session its own ages and cost.
SOURCE_ID_KEY = "id at the source"
DETAILS_KEY = "session details"
# The objects inside `send` that hold some of `listing_fields`.
SEND_GROUPS = list(dict.fromkeys(field.api_path[1] for field in API_FIELDS if len(field.api_path) == 3))

_ShortLine = Annotated[Text, line(100)]
_DigitLine = Annotated[Digits, line(255)]
_LocationType = Annotated[Text, one_of(LocationType)]


def _check_months(months: Any) -> list[int]:
    months = months or []
    if not isinstance(months, list) or not all(month in MONTHS for month in months):
        raise refuse("invalid_choice", "must be a list of numbers from 1 to 12")
    return [month for month in MONTHS if month in months]


def _read_extension(value: Any) -> str:
    return str(value)[:20] if isinstance(value, str | int) and value is not True else ""


class Part(Record):
    IGNORED = ("service_id", "service_at_location_id", "location_id", "organization_id", "contact_id", "phone_id")

    id: Identifier


class Phone(Part):
    number: PhoneNumber
    extension: Annotated[str, ValidateAs(Any, _read_extension)] = ""
    type: Annotated[Text, line(30)]
    description: Line


class Contact(Part):
    name: Line
    title: Line
    department: Line
    email: Email
    phone: PhoneNumber
    phones: Items[Phone]


class _CostSend(Record):
    payer: Annotated[Text, one_of(Payer), Field(alias="for")]


class Cost(Part):
    option: Line
    amount: Pounds
    amount_description: Line
    currency: Annotated[Text, line(10)]
    valid_from: Day
    valid_to: Day
    send: Group[_CostSend]


class _ScheduleSend(Record):
    season: Annotated[Text, one_of(Season)]
    cancelled: Annotated[IsoDays, Field(alias="except")]
    months: Annotated[Any, AfterValidator(_check_months), Field(default_factory=list)]
    skips_bank_holidays: Boolean


class _TimeCheck(Record):
    words: Text
    reason: Text
    is_extra: Boolean
    guesses: list["Schedule"] = Field(default_factory=list)


class _Cell(Record):
    heading: Text
    text: Text


class _SessionAges(Record):
    minimum_age: Age
    maximum_age: Age
    age_description: Text


class _SessionDetails(Record):
    ages: _SessionAges | None = None
    cost: Text
    is_online: Boolean


class Schedule(Part, Rule):
    valid_from: Day
    valid_to: Day
    dtstart: Day
    opens_at: Clock
    closes_at: Clock
    description: Text
    schedule_link: Url
    attending_type: Line
    notes: Text
    send: Group[_ScheduleSend]
    time_check: _TimeCheck | None = None
    source_words: Annotated[Text, Field(alias=SOURCE_WORDS)]
    other_cells: Annotated[Items[_Cell], Field(alias=OTHER_CELLS)]
    details: Annotated[_SessionDetails | None, Field(alias=DETAILS_KEY)] = None


class Holiday(Part):
    service_at_location_id: Identifier
    closed: Boolean
    opens_at: Clock
    open_at: Clock
    closes_at: Clock
    start_date: Day
    end_date: Day


class Address(Part):
    address_type: _LocationType
    attention: Line
    address_1: _DigitLine
    address_2: _DigitLine
    address_3: _DigitLine
    address_4: _DigitLine
    city: Line
    region: Line
    state_province: Line
    postal_code: Annotated[Text, line(20)]
    country: _ShortLine


class _AccessSend(Record):
    point: Text
    answer: Annotated[Text, one_of(Answer)]
    checked_on: Day


class Accessibility(Part):
    description: Text
    accessibility: Text
    details: Text
    url: Url
    send: Group[_AccessSend]


class WithContacts(Record):
    id: Identifier
    contacts: Items[Contact]
    phones: Items[Phone]


class _LocationSend(Record):
    mask_exact_address: Boolean


class Location(WithContacts):
    IGNORED = ("organization_id",)

    name: Line
    description: Text
    transportation: Text
    url: Url
    location_type: _LocationType
    latitude: Latitude
    longitude: Longitude
    external_identifier: _DigitLine
    external_identifier_type: _ShortLine
    mask_exact_address: Boolean
    addresses: Items[Address]
    accessibility: Items[Accessibility]
    send: Group[_LocationSend]


class WithSchedules(WithContacts):
    schedules: Items[Schedule]
    holiday_schedules: Items[Holiday]
    cost_options: Items[Cost]


class ServiceAtLocation(Part, WithSchedules):
    description: Text
    location: Group[Location]
    location_id: Identifier


class _OrganisationIdentifier(Part):
    identifier: _DigitLine
    identifier_type: _ShortLine
    identifier_scheme: _ShortLine


class _Organisation(Record):
    id: Identifier
    name: Line
    description: Text
    email: Email
    website: Url
    url: Url
    uri: Url
    logo: Url
    parent_organization_id: Identifier
    organization_identifiers: Items[_OrganisationIdentifier]


class _Term(Record):
    id: Identifier
    name: Line
    term: Line
    taxonomy: Line
    vocabulary: Line


class _Attribute(Record):
    taxonomy_term_id: Identifier
    taxonomy_term: Group[_Term]


class _Document(Part):
    document: Text
    uri: Url


class _Language(Part):
    name: _ShortLine
    code: Annotated[Text, line(20)]
    language: Annotated[Text, line(20)]


class _Area(Part):
    name: Text
    service_area: Text
    extent: Text
    extent_type: _ShortLine
    uri: Url


class _Checked(Record):
    on: Day
    by: Annotated[Text, one_of(CheckedBy)]
    role: Annotated[Text, line(200)]


class QuestionAndAnswer(Record):
    question: Text
    answer: Text


class _Send(Record):
    checked: Group[_Checked]
    answers: Items[QuestionAndAnswer]


class Service(WithSchedules):
    """`read_service()` adds the plain fields in `listing_fields`."""

    IGNORED = (SOURCE_ID_KEY,)

    name: Name
    fees_description: Text
    assured_date: Day
    assurer_email: Email
    last_modified: Moment
    organization: Group[_Organisation]
    organization_id: Identifier
    service_at_locations: Items[ServiceAtLocation]
    attributes: Items[_Attribute]
    required_documents: Items[_Document]
    languages: Items[_Language]
    service_areas: Items[_Area]
    send: Group[_Send]
    old_urls: Annotated[Texts, Field(alias=OLD_URLS_KEY)]
    is_place_to_go: Annotated[Boolean, Field(alias=PLACE_KEY)]
    is_withheld: Annotated[Boolean, Field(alias=WITHHELD_KEY)]


def select_answers(items: list[QuestionAndAnswer]) -> list[Values]:
    return [item.pick("question", "answer") for item in items if item.question and item.answer]


def read_service(value: dict[str, Any]) -> Service:
    """Raises InvalidRowError."""
    return _build_service_model().read(value)


@cache
def _build_service_model() -> type[Service]:
    groups = {name: _add_plain_fields(Record, ["send", name]) for name in SEND_GROUPS}
    send = _add_plain_fields(_Send, ["send"], **groups)
    model: type[Service] = _add_plain_fields(Service, [], send=send)
    return model


def _add_plain_fields(base: type[Record], path: list[str], **groups: Any) -> Any:
    """Return a record with `groups`, and the listing fields at `path` that `base` does not declare."""
    fields = {field.api_path[-1]: get_type(field) for field in API_FIELDS if field.api_path[:-1] == path}
    fields = {name: type_ for name, type_ in fields.items() if name not in base.model_fields}
    fields |= {name: Group[group] for name, group in groups.items()}  # type: ignore[misc, valid-type]
    return create_model(base.__name__, __base__=base, **fields)
