"""The listings spreadsheet's one column for prices and the note about help with costs."""

from django.core.exceptions import ValidationError

from localoffer.imports.edits.base import Column
from localoffer.imports.edits.writer import EditWriter
from localoffer.lib.values.prices import format_cost, is_price, read_price, split_price, states_price
from localoffer.models import CostOption, Service


class PriceColumn(Column):
    """The note comes first, then a line for each price. Only a listing's single price can be changed here."""

    advice = "The price, such as £4.50, Free or £30 a term"

    def read(self, service: Service) -> str:
        lines = [service.fees, *map(_describe, _get_prices(service))]
        return "\n".join(filter(None, lines))

    def parse(self, text: str, service: Service) -> str:
        text = format_cost(text)
        _, price = _split(text, service)
        if _can_replace(price, service):
            return text
        is_list_kept = _get_price_lines(service) <= set(text.splitlines())
        new_lines = set(text.splitlines()) - _get_price_lines(service)
        adds_price = any(map(states_price, new_lines)) and not states_price(service.fees)
        if adds_price or not is_list_kept:
            raise ValidationError("This listing has a list of prices. Open it to change them.", code="price_list")
        return text

    def save(self, value: str, service: Service, writer: EditWriter) -> None:
        note, price = _split(value, service)
        if note != service.fees:
            writer.change(service, service, "fees", note)
        if not _has_list(service):
            _save_price(format_cost(price), service, writer)


def _can_replace(text: str, service: Service) -> bool:
    """Only an amount replaces a price entered on the form. Release 5's downloads did not show such a price."""
    if _has_list(service):
        return False
    amount, _ = split_price(text)
    return amount is not None or all(price.stated_as for price in service.cost_options.all())


def _save_price(text: str, service: Service, writer: EditWriter) -> None:
    price = next(iter(service.cost_options.all()), None)
    if price is None:
        if text:
            writer.create(service, CostOption(service=service, **read_price(text)))
    elif not text:
        writer.remove(service, price)
    elif text != _describe(price):
        values = read_price(text)
        if not price.stated_as:
            del values["stated_as"]  # The API goes on listing it among the cost options.
        for name, value in values.items():
            writer.change(service, price, name, value)


def _split(text: str, service: Service) -> tuple[str, str]:
    """Return a cell's note and its prices. A line that was there before stays what it was."""
    price_lines = _get_price_lines(service)
    note_lines = service.fees.splitlines()
    has_list = _has_list(service)
    note = []
    prices = []
    for line in text.splitlines():
        is_new_price = not has_list and line not in note_lines and is_price(line)
        if line in price_lines or is_new_price:
            prices.append(line)
        else:
            note.append(line)
    return "\n".join(note).strip(), "\n".join(prices).strip()


def _get_prices(service: Service) -> list[CostOption]:
    prices = list(service.cost_options.all())
    for place in service.places.all():
        prices += place.cost_options.all()
    return prices


def _get_price_lines(service: Service) -> set[str]:
    return {line for price in _get_prices(service) for line in _describe(price).splitlines()}


def _has_list(service: Service) -> bool:
    prices = _get_prices(service)
    return len(prices) > 1 or not all(price.is_unqualified for price in prices)


def _describe(price: CostOption) -> str:
    return price.labelled_text or "Ask the provider"
