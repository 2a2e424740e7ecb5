"""Keep private indicators and forecasts from a request that may not read them.

A model's default manager leaves those rows out. A row that is reached another way, such as by a foreign key, loads
without its text and figures. Code that runs outside a request, or inside `unredacted()`, reads everything.
"""

from collections.abc import Callable, Collection, Iterator
from contextlib import contextmanager
from functools import cached_property
from typing import Any

from django.apps import apps
from django.core.exceptions import FullResultSet
from django.db.models import BooleanField, Func, Q
from django.db.models.lookups import In

from governance.models.hiding.columns import SLUG_COLUMN
from governance.models.hiding.context import figure_reader, unredacted
from governance.models.hiding.indicators import private_titles, titles_of
from governance.models.hiding.reader import neutral_slug, set_redacted
from signpost.caching.lookups import cache_until_changed

PRIVATE_TITLE = "Private indicator"
# By model, the columns to hide and the value that replaces each.
HIDDEN_COLUMNS: dict[str, dict[str, Any]] = {
    "indicator": {
        "title": PRIVATE_TITLE,
        **dict.fromkeys(("definition", "source", "source_url", "caveats", "import_column", SLUG_COLUMN), ""),
        "import_filters": {},
    },
    "measure": {"baseline": None, "target": None, "interim_targets": ()},
    "reading": {"value": None, "previous_value": None, "earlier_revisions": (), "footnotes": ""},
    "submittedupdate": {"figures": ()},
}


class FigureReader:
    """The indicators that one request may read. Each set holds their IDs, or is None for all of them."""

    def __init__(self, find_own: Callable[[], frozenset[int] | None]) -> None:
        self._find_own = find_own

    @cached_property
    def own(self) -> frozenset[int] | None:
        """The indicators whose private figures it may read."""
        with unredacted():
            return self._find_own()

    @property
    def visible(self) -> frozenset[int] | None:
        """Those, and the public indicators.

        It is read each time, so that a cached result depends on it. Django runs no query for an empty set.
        """
        return None if self.own is None else self.own | _list_public_indicators()


@cache_until_changed
def _list_public_indicators() -> frozenset[int]:
    public = apps.get_model("governance", "Indicator")._base_manager.filter(is_public=True)
    return frozenset(public.values_list("pk", flat=True))


@contextmanager
def read_figures_as(reader: FigureReader | None) -> Iterator[None]:
    """Apply `reader` in this block. None reads every figure, and leaves redactions in place."""
    token = figure_reader.set(reader)
    try:
        yield
    finally:
        figure_reader.reset(token)


def _get_readable(*, private_forecasts: bool) -> frozenset[int] | None:
    reader = figure_reader.get()
    if reader is None:
        return None
    return reader.own if private_forecasts else reader.visible


class IsReadable(Func):
    """A filter on a column of indicator IDs. It asks who is reading when the query runs, not when it is built."""

    output_field = BooleanField()

    def __init__(self, column: str, *, private_forecasts: bool = False) -> None:
        super().__init__(column)
        self.private_forecasts = private_forecasts

    def as_sql(self, compiler: Any, connection: Any, *args: Any, **options: Any) -> Any:
        readable = _get_readable(private_forecasts=self.private_forecasts)
        if readable is None:
            raise FullResultSet
        return compiler.compile(In(self.get_source_expressions()[0], sorted(readable)))


def list_hidden_titles() -> frozenset[str]:
    """Return the current and earlier titles of the indicators that the request may not read."""
    visible = _get_readable(private_forecasts=False)
    return frozenset() if visible is None else _list_titles_outside(visible)


@cache_until_changed
@unredacted()
def _list_titles_outside(indicator_ids: frozenset[int]) -> frozenset[str]:
    return private_titles() - titles_of(Q(id__in=indicator_ids))


class HidesPrivateFigures:
    """A mixin for the models in `HIDDEN_COLUMNS`."""

    @classmethod
    def from_db(cls, db: str | None, field_names: Collection[str], values: Collection[Any], **options: Any) -> Any:
        row = super().from_db(db, field_names, values, **options)  # type: ignore[misc]
        replacements = HIDDEN_COLUMNS[row._meta.model_name]
        loaded = replacements.keys() & row.__dict__.keys()
        if loaded and not _can_read(row):
            for column in loaded:
                set_redacted(row, column, neutral_slug(row) if column == SLUG_COLUMN else replacements[column])
        return row


def _can_read(row: Any) -> bool:
    indicator_id = getattr(row, "indicator_id", row.pk)
    readable = _get_readable(private_forecasts=getattr(row, "is_private", False))
    return readable is None or indicator_id is None or indicator_id in readable
