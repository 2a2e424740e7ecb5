"""Build the card of one session, for What's on, the home page and My list."""

from collections.abc import Collection, Iterable

from django.utils import timezone
from django.utils.text import capfirst

from localoffer.cards.card import (
    PUBLIC_HOLIDAY,
    ListingCard,
    Tag,
    build_attendance_tags,
    drop_blanks,
    name_date,
    set_badges,
)
from localoffer.cards.listings import Subject, present_saved_listing
from localoffer.listings.presenters.badges import build_outing_badges
from localoffer.listings.sessions import ListingSession
from localoffer.schedules.session_keys import SessionKey, add_key_to_url
from search.lib.formatting import miles
from signpost.dates import format_hours, format_weekday_day_month


def present_session(
    session: ListingSession, tags: Iterable[Tag] = (), asked_access: Collection[str] = ()
) -> ListingCard:
    """Return the card for a list that has a heading for each day. `tags` say how it suits the family."""
    starts = timezone.localtime(session.starts)
    closes_at = timezone.localtime(session.ends).time() if session.ends else None
    card = ListingCard(
        title=session.title,
        href=add_key_to_url(session.href, session.key) if session.key else session.href,
        picture=session.picture,
        distance=miles(session.miles),
        where=session.where,
        lead=capfirst(format_hours(starts.time(), closes_at)),
        list_name=name_date(session.title, starts),
    )
    if session.is_cancelled:
        return card._replace(is_cancelled=True, tags=(Tag("Cancelled", "red"),))

    must_wait = session.is_full or session.has_waiting_list
    wait = session.availability if must_wait else ""
    spaces = "" if must_wait else session.availability
    card = card._replace(
        summary=session.summary,
        details=drop_blanks(session.note),
        facts=drop_blanks(session.cost, session.ages, spaces),
        warnings=drop_blanks(session.requirements, _describe_doubt(session)),
        tags=tuple(build_attendance_tags(session.booking, wait, is_full=session.is_full)),
        list_id=str(session.key or ""),
    )
    access = build_outing_badges(session.venue_access, asked_access)
    badges = dict.fromkeys((*session.unknown, *access))
    return set_badges(card, list(badges), list(tags))


def present_dated_session(session: ListingSession) -> ListingCard:
    """Return the card for a list of sessions on different days."""
    card = present_session(session)
    day = format_weekday_day_month(timezone.localtime(session.starts))
    card = card._replace(lead=f"{day}, {card.lead.lower()}", badges=())
    if session.is_public_holiday:
        return card._replace(lead_note=PUBLIC_HOLIDAY)
    return card


def present_saved_session(
    session: ListingSession, key: SessionKey, *, change: str, listing: Subject | None
) -> ListingCard:
    """Return the card on My list, where `key` is the session or visit as it was chosen. `listing` is None if withdrawn."""
    if key.is_visit and listing and not session.is_cancelled:
        name = name_date(listing.title, key.starts, with_time=False)
        card = present_saved_listing(listing)._replace(lead=session.note, list_name=name)
    else:
        card = present_session(session, [Tag("Changed", "orange")] if change else [])

    warnings = [change, listing.get("alert") if listing else ""]
    if not session.is_cancelled:
        warnings.append(_describe_doubt(session))
        warnings.append("Public holiday: call before you go." if session.is_public_holiday else "")
    href = add_key_to_url(session.href, key) if session.href else ""
    return card._replace(href=href, warnings=drop_blanks(*warnings), list_id=str(key))


def _describe_doubt(session: ListingSession) -> str:
    return f"{session.doubt}." if session.doubt else ""
