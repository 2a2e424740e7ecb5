"""Build the My list page: chosen sessions, saved listings and guides with their cards, and those no longer available."""

from collections.abc import Collection, Mapping
from dataclasses import dataclass, replace
from datetime import date, datetime
from uuid import UUID

from localoffer.cards.card import ListingCard
from localoffer.cards.listings import Subject, present_guide, present_saved_listing
from localoffer.cards.sessions import present_saved_session
from localoffer.cards.text import build_card_text
from localoffer.listings.facets import get_schedules
from localoffer.listings.freshness import Freshness, Rules, load_rules
from localoffer.listings.loading import load_in_batches
from localoffer.listings.pictures import NO_PICTURE
from localoffer.listings.presenters.confirmations import Confirmed, present_listing_confirmation
from localoffer.listings.presenters.contacts import ContactMethod, get_contact_methods
from localoffer.listings.presenters.places import get_directions_url
from localoffer.listings.presenters.schedules import Time, present_times
from localoffer.listings.presenters.schools import SchoolFacts, present_school
from localoffer.listings.presenters.text import opening_sentences, paragraphs
from localoffer.listings.presenters.wording import Wording, choose_wording, is_about_danger
from localoffer.models import GuidePage, Location, LocationType, Schedule, Service, ServiceSlug
from localoffer.privacy.masking import masked
from localoffer.schedules.occurrences import get_horizon, occurrences
from localoffer.schedules.school_calendar import school_calendar
from localoffer.schedules.timetable import Cancellation, get_cancellations, get_timetable
from localoffer.shortlist.cookie import MyList
from localoffer.shortlist.guides import SavedGuide, load_guides
from localoffer.shortlist.sessions import SavedSession, load_saved_sessions
from signpost import settable_clock
from signpost.caching.lookups import cache_each_until_changed


@dataclass(frozen=True, slots=True)
class SavedVenue:
    location_id: UUID
    address: str
    directions_url: str


@dataclass(frozen=True, slots=True)
class SavedListing:
    """A saved listing's card text, venues and contact details."""

    service: Service  # masked
    id: str
    name: str
    summary: str
    href: str
    kind: str
    kind_name: str
    is_about_danger: bool
    is_closed: bool
    notice: str
    facts: Mapping[str, str]
    cancelled: tuple[Cancellation, ...]
    places: tuple[str, ...]
    ways: tuple[ContactMethod, ...]
    freshness: Freshness
    confirmed: Confirmed | None
    school: SchoolFacts | None
    wording: Wording
    times: tuple[Time, ...]
    schedules: tuple[Schedule, ...]
    venues: tuple[SavedVenue, ...]
    application: tuple[str, ...]
    website: str

    @property
    def subject(self) -> Subject:
        return Subject(self.id, self.name, self.href, self.kind, self.kind_name, self.facts, self.is_closed)

    @property
    def is_outing(self) -> bool:
        return self.wording.has_sessions or "is_place" in self.facts

    @property
    def how_to_start(self) -> tuple[str, ...]:
        """The paragraphs on referral and booking."""
        if self.is_outing and "referral" not in self.facts:
            return self.application
        return (*paragraphs(self.wording.referral), *self.application)


@dataclass(frozen=True, slots=True)
class MyListPage:
    """The context for the My list page.

    `is_copy` means that the list came from a shared URL and has not been saved. `gone` has the slugs of listings
    that are no longer public, whose pages suggest alternatives; a deleted listing has "", and a guide None.
    """

    shortlist: MyList
    is_copy: bool
    saved: tuple[SavedListing | SavedGuide, ...]
    gone: tuple[str | None, ...]
    gone_ids: MyList
    sessions: tuple[SavedSession, ...]
    listings: Mapping[UUID, SavedListing]  # including those of the sessions


def build_my_list_page(shortlist: MyList, *, is_copy: bool, today: date) -> MyListPage:
    """Return the page for a list. IDs that never belonged to a listing or guide are ignored."""
    wanted = {*shortlist.ids, *(key.service_id for key in shortlist.sessions)}
    listings = load_saved_listings(sorted(wanted), today)
    services = {key: listing.service for key, listing in listings.items()}
    items = listings | load_guides(shortlist.ids)
    listed = tuple(items[key] for key in shortlist.ids if key in items)
    gone = _get_former_slugs([key for key in shortlist.ids if key not in items])
    known = MyList(tuple(key for key in shortlist.ids if key in items or key in gone), shortlist.sessions)
    sessions = tuple(load_saved_sessions(shortlist.sessions, services))
    return MyListPage(known, is_copy, listed, tuple(gone.values()), MyList(tuple(gone)), sessions, listings)


