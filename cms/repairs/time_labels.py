"""Reword the hours in the labels of providers' changes, so that a heading can leave them out.

Releases 1 to 3 stored 24-hour times, and 4 and 5 never said “all day” or “the next morning”.
"""

from datetime import time

from localoffer.models import PatchRow
from signpost.dates import format_hours, format_time

_MAX_LABEL_LENGTH = 300


def reword_hours() -> None:
    for row in PatchRow.objects.filter(key__startswith="schedule-"):
        value = row.based_on or row.proposed or {}
        hours = [time.fromisoformat(value[name]) if value.get(name) else None for name in ("opens", "closes")]
        current = format_hours(*hours)
        if current in row.label:
            continue
        stated = [at for at in hours if at]
        for old in (" to ".join(f"{at:%H:%M}" for at in stated), " to ".join(map(format_time, stated))):
            if old in row.label:
                row.label = row.label.replace(old, current, 1)[:_MAX_LABEL_LENGTH]
                row.save(update_fields=["label"])
                break
