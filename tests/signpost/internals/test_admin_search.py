import pytest
from django.db import connection
from wagtail.search.index import insert_or_update_object, remove_object
from wagtail.search.models import IndexEntry

from signpost.internals.admin_search import INDEX_TABLE_PREFIX, compact_index


def read_index():
    with connection.cursor() as cursor:
        cursor.execute("SELECT block FROM wagtailsearch_indexentry_fts_data")
        return b"".join(block for (block,) in cursor.fetchall())


@pytest.mark.everyday
def test_the_prefix_names_wagtails_table():
    assert IndexEntry._meta.db_table == INDEX_TABLE_PREFIX


@pytest.mark.skipif(connection.vendor != "sqlite", reason="only SQLite has this index")
def test_compacting_removes_a_deleted_word(home):
    home.title = "Zqxjkvw"
    insert_or_update_object(home)
    remove_object(home)
    # A word is stored without the letters that it shares with the one before.
    assert b"xjkvw" in read_index()

    compact_index()

    assert b"xjkvw" not in read_index()
