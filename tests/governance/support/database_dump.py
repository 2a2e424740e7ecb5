"""All that the database holds, whoever may read it."""

from django.db import connection


def dumped():
    """Everything that the database holds, as text."""
    found = []
    with connection.cursor() as cursor:
        for table in connection.introspection.table_names(cursor):
            cursor.execute(f'SELECT * FROM "{table}"')
            found += [f"{table}: {line}" for line in cursor.fetchall()]
    return found


def where(words):
    """The lines of its tables that hold the words."""
    return [line for line in dumped() if words in line]