@cache_each_until_changed
def load_saved_listings(keys: list[UUID], today: date) -> dict[UUID, SavedListing]:
    """Return the public listings among `keys`."""
    review_rules = load_rules()
    services = load_in_batches(Service.objects.published(), keys)
    return {service.pk: _build_saved_listing(masked(service), review_rules, today) for service in services}


def _build_saved_listing(service: Service, review_rules: Rules, today: date) -> SavedListing:
    return SavedListing(
        service=service,
        id=str(service.pk),
        name=service.name,
        summary=opening_sentences(service.description),
        href=service.get_absolute_url(),
        kind=service.kind,
        kind_name=service.type_name,
        school=present_school(service),
        is_about_danger=is_about_danger(service),
        is_closed=service.is_closed,
        notice=service.alert,
        facts=build_card_text(service, on=today),
        wording=choose_wording(service),
        times=present_times(get_timetable(service), today),
        cancelled=get_cancellations(service, today),
        places=tuple(dict.fromkeys(filter(None, (_describe_location(at.location) for at in service.places.all())))),
        ways=get_contact_methods(service),
        schedules=tuple(get_schedules(service)),
        venues=_list_venues(service),
        application=paragraphs(service.application_process),
        website=service.url,
        freshness=review_rules.freshness(service, today=today),
        confirmed=present_listing_confirmation(service),
    )


def _list_venues(service: Service) -> tuple[SavedVenue, ...]:
    venues = []
    for place in service.places.all():
        location = place.location
        address = _describe_location(location)
        if location.mask_exact_address:
            address = f"{address} (ask the provider for the address)".strip()
        elif address and location.location_type == LocationType.POSTAL:
            address = f"{address} (postal address only)"
        if address:
            venues.append(SavedVenue(location.pk, address, get_directions_url(location)))
    return tuple(venues)


def _describe_location(location: Location) -> str:
    return ", ".join((*filter(None, [location.public_name]), *location.public_address))


def _get_former_slugs(ids: Collection[UUID]) -> dict[UUID, str | None]:
    """Return the slug for each ID that was ever a listing, or an empty string if it was deleted. A guide has None."""
    deleted = ServiceSlug.objects.filter(service_id__in=ids).values_list("service_id", flat=True)
    slugs = dict.fromkeys(deleted, "") | dict(Service.objects.filter(pk__in=ids).values_list("pk", "slug"))
    return {key: slugs.get(key) for key in ids if key in slugs or GuidePage.get_pk_from_list_id(key)}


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
            entries.append(Entry(present_guide(item.guide), guide=item))
        else:
            entries.append(_present_listing(item, is_offline=is_offline))
    if is_offline:
        return [_without_connection(entry) for entry in entries if not entry.is_about_danger]
    if page.is_copy:
        return [replace(entry, card=entry.card._replace(list_id="")) for entry in entries]
    return entries


def _without_connection(entry: Entry) -> Entry:
    return replace(entry, card=entry.card._replace(href="", picture=NO_PICTURE, list_id=""))


def _present_listing(saved: SavedListing, *, is_offline: bool) -> Entry:
    if is_offline:
        card = present_saved_listing(saved.subject)
    else:
        card = present_saved_listing(saved.subject, next_start=_find_next_start(saved), schedules=saved.schedules)
    return Entry(card, saved, venues=saved.venues)


def _find_next_start(saved: SavedListing) -> datetime | None:
    if not saved.wording.has_sessions:
        return None
    today = settable_clock.today()
    days = get_horizon(saved.schedules, today)
    sessions = occurrences(saved.schedules, on=today, calendar=school_calendar(), days=days)
    return next((session.starts for session in sessions if session.starts >= settable_clock.now()), None)


def _present_session(saved: SavedSession, listing: SavedListing | None) -> Entry:
    session = saved.session
    card = present_saved_session(session, saved.key, change=saved.change, listing=listing.subject if listing else None)
    venues: tuple[SavedVenue, ...] = ()
    if listing and not session.is_cancelled:
        venues = tuple(venue for venue in listing.venues if venue.location_id in saved.location_ids)
    if venues:
        card = card._replace(where="")
    return Entry(card, listing, session=saved, venues=venues)
