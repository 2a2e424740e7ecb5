"""What the public sees of one listing: read once from all its records, as plain values for the page.

A masked place gives its area only; whatever was not asked is said to be so, never turned into “no”."""

import re
from collections.abc import Iterable
from dataclasses import dataclass, replace
from datetime import date, datetime, time
from decimal import Decimal
from urllib.parse import urlencode

from django.urls import reverse

from localoffer.lib.formatting import ages, whose
from localoffer.lib.phone_numbers import dialled, extension, subscribers
from localoffer.listings.cards import SCHOOL_DATES, outside
from localoffer.listings.freshness import Freshness, rules
from localoffer.listings.questionnaire import REPORT
from localoffer.models import (
    AccessFact,
    Carer,
    CheckedBy,
    Confirmation,
    Contact,
    CostOption,
    Diagnosis,
    Kind,
    LocationType,
    Phone,
    Plan,
    Schedule,
    Service,
    ServiceAtLocation,
    Source,
    Term,
    Tier,
)
from localoffer.privacy.masking import masked
from localoffer.schedules.descriptions import is_to_come, one_off_day, pattern, season
from localoffer.schedules.occurrences import Occurrence, SchoolCalendar, last_day, occurrences_of
from localoffer.schedules.timetable import NotOn, cancelled, timetable
from search.crisis import detection as crisis_detection
from search.documents import Point
from search.lib.request_cache import once_an_answer

# Who may come, and whether somebody has to say so first.
TIERS = {
    Tier.UNIVERSAL: "You do not need an assessment first",
    Tier.TARGETED: "Only for some children and young people",
    Tier.SPECIALIST: "You need an assessment first",
}
DATES_FIRST = 3
DATES_IN_ALL = 30
_REGISTERS = {
    "ofsted": ("Ofsted", "https://reports.ofsted.gov.uk/search?"),
    "cqc": ("the Care Quality Commission", "https://www.cqc.org.uk/search/all?"),
    "care quality commission": ("the Care Quality Commission", "https://www.cqc.org.uk/search/all?"),
}
# The words of people, and the org-id.guide codes of England and Wales, Scotland and Northern Ireland.
_CHARITIES = re.compile(r"charity|charities|\bgb-(?:chc|sc|nic)\b")


@dataclass(frozen=True, slots=True)
class Time:
    """When it is on: a pattern of days, or one `day`; with what else was said of it."""

    pattern: str
    day: date | None
    last_day: date | None
    opens: time | None
    closes: time | None
    season: str
    words: tuple[str, ...]
    timetable: str = ""
    places: tuple[str, ...] = ()  # where, if the listing has more than one place


@dataclass(frozen=True, slots=True)
class Session:
    """One dated session, and where, if it has more than one place."""

    starts: datetime
    ends: datetime | None
    place: str = ""
    is_public_holiday: bool = False
    doubt: str = ""


@dataclass(frozen=True, slots=True)
class Price:
    """What one person pays. `amount` is None where only words are known."""

    whose: str
    amount: Decimal | None
    per: str


@dataclass(frozen=True, slots=True)
class Way:
    """A way to reach someone: a number to ring or to text, an address to write to."""

    name: str = ""
    phone: str = ""
    is_text: bool = False
    extension: str = ""
    email: str = ""

    @property
    def dialled(self) -> str:
        """What a phone dials, with the extension; empty where there is no whole number."""
        return dialled(f"{self.phone} ext. {self.extension}" if self.extension else self.phone)


@dataclass(frozen=True, slots=True)
class Confirmed:
    """When somebody last said that it is right, whose word that was (a CheckedBy) and in which role, if it says more."""

    on: date
    by: str
    role: str


@dataclass(frozen=True, slots=True)
class Access:
    """What is known of one point of access, with the provider's own words."""

    point: str
    answer: str
    words: str
    url: str = ""
    confirmed: Confirmed | None = None


