"""The date that a family chose before opening a listing's page, checked against its current timetable."""

from dataclasses import dataclass

from django.http import HttpRequest

from localoffer.listings.sessions import ListingSession
from localoffer.models import Service
from localoffer.schedules.chosen_day import read_chosen_key
from localoffer.schedules.session_keys import SessionKey
from localoffer.shortlist.cookie import my_list
from localoffer.shortlist.sessions import load_saved_sessions
from signpost.dates import format_hours, format_weekday_day_month


@dataclass(frozen=True, slots=True)
class ChosenDate:
    """`list_id` is what the page's main My list button saves. It is empty if the date is not going ahead."""

    text: str
    list_id: str
    warning: str = ""


def present_chosen_date(request: HttpRequest, service: Service) -> ChosenDate | None:
    """Return the date in the URL, if there is one. `service` must be public and masked."""
    key = read_chosen_key(service, request.GET)
    if key is None:
        return None
    [found] = load_saved_sessions([key], {service.pk: service})
    session = found.session
    text = _describe(key, session)
    if session.is_cancelled:
        return ChosenDate(text, "", found.change or "This session is cancelled.")
    # A session that has moved stays on the list under the key that it had when saved.
    is_saved = key in my_list(request).sessions
    return ChosenDate(text, str(key if is_saved else session.key), found.change)


def _describe(key: SessionKey, session: ListingSession) -> str:
    day = format_weekday_day_month(key.starts)
    if key.is_visit:
        return day
    closes = session.ends.time() if session.ends else None
    hours = format_hours(session.starts.time(), closes)
    return ", ".join(filter(None, (day, hours, session.place)))
