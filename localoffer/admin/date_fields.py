"""Let people type a date in the admin as they would in a spreadsheet."""

from django.db import models
from wagtail.admin.forms.models import register_form_field_override
from wagtail.admin.widgets import AdminDateInput

from localoffer.providers.form_fields import DayField


def register_date_field() -> None:
    """Use `DayField` for every model's dates, in all admin forms."""
    register_form_field_override(models.DateField, override={"form_class": DayField, "widget": AdminDateInput})
