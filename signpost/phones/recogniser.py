"""Find phone numbers, however they are written.

The matcher in `phonenumbers` is not used. It misses a number that other digits follow, as in "024 7600 0000 9am to
5pm", and a personal number that is missed here is published.
"""

import re
from collections.abc import Iterator
from dataclasses import dataclass
from enum import Enum, auto

from signpost.phones.numbering_plan import is_international, is_national

# This pattern must mean the same to Python and PostgreSQL.
SEPARATOR = "[\\s\u00a0\u202f\u2010-\u2014./()-]"
EXTENSION = re.compile(r"[\s,]*(\( ?)?(?:ext(?:ension|n)?\.?|x)[\s:]*(?P<digits>[0-9]{1,6})(?![0-9])(?(1)\)?)", re.I)

# A bracket counts only around digits, as in "(024) 7600 0000", not in "(9 to 5)" or "(option 2)".
_GAP = rf"(?:(?!\(){SEPARATOR}|\((?=[0-9]+\))){{0,4}}"
_DIGIT = rf"(?:{_GAP}[0-9])"
_RELAY_UK = "1800[12]"
_UK_PREFIX = rf"(?:(?:\+|00){_GAP}44(?:{_GAP}0)?|0)"
# Spreadsheets drop a leading zero or plus sign.
_DAMAGED_PREFIX = rf"(?:44{_GAP}(?:0{_GAP})?)?"
_FOREIGN = rf"(?:\+|(?<![0-9][.:])00){_GAP}(?!44)(?P<foreign>[1-9]{_DIGIT}{{6,14}})"
_MOBILE = rf"7[0-9]{{2}}{_DIGIT}{{7}}"
_TIME = r"[0-9]{1,2}\.[0-9]{2}[\s\-–]"
_SHORT_HELPLINE = rf"800{_GAP}11{_GAP}11|845{_GAP}46{_GAP}4[0-9]"
# A lone final digit followed by a word is not part of the number: "9am to 5pm", "7 days a week".
_END = rf"(?![0-9]|(?<={SEPARATOR}[0-9])[\s:.\-–/]*\w)"
# "Room 101 0113 496 0123" does not contain the number 101 0113 496.
_BEFORE_FULL_NUMBER = rf"[0-9]{{1,5}}{SEPARATOR}{{1,4}}0[1-9]{_DIGIT}{{9}}{_END}"

_NUMBER = re.compile(
    rf"""(?=[0-9+(])
    (?:\((?=\+?[0-9 ]{{2,7}}\){_DIGIT}))?
    (?<![0-9])(?!{_TIME})
    (?:(?P<relay>{_RELAY_UK}){_GAP})?
    (?:
        (?P<prefix>{_UK_PREFIX}){_GAP}(?P<uk>{_SHORT_HELPLINE}|[1-9]{_DIGIT}{{8,9}})
        |{_FOREIGN}
        |(?!{_BEFORE_FULL_NUMBER}){_DAMAGED_PREFIX}(?P<unprefixed>[1-9]{_DIGIT}{{9}}|{_SHORT_HELPLINE})
        |(?P<short_code>999|10[15]|11[129]|159|18000|11[68]{_GAP}[0-9]{{3}})
        |(?P<text_code>[678][0-9]{{4}})
    ){_END}""",
    re.VERBOSE,
)
# Screening needs to know only that there is a number, so it tries every place where one could start or end.
_ANY_FULL_NUMBER = re.compile(
    rf"""(?<![0-9])(?:{_RELAY_UK})?{_UK_PREFIX}{_DIGIT}{{9,10}}(?![0-9])
    |(?<!\w)(?<!\w-)(?:{_FOREIGN}|{_DAMAGED_PREFIX}{_MOBILE})(?!-?\w)  # but not inside an ID
    """,
    re.VERBOSE,
)
_PLAIN_NUMBER = re.compile(r"0[1-9](?: ?[0-9]){9}")
_TIME_OR_DATE_SEPARATOR = re.compile(r"(?<![0-9+])([0-9]{1,2})[./](?=[0-9]{2})")


class Kind(Enum):
    """The ways to write a number. Each has a group of the same name in `_NUMBER`."""

    UK = auto()
    UNPREFIXED = auto()  # a UK number that has lost its leading zero or plus sign
    FOREIGN = auto()
    SHORT_CODE = auto()
    TEXT_CODE = auto()


