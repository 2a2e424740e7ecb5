"""The listings spreadsheet's one column for prices and the note about help with costs."""

from typing import Any

from django.core.exceptions import ValidationError

from localoffer.lib.formatting import format_price, format_price_label
from localoffer.lib.values.prices import format_cost, is_price, parse_price, read_price, split_price, states_price
from localoffer.listings.edits.columns import Column
from localoffer.listings.edits.writer import EditWriter
from localoffer.models import CostOption, Service

_LIST_ERROR = (
    "Change only the amounts, and keep each price on its own line. To add, remove or rename one, open the listing."
)


class PriceColumn(Column):
    """The note comes first, then a line for each price. A list's prices can be changed, but not added or removed."""

    advice = "The price, such as £4.50, Free or £30 a term"

    def read(self, service: Service) -> str:
        lines = [service.fees, *map(_describe, _get_prices(service))]
        return "\n".join(filter(None, lines))

    def parse(self, text: str, service: Service) -> str:
        text = format_cost(text)
        _, price = _split(text, service)
        if _can_replace(price, service):
            return text
        text = _complete_bare_amount(text, service)
        _read_list(text, service)
        return text

    def save(self, value: str, service: Service, writer: EditWriter) -> None:
        note, text = _split(value, service)
        if _can_replace(text, service):
            _save_price(format_cost(text), service, writer)
        else:
            note, changes = _read_list(value, service)
            for price, values in changes:
                for name, new_value in values.items():
                    writer.change(service, price, name, new_value)
        if note != service.fees:
            writer.change(service, service, "fees", note)


def _complete_bare_amount(text: str, service: Service) -> str:
    """Give an amount that fills the cell the label and unit of the only price, so that the preview shows them."""
    prices = _get_prices(service)
    amount = parse_price(text)
    if not amount or len(prices) != 1 or prices[0].amount is None:
        return text
    return f"{_get_label(prices[0])}{format_price(amount)} {prices[0].amount_description}".strip()


def _read_list(text: str, service: Service) -> tuple[str, list[tuple[CostOption, dict[str, Any]]]]:
    """Return a cell's note, and each changed price with its new values.

    A price is known by its label. Raises ValidationError if one was added, removed or given another label.
    """
    lines = [line.strip() for line in text.splitlines()]
    price_lines = {line.strip() for line in _get_price_lines(service)}
    note = [line for line in lines if line not in price_lines]
    changes = []
    for price in _get_prices(service):
        if all(line.strip() in lines for line in _describe(price).splitlines()):
            continue
        new_lines = [line for line in note if line not in service.fees.splitlines()]
        line = next((line for line in new_lines if _read_line(line, price)), None)
        if line is None:
            raise ValidationError(_LIST_ERROR, code="price_list")
        note.remove(line)
        changes.append((price, _read_line(line, price)))
    if any(map(states_price, note)) and not states_price(service.fees):
        raise ValidationError(_LIST_ERROR, code="price_list")
    return "\n".join(note).strip(), changes


def _read_line(line: str, price: CostOption) -> dict[str, Any]:
    """Return the values that a line such as “Members: £7 an hour” gives `price`, or none if it is another's line."""
    label = _get_label(price)
    if not line.startswith(label) or "\n" in price.text:
        return {}
    text = line.removeprefix(label).strip()
    figure, _, words = text.partition(" ")
    amount = parse_price(figure)
    # “2 hours for £7” does not cost £2.
    is_amount = amount is not None and (figure.startswith("£") or words in ("", price.amount_description))
    if is_amount and not price.stated_as:
        return {"amount": amount, "amount_description": words.strip()}
    is_in_words = bool(label and text and price.amount is None)
    return read_price(format_cost(text)) if is_amount or is_in_words else {}


def _get_label(price: CostOption) -> str:
    label = format_price_label(price.get_payer_display(), price.option)
    return f"{label}: " if label else ""


def _can_replace(text: str, service: Service) -> bool:
    """Only an amount replaces a price entered on the form. A saved download may not show such a price."""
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
