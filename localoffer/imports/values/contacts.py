"""Split a “Contact”, “Phone” or “Email” cell into phone numbers, email addresses, URLs and a name.

A number that a spreadsheet or its author has shortened is repaired.
"""

import re
from collections.abc import Iterator
from dataclasses import dataclass, field

from django.core.exceptions import ValidationError
from django.core.validators import validate_email

from signpost.phones.numbering_plan import format_national, is_national
from signpost.phones.recogniser import EXTENSION, Kind, parse_number

# The area code, and the local number that people write without it after a first number.
AREA_CODE = re.compile(r"02\d|011\d|01\d1|01\d{3}|03\d\d")

# Groups of digits with the punctuation of a phone number between them, or a spreadsheet's scientific notation.
RUN = re.compile(
    r"\d[.,]\d+e\+?\d+|(?:\(?\+ ?|\((?=\d[\d ]*\)))?\d+(?:(?:[^\S\n]|[.\-‐‑–)]|\((?=\d[\d ]*\))){1,4}\d+)*",
    re.IGNORECASE,
)
GROUP = re.compile(r"(?:\(?\+ ?|\()?\d+")
ALTERNATIVE = re.compile(r"\s*(?:[/,;&]|or|and)\s*", re.IGNORECASE)
# Digits that are times of day, not a damaged phone number.
HOURS = re.compile(r"(?:\d{1,2}(?:\.?[0-5][05])?(?: ?[-–] ?| |$)){1,2}")
# Words that show that a short number is part of an address: “Room 101”, “111 High Street”.
BEFORE_ADDRESS_NUMBER = re.compile(r"\b(?:room|unit|flat|suite|box|ref)\W*$", re.IGNORECASE)
STREET = re.compile(r",? (?:[a-z']+ ){1,3}(?:street|st|road|rd|lane|avenue|ave|way|close|drive)\b", re.IGNORECASE)
MIN_DIGITS = 5
MAX_GROUPS = 8
_MAX_SHORT_CODE_LENGTH = len("116 123")
MAX_LENGTH = 2_000
PLACEHOLDERS = {"", "n/a", "na", "none", "nil", "tbc", "tba", "unknown", "not known", "not applicable", "-", "0"}
_URL = r"(?:https?://|www\.)[^\s;|<>]+"
_EMAIL = r"[^\s,;|/:<>()\[\]\"@]*@[^\s,;|/:<>()\[\]\"]*"
_BARE_DOMAIN = r"\b(?:[a-z0-9-]+\.)+(?:uk|org|com|net|info)\b(?![\w.-]*@)(?:/[^\s;|<>]*)?"
EMAIL_OR_URL = re.compile(rf"(?P<url>{_URL})|(?:mailto:)?(?P<email>{_EMAIL})|(?P<domain>{_BARE_DOMAIN})", re.IGNORECASE)
SEPARATOR = re.compile(r"\n|(?:[;|,]|\s(?:/|or|and)\s)(?![^(\n]*\))", re.IGNORECASE)
# Copying a number from a phone or a web page often brings these with it.
INVISIBLE = re.compile("[\\u200b-\\u200f\\u202a-\\u202e\\u2060\\ufeff]")
WORD = re.compile(r"[^\W\d_]+")
PUNCTUATION = " \t\n,;:|/&.-–—<>[]\"'"
# Words that only introduce a contact detail.
LABELS = {
    *("t", "e", "w", "m", "tel", "telephone", "phone", "ph", "mob", "mobile", "landline", "number", "no"),
    *("email", "mail", "web", "website"),
    *("please", "call", "ring", "contact", "ask", "us", "on", "at", "or", "and", "via", "by", "for"),
}
LEADING_LABELS = re.compile(
    r"^(?:(?:please|call|ring|phone|contact|email|ask for|speak to|name|or|and)\b[\s:]*)+", re.IGNORECASE
)
TRAILING_LABELS = re.compile(
    r"(?:[\s,.(\-–]+(?:(?:tel|telephone|phone|call|mob|mobile|e-?mail|web|website|on|at|or|and|via|by)\b[.:]?|[tewm]:))+$",
    re.IGNORECASE,
)
# Words that say how or when to use a number, and so are published with it. Any other word may be someone's name.
NOTE_WORDS = LABELS | {
    # The kind of line
    *("text", "texts", "sms", "whatsapp", "fax", "minicom", "textphone", "relay", "uk", "nhs", "freephone", "free"),
    # What it is for
    *("office", "main", "switchboard", "reception", "helpline", "advice", "line", "booking", "bookings"),
    *("enquiries", "general", "emergency", "emergencies", "only"),
    # What to do on the call
    *("option", "opt", "press", "then", "select", "voicemail", "answerphone", "leave", "a", "message"),
    # When to call
    *("daytime", "day", "days", "evening", "evenings", "weekdays", "weekends", "week", "term", "time", "open"),
    *("out", "of", "hours", "hour", "am", "pm", "noon", "to", "from", "after", "before", "until", "in", "an"),
    *("mon", "tue", "tues", "wed", "thu", "thurs", "fri", "sat"),
    *("monday", "tuesday", "wednesday", "thursday", "friday", "saturday", "sunday"),
}
TEXT_KEYWORD = re.compile(r"\b[Tt]ext\W+\w+\W+to\b")
# “Not for the website” is treated like a name, which keeps the details beside it private.
INSTRUCTION = re.compile(r"(?:see|visit|via|use|through|online|no|not(?! for| to be| public))\s", re.IGNORECASE)
# Only these exact notes are recognised. Other words may be a name, or say that the address is private.
PURPOSE = r"(?:(?:general |all )?enquiries|bookings?|referrals?|(?:more )?(?:info|information|details))"
_USE_THE_WEBSITE = (
    r"(?:(?:use|see|via|through|contact via) )?(?:(?:the|our) )?"
    r"(?:(?:(?:web|website|online|contact|enquiry) ?)+form|form(?= on)|website)(?: (?:on|via) (?:the |our )?website)?"
)
_WHEN_TO_USE = rf"for {PURPOSE}(?: only)?|{PURPOSE} only|to book|preferred|term[ -]time only|office hours(?: only)?"
_WHEN_CHECKED = r"(?:checked|monitored) (?:daily|weekly|(?:on )?\w+days)"
_REPLY_TIME = r"(?:we )?repl(?:y|ies) within \d+ (?:working )?(?:days|hours)"
_PHONE_INSTEAD = r"no e-?mail(?: address)?|(?:telephone|phone|call|ring)(?: us)?(?: only| instead)?"
_NOT_CHECKED = r"not (?:checked|monitored) (?:at weekends|out of hours|(?:in|during) (?:the )?(?:school )?holidays)"
_KNOWN_NOTE = rf"{_USE_THE_WEBSITE}|{_WHEN_TO_USE}|{_WHEN_CHECKED}|{_REPLY_TIME}|{_PHONE_INSTEAD}|{_NOT_CHECKED}"
EMAIL_NOTE = re.compile(rf"(?:^|(?<=[\s(,;]))\(?((?:or )?(?:please )?(?:{_KNOWN_NOTE}))[).]*$", re.IGNORECASE)


