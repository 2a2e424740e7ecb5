"""Compile `IN` lookups for SQLite so that a query does not grow with the number of values.

SQLite limits expression depth to 1,000 and, in a default build, bound variables to 32,766. Django 5.2 reaches the first
when it prefetches a foreign key, which it compiles to `id = ? OR id = ? OR ...`, and the second with any long `__in`
list, including those that `prefetch_related()` builds. PostgreSQL needs no help: Django binds its parameters on the
client."""

import json
from collections.abc import Sequence
from typing import Any

from django.db.backends.base.base import BaseDatabaseWrapper
from django.db.models import Field, ForeignObject
from django.db.models.expressions import ColPairs
from django.db.models.fields.related_lookups import RelatedIn
from django.db.models.fields.tuple_lookups import TupleIn
from django.db.models.lookups import In
from django.db.models.sql.compiler import SQLCompiler

# Shorter lists keep one variable per value, which tells the query planner how many there are.
MAX_BOUND_VALUES = 500
# The unary plus removes column affinity, so that the values compare as bound variables do.
JSON_ARRAY_VALUES = "(SELECT +value FROM json_each(%s))"


class LongIn(In):
    def as_sqlite(self, compiler: SQLCompiler, connection: BaseDatabaseWrapper) -> tuple[str, Sequence[Any]]:
        """Bind a long list of strings or integers as one JSON array."""
        if self.rhs_is_direct_value() and not isinstance(self.lhs, ColPairs) and len(self.rhs) > MAX_BOUND_VALUES:
            placeholders, values = self.process_rhs(compiler, connection)
            has_no_expressions = placeholders == f"({', '.join(['%s'] * len(values))})"
            if has_no_expressions and all(isinstance(value, str | int) for value in values):
                column, params = self.process_lhs(compiler, connection)
                return f"{column} IN {JSON_ARRAY_VALUES}", (*params, json.dumps(values))
        return self.as_sql(compiler, connection)


class LongRelatedIn(LongIn, RelatedIn):
    pass


def _compile_tuple_in(self: Any, compiler: SQLCompiler, connection: BaseDatabaseWrapper) -> tuple[str, Sequence[Any]]:
    """Compile a lookup on a single column as a plain `IN` instead of a chain of `OR`s."""
    if self.rhs_is_direct_value() and len(self.lhs) == 1:
        (column,) = self.lhs
        return compiler.compile(LongIn(column, [value for (value,) in self.rhs]))
    sql, params = self.as_sql(compiler, connection)
    return sql, params


def install() -> None:
    """Register the lookups. Called at start-up."""
    Field.register_lookup(LongIn)
    ForeignObject.register_lookup(LongRelatedIn)
    # A patch, because prefetching uses this class directly and would ignore a registered lookup.
    setattr(TupleIn, "as_sqlite", _compile_tuple_in)  # noqa: B010 (the type stubs do not declare vendor methods)
