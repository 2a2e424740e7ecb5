"""Find the rows related to a row: its meeting or edition, and the decisions or items it concerns, replaces or arose
from.

Text about a matter is repeated wherever the matter returns. Redaction, erasure and legal holds use these relations
to find how far it may have spread.
"""

import re
from collections.abc import Callable, Collection, Iterable, Iterator
from typing import Any

from django.apps import apps
from django.db.models import Q

from governance.models.hiding.kinds import KINDS
from signpost.caching.lookups import cache_until_changed

_CONTAINERS = {name: kind.containers for name, kind in KINDS.items() if kind.containers}
_DEPENDENCIES = {name: kind.depends_on for name, kind in KINDS.items() if kind.depends_on}
# Models whose text is carried into other rows.
_MATTERS = ("decision", "agendaitem")
# Models that may mention anything considered at their meeting.
_MEETING_WIDE = ("agendaitem", "paper", "minutes", "meetingaction")
# Models into which Signpost writes the text of plans and indicators.
_QUOTING = ("pin", "boardreport", "reportparagraph")
# The scope of board reports, which quote the plan, indicators and documents to any body, and of meetings that had one.
REPORTS = "reports"
# The start of the file name of a report that Signpost wrote.
REPORT_FILE_NAME = r"^(briefing-note|exempt-annex|highlight-report|inspection-pack|scrutiny-responses)-"
# The setting of a live block in a snapshot's canonical JSON.
_LIVE_BLOCK = re.compile(r'"(priority|indicator)":"(\d+)"')


def by_kind(subjects: Iterable[str]) -> dict[str, list[int]]:
    """Group ledger subjects into lists of IDs by model name."""
    ids: dict[str, list[int]] = {}
    for subject in subjects:
        kind, _, number = subject.partition(":")
        ids.setdefault(kind, []).append(int(number))
    return ids


def _load_targets(
    kind: str, numbers: tuple[int, ...], lookups: tuple[tuple[str, str], ...]
) -> dict[str, frozenset[str]]:
    rows = _rows(kind).filter(pk__in=numbers).order_by().values("pk", *(path for _, path in lookups))
    return {f"{kind}:{row['pk']}": frozenset(_lookup_targets(lookups, row)) for row in rows}


_load_cached_targets = cache_until_changed(_load_targets)
_Loader = Callable[..., dict[str, frozenset[str]]]


def cached_related_subjects(subjects: Collection[str]) -> dict[str, frozenset[str]]:
    """Return `related_subjects` for display, repeating only the queries whose tables have changed."""
    return related_subjects(subjects, _load_cached_targets)


def related_subjects(subjects: Collection[str], load: _Loader = _load_targets) -> dict[str, frozenset[str]]:
    """Map each subject to itself, its containers (such as `meeting:3`) and its transitive dependencies."""
    dependencies = _dependency_graph(subjects, load)
    containers = _follow_lookups(subjects, _CONTAINERS, load)
    return {subject: containers[subject] | _reachable(subject, dependencies) for subject in subjects}


def repeat_scopes(subject: str) -> frozenset[str]:
    """Return the scopes whose text the row may repeat.

    These are its related rows and their editions; for agendas, minutes and actions, everything else at the same
    meeting; every edition submitted to the same body; and what a snapshot or report quotes. The narrower scopes of
    `copy_of()` and `quote_of()` say which records the row is a copy of.
    """
    belongs = related_subjects([subject])[subject]
    near = by_kind(belongs)
    containers = _follow_lookups(_matters(belongs), _CONTAINERS).values()
    about = {place for places in containers for place in places if not place.startswith("meeting:")}
    at_meeting = _business_of_meetings(near.get("meeting", ())) if _kind(subject) in _MEETING_WIDE else ()
    submitted = _iter_submitted_scopes(near.get("meeting", ()), near.get("body", ()))
    scopes = belongs.union(about, at_meeting, submitted, _quoted_by(subject, near))

    if _kind(subject) == "minutes":
        originals = belongs.union(at_meeting)
    else:
        originals = frozenset(row for row in belongs | about if _kind(row) not in ("meeting", "body"))
    quoted = scopes if _kind(subject) in _QUOTING else ()
    return scopes.union(map(copy_of, {subject, *originals}), map(quote_of, quoted))


def copy_of(subject: str) -> str:
    """Return the scope of a row, the rows that arose from it, and its minutes."""
    return f"copy-of-{subject}"


def quote_of(scope: str) -> str:
    """Return the scope of only the snapshots and reports in `scope`."""
    return f"quote-of-{scope}"


def _iter_submitted_scopes(meetings: Collection[int], bodies: Collection[int]) -> Iterator[str]:
    """Yield the editions, and their documents, that were submitted to these bodies or those of these meetings."""
    if not meetings and not bodies:
        return
    submissions = _rows("Submission").filter(Q(body__meetings__in=meetings) | Q(body__in=bodies))
    editions = submissions.values_list("passage__edition", "passage__edition__document")
    for edition, document in editions.order_by().distinct():
        yield f"edition:{edition}"
        yield f"document:{document}"


