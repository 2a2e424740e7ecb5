"""The document format that both backends index."""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from datetime import date, datetime, time
from itertools import product
from types import MappingProxyType

# The facets, in display order.
FACETS = (
    "need", "topic", "kind", "day", "time", "season", "cost", "access", "referral", "diagnosis", "delivery", "language",
)  # fmt: skip
# Facets that only the query parser uses: whether a carer stays, whether an EHC plan is needed, the day and part of
# day (`slots`), the `half_hours`, and whether it runs "fortnightly" or "monthly". The pipeline adds `focus` (see
# `pipeline.browsing`) and `venues`. `access_partly` and `access_no` hold the access codes with those answers.
# Only a school from the national register has the last two: its type, and the phases that it covers.
SCHOOL = "school"
SCHOOL_PHASE = "phase"
# The dates, in ISO format, of a short run that has no occurrences because its days or times are not known.
PERIOD = "period"
HIDDEN_FACETS = (
    "carer", "plan", "slot", "hour", "rhythm", "focus", "venues", "access_partly", "access_no", PERIOD,
    "sessions", SCHOOL, SCHOOL_PHASE,
)  # fmt: skip
MAINSTREAM = "mainstream"
WITH_BASE = "mainstream_with_base"
SPECIAL = "special"
# A school with none of these phases is a nursery school.
LATER_PHASES = ("primary", "secondary", "post_16")
# With a need code, this is the `focus` code of a school whose base is for that need.
BASE_PREFIX = "base:"
# The `venues` codes: there are several, and their `access` codes differ.
SEVERAL_VENUES = "several"
MIXED_ACCESS = "mixed_access"
# With an access code, this names the card field that says how that need is partly met.
PARTLY_PREFIX = "partly:"
# The card field with the searches that a page is pinned for, one to a line.
NAMES = "names"

# Occurrences are indexed this far ahead, which covers the next instance of any named day or holiday.
HORIZON_DAYS = 400
# The `day` codes.
DAYS = ("monday", "tuesday", "wednesday", "thursday", "friday", "saturday", "sunday")
# The `time` codes, with their start and end.
DAY_PARTS = {"morning": (time.min, time(12)), "afternoon": (time(12), time(17)), "evening": (time(17), time.max)}
_HALF_HOURS = tuple(time(hour, minute) for hour in range(24) for minute in (0, 30))
SCHEDULE_FACETS = frozenset({"day", "time", "season"})
# The codes of the facets that must be true of the same session.
SESSION_CODES = {
    "day": DAYS,
    "time": tuple(DAY_PARTS),
    "season": ("term_time", "school_holidays"),
    "cost": ("free", "under_5", "under_10", "carer_free"),
}
# The `sessions` code of a document that has `sessions`.
VARIED_SESSIONS = "varied"
GUIDE_KINDS = ("guide", "apply")
# The kinds that are read instead of attended, so that they have no day, time or setting.
ADVICE_KINDS = ("guide", "apply", "contact", "decision")
# The kinds that a child goes to.
PLACE_KINDS = ("activity", "event", "childcare", "setting")
# The kinds that are "things to do".
HAPPENING = ("activity", "event")
# The second `kind` code of a listing that is a place to go, such as a park or a museum.
PLACE = "place"
# The kinds that answer a wish for a day out.
OUTING_KINDS = (*HAPPENING, PLACE)
# The `access` code of a venue that is under cover.
INDOORS = "indoors"
LEISURE_TOPIC = "things-to-do"
# The `focus` code of a document that is not meant for particular needs.
ALL_NEEDS = "all_needs"
# The `focus` code of a listing that is full.
NO_SPACES = "no_spaces"
# The `focus` codes of a listing that has a wait for a place, and of one with no session after today.
HAS_WAIT = "has_wait"
ENDING = "ending"
# The `focus` code of a page of a sentence or two.
STUB = "stub"
# The `focus` code of a priority of the main plan.
MAIN_PLAN = "main_plan"
# Facets whose codes are combined with AND ("step-free and a hoist"). The others use OR.
CONJUNCTIVE_FACETS = frozenset({"access"})
# The kinds of the site's other pages and its files, which are results only if `SearchRequest.page_ids` has them.
PAGE = "page"
TOPIC = "topic"
TRANSLATION = "translation"
STRATEGY = "strategy"
CONSULTATION = "consultation"
FILE = "file"
PRIORITY = "priority"
BOARD = "board"
NEWS = "news"
OLD_NEWS = "old_news"
PAGE_KINDS = (PAGE, TOPIC, TRANSLATION, STRATEGY, CONSULTATION, FILE, PRIORITY, BOARD, NEWS, OLD_NEWS)
# A glossary entry is never a result. It is shown above them.
DEFINITION = "definition"
SITE_KINDS = (*PAGE_KINDS, DEFINITION)


