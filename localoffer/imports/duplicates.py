"""Find probable duplicates by name, postcode, phone number and URL, or by a session that they share.

The other listing may be stored already, or be in the same file or feed under a different ID.
"""

from collections import defaultdict, deque
from collections.abc import Iterable
from itertools import product
from typing import Any, NamedTuple
from uuid import UUID

from django.db.models.functions import Coalesce, Lower

from localoffer.imports.preview.outlook import get_likely_schedules
from localoffer.imports.term_mapping import key
from localoffer.imports.types import Listing, Values
from localoffer.lib.tokens import digest
from localoffer.match_keys import phone_keys, postcode_key, url_key
from localoffer.models import Contact, Phone, Schedule, School, Service, ServiceAtLocation, SourceRecord
from localoffer.schedules.occurrences import weekdays
from localoffer.suggestions.kinds import are_sessions
from search.backends.duplicates import MEETING_WORDS, short_name

# Limits the comparisons when very many rows share a name.
MAX_NAMESAKES = 200
TIME_FIELDS = ("byday", "bymonthday", "opens_at", "valid_from", "dtstart", "season", "months")
# Rows that both state one of these, and disagree, are usually separate listings.
SEPARATING = ("postcode", "times")
# Rows that share all of these may be one club, even at different times.
SAME_CLUB = frozenset({"venue", "description", "days"})
# Minimum Jaccard similarity between the words of two names.
MIN_NAME_SIMILARITY = 0.5
MAX_DUPLICATES = 5
_START_FIELDS = ("byday", "valid_from", "opens_at")
_CONTACTS = frozenset({"phone", "email", "web address"})
# Two copies of one listing often differ in these. Any other difference can mean another session or venue.
_MINOR_DIFFERENCES = _CONTACTS | {"name", "description", "organisation"}

MatchKeys = dict[str, frozenset[str]]


class DuplicateFinder:
    """An index of match keys for the listings that do not come from `source`. Loaded once per import."""

    def __init__(self, source: str) -> None:
        self.source = source
        self.names: dict[UUID, str] | None = None
        self.by_match_key: dict[tuple[str, str], set[UUID]] = defaultdict(set)
        self.by_name: dict[frozenset[str], set[UUID]] = defaultdict(set)
        self.postcodes: dict[UUID, set[str]] = defaultdict(set)
        self.days: dict[UUID, set[int]] = defaultdict(set)
        self._starts: dict[UUID, set[str]] = defaultdict(set)
        self._emails: dict[UUID, str] = {}
        self.schools: set[UUID] = set()
        self.prepared: dict[str, list[dict[str, Any]]] = {}

    def prepare(self, listings: list[Listing]) -> None:
        """Find the duplicates of new listings in advance, so that the search does not run inside a transaction."""
        records = SourceRecord.objects.of(self.source).filter(source_id__in=[listing.source_id for listing in listings])
        known = set(records.values_list("source_id", flat=True))
        self.prepared = {
            listing.source_id: self.find_duplicates(listing) for listing in listings if listing.source_id not in known
        }

    def _load(self) -> dict[UUID, str]:
        own = SourceRecord.objects.of(self.source).values("service_id")
        services = Service.objects.unmerged().exclude(pk__in=own)
        self.names = names = dict(services.values_list("pk", "name"))
        if not names:
            return names
        self.schools = set(School.objects.values_list("service_id", flat=True))
        for pk, name in names.items():
            self.by_name[short_name(name)].add(pk)
        for pk, url in services.exclude(url="").values_list("pk", "url").iterator():
            self._add(pk, "web address", url_key(url))
        places = ServiceAtLocation.objects.values_list("service_id", "location__postal_code")
        for pk, postcode in places.iterator():
            if self._add(pk, "postcode", postcode_key(postcode)):
                self.postcodes[pk].add(postcode_key(postcode))
        schedules = Schedule.objects.values(*_START_FIELDS, owner=Coalesce("service", "service_at_location__service"))
        for schedule in schedules.iterator():
            self._starts[schedule["owner"]] |= _get_starts(schedule)
            if schedule["byday"]:
                self.days[schedule["owner"]] |= weekdays(schedule["byday"])
        self._emails = dict(services.exclude(email="").values_list("pk", Lower("email")))
        contacts = Contact.objects.exclude(service=None).exclude(phone="").values_list("service_id", "phone")
        phones = Phone.objects.exclude(service=None).values_list("service_id", "number")
        for pk, phone in (*contacts, *phones):
            for number in phone_keys([phone]):
                self._add(pk, "phone", number)
        return names

    def _add(self, pk: UUID, key_type: str, value: str) -> bool:
        if not value or not self.names or pk not in self.names:
            return False
        self.by_match_key[key_type, value].add(pk)
        return True

    def find_duplicates(self, listing: Listing) -> list[dict[str, Any]]:
        """Return probable duplicates of `listing`, best first, with the match keys they share."""
        if listing.source_id in self.prepared:
            return self.prepared[listing.source_id]
        names = self._load() if self.names is None else self.names
        if not names:
            return []
        name_words = short_name(listing.name)
        shared: dict[UUID, list[str]] = {pk: [] for pk in self.by_name.get(name_words, ())}
        match_keys = _get_match_keys(listing)
        for key_type, values in match_keys.items():
            for pk in {pk for value in values for pk in self.by_match_key.get((key_type, value), ())}:
                shared.setdefault(pk, []).append(key_type)
        starts = _get_session_starts(listing)
        matches = []
        for pk, common in shared.items():
            other_words = short_name(names[pk])
            if other_words == name_words:
                # The same name at different postcodes may be two branches of one organisation.
                elsewhere = bool(match_keys["postcode"]) and pk in self.postcodes and not common
                matches += [] if elsewhere else [(len(common) + 2, pk, ["name", *common])]
            elif pk in self.schools and name_words > other_words:
                continue  # a club or service that is named after its school
            elif common and len(name_words & other_words) / len(name_words | other_words) >= MIN_NAME_SIMILARITY:
                matches.append((len(common), pk, ["similar name", *common]))
            elif signs := self._match_session(pk, listing, starts, common):
                matches.append((0, pk, signs))
        matches.sort(key=lambda match: (-match[0], names[match[1]]))
        return [
            {
                "id": str(pk),
                "name": names[pk],
                "signs": common,
                "differs": self._find_differences(pk, listing, match_keys["postcode"], starts, common),
            }
            for _, pk, common in matches[:MAX_DUPLICATES]
        ]

    def _match_session(self, pk: UUID, listing: Listing, starts: frozenset[str], common: list[str]) -> list[str]:
        """Return the signs of one club under two names: the same place and time, and a phone number or email."""
        if "postcode" not in common or starts.isdisjoint(self._starts.get(pk, ())):
            return []
        signs = ["times", *common]
        if self._emails.get(pk) == listing.values.get("email", "").lower():
            signs.append("email")
        return signs if "phone" in signs or "email" in signs else []

    def _find_differences(
        self, pk: UUID, listing: Listing, postcodes: frozenset[str], starts: frozenset[str], signs: list[str]
    ) -> list[str]:
        """Return the signs that `listing` is another club, or the same one at another venue or another time."""
        differs = []
        if "name" not in signs and "similar name" not in signs:
            differs.append("name")
        if pk in self.postcodes and postcodes - self.postcodes[pk]:
            differs.append("postcode")
        days = {day for row in listing.get_all_parts("schedules") for day in weekdays(row.get("byday", ""))}
        if pk in self.days and days - self.days[pk]:
            differs.append("days")
        elif self._starts.get(pk) and starts - self._starts[pk]:
            differs.append("times")
        return differs


