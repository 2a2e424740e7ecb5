"""The paged form on which a provider changes a listing.

It records the values that the provider saw, so that concurrent edits are not mistaken for theirs.
"""

import json
from collections.abc import Mapping
from copy import copy
from dataclasses import dataclass
from typing import Any

from django import forms
from django.core.exceptions import ValidationError
from django.forms.boundfield import BoundField
from django.http import HttpRequest

from localoffer.listing_fields import BY_NAME
from localoffer.models import Service
from localoffer.providers import photos
from localoffer.providers.auth import get_provider
from localoffer.providers.editable_fields import (
    FIELDS,
    Change,
    Value,
    get_validation_errors,
    preview,
    sign_image_id,
)
from localoffer.providers.editable_fields.session_details import OWN_PRICES
from localoffer.suggestions.suggester import suggest_categories
from signpost import throttling
from signpost.forms.text_limits import TextLimitsMixin

# Plain English replacements for Django's error messages.
ERROR_MESSAGES = {
    "required": "Please answer.",
    "invalid": "Enter a valid answer.",
    "invalid_choice": "Choose one of the answers.",
    "max_length": "Enter %(limit_value)d characters or fewer.",
    "min_value": "Enter %(limit_value)d or more.",
    "max_value": "Enter %(limit_value)d or less.",
}


def prefix_with_label(field: forms.Field, words: str) -> str:
    """Prefix an error with its field's label, so that it makes sense in the error summary."""
    return f"{field.label}{'' if str(field.label).endswith('?') else ':'} {words}"


def get_custom_messages(field: forms.Field) -> Mapping[str, Any]:
    """Return the error messages defined by this app's own field classes."""
    return type(field).default_error_messages if type(field).__module__.startswith("localoffer") else {}


@dataclass(frozen=True, slots=True)
class Entry:
    """One editable field on the page, with its bound form fields."""

    change: Change
    bounds: tuple[BoundField, ...]

    @property
    def is_many(self) -> bool:
        return self.change.field.is_many

    @property
    def heading(self) -> str:
        return self.change.label


def get_network(request: HttpRequest) -> str:
    return throttling.network_of(request.META.get("REMOTE_ADDR", ""))


def input_name(key: str, name: str) -> str:
    return f"{key}-{name}" if name else key


class FieldForm(TextLimitsMixin, forms.Form):
    """A form for some editable fields of one listing."""

    def __init__(
        self,
        changes: list[Change],
        service: Service,
        values: Mapping[str, Value],
        data: Any = None,
        *,
        seen: Mapping[str, Value] | None = None,
        prefix: str | None = None,
    ) -> None:
        """`values` are the initial values. `seen` are the listing's original values, and default to `values`."""
        super().__init__(data, prefix=prefix)
        self.changes = changes
        self.service = service
        self.seen = dict(values if seen is None else seen)
        self.submitted: dict[str, Value] = {}
        self.names: dict[str, list[str]] = {}
        self.start = {change.key: values.get(change.key) for change in changes}
        for change in changes:
            key = change.key
            inputs = change.field.inputs(self.seen.get(key), key, service)
            start = change.field.initial(values.get(key))
            if values.get(key) is None and self.seen.get(key) is not None and "gone" in inputs:
                start = {**change.field.initial(self.seen[key]), "gone": True}
            self.names[key] = list(inputs)
            for name, field in inputs.items():
                if name in start:
                    field.initial = start[name]
                messages = {
                    code: prefix_with_label(field, message)
                    for code, message in ERROR_MESSAGES.items()
                    if code not in get_custom_messages(field)
                }
                field.error_messages.update(messages)
                self.fields[input_name(key, name)] = field

    def clean(self) -> dict[str, Any]:
        cleaned = super().clean() or self.cleaned_data
        for change in self.changes:
            key = change.key
            names = {name: input_name(key, name) for name in self.names[key]}
            if not any(map(self._is_touched, names.values())):  # do not validate an existing value that was left alone
                self.submitted[key] = self.start[key]
                for field_name in names.values():
                    self.errors.pop(field_name, None)
                continue
            if any(field_name in self.errors for field_name in names.values()):
                continue
            try:
                self.submitted[key] = change.field.value(
                    {name: cleaned.get(field_name) for name, field_name in names.items()}, self.seen.get(key)
                )
            except ValidationError as error:
                for name, errors in error.error_dict.items():
                    self.add_error(names[name], errors)
        return cleaned

    def _is_touched(self, name: str) -> bool:
        """Return whether the input has changed, ignoring line endings."""
        bound = self[name]
        sent = bound.data.replace("\r\n", "\n") if isinstance(bound.data, str) else bound.data
        return bound.field.has_changed(bound.initial, sent)

    def entries(self) -> list[Entry]:
        return [
            Entry(change, tuple(self[input_name(change.key, name)] for name in self.names[change.key]))
            for change in self.changes
        ]


