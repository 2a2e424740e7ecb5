"""A database for benchmarks that install the search app alone."""

from django.core.management import call_command
from django.db import connection

from signpost.caching import table_versions


def create_tables() -> None:
    call_command("migrate", verbosity=0)
    with connection.cursor() as cursor:  # the cms app usually creates this one
        cursor.execute(f"CREATE TABLE {table_versions.VERSIONS_TABLE} (name text PRIMARY KEY, version text)")
    table_versions.install()
