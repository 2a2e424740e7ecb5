"""Parse a cell that holds a single price."""

import re
from decimal import Decimal
from typing import Any

from django.core.exceptions import ValidationError

from localoffer.lib.formatting import format_price

POUNDS = re.compile(r"£?\s*(\d{1,5}|\d{1,2},\d{3})(?:[.,](\d{1,2}))?")
PENCE = re.compile(r"(\d{1,2})p")
FREE = {"free", "free of charge", "no charge", "no cost"}
# Matches "Free" and "It is free for families", but not a partial price such as "Free for under-5s".
FREE_FOR_ALL = re.compile(
    r"^\W*(?:(?:it|this|the service|everything|coming) is )?free(?: of charge| for families| for everyone| to use)?\W*(?:$|[.!;:\n])",
    re.IGNORECASE,
)
_UNIT = r"(?:an?|per) (?:session|visit|class|lesson|child|person|hour|day|week|month|term|year)"
_REMARK = r"\([^£()\n]+\)"
_WITH_WORDS = re.compile(rf"(£\S+) ({_UNIT}|(?:{_UNIT} )?{_REMARK})")
_OPENS_WITH_AMOUNT = re.compile(r"£|\d{1,2}p\b")
# The words must not go on with a range or a choice, as in “£3 to 5”.
_ONLY_AMOUNT = re.compile(r"(£\S+|\d{1,2}p)(?: (?!(?:[-–]|to|or) ?\d)([^£]+))?")
_HELP_WITH_COSTS = re.compile(
    r"bursar|concession|discount|subsid|hardship|financial|help with|\bgrants\b", re.IGNORECASE
)


def parse_price(text: str) -> Decimal | None:
    """Return the pounds in “3.5”, “£3.50”, “50p” or “Free”. Return None for anything more, such as “£3 a term”."""
    text = text.strip().casefold()
    if match := POUNDS.fullmatch(text):
        return Decimal(f"{match[1].replace(',', '')}.{match[2] or 0}")
    if match := PENCE.fullmatch(text):
        return Decimal(match[1]) / 100
    return Decimal(0) if text in FREE else None


def format_cost(text: str) -> str:
    """Format a bare amount, such as “3.5”, as a price, and spell out “FOC”. Other text is unchanged."""
    if text.casefold() == "foc":
        return "Free"
    price = parse_price(text) if text[:1].isdigit() else None
    return text if price is None else format_price(float(price))


def states_price(text: str) -> bool:
    """Return whether text gives a price, as “£30 a term” does and “Bursaries are available” does not."""
    return "£" in text or parse_price(text) is not None or bool(FREE_FOR_ALL.match(text))


def is_price(text: str) -> bool:
    """Return whether text about costs says what to pay, as “Donations” does, and is not only about help to pay."""
    return bool(text.strip()) and (states_price(text) or not _HELP_WITH_COSTS.search(text))


def split_price(text: str) -> tuple[Decimal | None, str]:
    """Split a plain price, such as “£2.50 per session” or “£6 (first class free)”. Otherwise return None and the text."""
    figure = text.strip().removesuffix(".")
    words = ""
    if match := _WITH_WORDS.fullmatch(figure):
        figure, words = match.groups()
    amount = parse_price(figure)
    return (None, text) if amount is None else (amount, words)


def read_price(text: str) -> dict[str, Any]:
    """Return the values of a `CostOption` for a price that was given as text."""
    amount, words = split_price(text)
    return {"amount": amount, "amount_description": words, "stated_as": text}


def is_whole_price(words: str) -> bool:
    """Return whether words are a price by themselves, as “£3 a session” is, and so cannot follow an amount."""
    return bool(_OPENS_WITH_AMOUNT.match(words) or FREE_FOR_ALL.match(words)) or parse_price(words) is not None


def is_unit(words: str) -> bool:
    """Return whether words, such as “a session”, mean nothing without an amount."""
    return bool(re.fullmatch(_UNIT, words))


def separate_amount(amount: Decimal | None, words: str) -> tuple[Decimal | None, str]:
    """Return an amount and the words that follow it. Words that are a whole price overrule the amount."""
    if amount is None or is_whole_price(words):
        return split_price(words)
    return amount, words


def fit_words(amount: Decimal | None, words: str, *, old_amount: Decimal | None, old_words: str) -> str:
    """Return the words to store with an amount that a person entered, so that a price never has two amounts.

    If the words were the whole price, the amount replaces theirs. Raises ValidationError if it is not clear how.
    """
    has_same_words = words.split() == old_words.split()
    if amount is None or (amount == old_amount and has_same_words):
        return words
    were_whole_price = old_amount is None and has_same_words
    match = _ONLY_AMOUNT.fullmatch(words.removesuffix("."))
    own_amount = parse_price(match[1]) if match else None
    if match and own_amount is not None and (were_whole_price or own_amount == amount):
        return match[2] or ""
    is_still_called_free = old_amount == 0 and has_same_words and "free" in words.casefold()
    agrees_it_is_free = amount == 0 and bool(FREE_FOR_ALL.match(words))
    has_second_price = is_whole_price(words) and not agrees_it_is_free
    if has_second_price or is_still_called_free or (were_whole_price and states_price(words)):
        raise ValidationError(
            "These words give another price. Keep only what the amount covers, such as “a session”, "
            "or delete the amount and give the whole price in words.",
            code="two_prices",
        )
    return words


def get_remark(words: str) -> str:
    """Return the brackets that end a price's words, such as “(first class free)”."""
    match = re.search(rf"{_REMARK}$", words)
    return match[0] if match else ""
