"""Read the ages, cost, contact details and address in a table's row, and warn about any that are unclear."""

import re
from contextlib import suppress
from dataclasses import dataclass
from datetime import date, datetime
from typing import Any

from pydantic import TypeAdapter

from localoffer.imports.formats.table.columns import PLAIN_FIELDS, SESSION
from localoffer.imports.formats.table.entry import AGES, PLACE, Entry
from localoffer.imports.values.answers import CHARGES_APPLY
from localoffer.imports.values.contacts import Contacts, parse_contacts, split_email_note
from localoffer.lib.contacts import is_named_after, is_personal_name
from localoffer.lib.values.ages import AgeRange, parse_age, parse_age_groups, parse_age_range
from localoffer.lib.values.prices import FREE_FOR_ALL, format_cost, parse_price, states_price
from localoffer.listing_fields import ListingField
from localoffer.match_keys import phone_keys
from localoffer.models.locations import FULL_POSTCODE, format_postcode, outcode_of
from signpost.phones.recogniser import find_numbers
from signpost.tables.dates import parse_uk_date

DATE = re.compile(r"(\d+[-/]\d+[-/]\d{4}|\d{4}-\d+-\d+|\d+-[A-Z][a-z]{2}|[A-Z][a-z]{2}-\d\d)(?:[ T][\d:]+(?: AM)?)?")
_OLDEST_AGE = 25
_OLDEST_SCHOOL_AGE = 19
_BOOLEAN = TypeAdapter(bool)
PLACEHOLDERS = {"", "-", "n/a", "na", "none", "no limit", "any"}
FIGURE = re.compile(r"[$€(-]*\d[\d\s.,)-]*(?:e[-+]\d+)?|nan|inf", re.IGNORECASE)
TEXT_ONLY = re.compile(r"^(?:text|sms) only[ :]+(?=[\d+])|(?<=\d)[ (–-]+(?:text|sms) only\)?$", re.IGNORECASE)
# Only the end is searched, because “Unit B1 2nd floor” also has the shape of a postcode.
FINAL_POSTCODE = re.compile(
    r"\(?\b([a-z]{1,2}\d[a-z\d]? {0,2}\d[a-z]{2})\)?(?:[\s,.]+(?:uk|gb|united kingdom|england))?[\s,.]*$", re.IGNORECASE
)
ONLINE = re.compile(r"(?:(?:via |on )?(?:on-?line|virtual|zoom|(?:ms |microsoft )?teams)(?: only)?\W*)+")
_JOINING_NOTE = re.compile(r"\s*(?:\(|[-–,] )[^()]*\b(?:links?|invit\w+|joining|log-?in)\b[^()]*\)?$")
_JOINING_LINK = re.compile(
    r"https?://(?:[\w-]+\.)*(?:meet|zoom|teams|webex|whereby|gotomeeting|discord)\.[a-z.]+/\S*", re.IGNORECASE
)
NO_ADDRESS = PLACEHOLDERS | {"not applicable"}
NO_AGES = AgeRange(None, None)
ADULT_AGE = 18
FOR_PARENTS = re.compile(r"\b(?:parents?|parenting|mums?|dads?|mothers|fathers|grandparents)\b", re.IGNORECASE)
DESCRIBED_FOR_PARENTS = re.compile(
    r"(?:^|(?<!break )(?<!breaks )(?<!respite )\bfor |\bother )(?:parents|parent.carers|mums|dads)\b(?! (?:are )?welcome)",
    re.IGNORECASE,
)
ABOUT_ADULTS = re.compile(r"\badult|\b18\b", re.IGNORECASE)
# "TBC" tells a family something, and so does "None" as a cost or a referral.
_NO_VALUE = re.compile(r"(?:n[/.]?a|not applicable|not known|unknown|null)\.?|[-–—?.]+", re.IGNORECASE)
# The other fields identify a row, keep it private, or have readers that know about placeholders.
_SHOWN_AS_WRITTEN = frozenset({*PLAIN_FIELDS, *SESSION, *AGES, "fees", "organisation", "terms", "languages"})