@dataclass(slots=True)
class Contacts:
    """The contents of a cell. `rejected` has the parts that could not be used, for the caller to report."""

    phones: list[str] = field(default_factory=list)
    emails: list[str] = field(default_factory=list)
    urls: list[str] = field(default_factory=list)
    name: str = ""
    rejected: list[str] = field(default_factory=list)


def parse_contacts(text: str) -> Contacts:
    """Parse a cell such as “Jo Bloggs, 01632 960114/960115 or jo@example.org”."""
    text = INVISIBLE.sub("", text).strip()
    if text.casefold() in PLACEHOLDERS:
        return Contacts()
    if len(text) > MAX_LENGTH:
        return Contacts(rejected=[text])
    contacts = Contacts()
    rest = EMAIL_OR_URL.sub(lambda match: _take_address(match, contacts), text)
    leftovers = _take_phones(rest, contacts)
    names = [text] if leftovers == [text] else [_strip_labels(leftover) for leftover in leftovers]
    for name in filter(None, names):
        if INSTRUCTION.match(name) or not WORD.search(name):
            contacts.rejected.append(name)
        else:
            contacts.name = f"{contacts.name}, {name}" if contacts.name else name
    for values in (contacts.phones, contacts.emails, contacts.urls):
        values[:] = dict.fromkeys(values)
    return contacts


