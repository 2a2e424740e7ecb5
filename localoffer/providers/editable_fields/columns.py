"""Fields stored in a column of the listing itself."""

from collections.abc import Iterator, Mapping
from datetime import date
from typing import Any

from django import forms

from localoffer.models import Kind, Service
from localoffer.providers.editable_fields.base import MAX_TEXT_LENGTH, Change, Field, Input, Value, clean_text
from signpost.dates import format_weekday_date


class Column(Field):
    """A model field of the listing. `kind` selects the form field.

    `only_of` limits it to one listing type, though an existing value can always be changed.
    """

    is_many = False

    def __init__(
        self, code: str, page: str, label: str, kind: str, *, only_of: Kind | None = None, **more: Any
    ) -> None:
        super().__init__(code, page, label, **more)
        self.kind, self.only_of = kind, only_of

    @property
    def column(self) -> Any:
        return Service._meta.get_field(self.code)

    @property
    def choices(self) -> list[tuple[str, str]]:
        return [(str(code), str(label)) for code, label in getattr(self.column, "among", None) or self.column.choices]

    def changes(self, service: Service) -> Iterator[Change]:
        if self.only_of in (None, service.kind) or self.read(service, self.code):
            yield Change(self, self.code, self.label)

    def read(self, service: Service, key: str) -> Value:
        value = getattr(service, self.code)
        return value.isoformat() if isinstance(value, date) else clean_text(value) if isinstance(value, str) else value

    def write(self, service: Service, key: str, value: Value) -> None:
        setattr(service, self.code, self.column.to_python(value) if self.kind == "day" else value)

    def inputs(self, value: Value, key: str, service: Service) -> Input:
        options: dict[str, Any] = {"label": self.label, "help_text": self.hint, "required": not self.column.blank}
        match self.kind:
            case "text":
                field: forms.Field = forms.CharField(max_length=self.column.max_length, **options)
            case "long":
                field = forms.CharField(max_length=MAX_TEXT_LENGTH, widget=forms.Textarea, **options)
            case "web":
                field = forms.URLField(max_length=500, assume_scheme="https", **options)
            case "mail":
                field = forms.EmailField(**options)
            case "age":
                field = forms.FloatField(min_value=0, max_value=150, **options)
            case "weeks":
                field = forms.IntegerField(min_value=0, max_value=520, **options)
            case "ticks":
                field = forms.MultipleChoiceField(choices=self.choices, widget=forms.CheckboxSelectMultiple, **options)
            case _:
                field = forms.ChoiceField(choices=self.choices, widget=forms.RadioSelect, **options)
        return {"": field}

    def initial(self, value: Value) -> dict[str, Any]:
        return {"": f"{value:g}" if isinstance(value, float) else value}

    def value(self, cleaned: Mapping[str, Any], old: Value) -> Value:
        value = cleaned.get("")
        return clean_text(value) if isinstance(value, str) else value

    def format(self, value: Value) -> str:
        if value in (None, "", []):
            return ""
        match self.kind:
            case "ticks":
                return ", ".join(label for code, label in self.choices if code in value)
            case "choice":
                return dict(self.choices).get(value, str(value))
            case "yes":
                return "Spaces available" if value else "Full"
            case "day":
                return format_weekday_date(date.fromisoformat(value))
        return f"{value:g}" if isinstance(value, float) else str(value)
