"""Say where in a file something was found."""

from collections.abc import Iterable

from django.utils.text import get_text_list

MAX_NAMED = 5


def name_places(noun: str, places: Iterable[object]) -> str:
    """Return, for example, "page 2" or "pages 1, 2, 3, 5, 8 and 4 more"."""
    names = [str(place) for place in dict.fromkeys(places)]
    if len(names) == 1:
        return f"{noun} {names[0]}"
    if len(names) > MAX_NAMED:
        names[MAX_NAMED:] = [f"{len(names) - MAX_NAMED:,} more"]
    return f"{noun}s {get_text_list([*names], 'and')}"