def split_email_note(text: str) -> tuple[str, str]:
    """Return a cell without any closing note, such as “(bookings only)” or “use web form”, and that note."""
    match = EMAIL_NOTE.search(text) if len(text) <= MAX_LENGTH else None
    if match:
        rest = text[: match.start()].rstrip(PUNCTUATION)
        if not rest or ("@" in rest and " " not in rest):
            return rest, match[1]
    return text, ""


def _take_address(match: re.Match[str], contacts: Contacts) -> str:
    """Add an email address or URL to `contacts`, and return a separator to replace it."""
    if match["email"] is None:
        url = match[0].rstrip(".," if "(" in match[0] else ".,)")
        contacts.urls.append(url if "://" in url else f"https://{url}")
        return "\n"
    email = match["email"].strip(".'")
    try:
        validate_email(email)
    except ValidationError:
        contacts.rejected.append(email)
    else:
        contacts.emails.append(email)
    return "\n"


def _take_phones(text: str, contacts: Contacts) -> list[str]:
    """Add each number to `contacts` with the notes next to it, and return the remaining pieces of text."""
    matches = list(_find_phones(text))
    edges = [0, *(edge for match in matches for edge in (match.start, match.end)), len(text)]
    gaps = [text[start:end] for start, end in zip(edges[::2], edges[1::2], strict=True)]
    for index, match in enumerate(matches):
        if match.number is None:
            contacts.rejected.append(text[match.start : match.end])
            continue
        before = SEPARATOR.split(gaps[index])[-1]
        after = SEPARATOR.split(gaps[index + 1])[0]
        if after == gaps[index + 1] and index + 1 < len(matches):
            # In “Office 01632 960111 Text 07700 900123”, unbracketed words introduce the next number.
            after = after[: after.rfind(")") + 1]
        elif not after and index + 1 == len(matches) and gaps[-1].startswith(","):
            after = gaps[-1].partition("\n")[0]
        before, after = (words if _is_note(words) else "" for words in (before, after))
        gaps[index] = gaps[index].removesuffix(before)
        gaps[index + 1] = gaps[index + 1].removeprefix(after)
        after = TRAILING_LABELS.sub("", after.rstrip())
        contacts.phones.append(f"{before}{match.number}{after}".strip(PUNCTUATION))
    return [piece for gap in gaps for piece in gap.split("\n")] if gaps != [text] or "\n" in text else gaps


def _is_note(text: str) -> bool:
    words = set(WORD.findall(TEXT_KEYWORD.sub("text", text).casefold()))
    return words <= NOTE_WORDS and bool(words - LABELS or re.search(r"\d", text))


def _strip_labels(text: str) -> str:
    """Remove the labels and punctuation around a name."""
    if set(WORD.findall(text.casefold())) <= LABELS and not re.search(r"\d", text):
        return ""
    text = TRAILING_LABELS.sub("", text.rstrip(" <(")).strip(PUNCTUATION).lstrip(") ")
    if text.startswith("(") and text.count("(") == 1:
        text = text[1:].replace(")", "", 1)
    return LEADING_LABELS.sub("", text).strip(PUNCTUATION)


@dataclass(frozen=True, slots=True)
class PhoneMatch:
    """The position of something written as a phone number. `number` is None if it cannot be dialled."""

    start: int
    end: int
    number: str | None


