"""Build the card of a listing or a page, from the fields that `build_card_text()` gives or the search index stores."""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date, datetime, time
from uuid import UUID

from django.conf import settings
from django.utils import timezone

from localoffer.cards.card import (
    PUBLIC_HOLIDAY,
    ListingCard,
    Tag,
    build_attendance_tags,
    drop_blanks,
    name_date,
    set_badges,
)
from localoffer.cards.hours import CHECK_HOURS, describe_opening
from localoffer.cards.text import FULL, read_access
from localoffer.listings.cards import FLAGGED_WARNING, LAST_DAY
from localoffer.listings.facets import SESSION_KINDS
from localoffer.listings.freshness import Freshness, load_rules
from localoffer.listings.pictures import Picture
from localoffer.listings.presenters.badges import Badge, build_access_badges, build_outing_badges
from localoffer.listings.related import INFORMATION_KINDS
from localoffer.models import GuidePage, Kind, Schedule, Service
from localoffer.models.services.choices import PLACE_TO_GO
from localoffer.schedules.school_calendar import school_calendar
from localoffer.schedules.session_keys import SessionKey, add_key_to_url
from search import registry
from search.query import Hit
from signpost import settable_clock
from signpost.dates import format_time, format_weekday_day_month
from signpost.phones.recogniser import to_dial_string

_DETAILED_FIELDS = frozenset({"where", "contact", "not_on", "doubt", "diagnosis", "plan", "referral"})


@dataclass(frozen=True, slots=True)
class Subject:
    """The thing that a card is about. `fields` is its card text, at one venue if it has several."""

    id: str
    title: str
    href: str
    kind: str
    type_name: str
    fields: Mapping[str, str]
    is_closed: bool = False
    freshness: Freshness = Freshness.FRESH

    @classmethod
    def from_service(cls, service: Service, fields: Mapping[str, str]) -> "Subject":
        """The listing must be masked."""
        return cls(
            str(service.pk),
            service.name,
            service.get_absolute_url(),
            service.kind,
            service.type_name,
            fields,
            service.is_closed,
            load_rules().freshness(service, today=settable_clock.today()),
        )

    @classmethod
    def from_hit(cls, hit: Hit, freshness: Freshness = Freshness.FRESH) -> "Subject":
        type_name = _get_type_name(hit)
        fields = {"opening": hit.summary, "where": hit.place, **hit.card}
        if hit.kind in INFORMATION_KINDS:
            return cls(hit.card.get("list_id", ""), hit.title, hit.url, hit.kind, type_name, fields)
        return cls(hit.id, hit.title, hit.url, hit.kind, type_name, fields, hit.closed, freshness)

    def get(self, name: str) -> str:
        return self.fields.get(name, "")

    @property
    def is_place(self) -> bool:
        return "is_place" in self.fields

    @property
    def has_sessions(self) -> bool:
        """Whether its times are dates to go to, as opposed to opening hours."""
        return "runs_sessions" in self.fields or (self.kind in SESSION_KINDS and not self.is_place)

    @property
    def leads_with_wait(self) -> bool:
        return not (self.is_place or self.has_sessions or self.kind == Kind.HELPLINE)

    @property
    def has_ended(self) -> bool:
        return self.get("when").startswith(LAST_DAY)


def present_listing(
    subject: Subject,
    *,
    distance: str = "",
    next_start: datetime | None = None,
    schedules: Sequence[Schedule] | None = None,
    day: date | None = None,
    session_key: SessionKey | None = None,
    asked_access: Collection[str] = (),
) -> ListingCard:
    """Return a listing's card.

    An activity leads with `next_start`, and a place with its hours from `schedules`, today or on `day`. Without them,
    the card gives the usual times, which stay true on a page that is saved. Its My list button saves `day` or
    `session_key`, if there is one.
    """
    card = ListingCard(
        title=subject.title,
        href=subject.href,
        picture=Picture(subject.get("photo"), subject.get("drawing")),
        type_name=subject.get("school_type") or subject.type_name,
        distance=distance,
        where=_describe_where(subject),
        summary=subject.get("opening"),
        details=drop_blanks(subject.get("specialism"), subject.get("right_to_request")),
        facts=_list_facts(subject),
        warnings=_list_warnings(subject),
        contact=subject.get("contact"),
        note=_describe_checks(subject),
        tags=_build_tags(subject),
        list_id=subject.id,
        list_name=subject.title,
        language=subject.fields.get("language"),
        direction=subject.fields.get("direction"),
    )
    card = set_badges(card, _build_badges(subject, asked_access))
    if subject.kind == Kind.HELPLINE:
        return _lead_with_contact(card)
    if subject.is_closed or subject.has_ended:
        return card
    if subject.is_place:
        card = card._replace(lead=_describe_hours(subject, schedules, day))
        visit = SessionKey.for_visit(UUID(subject.id), day) if day else None
        return _set_date(card, visit) if visit and visit.can_be_saved(settable_clock.today()) else card
    if session_key:
        card = _set_date(card, session_key)
    # A start at midnight is no time to arrive: the activity is on all day.
    if subject.kind in SESSION_KINDS and next_start and timezone.localtime(next_start).time() != time.min:
        return _lead_with_next(card, timezone.localtime(next_start))
    if subject.has_sessions or subject.kind == "decision":
        return card._replace(lead=subject.get("when"))
    return card._replace(lead=subject.get("waiting"))


