"""Split an imported cell into phone numbers, and repair those that a spreadsheet or its author has shortened."""

import re
from collections.abc import Iterator
from dataclasses import dataclass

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


@dataclass(frozen=True, slots=True)
class PhoneMatch:
    """The position of something written as a phone number. `number` is None if it cannot be dialled."""

    start: int
    end: int
    number: str | None


def find_phones(text: str) -> Iterator[PhoneMatch]:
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
    for match in find_phones(text):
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
