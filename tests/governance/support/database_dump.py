"""Search the raw contents of the database."""

import html
import json
from contextlib import suppress
from urllib.parse import unquote

from django.db import connection


def dump_tables():
    """Return every row of every table, by table."""
    tables = {}
    with connection.cursor() as cursor:
        for table in connection.introspection.table_names(cursor):
            cursor.execute(f'SELECT * FROM "{table}"')
            tables[table] = cursor.fetchall()
    return tables


def dump_rows():
    """Return every row of every table as text, both as it is stored and as it would be read."""
    return [f"{table}: {row} {_decode(row)}" for table, rows in dump_tables().items() for row in rows]


def rows_containing(words):
    """Return the rows that contain `words`."""
    return [line for line in dump_rows() if words in line]


def _decode(value):
    """Deliberately not the product's decoder, so that its mistakes show."""
    if isinstance(value, dict):
        value = [*value, *value.values()]
    if isinstance(value, list | tuple):
        return " | ".join(map(_decode, value))
    if not isinstance(value, str):
        return ""
    if value.startswith(("{", "[")):
        with suppress(ValueError):
            return _decode(json.loads(value))
    return unquote(html.unescape(value))
