"""Order each day's sessions in What's on, choose which to fold away, and divide them into pages.

A folded session is hidden under a heading, such as "Full or waiting list", until the family opens it.
"""

from collections.abc import Iterable, Iterator
from datetime import date
from itertools import groupby
from math import inf
from typing import NamedTuple

from localoffer.schedules.slots import Slot
from localoffer.whats_on.selectors import REPEATING

PAGE_SIZE = 30  # rows that are not folded
MAX_PAGE_ROWS = 60
_REPEATING_SHOWN = 3  # each day
_MORE_REPEATING = "More that run most days"
_MUST_WAIT = "Full or waiting list"
_UNKNOWN = "Check before you go"


class Row(NamedTuple):
    slot: Slot
    fold: str = ""  # the heading that it is folded under, if any

    @property
    def day(self) -> date:
        return self.slot.starts.date()


def paginate_slots(slots: Iterable[Slot]) -> list[list[Row]]:
    """Return pages of rows for slots that are in time order."""
    pages: list[list[Row]] = []
    shown = 0
    for _, day_slots in groupby(slots, key=lambda slot: slot.starts.date()):
        for row in _arrange_day(day_slots):
            is_one_too_many = shown == PAGE_SIZE and not row.fold
            if not pages or is_one_too_many or len(pages[-1]) == MAX_PAGE_ROWS:
                pages.append([])
                shown = 0
            pages[-1].append(row)
            if not row.fold:
                shown += 1
    return pages


def _arrange_day(slots: Iterable[Slot]) -> Iterator[Row]:
    """Yield the day's own sessions, the nearest few camps and daily clubs, then the folded rows.

    In each part, the sessions that are known to suit the children come first, and cancelled ones last.
    """
    repeating = []
    unknown = []
    waiting = []
    for slot in sorted(slots, key=lambda slot: (slot.is_cancelled, slot.age_fit)):
        if slot.unknown:
            unknown.append(slot)
        elif slot.must_wait and not slot.is_cancelled:
            waiting.append(slot)
        elif slot.recurrence in REPEATING:
            repeating.append(slot)
        else:
            yield Row(slot)
    repeating.sort(key=lambda slot: (slot.is_cancelled, slot.age_fit, inf if slot.miles is None else slot.miles))
    for slot in repeating[:_REPEATING_SHOWN]:
        yield Row(slot)
    for slot in repeating[_REPEATING_SHOWN:]:
        yield Row(slot, _MORE_REPEATING)
    for slot in unknown:
        yield Row(slot, _UNKNOWN)
    for slot in waiting:
        yield Row(slot, _MUST_WAIT)
