"""The public page of one listing, assembled from its records as plain values."""

import re
from dataclasses import dataclass
from datetime import date, datetime, time
from urllib.parse import urlencode

from django.urls import reverse
from wagtail.images.models import AbstractImage

from localoffer.lib.formatting import ages
from localoffer.listings.cards import format_outside_area
from localoffer.listings.freshness import Freshness, load_rules
from localoffer.listings.presenters.confirmations import Confirmed, present_listing_confirmation
from localoffer.listings.presenters.contacts import ContactMethod, present_contacts
from localoffer.listings.presenters.places import Place, access_points, present_place
from localoffer.listings.presenters.prices import Price, present_prices
from localoffer.listings.presenters.registrations import Registration, find_charity_numbers, present_registrations
from localoffer.listings.presenters.schedules import Session, Time, present_sessions, present_times
from localoffer.listings.presenters.sources import Provenance, present_provenance
from localoffer.listings.presenters.text import normalise, paragraphs
from localoffer.listings.questionnaire import REPORT
from localoffer.models import Carer, Diagnosis, Kind, LocationType, Plan, Service, ServiceAtLocation, Tier
from localoffer.privacy.masking import masked
from localoffer.schedules.occurrences import SchoolCalendar, last_day
from localoffer.schedules.timetable import NotOn, cancelled, timetable
from search.crisis import detection as crisis_detection

# Who may come, and whether somebody has to say so first.
TIERS = {
    Tier.UNIVERSAL: "You do not need an assessment first",
    Tier.TARGETED: "Only for some children and young people",
    Tier.SPECIALIST: "You need an assessment first",
}
DATES_FIRST = 3
DATES_IN_ALL = 30


@dataclass(frozen=True, slots=True)
class Waiting:
    """Whether there are places. `is_open` is None where nobody said."""

    is_open: bool | None
    weeks: int | None
    as_of: date | None
    words: tuple[str, ...]
    meanwhile: tuple[str, ...]

    @property
    def is_known(self) -> bool:
        return self.is_open is not None or self.weeks is not None or bool(self.words)


@dataclass(frozen=True, slots=True)
class Link:
    """Words that lead somewhere."""

    text: str
    href: str


@dataclass(frozen=True, slots=True)
class PublicListing:
    """A listing as its page shows it, in the order of the page."""

    id: str
    name: str
    other_name: str
    also_called: tuple[str, ...]
    kind: str
    kind_name: str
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
    tier: str
    diagnosis: str
    plan: str
    carer: str
    who_decides: tuple[str, ...]
    prices: tuple[Price, ...]
    fees: tuple[str, ...]
    times: tuple[Time, ...]
    last_day: date | None  # where it had days, and all of them are past
    delivery: str
    reach: str
    ways_in: str
    how_to_get_it: tuple[str, ...]
    languages: tuple[str, ...]
    interpreters: str
    description: tuple[str, ...]
    admission_places: tuple[str, ...]
    admission_process: tuple[str, ...]
    waiting: Waiting
    next_dates: tuple[Session, ...]
    more_dates: tuple[Session, ...]
    cancelled: tuple[NotOn, ...]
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

    @property
    def not_on_next(self) -> tuple[NotOn, ...]:
        """The cancelled dates before the next one that is on: who comes as always would stand before a closed door."""
        if self.is_closed or not self.next_dates:
            return () if self.is_closed else self.cancelled
        following = self.next_dates[0].starts
        return tuple(
            each for each in self.cancelled if (each.day, each.opens or time.min) < (following.date(), following.time())
        )


