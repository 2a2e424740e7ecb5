"""A slow, simple reference implementation of search, with no index or arrays, to test the backends against."""

from calendar import day_name
from collections import Counter
from collections.abc import Iterable
from dataclasses import replace
from datetime import date, datetime, time, timedelta
from itertools import chain
from math import asin, cos, log, radians, sin, sqrt

from search.backends import duplicates
from search.documents import FACETS, Point, SearchDocument, half_hours
from search.lib import analysis
from search.query import Preference, SearchRequest
from search.ranking import weights
from signpost import settable_clock

WEIGHTS = (8, 5, 3, 1)


def texts(document: SearchDocument) -> list[list[str]]:
    return [analysis.tokens(text) for text in (document.title, document.other_names, document.terms, document.body)]


def miles_between(here: Point, there: Point) -> float:
    """The haversine formula."""
    north, east = radians(there.latitude - here.latitude), radians(there.longitude - here.longitude)
    across = sin(north / 2) ** 2 + cos(radians(here.latitude)) * cos(radians(there.latitude)) * sin(east / 2) ** 2
    return 2 * 3958.7613 * asin(sqrt(across))


def distance(document: SearchDocument, request: SearchRequest) -> float:
    if document.reaches_anywhere or not request.near:
        return 0
    return min(miles_between(request.near.point, place.point) for place in document.places)


def codes(document: SearchDocument, facet: str) -> frozenset[str]:
    return frozenset({document.kind}) if facet == "kind" else document.codes.get(facet, frozenset())


def is_for_ages(document: SearchDocument, low: float, high: float) -> bool:
    """An age in whole years lasts until the next birthday."""
    minimum, maximum = document.minimum_age or 0, document.maximum_age
    old_enough = minimum <= high if high % 1 else minimum < high + 1
    return old_enough and (maximum is None or (low <= maximum if maximum % 1 else low < maximum + 1))


def fits(document: SearchDocument, request: SearchRequest, leaving_out: str = "") -> bool:
    """Return whether the document passes the hard filters, ignoring the facet `leaving_out`."""
    if document.id in request.excluded:
        return False
    if request.age is not None and not is_for_ages(document, request.age, request.age):
        return False
    if request.miles is not None and distance(document, request) > request.miles:
        return False
    if not all(matches_preference(replace(document, told={}), demand, request) for demand in request.demands):
        return False
    return all(
        (all if facet == "access" else any)(code in codes(document, facet) for code in chosen)
        for facet, chosen in request.filters.items()
        if facet != leaving_out
    )


def matches_preference(document: SearchDocument, preference: Preference, request: SearchRequest) -> bool:
    if preference.within is not None:
        return distance(document, request) <= preference.within
    if preference.ages:
        return is_for_ages(document, *preference.ages)
    named = set(analysis.tokens(f"{document.title} {document.other_names} {document.terms}"))
    if preference.concepts:
        return named.isdisjoint(analysis.query_terms(preference.words))
    having = document.codes.get(preference.filter, frozenset())
    if preference.refused:
        return not having or bool(having.difference(preference.codes))
    does = not (having | document.told.get(preference.filter, frozenset())).isdisjoint(preference.codes)
    if preference.hours and (known := document.codes.get("hour")):
        does = does and not known.isdisjoint(half_hours(preference.hours))
    if not codes(document, "day").isdisjoint(preference.on_days) and (known := codes(document, "slot")):
        does = does and any(f"{day}-{part}" in known for day in preference.on_days for part in preference.codes)
    if preference.dates:
        starts = [start.astimezone(settable_clock.LONDON) for start in document.occurrences]
        then = [start for start in starts if any(first <= start.date() <= last for first, last in preference.dates)]
        is_dated = bool(then if preference.filter == "time" else starts or document.closed)
        does = (does and not is_dated) or any(is_on(document, start, preference) for start in then)
    return does or (bool(preference.words) and named.issuperset(analysis.query_terms(preference.words)))


