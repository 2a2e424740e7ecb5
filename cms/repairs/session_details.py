"""Fill in the details of sessions from releases 1 to 4, which had them in their notes."""

from typing import Any

from django.db.models import QuerySet

from cms.repairs.once import run_once
from localoffer.listings.edits.undo_log import serialize_values
from localoffer.models import PlanRow, Schedule
from localoffer.schedules.details import NO_DETAILS
from localoffer.schedules.session_notes import TEXT_FIELDS, extract_details

_NO_TEXT = dict.fromkeys(TEXT_FIELDS, "")


@run_once("session details")
def convert_session_notes() -> None:
    _convert_undo_logs()  # first, because it reads the notes as they were
    _convert_rows(Schedule.objects.all())
    _convert_rows(Schedule.history.all())


def _convert_rows(rows: QuerySet[Any]) -> None:
    """Write no history, so that imports do not mistake this for an edit."""
    empty = NO_DETAILS._asdict()
    for texts in rows.filter(**empty).exclude(**_NO_TEXT).values("pk", *TEXT_FIELDS):
        pk = texts.pop("pk")
        values = extract_details(texts)
        if values != texts | empty:
            rows.filter(pk=pk).update(**values)


def _convert_undo_logs() -> None:
    for pk, journal in PlanRow.objects.values_list("pk", "journal").iterator():
        converted = [_convert_entry(entry) for entry in journal]
        if converted != journal:
            PlanRow.objects.filter(pk=pk).update(journal=converted)


def _convert_entry(entry: list[Any]) -> list[Any]:
    match entry:
        case ["removed", "schedule", old]:
            return ["removed", "schedule", serialize_values(extract_details(old))]
        case ["changed", "schedule", pk, old] if old.keys() & TEXT_FIELDS:
            current = Schedule.objects.filter(pk=pk).values(*TEXT_FIELDS).first() or _NO_TEXT
            return ["changed", "schedule", pk, serialize_values(extract_details({**current, **old}))]
    return entry
