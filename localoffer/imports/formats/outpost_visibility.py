"""Decide whether Outpost makes a service public. Anything that cannot be read counts as not public."""

import re
from contextlib import suppress
from datetime import date, datetime

from localoffer.imports.formats.row import Row
from localoffer.models import Status
from search.lib import dates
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


def _read_text(row: Row, key: str) -> str:
    value = row.raw(key)
    return "" if value is None else str(value).strip()


def read_flag(row: Row, key: str, *, unreadable: bool | None = None, effect: str = "") -> bool | None:
    """Return a boolean in any usual spelling, or None if blank. For anything else, warn and return `unreadable`."""
    text = _read_text(row, key).casefold()
    if text in TRUE or text in FALSE:
        return text in TRUE
    if not text:
        return None
    row.keep(key, f"is not true or false, {effect or 'so it was not used'}")
    return unreadable


def read_date(row: Row, key: str) -> date | None:
    """Return a date, or None if blank. Raises ValueError.

    Outpost sends local midnight in UTC, which in summer is 23:00 on the day before.
    """
    text = _read_text(row, key)
    if not text:
        return None
    with suppress(ValueError, OverflowError):
        moment = datetime.fromisoformat(text.replace(" UTC", "Z"))
        return (moment.astimezone(dates.LONDON) if moment.tzinfo else moment).date()
    return parse_uk_date(text)


def read_visibility(row: Row) -> tuple[Status, date | None]:
    """Return the service's status today and, if it is public, the last day on which it may be."""
    status = _read_status(row)
    if read_flag(row, "temporarily_closed", unreadable=True, effect="so the listing is shown as temporarily closed"):
        status = Status.TEMPORARILY_CLOSED if status == Status.ACTIVE else status
    flags = [read_flag(row, key, unreadable=False, effect=NOT_PUBLIC) for key in ("approved", "visible")]
    markers = {_read_text(row, key).casefold() for key in DELETION_MARKERS} - FALSE - {"", "null"}
    is_open, last_day = _read_window(row)
    if status == Status.INACTIVE or False in flags or markers or not is_open:
        return Status.INACTIVE, None
    return status, last_day


def _read_status(row: Row) -> Status:
    text = " ".join(re.split(r"[\s_-]+", _read_text(row, "status").casefold())) or "active"
    if text not in STATUSES:
        row.keep("status", f"is not an Outpost status, {NOT_PUBLIC}")
    return STATUSES.get(text, Status.INACTIVE)


def _read_window(row: Row) -> tuple[bool, date | None]:
    """Return whether today is in the visibility window, and its last day. As in Outpost, both ends are included."""
    window = []
    for key in ("visible_from", "visible_to"):
        try:
            window.append(read_date(row, key))
        except ValueError:
            row.keep(key, f"is not a date, {NOT_PUBLIC}")
    if len(window) < 2:
        return False, None
    first, last = window
    today = dates.today()
    if first and first > today:
        row.warn("visible_from", f"is {format_date(first)}, {NOT_PUBLIC}. Import it again on or after that date")
        return False, None
    return last is None or last >= today, last
