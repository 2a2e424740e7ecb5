"""Choose and order the sessions for What's on and the home page."""

from collections import defaultdict
from collections.abc import Callable, Hashable, Iterable, Sequence
from datetime import datetime, timedelta
from math import ceil, inf

from localoffer.listings.selectors import ACTIVITY_KINDS
from localoffer.listings.sessions import DAYS_IN_WEEK, ListingSession, find_slots, present_slots
from localoffer.schedules.occurrences import SchoolCalendar
from localoffer.schedules.slots import Recurrence, Slot
from localoffer.whats_on.filters import ParsedSelection

NEARBY_MILES = 10
REPEATING = (Recurrence.HOLIDAY_CLUB, Recurrence.DAILY)


def arrange_slots(slots: Sequence[Slot]) -> list[Slot]:
    """Return holiday clubs, one-off events, regular sessions, then daily listings.

    For each age group, a holiday club has only its next session at each venue, and a daily listing at its nearest.
    Within a section or a day, the sessions that are known to suit the children come first.
    """
    clubs = group_repeats(slot for slot in slots if slot.recurrence == Recurrence.HOLIDAY_CLUB)
    dated = (slot for slot in slots if slot.recurrence not in REPEATING)
    daily = (slot for slot in slots if slot.recurrence == Recurrence.DAILY)
    by_distance = sorted(daily, key=lambda slot: inf if slot.miles is None else slot.miles)
    nearest = _keep_first(by_distance, key=lambda slot: (slot.service_id, slot.details.ages))
    return [
        *sorted((repeats[0] for repeats in clubs), key=lambda slot: slot.age_fit),
        *sorted(dated, key=lambda slot: (slot.recurrence, slot.starts.date(), slot.age_fit)),
        *sorted(nearest, key=lambda slot: slot.age_fit),
    ]


def group_repeats(slots: Iterable[Slot]) -> list[list[Slot]]:
    """Group the sessions of each holiday club or daily listing by venue and ages."""
    groups = defaultdict(list)
    for slot in slots:
        if slot.recurrence in REPEATING:
            ages = slot.details.ages
            key = (slot.service_id, slot.recurrence, slot.venue_checksum, slot.miles, slot.suited_ages, ages)
            groups[key].append(slot)
    return list(groups.values())


def find_shown_slots(parsed: ParsedSelection, now: datetime, calendar: SchoolCalendar) -> list[Slot]:
    """Return the sessions that no filter rules out. Cancelled ones are included, unless another takes their place."""
    slots = find_slots(
        parsed.span.first,
        parsed.span.last,
        now=now,
        calendar=calendar,
        narrowed=parsed.narrowed,
        with_places=False,
        with_cancelled=True,
        with_unknown=True,
    )
    running = {(slot.service_id, slot.starts, slot.venue) for slot in slots if not slot.is_cancelled}
    return [
        slot for slot in slots if not slot.is_cancelled or (slot.service_id, slot.starts, slot.venue) not in running
    ]


def split_by_distance(slots: list[Slot]) -> tuple[list[Slot], list[Slot], int]:
    """Return the nearby sessions, the rest, and the radius in miles that divides them.

    The radius is the smallest multiple of `NEARBY_MILES` that includes a session.
    """
    distances = [slot.miles for slot in slots if slot.miles is not None]
    steps = max(1, ceil(min(distances, default=0) / NEARBY_MILES))
    radius = steps * NEARBY_MILES
    if max(distances, default=0) <= radius:
        return slots, [], radius
    nearby = [slot for slot in slots if _is_within(slot, radius)]
    further = [slot for slot in slots if not _is_within(slot, radius)]
    return nearby, further, radius


def get_week_highlights(now: datetime, calendar: SchoolCalendar, *, limit: int) -> list[ListingSession]:
    """Return a session of up to `limit` activities this week, in time order. Full ones are the last to be chosen."""
    today = now.date()
    week_ends = today + timedelta(days=DAYS_IN_WEEK - 1)
    slots = find_slots(today, week_ends, now=now, calendar=calendar, with_places=False)
    activities = [slot for slot in slots if slot.kind in ACTIVITY_KINDS]
    available_first = sorted(arrange_slots(activities), key=lambda slot: slot.must_wait)
    chosen = _keep_first(available_first, key=lambda slot: slot.service_id)[:limit]
    chosen.sort(key=lambda slot: slot.starts)
    return present_slots(chosen, calendar, with_access=False)  # their cards have no badges


def _is_within(slot: Slot, miles: int) -> bool:
    return slot.miles is not None and slot.miles <= miles


def _keep_first(slots: Iterable[Slot], *, key: Callable[[Slot], Hashable]) -> list[Slot]:
    first: dict[Hashable, Slot] = {}
    for slot in slots:
        first.setdefault(key(slot), slot)
    return list(first.values())
