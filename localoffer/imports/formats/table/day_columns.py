"""Read a table that has a column for each day of the week."""

from functools import lru_cache

from localoffer.schedules.descriptions import DAY_NAMES
from localoffer.when.claims import split_words
from localoffer.when.types import DAY_CODES, Kind
from localoffer.when.words import WORDS

_OTHER_WORDS = {"hours", "hrs", "time", "times", "opening", "open", "session", "sessions", "on"}
_NOT_OPEN = {"closed", "close", "shut", "no", "n", "false", "0", "none", "n/a", "na", "-", "–", "—", "not open"}
_TICKS = {"yes", "y", "true", "1", "✓", "✔", "open"}


@lru_cache(maxsize=256)
def find_day(heading: str) -> str:
    """Return “Monday” for a heading such as “Mon” or “Opening hours (Monday)”, or else an empty string."""
    words = [word for word in split_words(heading) if word not in _OTHER_WORDS]
    if len(words) != 1 or words[0] not in WORDS:
        return ""
    kind, codes = WORDS[words[0]]
    if kind not in (Kind.DAY, Kind.DAYS) or len(codes) != 1:
        return ""
    return DAY_NAMES[DAY_CODES.index(codes[0])]


def read_day_cell(heading: str, cell: str) -> str:
    """Return the cell with its day, as “Monday 9-5”. A tick gives only the day, and “Closed” nothing."""
    answer = cell.casefold().rstrip(".")
    if not cell or answer in _NOT_OPEN:
        return ""
    if answer in _TICKS:
        return find_day(heading)
    return f"{find_day(heading)} {cell}".strip()
