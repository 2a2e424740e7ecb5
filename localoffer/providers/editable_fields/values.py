"""All editable fields by key and by form page, and the functions that read, display, preview and save their values."""

from collections.abc import Mapping
from contextlib import suppress
from copy import copy
from dataclasses import asdict
from typing import Any
from uuid import UUID

from django.core.exceptions import ValidationError

from localoffer import listing_fields
from localoffer.lib import clusters
from localoffer.listing_fields import CLOSED, SAFETY
from localoffer.models import PatchRow, Service
from localoffer.models.services.availability import WAIT_FIELDS, get_wait_changes
from localoffer.providers.editable_fields.base import DeletedRowError, Field, Value
from localoffer.providers.editable_fields.categories import NEEDS, TOPICS
from localoffer.providers.editable_fields.columns import AvailabilityColumn, Column
from localoffer.providers.editable_fields.contacts import PHONES, ContactsField, LanguagesField
from localoffer.providers.editable_fields.photo import PhotoField
from localoffer.providers.editable_fields.places import AccessibilityField, VenuesField
from localoffer.providers.editable_fields.prices import PRICES
from localoffer.providers.editable_fields.questions import AnswersField
from localoffer.providers.editable_fields.schedules import TIMES, CancelledDatesField
from localoffer.providers.editable_fields.session_details import SESSION_DETAILS
from signpost import settable_clock

# (code, title) of each form page, in order.
PAGES = (
    ("about", "About this service"),
    ("topics", "Topics and needs"),
    ("photo", "Photo"),
    ("for", "Who it is for"),
    ("asking", "Booking, referrals and waiting times"),
    ("where", "Where it is"),
    ("times", "Days and times"),
    ("cost", "What it costs"),
    ("sessions", "Sessions with their own ages or price"),
    ("access", "Accessibility"),
    ("contact", "Contact details"),
    ("questions", "Questions families ask"),
)
# Each page asks for its fields in this order.
FIELDS: tuple[Field, ...] = (
    VenuesField("place", "where", "Where it is", harm=SAFETY),
    TIMES,
    AccessibilityField("access", "access", "Accessibility", harm=SAFETY),
    *(Column(field.name, **asdict(field.question)) for field in listing_fields.FIELDS if field.question),
    LanguagesField("language", "for", "Languages", trusted=True),
    TOPICS,
    NEEDS,
    PhotoField("photo", "photo", "Photo"),
    PRICES,
    SESSION_DETAILS,
    PHONES,
    ContactsField("contact", "contact", "Who to ask for"),
    AnswersField("answer", "questions", "Questions families ask", trusted=True),
    # These are on no form page. Quick updates change them.
    Column("status", "", "Open or closed", at_once=True, harm=CLOSED),
    AvailabilityColumn("waiting_open", "", "Availability", at_once=True),
    Column("waiting_weeks", "", "Weeks to wait", at_once=True),
    Column("waiting_as_of", "", "Availability last updated", at_once=True),
    CancelledDatesField("dates", "", "Cancelled dates", at_once=True),
)
BY_CODE = {field.code: field for field in FIELDS}


def get_row_label(service: Service, key: str, seen: Value, value: Value) -> str:
    """Return the label for a change from `seen` to `value`. A deletion also lists the rows deleted with it."""
    field = get_field(key)
    label = field.get_listing_label(service, key, seen or value)
    dependents = field.describe_dependents(service, key) if value is None else []
    return (f"{label}, with {'; '.join(dependents)}" if dependents else label)[:300]


def get_row_heading(row: PatchRow) -> str:
    """Return a row's label without the value that it quotes, which could be mistaken for the accepted one."""
    if row.proposed is None:
        return f"{row.label} (removal)"
    return get_field(row.key).strip_value(row.label, row.key, row.based_on or row.proposed)


def format_value(key: str, value: Value) -> str:
    """Format a value for display."""
    return get_field(key).format(value)


def read(service: Service, key: str) -> Value:
    """Return the current value of a field."""
    return get_field(key).read(service, key)


def preview(service: Service, values: Mapping[str, Value]) -> Service:
    """Apply `values` in memory to `service` (fetched `with_parts`), skipping deleted rows."""
    before = copy(service)
    for key, value in values.items():
        with suppress(DeletedRowError):
            get_field(key).write(service, key, value)
    with suppress(ValidationError):  # `save_values()` reports it
        for name, value in _get_wait_changes(before, service).items():
            setattr(service, name, value)
    return service


def _get_wait_changes(before: Service, after: Service) -> dict[str, Any]:
    entered = {name: getattr(after, name) for name in WAIT_FIELDS}
    return get_wait_changes(before, entered, settable_clock.today())


def save_values(service: Service, values: Mapping[str, Value], *, by: Any, reason: str) -> None:
    """Save the values with history.

    Raises DeletedRowError, or ValidationError if they would make a valid listing invalid.
    """
    columns = {key: value for key, value in values.items() if isinstance(get_field(key), Column)}
    for key, value in columns.items():
        get_field(key).write(service, key, value)
    if columns:
        fresh = Service.objects.get(pk=service.pk)  # without prefetched children, which would also be saved
        _get_wait_changes(fresh, service)  # raises if they contradict each other
        previous_errors = get_validation_errors(fresh)
        if (errors := get_validation_errors(preview(fresh, columns))) and not previous_errors:
            raise ValidationError(errors)
        fresh.save_as(by, reason)
    for key, value in values.items():
        if key not in columns:
            get_field(key).save(service, key, value, by=by, reason=reason)


def get_validation_errors(service: Service) -> dict[str, list[str]]:
    """Return the listing's `clean()` errors by field."""
    try:
        service.clean()
    except ValidationError as error:
        return error.message_dict
    return {}


def load_listing(pk: UUID) -> Service:
    """Return the listing with its related rows. Raises Service.DoesNotExist."""
    return Service.objects.with_parts().get(pk=pk)


def get_location_ids(service: Service) -> dict[int, str]:
    """Map each ServiceAtLocation ID to its location's hex ID, as used in keys."""
    return {venue.pk: venue.location_id.hex for venue in clusters.parts(service, "places") if venue.pk}


def get_field(key: str) -> Field:
    """Return the field for a key. Raises KeyError."""
    return BY_CODE[key] if key in BY_CODE else BY_CODE[key.split("-", 1)[0]]
