"""The base class of editable fields, with the types and helpers that all fields share."""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from typing import Any

from django import forms

from localoffer.lib.text import strip_control_characters
from localoffer.models import Location, Service

LONGEST = 5_000
NEW = "new"
NOTHING: tuple[Any, ...] = (None, "", [])
Value = Any
Input = dict[str, forms.Field]


class GoneError(ValueError):
    """The part that is to be changed is not there any more."""


@dataclass(frozen=True, slots=True)
class Change:
    """One field of one listing, as the forms and the moderators' screen show it."""

    field: "Field"
    key: str
    label: str

    def shown(self, value: Value) -> str:
        return self.field.shown(value)


class Field:
    """One kind of thing to change. `code` is what the council's rule goes by; `page` is where it is asked."""

    is_many = True  # whether a heading stands over several inputs

    def __init__(
        self,
        code: str,
        page: str,
        label: str,
        *,
        hint: str = "",
        at_once: bool = False,
        trusted: bool = False,
        harm: int = 4,
    ) -> None:
        self.code, self.page, self.label, self.hint = code, page, label, hint
        self.at_once, self.trusted, self.harm = at_once, trusted, harm

    @property
    def rule(self) -> dict[str, Any]:
        """The rule for changes of it, as long as the council says no other."""
        return {"at_once": self.at_once, "at_once_if_trusted": self.at_once or self.trusted}

    def changes(self, service: Service) -> Iterator[Change]:
        """Each of this kind that the form of `service` asks for."""
        raise NotImplementedError

    def label_of(self, key: str, value: Value) -> str:
        return self.label

    def label_on(self, service: Service, key: str, value: Value) -> str:
        """The same where it is known of which listing."""
        return self.label_of(key, value)

    def goes_along(self, service: Service, key: str) -> list[str]:
        """What else of `service` goes when this is taken away, as a person reads it."""
        return []

    def read(self, service: Service, key: str) -> Value:
        """The value as it stands on `service`, in memory."""
        raise NotImplementedError

    def write(self, service: Service, key: str, value: Value) -> None:
        """Sets it on `service`, in memory only. Raises GoneError."""
        raise NotImplementedError

    def keep(self, service: Service, key: str, value: Value, *, by: Any, reason: str) -> None:
        """Writes it into the database with its history. Raises GoneError."""
        raise NotImplementedError

    def hidden(self, live: Value, proposed: Value) -> Value:
        """`live` with an address kept secret that a change to `proposed` would keep secret; None where it would not.
        Whoever hides from somebody cannot wait for that until an office opens."""
        return None

    def is_withdrawn(self, proposed: Value) -> bool:
        """Whether somebody takes back with it that everybody may read of them: that waits for nobody."""
        return False

    def inputs(self, value: Value, key: str, service: Service) -> Input:
        """What the form asks, by the names that stand behind the key."""
        raise NotImplementedError

    def initial(self, value: Value) -> dict[str, Any]:
        raise NotImplementedError

    def value(self, cleaned: Mapping[str, Any], old: Value) -> Value:
        """The value that was given. Raises ValidationError, by the names of `inputs`."""
        raise NotImplementedError

    def shown(self, value: Value) -> str:
        raise NotImplementedError


def place_label(place: Location) -> str:
    """A place as a provider tells it from the listing's others."""
    return place.public_name or place.label or "a place"


# What is harmful when it is wrong comes first: closed, then cost, then safety.
CLOSED, COST, SAFETY = 1, 2, 3


def same(one: Value, other: Value) -> bool:
    """Whether two values say the same; nothing is nothing, however it is kept."""
    return (None if one in NOTHING else one) == (None if other in NOTHING else other)


def clean_text(text: str) -> str:
    return strip_control_characters(text.replace("\r\n", "\n").replace("\r", "\n")).strip()
