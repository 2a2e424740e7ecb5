"""Read the ages, times, contact details and coordinates in a table's row, and warn about any that are unclear."""

import re
from dataclasses import dataclass
from typing import Any

from localoffer.imports.formats.row import BOOLEANS
from localoffer.imports.formats.table.entry import Entry
from localoffer.imports.values.ages import AgeRange, parse_age, parse_age_range
from localoffer.imports.values.contacts import Contacts, parse_contacts
from localoffer.imports.values.prices import parse_price
from localoffer.imports.values.sessions import parse_sessions
from localoffer.lib.contacts import is_personal_name
from localoffer.lib.formatting import format_price
from localoffer.lib.parsers import parse_hours, parse_time
from localoffer.listing_fields import ListingField
from localoffer.models.locations import FULL_POSTCODE, format_postcode, outcode_of
from signpost.tables.dates import parse_uk_date

Schedule = dict[str, Any]

PLACEHOLDERS = {"", "-", "n/a", "na", "none", "no limit", "any"}
# Words that mean a session does not run every week, so its day alone would show dates on which nothing runs.
NOT_WEEKLY = re.compile(
    r"\b(?:fortnight|alternat|other\b|month|term|holiday|except|appointment|closed|weeks|once|twice|dates?\b|"
    r"first|second|third|last|jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)|\d(?:st|nd|rd|th)\b|\d/\d",
    re.IGNORECASE,
)
FIGURE = re.compile(r"[$€(-]*\d[\d\s.,)-]*(?:e[-+]\d+)?|nan|inf", re.IGNORECASE)
# Excel stores a typed “4:30” as 04:30, although the session is almost always in the afternoon.
SMALL_HOURS = re.compile(r"0[1-6]:\d\d(?::00)?")
BEFORE_NOON = re.compile(r"(?:0\d|1[01]):\d\d(?::00)?")
NO_AGES = AgeRange(None, None)


@dataclass(frozen=True, slots=True)
class Ages:
    """A row's age limits. `text` is a line for the eligibility description, if the limits do not say everything."""

    limits: AgeRange = NO_AGES
    text: str = ""
    is_stated: bool = False


def parse_value(text: str, field: ListingField) -> Any:
    """Convert a cell to the JSON value of a listing field. Raises KeyError, ValueError or ValidationError."""
    match field.type:
        case "boolean":
            return (BOOLEANS | {"y": True, "n": False})[text.casefold()]
        case "choice":
            return {name.casefold(): code for code, label in field.choices.items() for name in (code, label)}[
                text.casefold()
            ]
        case "integer":
            return field.model_field.clean(text, None)
        case "date":
            return parse_uk_date(text).isoformat()
    return text


def format_cost(text: str) -> str:
    """Format a bare amount, such as “3.5”, as a price. Other text is unchanged."""
    price = parse_price(text) if text[0].isdigit() else None
    return text if price is None else format_price(float(price))


def read_cost(entry: Entry) -> str:
    """Return the row's cost, and warn about a figure that is not an amount in pounds, such as “1.200,00”."""
    text = entry.fields.get("fees", "")
    if FIGURE.fullmatch(text) and parse_price(text) is None:
        entry.warn("Cost", f"“{text[:40]}” could not be read as a price, so it is shown as written")
    return text and format_cost(text)


def read_ages(entry: Entry) -> Ages:
    """Read the age range, or else the minimum and maximum ages."""
    written, youngest, oldest = (
        "" if (text := entry.fields.get(code, "")).casefold() in PLACEHOLDERS else text
        for code in ("ages", "minimum_age", "maximum_age")
    )
    if not (written or youngest or oldest):
        return Ages()
    limits, is_read = NO_AGES, True
    if youngest or oldest:
        limits, is_read = _read_limits(youngest, oldest)
    if written:
        stated = parse_age_range(written)
        is_read = is_read and stated is not None
        if stated is not None:
            limits = AgeRange(
                limits.minimum if stated.minimum is None else stated.minimum,
                limits.maximum if stated.maximum is None else stated.maximum,
                stated.maximum_with_plan,
                stated.keep_text,
            )
    pair = f"{youngest} to {oldest}" if youngest and oldest else f"from {youngest}" if youngest else f"up to {oldest}"
    text = "; ".join(filter(None, (written, pair if youngest or oldest else "")))
    if not is_read:
        entry.warn("Ages", f"“{text[:60]}” could not be read as ages, so it is shown as written")
    return Ages(limits, f"Ages: {text}" if limits.keep_text or not is_read else "", is_stated=True)


def _read_limits(youngest: str, oldest: str) -> tuple[AgeRange, bool]:
    """Return the limits in a minimum and a maximum cell, and whether both were understood."""
    minimum, maximum = parse_age(youngest) if youngest else None, parse_age(oldest, upper=True) if oldest else None
    is_read = (minimum is not None or not youngest) and (maximum is not None or not oldest)
    # A unit may be written in only one of the cells, as in “6” and “18 months”, or “Year 7” and “11”.
    has_one_unit = youngest.isdecimal() != oldest.isdecimal()
    if youngest and oldest and has_one_unit and (both := parse_age_range(f"{youngest} to {oldest}")):
        return both, True
    ranges = [parse_age_range(text) for text in (youngest, oldest) if text and not text.isdecimal()]
    return AgeRange(minimum, maximum, keep_text=any(each and each.keep_text for each in ranges)), is_read


