"""Guess the field of each column from the headings, and find the columns that describe a person."""

import re
from collections.abc import Collection, Iterable, Mapping
from itertools import pairwise, permutations

from localoffer.imports.formats.table.columns import (
    FIELDS,
    KEEP,
    OTHER_HEADINGS,
    PLAIN_DATES,
    REPEATABLE,
    SESSION,
    SKIP,
)
from localoffer.imports.formats.table.entry import find_day
from localoffer.imports.values.access import parse_feature
from localoffer.listings.access.features import tidy_question
from signpost.tables.headings import heading_key

# These patterns match a `heading_key`, which has no spaces.
ALTERNATIVE = r"(?:or)?organi[sz]ation"
SERVICE = rf"(?:{ALTERNATIVE})*(?:(?:or)?(?:service|club|group|activity|listing|establishment|project|event)(?:{ALTERNATIVE})*)+"
SERVICE_NAME = re.compile(
    rf"(?:whatis)?(?:the|your)?(?:(?:name|title)of(?:the|your)?{SERVICE}|{SERVICE}s?(?:name|title|called))"
)
PERSON_NAME = re.compile(r"(?:whatis)?(?:your)?(?:full|first|last|sur)?name\d*|(?:submitted|completed)by")
PERSON_CONTACT = re.compile(r"(?:your)?(?:email(?:address)?|(?:tel|telephone|phone|mobile)(?:number|no)?)\d*")
PERSON_DETAIL = re.compile(r"(?:your)?(?:title|address(?:line)?|postcode)\d*")
# The columns that each tool adds to a form's questions.
GOOGLE_FORMS = {"emailaddress", "username"}
MICROSOFT_FORMS = {"starttime", "completiontime", "email", "name"}
# These may name the venue, so any other heading for the name is preferred.
VENUE_NAMES = {"schoolname", "settingname"}
# A unit or note after a heading, as in “Min age (months)”.
SUFFIX = re.compile(r"\s*[(\[]?\b(?:in )?(?:years|yrs|months|optional|required)[)\]]?$|\s*\(?£\)?$", re.IGNORECASE)
# Advice after a service name or frequency. Other notes may change the meaning, as in “Service name (old)”.
NOTE = re.compile(r"\((?:e\.?g|for example|as|please|this|in full|weekly)\b[^()]*\)\W*$", re.IGNORECASE)

_BY_HEADING = {heading_key(heading): field.code for field in FIELDS for heading in (*field.headings, field.label)}
_BY_OTHER_HEADING = {heading_key(heading): code for code, headings in OTHER_HEADINGS.items() for heading in headings}
# Beside a “Website” column, these hold the listing's page in the old directory.
PLAIN_LINKS = {"url", "link", "pageurl", "pagelink"}


def guess_mapping(headings: Collection[str], saved: Mapping[str, str]) -> dict[str, str]:
    """Return each column's saved field, or else a guess. Only a repeatable field is guessed more than once."""
    mapping = find_saved_mapping(headings, saved)
    # Choices that were saved for a different table do not say whose name and email address this one has.
    if len(mapping) < len(headings):
        mapping |= dict.fromkeys(find_respondent_columns(headings), SKIP)
    unchosen = [heading for heading in headings if heading not in mapping]
    if any(
        "website" in _key(heading) and "url" in (_guess_field(heading), guess_loosely(heading)) for heading in headings
    ):
        mapping |= {heading: "old_url" for heading in unchosen if _key(heading) in PLAIN_LINKS}
    for heading in (*find_name_columns(headings), *headings):
        code = _guess_field(heading)
        mapping.setdefault(heading, KEEP if code in mapping.values() and code not in REPEATABLE else code)
    taken = set(mapping.values()) - {"terms"}
    for heading in unchosen:
        code = guess_loosely(heading)
        if mapping[heading] == KEEP and code not in taken:
            mapping[heading] = code
            taken |= {code} - REPEATABLE - {"terms"}
    if "date" not in taken:
        session_date = _find_session_date(headings, mapping)
        if session_date in unchosen:
            mapping[session_date] = "date"
    return {heading: mapping[heading] for heading in headings}


