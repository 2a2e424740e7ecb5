"""Build the card of a listing or a page, from the text that `build_card()` gives or that the search index stores."""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from datetime import date, datetime, time
from uuid import UUID

from django.utils import timezone

from localoffer.cards.card import ListingCard, Tag, build_attendance_tags, drop_blanks, set_badges
from localoffer.cards.hours import CHECK_HOURS, describe_opening
from localoffer.listings.cards import FLAGGED_WARNING, FULL, LAST_DAY, read_access
from localoffer.listings.facets import SESSION_KINDS
from localoffer.listings.freshness import Freshness, load_rules
from localoffer.listings.pictures import Picture
from localoffer.listings.presenters.badges import Badge, build_access_badges, build_outing_badges
from localoffer.listings.related import INFORMATION_KINDS
from localoffer.models import Kind, Schedule, Service
from localoffer.models.services.choices import PLACE_TO_GO
from localoffer.schedules.chosen_day import add_key_to_url
from localoffer.schedules.school_calendar import school_calendar
from localoffer.schedules.session_keys import SessionKey
from search import registry
from search.query import Hit
from signpost import settable_clock
from signpost.dates import format_time, format_weekday_day_month
from signpost.phones.recogniser import to_dial_string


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
    def from_hit(cls, hit: Hit, type_name: str, freshness: Freshness = Freshness.FRESH) -> "Subject":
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
        return _save_for_day(card, day) if day else card
    if session_key:
        card = _save_session(card, session_key)
    # A start at midnight is no time to arrive: the activity is on all day.
    if subject.kind in SESSION_KINDS and next_start and timezone.localtime(next_start).time() != time.min:
        return _lead_with_next(card, timezone.localtime(next_start))
    if subject.has_sessions or subject.kind == "decision":
        return card._replace(lead=subject.get("when"))
    return card._replace(lead=subject.get("waiting"))


def present_related(hit: Hit) -> ListingCard:
    """Return the card for a listing that another page suggests. Its own page has the rest."""
    card = present_listing(Subject.from_hit(hit, _get_type_name(hit)))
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


def _save_for_day(card: ListingCard, day: date) -> ListingCard:
    """Make the My list button save the day with the place, here and on the place's own page."""
    key = SessionKey.for_visit(UUID(card.list_id), day)
    if not key.can_be_saved(settable_clock.today()):
        return card
    name = f"{card.title} on {format_weekday_day_month(day)}"
    return card._replace(href=add_key_to_url(card.href, key), list_id=str(key), list_name=name)


def _save_session(card: ListingCard, key: SessionKey) -> ListingCard:
    name = f"{card.title} on {format_weekday_day_month(key.starts)} at {format_time(key.starts)}"
    return card._replace(href=add_key_to_url(card.href, key), list_id=str(key), list_name=name)


def _lead_with_contact(card: ListingCard) -> ListingCard:
    is_call = card.contact.startswith("Call ")
    phone = to_dial_string(card.contact.removeprefix("Call ")) if is_call else ""
    return card._replace(lead=card.contact, lead_phone=phone, contact="")


def _lead_with_next(card: ListingCard, starts: datetime) -> ListingCard:
    card = card._replace(lead=f"Next: {format_weekday_day_month(starts)}, {format_time(starts)}")
    if school_calendar().is_public_holiday(starts.date()):
        return card._replace(lead_note="(public holiday: call to check)")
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
