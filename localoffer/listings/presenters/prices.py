"""A listing's current prices."""

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import date
from decimal import Decimal

from localoffer.lib.formatting import format_price_label
from localoffer.lib.values.prices import get_remark, split_price
from localoffer.listings.facets import select_current_prices
from localoffer.listings.presenters.text import paragraphs
from localoffer.models import CostOption, Payer


@dataclass(frozen=True, slots=True)
class Price:
    """One price. `amount` is None if there is only a description."""

    whose: str
    amount: Decimal | None
    per: str

    @property
    def paragraphs(self) -> tuple[str, ...]:
        return paragraphs(self.per)


def present_prices(options: Iterable[CostOption], today: date) -> tuple[Price, ...]:
    shown = select_current_prices(options, today)
    is_free_for_all = [(option.payer, option.amount) for option in shown] == [(Payer.FAMILY, 0)]
    names_payer = not is_free_for_all and any(option.payer != Payer.CHILD for option in shown)
    return tuple(
        Price(
            whose=_format_label(option, names_payer=names_payer),
            amount=option.amount,
            per=option.amount_description,
        )
        for option in shown
    )


def present_cost_note(note: str, prices: tuple[Price, ...]) -> tuple[str, ...]:
    """Return the paragraphs of the note about costs. A bare price there must not repeat or contradict the list."""
    amount, words = split_price(note)
    has_full_price = any(not price.whose for price in prices)
    if amount is not None and has_full_price and not get_remark(words):
        return ()
    if not prices:
        return paragraphs(note)
    return tuple(text for text in paragraphs(note) if text.lower().rstrip(".") != "free")


def _format_label(price: CostOption, *, names_payer: bool) -> str:
    """Return the label, without an option that only repeats the price, as in "Lesson: £9 a lesson"."""
    description = "free" if price.amount == 0 else price.amount_description.lower()
    description_words = description.replace(",", " ").split()
    option = "" if price.option.lower() in description_words else price.option
    payer = str(price.get_payer_display()) if price.payer and names_payer else ""
    return format_price_label(payer, option)
