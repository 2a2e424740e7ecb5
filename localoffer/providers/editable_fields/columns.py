"""Fields stored in a column of the listing itself."""

from collections.abc import Iterator, Mapping
from contextlib import suppress
from datetime import date
from typing import Any

from django import forms

from localoffer.listing_fields import BY_NAME
from localoffer.models import Kind, Service
from localoffer.providers.editable_fields.base import (
    EMPTY_VALUES,
    Change,
    Field,
    Input,
    Value,
    clean_text,
)
from localoffer.providers.form_fields import AgeField, DayField
from signpost.dates import format_weekday_date

NOT_SURE = ("", "Not sure")
YES_NO = ((True, "Yes"), (False, "No"), NOT_SURE)


class Column(Field):
    """A field in `listing_fields`. `only_of` limits it to one listing type, though a value can always be changed."""

    is_many = False

    def __init__(self, code: str, page: str, label: str, *, only_of: Kind | None = None, **more: Any) -> None:
        super().__init__(code, page, label, **more)
        self.field = BY_NAME[code]
        self.only_of = only_of

    def changes(self, service: Service) -> Iterator[Change]:
        if self.only_of in (None, service.kind) or self.read(service, self.code) not in EMPTY_VALUES:
            yield Change(self, self.code, self.label)

    def read(self, service: Service, key: str) -> Value:
        return _to_json(getattr(service, self.code))

    def write(self, service: Service, key: str, value: Value) -> None:
        setattr(service, self.code, self._from_json(value))

    def inputs(self, value: Value, key: str, service: Service) -> Input:
        column = self.field.model_field
        choices = [*self.field.choices.items()]
        options: dict[str, Any] = {"label": self.label, "help_text": self.hint, "required": not column.blank}
        match self.field.type:
            case "long_text":
                field: forms.Field = forms.CharField(widget=forms.Textarea, **options)
            case "url":
                field = column.formfield(assume_scheme="https", **options)
            case "age":
                field = AgeField(min_value=self.field.limits[0], max_value=self.field.limits[1], **options)
            case "integer":
                field = column.formfield(min_value=self.field.limits[0], max_value=self.field.limits[1], **options)
            case "date":
                field = DayField(may_be_past=True, **options)
            case "boolean":
                field = forms.TypedChoiceField(
                    choices=YES_NO, coerce=column.to_python, empty_value=None, widget=forms.RadioSelect, **options
                )
            case "choices":
                field = forms.MultipleChoiceField(choices=choices, widget=forms.CheckboxSelectMultiple, **options)
            case "choice":
                choices += [NOT_SURE] if column.blank else []
                field = forms.ChoiceField(choices=choices, widget=forms.RadioSelect, **options)
            case _:
                field = column.formfield(**options)
        return {"": field}

    def initial(self, value: Value) -> dict[str, Any]:
        return {"": f"{value:g}" if isinstance(value, float) else self._from_json(value)}

    def value(self, cleaned: Mapping[str, Any], old: Value) -> Value:
        return _to_json(cleaned.get(""))

    def format(self, value: Value) -> str:
        value = self._from_json(value)
        return format_weekday_date(value) if isinstance(value, date) else self.field.format(value)

    def _from_json(self, value: Value) -> Any:
        if self.field.type == "date":
            # The value that the provider saw comes back from their browser, so it may not be a date.
            with suppress(TypeError, ValueError):
                return date.fromisoformat(value)
        return value


class AvailabilityColumn(Column):
    def format(self, value: Value) -> str:
        if value is None:
            return ""
        return "Not full" if value else "Full"


def _to_json(value: Any) -> Value:
    if isinstance(value, date):
        return value.isoformat()
    return clean_text(value) if isinstance(value, str) else value
