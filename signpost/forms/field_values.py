"""Compare a form field's stored value with a submitted one, and describe it to the user."""

import json
import re
from collections.abc import Iterator
from datetime import date, datetime
from html import unescape
from typing import Any

from django import forms
from django.db.models import Model, QuerySet
from django.utils.crypto import salted_hmac
from django.utils.datastructures import MultiValueDict
from django.utils.html import strip_tags
from wagtail.blocks import BlockField, StreamValue

from signpost.dates import format_date, format_date_time
from signpost.forms.rich_text import is_rich_text

# The rich text editor gives each paragraph a random key.
_BLOCK_KEY = re.compile(r' data-block-key="[^"]*"')
_BLOCK_END = re.compile(r"</(?:p|li|h\d)>|<br ?/?>")
_DIGEST_LENGTH = 12
# What the rich text editor sends for an empty box.
_EMPTY_PARAGRAPHS = re.compile(r"\A(?:<p>\s*</p>\s*)+\Z")
# These change without anyone editing the record.
_BOOKKEEPING = ("last_login", "password", "salt")


def to_post_data(bound: forms.BoundField, value: Any) -> dict[str, list[str]]:
    """Return what a browser would submit if the field showed `value`. This cannot be done for a StreamField."""
    return dict(_list_inputs(bound.field.widget, bound.html_name, bound.field.prepare_value(value)))


def _list_inputs(widget: Any, name: str, value: Any) -> Iterator[tuple[str, list[str]]]:
    if isinstance(widget, forms.MultiWidget):
        parts: Any = value if isinstance(value, list | tuple) else widget.decompress(value)
        suffixes = widget.widgets_names  # type: ignore[attr-defined]  # not in the stubs
        for part_widget, suffix, part in zip(widget.widgets, suffixes, parts, strict=True):
            yield from _list_inputs(part_widget, name + suffix, part)
    elif isinstance(widget, forms.CheckboxInput):
        yield name, ["on" if widget.check_test(value) else "false"]
    else:
        text = widget.format_value(value)
        if isinstance(text, list):
            yield name, text
        else:
            yield name, ["" if text is None else str(text)]


def digest_stored(bound: forms.BoundField, value: Any) -> str:
    """Digest `value` as it would come back from the page, which may drop seconds or rewrite markup."""
    if not isinstance(bound.field, BlockField):
        data = MultiValueDict(to_post_data(bound, value))
        value = bound.field.widget.value_from_datadict(data, MultiValueDict(), bound.html_name)
    if isinstance(bound.field.widget, forms.CheckboxSelectMultiple) and value:
        # A stored choice that has no box, such as a permission that the admin does not list, never comes back.
        offered = _get_labels(bound.field.widget.choices)
        value = [choice for choice in value if choice in offered]
    return _digest(bound.field, value)


def digest_submitted(bound: forms.BoundField) -> str:
    return _digest(bound.field, bound.data)


def _digest(field: forms.Field, value: Any) -> str:
    if getattr(field.widget, "allow_multiple_selected", False):
        value = sorted(str(choice) for choice in value or () if choice != "")
    if isinstance(field, BlockField):
        value = field.block.get_prep_value(value) if value else None
    return digest_value(value)


def digest_value(value: Any) -> str:
    """Return a short hash. It is keyed, because the page holds it and the value may be private."""
    text = json.dumps(_normalise(value), sort_keys=True)
    return salted_hmac(__name__, text, algorithm="sha256").hexdigest()[:_DIGEST_LENGTH]


def list_columns(record: Model) -> list[tuple[Any, Any]]:
    """Return each field of a record, with its value."""
    fields = [field for field in record._meta.concrete_fields if field.name not in _BOOKKEEPING]
    return [(field, field.value_from_object(record)) for field in fields if not getattr(field, "auto_now", False)]


def _normalise(value: Any) -> Any:
    """Remove the differences that nobody typed: line endings, outer spaces, and the editors' random IDs."""
    if isinstance(value, dict):
        return {key: _normalise(part) for key, part in value.items() if key != "id"}
    if isinstance(value, Model):
        value = [part for _, part in list_columns(value)]
    if isinstance(value, StreamValue):
        value = value.get_prep_value()
    if isinstance(value, list | tuple | QuerySet):
        return [_normalise(part) for part in value]
    text = _BLOCK_KEY.sub("", "" if value is None else str(value)).strip()
    return "\n".join(_EMPTY_PARAGRAPHS.sub("", text).splitlines())


def describe(bound: forms.BoundField, value: Any) -> str:
    """Return a stored value in the words that the field would show."""
    field = bound.field
    if isinstance(field, BlockField):
        return ", ".join(_list_block_texts(field.block.get_prep_value(value)))
    if is_rich_text(field):
        return _to_plain_text(value or "")
    if isinstance(value, datetime):
        return format_date_time(value)
    if isinstance(value, date):
        return format_date(value)
    if isinstance(field.widget, forms.CheckboxInput):
        return "ticked" if value else "not ticked"
    if isinstance(field, forms.ModelChoiceField) and not isinstance(field, forms.ModelMultipleChoiceField):
        return _describe_record(field, value)
    texts = [text for values in to_post_data(bound, value).values() for text in values if text]
    labels = _get_labels(getattr(field.widget, "choices", ()))
    separator = ", " if getattr(field.widget, "allow_multiple_selected", False) else " "
    return separator.join(labels.get(text, text) for text in texts)


def _describe_record(field: "forms.ModelChoiceField[Any]", value: Any) -> str:
    try:
        record = field.to_python(value)
    except forms.ValidationError:
        return "a choice that is not offered here"
    return "" if record is None else str(field.label_from_instance(record))


def _get_labels(choices: Any) -> dict[str, str]:
    labels: dict[str, str] = {}
    for value, label in choices:
        is_group = isinstance(label, list | tuple)
        labels |= _get_labels(label) if is_group else {str(value): str(label)}
    return labels


def _list_block_texts(value: Any) -> Iterator[str]:
    if isinstance(value, dict):
        value = [part for key, part in value.items() if key not in ("id", "type")]
    if isinstance(value, list):
        for part in value:
            yield from _list_block_texts(part)
    elif isinstance(value, str) and value:
        yield _to_plain_text(value)


def _to_plain_text(html: str) -> str:
    return " ".join(unescape(strip_tags(_BLOCK_END.sub(" ", html))).split())
