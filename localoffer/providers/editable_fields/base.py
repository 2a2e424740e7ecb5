"""The base classes of editable fields, with the types and helpers that all fields share."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import KW_ONLY, dataclass
from typing import Any

from django import forms

from localoffer.exceptions import ActionError
from localoffer.lib import clusters
from localoffer.lib.text import strip_control_characters
from localoffer.listing_fields import OTHER
from localoffer.models import Location, Service, ServiceAtLocation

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


def place_label(place: Location) -> str:
    """Return a short label that distinguishes a venue from the listing's others."""
    return place.public_name or place.label or "a place"


def values_equal(one: Value, other: Value) -> bool:
    """Compare two values, treating all empty values as equal."""
    return (None if one in EMPTY_VALUES else one) == (None if other in EMPTY_VALUES else other)


def clean_text(text: str) -> str:
    return strip_control_characters(text.replace("\r\n", "\n").replace("\r", "\n")).strip()


class RelatedField(Field):
    """A field stored as a related row of the listing or of one of its venues."""

    model: type[Any]
    relation: str
    noun = ""
    ignored_when_empty: tuple[str, ...] = ()
    at_places = True  # whether venues can have their own rows
    delete_hint = ""

    def changes(self, service: Service) -> Iterator[Change]:
        for part in self.parts(service):
            key = f"{self.code}-{part.pk}"
            yield Change(self, key, self.get_listing_label(service, key, self.serialize(part)))
        yield Change(self, f"{self.code}-{NEW}", f"Add {'another' if self.parts(service) else 'a'} {self.noun}")

    def get_listing_label(self, service: Service, key: str, value: Value) -> str:
        """Include the venue in the label if the listing has several."""
        places = clusters.parts(service, "places")
        part = self._find_row(service, key)
        place = getattr(part, "service_at_location_id", None) or (value or {}).get("place")
        venue_labels = [place_label(venue.location) for venue in places if str(venue.pk) == str(place)]
        label = self.get_label(key, value)
        return f"{label}, at {venue_labels[0]}" if venue_labels and len(places) > 1 else label

    def parts(self, service: Service) -> list[Any]:
        rows: list[Any] = list(clusters.parts(service, self.relation))
        for place in clusters.parts(service, "places") if self.at_places else ():
            rows += clusters.parts(place, self.relation)
        return rows

    def serialize(self, part: Any) -> dict[str, Any]:
        """Serialise a row."""
        raise NotImplementedError

    def deserialize(self, part: Any, value: dict[str, Any]) -> None:
        """Set a row's fields from a value."""
        raise NotImplementedError

    def _find_row(self, service: Service, key: str) -> Any:
        number = key.removeprefix(f"{self.code}-")
        return next((part for part in self.parts(service) if str(part.pk) == number), None)

    def read(self, service: Service, key: str) -> Value:
        part = self._find_row(service, key)
        return None if part is None else self.serialize(part)

    def write(self, service: Service, key: str, value: Value) -> None:
        part = self._get_target_row(service, key, value)
        if part is None:
            return
        owner = getattr(part, "service_at_location", None) or service
        rows = clusters.parts(owner, self.relation)
        if value is None:
            rows.remove(part)
            return
        self.deserialize(part, value)
        if part.pk is None:
            rows.append(part)

    def save(self, service: Service, key: str, value: Value, *, by: Any, reason: str) -> None:
        part = self._get_target_row(service, key, value)
        if part is None:
            return
        if value is None:
            part.delete_as(by, reason)
            return
        self.deserialize(part, value)
        part.save_as(by, reason)

    def _get_target_row(self, service: Service, key: str, value: Value) -> Any:
        if key == f"{self.code}-{NEW}":
            return None if value is None else self._new_row(service, value.get("place", ""))
        part = self._find_row(service, key)
        if part is None and value is not None:
            raise DeletedRowError(f"{self.get_label(key, value)}: this has been deleted.", code="row_deleted")
        return part

    def _new_row(self, service: Service, place: str) -> Any:
        venue = next((candidate for candidate in clusters.parts(service, "places") if str(candidate.pk) == place), None)
        return self.model(service_at_location=venue) if venue else self.model(service=service)

    def get_venue_input(self, service: Service) -> Input:
        """Return a venue choice for a new row, if there are several venues."""
        places: Sequence[ServiceAtLocation] = clusters.parts(service, "places")
        if len(places) < 2 or not self.at_places:
            return {}
        choices = [(str(venue.pk), place_label(venue.location)) for venue in places]
        return {
            "place": forms.ChoiceField(
                label="Where?", required=False, choices=[("", "At all venues"), *choices], widget=forms.RadioSelect
            )
        }

    def inputs(self, value: Value, key: str, service: Service) -> Input:
        inputs = self.get_row_inputs(value)
        if key == f"{self.code}-{NEW}":
            return inputs | self.get_venue_input(service)
        delete = forms.BooleanField(label=f"Remove this {self.noun}", help_text=self.delete_hint, required=False)
        return inputs | {"gone": delete}

    def get_row_inputs(self, value: Value) -> Input:
        raise NotImplementedError

    def initial(self, value: Value) -> dict[str, Any]:
        return {} if value is None else dict(value)

    def value(self, cleaned: Mapping[str, Any], old: Value) -> Value:
        """Return the submitted value, or None for a deleted row or an empty new one."""
        if cleaned.get("gone"):
            return None
        submitted = self.clean_row(cleaned, old)
        content = {name: value for name, value in submitted.items() if name not in self.ignored_when_empty}
        if old is None and not any(content.values()):
            return None
        if place := cleaned.get("place"):
            submitted["place"] = place
        only_made_confidential = self.with_address_masked(old, submitted)
        if submitted not in (old, only_made_confidential):
            self.validate(submitted)
        return submitted

    def clean_row(self, cleaned: Mapping[str, Any], old: Value) -> dict[str, Any]:
        raise NotImplementedError

    def validate(self, value: dict[str, Any]) -> None:
        """Raise ValidationError if the value is invalid."""
