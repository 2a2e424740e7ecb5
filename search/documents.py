"""What search keeps of one thing that can be found: the only shape both engines index."""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from datetime import date, datetime, time
from itertools import product
from types import MappingProxyType

# The facets of interchange 3, in the order the page shows them.
FACETS = (
    "need", "topic", "kind", "day", "time", "season", "cost", "access", "referral", "diagnosis", "delivery", "language",
)  # fmt: skip
# Of these a question may ask, and no filter offers them: whether a carer stays, whether an EHC plan is needed, which part
# of which day it is on (`slots`), in which `half_hours`, and whether it is on "fortnightly" or "monthly".
ASKED_ALONE = ("carer", "plan", "slot", "hour", "rhythm")
# For so many days ahead all dates of a document are known: whichever day or holiday is named, its next one is within them.
HORIZON_DAYS = 400
# The codes of `day`, from Monday on.
DAYS = ("monday", "tuesday", "wednesday", "thursday", "friday", "saturday", "sunday")
# The codes of `time`, each from when to when.
DAY_PARTS = {"morning": (time.min, time(12)), "afternoon": (time(12), time(17)), "evening": (time(17), time.max)}
_HALF_HOURS = tuple(time(hour, minute) for hour in range(24) for minute in (0, 30))
# A facet whose codes add up ("step-free and a hoist"); codes of every other one are alternatives.
FACETS_THAT_ADD_UP = frozenset({"access"})


def slots(days: Iterable[str], parts: Iterable[str]) -> tuple[str, ...]:
    """The codes of `slot` for these parts of these days. What is on Saturday afternoons and Monday mornings has a code of `day`
    and one of `time` for "Saturday morning", and is not on then."""
    return tuple(f"{day}-{part}" for day, part in product(days, parts))


def half_hours(hours: Iterable[tuple[time, time]]) -> tuple[str, ...]:
    """The codes of `hour` ("15:30") for the half hours that these reach into, each from when to when."""
    found = []
    for opens, closes in hours:
        first = opens.replace(minute=opens.minute // 30 * 30, second=0, microsecond=0)
        found += [f"{each:%H:%M}" for each in _HALF_HOURS if each == first or first < each < closes]
    return tuple(dict.fromkeys(found))


@dataclass(frozen=True, slots=True)
class Point:
    """A place on the map: degrees north and east."""

    latitude: float
    longitude: float


@dataclass(frozen=True, slots=True)
class DocumentPlace:
    """Where something happens. `label` is what a card shows, such as "CV6". Where there are several places,
    `occurrences` are those at this one (None: the document's), and `card` the words that hold here: a card
    says only what holds at the place it names."""

    point: Point
    label: str = ""
    occurrences: tuple[datetime, ...] | None = None
    card: Mapping[str, str] = field(default_factory=lambda: MappingProxyType({}))


@dataclass(frozen=True, slots=True)
class SearchDocument:
    """One listing, guide or decision, as search knows it.

    `id` is what interchange 3 gives out: an ORUK id, a guide's slug or `decision:<id>`. Texts weigh
    in the order title, other_names, terms, body. `codes` holds stable codes per facet; a missing
    facet means "not known", never "no". `told` holds those that its own sentences tell, of facets where nobody set any:
    they fit a wish, and are no filter. `occurrences` are the starts of dated events and sessions
    within the horizon, and `ends` says by their start when they are over, where that is known. `card` holds ready words for the results page (cost, ages, when, waiting). `signs` are
    its postcodes, phone numbers and web addresses, by which another listing of the same thing is known.
    """

    id: str
    kind: str
    url: str
    title: str
    summary: str = ""
    other_names: str = ""
    terms: str = ""
    body: str = ""
    codes: Mapping[str, frozenset[str]] = field(default_factory=lambda: MappingProxyType({}))
    told: Mapping[str, frozenset[str]] = field(default_factory=lambda: MappingProxyType({}))
    places: tuple[DocumentPlace, ...] = ()
    reach: str = "place"
    minimum_age: float | None = None
    maximum_age: float | None = None
    occurrences: tuple[datetime, ...] = ()
    ends: Mapping[datetime, datetime] = field(default_factory=lambda: MappingProxyType({}))
    confirmed_on: date | None = None
    closed: bool = False
    card: Mapping[str, str] = field(default_factory=lambda: MappingProxyType({}))
    signs: frozenset[str] = frozenset()

    @property
    def reaches_anywhere(self) -> bool:
        """Whether a family's postcode says nothing about it: it comes to them, or nobody knows how far it is."""
        return self.reach != "place" or not self.places
