"""The screen from which staff copy a whole period's sessions into an email."""

from collections import defaultdict
from collections.abc import Sequence
from dataclasses import dataclass
from typing import Any

from django.conf import settings
from django.views.generic import TemplateView

from localoffer.cards.sessions import present_session
from localoffer.listings.sessions import ListingSession, present_slots
from localoffer.schedules.descriptions import describe_missing_terms
from localoffer.schedules.occurrences import SchoolCalendar
from localoffer.schedules.school_calendar import school_breaks, school_calendar
from localoffer.schedules.slots import Slot
from localoffer.search.query_string import without_postcodes
from localoffer.ui.views import BaseAdminView
from localoffer.whats_on.filters import Selection, parse_selection
from localoffer.whats_on.presenters import describe_span, list_chips
from localoffer.whats_on.printout import join_sentences
from localoffer.whats_on.selectors import find_shown_slots
from signpost import settable_clock
from signpost.dates import format_weekday_day_month

TITLE = "What's on for email"


class CopyForEmailView(BaseAdminView, TemplateView):
    """Takes the public page's parameters. It shows only public details, so any member of staff may open it."""

    template_name = "localoffer/admin/whats_on/copy_for_email.html"
    page_title = TITLE
    header_icon = "calendar"

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        parsed = parse_selection(self.request.GET, today=settable_clock.today(), breaks=school_breaks())
        span = parsed.span
        calendar = school_calendar()
        slots = find_shown_slots(parsed, settable_clock.now(), calendar)
        missing_terms = describe_missing_terms(calendar.find_unknown_day(span.first, span.last))
        warnings = [parsed.date_notice, missing_terms, *(problem.text for problem in parsed.problems)]
        context: dict[str, Any] = super().get_context_data(**kwargs)
        return context | {
            "heading": describe_span(span),
            "filters": [without_postcodes(chip.text) for chip in list_chips(parsed)],
            "days": _build_newsletter(slots, calendar),
            "warnings": list(filter(None, warnings)),
            "list_href": parsed.selection.href,
            "shared_url": settings.SITE_URL + Selection(parsed.selection.shared.parameters).href,
        }


@dataclass(frozen=True, slots=True)
class NewsletterItem:
    title: str
    url: str
    facts: str
    is_cancelled: bool


def _build_newsletter(slots: Sequence[Slot], calendar: SchoolCalendar) -> dict[str, list[NewsletterItem]]:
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
