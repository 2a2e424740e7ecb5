"""The public page of one listing, assembled from its records as plain values."""

import re
from dataclasses import dataclass
from datetime import date, datetime, time
from urllib.parse import urlencode

from django.urls import reverse
from wagtail.images.models import AbstractImage

from localoffer.listing_fields import BY_NAME, FIELDS
from localoffer.listings.cards import format_cost, format_outside_area
from localoffer.listings.freshness import Freshness, load_rules
from localoffer.listings.pictures import choose_picture
from localoffer.listings.presenters.confirmations import (
    Confirmed,
    Provenance,
    present_listing_confirmation,
    present_provenance,
)
from localoffer.listings.presenters.contacts import ContactMethod, present_contacts
from localoffer.listings.presenters.key_facts import KeyFacts, present_key_facts
from localoffer.listings.presenters.places import Place, get_access_features, present_place
from localoffer.listings.presenters.prices import Price, present_cost_note, present_prices
from localoffer.listings.presenters.registrations import Registration, find_charity_numbers, present_registrations
from localoffer.listings.presenters.schedules import (
    ListedDate,
    Session,
    Time,
    list_dates,
    present_sessions,
    present_term_dates_notice,
    present_times,
)
from localoffer.listings.presenters.schools import SchoolFacts, present_school
from localoffer.listings.presenters.text import normalise, paragraphs, split_introduction
from localoffer.listings.presenters.waits import WaitText, present_wait
from localoffer.listings.presenters.wording import Wording, choose_wording, describe_ages, is_about_danger
from localoffer.listings.questionnaire import SEN_REPORT_QUESTION
from localoffer.models import Kind, LocationType, Service, ServiceAtLocation
from localoffer.privacy.masking import masked
from localoffer.schedules.occurrences import SchoolCalendar, last_day
from localoffer.schedules.timetable import Cancellation, get_cancellations, get_timetable

DATES_SHOWN_FIRST = 3
MAX_DATES = 30
# The key fact that a field with a heading is folded into, by its section of the admin form.
_FACTS_BY_SECTION: dict[str | None, str] = {
    "eligibility": "who",
    "delivery": "where",
    "cost": "cost",
    "referral": "joining",
    "admissions": "joining",
    "waiting": "joining",
}


@dataclass(frozen=True, slots=True)
class Detail:
    """The value of a field that is shown under a heading."""

    subheading: str
    paragraphs: tuple[str, ...]
    is_link: bool
    fact: str = ""  # the key fact that it belongs to, if any


@dataclass(frozen=True, slots=True)
class Link:
    text: str
    href: str


@dataclass(frozen=True, slots=True)
class PublicListing:
    """The values on a listing's page."""

    id: str
    name: str
    other_name: str
    also_called: tuple[str, ...]
    kind: str
    kind_name: str
    school: SchoolFacts | None
    photo: AbstractImage | None
    photo_alt: str
    logo: AbstractImage | None
    organisation: str
    about_organisation: tuple[str, ...]
    is_about_danger: bool
    is_closed: bool
    is_free: bool
    is_short_break: bool
    outside: str
    notice: str
    freshness: Freshness
    confirmed: Confirmed | None
    ages: str
    is_for: tuple[str, ...]
    wording: Wording
    prices: tuple[Price, ...]
    fees: tuple[str, ...]
    times: tuple[Time, ...]
    last_day: date | None  # set if all of its dates are in the past
    delivery: str
    reach: str
    languages: tuple[str, ...]
    interpreters: str
    description: tuple[str, ...]
    introduction: str
    rest_of_description: tuple[str, ...]
    sections: dict[str, list[Detail]]  # by heading
    waiting: WaitText
    next_dates: tuple[Session, ...]
    more_dates: tuple[Session, ...]
    cancelled: tuple[Cancellation, ...]
    places: tuple[Place, ...]
    ways: tuple[ContactMethod, ...]
    write_to: tuple[str, ...]
    website: str
    organisation_website: str
    sen_report: str
    accreditations: tuple[str, ...]
    answers: tuple[tuple[str, tuple[str, ...]], ...]
    areas: tuple[str, ...]
    like_this: tuple[Link, ...]
    registrations: tuple[Registration, ...]
    charity_numbers: tuple[str, ...]
    provenance: tuple[Provenance, ...]
    term_dates_notice: str
    key_facts: KeyFacts | None
    is_place_to_go: bool
    drawing: str

    @property
    def contact_methods(self) -> tuple[ContactMethod, ...]:
        """Return the listing's own contacts, or else its venues'."""
        return self.ways or tuple(dict.fromkeys(way for place in self.places for way in place.ways))

    @property
    def dates(self) -> tuple[ListedDate, ...]:
        """Return the upcoming sessions and cancellations in date order, or nothing for opening hours."""
        if not self.wording.has_sessions:
            return ()
        return list_dates((*self.next_dates, *self.more_dates), self.cancelled)

    @property
    def not_on_next(self) -> tuple[Cancellation, ...]:
        """Return the cancelled dates before the next session, so that regular visitors are warned."""
        if self.is_closed:
            return ()
        if not self.next_dates:
            return self.cancelled
        starts = self.next_dates[0].starts
        next_session = (starts.date(), starts.time())
        return tuple(
            cancellation
            for cancellation in self.cancelled
            if (cancellation.day, cancellation.opens or time.min) < next_session
        )


