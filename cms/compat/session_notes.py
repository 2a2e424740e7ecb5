"""Release 4's questions about a session's note, which its fields now answer."""

import re

from localoffer.schedules.details import includes_age
from localoffer.schedules.session_notes import describe_groups, parse_note, read_details


def combine_notes(first: str, second: str) -> str:
    """Return the note for two groups that meet together, so that neither's ages or cost is shown as everyone's."""
    one = parse_note(first)
    other = parse_note(second)
    if (one.ages, one.cost) == (other.ages, other.cost):
        return first
    return describe_groups(first, second)


def is_free(note: str) -> bool:
    """Return True for "Open morning, free", but not for "Free play" or "Parking: free"."""
    return "£" not in note and "free" in (part.strip() for part in re.split(r"[.,]", note.lower()))


def allows_age(note: str, age: float) -> bool:
    details = read_details(note)
    return includes_age((details.minimum_age, details.maximum_age), age)
