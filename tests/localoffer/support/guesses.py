"""Summarise an imported schedule for a table of cases."""

from typing import Any


def summarise(schedule: dict[str, Any]) -> str:
    """Return its days and limits, such as “TU term_time”. An unsure schedule gives “?” and its guesses."""
    if schedule.get("is_unsure"):
        guesses = "; ".join(map(summarise, schedule["time_check"]["guesses"]))
        return f"? {guesses}".strip()
    if not schedule.get("byday"):
        return str(schedule.get("valid_to") or "no days")
    words = [schedule["byday"]]
    for label, field in (("every ", "interval"), ("", "season"), ("from ", "valid_from"), ("to ", "valid_to")):
        if schedule.get(field) not in (None, 1, "all_year"):
            words.append(f"{label}{schedule[field]}")
    if schedule.get("months"):
        words.append(f"months {','.join(map(str, schedule['months']))}")
    words += [f"not {day}" for day in schedule.get("except_dates", ())]
    return " ".join(words)