def present_listing(service: Service, *, now: datetime, calendar: SchoolCalendar) -> PublicListing:
    """Build the page data for `service` (fetched `with_parts`) as of `now`."""
    service = masked(service)
    today = now.date()
    places = [venue for venue in service.places.all() if venue.location.location_type == LocationType.PHYSICAL]
    times = get_timetable(service)
    has_stopped = service.is_closed or service.has_ended
    sessions = () if has_stopped else present_sessions(service, now, calendar)
    # Details of physical venues are shown under each venue, and all others with the listing.
    other_places = [venue for venue in service.places.all() if venue not in places]
    parts: list[Service | ServiceAtLocation] = [service, *other_places]
    prices = present_prices((row for part in parts for row in part.cost_options.all()), today)
    access_features = get_access_features() if places else []
    sen_report = _find_sen_report_url(service)
    introduction, rest_of_description = split_introduction(service.description)
    venues = tuple(present_place(venue, service.checked_on, today, access_features) for venue in places)
    wording = choose_wording(service)
    return PublicListing(
        id=str(service.id),
        name=service.name,
        other_name=service.alternate_name,
        also_called=_other_names(service),
        kind=service.kind,
        kind_name=service.type_name,
        is_place_to_go=bool(service.is_place_to_go),
        drawing=choose_picture(service).drawing,
        school=present_school(service),
        photo=service.photo,
        photo_alt=service.photo_alt,
        logo=service.logo,
        organisation=service.organization.name if service.organization else "",
        about_organisation=_about_organisation(service),
        is_about_danger=is_about_danger(service),
        is_closed=service.is_closed,
        is_free=format_cost(service, today) == "Free",
        is_short_break=bool(service.short_break),
        outside=format_outside_area(service),
        notice=service.alert,
        freshness=load_rules().freshness(service, today=today),
        confirmed=present_listing_confirmation(service),
        ages=describe_ages(service),
        is_for=paragraphs(service.eligibility_description),
        wording=wording,
        prices=prices,
        fees=present_cost_note(service.fees, prices),
        times=present_times(times, today),
        last_day=last_day((row for row, _ in times), today, is_event=service.kind == Kind.EVENT),
        delivery=_format_choices("delivery", service.delivery),
        reach=service.reach,
        languages=tuple(str(language) for language in service.languages.all() if str(language)),
        interpreters=service.interpretation_services,
        description=paragraphs(service.description),
        introduction=introduction,
        rest_of_description=rest_of_description,
        sections=_present_sections(service),
        waiting=present_wait(service, today),
        next_dates=sessions[:DATES_SHOWN_FIRST],
        more_dates=sessions[DATES_SHOWN_FIRST:MAX_DATES],
        term_dates_notice=present_term_dates_notice(service, today, calendar),
        cancelled=get_cancellations(service, today),
        places=venues,
        ways=present_contacts(
            (row for part in parts for row in part.contacts.all()),
            (row for part in parts for row in part.phones.all()),
            service.email,
        ),
        write_to=_get_postal_addresses(service),
        website=service.url,
        organisation_website=service.organization.website if service.organization else "",
        sen_report=sen_report,
        accreditations=paragraphs(service.accreditations),
        answers=_present_answers(service, has_report_link=bool(sen_report)),
        areas=tuple(area.name for area in service.service_areas.all() if area.name),
        like_this=get_related_search_links(service),
        registrations=present_registrations(service),
        charity_numbers=find_charity_numbers(service),
        provenance=present_provenance(service),
        key_facts=present_key_facts(service, venues, wording, today),
    )


