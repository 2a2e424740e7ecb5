"""A listing or a guide as search knows it. The only module that gives search its documents."""

from collections.abc import Callable, Collection, Iterable, Iterator, Mapping
from datetime import date, datetime
from functools import cache
from itertools import groupby
from uuid import UUID

from wagtail.models import PageQuerySet

from localoffer.lib.formatting import ages
from localoffer.listings.cards import DISTANCE_UNKNOWN, build_card, build_venue_card, summarise
from localoffer.listings.facets import get_facet_codes, get_schedules
from localoffer.match_keys import get_match_keys
from localoffer.models import (
    Delivery,
    Diagnosis,
    GuideKind,
    GuidePage,
    Kind,
    Referral,
    Schedule,
    Service,
    ServiceAtLocation,
    Term,
)
from localoffer.models.services import NO_DIAGNOSIS, ServiceQuerySet
from localoffer.privacy.masking import masked
from localoffer.schedules.occurrences import SchoolCalendar, occurrences
from localoffer.schedules.school_calendar import school_breaks, school_calendar
from search import registry
from search.documents import HORIZON_DAYS, DocumentPlace, Point, SearchDocument
from search.lib import dates
from search.lib.request_cache import once_an_answer
from search.parser.listing_text import told
from search.parser.vocabulary import NAMED
from search.semantic import listing_kind

SERVICE, GUIDE = "service", "guide"
NamedTerms = Mapping[str, tuple[registry.Term, ...]]
CHUNK = 200
MOST_OCCURRENCES = 200

# What the terms of a facet are called, where they are no vocabulary of the database.
FIXED: dict[str, tuple[tuple[str, str], ...]] = {
    "kind": (
        *((str(code), str(label)) for code, label in Kind.choices),
        *((str(code), str(label)) for code, label in GuideKind.choices),
        ("decision", "Council decision"),
    ),
    "day": tuple((day.lower(), day) for day in ("Monday", "Tuesday", "Wednesday", "Thursday", "Friday", "Saturday", "Sunday")),
    "time": (("morning", "Morning"), ("afternoon", "Afternoon"), ("evening", "Evening, from 5pm")),
    "season": (("term_time", "Term time"), ("school_holidays", "School holidays")),
    "cost": (("free", "Free"), ("under_5", "Under £5"), ("under_10", "Under £10"), ("carer_free", "A carer comes free")),
    "referral": tuple((str(code), str(label)) for code, label in Referral.choices),
    "diagnosis": tuple((str(code), str(label)) for code, label in Diagnosis.choices if code != Diagnosis.NOT_ASKED),
    "delivery": tuple((str(code), str(label)) for code, label in Delivery.choices),
}  # fmt: skip
HELD = ("need", "topic", "access", "language")


def register() -> None:
    """Tell search of our vocabularies and of where its documents come from."""
    for facet in FIXED:
        registry.register_vocabulary(facet, _fixed(facet))
    for facet in HELD:
        registry.register_vocabulary(facet, _held(facet))
    registry.register_school_breaks(school_breaks)
    registry.register_source(
        registry.DocumentSource(SERVICE, service_documents, service_document, service_documents_of)
    )
    registry.register_source(registry.DocumentSource(GUIDE, guide_documents, guide_document, guide_documents_of))


@cache
def _fixed_terms(facet: str) -> tuple[registry.Term, ...]:
    return tuple(registry.Term(code, name) for code, name in FIXED[facet])


def _fixed(facet: str) -> Callable[[], Iterable[registry.Term]]:
    return lambda: _fixed_terms(facet)


def _held(facet: str) -> Callable[[], Iterable[registry.Term]]:
    return lambda: _terms_of_an_answer()[facet]


@once_an_answer
def _terms_of_an_answer() -> dict[str, list[registry.Term]]:
    """Those that questions are read with. Documents are always made with the newest: they may have been noted since."""
    return _held_terms()


def _held_terms() -> dict[str, list[registry.Term]]:
    """The terms of all vocabularies that are held, each in its order."""
    terms: dict[str, list[Term]] = {facet: [] for facet in HELD}
    for term in Term.everything.filter(vocabulary__code__in=HELD).select_related("vocabulary", "parent", "merged_into"):
        terms[term.vocabulary.code].append(term)
    return {facet: _as_search_knows(its) for facet, its in terms.items()}


