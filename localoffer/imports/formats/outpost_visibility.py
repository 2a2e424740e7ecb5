"""Decide whether Outpost makes a service public. Anything that cannot be read counts as not public."""

import re
from contextlib import suppress
from datetime import date, datetime
from typing import Annotated, Any

from pydantic import Field, ValidateAs

from localoffer.imports.formats.record import Record, Unusable
from localoffer.models import Status
from signpost import settable_clock
from signpost.dates import format_date
from signpost.tables.dates import parse_uk_date

TRUE = {"true", "t", "yes", "y", "1", "1.0", "on"}
FALSE = {"false", "f", "no", "n", "0", "0.0", "off"}
STATUSES = {"active": Status.ACTIVE, "temporarily closed": Status.TEMPORARILY_CLOSED} | dict.fromkeys(
    ("pending", "archived", "invisible", "scheduled", "expired", "marked for deletion"), Status.INACTIVE
)
# Each holds either a boolean or the time of the deletion.
DELETION_MARKERS = ("discarded_at", "discarded", "deleted_at", "deleted", "archived", "marked_for_deletion")
VISIBILITY_FIELDS = frozenset({"approved", "visible", "visible_from", "visible_to", *DELETION_MARKERS})
NOT_PUBLIC = "so the listing is not public"


def _as_text(value: Any) -> str:
    return str(value).strip()


def flag(unreadable: bool | None, effect: str) -> ValidateAs:
    """Read a boolean in any usual spelling, or None if blank. Anything else is reported, and read as `unreadable`."""

    def read(value: Any) -> bool | Unusable | None:
        text = _as_text(value).casefold()
        if text in TRUE or text in FALSE:
            return text in TRUE
        return Unusable(unreadable, f"is not true or false, {effect}") if text else None

    return ValidateAs(Any, read)


# A value of any type, as text.
Words = Annotated[str, ValidateAs(Any, _as_text), Field(default="")]


class Visibility(Record):
    """The fields of a service that decide whether it is public."""

    status: Words
    temporarily_closed: Annotated[bool | None, flag(True, "so the listing is shown as temporarily closed")] = None
    approved: Annotated[bool | None, flag(False, NOT_PUBLIC)] = None
    visible: Annotated[bool | None, flag(False, NOT_PUBLIC)] = None
    visible_from: Words
    visible_to: Words


def read_date(text: str) -> date | None:
    """Return a date, or None if blank. Raises ValueError.

    Outpost sends local midnight in UTC, which in summer is 23:00 on the day before.
    """
    if not text:
        return None
    with suppress(ValueError, OverflowError):
        moment = datetime.fromisoformat(text.replace(" UTC", "Z"))
        return (moment.astimezone(settable_clock.LONDON) if moment.tzinfo else moment).date()
    return parse_uk_date(text)


def read_visibility(row: Visibility) -> tuple[Status, date | None]:
    """Return the service's status today and, if it is public, the last day on which it may be."""
    status = _read_status(row)
    if row.temporarily_closed:
        status = Status.TEMPORARILY_CLOSED if status == Status.ACTIVE else status
    flags = [row.approved, row.visible]
    markers = {_as_text(row.sent[key]).casefold() for key in filter(row.has, DELETION_MARKERS)} - FALSE - {"", "null"}
    is_open, last_day = _read_window(row)
    if status == Status.INACTIVE or False in flags or markers or not is_open:
        return Status.INACTIVE, None
    return status, last_day


def _read_status(row: Visibility) -> Status:
    text = " ".join(re.split(r"[\s_-]+", row.status.casefold())) or "active"
    if text not in STATUSES:
        row.keep("status", f"is not an Outpost status, {NOT_PUBLIC}")
    return STATUSES.get(text, Status.INACTIVE)


def _read_window(row: Visibility) -> tuple[bool, date | None]:
    """Return whether today is in the visibility window, and its last day. As in Outpost, both ends are included."""
    window = []
    for key, text in row.pick("visible_from", "visible_to").items():
        try:
            window.append(read_date(text))
        except ValueError:
            row.keep(key, f"is not a date, {NOT_PUBLIC}")
    if len(window) < 2:
        return False, None
    first, last = window
    today = settable_clock.today()
    if first and first > today:
        row.warn("visible_from", f"is {format_date(first)}, {NOT_PUBLIC}. Import it again on or after that date")
        return False, None
    return last is None or last >= today, last
