"""The day that a family chose for a place to go, which travels in the link to the place's page."""

from datetime import date

from django.http import QueryDict

from localoffer.models import Service
from localoffer.schedules.session_keys import SessionKey
from search.lib import dates


def add_day_to_url(url: str, day: date) -> str:
    return f"{url}?day={day.isoformat()}"


def read_visit(service: Service, parameters: QueryDict) -> SessionKey | None:
    """Return the key that saves the place for the day in its URL, unless that day cannot be saved."""
    if not service.is_place_to_go or service.is_closed:
        return None
    try:
        day = date.fromisoformat(parameters.get("day", ""))
    except ValueError:
        return None
    key = SessionKey.for_visit(service.pk, day)
    return key if key.can_be_saved(dates.today()) else None
