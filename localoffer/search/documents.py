"""Build search documents for listings and guides. This is the Local Offer's only source of search documents."""

from collections.abc import Callable, Collection, Iterable, Iterator, Mapping
from datetime import date, datetime, timedelta
from functools import cache, partial
from itertools import groupby
from uuid import UUID

from wagtail.models import PageQuerySet

from localoffer.cards.text import DISTANCE_UNKNOWN, build_access_caveats, build_card_text, build_venue_text
from localoffer.lib.formatting import format_age_range
from localoffer.lib.sendiass import is_sendiass
from localoffer.listing_fields import FIELDS
from localoffer.listings.cards import summarise
from localoffer.listings.facets import get_access_by_venue, get_facet_codes, get_schedules, get_time_codes
from localoffer.listings.loading import load_in_batches
from localoffer.listings.presenters.contacts import get_contact_methods
from localoffer.match_keys import get_match_keys
from localoffer.models import (
    Answer,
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
from localoffer.models.services.availability import get_availability
from localoffer.models.services.choices import NO_DIAGNOSIS, PLACE_TO_GO
from localoffer.models.services.listing import ServiceQuerySet
from localoffer.privacy.masking import masked
from localoffer.schedules.holiday_schemes import is_holiday_only
from localoffer.schedules.occurrences import SchoolCalendar, last_day, occurrences
from localoffer.schedules.school_calendar import load_school_calendar, school_breaks
from localoffer.schedules.session_notes import get_full_description
from localoffer.search.schools import get_school_codes, get_school_types
from localoffer.search.sessions import add_sessions
from localoffer.search.untagged_advice import infer_subjects
from localoffer.taxonomy.all_needs import is_for_all_needs
from search import registry
from search.documents import (
    ALL_NEEDS,
    ENDING,
    HAS_WAIT,
    HORIZON_DAYS,
    MIXED_ACCESS,
    NO_SPACES,
    PLACE,
    SCHOOL,
    SEVERAL_VENUES,
    DocumentPlace,
    Point,
    SearchDocument,
)
from search.parser.listing_text import infer_codes
from search.parser.phone_numbers import find_phone_tokens
from search.parser.vocabulary import NAMED_FACETS
from search.pipeline.browsing import FOCUS_FACETS, Subject, get_described_need_codes, get_focus_codes
from search.semantic import listing_kind
from signpost import settable_clock
from signpost.caching.lookups import cache_until_changed

SERVICE = "service"
GUIDE = "guide"
NamedTerms = Mapping[str, tuple[registry.Term, ...]]
CHUNK_SIZE = 200
MAX_OCCURRENCES = 200

# Term names for the facets that have no vocabulary in the database.
FIXED_FACETS: dict[str, tuple[tuple[str, str], ...]] = {
    "kind": (
        *((str(code), str(label)) for code, label in Kind.choices),
        (PLACE, PLACE_TO_GO),
        *((str(code), str(label)) for code, label in GuideKind.choices),
        ("decision", "Council decision"),
        ("strategy", "Strategy or plan"),
        ("priority", "Plan priority"),
        ("board", "Board or committee"),
        ("consultation", "Consultation"),
        ("topic", "Topic"),
        ("page", "Information page"),
        ("translation", "Translated page"),
        ("file", "Document"),
        ("news", "News"),
        ("old_news", "Older news"),
    ),
    "day": tuple((day.lower(), day) for day in ("Monday", "Tuesday", "Wednesday", "Thursday", "Friday", "Saturday", "Sunday")),
    "time": (("morning", "Morning"), ("afternoon", "Afternoon"), ("evening", "Evening, from 5pm")),
    "season": (("term_time", "Term time"), ("school_holidays", "School holidays")),
    "cost": (("free", "Free"), ("under_5", "Under £5"), ("under_10", "Under £10"), ("carer_free", "A carer comes free")),
    "referral": tuple((str(code), str(label)) for code, label in Referral.choices),
    "diagnosis": tuple((str(code), str(label)) for code, label in Diagnosis.choices if code != Diagnosis.NOT_ASKED),
    "delivery": tuple((str(code), str(label)) for code, label in Delivery.choices),
}  # fmt: skip
STORED_FACETS = ("need", "topic", "access", "language")


def register() -> None:
    """Register the vocabularies, school holidays and document sources with the search app."""
    for facet in FIXED_FACETS:
        registry.register_vocabulary(facet, partial(_fixed_terms, facet))
    for facet in STORED_FACETS:
        registry.register_vocabulary(facet, _stored_loader(facet))
    registry.register_vocabulary(SCHOOL, get_school_types)
    registry.register_school_breaks(school_breaks)
    registry.register_source(
        registry.DocumentSource(SERVICE, service_documents, service_document, service_documents_of)
    )
    registry.register_source(registry.DocumentSource(GUIDE, guide_documents, guide_document, guide_documents_of))


@cache
def _fixed_terms(facet: str) -> tuple[registry.Term, ...]:
    return tuple(registry.Term(code, name) for code, name in FIXED_FACETS[facet])


def _stored_loader(facet: str) -> Callable[[], Iterable[registry.Term]]:
    return lambda: _cached_stored_terms()[facet]


@cache_until_changed
def _cached_stored_terms() -> dict[str, list[registry.Term]]:
    """Return the terms for query parsing and display.

    Indexing bypasses this cache, because a document may have been queued after this request first read the terms.
    """
    return _load_stored_terms()


def _load_stored_terms() -> dict[str, list[registry.Term]]:
    """Return the terms of each database vocabulary, in order."""
    terms: dict[str, list[Term]] = {facet: [] for facet in STORED_FACETS}
    for term in Term.everything.filter(vocabulary__code__in=STORED_FACETS).select_related(
        "vocabulary", "parent", "merged_into"
    ):
        terms[term.vocabulary.code].append(term)
    return {facet: _to_search_terms(facet_terms) for facet, facet_terms in terms.items()}


def _to_search_terms(terms: list[Term]) -> list[registry.Term]:
    formerly: dict[int, tuple[str, ...]] = {}
    for term in terms:
        if term.merged_into_id is not None:
            current_pk = term.current.pk
            formerly[current_pk] = (*formerly.get(current_pk, ()), term.code)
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
    """Yield a document for every public listing."""
    return _build_service_documents(Service.objects.order_by("pk"))


def service_documents_of(ids: Collection[str]) -> Iterator[SearchDocument]:
    """Yield documents for those of `ids` that are still public."""
    return _build_service_documents(Service.objects.filter(pk__in=[key for key in map(_uuid, ids) if key]))


def _build_service_documents(services: ServiceQuerySet) -> Iterator[SearchDocument]:
    keys = list(services.published().not_over(settable_clock.today()).values_list("pk", flat=True))
    if not keys:
        return
    calendar = load_school_calendar()
    terms = _named_terms()
    for service in load_in_batches(Service.objects.published(), keys):
        yield build_service_document(service, calendar, terms)


def service_document(document_id: str) -> SearchDocument | None:
    return next(iter(service_documents_of([document_id])), None)


def _uuid(text: str) -> UUID | None:
    try:
        return UUID(text)
    except ValueError:
        return None


def build_service_document(service: Service, calendar: SchoolCalendar, terms: NamedTerms) -> SearchDocument:
    """Build the search document for a listing fetched with `with_parts()`.

    For a confidential address, only the postcode district is indexed.
    """
    service = masked(service)
    today = settable_clock.today()
    facet_codes = get_facet_codes(service, on=today, calendar=calendar)
    places = tuple(_places(service, today, calendar))
    sessions = _sessions(service, get_schedules(service), today, calendar)
    summary = summarise(service.description)
    # "No diagnosis needed" alone does not identify any needs.
    tagged_facets = {facet for facet, values in facet_codes.items() if values != {NO_DIAGNOSIS}}
    inferred = _infer_codes(service, terms, exclude=tagged_facets)
    if service.is_place_to_go or _is_holiday_camp(service, calendar):
        inferred = {**inferred, "kind": frozenset({Kind.ACTIVITY.value})}
    hidden_codes = _focus(service, service.name, summary, (service.minimum_age, service.maximum_age))
    if inferred.get("need", frozenset()) - {NO_DIAGNOSIS}:
        hidden_codes["focus"] -= {ALL_NEEDS}  # Its text says whom it is for.
        hidden_codes["focus"] |= get_described_need_codes(inferred["need"])
    if hasattr(service, "school"):
        hidden_codes = get_school_codes(service, hidden_codes["focus"])
    hidden_codes["focus"] |= _get_availability_codes(service, today)
    if len(places) > 1:
        hidden_codes["venues"] = frozenset({SEVERAL_VENUES})
        if places[0].access is not None:
            hidden_codes["venues"] |= {MIXED_ACCESS}
    body = _join_lines(_body(service))
    is_located = any(place.point for place in places)
    document = SearchDocument(
        id=str(service.id),
        kind=service.kind,
        url=service.get_absolute_url(),
        title=service.name,
        summary=summary,
        other_names=_join_lines(_get_other_names(service)),
        terms=_join_lines(_terms(service)),
        body=_join_lines((body, *_get_phone_tokens(service, body))),
        codes=facet_codes | hidden_codes,
        told=inferred,
        places=places,
        reach=service.reach,
        minimum_age=service.minimum_age,
        maximum_age=service.widest_age,
        occurrences=tuple(sessions),
        ends={start: end for start, end in sessions.items() if end},
        confirmed_on=service.checked_on,
        closed=service.is_closed,
        card={
            **build_card_text(service, on=today),
            # Each of several venues has its own caveats.
            **({} if any(place.card for place in places) else build_access_caveats(service.places.all())),
            **({} if is_located or service.reaches_anywhere else {"far": DISTANCE_UNKNOWN}),
        },
        signs=get_match_keys(service),
        is_place_to_go=bool(service.is_place_to_go),
    )
    return add_sessions(document, service, today, calendar)


def _get_availability_codes(service: Service, today: date) -> set[str]:
    """Return the `focus` codes for the reasons that a family could not attend now."""
    codes = set()
    availability = get_availability(service, today)
    if availability.is_full:
        codes.add(NO_SPACES)
    if availability.has_waiting_list:
        codes.add(HAS_WAIT)
    if last_day(get_schedules(service), today + timedelta(days=1), is_event=service.kind == Kind.EVENT):
        codes.add(ENDING)
    return codes


def _is_holiday_camp(service: Service, calendar: SchoolCalendar) -> bool:
    """Return whether this is an event that repeats only in school holidays. Families call that a club."""
    if service.kind != Kind.EVENT:
        return False
    repeating = (schedule for schedule in get_schedules(service) if not schedule.is_one_off)
    return any(is_holiday_only(schedule, calendar) for schedule in repeating)


def _get_other_names(service: Service) -> list[str]:
    """Add "SENDIASS" to that service's names, because every page links to a search for the word."""
    names = [service.alternate_name, *service.also_called]
    has_word = any("sendiass" in name.lower() for name in (service.name, *names))
    if not has_word and (is_sendiass(service.name) or is_sendiass(service.alternate_name)):
        names.append("SENDIASS")
    return names


def _focus(
    item: Service | GuidePage, title: str, summary: str, ages: tuple[float | None, float | None]
) -> dict[str, frozenset[str]]:
    """Return the `focus` facet, which ranks searches that have no words."""
    subjects: dict[str, list[Subject]] = {}
    for term in (link.term for link in item.terms.all()):
        if term.vocabulary.code in FOCUS_FACETS:
            subjects.setdefault(term.vocabulary.code, []).append(Subject(term.codes, (*_names(term), *term.aliases)))
    codes = get_focus_codes(subjects, title=title, summary=summary, kind=item.kind, ages=ages)
    return {"focus": codes | {ALL_NEEDS} if is_for_all_needs(item, title) else codes}


def _infer_codes(service: Service, terms: NamedTerms, *, exclude: Collection[str]) -> Mapping[str, frozenset[str]]:
    """Infer facet codes from the listing's text, except for the facets in `exclude`, which an editor has set.

    The kind "service" is the default, so it counts as unset.
    """
    prices = _get_stated_prices(service)
    text = _join_lines((service.name, service.description, service.eligibility_description, *prices, service.fees))
    inferred = infer_codes(text, terms)
    result = {facet: values for facet, values in inferred.items() if facet not in exclude}
    if service.kind != Kind.SERVICE:
        return result
    names_and_summary = _join_lines((service.name, *service.also_called, summarise(service.description)))
    return result | {"kind": listing_kind.infer_kinds(names_and_summary)}


def _named_terms() -> NamedTerms:
    """Return the terms whose names are matched against a listing's text."""
    stored = _load_stored_terms()
    return {facet: tuple(stored[facet]) for facet in NAMED_FACETS}


def _join_lines(texts: Iterable[str]) -> str:
    return "\n".join(text for text in texts if text)


def _terms(service: Service) -> Iterator[str]:
    # A listing that ticks every need is about none of them.
    skipped = "need" if is_for_all_needs(service, service.name) else ""
    for link in service.terms.all():
        if link.term.vocabulary.code != skipped:
            yield from _names(link.term)
    yield service.get_kind_display()
    if service.organization:
        yield service.organization.name
    if service.short_break:
        yield "Short break"


def _names(term: Term) -> Iterable[str]:
    """Return the term's official and plain English names."""
    return dict.fromkeys((term.name, term.public_name))


def _get_stated_prices(service: Service) -> list[str]:
    return [price.text for price in service.cost_options.all() if price.stated_as]


def _body(service: Service) -> Iterator[str]:
    texts = (field.name for field in FIELDS if field.type in ("text", "long_text"))
    yield from (getattr(service, name) for name in texts if name not in ("name", "alternate_name"))
    yield from _get_stated_prices(service)
    for place in service.places.all():
        location = place.location
        yield from (location.public_name, *location.public_address, location.public_description, place.description)
        for fact in location.accessibility.all():
            if fact.answer in (Answer.YES, Answer.PARTLY):
                if fact.point and fact.answer == Answer.YES:
                    yield from _names(fact.point)
                yield from (fact.description, fact.details)
    for schedule in get_schedules(service):
        yield get_full_description(schedule)
    for answer in service.answers.all():
        yield answer.answer
    for language in service.languages.all():
        yield language.name
    for area in service.service_areas.all():
        yield area.name
    for term in service.unmapped_terms:
        yield term.get("name", "")


def _get_phone_tokens(service: Service, body: str) -> list[str]:
    """Return the numbers on the listing's public page. `service` must be masked."""
    phones = [method.phone for method in get_contact_methods(service)]
    return [token for text in (*phones, body) for token in find_phone_tokens(text)]


def _places(service: Service, today: date, calendar: SchoolCalendar) -> Iterator[DocumentPlace]:
    """Yield the listing's venues, each with its own times if there are several.

    A venue without coordinates is located by its postcode, if that is known. Otherwise it is left out, unless the
    venues differ in their accessibility.
    """
    access = {place: answers.yes for place, answers in get_access_by_venue(service, today).items()}
    is_mixed = len(set(access.values())) > 1
    by_point: dict[tuple[Point | None, str, frozenset[str] | None], list[ServiceAtLocation]] = {}
    for place in service.places.all():
        point = place.location.get_distance_point()
        if point is not None or is_mixed:
            own_access = access[place] if is_mixed else None
            by_point.setdefault((point, place.location.label, own_access), []).append(place)
    several = len(service.places.all()) > 1
    for (point, label, codes), places in by_point.items():
        if several:
            timetable = get_schedules(service, places)
            starts = tuple(_sessions(service, timetable, today, calendar))
            card = dict(build_venue_text(service, places, on=today))
            if is_mixed:
                card["venue"] = places[0].location.public_name or " in ".join(filter(None, ("one venue", label)))
            if point is None:
                card["far"] = DISTANCE_UNKNOWN
            yield DocumentPlace(
                point, label, starts, card, get_time_codes(timetable, on=today, calendar=calendar), codes
            )
        else:
            yield DocumentPlace(point, label)


def _sessions(
    service: Service, timetable: Collection[Schedule], today: date, calendar: SchoolCalendar
) -> dict[datetime, datetime | None]:
    """Return upcoming sessions as an ordered {start: end} dict. Empty if the listing is closed or has ended."""
    if service.is_closed or service.has_ended:
        return {}
    upcoming = occurrences(timetable, on=today, calendar=calendar, days=HORIZON_DAYS)
    sessions = {occurrence.starts: occurrence.ends for occurrence in upcoming[:MAX_OCCURRENCES]}
    # Beyond the limit, merge each day's sessions into one, from the first start to the last end.
    for _, group in groupby(upcoming[MAX_OCCURRENCES:], key=lambda occurrence: occurrence.starts.date()):
        day_sessions = list(group)
        sessions[day_sessions[0].starts] = day_sessions[-1].ends
    return sessions


# Guides


def guide_documents() -> Iterator[SearchDocument]:
    """Yield a document for every public guide."""
    for guide in _guides().iterator(chunk_size=CHUNK_SIZE):
        yield build_guide_document(guide)


def guide_documents_of(slugs: Collection[str]) -> Iterator[SearchDocument]:
    for guide in _guides().filter(slug__in=list(slugs)):
        yield build_guide_document(guide)


def guide_document(slug: str) -> SearchDocument | None:
    return next(iter(guide_documents_of([slug])), None)


def _guides() -> PageQuerySet:
    return (
        GuidePage.objects.in_english()
        .live()
        .public()
        .prefetch_related("terms__term__vocabulary", "terms__term__parent__parent")
        .order_by("pk")
    )


def build_guide_document(guide: GuidePage) -> SearchDocument:
    """Build a guide's search document. Guides have no venue and apply to the whole area."""
    facet_codes: dict[str, set[str]] = {"kind": {guide.kind}}
    for link in guide.terms.all():
        facet_codes.setdefault(link.term.vocabulary.code, set()).update(link.term.codes)
    card_fields = {"ages": format_age_range(guide.min_age, guide.max_age), "organisation": guide.looked_after_by}
    return SearchDocument(
        id=guide.slug,
        kind=guide.kind,
        url=guide.address,
        title=guide.title,
        summary=guide.summary,
        other_names=_join_lines(guide.also_called),
        terms=_join_lines(name for link in guide.terms.all() for name in _names(link.term)),
        body=_join_lines((guide.summary, guide.plain_text)),
        codes={facet: frozenset(values) for facet, values in facet_codes.items()}
        | _focus(guide, guide.title, guide.summary, (guide.min_age, guide.max_age)),
        told={} if guide.terms.all() else infer_subjects(guide.title, guide.summary),
        reach="city",
        minimum_age=guide.min_age,
        maximum_age=guide.max_age,
        confirmed_on=guide.reviewed_on,
        card={name: text for name, text in card_fields.items() if text} | {"list_id": str(guide.list_id)},
    )
