"""Fetch a calendar's dates. No message quotes its address or its text."""

import json
import subprocess
import sys
from datetime import date, timedelta
from pathlib import Path
from typing import Any

from localoffer.exceptions import ActionError
from localoffer.lib import safe_http
from signpost.inputs.limits import MB, format_size

HEADERS = {"User-Agent": "Signpost calendar reader", "Accept": "text/calendar"}
MAX_BYTES = 5 * MB
FETCH_SECONDS = 15
PARSE_SECONDS = 15
SIX_MONTHS = timedelta(days=183)
PARSER = Path(__file__).with_name("parser.py")
PROBLEMS = {
    "unreachable": "We could not open the calendar’s address. Check it, and that the calendar is still shared.",
    "too_large": f"The calendar is larger than {format_size(MAX_BYTES)}. Use a calendar for this activity only.",
    "unreadable": "We could not read the calendar. Use its iCal or ICS address, not the address of a web page.",
    "too_many_dates": "The calendar has too many dates, or an event that repeats more than once a day.",
    "no_dates": "The calendar has no matching public events in the next 6 months.",
}


def read_dates(address: str, words: str, today: date) -> list[dict[str, Any]]:
    """Return the next six months' dates. Raises ActionError, also if there are none."""
    request = json.dumps({"words": words, "period": [today, today + SIX_MONTHS]}, default=str)
    piped = f"{request}\n".encode() + _fetch(address)
    try:
        command = [sys.executable, "-P", str(PARSER)]
        process = subprocess.run(command, input=piped, capture_output=True, timeout=PARSE_SECONDS, check=True)  # noqa: S603
    except subprocess.TimeoutExpired:
        raise _build_error("too_many_dates") from None
    except subprocess.CalledProcessError:
        raise _build_error("unreadable") from None
    answer = json.loads(process.stdout)
    if not answer.get("dates"):
        raise _build_error(answer.get("error", "no_dates"))
    return list(answer["dates"])


def _fetch(address: str) -> bytes:
    try:
        response = safe_http.get(address, headers=HEADERS, most=MAX_BYTES + 1, patience=FETCH_SECONDS)
    except safe_http.RequestError:
        raise _build_error("unreachable") from None
    if len(response.body) > MAX_BYTES:
        raise _build_error("too_large")
    if response.status != 200 or not response.is_complete:
        raise _build_error("unreachable")
    return response.body


def _build_error(code: str) -> ActionError:
    return ActionError(PROBLEMS[code], code=code)