def _quoted_by(subject: str, near: dict[str, list[int]]) -> set[str]:
    """Return the scopes of the plans and indicators that a snapshot shows, or `REPORTS` for a report or its meeting."""
    kind, _, pk = subject.partition(":")
    if kind != "pin":
        return {REPORTS} if "boardreport" in near or _had_report(near.get("meeting", ())) else set()
    content = _rows("Pin").filter(pk=pk).values_list("content", flat=True).first() or ""
    shown = by_kind(f"{name}:{number}" for name, number in _LIVE_BLOCK.findall(content))
    plans = _rows("Priority").filter(pk__in=shown.get("priority", ()))
    measures = _rows("HistoricalMeasure").filter(priority__year__edition__in=near.get("edition", ()))
    compared = _rows("HistoricalIndicator").filter(id__in=shown.get("indicator", ())).exclude(compare_with=None)
    indicators = {
        *shown.get("indicator", ()),
        *measures.values_list("indicator", flat=True),
        *compared.values_list("compare_with", flat=True),
    }
    return {
        *(f"document:{document_id}" for document_id in plans.values_list("year__edition__document", flat=True)),
        *(f"indicator:{indicator_id}" for indicator_id in indicators),
    }


def _had_report(meetings: Collection[int]) -> bool:
    if not meetings:
        return False
    return _rows("Paper").filter(meeting__in=meetings, file__name__regex=REPORT_FILE_NAME).exists()


def editions_of(
    subjects: Collection[str], related: dict[str, frozenset[str]] | None = None
) -> dict[str, frozenset[int]]:
    """Map each subject to the editions it concerns, directly or through its dependencies.

    Pass the subjects' `related_subjects` if they are already loaded.
    """
    belong = related or related_subjects(subjects)
    containers = _follow_lookups(
        _matters(container for belongs in belong.values() for container in belongs), _CONTAINERS
    )
    about = {
        row: belongs.union(*(containers.get(container, ()) for container in belongs)) for row, belongs in belong.items()
    }
    return {row: frozenset(by_kind(named).get("edition", ())) for row, named in about.items()}


def dependent_decisions(subjects: Iterable[str]) -> set[int]:
    """Return the IDs of the decisions among these subjects or transitively dependent on them."""
    seen = unseen = _matters(subjects)
    while unseen:
        numbers = by_kind(unseen)
        dependents = set()
        for kind in _MATTERS:
            condition = Q(pk__in=[])
            for name, lookup in _DEPENDENCIES[kind]:
                condition |= Q(**{f"{lookup}__in": numbers.get(name, [])})
            dependents |= {f"{kind}:{pk}" for pk in _rows(kind).filter(condition).values_list("pk", flat=True)}
        unseen = dependents - seen
        seen = seen | unseen
    return set(by_kind(seen).get("decision", ()))


def _matters(subjects: Iterable[str]) -> set[str]:
    return {subject for subject in subjects if _kind(subject) in _MATTERS}


def _kind(subject: str) -> str:
    return subject.partition(":")[0]


def _business_of_meetings(meetings: Collection[int]) -> set[str]:
    """Return the items and decisions of these meetings and their continuations, with their dependencies."""
    first = {f"meeting:{pk}" for pk in meetings}
    meeting_ids = by_kind(_dependency_graph(first)).get("meeting", ())
    items = {
        f"agendaitem:{pk}" for pk in _rows("AgendaItem").filter(meeting__in=meeting_ids).values_list("pk", flat=True)
    }
    decided = _rows("Decision").filter(agenda_item__meeting__in=meeting_ids).values_list("pk", flat=True)
    return set(_dependency_graph(items | {f"decision:{pk}" for pk in decided}))


def _dependency_graph(subjects: Iterable[str], load: _Loader = _load_targets) -> dict[str, frozenset[str]]:
    """Map these subjects, and each of their transitive dependencies, to its direct dependencies."""
    graph: dict[str, frozenset[str]] = {}
    unseen = set(subjects)
    while unseen:
        new = _follow_lookups(unseen, _DEPENDENCIES, load)
        graph |= new
        unseen = {container for above in new.values() for container in above} - graph.keys()
    return graph


def _reachable(subject: str, above: dict[str, frozenset[str]]) -> frozenset[str]:
    seen = {subject}
    unseen = [subject]
    while unseen:
        new = above[unseen.pop()] - seen
        seen |= new
        unseen += new
    return frozenset(seen)


def _follow_lookups(
    subjects: Iterable[str], lookups: dict[str, tuple[tuple[str, str], ...]], load: _Loader = _load_targets
) -> dict[str, frozenset[str]]:
    """Follow the lookups from each subject, with one query per model."""
    targets: dict[str, frozenset[str]] = dict.fromkeys(subjects, frozenset())
    for kind, numbers in by_kind(targets).items():
        if kind in lookups:
            targets |= load(kind, tuple(sorted(numbers)), lookups[kind])
    return targets


def _lookup_targets(lookups: Iterable[tuple[str, str]], row: dict[str, Any]) -> Iterator[str]:
    for name, path in lookups:
        if row[path] is not None:
            yield f"{name}:{row[path]}"


def _rows(kind: str) -> Any:
    return apps.get_model("governance", kind)._base_manager
