import re

from django.db import migrations
from django.db.models import Q

ABOUT_TIME = re.compile(
    r"\d ?[ap]\.?m\b|\d[:/]\d|^\d[\d.]* ?(?:-|–|to) ?\d[\d.]*$|\b20\d\d\b|days?\b|week|fortnight|month"
    r"|\b(?:mon|tues?|weds?|thu|thurs?|fri|sat|sun|daily|term|dates)\b",
    re.IGNORECASE,
)
# Imports wrote these beside the real sessions, to describe a holiday.
CLOSURE = re.compile(r"(?:Closed|Open \S+(?: to \S+)?) (?:on|from|until) .*\.")
COPIED = (
    "oruk_id", "valid_from", "valid_to", "dtstart", "freq", "interval", "byday", "bymonthday", "opens_at", "closes_at",
    "season", "description",
)  # fmt: skip


def queue_undated_sessions(apps, schema_editor):
    """Ask about imported sessions that mention a day or time but have no dates, unless a person set their times."""
    alias = schema_editor.connection.alias
    schedules = apps.get_model("localoffer", "Schedule").objects.using(alias)
    history = apps.get_model("localoffer", "HistoricalSchedule").objects.using(alias)
    no_first_day = Q(valid_from=None, dtstart=None)
    no_pattern = Q(freq="") | Q(interval__gt=1) | Q(byday="", bymonthday="")
    undated = schedules.filter(Q(opens_at=None) | (no_first_day & no_pattern))
    for session in undated.values("id", *COPIED):
        key = session.pop("id")
        lines = [line for line in session["description"].splitlines() if ABOUT_TIME.search(line)]
        if CLOSURE.fullmatch(session["description"]) or not (lines or session["byday"] or session["opens_at"]):
            continue
        times = {name: value for name, value in session.items() if name != "description"}
        versions = history.filter(id=key, **times)
        if not versions.filter(history_change_reason__startswith="Imported from ").exists():
            continue
        imported = {name: str(value) for name, value in session.items() if value}
        time_check = {"words": "\n".join(lines), "guesses": [], "reason": "", "imported": imported}
        schedules.filter(pk=key).update(is_unsure=True, time_check=time_check)
        # Otherwise the next save would count as a person's edit.
        versions.update(is_unsure=True, time_check=time_check)


class Migration(migrations.Migration):
    dependencies = [("localoffer", "0056_time_checks")]

    operations = [migrations.RunPython(queue_undated_sessions, migrations.RunPython.noop)]
