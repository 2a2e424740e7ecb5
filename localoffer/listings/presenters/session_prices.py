"""The price of one session, which What's on and search share."""

from datetime import date
from functools import cached_property

from localoffer.listings.cards import summarise_prices
from localoffer.listings.facets import FREE_CODES, FULL_PRICE, classify_prices, get_current_prices, get_price_bands
from localoffer.models import Service
from localoffer.schedules.details import SessionDetails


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
