"""A record that somebody has open in a form of the admin while others change it: a provider who presses “We are full”,
another editor."""

import json
import re
from collections.abc import Iterator
from typing import Any

from django import forms
from django.db.models import Field, Model
from wagtail.admin.forms import WagtailAdminModelForm

PART = re.compile(r"(\w+)-\d+-id")


class OpenForm(WagtailAdminModelForm):
    """Writes what was changed on the form and leaves the rest as it stands by then. What both changed is shown, and
    written only when it is saved again.

    `seen` is what stood there when the page was opened; the page sends it back."""

    seen = forms.JSONField(required=False, widget=forms.HiddenInput)
    data: Any

    def __init__(self, data: Any = None, *args: Any, **kwargs: Any) -> None:
        data = data and data.copy()
        super().__init__(data, *args, **kwargs)
        if data:
            self._leave_out_what_is_gone(data)
        self.standing = {key: _columns(form) for key, form in self._records()}
        self.initial["seen"] = {
            key: {column.name: _said(value) for column, value in columns.items()}
            for key, columns in self.standing.items()
        }

    def is_valid(self) -> bool:
        return super().is_valid() and self._is_merged()

    def _records(self) -> Iterator[tuple[str, forms.ModelForm]]:
        """The form of the record and those of its parts that were there already, each by a key of its own."""
        yield "", self
        for name, formset in self.formsets.items():
            for form in formset.initial_forms:
                if form.instance.pk is not None:
                    yield f"{name} {form.instance.pk}", form

    def _leave_out_what_is_gone(self, data: Any) -> None:
        """A part that somebody took away meanwhile stays away."""
        there = {name: {str(part.pk) for part in formset.get_queryset()} for name, formset in self.formsets.items()}
        for key in list(data):
            part = PART.fullmatch(key)
            if part and part[1] in there and data[key] and data[key] not in there[part[1]]:
                data[f"{key.removesuffix('-id')}-DELETE"] = "on"

    def _is_merged(self) -> bool:
        seen: dict[str, dict[str, Any]] = self.cleaned_data.pop("seen", None) or {}
        is_merged = True
        for key, form in self._records():
            if key not in seen:
                continue
            was = seen[key]
            for column, stands in self.standing[key].items():
                given, now = _said(column.value_from_object(form.instance)), _said(stands)
                if now in (given, was.get(column.name)):
                    continue
                if given == was.get(column.name):
                    setattr(form.instance, column.attname, stands)
                    form.cleaned_data[column.name] = getattr(form.instance, column.name)
                    continue
                form.add_error(column.name, _changed_meanwhile(column, stands))
                was[column.name] = now
                is_merged = False
        if not is_merged:
            self.data["seen"] = json.dumps(seen)
        return is_merged


def _columns(form: forms.ModelForm) -> dict[Field, Any]:
    """What stands in the database of all that the form asks for."""
    record: Model = form.instance
    columns = [column for column in record._meta.concrete_fields if column.name in form.fields]
    return {column: column.value_from_object(record) for column in columns if not column.primary_key}


def _said(value: Any) -> Any:
    """A value as it can be sent to a page and back, and compared."""
    if isinstance(value, str):
        return value.replace("\r\n", "\n").strip()
    if value is None or value == []:
        return ""
    return value if isinstance(value, bool | int | list | dict) else str(value)


def _changed_meanwhile(column: Field, stands: Any) -> str:
    named = dict(column.flatchoices).get(stands, stands)
    words = ", ".join(map(str, named)) if isinstance(named, list) else str(named)
    now = (
        f"The saved value is now “{words[:300]}”." if words and stands is not None else "The saved value is now blank."
    )
    return f"Someone else changed this after you opened the page. {now} Save again to replace it with yours."
