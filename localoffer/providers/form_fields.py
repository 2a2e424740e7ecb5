"""Lenient form fields for dates, times, ages and money."""

import re
from contextlib import suppress
from datetime import date, time
from typing import Any

from django import forms

from localoffer.when.reader import parse_time, read_date
from localoffer.when.types import Doubt

# A comma before exactly three digits separates thousands (1,250). Any other is a decimal point (1,50).
_THOUSANDS_SEPARATOR = re.compile(r"(?<=\d),(?=\d{3}(?!\d))")
# A bare hour, or a time at which a club could meet in either half of the day.
_AMBIGUOUS_TIME = re.compile(r"[1-9]|1[0-2]|[1-8][:.]?[0-5]\d")
_YEARS = re.compile(r"(?<=\d) ?(years?|yrs?|y)\.?( old)?$", re.IGNORECASE)
_DATE_ERRORS = {Doubt.NO_YEAR: "no_year", Doubt.DISAGREE: "wrong_weekday"}
INVALID_PRICE = "Enter the price as a number, such as 4 or 4.50."


class DayField(forms.DateField):
    """A date field that accepts what an import does, such as 28/11/2026 and Saturday 28 November.

    “8 Jan” is the next 8 January. A field that `may_be_past` asks for the year instead.
    """

    default_error_messages = {
        "invalid": "Enter a date, such as 28/11/2026.",
        "no_year": "Add the year, such as 28 November 2026.",
        "wrong_weekday": "The day of the week does not match the date. Check both, and include the year.",
    }

    def __init__(self, *, may_be_past: bool = False, **kwargs: Any) -> None:
        super().__init__(**kwargs)
        self.may_be_past = may_be_past

    def prepare_value(self, value: Any) -> Any:
        """Show the year that was assumed."""
        if isinstance(value, str) and read_date(value.strip())[1] == Doubt.NO_YEAR:
            with suppress(forms.ValidationError):
                return self.to_python(value)
        return value

    def to_python(self, value: Any) -> date | None:
        if not isinstance(value, str) or not value:
            return super().to_python(value)
        day, doubt = read_date(value.strip(), is_upcoming=not self.may_be_past)
        if doubt:
            code = _DATE_ERRORS.get(doubt, "invalid")
            raise forms.ValidationError(self.error_messages[code], code=code)
        return day


class ClockField(forms.TimeField):
    """A time field that accepts formats such as 10:00 and 4pm."""

    default_error_messages = {
        "invalid": "Enter a time, such as 10:00 or 4pm.",
        "ambiguous": "Add am or pm: %(time)sam or %(time)spm.",
    }

    def to_python(self, value: Any) -> time | None:
        if not isinstance(value, str) or not value.strip():
            return super().to_python(value)
        if match := _AMBIGUOUS_TIME.fullmatch(value.strip()):
            raise forms.ValidationError(self.error_messages["ambiguous"], code="invalid", params={"time": match[0]})
        if (at := parse_time(value)) is None:
            raise forms.ValidationError(self.error_messages["invalid"], code="invalid")
        return at


class AgeField(forms.FloatField):
    """An age in years, such as 5 or 5 yrs."""

    default_error_messages = {"invalid": "Enter one age in years, such as 5, or 1.5 for 18 months."}

    def __init__(self, **kwargs: Any) -> None:
        super().__init__(**kwargs)
        self.error_messages["invalid"] = f"{self.label}: {self.error_messages['invalid']}"

    def prepare_value(self, value: Any) -> Any:
        return int(value) if isinstance(value, float) and value.is_integer() else value

    def to_python(self, value: Any) -> Any:
        if isinstance(value, str):
            value = _YEARS.sub("", value.strip())
        return super().to_python(value)


class PoundsField(forms.DecimalField):
    """An amount of money, with an optional pound sign."""

    default_error_messages = {"invalid": INVALID_PRICE, "max_decimal_places": INVALID_PRICE}

    def to_python(self, value: Any) -> Any:
        if isinstance(value, str):
            value = _THOUSANDS_SEPARATOR.sub("", value.replace("£", "")).replace(",", ".")
        return super().to_python(value)
