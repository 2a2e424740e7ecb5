"""An imported listing as it will probably be, once an editor has accepted its guesses and suggestions."""

from localoffer.imports.types import Listing, Values
from localoffer.listings.edits.undo_log import parse_values
from localoffer.listings.selectors import ACTIVITY_KINDS
from localoffer.models import Kind, Schedule, Season, Status
from localoffer.schedules.holiday_schemes import can_be_holiday_scheme
from localoffer.schedules.opening_hours import are_sessions


def get_likely_schedules(listing: Listing) -> list[Values]:
    """Return the listing's schedules, with the best guesses in place of any that wait in Check times."""
    schedules = []
    for schedule in listing.get_all_parts("schedules"):
        if schedule.get("is_unsure") and schedule["time_check"]["guesses"]:
            schedules += [parse_values(Schedule, guess) for guess in schedule["time_check"]["guesses"]]
        else:
            schedules.append(schedule)
    return schedules


def is_hidden_by_type(listing: Listing) -> bool:
    """Return whether a type that the source did not give keeps the listing's sessions out of What's on."""
    if "kind" in listing.values or listing.values.get("status", Status.ACTIVE) != Status.ACTIVE:
        return False
    kind = listing.suggestion.kind or Kind.SERVICE
    if kind in ACTIVITY_KINDS or listing.suggestion.is_place_to_go:
        return False
    schedules = get_likely_schedules(listing)
    if can_be_holiday_scheme(kind, listing.name, get_topics(listing)):
        schedules = [schedule for schedule in schedules if schedule.get("season") != Season.SCHOOL_HOLIDAYS]
    return are_sessions(schedules)


def get_topics(listing: Listing) -> list[str]:
    """Return the codes of the stated and suggested topics."""
    stated = [code for vocabulary, code in listing.terms or () if vocabulary == "topic"]
    return [*stated, *listing.suggestion.topics]