def present_saved_listing(
    subject: Subject, *, next_start: datetime | None = None, schedules: Sequence[Schedule] | None = None
) -> ListingCard:
    """Return the card on My list, without what the details below it give in full.

    Leave out `schedules` for a copy that is read on another day, when "Open today" would be wrong.
    """
    fields = {name: text for name, text in subject.fields.items() if name not in _DETAILED_FIELDS}
    card = present_listing(replace(subject, fields=fields), next_start=next_start, schedules=schedules)
    return card._replace(lead="") if card.lead == subject.get("when") else card


def present_guide(guide: GuidePage) -> ListingCard:
    return ListingCard(
        title=guide.title,
        href=guide.address,
        type_name=guide.get_kind_display(),
        summary=guide.summary,
        contact=f"Read it at {settings.SITE_URL}{guide.address}",
        list_id=str(guide.list_id),
        list_name=guide.title,
        language=guide.locale.language_code,
        direction="auto",
    )


def present_related(hit: Hit) -> ListingCard:
    """Return the card for a listing that another page suggests. Its own page has the rest."""
    card = present_listing(Subject.from_hit(hit))
    return card._replace(summary="", details=(), badges=(), contact="", note="", list_id="")


def _get_type_name(hit: Hit) -> str:
    if "is_place" in hit.card:
        return PLACE_TO_GO
    names = {term.code: term.name for term in registry.vocabulary("kind")}
    return names.get(hit.kind, "")


def _describe_where(subject: Subject) -> str:
    if not subject.get("where"):
        return subject.get("remote")
    return f"{subject.get('where')} {subject.get('places')}".strip()


def _describe_hours(subject: Subject, schedules: Sequence[Schedule] | None, day: date | None) -> str:
    if schedules is None:
        dated = subject.get("when")
    else:
        dated = describe_opening(schedules, settable_clock.now(), school_calendar(), day)
    return dated or subject.get("written_hours") or CHECK_HOURS


def _set_date(card: ListingCard, key: SessionKey) -> ListingCard:
    """Make the My list button save this session or visit, here and on the listing's own page."""
    name = name_date(card.title, key.starts, with_time=not key.is_visit)
    return card._replace(href=add_key_to_url(card.href, key), list_id=str(key), list_name=name)


def _lead_with_contact(card: ListingCard) -> ListingCard:
    is_call = card.contact.startswith("Call ")
    phone = to_dial_string(card.contact.removeprefix("Call ")) if is_call else ""
    return card._replace(lead=card.contact, lead_phone=phone, contact="")


def _lead_with_next(card: ListingCard, starts: datetime) -> ListingCard:
    card = card._replace(lead=f"Next: {format_weekday_day_month(starts)}, {format_time(starts)}")
    if school_calendar().is_public_holiday(starts.date()):
        return card._replace(lead_note=PUBLIC_HOLIDAY)
    return card


def _list_facts(subject: Subject) -> tuple[str, ...]:
    cost = subject.get("cost")
    if subject.is_place and not cost:
        cost = "Check the price"
    spaces = "" if subject.get("must_wait") or subject.leads_with_wait else subject.get("waiting")
    conditions = map(subject.get, ("diagnosis", "plan", "referral"))
    return drop_blanks(cost, subject.get("ages"), spaces, *conditions, subject.get("outside"))


def _list_warnings(subject: Subject) -> tuple[str, ...]:
    warnings = [subject.get("alert")]
    if days := subject.get("not_on"):
        warnings.append(f"Not on: {days}." if subject.has_sessions else f"Closed: {days}.")
    if subject.has_ended:
        warnings.append(f"{subject.get('when')}.")
    if subject.get("doubt") or subject.freshness == Freshness.OVERDUE:
        warnings.append(f"{FLAGGED_WARNING}.")
    elif old_dates := subject.get("old_dates"):
        warnings.append(f"{old_dates}.")
    return drop_blanks(*warnings)


def _build_badges(subject: Subject, asked: Collection[str]) -> tuple[Badge, ...]:
    if subject.kind in INFORMATION_KINDS:
        return ()
    access = read_access(subject.fields)
    if subject.is_place or subject.has_sessions:
        return build_outing_badges(access, asked)
    if not asked:
        return ()
    return build_access_badges(access, asked, unasked=())


def _describe_checks(subject: Subject) -> str:
    is_from_register = "school_type" in subject.fields
    if subject.freshness == Freshness.NEVER and not is_from_register:
        return "We have not checked these details"
    return ""


def _build_tags(subject: Subject) -> tuple[Tag, ...]:
    if subject.is_closed:
        return (Tag("Temporarily closed", "red"),)
    if subject.leads_with_wait and subject.get("must_wait"):
        return ()
    wait = subject.get("waiting") if subject.get("must_wait") else ""
    return tuple(build_attendance_tags(subject.get("booking"), wait, is_full=subject.get("must_wait") == FULL))