def _find_phones(text: str) -> Iterator[PhoneMatch]:
    """Yield each number with its extension, restoring a leading zero or an area code that was left out."""
    previous: PhoneMatch | None = None
    position = 0
    while run := RUN.search(text, position):
        start, position = run.span()
        gap = text[previous.end : start] if previous else ""
        number = None
        if previous and previous.number and ALTERNATIVE.fullmatch(gap):
            number = _complete(run[0], previous.number, is_suffix=gap == "/")
        if number is None:
            number, length = _read_number(run[0])
            position = start + length
        if number is None and (len(_digits(run[0])) < MIN_DIGITS or HOURS.fullmatch(run[0])):
            continue
        if number and _is_short_code(number):
            if BEFORE_ADDRESS_NUMBER.search(text, max(start - 10, 0), start) or STREET.match(text, position):
                continue
            if gap == "/" and previous and len(previous.number or "") > MIN_DIGITS and len(number) < MIN_DIGITS:
                number = None  # “01632 960111/112” could be a second line or an emergency number
        if number and (extension := EXTENSION.match(text, position)):
            number = number + extension[0]
            position = extension.end()
        previous = PhoneMatch(start, position, number)
        yield previous


def correct_phones(text: str) -> tuple[str | None, list[str]]:
    """Return `text` with its numbers corrected (None if it has none that can be dialled), and the numbers removed."""
    if is_national(text.replace(" ", "")):  # fast path
        return text, []
    parts = []
    rejected = []
    position = 0
    is_valid = False
    for match in _find_phones(text):
        parts += [text[position : match.start], match.number or ""]
        position = match.end
        if match.number:
            is_valid = True
        else:
            rejected.append(text[match.start : match.end])
    corrected = "".join([*parts, text[position:]]).strip(" /,;" if rejected else None)
    return corrected if is_valid else None, rejected


def _digits(text: str) -> str:
    return re.sub(r"[^0-9+]", "", text)


def _read_number(run: str) -> tuple[str | None, int]:
    """Return the number that starts `run`, and its length. Another number or opening hours may follow it."""
    if is_national(run.replace(" ", "")):  # fast path
        return run, len(run)
    if "e" in run.casefold():
        return None, len(run)
    if re.fullmatch(r"\d+\.0", run):  # a number exported as a decimal
        return _validate(run[:-2]), len(run)
    ends = [group.end() for group in GROUP.finditer(run)][:MAX_GROUPS]
    for end in reversed(ends):
        number = _validate(run[:end])
        rest = run[end:].lstrip(" .-–)")
        if number is None:
            continue
        is_full = not _is_short_code(number)
        is_hours = run[end:].startswith(" ") and HOURS.fullmatch(rest)
        if not rest or is_hours or (is_full and len(_digits(rest)) >= MIN_DIGITS):
            return number, end
    return None, len(run)


def _is_short_code(written: str) -> bool:
    if len(written) > _MAX_SHORT_CODE_LENGTH:
        return False
    number = parse_number(written)
    return number is not None and number.is_short


def _validate(written: str) -> str | None:
    number = parse_number(_digits(written))
    if number is None:
        return None
    if number.is_short and not re.fullmatch(r"[\d ]+", written):  # a price, such as 9.99
        return None
    if number.kind is Kind.UNPREFIXED and not number.relay:
        return format_national(number.national)
    return written


def _complete(written: str, previous: str, *, is_suffix: bool) -> str | None:
    """Complete the second number of “01632 960114 or 960115” or “01632 960114/5”."""
    digits = _digits(written)
    first = parse_number(previous)
    if first is None or first.relay or _is_short_code(digits) or digits.startswith(("0", "+")):
        return None
    area = AREA_CODE.match(first.national)
    if area is None:
        return None
    is_local_number = len(digits) == len(first.national) - area.end()
    if is_local_number or (is_suffix and written.isdecimal() and len(digits) <= 4):
        return format_national(first.national[: -len(digits)] + digits)
    return None
