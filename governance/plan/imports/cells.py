"""Read one cell of a tracker."""

import re
import textwrap
from collections.abc import Callable
from contextlib import suppress
from datetime import date
from typing import Any

from django.core.exceptions import ValidationError
from django.db.models import DateField, Field, TextField
from django.utils.text import Truncator

from governance import action_statuses
from governance.models import PlanAction, PlanYear, ProgressUpdate
from governance.models.delivery.due_dates import EXAMPLES, MONTHS, QUARTERS, TERMS, Due, parse_due
from governance.plan import validators
from signpost.inputs.limits import MAX_LONG_TEXT
from signpost.tables.cells import CONTROL_CHARACTER, is_error_value
from signpost.tables.dates import DateParser, parse_uk_date
from signpost.tables.headings import name_key

Status = ProgressUpdate.Status

PLACEHOLDER = re.compile(r"[-–—?]*|n/?a|tb[acd]|to be (?:confirmed|agreed)|none|null", re.IGNORECASE)
STATUS_WORDS = {value: status.import_words for value, status in action_statuses.STATUSES.items() if status.import_words}
COLOURS = {
    **dict.fromkeys(("r", "red", "🔴"), "red"),
    **dict.fromkeys(("a", "amber", "yellow", "orange", "🟠", "🟡"), "amber"),
    **dict.fromkeys(("g", "green", "🟢"), "green"),
    **dict.fromkeys(("b", "blue", "🔵"), "blue"),
    **dict.fromkeys(("grey", "gray"), "grey"),
    "purple": "purple",
}
SHADE_WORDS = {"light": "light", "pale": "light", "mid": "mid", "dark": "dark"}
AMBER_SHADES = {"yellow": "yellow", "🟡": "yellow", "orange": "orange", "🟠": "orange"}
RANGE_SEPARATOR = re.compile(r" ?[-–—] ?| to | until ")
REPEATING = re.compile(
    r"(?:half[- ])?termly|weekly|monthly|quarterly|annually|continuous|throughout|.* onwards?|ongoing from .*",
    re.IGNORECASE,
)
MAX_TITLE = PlanAction._meta.get_field("title").max_length or 0


def match_key(text: str) -> str:
    """Ignore case, spacing and punctuation, which change when text is retyped or pasted."""
    return name_key(text.replace("&", " and ")) or text


def quote(text: str) -> str:
    return f"“{Truncator(' '.join(text.split())).chars(60)}”"


def clean_text(cell: str) -> str:
    """Return the cell with single spaces, or "" for a placeholder such as "n/a". Raises ValueError."""
    text = "\n".join(" ".join(line.split()) for line in cell.splitlines())
    if len(text) > MAX_LONG_TEXT:
        raise ValueError(f"Use {MAX_LONG_TEXT:,} characters or fewer.")
    if is_error_value(text):
        raise ValueError(f"{quote(text)} is a spreadsheet error. Enter the value.")
    if CONTROL_CHARACTER.search(text):
        raise ValueError("The cell contains control characters. Type it again.")
    return "" if PLACEHOLDER.fullmatch(text) else text


def clean_value(column: Field, text: str, parse_date: DateParser) -> Any:
    """Return the value for a model field. A choice is given by its label. Raises ValueError."""
    if not isinstance(column, TextField):
        text = " ".join(text.split())
    if isinstance(column, DateField):
        return parse_date(text)
    if column.choices:
        for value, label in column.flatchoices:
            if match_key(str(label)) == match_key(text):
                return value
        raise ValueError(f"Use one of these: {', '.join(str(label) for _, label in column.flatchoices)}.")
    if column.max_length and len(text) > column.max_length:
        raise ValueError(f"Use {column.max_length} characters or fewer.")
    try:
        return column.clean(text, None)
    except ValidationError as error:
        raise ValueError(" ".join(error.messages)) from error


def shorten_title(text: str) -> str:
    """Return an action that is too long for a title as its first sentence, or as many words of that as fit."""
    if len(text) <= MAX_TITLE:
        return text
    sentence = re.split(r"(?<=[a-z]{3})\.\s+(?=[A-Z])", text)[0]
    title = textwrap.shorten(sentence, MAX_TITLE, placeholder="…")
    return text if title == "…" else title


def read_status(text: str) -> str:
    """Return the status that every part of the text gives, as in "Green: on track". "Amber/Red" gives none."""
    statuses = {
        next((status for status, words in STATUS_WORDS.items() if re.fullmatch(words, part)), "")
        for part in _split_status(text)
    }
    return statuses.pop() if len(statuses) == 1 else ""


def read_colour(text: str) -> str:
    """Return the colour if the text names one and says no more, as in "G" or "Amber ↑"."""
    shade = read_shade(text)
    return COLOURS[shade.split()[-1]] if shade else ""


def read_shade(text: str) -> str:
    """Read a colour as `read_colour` does, but keep its shade, as in "light green" or "yellow"."""
    shades = set(map(_name_shade, _split_status(text)))
    if len(shades) > 1:  # as in "A (yellow)"
        shades = {COLOURS.get(shade, "") for shade in shades}
    return shades.pop() if len(shades) == 1 else ""


def _name_shade(text: str) -> str:
    prefix, _, word = text.rpartition(" ")
    colour = AMBER_SHADES.get(word) or COLOURS.get(word, "")
    if colour and prefix in SHADE_WORDS:
        return f"{SHADE_WORDS[prefix]} {colour}"
    return "" if prefix else colour


def _split_status(text: str) -> list[str]:
    parts = re.split(r"[:(),\n↑↓→↔]| [-–] ", text.casefold())
    return [" ".join(part.split()) for part in parts if part.strip()]


def read_timescale(text: str, year: PlanYear, parse_date: Callable[[str], date] = parse_uk_date) -> Due:
    """A range is due at its end. Raises ValueError."""
    if not text:
        raise ValueError(f"Enter a date or period, like {EXAMPLES}.")
    due = _end_of_range(text, year.ends_on, parse_date) or parse_due(text, year.ends_on, parse_date)
    if errors := validators.validate_due_date(due.due_on, year):
        raise ValueError(f"{quote(text)} is outside the plan’s dates. {errors[0]}")
    return due


def suggest_timescale(text: str) -> str:
    return "Ongoing" if REPEATING.fullmatch(text) else ""


def _end_of_range(text: str, plan_end: date, parse_date: Callable[[str], date]) -> Due | None:
    text = " ".join(text.lower().split()).removeprefix("from ")
    for separator in RANGE_SEPARATOR.finditer(text):
        start = text[: separator.start()]
        end = text[separator.end() :]
        with suppress(ValueError):
            due = parse_due(end, plan_end, parse_date)
            # The start can leave its year to the end, as in "Jan - Mar 2028". In "Sep-27-Mar-28", 27 is not a day.
            is_bare = start in MONTHS | TERMS | QUARTERS and not end[0].isdigit()
            if is_bare or parse_due(start, plan_end, parse_date).due_on <= due.due_on:
                return due
    return None