def slots(days: Iterable[str], parts: Iterable[str]) -> tuple[str, ...]:
    """Return the `slot` code for each day and part of day.

    Without slots, a club on Saturday afternoons and Monday mornings would match "Saturday morning".
    """
    return tuple(f"{day}-{part}" for day, part in product(days, parts))


def half_hours(hours: Iterable[tuple[time, time]]) -> tuple[str, ...]:
    """Return the `hour` codes ("15:30") for the half hours that overlap these time ranges."""
    codes = []
    for opens, closes in hours:
        first = opens.replace(minute=opens.minute // 30 * 30, second=0, microsecond=0)
        codes += [f"{start:%H:%M}" for start in _HALF_HOURS if start == first or first < start < closes]
    return tuple(dict.fromkeys(codes))


@dataclass(frozen=True, slots=True)
class Point:
    """A latitude and longitude, in degrees."""

    latitude: float
    longitude: float


@dataclass(frozen=True, slots=True)
class DocumentPlace:
    """A venue. `label` is shown on the result card, such as "CV6".

    When a document has several venues, `occurrences` (None means the document's) and `card` hold the values for this
    one, so that a card is accurate for the venue it names. `times` holds its `day`, `time`, `slot`, `hour` and `season`
    codes. `access` holds its access codes, and is None unless the venues differ in them. Only then can `point` be None.
    """

    point: Point | None
    label: str = ""
    occurrences: tuple[datetime, ...] | None = None
    card: Mapping[str, str] = field(default_factory=lambda: MappingProxyType({}))
    times: frozenset[str] = frozenset()
    access: frozenset[str] | None = None


@dataclass(frozen=True, slots=True)
class DocumentSession:
    """A session, with the ages and `cost` codes that apply to it.

    `times` is as in `DocumentPlace`. `occurrences` maps each start to its end. `point` is None unless the session
    belongs to one venue. `card` holds its "when", "ages" and "cost".
    """

    minimum_age: float | None = None
    maximum_age: float | None = None
    costs: frozenset[str] = frozenset()
    times: frozenset[str] = frozenset()
    occurrences: Mapping[datetime, datetime | None] = field(default_factory=lambda: MappingProxyType({}))
    point: Point | None = None
    card: Mapping[str, str] = field(default_factory=lambda: MappingProxyType({}))


@dataclass(frozen=True, slots=True)
class SearchDocument:
    """A listing, guide, decision, page or glossary entry, as it is indexed.

    - `id`: the public ID, which is an ORUK ID, a guide's slug or `<source>:<id>`.
    - `title`, `other_names`, `terms`, `body`: the text fields, in descending order of weight.
    - `codes`: stable codes by facet. A missing facet means "unknown", never "no".
    - `told`: codes inferred from the text for facets with none set. They match soft filters only.
    - `occurrences`: start times within the horizon. `ends` maps a start to its end, if known.
    - `card`: display text for the results page (cost, ages, times, waiting list).
    - `signs`: match keys for de-duplication (postcodes, phone numbers and URLs).
    - `sessions`: every session, but only if some have their own ages or price.
    - `is_place_to_go`: it has the `kind` code PLACE as well as its own.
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
    sessions: tuple[DocumentSession, ...] = ()
    is_place_to_go: bool = False

    @property
    def kind_codes(self) -> list[str]:
        return [self.kind, PLACE] if self.is_place_to_go else [self.kind]

    @property
    def reaches_anywhere(self) -> bool:
        """Whether distance is irrelevant, because the service comes to the family or has no known venue."""
        return self.reach != "place" or not any(place.point for place in self.places)