@dataclass(frozen=True, slots=True)
class Place:
    """Where it is given, with what holds there only. `not_asked` are the points nobody was asked about."""

    name: str
    address: tuple[str, ...]
    area: str
    is_masked: bool
    finding_it: str
    about: str
    point: Point | None
    times: tuple[Time, ...]
    prices: tuple[Price, ...]
    ways: tuple[Way, ...]
    access: tuple[Access, ...]
    asked: Confirmed | None  # the one day all of it was asked, and whose word it all is, if there is one
    not_asked: tuple[str, ...]
    confirmed: Confirmed | None  # only where somebody confirmed this place after the listing as a whole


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
class Provenance:
    """Where the words came from, and under which licence; `href`, `licence_href` where these have an address."""

    text: str
    href: str = ""
    licence: str = ""
    licence_href: str = ""


@dataclass(frozen=True, slots=True)
class Registration:
    """A number at an inspectorate, and where that one says what it found."""

    register: str
    number: str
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
    ways: tuple[Way, ...]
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
    sessions = () if service.is_closed or service.has_ended else _sessions(times, now, calendar)
    # What holds at a place stands under the place; what has none to go to stands with the listing.
    parts: list[Service | ServiceAtLocation] = [service, *(at for at in service.places.all() if at not in places)]
    prices = _prices((each for part in parts for each in part.cost_options.all()), today)
    points = _points_of_access() if places else []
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
        organisation=service.organization.name if service.organization else "",
        about_organisation=_about_organisation(service),
        is_about_danger=is_about_danger(service),
        is_closed=service.is_closed,
        is_free=bool(prices) and all(price.amount == 0 for price in prices),
        is_short_break=bool(service.short_break),
        outside=outside(service),
        notice=service.alert,
        freshness=rules().freshness(service, today=today),
        confirmed=confirmed(service),
        ages=ages(service.minimum_age, service.maximum_age, service.maximum_age_with_plan) or "No age limits given",
        is_for=paragraphs(service.eligibility_description),
        tier=TIERS[Tier(service.tier)] if service.tier else "",
        diagnosis="" if service.diagnosis == Diagnosis.NOT_ASKED else Diagnosis(service.diagnosis).label,
        plan="" if service.plan == Plan.NOT_ASKED else Plan(service.plan).label,
        carer="" if service.carer == Carer.NOT_ASKED else Carer(service.carer).label,
        who_decides=paragraphs(service.who_decides),
        prices=prices,
        fees=tuple(said for said in paragraphs(service.fees) if not (prices and said.lower().rstrip(".") == "free")),
        times=_times(times, today),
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
        places=tuple(_place(at, service.checked_on, today, points) for at in places),
        ways=_ways(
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
        registrations=_registrations(service),
        charity_numbers=_charity_numbers(service),
        provenance=_provenance(service),
    )


@once_an_answer
def _points_of_access() -> list[Term]:
    return list(Term.objects.of("access"))


def is_about_danger(service: Service) -> bool:
    """Whether it is help for somebody in danger, which nobody else should see that they looked for: as an editor says, else by
    what it is called."""
    if service.is_about_danger is not None:
        return service.is_about_danger
    return crisis_detection.is_about((service.name, service.alternate_name, *service.also_called))


def every_way(service: Service) -> tuple[Way, ...]:
    """Every way to reach a listing (fetched `with_parts`), its own first and then those of its places."""
    parts: tuple[Service | ServiceAtLocation, ...] = (service, *service.places.all())
    return _ways(
        (each for part in parts for each in part.contacts.all()),
        (each for part in parts for each in part.phones.all()),
        service.email,
    )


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


def paragraphs(text: str) -> tuple[str, ...]:
    """The paragraphs of a plain text; a single new line also begins one, as in lists people type."""
    return tuple(filter(None, (part.strip() for part in re.split(r"[\r\n]+", text or ""))))


def _folded(text: str) -> str:
    """`text` as it is compared with another: without case, white space and its last full stop."""
    return " ".join(text.split()).casefold().rstrip(". ")


def _said_once(*texts: str) -> tuple[str, ...]:
    """`texts` without those that say nothing or that another of them says already."""
    said: list[str] = []
    for text in texts:
        if _folded(text) and not any(_folded(text) in _folded(other) for other in said):
            said = [*(other for other in said if _folded(other) not in _folded(text)), text.strip()]
    return tuple(said)


