"""Adapters for release 1 functions whose replacements take different arguments. `signpost/renamed.csv` points here."""

from datetime import date

from signpost.dates import format_date


def date_in_words(day: date) -> str:
    """Accept the argument name that `governance.resolutions.in_words` had."""
    return format_date(day)
