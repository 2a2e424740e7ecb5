"""The session, or the day at a place to go, that a family chose. It travels in the link to the listing's page."""

from datetime import date

from django.http import QueryDict

from localoffer.models import Service
from localoffer.schedules.session_keys import SessionKey, parse_session_keys
from signpost import settable_clock


def add_day_to_url(url: str, day: date) -> str:
    return f"{url}?day={day.isoformat()}"


def add_key_to_url(url: str, key: SessionKey) -> str:
    """Return the URL of a listing's page, on which the My list button saves this session or visit."""
    if key.is_visit:
        return add_day_to_url(url, key.starts.date())
    return f"{url}?session={key.time_and_venue}"


def read_chosen_key(service: Service, parameters: QueryDict) -> SessionKey | None:
    """Return the session or visit in the URL of a listing's page, unless it cannot be saved."""
    key = _read_session(service, parameters) or _read_visit(service, parameters)
    if key is None or service.is_closed:
        return None
    return key if key.can_be_saved(settable_clock.today()) else None


def _read_session(service: Service, parameters: QueryDict) -> SessionKey | None:
    keys = parse_session_keys(f"{service.pk.hex}_{parameters.get('session', '')}")
    return next((key for key in keys if key.service_id == service.pk and not key.is_visit), None)


def _read_visit(service: Service, parameters: QueryDict) -> SessionKey | None:
    if not service.is_place_to_go:
        return None
    try:
        day = date.fromisoformat(parameters.get("day", ""))
    except ValueError:
        return None
    return SessionKey.for_visit(service.pk, day)
