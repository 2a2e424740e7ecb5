"""Build the card of one session, for What's on, the home page and My list."""

from collections.abc import Collection, Iterable

from django.utils import timezone
from django.utils.text import capfirst

from localoffer.cards.card import ListingCard, Tag, build_attendance_tags, drop_blanks, set_badges
from localoffer.listings.presenters.badges import build_outing_badges
from localoffer.listings.sessions import ListingSession
from localoffer.schedules.chosen_day import add_key_to_url
from search.lib.formatting import miles
from signpost.dates import format_hours, format_time, format_weekday_day_month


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
        list_name=f"{session.title} on {format_weekday_day_month(starts)} at {format_time(starts)}",
    )
    if session.is_cancelled:
        return card._replace(is_cancelled=True, tags=(Tag("Cancelled", "red"),))

    must_wait = session.is_full or session.has_waiting_list
    wait = session.availability if must_wait else ""
    spaces = "" if must_wait else session.availability
    doubt = f"{session.doubt}." if session.doubt else ""
    card = card._replace(
        summary=session.summary,
        details=drop_blanks(session.note),
        facts=drop_blanks(session.cost, session.ages, spaces),
        warnings=drop_blanks(session.requirements, doubt),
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
        return card._replace(lead_note="(public holiday: call to check)")
    return card
