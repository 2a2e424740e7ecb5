"""The listings spreadsheet's one column for the price, whether that is in words or a list of prices."""

from django.core.exceptions import ValidationError

from localoffer.imports.edits.base import Column
from localoffer.imports.edits.writer import EditWriter
from localoffer.lib.formatting import format_price, format_price_label
from localoffer.lib.values.prices import format_cost, parse_price, states_price
from localoffer.models import CostOption, Service


class PriceColumn(Column):
    """The listing's own words come first, then a line for each of its prices."""

    advice = "The price, such as £4.50, Free or £30 a term"

    def read(self, service: Service) -> str:
        lines = [service.fees, *map(_describe, _get_prices(service))]
        return "\n".join(filter(None, lines))

    def parse(self, text: str, service: Service) -> str:
        text = format_cost(text)
        listed = set(map(_describe, _get_prices(service)))
        if not listed or _is_new_amount(text, service):
            return text
        is_list_kept = listed <= set(text.splitlines())
        adds_price = states_price(_get_words(text, service)) and not states_price(service.fees)
        if adds_price or not is_list_kept:
            raise ValidationError("This listing has a list of prices. Open it to change them.", code="price_list")
        return text

    def save(self, value: str, service: Service, writer: EditWriter) -> None:
        if _is_new_amount(value, service):
            writer.change(service, _get_prices(service)[0], "amount", parse_price(value))
        else:
            writer.change(service, service, "fees", _get_words(value, service))


def _get_words(text: str, service: Service) -> str:
    listed = set(map(_describe, _get_prices(service)))
    return "\n".join(line for line in text.splitlines() if line not in listed)


def _get_prices(service: Service) -> list[CostOption]:
    prices = list(service.cost_options.all())
    for place in service.places.all():
        prices += place.cost_options.all()
    return prices


def _is_new_amount(text: str, service: Service) -> bool:
    """Return whether `text` is a plain amount, and so is the listing's only price."""
    prices = _get_prices(service)
    if service.fees or len(prices) != 1 or parse_price(text) is None:
        return False
    return _describe(prices[0]) == format_price(prices[0].amount)


def _describe(price: CostOption) -> str:
    label = format_price_label(price.get_payer_display(), price.option)
    amount = f"{format_price(price.amount)} {price.amount_description}".strip()
    return ": ".join(filter(None, (label, amount))) or "Ask the provider"