def get_related_search_links(service: Service) -> tuple[Link, ...]:
    """Return a search link for each of the listing's topics and needs."""
    search_url = reverse("localoffer:search")
    links = []
    for tag in service.terms.all():
        term = tag.term
        if term.vocabulary.code in ("topic", "need"):
            query = urlencode({term.vocabulary.code: term.code})
            links.append(Link(term.public_name, f"{search_url}?{query}"))
    if not links:
        return (Link("Everything in the Local Offer", search_url),)
    topics_first = sorted(links, key=lambda link: "topic=" not in link.href)
    return tuple(topics_first)


def _find_sen_report_url(service: Service) -> str:
    answers = (row.answer for row in service.answers.all() if row.question == SEN_REPORT_QUESTION)
    return next(filter(_is_url, answers), "")


def _present_answers(service: Service, *, has_report_link: bool) -> tuple[tuple[str, tuple[str, ...]], ...]:
    """Return (question, paragraphs) pairs, without the SEN report if that is already shown as a link."""
    answered = [row for row in service.answers.all() if row.answer]
    if has_report_link:
        answered = [row for row in answered if row.question != SEN_REPORT_QUESTION]
    return tuple((row.question, paragraphs(row.answer)) for row in answered)


def _get_postal_addresses(service: Service) -> tuple[str, ...]:
    locations = [venue.location for venue in service.places.all()]
    addresses = [location.public_address for location in locations if location.location_type == LocationType.POSTAL]
    return tuple(", ".join(lines) for lines in addresses if lines)


def _present_sections(service: Service) -> dict[str, list[Detail]]:
    sections: dict[str, list[Detail]] = {}
    for field in FIELDS:
        if not field.heading:
            continue
        value = getattr(service, field.name)
        if text := paragraphs(field.format(value)):
            key_fact = _FACTS_BY_SECTION.get(field.section, "")
            detail = Detail(field.subheading, text, is_link=field.type == "url", fact=key_fact)
            sections.setdefault(field.heading, []).append(detail)
    return sections


def _is_url(text: str) -> bool:
    return re.fullmatch(r"https?://[^\s<>\"]+", text) is not None


def _other_names(service: Service) -> tuple[str, ...]:
    """Return the listing's other names, without duplicates or those already in the heading."""
    names = {normalise(name): name for name in reversed(service.also_called) if normalise(name)}
    headings = {normalise(service.name), normalise(service.alternate_name)}
    return tuple(name for folded, name in reversed(names.items()) if folded not in headings)


def _about_organisation(service: Service) -> tuple[str, ...]:
    """Return the organisation's description, unless it only repeats a name or the listing's description."""
    if service.organization is None:
        return ()
    known = {normalise(text) for text in (service.organization.name, service.name, service.description)}
    description = service.organization.description
    return () if normalise(description) in known else paragraphs(description)


def _format_choices(field: str, codes: list[str]) -> str:
    """Join the labels of `codes` into one line, such as "In person, by phone"."""
    names: list[str] = BY_NAME[field].model_field.names(codes)
    later_names = [name[0].lower() + name[1:] for name in names[1:]]
    return ", ".join(names[:1] + later_names)