def read_schedules(entry: Entry) -> list[Schedule]:
    """Read the day and time columns. Text that is not understood goes in a schedule's description."""
    day, times, opens, closes = (entry.fields.get(code, "") for code in ("day", "times", "opens", "closes"))
    if not (day or times or opens or closes):
        return []
    schedules, unread = _read_sessions(day, times)
    if SMALL_HOURS.fullmatch(opens) and (not closes or BEFORE_NOON.fullmatch(closes)):
        unread.append(" to ".join(text[:5].removeprefix("0") for text in (opens, closes) if text))
    elif hours := _read_hours(opens, closes):
        if any(schedule.get(name, at) != at for schedule in schedules for name, at in hours.items()):
            schedules, unread = [], [day, times]
        schedules = [schedule | hours for schedule in schedules or [{}]]
    else:
        unread.append(" to ".join(filter(None, (opens, closes))))
    if description := "\n".join(filter(None, unread)):
        entry.warn("Times", f"“{description[:60]}” could not be read as days and times, so it is shown as written")
        schedules = [schedule | {"description": description} for schedule in schedules or [{}]]
    return schedules


def _read_sessions(day: str, times: str) -> tuple[list[Schedule], list[str]]:
    """Return the schedules in a day cell and a times cell, and the text that they do not cover."""
    days, sessions = parse_sessions(day) if day else [], parse_sessions(times) if times else []
    if not (day and times):
        return days or sessions, [] if days or sessions else [day, times]
    if _weekdays(sessions):
        return (sessions, []) if _weekdays(sessions) == _weekdays(days) else ([], [day, times])
    both = parse_sessions(f"{day} {times}")
    # With several days and several times, it is not clear which go together.
    if len(both) == 1 or len(_weekdays(both)) == 1:
        return both, []
    if days and not NOT_WEEKLY.search(times):
        return days, [times]
    return (sessions, [day]) if not days and sessions else ([], [day, times])


def _weekdays(schedules: list[Schedule]) -> set[str]:
    return {day for schedule in schedules if "byday" in schedule for day in schedule["byday"].split(",")}


def _read_hours(opens: str, closes: str) -> dict[str, str]:
    cells = {name: text for name, text in (("opens_at", opens), ("closes_at", closes)) if text}
    if both := parse_hours(" to ".join(cells.values())):
        return {"opens_at": f"{both[0]:%H:%M}", "closes_at": f"{both[1]:%H:%M}"}
    hours = {name: f"{at:%H:%M}" for name, text in cells.items() if (at := parse_time(text))}
    return hours if len(hours) == len(cells) else {}


def read_contacts(entries: list[Entry], *, url: str | None) -> dict[str, Any]:
    """Return the service's email, URL, phones and contacts, from whichever of those columns they are in.

    Details in the same cell as a name belong to that name, so a person's stay private until they consent.
    """
    own = Contacts(urls=[url] if url else [])
    named: dict[str, Contacts] = {}
    for entry in entries:
        for code, label in (("email", "Email"), ("phone", "Phone"), ("contact", "Contact")):
            if code in entry.fields:
                found = _parse_cell(entry, code, label)
                owner = named.setdefault(found.name, Contacts()) if found.name else own
                owner.phones += found.phones
                owner.emails += found.emails
                own.urls += found.urls
    emails, urls = list(dict.fromkeys(own.emails)), list(dict.fromkeys(own.urls))
    for unused in urls[1:]:
        entries[0].warn("Website", f"“{unused[:60]}” was not used, because a listing has only one website")
    contacts: list[dict[str, Any]] = []
    for name, found in named.items():
        first, *others = dict.fromkeys(found.emails or [""])
        contacts.append({"name": name, "email": first, "phones": _phones(found)})
        contacts += [{"name": name, "email": email} for email in others]
    values: dict[str, Any] = {"email": emails[0] if emails else None, "url": urls[0] if urls else None}
    if named:
        values["phones"] = _phones(own)
    elif own.phones:
        contacts.append({"phones": _phones(own)})
    contacts += [{"email": email} for email in emails[1:]]
    # An empty list removes what an earlier import read from a cell that is now unusable.
    is_supplied = contacts or any("phone" in entry.fields or "contact" in entry.fields for entry in entries)
    return values | ({"contacts": contacts} if is_supplied else {})


def _parse_cell(entry: Entry, code: str, label: str) -> Contacts:
    found = parse_contacts(entry.fields[code])
    has_details = bool(found.phones or found.emails)
    if found.name and code != "contact" and not has_details:
        found.rejected.append(found.name)
        found.name = ""
    for text in found.rejected:
        entry.warn(label, f"“{text[:60]}” is not a phone number or email address, so it is not published")
    if has_details and found.name and is_personal_name(found.name):
        entry.warn(label, "seems to name a person, so its details are not published until consent is recorded")
    return found


def _phones(found: Contacts) -> list[dict[str, str]]:
    return [{"number": number} for number in dict.fromkeys(found.phones)]


def read_postcode(entry: Entry) -> str:
    postcode = format_postcode(entry.fields.get("postcode", ""))
    if postcode and not FULL_POSTCODE.fullmatch(postcode.replace(" ", "")) and outcode_of(postcode) != postcode.upper():
        entry.warn("Postcode", f"“{postcode[:40]}” is not a postcode")
    return postcode


def read_point(entry: Entry) -> dict[str, float]:
    point = {}
    for name in ("latitude", "longitude"):
        text = entry.fields.get(name, "").replace(",", ".").replace("\N{MINUS SIGN}", "-")
        if re.fullmatch(r"[-+]?\d{0,3}\.?\d+(?:[eE]-\d+)?", text):
            point[name] = float(text)
        elif text:
            entry.warn(name.capitalize(), f"“{entry.fields[name][:40]}” is not a number")
    return point
