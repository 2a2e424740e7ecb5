"""Parse a cell that says whether families must book. Only a whole cell counts, because more words may qualify it."""

from localoffer.listing_fields import BY_NAME
from localoffer.models import Booking
from signpost.tables.headings import heading_key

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
