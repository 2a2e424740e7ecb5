"""Field provenance: use the history to tell values entered by a person from imported ones."""

import re
from collections import defaultdict
from collections.abc import Collection, Mapping
from typing import Any

from django.db import models

from localoffer.models import Schedule
from localoffer.taxonomy.actions import MERGED

IMPORTED = "Imported from "
UNDONE = "Import undone: "
_BULK_UNDONE = "Undone: "
# Providers are not Django users, so the change reason identifies their edits.
BY_PROVIDER = "By the provider"
# An automatic flag was raised or withdrawn, which is not an edit.
DATES_CHECKED = "Dates compared with the description"
# An answer in Check times. It lasts only while the source's words do, so it does not hold back an import.
TIMES_CHECKED = "Times checked"
# A nightly change of dates, which leaves the editor's approval of the calendar in force.
CALENDAR_READ = "Dates read from the calendar"
# An erasure rewrites the history, so its entry names the field instead of showing a change.
ERASED_REASON = "Personal details erased"
_ERASED_FIELD = f"{ERASED_REASON} from "
# Marks a whole relation (schedules, prices and so on) as edited by a person.
WHOLE = "*"
EMPTY_VALUES: tuple[Any, ...] = (None, "", [], {})
COLUMN_SUFFIX = " (column)"
NOTES_HEADING = re.compile(r"note|comment", re.IGNORECASE)


def import_change_reason(act: str, source: str, plan: int) -> str:
    """Return the history change reason for an import (`IMPORTED`) or its undo (`UNDONE`)."""
    return f"{act}{source[:60]} (import {plan})"


def bulk_change_reason(plan: int, *, undone: bool = False) -> str:
    """Return the history change reason for a bulk action or edited spreadsheet. Both count as a person's edit."""
    reason = f"Bulk change {plan}"
    return _BULK_UNDONE + reason if undone else reason


def erased_change_reason(field: str) -> str:
    return f"{_ERASED_FIELD}{field}"


def get_manually_cancelled_dates(schedule: Schedule) -> set[str]:
    """Return the currently cancelled dates that a person cancelled."""
    manual: set[str] = set()
    before: set[str] = set()
    history = schedule.history.order_by("history_id")
    for days, change_reason, user in history.values_list("except_dates", "history_change_reason", "history_user_id"):
        current = set(days or ())
        if _is_by_person(change_reason or "", user):
            manual |= current - before
        manual &= current
        before = current
    return manual


def get_manually_edited_fields(
    model: type[models.Model], owner: str, keys: Collection[Any], *, whole: bool = False
) -> dict[Any, set[str]]:
    """Map each of `keys` (values of the `owner` field) to the fields last set by a person, or to `WHOLE`.

    A field overwritten by an import no longer counts, unless that import is undone. Term merges and undone bulk
    changes are ignored.
    """
    history = model.history.filter(**{f"{owner}__in": list(keys)})  # type: ignore[attr-defined]  # simple-history's
    by_person = models.Q(history_user_id__isnull=False) | models.Q(history_change_reason__startswith=BY_PROVIDER)
    manual_entries = history.filter(by_person).exclude(history_change_reason__startswith=IMPORTED)
    owners = set(manual_entries.exclude(history_change_reason__startswith=UNDONE).values_list(owner, flat=True))
    if not owners:
        return {}
    names = [field.attname for field in model._meta.concrete_fields]
    pk = model._meta.pk.attname
    edited: dict[Any, set[str]] = defaultdict(set)
    replaced: dict[Any, set[str]] = defaultdict(set)
    last: dict[Any, dict[str, Any]] = {}
    undone = set()
    reversals = history.filter(history_change_reason__startswith=_BULK_UNDONE)
    for key, reason in reversals.values_list(owner, "history_change_reason"):
        undone |= {(key, reason), (key, reason.removeprefix(_BULK_UNDONE))}
    for entry in history.filter(**{f"{owner}__in": owners}).order_by("history_id").values():
        before = last.get(entry[pk])
        last[entry[pk]] = entry
        key = entry[owner]
        reason = entry["history_change_reason"]
        if reason in (MERGED, TIMES_CHECKED, CALENDAR_READ) or (key, reason) in undone:
            continue
        if entry["history_type"] == "+" and not whole:
            edited[key] = set()
            replaced[key] = set()
            before = None
        changed = _find_changed_fields(entry, before, names)
        changed = {WHOLE} if whole and changed else changed
        change_reason = reason or ""
        if change_reason.startswith(UNDONE):
            edited[key] |= replaced[key] & changed
        elif _is_by_person(change_reason, entry["history_user_id"]):
            edited[key] |= changed
        else:
            replaced[key] |= edited[key] & changed
            edited[key] -= changed
    return dict(edited)


def _find_changed_fields(entry: dict[str, Any], before: dict[str, Any] | None, names: list[str]) -> set[str]:
    reason = entry["history_change_reason"] or ""
    if reason.startswith(_ERASED_FIELD):
        return {reason.removeprefix(_ERASED_FIELD)}
    if before is None:
        return {name for name in names if entry[name] not in EMPTY_VALUES}
    if entry["history_type"] == "-":
        return set(names)
    return {name for name in names if entry[name] != before[name]}


def _is_by_person(change_reason: str, user_id: int | None) -> bool:
    """Return whether a provider or a member of staff made a change. Running an import does not count."""
    if change_reason.startswith(BY_PROVIDER):
        return True
    return user_id is not None and not change_reason.startswith((IMPORTED, UNDONE))


def get_unpublished_cells(extra: Mapping[str, Any]) -> dict[str, str]:
    """Return the cells of unpublished columns that `extra` holds, keyed by the table's own headings."""
    return {key.removesuffix(COLUMN_SUFFIX): cell for key, cell in extra.items() if key.endswith(COLUMN_SUFFIX)}
