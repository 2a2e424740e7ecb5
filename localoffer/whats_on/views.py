"""The What's on page and its calendar file."""

from collections.abc import Iterable

from django.conf import settings
from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.views.decorators.http import require_safe

from localoffer.listings.ical import CONTENT_TYPE, MAX_EVENTS, build_calendar
from localoffer.listings.sessions import ListingSession, find_slots, present_with_contacts
from localoffer.schedules.descriptions import describe_missing_terms
from localoffer.schedules.school_calendar import school_breaks, school_calendar
from localoffer.search.query_string import without_postcodes
from localoffer.whats_on.filters import ParsedSelection, parse_selection
from localoffer.whats_on.presenters import build_whats_on_page, describe_span, list_chips
from localoffer.whats_on.printout import build_printout
from localoffer.whats_on.selectors import find_shown_slots
from search.lib.request_cache import request_cache_scope
from signpost import settable_clock
from signpost.caching.lookups import cache_until_changed

# Filtered slots hold a family's ages and distances, so they are never cached.
_present_common = cache_until_changed(present_with_contacts)


@require_safe
@request_cache_scope()
def whats_on(request: HttpRequest) -> HttpResponse:
    breaks = school_breaks()
    parsed = parse_selection(request.GET, today=settable_clock.today(), breaks=breaks)
    if request.GET.get("print") == "yes":
        return _render_printout(request, parsed)
    page = build_whats_on_page(parsed, now=settable_clock.now(), calendar=school_calendar(), breaks=breaks)
    context = {"results": page, "parsed": parsed, "today": settable_clock.today(), "is_staff": _is_staff(request)}
    return render(request, "localoffer/whats_on/index.html", context)


def _is_staff(request: HttpRequest) -> bool:
    """The page cache is bypassed for any request with a session cookie, so only those may depend on the user."""
    has_session = settings.SESSION_COOKIE_NAME in request.COOKIES
    return has_session and request.user.has_perm("wagtailadmin.access_admin")


def _render_printout(request: HttpRequest, parsed: ParsedSelection) -> HttpResponse:
    calendar = school_calendar()
    slots = find_shown_slots(parsed, settable_clock.now(), calendar)
    context = {
        "heading": describe_span(parsed.span),
        "filters": [without_postcodes(chip.text) for chip in list_chips(parsed)],
        "activities": build_printout(slots, calendar),
        "term_dates_notice": describe_missing_terms(calendar.find_unknown_day(parsed.span.first, parsed.span.last)),
        "parsed": parsed,
        "today": settable_clock.today(),
    }
    return render(request, "localoffer/whats_on/printout.html", context)


@require_safe
@request_cache_scope()
def whats_on_calendar(request: HttpRequest) -> HttpResponse:
    parsed = parse_selection(request.GET, today=settable_clock.today(), breaks=school_breaks())
    if parsed.date_notice:
        # A phone keeps fetching a subscription, and would add sessions on dates that nobody chose.
        return _render_calendar("What's on", (), parsed.date_notice)
    first = parsed.span.first
    last = parsed.span.last
    calendar = school_calendar()
    slots = find_slots(
        first,
        last,
        now=settable_clock.now(),
        calendar=calendar,
        with_places=False,
        narrowed=parsed.narrowed,
        with_cancelled=True,
    )
    present = _present_common if parsed.is_common else present_with_contacts
    sessions = present(tuple(slots[:MAX_EVENTS]), calendar)
    name = f"What's on: {parsed.span.name}" if parsed.span.name else "What's on"
    notice = describe_missing_terms(calendar.find_unknown_day(first, last))
    return _render_calendar(name, sessions, notice)


def _render_calendar(name: str, sessions: Iterable[ListingSession], notice: str) -> HttpResponse:
    file = build_calendar(name, sessions, site=settings.SITE_URL, now=settable_clock.now(), description=notice)
    return HttpResponse(file, content_type=CONTENT_TYPE)
