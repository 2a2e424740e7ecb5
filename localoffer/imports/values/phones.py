"""Find and validate the phone numbers in a piece of text.

Numbers are checked against the lengths and prefixes of the UK numbering plan. The `phonenumbers` library is not used,
because it reports Ofcom's drama ranges, which demo and training data must use, as invalid."""

import re
from collections.abc import Iterator
from dataclasses import dataclass

# Area codes that still have some 10-digit numbers. Elsewhere, a 10-digit number has lost a digit.
SHORT_AREAS = (
    "204|208|254|276|297|298|363|364|384|386|404|420|460|461|480|488|524|527|562|566|606|629|635|647|659|695|697|726|"
    "744|750|768|827|837|884|900|905|935|946|949|963|995"
)
NATIONAL = re.compile(
    rf"0(?:[1379]\d{{9}}|(?:2[03489]|5[56]|8[0247])\d{{8}}|1(?:{SHORT_AREAS})\d{{5}}|800\d{{6}}|8001111)"
)
INTERNATIONAL = re.compile(r"(?:\+|00)(?!44)[1-9]\d{7,14}")
UK_PREFIX = re.compile(r"^(?:\+|00)440?")
RELAY_PREFIX = re.compile(r"^1800[12](?=0|111$|101$)")
# Emergency and helpline codes, and 5-digit text short codes.
SHORT_CODE = re.compile(r"999|112|111|101|105|119|159|18000|11[68]\d{3}|[678]\d{4}")
# The area code, and the local number that people write without it after a first number.
AREA_CODE = re.compile(r"02\d|011\d|01\d1|01\d{3}|03\d\d")

# Groups of digits with the punctuation of a phone number between them, or a spreadsheet's scientific notation.
RUN = re.compile(
    r"\d[.,]\d+e\+?\d+|(?:\(?\+ ?|\((?=\d[\d ]*\)))?\d+(?:(?:[^\S\n]|[.\-‐‑–)]|\((?=\d[\d ]*\))){1,4}\d+)*",
    re.IGNORECASE,
)
GROUP = re.compile(r"(?:\(?\+ ?|\()?\d+")
EXTENSION = re.compile(r"[ ,]*(\()?(?:ext(?:ension|n)?\.?|x)[ :]*\d{1,6}(?(1)\))", re.IGNORECASE)
ALTERNATIVE = re.compile(r"\s*(?:[/,;&]|or|and)\s*", re.IGNORECASE)
# Digits that are times of day, not a damaged phone number.
HOURS = re.compile(r"(?:\d{1,2}(?:\.?[0-5][05])?(?: ?[-–] ?| |$)){1,2}")
# Words that show that a short number is part of an address: “Room 101”, “111 High Street”.
BEFORE_ADDRESS_NUMBER = re.compile(r"\b(?:room|unit|flat|suite|box|ref)\W*$", re.IGNORECASE)
STREET = re.compile(r",? (?:[a-z']+ ){1,3}(?:street|st|road|rd|lane|avenue|ave|way|close|drive)\b", re.IGNORECASE)
MIN_DIGITS = 5
MAX_GROUPS = 8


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
        if number and SHORT_CODE.fullmatch(number):
            if BEFORE_ADDRESS_NUMBER.search(text, max(start - 10, 0), start) or STREET.match(text, position):
                continue
            if gap == "/" and previous and len(previous.number or "") > MIN_DIGITS and len(number) < MIN_DIGITS:
                number = None  # “01632 960111/112” could be a second line or an emergency number
        if number and (extension := EXTENSION.match(text, position)):
            number, position = number + extension[0], extension.end()
        previous = PhoneMatch(start, position, number)
        yield previous


def correct_phones(text: str) -> tuple[str | None, list[str]]:
    """Return `text` with its numbers corrected (None if it has none that can be dialled), and the numbers removed."""
    if NATIONAL.fullmatch(text.replace(" ", "")):  # fast path
        return text, []
    parts, rejected, position, is_valid = [], [], 0, False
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
    if "e" in run.casefold():
        return None, len(run)
    if re.fullmatch(r"\d+\.0", run):  # a number exported as a decimal
        return _validate(run[:-2]), len(run)
    ends = [group.end() for group in GROUP.finditer(run)][:MAX_GROUPS]
    for end in reversed(ends):
        number, rest = _validate(run[:end]), run[end:].lstrip(" .-–)")
        if number is None:
            continue
        is_full = not SHORT_CODE.fullmatch(_digits(number))
        is_hours = run[end:].startswith(" ") and HOURS.fullmatch(rest)
        if not rest or is_hours or (is_full and len(_digits(rest)) >= MIN_DIGITS):
            return number, end
    return None, len(run)


def _validate(written: str) -> str | None:
    digits = _digits(written)
    national = UK_PREFIX.sub("0", RELAY_PREFIX.sub("", digits))
    if NATIONAL.fullmatch(national) or INTERNATIONAL.fullmatch(digits):
        return written
    if SHORT_CODE.fullmatch(national) and re.fullmatch(r"[\d ]+", written):
        return written
    # Spreadsheets drop a leading zero or plus sign when they treat the cell as a number.
    national = "0" + (digits.removeprefix("44") if len(digits) == 12 else digits)
    if (len(national) == 11 or national == "08001111") and NATIONAL.fullmatch(national):
        return format_national(national)
    return None


def _complete(written: str, previous: str, *, is_suffix: bool) -> str | None:
    """Complete the second number of “01632 960114 or 960115” or “01632 960114/5”."""
    digits, first = _digits(written), UK_PREFIX.sub("0", _digits(previous))
    area = AREA_CODE.match(first)
    if not area or not NATIONAL.fullmatch(first) or SHORT_CODE.fullmatch(digits) or digits.startswith(("0", "+")):
        return None
    if len(digits) == len(first) - area.end() or (is_suffix and written.isdecimal() and len(digits) <= 4):
        return format_national(first[: -len(digits)] + digits)
    return None


def format_national(national: str) -> str:
    """Space a national number as Ofcom does."""
    if national.startswith("02"):
        return f"{national[:3]} {national[3:7]} {national[7:]}"
    if re.match(r"011|01\d1|0[389]", national):
        return f"{national[:4]} {national[4:-4]} {national[-4:]}".replace("  ", " ")
    return f"{national[:5]} {national[5:]}"
