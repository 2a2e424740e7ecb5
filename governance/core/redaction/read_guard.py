"""Refuse a query that would return redactable text or a private figure outside a model instance, where redaction cannot reach it.

It does so even if nothing has been redacted yet, so that the first test of a new view finds the mistake.
"""

from collections.abc import Iterator
from functools import cache
from typing import Any

from django.apps import apps
from django.db.models import Count, Exists, Field, Lookup
from django.db.models.expressions import Col
from django.db.models.functions import Length
from django.db.models.sql import Query
from django.db.models.sql.where import WhereNode

from governance.core.redaction.permissions import redactable_columns
from governance.models.hiding.context import get_redactor
from governance.models.hiding.figures import HIDDEN_COLUMNS

# These test or measure a column without returning its text.
_WITHOUT_TEXT = (Count, Exists, Length, Lookup, WhereNode)


class UnredactedReadError(TypeError):
    """Code tried to read stored text in a way that skips redaction."""


def refuse_unredacted_read(query: Query, **kwargs: Any) -> None:
    if get_redactor() is None:
        return
    for field in _iter_returned_fields(query):
        if field in _get_redactable_fields():
            raise UnredactedReadError(
                f"{field.model.__name__}.{field.name} can be redacted, and values(), values_list(), annotations and "
                "aggregates would skip that. To show the text, read it from a model instance, with select_related() "
                "for a related one. To use it without showing it, run the query inside `with reader.unredacted():`."
            )


def _iter_returned_fields(expression: Any) -> Iterator[Field]:
    """Yield the fields whose values an expression returns. A query's model instances are not included."""
    if isinstance(expression, Col):
        yield expression.target
        return
    if expression is None or isinstance(expression, _WITHOUT_TEXT):
        return
    if isinstance(expression, Query):
        parts = [*expression.select, *expression.annotation_select.values(), *expression.combined_queries]
    else:
        parts = expression.get_source_expressions()
    for part in parts:
        yield from _iter_returned_fields(part)


@cache
def _get_redactable_fields() -> frozenset[Field]:
    fields: set[Any] = set()
    for model in apps.get_app_config("governance").get_models():
        original = getattr(model, "instance_type", model)  # a history table has the same text
        kind = str(original._meta.model_name)
        columns = redactable_columns(kind).union(HIDDEN_COLUMNS.get(kind, ()))
        fields.update(field for field in model._meta.concrete_fields if field.name in columns)
    return frozenset(fields)