def _as_search_knows(terms: list[Term]) -> list[registry.Term]:
    formerly: dict[int, tuple[str, ...]] = {}
    for term in terms:
        if term.merged_into_id is not None:
            now = term.current.pk
            formerly[now] = (*formerly.get(now, ()), term.code)
    return [
        registry.Term(
            term.code,
            term.public_name,
            term.parent.code if term.parent else "",
            tuple(dict.fromkeys([*([term.name] if term.plain_name else []), *term.aliases])),
            formerly.get(term.pk, ()),
        )
        for term in terms
        if term.merged_into_id is None
    ]


# Listings


def service_documents() -> Iterator[SearchDocument]:
    """Every listing the public may find."""
    calendar, terms = school_calendar(), _named_terms()
    for service in _to_be_found().order_by("pk").iterator(chunk_size=CHUNK):
        yield document_of(service, calendar, terms)


def service_documents_of(ids: Collection[str]) -> Iterator[SearchDocument]:
    """Those of `ids` that are still to be found."""
    calendar, terms = school_calendar(), _named_terms()
    for service in _to_be_found().filter(pk__in=[key for key in map(_uuid, ids) if key]):
        yield document_of(service, calendar, terms)


def _to_be_found() -> ServiceQuerySet:
    return Service.objects.published().not_over(dates.today()).with_parts()


def service_document(document_id: str) -> SearchDocument | None:
    return next(iter(service_documents_of([document_id])), None)


def _uuid(text: str) -> UUID | None:
    try:
        return UUID(text)
    except ValueError:
        return None


def document_of(service: Service, calendar: SchoolCalendar, terms: NamedTerms) -> SearchDocument:
    """`service` (fetched `with_parts`) as search keeps it. Of a masked place it holds the district alone."""
    service, today = masked(service), dates.today()
    known = get_facet_codes(service, on=today, calendar=calendar)
    places = tuple(_places(service, today, calendar))
    sessions = _sessions(service, get_schedules(service), today, calendar)
    return SearchDocument(
        id=str(service.id),
        kind=service.kind,
        url=service.get_absolute_url(),
        title=service.name,
        summary=summarise(service.description),
        other_names=_joined([service.alternate_name, *service.also_called]),
        terms=_joined(_terms(service)),
        body=_joined(_body(service)),
        codes=known,
        # That no diagnosis is needed does not say which needs it is for.
        told=_told(service, terms, but={facet for facet, its in known.items() if its != {NO_DIAGNOSIS}}),
        places=places,
        reach=service.reach,
        minimum_age=service.minimum_age,
        maximum_age=service.widest_age,
        occurrences=tuple(sessions),
        ends={start: end for start, end in sessions.items() if end},
        confirmed_on=service.checked_on,
        closed=service.is_closed,
        card={**build_card(service, on=today), **({} if places or service.reaches_anywhere else {"far": DISTANCE_UNKNOWN})},
        signs=get_match_keys(service),
    )


def _told(service: Service, terms: NamedTerms, *, but: Collection[str]) -> Mapping[str, frozenset[str]]:
    """What its own words tell of it, `but` of those facets that somebody set. To be a service is no kind that was set."""
    said = told(_joined((service.name, service.description, service.eligibility_description, service.fees)), terms)
    known = {facet: its for facet, its in said.items() if facet not in but}
    if service.kind != Kind.SERVICE:
        return known
    return known | {
        "kind": listing_kind.told(_joined((service.name, *service.also_called, summarise(service.description))))
    }


def _named_terms() -> NamedTerms:
    """The terms whose names are looked for in what a listing says of itself."""
    held = _held_terms()
    return {facet: tuple(held[facet]) for facet in NAMED}


def _joined(texts: Iterable[str]) -> str:
    return "\n".join(text for text in texts if text)


def _terms(service: Service) -> Iterator[str]:
    for link in service.terms.all():
        yield from _names(link.term)
    yield service.get_kind_display()
    if service.organization:
        yield service.organization.name
    if service.short_break:
        yield "Short break"


def _names(term: Term) -> Iterable[str]:
    """What officials and what families call it."""
    return dict.fromkeys((term.name, term.public_name))


