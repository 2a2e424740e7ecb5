"""The typed parts of a text about days and times, and the result of reading it."""

from dataclasses import dataclass
from enum import IntEnum, StrEnum, auto
from typing import Any, NamedTuple

# A schedule with Open Referral UK's field names.
Session = dict[str, Any]

DAY_CODES = ("MO", "TU", "WE", "TH", "FR", "SA", "SU")
OTHER_SEASON = {"term_time": "school_holidays", "school_holidays": "term_time"}


class Kind(IntEnum):
    """The type of a part. Each comment gives an example, then the part's value if it has one."""

    DAY = auto()  # “Tues”: ("TU",)
    DAYS = auto()  # “Tuesdays”, “every Tuesday”, “Mon-Wed”: day codes
    MONTHLY_DAYS = auto()  # “1st and 3rd Saturday”: ("1SA", "3SA")
    DATES = auto()  # “16 Feb”, “16 and 18 Feb”: WrittenDates
    PERIOD = auto()  # “15-19 Feb”, “from 5 Jan”: the first and last WrittenDate, or None
    MONTH = auto()  # “August”: 8
    MONTH_RANGE = auto()  # “April to October”: (4, 10)
    HOURS = auto()  # “4-6pm”, “4pm”: one or two Clocks
    PART_OF_DAY = auto()  # “evenings”: the range of hours in which it starts
    SEASON = auto()  # “term time”: a Season code
    HOLIDAY = auto()  # “summer holidays”, “half term”
    BANK_HOLIDAY = auto()
    REPEAT = auto()  # “fortnightly”: a Repeat
    EXCEPTION = auto()  # “not in August”: the parts that are left out
    NO_TIMES = auto()  # “by appointment”
    VAGUE = auto()  # “usually”, “tbc”
    STOPPED = auto()  # “suspended”
    # The grammar builds the kinds above from these.
    CLOCK = auto()  # “4.30”: a Clock
    NUMBER = auto()  # “4”, “four”: 4
    ORDINAL = auto()  # “4th”: 4, “last”: -1
    YEAR = auto()
    UNIT = auto()  # “weeks”: "week"
    OTHER = auto()  # “alternate”
    EXCEPT = auto()
    CLOSED = auto()
    # These say nothing about time on their own.
    EVERY = auto()
    FROM = auto()
    BETWEEN = auto()
    ONWARDS = auto()
    TO = auto()
    UNTIL = auto()
    AND = auto()
    OR = auto()
    COMMA = auto()
    BRACKET = auto()
    BREAK = auto()  # the end of a sentence or line
    FILLER = auto()
    MINUTES = auto()  # “hour”: 60
    AGE = auto()  # “ages”, “under”
    YEARS = auto()  # “yrs”
    LABEL = auto()  # “ages 8-12”, “juniors”, “£3”
    REMARK = auto()  # “booking”
    WORD = auto()  # any other word

    @property
    def is_about_time(self) -> bool:
        return self < Kind.EVERY


DAY_KINDS = (Kind.DAY, Kind.DAYS, Kind.MONTHLY_DAYS)


class Part(NamedTuple):
    """Some words with one meaning. `start` and `end` are their positions in the whole text."""

    kind: Kind
    value: Any
    text: str
    start: int
    end: int


class Clock(NamedTuple):
    """A time as written. `half` is "am", "pm" or blank, and `is_padded` is true of “07:30”."""

    hour: int
    minute: int = 0
    half: str = ""
    is_padded: bool = False
    has_minutes: bool = False


class WrittenDate(NamedTuple):
    """A date as written, which may not exist. `weekday` is the code of a day named with it."""

    day: int
    month: int
    year: int | None = None
    weekday: str = ""


class Repeat(NamedTuple):
    """Every `interval` units. The unit is "day", "week", "month", "term", "year" or "once"."""

    unit: str
    interval: int = 1


class Doubt(StrEnum):
    """A reason for an editor to check a reading."""

    UNREAD = "Some words were not understood"
    AM_OR_PM = "The times could be morning or evening"
    NO_DAYS = "It does not say which days"
    NO_HOURS = "It does not give a start time"
    WHICH_WEEKS = "It does not say which weeks"
    WHICH_SESSION = "It is not clear which details go with which day"
    DISAGREE = "Its days, dates or times disagree"
    NO_YEAR = "A date has no year"
    BAD_DATE = "A date does not exist, or the dates are out of order"
    NO_END = "It could be one date or every week"
    PART_OF_YEAR = "It runs for part of the year, but gives no dates"
    DAYS_OFF = "It has days off that need entering as cancelled dates"


@dataclass(frozen=True, slots=True)
class Reading:
    """The sessions in a text, which are only a best guess if there are doubts."""

    sessions: list[Session]
    doubts: tuple[Doubt, ...] = ()

    @property
    def is_sure(self) -> bool:
        return not self.doubts