@dataclass(frozen=True, slots=True)
class Ages:
    """A row's age limits. `text` is a line for the eligibility description, if the limits do not say everything."""

    limits: AgeRange = NO_AGES
    text: str = ""
    is_stated: bool = False


def repair_cells(entry: Entry) -> None:
    """Clear the row's placeholders, restore ages that have become a date, and put “free or not” into words."""
    for code in _SHOWN_AS_WRITTEN.intersection(entry.fields):
        text = entry.fields[code]
        if _NO_VALUE.fullmatch(text) or (code in SESSION and text.casefold() == "none"):
            del entry.fields[code]
    if match := DATE.fullmatch(entry.fields.get("ages", "")):
        _repair_ages(entry, match[1])
    if entry.is_free is not None:
        _add_free_answer(entry)
    if any(map(_JOINING_LINK.search, entry.values(PLACE))) and is_online(entry):
        entry.warn(
            "Venue", "is a link to a call, so the session is online. Anyone could join, so the link is not published"
        )


def _add_free_answer(entry: Entry) -> None:
    """A row is shown as free only if nothing in it says otherwise."""
    text = format_cost(entry.fields.get("fees", ""))
    says_free = parse_price(text) == 0 or bool(FREE_FOR_ALL.match(text))
    if entry.is_free and not states_price(text):
        entry.fields["fees"] = ". ".join(filter(None, ("Free", text)))
    elif entry.is_free and not says_free:
        entry.warn("Cost", f"the row is marked as free but has a price, so only “{text[:40]}” is shown")
    elif not entry.is_free and says_free:
        del entry.fields["fees"]
        entry.warn("Cost", f"“{text[:40]}” is not published, because the row is marked as not free")
    elif not text:
        entry.fields["fees"] = CHARGES_APPLY


def _repair_ages(entry: Entry, text: str) -> None:
    limits = _find_typed_numbers(text)
    if limits and limits[0] < limits[1]:
        ages = f"{limits[0]} to {limits[1]}"
        entry.fields["ages"] = ages
        entry.warn("Ages", f"“{text}” was read as “{ages}”, because spreadsheets turn such ranges into dates")
    else:
        del entry.fields["ages"]
        entry.warn("Ages", f"“{text}” is a date, so it is not published. Write a range with “to”, not a hyphen")


def parse_value(text: str, field: ListingField) -> Any:
    """Convert a cell to the JSON value of a listing field. Raises KeyError, ValueError or ValidationError."""
    match field.type:
        case "boolean":
            return _BOOLEAN.validate_python(text)
        case "choice":
            return {name.casefold(): code for code, label in field.choices.items() for name in (code, label)}[
                text.casefold()
            ]
        case "integer":
            return field.model_field.clean(text, None)
        case "date":
            return parse_uk_date(text).isoformat()
    return text


def split_list(text: str) -> list[str]:
    """Split a list as directories export it: “Monday;Friday;”."""
    return [item.strip() for item in re.split(r"[;|\n]", text) if item.strip()]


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
    limits = NO_AGES
    is_read = True
    if youngest or oldest:
        limits, is_read = _read_limits(youngest, oldest)
    if written:
        stated = parse_age_range(written)
        if stated is None and (groups := parse_age_groups(written)):
            written = ", ".join(split_list(written))
            # Ages in figures are more exact than words.
            stated = AgeRange(None, None, keep_text=True) if youngest or oldest else groups
        is_read = is_read and stated is not None
        if stated is not None:
            limits = AgeRange(
                limits.minimum if stated.minimum is None else stated.minimum,
                limits.maximum if stated.maximum is None else stated.maximum,
                stated.maximum_with_plan,
                stated.keep_text,
            )
    text = "; ".join(filter(None, (written, _describe_age_pair(youngest, oldest))))
    if not is_read:
        entry.warn("Ages", f"“{text[:60]}” could not be read as ages, so it is shown as written")
    if limits.minimum == ADULT_AGE and limits.maximum in (None, 99, 100) and _is_for_parents(entry):
        entry.warn("Ages", f"“{text[:60]}” seems to mean the parents, so the child’s age is not limited")
        limits = AgeRange(None, None, keep_text=True)
    if written and is_read and limits == NO_AGES:
        # With no limits and no wording, the ages would look unknown.
        return Ages(limits, "Ages: all ages", is_stated=True)
    return Ages(limits, f"Ages: {text}" if limits.keep_text or not is_read else "", is_stated=True)


