"""The line under each day of What's on that names the places to go that are open."""

from collections import defaultdict
from collections.abc import Iterable
from dataclasses import dataclass
from datetime import date, timedelta

from localoffer.places_to_go.links import get_places_url
from localoffer.places_to_go.selectors import find_places_by_day, rotate_by_day
from localoffer.schedules.chosen_day import add_day_to_url
from localoffer.schedules.slots import Slot
from localoffer.search.carried import add_to_url, get_carried, write_open_days
from localoffer.search.query_string import SearchLink
from localoffer.whats_on.filters import ParsedSelection

_PLACES_NAMED = 2
# With a postcode or ages, only this many of the best places take turns.
_BEST_PLACES = 6


@dataclass(frozen=True, slots=True)
class OpenPlaces:
    """A few of the places that are open on a day. `href` lists them all, with the family's filters."""

    named: tuple[SearchLink, ...]
    more: int
    href: str


def find_open_places(parsed: ParsedSelection, slots: Iterable[Slot]) -> dict[date, OpenPlaces]:
    """Return the places that pass the filters, for each day that has any besides those with a session in `slots`."""
    listed = defaultdict(set)
    for slot in slots:
        listed[slot.starts.date()].add(slot.service_id)

    span = parsed.span
    days = [span.first + timedelta(days=offset) for offset in range((span.last - span.first).days + 1)]
    carried = get_carried(parsed.asked)
    request = parsed.asked.request
    is_ranked = bool(request.near or request.ages)
    lines = {}
    for day, matches in find_places_by_day(request, days).items():
        sure = [match.place.listing for match in matches if not match.is_unsure]
        others = [listing for listing in sure if listing.pk not in listed[day]]
        if not others:
            continue
        candidates = others[:_BEST_PLACES] if is_ranked else others
        chosen = rotate_by_day(candidates, day, step=_PLACES_NAMED)[:_PLACES_NAMED]
        named = tuple(SearchLink(listing.name, add_day_to_url(listing.get_absolute_url(), day)) for listing in chosen)
        href = add_to_url(get_places_url(), (*carried, *write_open_days((day, day))))
        lines[day] = OpenPlaces(named, len(others) - len(named), href)
    return lines
