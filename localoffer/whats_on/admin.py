"""The screen from which staff copy a What's on list into an email."""

from typing import Any

from django.conf import settings
from django.views.generic import TemplateView

from localoffer.schedules.descriptions import describe_missing_terms
from localoffer.schedules.school_calendar import school_breaks, school_calendar
from localoffer.search.query_string import without_postcodes
from localoffer.ui.views import BaseAdminView
from localoffer.whats_on.filters import Selection, parse_selection
from localoffer.whats_on.newsletter import build_newsletter
from localoffer.whats_on.presenters import describe_span, list_chips
from localoffer.whats_on.selectors import find_shown_slots
from signpost import settable_clock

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
            "days": build_newsletter(slots, calendar),
            "warnings": list(filter(None, warnings)),
            "list_href": parsed.selection.href,
            "shared_url": settings.SITE_URL + Selection(parsed.selection.shared.parameters).href,
        }
