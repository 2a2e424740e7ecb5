"""Read a source's wait: a cell with its heading, and then the one wait that its fields give."""

import re

from localoffer.imports.formats.warnings import warn
from localoffer.imports.types import Values
from localoffer.lib.values.waits import WAITING_LIST_TEXT, read_wait
from localoffer.models.services.availability import build_availability

_UNIT = re.compile(r"(?:day|week|wk|month|year)(?=s|\(s\))", re.IGNORECASE)
_QUALIFIER = r"(?:(?:about|around|approx\.?|up to|over) )?"
_BARE_NUMBERS = re.compile(rf"{_QUALIFIER}\d+(?:\.\d+)?(?:(?: ?[-–] ?| to )\d+)?\+?", re.IGNORECASE)
# The last line of `wait_time` in a Signpost feed of any release, which repeats `send.waiting`.
_GENERATED = re.compile(
    r"^(?:(?:Waiting(?: list:| time:)?|List open: waiting|Full: waiting|Full, with a wait of) about \d+ weeks?"
    r"|Places now|Full now|Spaces available|No wait|Currently full(?:\. .*?)?|Full, with a waiting list)"
    r"(?: \(as of \d+ \w+ \d+\))?\Z",
    re.MULTILINE,
)
# What a Signpost feed says once a wait is out of date. `send.waiting` then has only the date.
_EXPIRED = re.compile(
    r"^(?:(?P<full>Was full)|Had a waiting list) in \w+ \d+: ask about (?:spaces|the wait)\Z", re.MULTILINE
)
_EXPIRED_NOTE = re.compile(r"\ALast checked \w+ \d+: ")


def read_wait_cell(heading: str, cell: str) -> str:
    """Return the cell as text that needs no heading, or "" for a number whose unit is not given."""
    if cell == "0" or not _BARE_NUMBERS.fullmatch(cell):
        return cell
    unit = _UNIT.search(heading)
    return f"{cell} {unit[0].lower()}s" if unit else ""


def combine_wait(values: Values) -> Values:
    """Return a listing's values with a wait that was given as text moved to the weeks."""
    others = dict(values)
    text = others.pop("wait_time", "")
    weeks = others.pop("waiting_weeks", None)
    if others.get("waiting_as_of"):
        text = _EXPIRED_NOTE.sub("", text)
        if expired := _EXPIRED.search(text):
            text = text[: expired.start()]
            if expired["full"]:
                others["waiting_open"] = False
            else:
                text = f"{WAITING_LIST_TEXT}\n{text}"
    is_open = others.get("waiting_open")
    if weeks is not None or is_open is not None:
        text = _GENERATED.sub("", text)
    if weeks is not None and read_wait(text).contradicts(weeks):
        warn("wait_time", f"“{text.strip()[:40]}” was not used, because the weeks give a different wait")
    wait = build_availability(is_open, weeks, text)
    if wait.weeks is not None:
        others["waiting_weeks"] = wait.weeks
    if wait.text:
        others["wait_time"] = wait.text
    return others
