"""Describe changes in a meeting's headcount: “Attendance changed from 9 to 8: the NHS representative left.”"""

import json
from dataclasses import replace
from typing import Any

from governance.audit.field_changes import Line
from governance.models import Attendance, LedgerEntry, Meeting
from governance.models.hiding.reader import unredacted


def add_headcount_changes(meeting: Meeting, lines: list[Line]) -> list[Line]:
    """Return the meeting's timeline lines, with a sentence added to each one that changed the headcount."""
    attendance = {
        f"attendance:{attendance.pk}": attendance for attendance in meeting.attendance.select_related("membership")
    }
    entries = LedgerEntry.objects.filter(subject__in=attendance, payload__isnull=False).order_by("seq")
    notes: dict[int, str] = {}
    present: dict[str, bool] = {}
    with unredacted():  # only states and times are shown
        payloads = list(entries.values_list("seq", "subject", "payload__canonical"))
    for seq, subject, text in payloads:
        row = json.loads(text)["row"]
        before = sum(present.values())
        was_known = subject in present
        present[subject] = _is_present(row)
        after = sum(present.values())
        if was_known and before != after:
            seat = attendance[subject].membership.get_seat_display()
            notes[seq] = f"Attendance changed from {before} to {after}: the {seat} {_describe_change(row)}."
    return [
        replace(line, sentence=f"{line.sentence} {notes[line.seq]}") if line.seq in notes else line for line in lines
    ]


def _is_present(row: dict[str, Any]) -> bool:
    """Return whether the member is recorded as present until the end."""
    stretches = row.get("came_back") or []
    left = stretches[-1].get("left") if stretches else row.get("left_at")
    return row["state"] == Attendance.State.PRESENT and not left


def _describe_change(row: dict[str, Any]) -> str:
    if row["state"] != Attendance.State.PRESENT:
        return "was absent"
    return "was present" if _is_present(row) else "left"
