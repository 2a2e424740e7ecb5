"""Read a Yes or No about booking or cost, whose meaning depends on its column's heading."""

import re

from localoffer.listing_fields import BY_NAME
from localoffer.models import Booking
from signpost.tables.headings import heading_key

CHARGES_APPLY = "Charges apply"
_ANSWER = re.compile(r"(?:(?P<yes>yes|y|true)|no|n|false)(?:$| ?[-–,.;:] ?(?P<details>.*))", re.IGNORECASE | re.DOTALL)
_FREE = re.compile(r"(?i:(?<![a-z])free(?: of charge)?|\bno (?:cost|charge|fee))|Free")
_PAID = re.compile(r"cost|charge|fee|price|pay|paid|\bnot\b", re.IGNORECASE)
# Under a heading such as “Cost”, 1 is a pound.
_QUESTION = re.compile(r"^(?:is|are|has|do|does)(?:\b|_)|chargeable|\by(?:es)? ?/ ?no?\b", re.IGNORECASE)
_FIGURES = {"1": "yes", "0": "no"}
_STATEMENTS = {
    Booking.BOOK_FIRST: (
        "book first", "booking required", "booking needed", "booking essential", "booking is essential", "must book",
        "book in advance", "pre-book", "pre-booking required", "you need to book",
    ),
    Booking.TURN_UP: (
        "just turn up", "turn up", "drop in", "walk in", "no booking required", "no booking needed",
        "booking not required", "no need to book", "you do not need to book",
    ),
}  # fmt: skip
# These make sense only under a heading such as “Booking required?”. Under “Drop in?”, they mean the opposite.
_ANSWERS = {
    Booking.BOOK_FIRST: ("yes", "y", "true", "required", "essential"),
    Booking.TURN_UP: ("no", "n", "false", "not required", "not needed"),
}
_BY_STATEMENT = {heading_key(text): booking for booking, texts in _STATEMENTS.items() for text in texts}
_BY_ANSWER = {text: booking for booking, texts in _ANSWERS.items() for text in texts}
_QUESTIONS = {heading_key(heading) for heading in BY_NAME["booking"].columns}


def parse_booking(heading: str, cell: str) -> Booking | None:
    """Return the cell's answer, or None if it says anything else."""
    if "?" in cell:
        return None
    answer = cell.casefold().strip(" .!")
    if answer in _BY_ANSWER and heading_key(heading) in _QUESTIONS:
        return _BY_ANSWER[answer]
    return _BY_STATEMENT.get(heading_key(cell))


def parse_charge(heading: str, cell: str, *, is_free_column: bool = False) -> tuple[bool | None, str]:
    """Return whether a Yes or No says that it is free, or else None, and the rest of the cell.

    Both are empty if the heading does not show what a Yes would mean.
    """
    names_free = bool(_FREE.search(heading))
    names_paid = bool(_PAID.search(_FREE.sub("", heading)))
    asks_if_free = is_free_column or (names_free and not names_paid)
    if asks_if_free or _QUESTION.search(heading):
        cell = _FIGURES.get(cell, cell)
    answer = _ANSWER.fullmatch(cell)
    if answer is None:
        return None, cell
    if not is_free_column and names_free == names_paid:
        return None, ""
    return bool(answer["yes"]) == asks_if_free, answer["details"] or ""
