"""The periods of readings: parse the Department for Education's, and list local months, quarters, terms and years."""

import re
from dataclasses import dataclass
from datetime import date, timedelta
from functools import lru_cache

from signpost.dates import AcademicYear, first_of_month, months_after

MONTHS = "january february march april may june july august september october november december".split()  # noqa: SIM905
CALENDAR_YEARS = ("calendar year", "reporting year")
# Months from January of the first year to the start of the period.
SPLIT_YEARS = {"academic year": 8, "financial year": 3, "tax year": 3}
SPLIT_YEAR_PARTS = {
    "autumn term": 8,
    "autumn and spring term": 8,
    "spring term": 12,
    "summer term": 15,
    "financial year q1": 3,
    "financial year q2": 6,
    "financial year q3": 9,
    "financial year q4": 12,
    "part 1": 3,
    "part 2": 9,
}
KINDS_BY_MONTH = {1: "calendar years", 4: "financial years", 9: "academic years"}
PART_YEARS = "parts of a year"
YEAR = re.compile(r"((?:19|20)[0-9]{2})(?:[/–-]?(?:19|20)?([0-9]{2}))?")
# The months in which periods start, by an indicator's frequency or, if it is yearly, by the kind of year.
START_MONTHS: dict[str, tuple[int, ...]] = {
    "monthly": tuple(range(1, 13)),
    "quarterly": (1, 4, 7, 10),
    "termly": (1, 4, 9),
    **{kind: (month,) for month, kind in KINDS_BY_MONTH.items()},
}
TERMS = {9: "Autumn term", 1: "Spring term", 4: "Summer term"}
# A period's length in months, by the first pattern that its label matches. Any other period is taken as a year.
LENGTHS = {
    "autumn and spring": 7,
    "autumn term": 4,
    "summer term": 5,
    r"part \d": 6,
    r"spring term|financial year q\d|^[a-z]+ to ": 3,
    "^[a-z]": 1,
}


@dataclass(frozen=True, slots=True, order=True)
class Period:
    start: date
    label: str

    @property
    def kind(self) -> str:
        """The type of period, in the plural. One indicator uses one type."""
        return KINDS_BY_MONTH[self.start.month] if YEAR.fullmatch(self.label) else PART_YEARS

    @property
    def end(self) -> date:
        """The period's last day."""
        label = self.label.lower()
        if " week " in label:
            return self.start + timedelta(days=6)
        months = next((length for pattern, length in LENGTHS.items() if re.search(pattern, label)), 12)
        return first_of_month(self.start, months) - timedelta(days=1)

    @property
    def length(self) -> timedelta:
        return self.end - self.start + timedelta(days=1)

    @property
    def midpoint(self) -> date:
        return self.start + self.length / 2

    @property
    def next_midpoint(self) -> date:
        """The middle of the period that follows. Only terms differ much in length."""
        start = self.end + timedelta(days=1)
        is_term = self.label.endswith(tuple(TERMS.values()))
        return list_periods("termly", start, start)[0].midpoint if is_term else start + self.length / 2

    def add_years(self, years: int) -> "Period":
        """Return a later period of the same kind. Only for whole years."""
        start = self.start.replace(year=self.start.year + years)
        return Period(start, _label_year(start.year, is_split="/" in self.label))


@lru_cache(maxsize=4096)
def parse_period(time_period: str, time_identifier: str) -> Period:
    """Parse a pair such as ("202425", "Academic year"). Raises ValueError with a message for the user."""
    # A spreadsheet may have formatted the digits as a number.
    match = YEAR.fullmatch(re.sub(r"[,\s]|\.0+$", "", time_period))
    if not match or (match[2] and int(match[2]) != (int(match[1]) + 1) % 100):
        raise ValueError(f"“{time_period[:40]}” is not a year such as 2024 or 2024/25.")
    year = int(match[1])
    is_split = bool(match[2])
    label = _label_year(year, is_split=is_split)
    identifier = " ".join(time_identifier.lower().split())
    if not identifier or len(identifier) > 40:
        raise ValueError("The time_identifier must be a type of period, such as “Academic year”.")
    if identifier in CALENDAR_YEARS or identifier in MONTHS:
        if is_split:
            raise ValueError(f"“{time_period}” covers two years, but “{time_identifier}” needs one, such as {year}.")
        if identifier in MONTHS:
            return Period(date(year, MONTHS.index(identifier) + 1, 1), f"{identifier.capitalize()} {year}")
        return Period(date(year, 1, 1), label)
    if (months := (SPLIT_YEARS | SPLIT_YEAR_PARTS).get(identifier.partition(" (")[0])) is not None:
        if not is_split:
            example = _label_year(year, is_split=True)
            raise ValueError(f"“{time_period}” is one year, but “{time_identifier}” needs two, such as {example}.")
        start = months_after(date(year, 1, 1), months)
        return Period(start, label if identifier in SPLIT_YEARS else f"{label} {time_identifier}")
    week = re.fullmatch(r"week ([0-9]{1,2})", identifier)
    return Period(date(year, 1, 1) + timedelta(weeks=int(week[1]) - 1 if week else 0), f"{label} {time_identifier}")


def list_periods(cycle: str, first: date, last: date) -> list[Period]:
    """Return the periods that overlap a range of dates, oldest first. `cycle` is a key of `START_MONTHS`."""
    starts = (date(year, month, 1) for year in range(first.year - 1, last.year + 1) for month in START_MONTHS[cycle])
    periods = (Period(start, _label_period(cycle, start)) for start in starts if start <= last)
    return [period for period in periods if period.end >= first]


def _label_period(cycle: str, start: date) -> str:
    match cycle:
        case "monthly":
            return f"{start:%B %Y}"
        case "quarterly":
            return f"{start:%B} to {months_after(start, 2):%B %Y}"
        case "termly":
            return f"{AcademicYear.containing(start)} {TERMS[start.month]}"
    return _label_year(start.year, is_split=start.month > 1)


def _label_year(year: int, *, is_split: bool) -> str:
    return f"{year}/{(year + 1) % 100:02}" if is_split else str(year)
