"""A day in a list of the admin."""

from typing import Any

from django.utils.formats import date_format
from wagtail.admin.ui.tables import Column


class DayColumn(Column):
    """A day as a date, or what `otherwise` says. (Wagtail's own says how long ago, and of a day to come: “just now”.)"""

    def __init__(self, *args: Any, otherwise: str = "", **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.otherwise = otherwise

    def get_value(self, instance: Any) -> str:
        return date_format(day, "j F Y") if (day := super().get_value(instance)) else self.otherwise