def _describe_age_pair(youngest: str, oldest: str) -> str:
    if youngest and oldest:
        return f"{youngest} to {oldest}"
    if youngest:
        return f"from {youngest}"
    if oldest:
        return f"up to {oldest}"
    return ""


def _is_for_parents(entry: Entry) -> bool:
    """Return whether the row is for parents, and does not say that their children are adults."""
    name, terms, description = (entry.fields.get(code, "") for code in ("name", "terms", "description"))
    if ABOUT_ADULTS.search(f"{name} {description}"):
        return False
    return bool(FOR_PARENTS.search(f"{name} {terms}") or DESCRIBED_FOR_PARENTS.search(description))


def _read_limits(youngest: str, oldest: str) -> tuple[AgeRange, bool]:
    """Return the limits in a minimum and a maximum cell, and whether both were understood."""
    minimum = parse_age(youngest) if youngest else None
    maximum = parse_age(oldest, upper=True) if oldest else None
    is_read = (minimum is not None or not youngest) and (maximum is not None or not oldest)
    # A unit may be written in only one of the cells, as in “6” and “18 months”, or “Year 7” and “11”.
    has_one_unit = youngest.isdecimal() != oldest.isdecimal()
    if youngest and oldest and has_one_unit and (both := parse_age_range(f"{youngest} to {oldest}")):
        return both, True
    ranges = [parse_age_range(text) for text in (youngest, oldest) if text and not text.isdecimal()]
    return AgeRange(minimum, maximum, keep_text=any(age_range and age_range.keep_text for age_range in ranges)), is_read


def read_contacts(entries: list[Entry], *, url: str | None) -> dict[str, Any]:
    """Return the service's email, URL, phones and contacts, from whichever of those columns they are in.

    Details in the same cell as a name belong to that name, so a person's stay private until they consent.
    A person also owns a mobile in their row, and an email address that is made from their name.
    """
    own = Contacts()
    named: dict[str, Contacts] = {}
    for entry in entries:
        columns = (("email", "Email"), ("phone", "Phone"), ("contact", "Contact"))
        row = [_parse_cell(entry, code, label) for code, label in columns if code in entry.fields]
        # A later session's row may leave out the name.
        names = [found.name for found in row if found.name] or list(named)
        person = next(filter(is_personal_name, reversed(names)), None)
        for found in row:
            owner = named.setdefault(found.name, Contacts()) if found.name else own
            for phone in found.phones:
                if person and not found.name and _has_mobile(phone):
                    named.setdefault(person, Contacts()).phones.append(phone)
                else:
                    owner.phones.append(phone)
            owner.emails += found.emails
            own.urls += found.urls
    website = _parse_website(entries[0], url) if url else Contacts()
    own.emails += website.emails
    _move_personal_details(own, named)
    emails = list(dict.fromkeys(own.emails))
    urls = list(dict.fromkeys(website.urls + own.urls))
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


def _move_personal_details(own: Contacts, named: dict[str, Contacts]) -> None:
    """Give each person the emails made from their name, and drop the listing's copies of their mobiles."""
    for name in filter(is_personal_name, named):
        emails = [email for email in own.emails if is_named_after(email, name)]
        named[name].emails += emails
        own.emails = [email for email in own.emails if email not in emails]
        mobiles = phone_keys(filter(_has_mobile, named[name].phones))
        own.phones = [phone for phone in own.phones if not phone_keys([phone]) & mobiles]


def _has_mobile(text: str) -> bool:
    return any(number.is_mobile for number in find_numbers(text))


def read_email_notes(entries: list[Entry]) -> list[str]:
    """Return lines such as “Email: use web form”."""
    notes = (split_email_note(entry.fields.get("email", ""))[1] for entry in entries)
    return [f"Email: {note}" for note in notes if note and not note.casefold().startswith("no ")]


