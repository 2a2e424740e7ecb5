"""Read and write stored text, one column of one row at a time."""

import json
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass
from typing import Any

from django.core.serializers.json import DjangoJSONEncoder
from django.db import IntegrityError, models, transaction
from django.db.models import QuerySet, Value
from django.db.models.functions import Concat, Substr
from wagtail.blocks import StreamValue
from wagtail.fields import StreamField
from wagtail.models import Page

from governance.models.hiding.reader import unredacted

_TEXT_FIELDS = (models.CharField, models.TextField, models.JSONField, StreamField, models.FileField)


@dataclass(frozen=True, slots=True)
class Cell:
    """One column of one row. `text` is what it stores, as JSON if that is not a string."""

    row: Any
    field: Any
    text: str

    @property
    def model(self) -> Any:
        """The row's model or, for a past version, the model that it is a version of."""
        return get_current_model(type(self.row))

    @property
    def is_history(self) -> bool:
        return self.model is not type(self.row)

    @property
    def rows(self) -> QuerySet[Any]:
        return type(self.row)._base_manager.filter(pk=self.row.pk)


def get_current_model(model: Any) -> Any:
    return getattr(model, "instance_type", model)  # set on history models


def list_text_fields(model: Any) -> list[Any]:
    """Return the columns of the model's own table that can hold words."""
    fields = model._meta.local_concrete_fields
    return [field for field in fields if isinstance(field, _TEXT_FIELDS) and not field.choices]


def read_text(field: Any, value: Any) -> str:
    if isinstance(value, StreamValue):
        value = value.get_prep_value()
    return value if isinstance(value, str) else json.dumps(value, ensure_ascii=False, cls=DjangoJSONEncoder)


def find_cells(
    rows: QuerySet[Any],
    fields: Sequence[Any],
    is_wanted: Callable[[str], bool],
    read: Callable[[Any, Any], str] = read_text,
) -> list[Cell]:
    """Return the cells whose text is wanted, newest first. The database cannot decode text, so this reads it all."""
    if not fields:
        return []
    with unredacted():
        found = list(_scan(rows, fields, is_wanted, read))
        loaded = rows.model._base_manager.in_bulk({pk for pk, _, _ in found})
    return [Cell(loaded[pk], field, text) for pk, field, text in found if pk in loaded]


def _scan(
    rows: QuerySet[Any], fields: Sequence[Any], is_wanted: Callable[[str], bool], read: Callable[[Any, Any], str]
) -> Iterator[tuple[Any, Any, str]]:
    stored = rows.order_by("-pk").values_list("pk", *(field.attname for field in fields))
    for pk, *values in stored.iterator(chunk_size=100):
        for field, value in zip(fields, values, strict=True):
            if value and is_wanted(text := read(field, value)):
                yield pk, field, text


def write_cell(cell: Cell, text: str) -> None:
    """Write with `update()`, because saving would keep the old text as history, a redirect or a former file name."""
    field = cell.field
    if type(cell.row) is Page and field.name == "slug":
        _change_slug(cell.rows.get(), text)
        return
    try:
        with transaction.atomic():
            cell.rows.update(**{field.name: _to_value(cell, text)})
    except IntegrityError:  # The column must be unique, or must not be empty.
        cell.rows.update(**{field.name: _build_placeholder(field, cell.row.pk)})


def _to_value(cell: Cell, text: str) -> Any:
    field = cell.field
    if isinstance(field, StreamField):
        return field.to_python(json.loads(text))
    if isinstance(field, models.JSONField) and not isinstance(getattr(cell.row, field.attname), str):
        return json.loads(text, object_pairs_hook=_keep_every_key)
    return text[: field.max_length]


def _keep_every_key(pairs: Iterable[tuple[str, Any]]) -> dict[str, Any]:
    """Two imported columns whose headings were erased would otherwise become one."""
    values: dict[str, Any] = {}
    for key, value in pairs:
        values[f"{key} {len(values) + 1}" if key in values else key] = value
    return values


def _build_placeholder(field: Any, pk: Any) -> str:
    if isinstance(field, models.EmailField):
        return f"erased-{pk}@invalid.invalid"
    if isinstance(field, models.URLField):
        return f"https://invalid.invalid/erased-{pk}"
    return f"erased-{pk}"[: field.max_length]


def _change_slug(page: Page, slug: str) -> None:
    """Give the page and those under it new addresses. The old ones stop working."""
    old_path = page.url_path
    page.slug = slug
    new_path = Concat(Value(page.set_url_path(page.get_parent())), Substr("url_path", len(old_path) + 1))
    Page.objects.descendant_of(page, inclusive=True).update(url_path=new_path)
    Page.objects.filter(pk=page.pk).update(slug=slug)
