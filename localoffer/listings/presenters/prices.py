"""A listing's current prices."""

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import date
from decimal import Decimal

from localoffer.lib.formatting import format_price_label
from localoffer.models import CostOption


@dataclass(frozen=True, slots=True)
class Price:
    """What one person pays. `amount` is None where only words are known."""

    whose: str
    amount: Decimal | None
    per: str


def present_prices(options: Iterable[CostOption], today: date) -> tuple[Price, ...]:
    """Those of today; where all begin later, these."""
    to_come = [option for option in options if option.valid_to is None or option.valid_to >= today]
    begun = [option for option in to_come if option.valid_from is None or option.valid_from <= today]
    return tuple(
        Price(
            whose=format_price_label(str(option.get_payer_display()) if option.payer else "", option.option),
            amount=option.amount,
            per=option.amount_description,
        )
        for option in begun or to_come
    )
