"""Find listings that one file or feed gives twice, under different IDs."""

from collections import defaultdict, deque
from itertools import product
from typing import Any, NamedTuple

from localoffer.imports.duplicates import get_match_keys, get_session_starts
from localoffer.imports.preview.outlook import get_likely_schedules
from localoffer.imports.term_mapping import key
from localoffer.imports.types import Listing
from localoffer.lib.tokens import digest
from search.backends.duplicates import MEETING_WORDS, short_name

# Limits the comparisons when very many rows share a name.
MAX_NAMESAKES = 200
TIME_FIELDS = ("byday", "bymonthday", "opens_at", "valid_from", "dtstart", "season", "months")
# Rows that both state one of these, and disagree, are usually separate listings.
SEPARATING = ("postcode", "times")
# Rows that share all of these may be one club, even at different times.
SAME_CLUB = frozenset({"venue", "description", "days"})


class _Row(NamedTuple):
    id: str
    name: str
    details: dict[str, frozenset[str]]


class RepeatFinder:
    def __init__(self) -> None:
        self.by_name: dict[frozenset[str], deque[_Row]] = defaultdict(lambda: deque(maxlen=MAX_NAMESAKES))
        self._by_session: dict[tuple[Any, ...], _Row] = {}

    def add(self, listing: Listing) -> list[dict[str, Any]]:
        """Remember `listing`, and return the closest earlier row that it repeats, as in `PlanRow.duplicates`."""
        row = _Row(str(listing.id), listing.name, _get_details(listing))
        namesakes = self.by_name[short_name(listing.name) - MEETING_WORDS]
        matches = [match for earlier in namesakes if (match := _compare(row, earlier))]
        namesakes.append(row)
        matches.sort(key=lambda match: len(match["differs"]))
        same_session = self._add_sessions(row, get_session_starts(listing))
        return (matches or same_session)[:1]

    def _add_sessions(self, row: _Row, starts: frozenset[str]) -> list[dict[str, Any]]:
        """Remember the row's sessions, and return the rows of any name with the same place, time and contact."""
        place = row.details["postcode"] or row.details["venue"]
        if not place:
            return []
        matches = []
        for start, contact in sorted(product(starts, row.details["phone"] | row.details["email"])):
            earlier = self._by_session.setdefault((place, start, contact), row)
            if earlier is not row and (match := _compare(row, earlier, is_namesake=False)):
                matches.append(match)
        return matches


def _compare(row: _Row, earlier: _Row, *, is_namesake: bool = True) -> dict[str, Any] | None:
    shared = []
    differs = []
    conflicts = []
    for label, values in row.details.items():
        others = earlier.details[label]
        if not values:
            continue
        if values <= others:
            shared.append(label)
        elif label in SEPARATING and others and values.isdisjoint(others):
            conflicts.append(label)
            differs.append(label)
        else:
            differs.append(label)

    if "postcode" in conflicts:
        return None
    if is_namesake and conflicts and ("ages" in differs or not SAME_CLUB.issubset(shared)):
        return None

    signs = [label for label in shared if label in (*SEPARATING, "venue", "phone", "web address", "email")]
    if not signs and differs:
        return None
    # With the same place and time, other wording cannot mean another session.
    if "description" in differs and set(SEPARATING) <= set(shared):
        differs.remove("description")
    if is_namesake:
        signs.insert(0, "name" if "name" in shared else "similar name")
    return {"id": earlier.id, "name": earlier.name, "signs": signs, "differs": differs, "in_file": True}


def _get_details(listing: Listing) -> dict[str, frozenset[str]]:
    """Return comparable values by label. Text is hashed, so that a large file needs little memory."""
    values = listing.values
    venues = [place.location for place in listing.places or () if place.location]
    schedules = get_likely_schedules(listing)
    texts: dict[str, list[Any]] = {
        "name": [listing.name],
        "venue": [venue.get(name) for venue in venues for name in ("name", "address_1", "city")],
        "times": [digest([row.get(name) for name in TIME_FIELDS]) for row in schedules if row.get("opens_at")],
        "days": [row.get("description") for row in schedules if not row.get("opens_at")],
        "ages": [f"{name} {values[name]}" for name in ("minimum_age", "maximum_age") if values.get(name)],
        "organisation": [listing.organisation and listing.organisation.values["name"]],
        "privacy": ["confidential" for place in listing.places or () if place.is_secret],
    }
    texts["days"] += [row.get("byday") for row in schedules]
    for name in ("email", "description", "status"):
        texts[name] = [values.get(name)]
    details = get_match_keys(listing)
    for label, items in texts.items():
        details[label] = frozenset(digest(key(str(item))) for item in items if item)
    return details