def _parse_website(entry: Entry, text: str) -> Contacts:
    """Separate any email addresses from the URL. Anything else is left for the check that every URL gets."""
    if "@" in text and (found := parse_contacts(text)).emails and not (found.name or found.phones or found.rejected):
        entry.warn("Website", f"“{found.emails[0][:60]}” is an email address, so it is used as one")
        return found
    return Contacts(urls=[text])


def _parse_cell(entry: Entry, code: str, label: str) -> Contacts:
    cell = entry.fields[code]
    if code == "email":
        cell, _ = split_email_note(cell)
    found = parse_contacts(cell)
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
    return [_read_phone(text) for text in dict.fromkeys(found.phones)]


def _read_phone(text: str) -> dict[str, str]:
    number = TEXT_ONLY.sub("", text)
    return {"number": text} if number == text else {"number": number, "type": "text"}


def is_online(entry: Entry) -> bool:
    """Return whether the row has “Online” or the like in place of an address. It may still name its town."""
    parts = _get_address_parts(entry)
    others = {code for code, text in parts.items() if not _names_online_meeting(text)}
    return others <= {"city"} and len(others) < len(parts)


def _names_online_meeting(text: str) -> bool:
    """Match “Zoom”, “Zoom (link sent when you book)” and a link to a video call."""
    without_link = _JOINING_LINK.sub("online", text)
    return bool(ONLINE.fullmatch(_JOINING_NOTE.sub("", without_link)))


def has_venue(entry: Entry) -> bool:
    return bool(_get_address_parts(entry)) and not is_online(entry)


def _get_address_parts(entry: Entry) -> dict[str, str]:
    return {code: text for code in PLACE if (text := entry.fields.get(code, "").casefold()) not in NO_ADDRESS}


def read_address(entry: Entry) -> dict[str, str]:
    """Return the venue's place, address, city and postcode. A postcode at the end of another part is moved."""
    postcode = format_postcode(entry.fields.get("postcode", ""))
    parts = {}
    for code in ("city", "address", "place"):
        text = entry.fields.get(code, "")
        if match := FINAL_POSTCODE.search(text):
            text = text[: match.start()].rstrip(" ,.-–\r\n")
            found = format_postcode(match[1])
            if postcode.casefold() in PLACEHOLDERS:
                postcode = found
            elif found != postcode:
                entry.warn("Postcode", f"“{postcode[:40]}” is used, but the address ends in a different one")
        parts[code] = text
    if postcode and not FULL_POSTCODE.fullmatch(postcode.replace(" ", "")) and outcode_of(postcode) != postcode.upper():
        entry.warn("Postcode", f"“{postcode[:40]}” is not a postcode")
    elif parts["address"] and not postcode and "latitude" not in entry.fields:
        entry.warn("Postcode", "none was found, so searches cannot show the exact distance to this address")
    return parts | {"postcode": postcode}


def read_point(entry: Entry) -> dict[str, float]:
    point = {}
    for name in ("latitude", "longitude"):
        text = entry.fields.get(name, "").replace(",", ".").replace("\N{MINUS SIGN}", "-")
        if re.fullmatch(r"[-+]?\d{0,3}\.?\d+(?:[eE]-\d+)?", text):
            point[name] = float(text)
        elif text:
            entry.warn(name.capitalize(), f"“{entry.fields[name][:40]}” is not a number")
    return point


def _find_typed_numbers(text: str) -> tuple[int, int] | None:
    """A UK spreadsheet reads "5-11" as 5 November this year, and "11-16" as 1 November 2016."""
    if month := _parse_date(text, "%b-%y"):
        return month.month, month.year % 100
    if day := _parse_date(f"{text}-2000", "%d-%b-%Y"):
        return day.day, day.month
    day = _parse_date(text, "%Y-%m-%d") or _parse_date(text, "%d/%m/%Y")
    if day is None:
        return None
    year = day.year % 100
    if day.day > 1 or year > _OLDEST_AGE:
        return day.day, day.month
    if year <= _OLDEST_SCHOOL_AGE:
        return day.month, year
    # 1 May 2025 is either "5-25", or "1-5" typed in that year.
    return None


def _parse_date(text: str, pattern: str) -> date | None:
    with suppress(ValueError):
        return datetime.strptime(text, pattern).date()  # noqa: DTZ007 (only the date is used)
    return None