def public_listing(service: Service, *, now: datetime, calendar: SchoolCalendar) -> PublicListing:
    """`service` (with all its parts fetched) as its page shows it at the moment `now`."""
    service, today = masked(service), now.date()
    places = [at for at in service.places.all() if at.location.location_type == LocationType.PHYSICAL]
    times = timetable(service)
    sessions = () if service.is_closed or service.has_ended else present_sessions(times, now, calendar)
    # What holds at a place stands under the place; what has none to go to stands with the listing.
    parts: list[Service | ServiceAtLocation] = [service, *(at for at in service.places.all() if at not in places)]
    prices = present_prices((each for part in parts for each in part.cost_options.all()), today)
    points = access_points() if places else []
    report = next(
        (each.answer for each in service.answers.all() if each.question == REPORT and _leads(each.answer)), ""
    )
    return PublicListing(
        id=str(service.id),
        name=service.name,
        other_name=service.alternate_name,
        also_called=_other_names(service),
        kind=service.kind,
        kind_name=Kind(service.kind).label,
        photo=service.photo,
        photo_alt=service.photo_alt,
        logo=service.logo,
        organisation=service.organization.name if service.organization else "",
        about_organisation=_about_organisation(service),
        is_about_danger=is_about_danger(service),
        is_closed=service.is_closed,
        is_free=bool(prices) and all(price.amount == 0 for price in prices),
        is_short_break=bool(service.short_break),
        outside=format_outside_area(service),
        notice=service.alert,
        freshness=load_rules().freshness(service, today=today),
        confirmed=present_listing_confirmation(service),
        ages=ages(service.minimum_age, service.maximum_age, service.maximum_age_with_plan) or "No age limits given",
        is_for=paragraphs(service.eligibility_description),
        tier=TIERS[Tier(service.tier)] if service.tier else "",
        diagnosis="" if service.diagnosis == Diagnosis.NOT_ASKED else Diagnosis(service.diagnosis).label,
        plan="" if service.plan == Plan.NOT_ASKED else Plan(service.plan).label,
        carer="" if service.carer == Carer.NOT_ASKED else Carer(service.carer).label,
        who_decides=paragraphs(service.who_decides),
        prices=prices,
        fees=tuple(said for said in paragraphs(service.fees) if not (prices and said.lower().rstrip(".") == "free")),
        times=present_times(times, today),
        last_day=last_day((each for each, _ in times), today, is_event=service.kind == Kind.EVENT),
        delivery=_ticked("delivery", service.delivery),
        reach=service.reach,
        ways_in=_ticked("referral", service.referral),
        how_to_get_it=paragraphs(service.application_process),
        languages=tuple(str(language) for language in service.languages.all() if str(language)),
        interpreters=service.interpretation_services,
        description=paragraphs(service.description),
        admission_places=paragraphs(service.admission_places),
        admission_process=paragraphs(service.admission_process),
        waiting=Waiting(
            is_open=service.waiting_open,
            weeks=service.waiting_weeks,
            as_of=service.waiting_as_of,
            words=paragraphs(service.wait_time),
            meanwhile=paragraphs(service.waiting_meanwhile),
        ),
        next_dates=sessions[:DATES_FIRST],
        more_dates=sessions[DATES_FIRST:DATES_IN_ALL],
        cancelled=cancelled(service, today),
        places=tuple(present_place(at, service.checked_on, today, points) for at in places),
        ways=present_contacts(
            (each for part in parts for each in part.contacts.all()),
            (each for part in parts for each in part.phones.all()),
            service.email,
        ),
        write_to=tuple(
            ", ".join(at.location.public_address)
            for at in service.places.all()
            if at.location.location_type == LocationType.POSTAL and at.location.public_address
        ),
        website=service.url,
        organisation_website=service.organization.website if service.organization else "",
        sen_report=report,
        accreditations=paragraphs(service.accreditations),
        answers=tuple(
            (each.question, paragraphs(each.answer))
            for each in service.answers.all()
            if each.answer and not (report and each.question == REPORT)
        ),
        areas=tuple(area.name for area in service.service_areas.all() if area.name),
        like_this=similar(service),
        registrations=present_registrations(service),
        charity_numbers=find_charity_numbers(service),
        provenance=present_provenance(service),
    )


def is_about_danger(service: Service) -> bool:
    """Whether it is help for somebody in danger, which nobody else should see that they looked for: as an editor says, else by
    what it is called."""
    if service.is_about_danger is not None:
        return service.is_about_danger
    return crisis_detection.is_about((service.name, service.alternate_name, *service.also_called))


def similar(service: Service) -> tuple[Link, ...]:
    """Searches for what a listing's topics and needs are about."""
    everything = reverse("localoffer:search")
    links = [
        Link(term.public_name, f"{everything}?{urlencode({term.vocabulary.code: term.code})}")
        for term in (each.term for each in service.terms.all())
        if term.vocabulary.code in ("topic", "need")
    ]
    return tuple(sorted(links, key=lambda link: "topic=" not in link.href)) or (
        Link("Everything in the Local Offer", everything),
    )


def _leads(text: str) -> bool:
    """Whether an answer is nothing but a web address."""
    return re.fullmatch(r"https?://[^\s<>\"]+", text) is not None


def _other_names(service: Service) -> tuple[str, ...]:
    """What families call it besides the names in the heading, each once."""
    names = {normalise(name): name for name in reversed(service.also_called) if normalise(name)}
    headings = {normalise(service.name), normalise(service.alternate_name)}
    return tuple(name for folded, name in reversed(names.items()) if folded not in headings)


def _about_organisation(service: Service) -> tuple[str, ...]:
    """What its organisation says of itself; nothing where that is only a name or the listing's own words."""
    if service.organization is None:
        return ()
    known = {normalise(text) for text in (service.organization.name, service.name, service.description)}
    said = service.organization.description
    return () if normalise(said) in known else paragraphs(said)


def _ticked(field: str, codes: list[str]) -> str:
    """The words of `codes` as one line: `Ask yourself, through school, through a GP`."""
    names: list[str] = Service._meta.get_field(field).names(codes)  # type: ignore[union-attr]  # ours: models.lists.Ticks
    return ", ".join(name if position == 0 else name[0].lower() + name[1:] for position, name in enumerate(names))
