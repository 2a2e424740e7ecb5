"""Start an empty SQLite database from a dump of the migrated schema, which is much quicker than migrating it.

`make schema` writes the dump. It records which migrations it contains, so `migrate` applies any later ones.
"""

from django.db import connection

from signpost.resources import package_path

DUMP = package_path("cms", "data/sqlite_schema.sql")


def can_load_dump() -> bool:
    return connection.vendor == "sqlite" and not connection.introspection.table_names()


def load_dump() -> None:
    """Load the dump in one transaction, so that an interrupted run leaves the database empty."""
    connection.ensure_connection()
    with connection.wrap_database_errors, connection.connection as database:
        database.executescript("BEGIN IMMEDIATE;\n" + DUMP.read_text("utf-8"))
