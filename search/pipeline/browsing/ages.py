"""Rank documents by how specifically they serve an age.

A document's `focus` codes hold its age range in whole years. A request prefers the ranges that fit its ages at each of
several levels, so a closer fit matches more preferences.
"""

from collections.abc import Collection, Iterator, Mapping
from itertools import combinations_with_replacement

from search.query import Preference

# An inclusive range of whole years.
Years = tuple[int, int]

OLDEST = 25
# A range of this many years is fully specific, even to a single age.
NARROW_YEARS = 5
CLOSE = 0.8
GOOD = 0.6
LEVELS = (CLOSE, GOOD, 0.5, 0.4, 0.3, 0.25, 0.15)
# Speech therapy for 0 to 18 that is filed under early years has an offer for 0 to 4, so it counts as that range too.
LIFE_STAGE_TOPICS = {"early-years-and-childcare": (0, 4), "preparing-for-adulthood-and-work": (14, OLDEST)}
# The code prefixes: the stated range, the part of it in a life stage, and either of those for a support service.
STATED = "ages"
STAGE = "stage"
SUPPORT = "support"


def get_age_codes(minimum: float | None, maximum: float | None, *, kind: str, topics: Collection[str]) -> Iterator[str]:
    """Yield the `focus` codes for a document's age range. `topics` are those that it specialises in."""
    youngest, oldest = _whole_years(minimum or 0, OLDEST if maximum is None else maximum)
    ranges = [(STATED, (youngest, oldest))]
    for topic, (first, last) in LIFE_STAGE_TOPICS.items():
        # A club for 4 to 11 only touches the early years.
        if topic in topics and youngest <= first and last <= oldest:
            ranges.append((STAGE, (first, last)))
    for prefix, years in ranges:
        yield _code(prefix, years)
        if kind == "service":
            yield _code(SUPPORT, years)


def get_age_preferences(ages: tuple[float, float], *, has_subject: bool) -> list[Preference]:
    """Return the weak preferences for these ages. With a need or topic there is one, so that the subject leads."""
    wanted = _whole_years(*ages)
    fits = {years: _fit(years, wanted) for years in combinations_with_replacement(range(OLDEST + 1), 2)}
    stated = _prefer(fits, GOOD, STATED)
    if has_subject:
        return [stated]
    # A support service is for the whole area, so it goes before one nursery or club that fits as well.
    support = (_prefer(fits, level, SUPPORT) for level in (CLOSE, GOOD))
    return [stated, *support, *(_prefer(fits, level, STATED, STAGE) for level in LEVELS)]


def _prefer(fits: Mapping[Years, float], level: float, *prefixes: str) -> Preference:
    ranges = [years for years, fit in fits.items() if fit >= level]
    return Preference("focus", tuple(_code(prefix, years) for prefix in prefixes for years in ranges), weak=True)


def _fit(served: Years, wanted: Years) -> float:
    """Return the share of the wanted years that are served, reduced in proportion if the served range is wider."""
    shared = min(served[1], wanted[1]) - max(served[0], wanted[0]) + 1
    served_count = served[1] - served[0] + 1
    wanted_count = wanted[1] - wanted[0] + 1
    return shared / wanted_count * min(1, max(wanted_count, NARROW_YEARS) / served_count)


def _whole_years(youngest: float, oldest: float) -> Years:
    return int(min(youngest, OLDEST)), int(min(oldest, OLDEST))


def _code(prefix: str, years: Years) -> str:
    return f"{prefix}:{years[0]}-{years[1]}"
