"""The cards on My list. Each has the details that a family needs on the day below it."""

from dataclasses import dataclass, replace
from datetime import datetime

from localoffer.cards.card import ListingCard, Tag, drop_blanks
from localoffer.cards.listings import Subject, present_listing
from localoffer.cards.sessions import present_session
from localoffer.listings.pictures import NO_PICTURE
from localoffer.schedules.chosen_day import add_key_to_url
from localoffer.schedules.occurrences import get_horizon, occurrences
from localoffer.schedules.school_calendar import school_calendar
from localoffer.shortlist.guides import SavedGuide
from localoffer.shortlist.presenters import MyListPage, SavedListing, SavedVenue
from localoffer.shortlist.sessions import SavedSession
from signpost import settable_clock
from signpost.dates import format_weekday_day_month

# The details below a card give these in full.
_DETAILED_FIELDS = frozenset({"where", "contact", "not_on", "doubt", "diagnosis", "plan", "referral"})


@dataclass(frozen=True, slots=True)
class Entry:
    """A card, and the listing or guide that its details come from. A session's listing may have been withdrawn."""

    card: ListingCard
    listing: SavedListing | None = None
    guide: SavedGuide | None = None
    session: SavedSession | None = None
    venues: tuple[SavedVenue, ...] = ()

    @property
    def is_about_danger(self) -> bool:
        item = self.listing or self.guide
        return item is not None and item.is_about_danger


def build_entries(page: MyListPage, *, is_offline: bool = False) -> list[Entry]:
    """Return the sessions in time order, then the listings and guides."""
    entries = [_present_session(item, page.listings.get(item.key.service_id)) for item in page.sessions]
    for item in page.saved:
        if isinstance(item, SavedGuide):
            entries.append(_present_guide(item))
        else:
            entries.append(_present_listing(item, is_offline=is_offline))
    if is_offline:
        return [_without_connection(entry) for entry in entries if not entry.is_about_danger]
    if page.is_copy:
        return [replace(entry, card=entry.card._replace(list_id="")) for entry in entries]
    return entries


def _without_connection(entry: Entry) -> Entry:
    return replace(entry, card=entry.card._replace(href="", picture=NO_PICTURE, list_id=""))


def _present_guide(saved: SavedGuide) -> Entry:
    card = ListingCard(
        title=saved.name,
        href=saved.href,
        type_name=saved.kind_name,
        summary=saved.guide.summary,
        contact=f"Read it at {saved.full_url}",
        list_id=saved.id,
        list_name=saved.name,
        language=saved.guide.locale.language_code,
        direction="auto",
    )
    return Entry(card, guide=saved)


def _build_subject(saved: SavedListing) -> Subject:
    fields = {name: text for name, text in saved.facts.items() if name not in _DETAILED_FIELDS}
    return Subject(saved.id, saved.name, saved.href, saved.kind, saved.kind_name, fields, saved.is_closed)


def _present_listing(saved: SavedListing, *, is_offline: bool) -> Entry:
    subject = _build_subject(saved)
    if is_offline:  # it is read on another day, when "Open today" would be wrong
        card = present_listing(subject)
    else:
        card = present_listing(subject, next_start=_find_next_start(saved), schedules=saved.schedules)
    if card.lead == subject.get("when"):
        card = card._replace(lead="")
    return Entry(card, saved, venues=saved.venues)


def _find_next_start(saved: SavedListing) -> datetime | None:
    if not saved.wording.has_sessions:
        return None
    today = settable_clock.today()
    days = get_horizon(saved.schedules, today)
    sessions = occurrences(saved.schedules, on=today, calendar=school_calendar(), days=days)
    return next((session.starts for session in sessions if session.starts >= settable_clock.now()), None)


def _present_visit(saved: SavedSession, listing: SavedListing) -> ListingCard:
    card = present_listing(_build_subject(listing))
    return card._replace(lead=saved.session.note, list_name=f"{listing.name} on {format_weekday_day_month(saved.day)}")


def _present_session(saved: SavedSession, listing: SavedListing | None) -> Entry:
    session = saved.session
    if saved.key.is_visit and listing and not session.is_cancelled:
        card = _present_visit(saved, listing)
    else:
        card = present_session(session, [Tag("Changed", "orange")] if saved.change else [])
    warnings = [saved.change, listing.notice if listing else ""]
    if not session.is_cancelled:
        warnings.append(f"{session.doubt}." if session.doubt else "")
        warnings.append("Public holiday: call before you go." if session.is_public_holiday else "")
    href = add_key_to_url(session.href, saved.key) if session.href else ""
    card = card._replace(href=href, warnings=drop_blanks(*warnings), list_id=str(saved.key))

    venues: tuple[SavedVenue, ...] = ()
    if listing and not session.is_cancelled:
        venues = tuple(venue for venue in listing.venues if venue.location_id in saved.location_ids)
    if venues:
        card = card._replace(where="")
    return Entry(card, listing, session=saved, venues=venues)
