"""Evaluate many querysets in one database query, with SQL that is compiled once.

For a few rows from each of many tables, building and compiling the querysets costs far more than running them.
"""

# ruff: noqa: S608 (the SQL is compiled by Django, and every value is a parameter)

from collections import defaultdict, namedtuple
from collections.abc import Callable, Iterable, Mapping
from functools import partial
from operator import itemgetter
from typing import Any

from django.core.exceptions import EmptyResultSet
from django.db import connection
from django.db.models import QuerySet
from django.db.models.expressions import RawSQL


def subquery(name: str) -> RawSQL:
    """Refer to a named subquery of a `CombinedQuery`, in an `__in` lookup."""
    return RawSQL(f"SELECT * FROM {name}", ())  # noqa: S611


class _Part:
    """One compiled queryset, whose first column is the primary key."""

    def __init__(self, queryset: QuerySet[Any]) -> None:
        self.compiler = queryset.order_by().query.get_compiler(connection=connection)
        self.sql, self.params = self.compiler.as_sql()
        columns = [column for column, _, _ in self.compiler.select]
        self.names = [column.target.attname for column in columns]
        self.converters = self.compiler.get_converters(columns)
        self.build: Callable[[list[Any]], Any] = partial(queryset.model.from_db, connection.alias, self.names)
        if queryset.query.values_select:
            self.build = namedtuple("Row", self.names)._make  # type: ignore[attr-defined]  # made at run time

    def build_results(self, rows: Iterable[tuple[Any, ...]]) -> list[Any]:
        converted = self.compiler.apply_converters(sorted(rows, key=itemgetter(0)), self.converters)
        return list(map(self.build, converted))


class CombinedQuery:
    """Named querysets without joined columns or annotations, and the subqueries that they share.

    A `values_list()` queryset gives named tuples.
    """

    def __init__(self, parts: Mapping[str, QuerySet[Any]], subqueries: Mapping[str, QuerySet[Any, Any]]) -> None:
        self.parts = {name: _Part(queryset) for name, queryset in parts.items()}
        self.subqueries = {name: queryset.query.sql_with_params() for name, queryset in subqueries.items()}
        # Each part joins only to its own number, so a row holds one part's columns and nulls for the others.
        numbers = " UNION ALL ".join(f"SELECT {number} AS part" for number in range(len(parts)))
        self.select = f"SELECT * FROM ({numbers}) numbers " + " ".join(
            f"LEFT JOIN ({part.sql}) part_{number} ON numbers.part = {number}"
            for number, part in enumerate(self.parts.values())
        )

    def fetch(self, **subqueries: QuerySet[Any, Any]) -> dict[str, list[Any]]:
        """Return each part's results in primary key order. The arguments are the subqueries that vary."""
        try:
            named = {name: queryset.query.sql_with_params() for name, queryset in subqueries.items()} | self.subqueries
        except EmptyResultSet:
            return {name: [] for name in self.parts}
        definitions = ", ".join(f"{name} AS ({sql})" for name, (sql, _) in named.items())
        params = [value for _, values in named.values() for value in values]
        params += [value for part in self.parts.values() for value in part.params]
        rows = defaultdict(list)
        with connection.cursor() as cursor:
            cursor.execute(f"WITH {definitions} {self.select}", params)
            for row in cursor.fetchall():
                rows[row[0]].append(row)
        results, start = {}, 1
        for number, (name, part) in enumerate(self.parts.items()):
            end = start + len(part.names)
            results[name] = part.build_results(row[start:end] for row in rows[number] if row[start] is not None)
            start = end
        return results
