"""A listing's current prices."""

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import date
from decimal import Decimal

from localoffer.lib.formatting import format_price_label
from localoffer.models import CostOption


@dataclass(frozen=True, slots=True)
class Price:
    """One price. `amount` is None if there is only a description."""

    whose: str
    amount: Decimal | None
    per: str


def present_prices(options: Iterable[CostOption], today: date) -> tuple[Price, ...]:
    """Return the current prices, or future ones if none has started yet."""
    unexpired = [option for option in options if option.valid_to is None or option.valid_to >= today]
    current = [option for option in unexpired if option.valid_from is None or option.valid_from <= today]
    return tuple(
        Price(
            whose=format_price_label(str(option.get_payer_display()) if option.payer else "", option.option),
            amount=option.amount,
            per=option.amount_description,
        )
        for option in current or unexpired
    )
