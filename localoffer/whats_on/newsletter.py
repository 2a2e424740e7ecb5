"""Build the list of a whole period's sessions that staff paste into an email."""

from collections import defaultdict
from collections.abc import Sequence
from dataclasses import dataclass

from django.conf import settings

from localoffer.cards.sessions import present_session
from localoffer.listings.sessions import ListingSession, present_slots
from localoffer.schedules.occurrences import SchoolCalendar
from localoffer.schedules.slots import Slot
from localoffer.whats_on.printout import join_sentences
from signpost.dates import format_weekday_day_month


@dataclass(frozen=True, slots=True)
class NewsletterItem:
    title: str
    url: str
    facts: str
    is_cancelled: bool


def build_newsletter(slots: Sequence[Slot], calendar: SchoolCalendar) -> dict[str, list[NewsletterItem]]:
    """Return the sessions under a heading for each day. Distances are left out, because readers live anywhere."""
    days = defaultdict(list)
    for session in present_slots(slots, calendar, with_access=False):
        heading = format_weekday_day_month(session.starts)
        if session.is_public_holiday:
            heading += " (public holiday: call before you go)"
        days[heading].append(_present_item(session))
    return dict(days)


def _present_item(session: ListingSession) -> NewsletterItem:
    card = present_session(session)
    facts = [card.lead, card.where]
    if not session.is_cancelled:
        facts.append(session.cost or "Check the price")
        facts += [*card.facts, *card.details, *(tag.text for tag in card.tags), *card.warnings]
        facts += [f"Check before you go: {badge.name}" for badge in session.unknown]
    return NewsletterItem(card.title, settings.SITE_URL + card.href, join_sentences(facts), session.is_cancelled)