def _other_names(service: Service) -> tuple[str, ...]:
    """What families call it besides the names in the heading, each once."""
    names = {_folded(name): name for name in reversed(service.also_called) if _folded(name)}
    headings = {_folded(service.name), _folded(service.alternate_name)}
    return tuple(name for folded, name in reversed(names.items()) if folded not in headings)


def _about_organisation(service: Service) -> tuple[str, ...]:
    """What its organisation says of itself; nothing where that is only a name or the listing's own words."""
    if service.organization is None:
        return ()
    known = {_folded(text) for text in (service.organization.name, service.name, service.description)}
    said = service.organization.description
    return () if _folded(said) in known else paragraphs(said)


def _ticked(field: str, codes: list[str]) -> str:
    """The words of `codes` as one line: `Ask yourself, through school, through a GP`."""
    names: list[str] = Service._meta.get_field(field).names(codes)  # type: ignore[union-attr]  # ours: models.lists.Ticks
    return ", ".join(name if position == 0 else name[0].lower() + name[1:] for position, name in enumerate(names))


def _times(timetable: Iterable[tuple[Schedule, str]], today: date) -> tuple[Time, ...]:
    """Those that are neither over nor called off, each said once, with all the places where it holds."""
    places: dict[Time, dict[str, None]] = {}
    for each, place in timetable:
        if is_to_come(each, today):
            places.setdefault(_time(each), {})[place] = None
    return tuple(replace(each, places=tuple(filter(None, named))) for each, named in places.items())


def _time(schedule: Schedule) -> Time:
    return Time(
        pattern=pattern(schedule),
        day=one_off_day(schedule),
        last_day=schedule.valid_to if schedule.valid_to != schedule.valid_from else None,
        opens=schedule.opens_at,
        closes=schedule.closes_at,
        season=season(schedule),
        words=_said_once(schedule.description, schedule.notes),
        timetable=schedule.schedule_link,
    )


def _sessions(
    timetable: Iterable[tuple[Schedule, str]], now: datetime, calendar: SchoolCalendar
) -> tuple[Session, ...]:
    """The dates to come in order, everywhere."""
    sessions = {
        Session(
            found.starts,
            found.ends,
            place,
            is_public_holiday=calendar.is_public_holiday(found.starts.date()),
            doubt="" if calendar.is_certain(each.season, found.starts.date()) else SCHOOL_DATES,
        )
        for each, place in timetable
        for found in occurrences_of(each, on=now.date(), calendar=calendar)
        if _is_not_over(found, now)
    }
    return tuple(sorted(sessions, key=lambda session: (session.starts, session.place)))


def _is_not_over(found: Occurrence, now: datetime) -> bool:
    return (found.ends or found.starts) >= now


def _prices(options: Iterable[CostOption], today: date) -> tuple[Price, ...]:
    """Those of today; where all begin later, these."""
    to_come = [option for option in options if option.valid_to is None or option.valid_to >= today]
    begun = [option for option in to_come if option.valid_from is None or option.valid_from <= today]
    return tuple(
        Price(
            whose=whose(str(option.get_payer_display()) if option.payer else "", option.option),
            amount=option.amount,
            per=option.amount_description,
        )
        for option in begun or to_come
    )


def _ways(contacts: Iterable[Contact], phones: Iterable[Phone], email: str = "") -> tuple[Way, ...]:
    """Every way once: the numbers first, since most people ring."""
    ways = [Way(each.description, each.number, each.is_text, each.extension) for each in phones]
    ways += [
        Way(", ".join(filter(None, (each.name, each.title))), each.phone, email=each.email)
        for each in contacts
        if each.phone or each.email or each.name
    ]
    if email and email not in {way.email for way in ways}:
        ways.append(Way(email=email))
    seen: set[tuple[str, str]] = set()
    return tuple(way for way in ways if not (way.phone and not way.email and _seen(way, seen)))


