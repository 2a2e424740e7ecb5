"""The rules that every staff form follows: text limits, and the guard against lost changes."""

from functools import cache
from typing import Any

from wagtail.admin.forms import WagtailAdminModelForm

from signpost.forms.concurrent_edits import ConcurrentEditsMixin
from signpost.forms.text_limits import TextLimitsMixin


class StaffFormMixin(ConcurrentEditsMixin, TextLimitsMixin):
    """`ActionView` and `StaffModelViewSet` add this for you. A hand-written template must render the hidden fields."""


class StaffModelForm(StaffFormMixin, WagtailAdminModelForm):
    """The `base_form_class` of a setting or a snippet."""


@cache
def as_staff_form(form_class: type[Any]) -> type[Any]:
    """Return the form class with `StaffFormMixin`."""
    if issubclass(form_class, StaffFormMixin):
        return form_class
    metaclass: Any = type(form_class)
    staff_form: type[Any] = metaclass(form_class.__name__, (StaffFormMixin, form_class), {})
    return staff_form
