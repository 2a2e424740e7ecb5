"""Identify a family's chosen session, or day at a place to go, in a cookie or a link to the listing's page.

Sessions are calculated from schedules, so they have no IDs.
"""

import re
from binascii import crc_hqx
from collections.abc import Iterable, Iterator
from datetime import date, datetime, time, timedelta
from typing import NamedTuple
from uuid import UUID

from django.http import QueryDict

from localoffer.models import Location, Service
from signpost import settable_clock
from signpost.dates import ends_next_day
from signpost.settable_clock import LONDON

SESSION_KEY = re.compile(r"([0-9a-f]{32})_([0-9]{8}T[0-9]{4})([0-9]{4})?_([0-9a-f]{4}|visit)")
# Replaces the venue's checksum in the key of a day at a place to go, which has no set time.
_VISIT = "visit"
# Browsers keep a cookie for 400 days at most.
_MAX_DAYS_AHEAD = 399


class SessionKey(NamedTuple):
    """A session as it was when a family chose it, so that a later change of time or venue can be noticed."""

    service_id: UUID
    starts: datetime
    closes_at: time | None
    venue_checksum: str

    @classmethod
    def for_session(
        cls, service_id: UUID, starts: datetime, ends: datetime | None, venue_checksum: str
    ) -> "SessionKey":
        closes_at = time(ends.hour, ends.minute) if ends else None
        return cls(service_id, starts.replace(second=0, microsecond=0), closes_at, venue_checksum)

    @classmethod
    def for_visit(cls, service_id: UUID, day: date) -> "SessionKey":
        return cls(service_id, datetime.combine(day, time.min, LONDON), None, _VISIT)

    @property
    def is_visit(self) -> bool:
        return self.venue_checksum == _VISIT

    def can_be_saved(self, today: date) -> bool:
        """Return whether it is neither past nor too far ahead for a cookie to keep."""
        if (self.starts.date() - today).days > _MAX_DAYS_AHEAD:
            return False  # its last day may be beyond the calendar's end
        return 0 <= (self.last_day - today).days <= _MAX_DAYS_AHEAD

    @property
    def last_day(self) -> date:
        if ends_next_day(self.starts.time(), self.closes_at):
            return self.starts.date() + timedelta(days=1)
        return self.starts.date()

    @property
    def time_and_venue(self) -> str:
        """The part of the key that tells one listing's sessions apart."""
        closes = f"{self.closes_at:%H%M}" if self.closes_at else ""
        return f"{self.starts:%Y%m%dT%H%M}{closes}_{self.venue_checksum}"

    def __str__(self) -> str:
        return f"{self.service_id.hex}_{self.time_and_venue}"


def parse_session_keys(text: str) -> Iterator[SessionKey]:
    """Yield the keys in `text`, except those with an impossible date or time."""
    for listing, start, end, checksum in SESSION_KEY.findall(text):
        try:
            starts = datetime.fromisoformat(start).replace(tzinfo=LONDON)
            closes_at = time.fromisoformat(end) if end else None
        except ValueError:
            continue
        yield SessionKey(UUID(listing), starts, closes_at, checksum)


def make_venue_checksum(locations: Iterable[Location]) -> str:
    """Use only the public name and address, so that a key says nothing about a confidential venue."""
    venues = sorted(" ".join((location.public_name, *location.public_address)) for location in locations)
    return f"{crc_hqx(' '.join(venues).encode(), 0):04x}"


def add_day_to_url(url: str, day: date) -> str:
    return f"{url}?day={day.isoformat()}"


def add_key_to_url(url: str, key: SessionKey) -> str:
    """Return the URL of a listing's page, on which the My list button saves this session or visit."""
    if key.is_visit:
        return add_day_to_url(url, key.starts.date())
    return f"{url}?session={key.time_and_venue}"


def read_chosen_key(service: Service, parameters: QueryDict) -> SessionKey | None:
    """Return the session or visit in the URL of a listing's page, unless it cannot be saved."""
    key = _read_session(service, parameters) or _read_visit(service, parameters)
    if key is None or service.is_closed:
        return None
    return key if key.can_be_saved(settable_clock.today()) else None


def _read_session(service: Service, parameters: QueryDict) -> SessionKey | None:
    keys = parse_session_keys(f"{service.pk.hex}_{parameters.get('session', '')}")
    return next((key for key in keys if key.service_id == service.pk and not key.is_visit), None)


def _read_visit(service: Service, parameters: QueryDict) -> SessionKey | None:
    if not service.is_place_to_go:
        return None
    try:
        day = date.fromisoformat(parameters.get("day", ""))
    except ValueError:
        return None
    return SessionKey.for_visit(service.pk, day)
