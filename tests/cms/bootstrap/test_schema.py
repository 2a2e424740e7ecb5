"""An empty SQLite database starts from a dump, and ends up as if it had been migrated."""

import uuid
from collections import Counter

import pytest
from django.core.management import call_command
from django.db import DatabaseError, connection
from django.db.migrations.recorder import MigrationRecorder

from cms.bootstrap import schema
from cms.bootstrap.site import migrate
from ops import dump_schema
from tests import databases

pytestmark = pytest.mark.only_on("sqlite", reason="PostgreSQL runs the migrations")

# These IDs depend on the order in which independent migrations ran, and nothing refers to them.
ARBITRARY_IDS = {("django_migrations", "id"), ("auth_group_permissions", "id")}


@pytest.fixture
def new_database(committed, tmp_path):
    return lambda: databases.create(str(tmp_path / f"{uuid.uuid4().hex}.sqlite3"))


def select(query):
    with connection.cursor() as cursor:
        return cursor.execute(query).fetchall()


def describe_database():
    """Return the definition of every table, index and trigger, and every table's rows."""
    description = dict(select("SELECT name, sql FROM sqlite_master"))
    ignored = ARBITRARY_IDS | dump_schema.SITE_VALUES.keys()
    for table in connection.introspection.table_names():
        names = select(f"SELECT name FROM pragma_table_info('{table}')")
        columns = ", ".join(f'"{name}"' for (name,) in names if (table, name) not in ignored)
        description[f"rows of {table}"] = Counter(select(f'SELECT {columns} FROM "{table}"'))
    return description


@pytest.mark.release
def test_the_dump_and_the_migrations_give_the_same_database(new_database, monkeypatch):
    new_database()
    migrate(lambda step: None)
    from_dump = describe_database()

    new_database()
    monkeypatch.setattr(schema, "can_load_dump", lambda: False)
    migrate(lambda step: None)

    assert from_dump == describe_database(), "Run make schema."


@pytest.mark.release
def test_later_migrations_are_applied_on_top_of_a_dump(new_database, monkeypatch, tmp_path):
    new_database()
    schema.load_dump()
    select("DROP TABLE django_session")
    MigrationRecorder(connection).record_unapplied("sessions", "0001_initial")
    select("CREATE TABLE only_in_the_dump (id integer)")
    monkeypatch.setattr(schema, "DUMP", tmp_path / "older.sql")
    schema.DUMP.write_text(dump_schema.build_dump())

    new_database()
    migrate(lambda step: None)

    assert {"only_in_the_dump", "django_session"} <= set(connection.introspection.table_names())
    call_command("migrate", check_unapplied=True, verbosity=0)


def test_the_dump_has_no_account_key_or_site_identity(new_database):
    new_database()
    schema.load_dump()
    page_keys = set(select("SELECT translation_key FROM wagtailcore_page"))

    new_database()
    schema.load_dump()
    filled = {table for table in connection.introspection.table_names() if select(f"SELECT 1 FROM {table}")}

    assert {table.partition("_")[0] for table in filled} == {"auth", "django", "wagtailcore", "wagtailsearch"}
    assert not filled & {"django_session", "wagtailcore_apitoken"}
    assert select("SELECT hostname, site_name FROM wagtailcore_site") == [("localhost", "")]
    assert page_keys.isdisjoint(select("SELECT translation_key FROM wagtailcore_page"))


def test_a_failed_load_leaves_the_database_empty(new_database, monkeypatch, tmp_path):
    monkeypatch.setattr(schema, "DUMP", tmp_path / "damaged.sql")
    schema.DUMP.write_text("CREATE TABLE first (id integer);\nCREATE TABLE sec")
    new_database()

    with pytest.raises(DatabaseError):
        schema.load_dump()

    assert schema.can_load_dump()