def is_near_certain(duplicate: dict[str, Any]) -> bool:
    """Return whether an entry of `PlanRow.duplicates` is likely enough for its row to be skipped by default."""
    differs = set(duplicate.get("differs", ()))
    if not differs:
        return True
    signs = set(duplicate["signs"])
    if "postcode" not in signs or not differs <= _MINOR_DIFFERENCES:
        return False
    if "times" in signs:
        return "name" in signs or "similar name" in signs
    return "name" in signs and not signs.isdisjoint(_CONTACTS)


def _get_match_keys(listing: Listing) -> MatchKeys:
    places = listing.places or ()
    parts = [listing.parts, *(place.parts for place in places)]
    phones = [row.get("phone", "") for owner_parts in parts for row in owner_parts.get("contacts", ())]
    phones += [row.get("number", "") for owner_parts in parts for row in owner_parts.get("phones", ())]
    return {
        "postcode": _non_empty(map(postcode_key, [(place.location or {}).get("postal_code", "") for place in places])),
        "phone": phone_keys(phones),
        "web address": _non_empty([url_key(listing.values.get("url") or "")]),
    }


def _get_session_starts(listing: Listing) -> frozenset[str]:
    """Return a key for each session's day and time. Opening hours have none, because a building's teams share them."""
    schedules = get_likely_schedules(listing)
    if not are_sessions(schedules):
        return frozenset()
    return frozenset().union(*map(_get_starts, schedules))


def _get_starts(schedule: Values) -> set[str]:
    days = schedule.get("byday") or schedule.get("valid_from")
    if not days or not schedule.get("opens_at"):
        return set()
    return {f"{day} {schedule['opens_at']}" for day in str(days).split(",")}


def _non_empty(values: Iterable[str]) -> frozenset[str]:
    return frozenset(values) - {""}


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
        same_session = self._add_sessions(row, _get_session_starts(listing))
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
    details = _get_match_keys(listing)
    for label, items in texts.items():
        details[label] = frozenset(digest(key(str(item))) for item in items if item)
    return details
