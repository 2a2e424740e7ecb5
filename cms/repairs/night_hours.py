"""Send the hours that earlier releases moved by twelve hours, such as 18:00-08:00, to Check times.

An import stores no words for a session that it is sure of, so a mistake can be found only where some other stored text
gives the hours.
"""

from collections.abc import Iterable, Iterator
from datetime import time
from typing import NamedTuple

from cms.repairs.once import run_once
from localoffer.imports.formats.unsure import mark_unsure
from localoffer.imports.types import Values
from localoffer.listings.diff import field_values
from localoffer.listings.provenance import IMPORTED, get_manually_edited_fields, get_unpublished_cells
from localoffer.models import Schedule, Service, Way
from localoffer.models.services.time_checks import serialize_session
from localoffer.schedules.descriptions import describe_pattern, one_off_day
from localoffer.when.grammar import find_parts
from localoffer.when.groups import select
from localoffer.when.hours import find_exact_hours, have_same_figures
from localoffer.when.types import Kind
from signpost.dates import format_date, format_hours

_KEYS = ("id", "service_id", "service_at_location_id")


class _Correction(NamedTuple):
    words: str
    hours: Values


@run_once("night hours")
def queue_misread_hours() -> None:
    for session in Schedule.objects.filter(is_unsure=True):
        _correct_guesses(session)
    never_asked = Schedule.objects.filter(time_check__isnull=True).exclude(opens_at=None).exclude(closes_at=None)
    for session in never_asked.select_related("service", "service_at_location__service"):
        listing = session.service or session.service_at_location.service
        correction = _find_correction(_list_texts(session, listing), field_values(session))
        if correction and _is_as_imported(session, listing):
            _ask(session, correction)


def _list_texts(session: Schedule, listing: Service) -> Iterator[str]:
    yield from (session.description, session.notes, listing.description)
    yield from get_unpublished_cells(listing.extra).values()


def _find_correction(texts: Iterable[str], session: Values) -> _Correction | None:
    """Return the range that has the session's figures but other hours, unless another range has its very hours."""
    stored = tuple(time.fromisoformat(str(session[name])) for name in ("opens_at", "closes_at") if session.get(name))
    ranges = {}
    for text in texts:
        for part in select(find_parts(text), Kind.HOURS):
            ranges[find_exact_hours(part.value)] = part.text
    if stored in ranges:
        return None
    for hours, words in ranges.items():
        if hours and have_same_figures(hours, stored):
            return _Correction(words, {"opens_at": hours[0], "closes_at": hours[1]})
    return None


def _is_as_imported(session: Schedule, listing: Service) -> bool:
    imported = session.history.filter(history_change_reason__startswith=IMPORTED).first()
    if imported is None or get_manually_edited_fields(Schedule, "id", [session.pk]).get(session.pk):
        return False
    return not listing.confirmations.exclude(way=Way.IMPORT).filter(recorded_at__gte=imported.history_date).exists()


def _ask(session: Schedule, correction: _Correction) -> None:
    values = {name: value for name, value in field_values(session).items() if name not in _KEYS}
    days = describe_pattern(session) or format_date(one_off_day(session))
    words = ", ".join(filter(None, (days, correction.words)))
    reason = f"An earlier import read “{correction.words}” as {format_hours(session.opens_at, session.closes_at)}."
    unsure = mark_unsure(values, words, [values | correction.hours], reason)
    unsure["time_check"]["imported"] = serialize_session(unsure)
    for name, value in unsure.items():
        setattr(session, name, value)
    _save(session)


def _correct_guesses(session: Schedule) -> None:
    """A guess that is already waiting could be accepted with one click."""
    guesses = []
    for guess in session.question["guesses"]:
        correction = _find_correction([session.question["words"]], guess)
        guesses.append(guess | serialize_session(correction.hours) if correction else guess)
    if guesses != session.question["guesses"]:
        session.time_check = session.question | {"guesses": guesses}
        _save(session)


def _save(session: Schedule) -> None:
    """The version has no user, so imports do not mistake it for an edit."""
    session._change_reason = "Hours read again after an upgrade"
    session.save()