def find_full_mapping(headings: Collection[str], saved: Mapping[str, str]) -> dict[str, str]:
    """Return each column's field, or nothing if an editor must decide about any of them."""
    mapping = guess_mapping(headings, saved)
    chosen = find_saved_mapping(headings, saved)
    if len(chosen) == len(mapping):
        return mapping
    is_doubtful = any(code in (KEEP, SKIP) and chosen.get(heading) != code for heading, code in mapping.items())
    return {} if is_doubtful or "name" not in mapping.values() else mapping


def _find_session_date(headings: Collection[str], mapping: Mapping[str, str]) -> str | None:
    """Return a plain “Date” heading that is next to a day or time. Elsewhere it may be when the row was added."""
    for pair in pairwise(headings):
        for heading, neighbour in permutations(pair):
            if _key(heading) in PLAIN_DATES and mapping[neighbour] in SESSION:
                return heading
    return None


def guess_loosely(heading: str) -> str:
    """Return the field for one of `OTHER_HEADINGS`."""
    return _BY_OTHER_HEADING.get(_key(heading), KEEP)


def find_saved_mapping(headings: Iterable[str], saved: Mapping[str, str]) -> dict[str, str]:
    """Return the saved field of each heading that has one, whatever its case or spacing."""
    by_key = {heading_key(heading): code for heading, code in saved.items()}
    return {
        heading: saved.get(heading, by_key[heading_key(heading)])
        for heading in headings
        if heading_key(heading) in by_key
    }


def find_name_columns(headings: Collection[str]) -> list[str]:
    """Return the headings that are most likely to hold the listing's name. “Service name” beats “Name” and “Title”."""
    personal = find_respondent_columns(headings)
    names = [heading for heading in headings if _guess_field(heading) == "name" and heading not in personal]
    explicit = [heading for heading in names if SERVICE_NAME.fullmatch(_key(heading))]
    return explicit or [heading for heading in names if _key(heading) not in VENUE_NAMES] or names


def find_respondent_columns(headings: Collection[str]) -> list[str]:
    """Return the columns that seem to be about the person who filled in a form, and not about the service.

    A plain “Email” or “Phone” belongs to whichever was named last. A form starts with the person.
    """
    keys = list(map(_key, headings))
    if "completiontime" in keys:
        automatic = MICROSOFT_FORMS
    elif keys[:1] == ["timestamp"]:
        automatic = GOOGLE_FORMS
    else:
        automatic = set()
    if not (automatic or any(map(SERVICE_NAME.fullmatch, keys))):
        return []
    found = []
    is_person = bool(automatic)
    has_service = False
    for heading, key in zip(headings, keys, strict=True):
        if SERVICE_NAME.fullmatch(key):
            is_person = False
            has_service = True
        elif PERSON_NAME.fullmatch(key):
            is_person = True
            found.append(heading)
        elif key in automatic or (
            is_person and (PERSON_CONTACT.fullmatch(key) or (PERSON_DETAIL.fullmatch(key) and not has_service))
        ):
            found.append(heading)
    return found


def _key(heading: str) -> str:
    bare = heading_key(NOTE.sub("", heading))
    if SERVICE_NAME.fullmatch(bare) or _BY_HEADING.get(bare) == "frequency":
        return bare
    return heading_key(SUFFIX.sub("", heading))


def _guess_field(heading: str) -> str:
    if SERVICE_NAME.fullmatch(_key(heading)):
        return "name"
    if find_day(heading):
        return "day_hours"
    if parse_feature(tidy_question(heading)).point:
        return "accessibility"
    # “School years” and “Age (school years)” are not ages, and match nothing.
    return _BY_HEADING.get(heading_key(heading)) or _BY_HEADING.get(_key(heading), KEEP)
