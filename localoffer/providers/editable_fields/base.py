"""The base class of editable fields, with the types and helpers that all fields share."""

from collections.abc import Iterator, Mapping
from dataclasses import KW_ONLY, dataclass
from typing import Any

from django import forms
from django.core.exceptions import ValidationError

from localoffer.exceptions import ActionError
from localoffer.lib.text import strip_control_characters
from localoffer.listing_fields import OTHER
from localoffer.models import Location, Service

NEW = "new"
EMPTY_VALUES: tuple[Any, ...] = (None, "", [])
Value = Any
Input = dict[str, forms.Field]


class DeletedRowError(ActionError):
    """The related row or question to be changed no longer exists."""


@dataclass(frozen=True, slots=True)
class Change:
    """One editable field of one listing, with its key and label."""

    field: "Field"
    key: str
    label: str


@dataclass(eq=False)
class Field:
    """Base class for editable fields. `code` identifies its change rule, and `page` its form page."""

    code: str
    page: str
    label: str
    _: KW_ONLY
    hint: str = ""
    at_once: bool = False
    trusted: bool = False
    harm: int = OTHER

    is_many = True  # whether it has several inputs under one heading

    @property
    def rule(self) -> dict[str, Any]:
        """The default ChangeRule values."""
        return {"at_once": self.at_once, "at_once_if_trusted": self.at_once or self.trusted}

    def changes(self, service: Service) -> Iterator[Change]:
        """Yield a Change for each instance of this field on `service`."""
        yield Change(self, self.code, self.label)

    def get_label(self, key: str, value: Value) -> str:
        return self.label

    def strip_value(self, label: str, key: str, value: Value) -> str:
        """Remove the quoted value from a stored label."""
        quoting = self.get_label(key, value)
        return label.replace(quoting, quoting.partition(": ")[0], 1)

    def get_listing_label(self, service: Service, key: str, value: Value) -> str:
        """Return the label in the context of a listing."""
        return self.get_label(key, value)

    def describe_dependents(self, service: Service, key: str) -> list[str]:
        """Describe the rows that would be deleted with this one."""
        return []

    def read(self, service: Service, key: str) -> Value:
        """Return the current value from the in-memory `service`."""
        raise NotImplementedError

    def write(self, service: Service, key: str, value: Value) -> None:
        """Set the value in memory only. Raises DeletedRowError."""
        raise NotImplementedError

    def save(self, service: Service, key: str, value: Value, *, by: Any, reason: str) -> None:
        """Save the value with history. Raises DeletedRowError."""
        raise NotImplementedError

    def with_address_masked(self, live: Value, proposed: Value) -> Value:
        """Return `live` with its address made confidential if `proposed` does that, otherwise None.

        This is applied without review, because someone at risk cannot wait for office hours.
        """
        return None

    def find_shared_venue(self, service: Service, key: str) -> Location | None:
        """Return the venue that the key names, if another listing uses it too."""
        return None

    def is_withdrawn(self, proposed: Value) -> bool:
        """Return whether the change withdraws consent to publish, which needs no review."""
        return False

    def inputs(self, value: Value, key: str, service: Service) -> Input:
        """Return the form fields, by name suffix."""
        raise NotImplementedError

    def initial(self, value: Value) -> dict[str, Any]:
        raise NotImplementedError

    def value(self, cleaned: Mapping[str, Any], old: Value) -> Value:
        """Return the value from cleaned data. Raises ValidationError, keyed by input name."""
        raise NotImplementedError

    def format(self, value: Value) -> str:
        raise NotImplementedError


def input_error(name: str, message: str, *, code: str) -> ValidationError:
    """Return an error for the input `name`."""
    return ValidationError({name: ValidationError(message, code=code)})


def place_label(place: Location) -> str:
    """Return a short label that distinguishes a venue from the listing's others."""
    return place.public_name or place.label or "a place"


def values_equal(one: Value, other: Value) -> bool:
    """Compare two values, treating all empty values as equal."""
    return (None if one in EMPTY_VALUES else one) == (None if other in EMPTY_VALUES else other)


def clean_text(text: str) -> str:
    return strip_control_characters(text.replace("\r\n", "\n").replace("\r", "\n")).strip()
