"""Save a one-off event by its date, from whichever page it is added, so that it reaches the calendar file."""

from collections import defaultdict
from collections.abc import Sequence
from datetime import timedelta

from django.db.models import Q

from localoffer.listings.open_activities import get_open_activities
from localoffer.models import Schedule
from localoffer.models.services.listing import has_schedule
from localoffer.schedules.occurrences import get_horizon
from localoffer.schedules.school_calendar import school_calendar
from localoffer.schedules.slots import MIN_DAILY_DAYS, Recurrence, Slot, load_slots
from localoffer.shortlist.cookie import MyList
from signpost import settable_clock
from signpost.caching.expiry import has_passed


def date_one_offs(added: MyList) -> MyList:
    """Replace each one-off event with its sessions. A place to go, or a club with other times, outlasts them."""
    today = settable_clock.today()
    listings = get_open_activities(with_groups=True).filter(pk__in=added.ids).exclude(is_place_to_go=True)
    open_ended = Schedule.objects.filter(valid_to=None).filter(~Q(freq="") | Q(valid_from=None, dtstart=None))
    listings = listings.exclude(has_schedule(open_ended))
    last = today + timedelta(days=get_horizon(Schedule.objects.of_services(listings), today))
    upcoming = defaultdict(list)
    for slot in load_slots(listings, today, last, school_calendar()):
        if not has_passed(slot.ends or slot.starts, settable_clock.now()):
            upcoming[slot.service_id].append(slot)

    for listing_id, slots in upcoming.items():
        keys = [slot.key for slot in slots if not slot.is_cancelled and slot.key.can_be_saved(today)]
        if keys and _is_one_off(slots):
            added = added.without([listing_id]).with_sessions(keys)
    return added


def _is_one_off(slots: Sequence[Slot]) -> bool:
    """Return whether a listing's sessions, in time order, are on one date or a few in a row."""
    days = (slots[-1].starts.date() - slots[0].starts.date()).days + 1
    return days < MIN_DAILY_DAYS and all(slot.recurrence == Recurrence.ONE_OFF for slot in slots)
