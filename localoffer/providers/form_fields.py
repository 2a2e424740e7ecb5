"""Boxes that take days, times and money as people write them."""

import re
from datetime import time
from typing import Any

from django import forms

from localoffer.lib.parsers import time_of_day

# A comma that parts thousands, as in 1,250: three figures follow it. Any other stands for the point, as in 1,50.
_OF_THOUSANDS = re.compile(r"(?<=\d),(?=\d{3}(?!\d))")
A_PRICE = "Write the pounds as a number, such as 4 or 4.50."


class DayField(forms.DateField):
    """A day as people write it, in figures or with the name of its month."""

    default_error_messages = {"invalid": "Write the day, such as 28/11/2026."}

    def __init__(self, **kwargs: Any) -> None:
        written = ("%d/%m/%Y", "%d/%m/%y", "%d.%m.%Y", "%d-%m-%Y", "%d %B %Y", "%d %b %Y", "%Y-%m-%d")
        super().__init__(input_formats=written, **kwargs)


class ClockField(forms.TimeField):
    """A time as people write it."""

    default_error_messages = {"invalid": "Write a time, such as 10:00 or 4pm."}

    def to_python(self, value: Any) -> time | None:
        if not isinstance(value, str) or not value.strip():
            return super().to_python(value)
        if (at := time_of_day(value)) is None:
            raise forms.ValidationError(self.error_messages["invalid"], code="invalid")
        return at


class PoundsField(forms.DecimalField):
    """An amount of money, with or without its sign."""

    default_error_messages = {"invalid": A_PRICE, "max_decimal_places": A_PRICE}

    def to_python(self, value: Any) -> Any:
        if isinstance(value, str):
            value = _OF_THOUSANDS.sub("", value.replace("£", "")).replace(",", ".")
        return super().to_python(value)