def get_page_fields(page: str, service: Service) -> list[Change]:
    """Return a Change for each field on this form page."""
    return [change for field in (OWN_PRICES, *FIELDS) if field.page == page for change in field.changes(service)]


class UploadForm(FieldForm):
    """A provider's form. It stores a photo at once, because a browser forgets the file if the form has an error."""

    def __init__(
        self,
        changes: list[Change],
        service: Service,
        values: Mapping[str, Value],
        post: HttpRequest | None,
        **more: Any,
    ) -> None:
        super().__init__(changes, service, values, post.POST.copy() if post else None, **more)
        self.photo_error: ValidationError | None = None
        if "photo" in self.names:
            if post:
                self._store_photo(post)
            if self["photo-stored"].value():
                self["photo-file"].label = "Choose a different photo"
                self["photo-file"].help_text = "We already have your photo. You do not need to choose it again."
            else:
                self.fields["photo-remove"].widget = forms.HiddenInput()

    def _store_photo(self, post: HttpRequest) -> None:
        if not (file := post.FILES.get(self.add_prefix("photo-file"))):
            return
        try:
            pk = photos.store_photo(file, provider=get_provider(post), network=get_network(post))
        except ValidationError as error:
            self.photo_error = error
        else:
            data: Any = self.data
            data[self.add_prefix("photo-stored")] = sign_image_id(pk)
            data.pop(self.add_prefix("photo-remove"), None)  # that was meant for the old photo

    def clean(self) -> dict[str, Any]:
        cleaned = super().clean()
        if self.photo_error:
            self.errors.pop("photo-file", None)
            self.add_error("photo-file", self.photo_error)
        columns = {key: value for key, value in self.submitted.items() if key in BY_NAME}
        for name, reasons in get_validation_errors(preview(copy(self.service), columns)).items():
            if name in columns:
                self.add_error(name, [prefix_with_label(self.fields[name], reason) for reason in reasons])
        return cleaned


class PageForm(UploadForm):
    """One page of the form. `draft` is the draft so far, mapping each key to (original value, new value)."""

    def __init__(
        self, page: str, service: Service, draft: Mapping[str, tuple[Value, Value]], post: HttpRequest | None
    ) -> None:
        changes = get_page_fields(page, service)
        seen = {change.key: change.field.read(service, change.key) for change in changes}
        seen |= {key: was for key, (was, _) in draft.items() if key in seen}
        if post is not None:
            seen |= _parse_seen(post.POST, seen)
        values = seen | {key: submitted for key, (_, submitted) in draft.items() if key in seen}
        self.has_suggestions = False
        if values.get("topic") == []:
            _, description = draft.get("description", (None, service.description))
            suggested = suggest_categories(name=service.name, description=description, kind=service.kind)
            missing = {key: codes for key, codes in suggested.items() if codes and not values[key]}
            values = values | missing
            self.has_suggestions = bool(missing)
        super().__init__(changes, service, values, post, seen=seen)

    @property
    def seen_json(self) -> str:
        """The original values, for a hidden input."""
        return json.dumps(self.seen)

    def page(self) -> list[tuple[str, Value, Value]]:
        """Return (key, original value, new value) for each field, once the form is valid."""
        return [(key, self.seen.get(key), value) for key, value in self.submitted.items()]


def _parse_seen(data: Any, known: Mapping[str, Value]) -> dict[str, Value]:
    """Parse the hidden original values, dropping any with an unknown key or the wrong type."""
    try:
        sent = json.loads(data.get("seen", ""))
    except (ValueError, RecursionError):
        return {}
    if not isinstance(sent, dict):
        return {}
    return {key: value for key, value in sent.items() if key in known and _has_same_shape(value, known[key])}


def _has_same_shape(value: Value, known: Value) -> bool:
    if isinstance(known, dict):
        return isinstance(value, dict) and value.keys() == known.keys()
    if isinstance(known, list):
        return isinstance(value, list) and all(isinstance(item, str) for item in value)
    if isinstance(known, str):
        return isinstance(value, str)
    return value is None or isinstance(value, int | float | str)
