"""The field for prices."""

from collections.abc import Mapping
from decimal import Decimal
from typing import Any

from django import forms
from django.core.exceptions import ValidationError

from localoffer.exceptions import field_error
from localoffer.lib.formatting import format_price_label
from localoffer.lib.values.prices import fit_words
from localoffer.listing_fields import COST
from localoffer.models import CostOption, Payer
from localoffer.providers.editable_fields.base import Input, RelatedField, Value, clean_text
from localoffer.providers.form_fields import PoundsField


class PricesField(RelatedField):
    model = CostOption
    relation = "cost_options"
    noun = "price"
    ignored_when_empty = ("payer",)

    def serialize(self, part: CostOption) -> dict[str, Any]:
        amount = None if part.amount is None else f"{part.amount:.2f}"
        return {"option": part.option, "amount": amount, "per": part.amount_description, "payer": part.payer}

    def deserialize(self, part: CostOption, value: dict[str, Any]) -> None:
        part.option = value["option"]
        part.amount_description = value["per"]
        part.payer = value["payer"]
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
            "per": self._get_words_input(value),
            "payer": forms.ChoiceField(
                label="Who is this price for?", choices=payers, widget=forms.RadioSelect, required=False
            ),
        }

    def _get_words_input(self, value: Value) -> forms.CharField:
        if value and value["amount"] is None and value["per"]:
            return forms.CharField(
                label="Price in words",
                help_text="If you enter a price in pounds, it replaces the amount in these words.",
                widget=forms.Textarea(attrs={"rows": 3}),
                required=False,
            )
        return forms.CharField(
            label="What does the price cover?",
            help_text="For example, a session. If there is no single amount, give the price here in words.",
            required=False,
        )

    def clean_row(self, cleaned: Mapping[str, Any], old: Value) -> dict[str, Any]:
        amount = cleaned.get("amount")
        return {
            "option": clean_text(cleaned.get("option") or ""),
            "amount": None if amount is None else f"{amount:.2f}",
            "per": _clean_words(amount, clean_text(cleaned.get("per") or ""), old),
            "payer": cleaned.get("payer") or "",
        }

    def validate(self, value: dict[str, Any]) -> None:
        if value["amount"] is None and not value["per"]:
            raise field_error("amount", "Enter the price, or 0 if it is free.", code="required")

    def format(self, value: Value) -> str:
        if value is None:
            return ""
        amount = "" if value["amount"] is None else f"£{value['amount']}"
        payer = str(dict(Payer.choices).get(value["payer"], ""))
        price = " ".join(filter(None, (amount, value["per"])))
        return ", ".join(filter(None, (format_price_label(payer, value["option"]), price)))

    def get_label(self, key: str, value: Value) -> str:
        return f"Price: {self.format(value)}" if value else "A new price"


def _clean_words(amount: Decimal | None, words: str, old: Value) -> str:
    stored = CostOption()
    if old:
        PRICES.deserialize(stored, old)
    try:
        return fit_words(amount, words, old_amount=stored.amount, old_words=stored.amount_description)
    except ValidationError as error:
        raise ValidationError({"per": error}) from None


PRICES = PricesField("price", "cost", "Prices", harm=COST)
