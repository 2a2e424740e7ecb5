"""Search the raw contents of the database."""

from django.db import connection


def dump_rows():
    """Return every row of every table as text."""
    rows = []
    with connection.cursor() as cursor:
        for table in connection.introspection.table_names(cursor):
            cursor.execute(f'SELECT * FROM "{table}"')
            rows += [f"{table}: {line}" for line in cursor.fetchall()]
    return rows


def rows_containing(words):
    """Return the rows that contain `words`."""
    return [line for line in dump_rows() if words in line]
