"""A listing's current prices, and the price of each of its sessions."""

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import date
from decimal import Decimal
from functools import cached_property

from localoffer.lib.formatting import format_price_label
from localoffer.lib.values.prices import get_remark, split_price
from localoffer.listings.cards import summarise_prices
from localoffer.listings.facets import (
    FREE_CODES,
    FULL_PRICE,
    classify_prices,
    get_current_prices,
    get_price_bands,
    select_current_prices,
)
from localoffer.listings.presenters.text import paragraphs
from localoffer.models import CostOption, Payer, Service
from localoffer.schedules.details import SessionDetails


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


class SessionPrices:
    """The prices of a listing's sessions on a date. Each `day` is a code such as "sunday"."""

    def __init__(self, service: Service, on: date) -> None:
        self._service = service
        self._options = get_current_prices(service, on)

    @cached_property
    def listing_codes(self) -> set[str]:
        return classify_prices(self._service, self._options)

    def get_codes(self, details: SessionDetails, day: str) -> set[str]:
        """Return the cost codes. A price that is only in words is in no band."""
        if self._is_free(details, day):
            return self.listing_codes | FREE_CODES
        if details.price:
            return (self.listing_codes - FREE_CODES) | get_price_bands(details.price)
        if details.price_description:
            return self.listing_codes - FREE_CODES
        return self.listing_codes

    def format(self, details: SessionDetails, day: str) -> str:
        if details.cost:
            return details.cost
        return "Free" if self._is_free(details, day) else summarise_prices(self._service, self._options)

    def _is_free(self, details: SessionDetails, day: str) -> bool:
        """Return whether a session is free, by its own price or else one named after it, such as "Online Sunday"."""
        if details.cost:
            return details.is_free
        session_words = {day, f"{day}s"}
        if details.is_online:
            session_words.add("online")
        amounts = set()
        for price in self._options:
            option_words = set(price.option.lower().split()) - {"session", "sessions"}
            names_this_session = option_words and option_words <= session_words
            if names_this_session and price.payer in FULL_PRICE:
                amounts.add(price.amount)
        return amounts == {0}
