"""Optimistic locking for admin forms whose record an editor or provider may change at the same time."""

import json
import re
from collections.abc import Iterator
from typing import Any

from django import forms
from django.db.models import Field, Model
from wagtail.admin.forms import WagtailAdminModelForm

INLINE_ID_FIELD = re.compile(r"(\w+)-\d+-id")


class ConcurrentEditForm(WagtailAdminModelForm):
    """A model form that does a three-way merge with concurrent edits.

    Only fields that the user changed are written. A field that both sides changed gets an error, and is overwritten
    if the form is submitted again. The hidden `seen` field carries the values from when the page was opened.
    """

    seen = forms.JSONField(required=False, widget=forms.HiddenInput)
    data: Any

    def __init__(self, data: Any = None, *args: Any, **kwargs: Any) -> None:
        data = data and data.copy()
        super().__init__(data, *args, **kwargs)
        if data:
            self._skip_deleted_children(data)
        self.stored_values = {key: _get_stored_values(form) for key, form in self._iter_record_forms()}
        self.initial["seen"] = {
            key: {column.name: _serialize(value) for column, value in columns.items()}
            for key, columns in self.stored_values.items()
        }

    def is_valid(self) -> bool:
        return super().is_valid() and self._is_merged()

    def _iter_record_forms(self) -> Iterator[tuple[str, forms.ModelForm]]:
        """Yield (key, form) for this form and the inline forms of existing children."""
        yield "", self
        for name, formset in self.formsets.items():
            for form in formset.initial_forms:
                if form.instance.pk is not None:
                    yield f"{name} {form.instance.pk}", form

    def _skip_deleted_children(self, data: Any) -> None:
        """Mark children that someone else has deleted as deleted, so that they are not recreated."""
        existing_ids = {
            name: {str(part.pk) for part in formset.get_queryset()} for name, formset in self.formsets.items()
        }
        for key in list(data):
            part = INLINE_ID_FIELD.fullmatch(key)
            if part and part[1] in existing_ids and data[key] and data[key] not in existing_ids[part[1]]:
                data[f"{key.removesuffix('-id')}-DELETE"] = "on"

    def _is_merged(self) -> bool:
        seen: dict[str, dict[str, Any]] = self.cleaned_data.pop("seen", None) or {}
        is_merged = True
        for key, form in self._iter_record_forms():
            if key not in seen:
                continue
            original = seen[key]
            for column, stored in self.stored_values[key].items():
                submitted = _serialize(column.value_from_object(form.instance))
                current = _serialize(stored)
                if current in (submitted, original.get(column.name)):
                    continue
                if submitted == original.get(column.name):
                    setattr(form.instance, column.attname, stored)
                    form.cleaned_data[column.name] = getattr(form.instance, column.name)
                    continue
                form.add_error(
                    column.name, forms.ValidationError(_conflict_message(column, stored), code="edit_conflict")
                )
                original[column.name] = current
                is_merged = False
        if not is_merged:
            self.data["seen"] = json.dumps(seen)
        return is_merged


def _get_stored_values(form: forms.ModelForm) -> dict[Field, Any]:
    """Return the instance's value for each model field on the form."""
    record: Model = form.instance
    columns = [column for column in record._meta.concrete_fields if column.name in form.fields]
    return {column: column.value_from_object(record) for column in columns if not column.primary_key}


def _serialize(value: Any) -> Any:
    """Normalise a value so that it can be compared after a round trip through the page."""
    if isinstance(value, str):
        return value.replace("\r\n", "\n").strip()
    if value is None or value == []:
        return ""
    return value if isinstance(value, bool | int | list | dict) else str(value)


def _conflict_message(column: Field, stored: Any) -> str:
    display = dict(column.flatchoices).get(stored, stored)
    text = ", ".join(map(str, display)) if isinstance(display, list) else str(display)
    current = (
        f"The saved value is now “{text[:300]}”." if text and stored is not None else "The saved value is now blank."
    )
    return f"Someone else changed this after you opened the page. {current} Save again to replace it with yours."
