"""Parse several children's ages from one text box."""

import re
from collections.abc import Iterable

from django.template.defaultfilters import pluralize

from search.lib.formatting import age_label
from search.parser.recognisers.age import replace_number_words
from search.pipeline.filters import MAX_AGE

MAX_AGES = 6
_YEARS = re.compile(r"([0-9]{1,3}(?:\.[0-9]{1,6})?) ?(?:y|yrs?|years?(?: olds?)?)?", re.IGNORECASE)
_MONTHS = re.compile(r"([0-9]{1,2}) ?(?:m|mo|mths?|months?)(?: olds?)?", re.IGNORECASE)
_SEPARATOR = re.compile(r"[,;&]|\band\b|(?<=\d)[ +]+(?=\d)")
_HALF = re.compile(r"(?<=\d)(?: 1/2\b| ?½| (?:and|&) a half\b)")
# "7.13" is more likely to be two children than one.
_UNCLEAR_DECIMAL = re.compile(r"\.(?![05](?!\d))\d")


def read_ages(text: str) -> tuple[tuple[float, ...], list[str]]:
    """Parse "7 1/2, thirteen" or "18 months and 4". Return the ages, and a message for each part that was not used."""
    text = _HALF.sub(".5", replace_number_words(text.lower()))
    parts = [" ".join(part.split()) for part in _SEPARATOR.split(text) if part.strip()]
    errors = []
    if len(parts) > MAX_AGES:
        errors.append(f"You can enter up to {MAX_AGES} ages. We used the first {MAX_AGES}.")
    ages = []
    for part in parts[:MAX_AGES]:
        age = read_age(part)
        if age is None:
            errors.append(f"Enter an age such as 7 or 18 months, not “{part}”.")
        elif _UNCLEAR_DECIMAL.search(part):
            errors.append(f"Put a comma between children’s ages. We could not use “{part}”.")
        else:
            ages.append(age)
    return tuple(dict.fromkeys(ages)), errors


def read_age(text: str) -> float | None:
    """Return one age in years, or None if the text is not one."""
    if months := _MONTHS.fullmatch(text):
        return round(int(months[1]) / 12, 2)
    years = _YEARS.fullmatch(text)
    if not years or float(years[1]) > MAX_AGE:
        return None
    return float(years[1])


def format_age(age: float) -> str:
    """Return "7" or "18 months": text that reads back as the same age, because it is also used in links."""
    months = round(age * 12)
    in_months = f"{months} month{pluralize(months)}"
    is_better_in_months = months % 6 or age_label(age) == in_months
    if is_better_in_months and read_age(in_months) == age:
        return in_months
    return f"{age:g}"


def format_ages(ages: Iterable[float]) -> str:
    """Return the value of the `age` parameter."""
    return ", ".join(map(format_age, ages))
