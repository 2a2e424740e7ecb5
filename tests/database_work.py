"""Measure a query's work without timing it. A query that reads a whole table can still return one row."""

from django.db import connection


def count_sqlite_steps(function):
    """Call the function and return how many steps SQLite reported to its progress handler."""
    steps = []
    connection.connection.set_progress_handler(lambda: steps.append(1), 1)
    try:
        function()
    finally:
        connection.connection.set_progress_handler(None, 0)
    return len(steps)