@dataclass(frozen=True, slots=True)
class Number:
    """A number in a text, which may be mistyped. `end` is before any extension."""

    start: int
    end: int
    kind: Kind
    relay: str  # the Relay UK prefix that a deaf caller dials first
    prefix: str  # "0", "+44", "+" or nothing
    digits: str
    extension: str

    @property
    def is_short(self) -> bool:
        return self.kind in (Kind.SHORT_CODE, Kind.TEXT_CODE)

    @property
    def national(self) -> str:
        """A full UK number with its leading zero, or an empty string for any other kind."""
        if self.kind in (Kind.UK, Kind.UNPREFIXED):
            return f"0{self.digits}"
        return ""

    @property
    def is_mobile(self) -> bool:
        return self.national.startswith("07")

    @property
    def is_valid(self) -> bool:
        if self.kind is Kind.FOREIGN:
            return is_international(self.digits)
        return self.is_short or is_national(self.national)

    @property
    def dial_string(self) -> str:
        """The number for a tel: link. An extension follows a comma (a pause), because Android dials “;ext=”."""
        number = self.relay + self.prefix + self.digits
        if self.extension:
            return f"{number},{self.extension}"
        return number


def find_numbers(text: str) -> Iterator[Number]:
    return map(_read_match, _NUMBER.finditer(text))


def find_main_number(text: str) -> Number | None:
    """Return the first full number, or else the first short code."""
    return min(find_numbers(text), key=lambda number: number.is_short, default=None)


def parse_number(text: str) -> Number | None:
    """Return the number if `text` is one valid number and nothing else."""
    match = _NUMBER.fullmatch(text.removeprefix("("))
    if match is None:
        return None
    number = _read_match(match)
    return number if number.is_valid else None


def has_full_number(text: str) -> bool:
    """Return whether prose may contain someone's number, even a mistyped one. Short codes do not count."""
    text = re.sub(r"\d", lambda digit: str(int(digit[0])), text)  # Urdu and Bengali have their own digits
    text = _TIME_OR_DATE_SEPARATOR.sub(r"\1:", text)
    return bool(_ANY_FULL_NUMBER.search(text.replace("(", " ")))


def to_dial_string(text: str) -> str:
    """Return the main number for a tel: link, or an empty string: “+442476000000”, “01632960111,77”, “999”."""
    number = find_main_number(text)
    return number.dial_string if number else ""


def extension(text: str) -> str:
    """Return the extension, if any: “77” for “01632 960111 ext. 77”."""
    number = find_main_number(text)
    return number.extension if number else ""


def normalize_numbers(text: str) -> frozenset[str]:
    """Return the digits of each full number without the leading 0 or +44, for comparison. If there is none, return
    all the digits.
    """
    if _PLAIN_NUMBER.fullmatch(text):  # fast path
        return frozenset({text[1:].replace(" ", "")})
    numbers = frozenset(number.digits for number in find_numbers(text) if not number.is_short)
    return numbers or frozenset({re.sub(r"\D", "", text)})


def normalize_fragment(text: str) -> str:
    """Return the digits of all or part of one number, without the leading 0 or +44."""
    if number := parse_number(text):
        return number.digits
    return _keep_digits(re.sub(f"^{_UK_PREFIX}", "", text))


def build_number_pattern(digits: str) -> str:
    """Return a pattern for each way to write a number from `normalize_numbers()`."""
    gap = f"{SEPARATOR}*"
    return rf"(?:{_RELAY_UK})?(?:(?:\+|00)?44{gap})?(?:00?{gap})?{gap.join(digits)}"


def _read_match(match: re.Match[str]) -> Number:
    group = str(match.lastgroup)
    kind = Kind[group.upper()]
    extension_match = EXTENSION.match(match.string, match.end())
    return Number(
        start=match.start(),
        end=match.end(),
        kind=kind,
        relay=match["relay"] or "",
        prefix=_choose_prefix(kind, match),
        digits=_keep_digits(match[group]),
        extension=extension_match["digits"] if extension_match else "",
    )


def _choose_prefix(kind: Kind, match: re.Match[str]) -> str:
    if kind is Kind.FOREIGN:
        return "+"
    if kind is Kind.UK and match["prefix"] != "0" and not match["relay"]:
        return "+44"
    if kind in (Kind.UK, Kind.UNPREFIXED):
        return "0"
    return ""


def _keep_digits(text: str) -> str:
    return re.sub(r"[^0-9]", "", text)