def _seen(way: Way, seen: set[tuple[str, str]]) -> bool:
    """Whether all its numbers were among those `seen`; they are from now on."""
    inside = way.extension or extension(way.phone)
    numbers = {(number, inside) for number in subscribers(way.phone)}
    already = numbers <= seen
    seen |= numbers
    return already


def confirmed(service: Service) -> Confirmed | None:
    """Who last said that a listing as a whole is right."""
    return _confirmed(service.checked_on, service.checked_by, service.checked_role)


def _confirmed(on: date | None, by: str, role: str) -> Confirmed | None:
    """A role that only repeats whose word it is says nothing more."""
    if on is None:
        return None
    return Confirmed(on, by, "" if _folded(role).removeprefix("the ") in CheckedBy.values else role)


def _confirmed_here(at: ServiceAtLocation, whole: date | None) -> Confirmed | None:
    last: Confirmation | None = next(iter(at.confirmations.all()), None) if at.pk else None
    if last is None or (whole and last.on <= whole):
        return None
    return _confirmed(last.on, last.by, last.role)


def _place(at: ServiceAtLocation, whole: date | None, today: date, points: Iterable[Term]) -> Place:
    location = at.location
    facts = [fact for fact in location.accessibility.all() if fact.point or fact.description]
    known = [fact for fact in facts if fact.is_known or not fact.point]
    answered = {fact.point for fact in known}
    access = tuple(_access(fact) for fact in known)
    words = {each.confirmed for each in access}
    return Place(
        name=location.public_name,
        address=location.public_address,
        area=location.label,
        is_masked=location.mask_exact_address,
        finding_it=location.public_description,
        about=at.description,
        point=location.public_point,
        times=_times(((each, "") for each in at.schedules.all()), today),
        prices=_prices(at.cost_options.all(), today),
        ways=_ways(at.contacts.all(), at.phones.all()),
        access=access,
        asked=words.pop() if len(words) == 1 else None,
        not_asked=tuple(point.public_name for point in points if point not in answered),
        confirmed=_confirmed_here(at, whole),
    )


def _access(fact: AccessFact) -> Access:
    """A fact that is none of our points has words only."""
    return Access(
        point=fact.point.public_name if fact.point else "Also said",
        answer=fact.get_answer_display() if fact.point else "",
        words=" ".join(filter(None, (fact.description, fact.details))),
        url=fact.url,
        confirmed=_asked(fact),
    )


def _asked(fact: AccessFact) -> Confirmed | None:
    """When it was last asked; with whose word it is, where a person confirmed it that day."""
    if fact.checked_on is None:
        return None
    known = fact.confirmations.all() if fact.pk else ()
    said = next((each for each in known if each.on == fact.checked_on), None)
    return _confirmed(fact.checked_on, said.by if said else "", said.role if said else "")


def _registrations(service: Service) -> tuple[Registration, ...]:
    found = []
    for each in service.organization.identifiers.all() if service.organization else ():
        said = f"{each.identifier_scheme} {each.identifier_type}".lower()
        for word, (register, address) in _REGISTERS.items():
            if word in said:
                parameter = "q" if word == "ofsted" else "query"
                found.append(Registration(register, each.identifier, address + urlencode({parameter: each.identifier})))
    return tuple(dict.fromkeys(found))


def _charity_numbers(service: Service) -> tuple[str, ...]:
    identifiers = service.organization.identifiers.all() if service.organization else ()
    numbers = (
        each.identifier
        for each in identifiers
        if _CHARITIES.search(f"{each.identifier_scheme} {each.identifier_type}".lower())
    )
    return tuple(dict.fromkeys(numbers))


def _provenance(service: Service) -> tuple[Provenance, ...]:
    """Every source that lists it, by the name the public is told, with its address and licence where it has them."""
    names = tuple(dict.fromkeys(record.source for record in service.sources.all()))
    known = _sources(names) if names else {}
    return tuple(_told(known[name]) if name in known else Provenance(name) for name in names)


@once_an_answer
def _sources(names: tuple[str, ...]) -> dict[str, Source]:
    return {source.name: source for source in Source.objects.filter(name__in=names)}


def _told(source: Source) -> Provenance:
    return Provenance(str(source), source.url, source.licence, source.licence_url)