def is_on(document: SearchDocument, start: datetime, preference: Preference) -> bool:
    """Return whether any remaining minute of the occurrence, on its first day, is in the requested hours."""
    length = document.ends.get(start, start + timedelta(hours=1)) - start
    minutes = [start + timedelta(minutes=step) for step in range(length // timedelta(minutes=1))]
    left = [minute.time() for minute in minutes if minute >= settable_clock.now() and minute.date() == start.date()]
    return any(opens <= item < closes for item in left for opens, closes in preference.hours or [(time.min, time.max)])


def results(documents: Iterable[SearchDocument], request: SearchRequest, leaving_out: str = "") -> list[SearchDocument]:
    """Return the matching documents, unordered."""
    asked = analysis.query_terms(request.words)
    having = {document.id: set(chain(*texts(document))) for document in documents}
    full = [document for document in documents if having[document.id].issuperset(asked)]
    if not in_scope(full, request):
        full = [document for document in documents if not set(chain(*texts(document)[:3])).isdisjoint(asked)]
    return [document for document in in_scope(full, request) if fits(document, request, leaving_out)]


def in_scope(documents: Iterable[SearchDocument], request: SearchRequest) -> list[SearchDocument]:
    wanted = request.with_decisions or "decision" in request.filters.get("kind", ())
    return [document for document in documents if wanted or document.kind != "decision"]


def facets(documents: list[SearchDocument], request: SearchRequest) -> dict[str, dict[str, int]]:
    counted = {}
    for facet in FACETS:
        among = results(documents, request, leaving_out="" if facet == "access" else facet)
        counts = Counter(code for document in among for code in codes(document, facet))
        if counts:
            counted[facet] = dict(counts)
    return counted


def scores(documents: list[SearchDocument], request: SearchRequest) -> dict[str, float]:
    """Return FTS5's BM25 scores, in which the weighted frequencies of all fields saturate together."""
    fields = {document.id: texts(document) for document in documents}
    lengths = {document_id: sum(map(len, values)) for document_id, values in fields.items()}
    average = sum(lengths.values()) / (len(documents) or 1) or 1
    score: Counter[str] = Counter()
    for token in analysis.query_terms(request.words):
        frequencies = {
            item: sum(w * f.count(token) for w, f in zip(WEIGHTS, values, strict=True))
            for item, values in fields.items()
        }
        number = sum(map(bool, frequencies.values()))
        idf = max(log((len(documents) - number + 0.5) / (number + 0.5)), 0) or 1e-6
        for item, times in frequencies.items():
            score[item] += idf * times * 2.2 / (times + 1.2 * (0.25 + 0.75 * lengths[item] / average)) if times else 0
    return score


def static_boosts(documents: list[SearchDocument], score: dict[str, float], today: date) -> dict[str, float]:
    """Return each result's multiplier for dates, freshness and near-duplicates."""
    boosts = {}
    for document in documents:
        age = (today - document.confirmed_on).days if document.confirmed_on else None
        soon = any(0 <= (moment.date() - today).days <= 14 for moment in document.occurrences)
        boosts[document.id] = (weights().soon if soon else 1) * (
            1 if age is None else weights().fresh if age < 183 else weights().overdue if age >= 365 else 1
        )
    seen: set[int] = set()
    for document in sorted(documents, key=lambda each: (-score[each.id] * boosts[each.id], alphabetical(each))):
        keys = duplicates.keys(document)
        boosts[document.id] *= 1 if seen.isdisjoint(keys) else weights().twin
        seen.update(keys)
    return boosts


def next_start(document: SearchDocument, request: SearchRequest) -> float:
    """Return the next start on a selected day, or infinity if there is none."""
    chosen = {day for day in map(str.lower, day_name) if day in request.filters.get("day", ())}
    to_come = [start for start in document.occurrences if start >= settable_clock.now()]
    on_them = [start for start in to_come if not chosen or day_name[start.weekday()].lower() in chosen]
    return min((start.timestamp() for start in on_them), default=float("inf"))


def has_all_words(document: SearchDocument, request: SearchRequest) -> bool:
    return set(chain(*texts(document))).issuperset(analysis.query_terms(request.words))


def alphabetical(document: SearchDocument) -> tuple[str, str]:
    return " ".join(analysis.plain(document.title)) or document.title, document.id
