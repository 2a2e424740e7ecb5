"""The field for prices."""

from collections.abc import Iterator, Mapping
from decimal import Decimal
from typing import Any

from django import forms
from django.core.exceptions import ValidationError

from localoffer.lib.formatting import format_price_label
from localoffer.lib.values.prices import states_price
from localoffer.listing_fields import COST
from localoffer.models import CostOption, Payer, Service
from localoffer.providers.editable_fields.base import Change, Input, Value, clean_text
from localoffer.providers.editable_fields.parts import RelatedField
from localoffer.providers.form_fields import PoundsField


class PricesField(RelatedField):
    model, relation, noun = CostOption, "cost_options", "price"
    ignored_when_empty = ("payer",)

    def changes(self, service: Service) -> Iterator[Change]:
        """Offer no second price if the listing's only one is in its source's words."""
        if self.parts(service) or not states_price(service.fees):
            yield from super().changes(service)

    def serialize(self, part: CostOption) -> dict[str, Any]:
        amount = None if part.amount is None else f"{part.amount:.2f}"
        return {"option": part.option, "amount": amount, "per": part.amount_description, "payer": part.payer}

    def deserialize(self, part: CostOption, value: dict[str, Any]) -> None:
        part.option, part.amount_description, part.payer = value["option"], value["per"], value["payer"]
        part.amount = None if value["amount"] is None else Decimal(value["amount"])

    def get_row_inputs(self, value: Value) -> Input:
        payers = [("", "Everyone"), *Payer.choices]
        return {
            "option": forms.CharField(
                label="Name of this price", help_text="For example, members.", max_length=255, required=False
            ),
            "amount": PoundsField(
                label="Price in pounds",
                help_text="Enter 0 if it is free.",
                min_value=0,
                max_digits=10,
                decimal_places=2,
                required=False,
            ),
            "per": forms.CharField(
                label="What does the price cover?",
                help_text="For example, a session.",
                max_length=255,
                required=False,
            ),
            "payer": forms.ChoiceField(
                label="Who is this price for?", choices=payers, widget=forms.RadioSelect, required=False
            ),
        }

    def clean_row(self, cleaned: Mapping[str, Any], old: Value) -> dict[str, Any]:
        amount = cleaned.get("amount")
        return {
            "option": clean_text(cleaned.get("option") or ""),
            "amount": None if amount is None else f"{amount:.2f}",
            "per": clean_text(cleaned.get("per") or ""),
            "payer": cleaned.get("payer") or "",
        }

    def validate(self, value: dict[str, Any]) -> None:
        if value["amount"] is None and not value["per"]:
            raise ValidationError({"amount": ValidationError("Enter the price, or 0 if it is free.", code="required")})

    def format(self, value: Value) -> str:
        if value is None:
            return ""
        amount = "" if value["amount"] is None else f"£{value['amount']}"
        payer = str(dict(Payer.choices).get(value["payer"], ""))
        return ", ".join(
            filter(None, (format_price_label(payer, value["option"]), " ".join(filter(None, (amount, value["per"])))))
        )

    def get_label(self, key: str, value: Value) -> str:
        return f"Price: {self.format(value)}" if value else "A new price"


PRICES = PricesField("price", "cost", "Prices", harm=COST)
