"""Wording for a total and its parts."""

from collections.abc import Mapping

from django.template.defaultfilters import pluralize
from django.utils.text import get_text_list


def describe_counts(noun: str, counts: Mapping[str, int], verb: str = "") -> str:
    """Return "3 actions: 2 on track and 1 at risk", or "3 actions, all of which are on track".

    `verb` is the singular and plural that the labels need after "which", such as "is,are".
    """
    found = {label.lower(): count for label, count in counts.items() if count}
    total = sum(found.values())
    if not total:
        return f"no {noun}s"
    counted = f"{total} {noun}{pluralize(total)}"
    if len(found) > 1:
        listed = get_text_list([f"{count} {label}" for label, count in found.items()], "and")
        return f"{counted}: {listed}"
    subject = {1: "which", 2: "both of which"}.get(total, "all of which")
    words = (subject, pluralize(total, verb), *found)
    return f"{counted}, {' '.join(filter(None, words))}"
