"""What a card says. templates/components/card.html shows it."""

from collections.abc import Sequence
from datetime import datetime
from typing import NamedTuple

from django.contrib.staticfiles.storage import staticfiles_storage

from localoffer.listings.pictures import NO_PICTURE, Picture
from localoffer.listings.presenters.badges import Badge
from localoffer.models import Booking
from signpost.dates import format_time, format_weekday_day_month

PUBLIC_HOLIDAY = "(public holiday: call to check)"
_MAX_TAGS = 3
_WARNING_COLOURS = frozenset({"red", "orange", "yellow"})


class Tag(NamedTuple):
    text: str
    colour: str = "grey"

    @property
    def is_warning(self) -> bool:
        return self.colour in _WARNING_COLOURS


class ListingCard(NamedTuple):
    """A card's text, in the order that it is shown. It is hashable, so that search can cache its HTML."""

    title: str
    href: str
    picture: Picture = NO_PICTURE
    type_name: str = ""
    distance: str = ""
    where: str = ""
    lead: str = ""  # the fact that matters most, such as today's hours
    lead_note: str = ""
    lead_phone: str = ""  # the number to dial, if the lead is one
    summary: str = ""
    details: tuple[str, ...] = ()  # further sentences about what it is
    facts: tuple[str, ...] = ()
    warnings: tuple[str, ...] = ()
    badges: tuple[Badge, ...] = ()
    contact: str = ""  # shown only in print
    note: str = ""
    tags: tuple[Tag, ...] = ()
    list_id: str = ""  # empty if it cannot be added to My list
    list_name: str = ""  # tells its button from the others, for screen readers
    is_cancelled: bool = False
    language: str | None = None  # of the title and summary, if it is not the page's
    direction: str | None = None

    @property
    def picture_url(self) -> str:
        if self.picture.drawing:
            return staticfiles_storage.url(self.picture.drawing)
        return self.picture.photo


def build_attendance_tags(booking: str, wait: str, *, is_full: bool) -> list[Tag]:
    """Return the tags that say how to get a place. `wait` is empty unless families have to wait for one."""
    tags = []
    if wait:
        tags.append(Tag(wait, "red" if is_full else "yellow"))
    if booking == Booking.BOOK_FIRST:
        tags.append(Tag(str(Booking.BOOK_FIRST.label), "blue"))
    elif booking == Booking.TURN_UP and not wait:
        tags.append(Tag(str(Booking.TURN_UP.label), "green"))
    return tags


def set_badges(card: ListingCard, badges: Sequence[Badge], tags: Sequence[Tag] = ()) -> ListingCard:
    """Return the card with at most three tags and badges in all, counting the status tags that it already has.

    `tags` say how it suits the family. Warnings are the last to be left out, then whatever the family asked for.
    """
    all_tags = [*card.tags, *tags]
    warnings = [tag for tag in all_tags if tag.is_warning]
    doubts = [badge for badge in badges if badge.answer != "yes"]
    asked = [badge for badge in badges if badge.is_asked]
    by_importance = dict.fromkeys([*warnings, *doubts, *tags, *asked, *card.tags, *badges])
    kept = list(by_importance)[:_MAX_TAGS]
    # A family must still learn that it has to book, so a status with no room becomes a plain fact.
    other_statuses = [tag.text for tag in card.tags if tag not in kept]
    return card._replace(
        facts=(*card.facts, *other_statuses),
        badges=tuple(badge for badge in badges if badge in kept),
        tags=tuple(tag for tag in all_tags if tag in kept),
    )


def name_date(title: str, starts: datetime, *, with_time: bool = True) -> str:
    """Return the `list_name` of a session, or of a day at a place."""
    name = f"{title} on {format_weekday_day_month(starts)}"
    return f"{name} at {format_time(starts)}" if with_time else name


def drop_blanks(*texts: str | None) -> tuple[str, ...]:
    return tuple(text for text in texts if text)
