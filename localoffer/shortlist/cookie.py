"""Store a visitor's list as a cookie of listing and guide IDs and session keys, set only when they add something.

The cookie is first-party and expires MAX_AGE after the last change, or after its last session if that is later. It is
HttpOnly, so that an injected script cannot read a child's interests. It is also SameSite=Lax, and Secure on an https site.
"""

import re
from binascii import crc32
from collections.abc import Iterable
from dataclasses import dataclass
from datetime import date, timedelta
from math import ceil
from urllib.parse import quote
from uuid import UUID

from django.conf import settings
from django.db import DatabaseError
from django.http import HttpRequest
from django.http.response import HttpResponseBase
from django.urls import reverse

from localoffer.models.services.merge import get_current_listing_id
from localoffer.schedules.session_keys import SESSION_KEY, SessionKey, parse_session_keys
from signpost import settable_clock

COOKIE = "my_list"
MAX_AGE = timedelta(days=30)
# As many IDs as fit in the 4096 bytes that browsers must allow for a cookie (RFC 6265, section 6.1).
MAX_ITEMS = 100
# A session's key takes the room of this many IDs.
_SESSION_SIZE = 2
_ID = re.compile(r"[0-9a-f]{8}-?(?:[0-9a-f]{4}-?){3}[0-9a-f]{12}", re.IGNORECASE)


@dataclass(frozen=True, slots=True)
class MyList:
    """Listings' IDs, guides' list IDs and sessions' keys, in the order they were added."""

    ids: tuple[UUID, ...] = ()
    sessions: tuple[SessionKey, ...] = ()

    @classmethod
    def read(cls, text: str) -> "MyList":
        """Parse as many distinct IDs and session keys from `text` as fit, ignoring anything else."""
        text = text[: MAX_ITEMS * 40]
        ids = _ID.findall(SESSION_KEY.sub(".", text))
        return cls.of(map(UUID, ids), parse_session_keys(text))

    @classmethod
    def of(cls, ids: Iterable[UUID], sessions: Iterable[SessionKey] = ()) -> "MyList":
        return cls().with_ids(ids).with_sessions(sessions)

    def after_merges(self) -> "MyList":
        """Replace each merged listing with the one that stayed."""
        try:
            sessions = [key._replace(service_id=get_current_listing_id(key.service_id)) for key in self.sessions]
            return MyList.of(map(get_current_listing_id, self.ids), sessions)
        except DatabaseError:
            return self  # the error page's header counts the list too

    def from_day(self, today: date) -> "MyList":
        """Drop the sessions of earlier days, and any that are too far ahead for a cookie to keep."""
        upcoming = (key for key in self.sessions if key.can_be_saved(today))
        return MyList(self.ids, tuple(upcoming))

    def __len__(self) -> int:
        return len(self.ids) + len(self.sessions)

    @property
    def items(self) -> tuple[UUID | SessionKey, ...]:
        return (*self.ids, *self.sessions)

    def find(self, list_id: str) -> list[UUID | SessionKey]:
        """Return the item with this ID or session key, or else the saved dates of the listing with this ID."""
        exact = [item for item in self.items if str(item) == list_id]
        return exact or [key for key in self.sessions if str(key.service_id) == list_id]

    @property
    def is_full(self) -> bool:
        return len(self.ids) + len(self.sessions) * _SESSION_SIZE >= MAX_ITEMS

    def with_ids(self, ids: Iterable[UUID]) -> "MyList":
        room = max(len(self.ids), MAX_ITEMS - len(self.sessions) * _SESSION_SIZE)
        return MyList(tuple(dict.fromkeys((*self.ids, *ids)))[:room], self.sessions)

    def with_sessions(self, sessions: Iterable[SessionKey]) -> "MyList":
        # Rounded up, so that a list that is not full always has room for one.
        room = ceil((MAX_ITEMS - len(self.ids)) / _SESSION_SIZE)
        return MyList(self.ids, tuple(dict.fromkeys((*self.sessions, *sessions)))[:room])

    def without(self, ids: Iterable[UUID | SessionKey]) -> "MyList":
        removed = set(ids)
        sessions = tuple(key for key in self.sessions if key not in removed)
        return MyList(tuple(pk for pk in self.ids if pk not in removed), sessions)

    @property
    def text(self) -> str:
        return ".".join([*(pk.hex for pk in self.ids), *map(str, self.sessions)])

    @property
    def checksum(self) -> str:
        """A short value that tells a page whether the list has changed since it was drawn."""
        return f"{crc32(self.text.encode()):08x}"

    @property
    def calendar_href(self) -> str:
        """The URL of the sessions' calendar. Calendar services store it, so it leaves out the rest of the list."""
        return f"{reverse('localoffer:my-list-calendar')}?ids={MyList(sessions=self.sessions).text}"

    @property
    def href(self) -> str:
        """The URL of a shareable copy."""
        return f"{reverse('localoffer:my-list')}?ids={self.text}"

    @property
    def full_url(self) -> str:
        return f"{settings.SITE_URL}{self.href}"

    @property
    def mailto_url(self) -> str:
        """A `mailto:` URL for emailing the list's link (RFC 6068)."""
        return f"mailto:?subject={quote('My Local Offer list')}&body={quote(self.full_url)}"

    @property
    def sms_url(self) -> str:
        """An `sms:` URL for texting the list's link (RFC 5724)."""
        return f"sms:?body={quote(self.full_url)}"


def read_current_list(text: str) -> MyList:
    """Parse a cookie, link or form value, allowing for merged listings and days that have passed."""
    return MyList.read(text).after_merges().from_day(settable_clock.today())


def my_list(request: HttpRequest | None) -> MyList:
    """Return the list in the request's cookie, or an empty list."""
    return read_current_list(request.COOKIES.get(COOKIE, "")) if request is not None else MyList()


def set_cookie(response: HttpResponseBase, shortlist: MyList) -> None:
    """Save the list in the cookie, or delete the cookie if the list is empty."""
    if not shortlist:
        response.delete_cookie(COOKIE, samesite="Lax")
        return
    until_sessions = [key.last_day - settable_clock.today() + timedelta(days=1) for key in shortlist.sessions]
    max_age = max([MAX_AGE, *until_sessions])
    response.set_cookie(
        COOKIE, shortlist.text, max_age=max_age, secure=settings.IS_HTTPS, httponly=True, samesite="Lax"
    )
