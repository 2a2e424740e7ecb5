"""The field for a session's own ages and price, and whether it is online."""

from collections.abc import Iterator, Mapping
from decimal import Decimal
from typing import Any

from django import forms
from django.core.exceptions import ValidationError

from localoffer.exceptions import field_error
from localoffer.lib.values.ages import MAX_AGE
from localoffer.lib.values.prices import fit_words, is_unit
from localoffer.listing_fields import COST
from localoffer.models import Schedule, Service
from localoffer.providers.editable_fields.base import Change, Input, RelatedField, Value, clean_text
from localoffer.providers.editable_fields.schedules import TIMES
from localoffer.providers.form_fields import AgeField, PoundsField
from localoffer.schedules.details import DETAIL_FIELDS, NO_DETAILS, SessionDetails, get_details
from localoffer.schedules.session_notes import remove_cost

# A browser would reject "£3" in a number input.
_SHORT_TEXT = {"type": "text"}
PRICE_FIELDS = ("price", "price_description")


class SessionDetailsField(RelatedField):
    """Has a change rule of its own, because a new time is published at once but a new price is reviewed."""

    model = Schedule
    relation = "schedules"

    def changes(self, service: Service) -> Iterator[Change]:
        for schedule in self.parts(service):
            key = f"{self.code}-{schedule.pk}"
            yield Change(self, key, self.get_listing_label(service, key, None))

    def get_listing_label(self, service: Service, key: str, value: Value) -> str:
        label = super().get_listing_label(service, key, value)
        schedule = self._find_row(service, key)
        return f"{label}: {TIMES.format(TIMES.serialize(schedule))}" if schedule else label

    def serialize(self, part: Schedule) -> dict[str, Any]:
        return _serialize(get_details(part))

    def deserialize(self, part: Schedule, value: dict[str, Any]) -> None:
        details = _deserialize(value)
        if details.cost != get_details(part).cost:
            part.description = remove_cost(part.description)
            part.notes = remove_cost(part.notes)
        for name, detail in details._asdict().items():
            setattr(part, name, detail)

    def inputs(self, value: Value, key: str, service: Service) -> Input:
        return build_detail_inputs(max_length=255)

    def value(self, cleaned: Mapping[str, Any], old: Value) -> Value:
        return _serialize(clean_details(cleaned, _deserialize(old) if old else NO_DETAILS))

    def format(self, value: Value) -> str:
        if value is None:
            return ""
        details = _deserialize(value)
        numbers = details._replace(age_description="")
        parts = [numbers.ages, details.age_description, details.cost]
        if details.is_online:
            parts.append("online only")
        return ", ".join(filter(None, parts)) or "The same as the listing"


class OwnPricesField(SessionDetailsField):
    """The same field as it appears beside the listing's prices: only the sessions that have their own, and only that."""

    def changes(self, service: Service) -> Iterator[Change]:
        for change in super().changes(service):
            if _deserialize(self.read(service, change.key)).cost:
                yield change

    def inputs(self, value: Value, key: str, service: Service) -> Input:
        inputs = super().inputs(value, key, service)
        inputs["price"].help_text = "Families pay this instead of the listing’s price. Delete it to use the listing’s."
        for name, field in inputs.items():
            if name not in PRICE_FIELDS:
                field.widget = forms.HiddenInput()
        return inputs


SESSION_DETAILS = SessionDetailsField("session", "sessions", "Session ages and price", harm=COST)
OWN_PRICES = OwnPricesField(SESSION_DETAILS.code, "cost", "Session with its own price", harm=COST)


def build_detail_inputs(*, max_length: int | None = None) -> Input:
    same = "Leave blank if it is the same as the listing’s."
    age_options = {
        "min_value": 0,
        "max_value": MAX_AGE,
        "widget": forms.NumberInput(attrs=_SHORT_TEXT),
        "required": False,
    }
    return {
        "minimum_age": AgeField(label="Youngest age at this session", help_text=same, **age_options),
        "maximum_age": AgeField(label="Oldest age at this session", **age_options),
        "age_description": _build_words_input(
            "Ages in words",
            "Only if numbers are not enough, such as “Years 7 to 11”. Families see this instead.",
            max_length,
        ),
        "price": PoundsField(
            label="Price of this session",
            help_text=f"Enter 0 if it is free. {same}",
            min_value=0,
            max_digits=10,
            decimal_places=2,
            widget=forms.NumberInput(attrs=_SHORT_TEXT),
            required=False,
        ),
        "price_description": _build_words_input(
            "What does the price cover?",
            "For example, a term. If there is no single amount, give the price here in words.",
            max_length,
        ),
        "is_online": forms.BooleanField(label="This session is online only", required=False),
    }


def clean_details(cleaned: Mapping[str, Any], old: SessionDetails) -> SessionDetails:
    """Return a form's details. Raises ValidationError if they contradict each other."""
    details = SessionDetails(*(cleaned[name] for name in DETAIL_FIELDS))
    if details.maximum_age is not None and details.maximum_age < (details.minimum_age or 0):
        message = "The oldest age cannot be lower than the youngest."
        raise field_error("maximum_age", message, code="invalid_age_range")
    age_words = clean_text(details.age_description)
    price_words = _clean_price_words(details.price, clean_text(details.price_description), old)
    return details._replace(age_description=age_words, price_description=price_words).separate_price()


def _clean_price_words(price: Decimal | None, words: str, old: SessionDetails) -> str:
    followed_amount = old.price is not None and words.split() == old.price_description.split()
    if price is None and (followed_amount or is_unit(words)):
        return ""
    try:
        return fit_words(price, words, old_amount=old.price, old_words=old.price_description)
    except ValidationError as error:
        raise ValidationError({"price_description": error}) from None


def _build_words_input(label: str, hint: str, max_length: int | None) -> forms.CharField:
    return forms.CharField(
        label=label, help_text=hint, max_length=max_length, widget=forms.Textarea(attrs={"rows": 1}), required=False
    )


def _serialize(details: SessionDetails) -> dict[str, Any]:
    price = None if details.price is None else f"{details.price:.2f}"
    return details._asdict() | {"price": price}


def _deserialize(value: dict[str, Any]) -> SessionDetails:
    price = None if value["price"] is None else Decimal(value["price"])
    return SessionDetails(**value)._replace(price=price)