def _body(service: Service) -> Iterator[str]:
    yield from (
        service.description,
        service.eligibility_description,
        service.who_decides,
        service.application_process,
        service.fees,
        service.alert,
        service.wait_time,
        service.waiting_meanwhile,
        service.admission_places,
        service.admission_process,
        service.interpretation_services,
        service.accreditations,
    )
    for place in service.places.all():
        location = place.location
        yield from (location.public_name, *location.public_address, location.public_description, place.description)
        for fact in location.accessibility.all():
            if fact.answer in ("yes", "partly"):
                yield from _names(fact.point) if fact.point else ()
                yield from (fact.description, fact.details)
    for schedule in get_schedules(service):
        yield schedule.description
    for answer in service.answers.all():
        yield answer.answer
    for language in service.languages.all():
        yield language.name
    for area in service.service_areas.all():
        yield area.name
    for term in service.unmapped_terms:
        yield term.get("name", "")


def _places(service: Service, today: date, calendar: SchoolCalendar) -> Iterator[DocumentPlace]:
    """Where one can go, each with its own times where there are several. A place without a point is placed
    by its postcode, if we know it."""
    held: dict[tuple[Point, str], list[ServiceAtLocation]] = {}
    for place in service.places.all():
        point = place.location.measured_to()
        if point is not None:
            held.setdefault((point, place.location.label), []).append(place)
    several = len(service.places.all()) > 1
    for (point, label), places in held.items():
        if several:
            starts = tuple(_sessions(service, get_schedules(service, places), today, calendar))
            yield DocumentPlace(point, label, starts, build_venue_card(service, places, on=today))
        else:
            yield DocumentPlace(point, label)


def _sessions(
    service: Service, timetable: Collection[Schedule], today: date, calendar: SchoolCalendar
) -> dict[datetime, datetime | None]:
    """The starts to come of a timetable, in order, each with its end; none while it is closed or said to have ended."""
    if service.is_closed or service.has_ended:
        return {}
    coming = occurrences(timetable, on=today, calendar=calendar, days=HORIZON_DAYS)
    sessions = {each.starts: each.ends for each in coming[:MOST_OCCURRENCES]}
    # What is on many times a day is known of each later day as one session, from the first to the last.
    for _, of_a_day in groupby(coming[MOST_OCCURRENCES:], key=lambda each: each.starts.date()):
        its = list(of_a_day)
        sessions[its[0].starts] = its[-1].ends
    return sessions


# Guides


def guide_documents() -> Iterator[SearchDocument]:
    """Every guide the public may read."""
    for guide in _guides().iterator(chunk_size=CHUNK):
        yield document_of_guide(guide)


def guide_documents_of(slugs: Collection[str]) -> Iterator[SearchDocument]:
    for guide in _guides().filter(slug__in=list(slugs)):
        yield document_of_guide(guide)


def guide_document(slug: str) -> SearchDocument | None:
    return next(iter(guide_documents_of([slug])), None)


def _guides() -> PageQuerySet:
    return (
        GuidePage.objects.live()
        .public()
        .prefetch_related("terms__term__vocabulary", "terms__term__parent__parent")
        .order_by("pk")
    )


def document_of_guide(guide: GuidePage) -> SearchDocument:
    """`guide` as search keeps it; it has no place and reaches everyone."""
    found: dict[str, set[str]] = {"kind": {guide.kind}}
    for link in guide.terms.all():
        found.setdefault(link.term.vocabulary.code, set()).update(link.term.codes)
    words = {"ages": ages(guide.min_age, guide.max_age), "organisation": guide.looked_after_by}
    return SearchDocument(
        id=guide.slug,
        kind=guide.kind,
        url=guide.address,
        title=guide.title,
        summary=guide.summary,
        other_names=_joined(guide.also_called),
        terms=_joined(name for link in guide.terms.all() for name in _names(link.term)),
        body=_joined((guide.summary, guide.plain_text)),
        codes={facet: frozenset(values) for facet, values in found.items()},
        reach="city",
        minimum_age=guide.min_age,
        maximum_age=guide.max_age,
        confirmed_on=guide.reviewed_on,
        card={name: text for name, text in words.items() if text},
    )
