import os
from datetime import timedelta

import pytest
import time_machine
from django.conf import settings
from django.core.management.base import CommandError
from django.db import connection
from django.utils import timezone

from cms.models import JobRun
from cms.operations.backup import archive, postgresql, restore, restore_log, site_files
from governance.core.ledger import chain, checkpoints
from search.indexing import actions as indexing
from tests.cms.operations.backup.sites import (
    assert_empty,
    empty_site,
    get_error_code,
    install_client,
    run,
    write_archive,
)
from tests.databases import ROOT

# Restore rebuilds or resets these, and grants each role its permissions again.
CHANGED = ("cms_jobrun", "cms_tableversion", "search_note", "signpost_cache", "wagtailsearch_", "wagtailcore_group")


def read_rows():
    """Return every table's rows, except the log entry that a restore adds."""
    tables = {}
    with connection.cursor() as cursor:
        for table in connection.introspection.table_names():
            if not table.startswith(CHANGED):
                rows = cursor.execute(f'SELECT * FROM "{table}"').fetchall()
                tables[table] = sorted(repr(row) for row in rows if restore_log.RESTORED_ACTION not in row)
    return tables


def read_files():
    names = site_files.list_files([*site_files.CONTENT, "checkpoints", "checkpoint_key"])
    return {name: site_files.get_path(name).read_bytes() for name in names - {"checkpoints/last-check.json"}}


def test_demo_site_is_the_same_after_a_restore(demonstration, tmp_path, client):
    checkpoints.get_or_create_key()
    checkpoints.issue()
    rows, files, key, head = read_rows(), read_files(), settings.SECRET_KEY, chain.head().hash
    assert {"media", "pinned", "checkpoints", "checkpoint_key"} <= {name.partition("/")[0] for name in files}
    run("backup", tmp_path / "site.zip")

    with empty_site(tmp_path / "new") as folder:
        assert head in run("restore", tmp_path / "site.zip")

        assert read_rows() == rows
        assert read_files() == files
        assert (folder / "secret_key").read_text() == settings.SECRET_KEY == key
        assert indexing.check() == []
        assert JobRun.objects.get(name="backup").succeeded_at
        assert client.get("/").status_code == 200


OLDER_BACKUPS = [(2, 589), (3, 1086), (7, 1552)]


@pytest.mark.only_on("postgresql")
@pytest.mark.parametrize(
    ("release", "entries"), [*(pytest.param(*older, marks=pytest.mark.release) for older in OLDER_BACKUPS), (8, 1594)]
)
def test_an_earlier_releases_backup_is_restored(new_site, client, release, entries):
    run("restore", ROOT / f"tests/compat/release_{release}/postgresql-backup.zip")  # fails unless the ledger is intact

    assert chain.head().seq >= entries
    assert client.get("/").status_code == 200


@pytest.fixture
def backup(committed, tmp_path, monkeypatch):
    """A backup of a site with no content. Restoring it skips the slow steps that the demo's restore covers."""
    monkeypatch.setattr(restore, "call_command", lambda *arguments, **options: None)
    monkeypatch.setattr(restore, "create_initial_data", lambda report: None)
    monkeypatch.setattr(restore.static_files, "collect", lambda: None)
    checkpoints.folder().mkdir(exist_ok=True)
    (checkpoints.folder() / "7.txt").write_text("damaged")
    run("backup", tmp_path / "site.zip")
    return tmp_path / "site.zip"


@pytest.mark.only_on("postgresql")
def test_newer_pg_restore_loads_an_older_server(backup, tmp_path, monkeypatch):
    """From version 17, pg_restore starts with a setting that older servers reject."""
    real = postgresql.find_matching("pg_restore").path
    add_setting = "sed -i 's/^SET lock_timeout/SET transaction_timeout = 0;\\n&/'"
    script = f"""case "$*" in *--dbname*) exit 1;; esac; {real} "$@" || exit
        for each; do case $each in --file=*) {add_setting} "${{each#--file=}}";; esac; done"""
    monkeypatch.setenv(
        "PATH", f"{install_client(tmp_path / 'newer', 'pg_restore', version=99, script=script)}:{os.environ['PATH']}"
    )
    find_all = postgresql.find_all
    monkeypatch.setattr(
        postgresql,
        "find_all",
        lambda name: [each for each in find_all(name) if name == "psql" or each.version == 99],
    )
    rows = read_rows()

    with empty_site(tmp_path / "new"):
        restore.restore(backup)

        assert read_rows() == rows


def test_restore_gives_the_backups_age_names_a_newer_one_and_leaves_a_task(backup, tmp_path):
    (checkpoints.folder() / "7.txt").unlink()
    with time_machine.travel(timezone.now() - timedelta(days=3)):
        run("backup", older := tmp_path / "older.zip")
    (tmp_path / "other.zip").write_text("not an archive")
    write_archive(tmp_path / "oldest.zip", created_at="2020-01-01T00:00:00Z")

    with empty_site(tmp_path / "new"):
        output = run("restore", older)

        assert "3\xa0days old" in output
        assert "must be repeated" in output
        assert str(backup) in output
        assert restore_log.get_unconfirmed_period().backed_up_at == archive.verify(older).created_at
    assert archive.find_newer(backup, archive.verify(backup).created_at) is None


def test_late_failure_leaves_a_site_that_can_be_restored_into(backup, tmp_path, monkeypatch):
    def fill_the_disk():
        raise OSError("No space left on device")

    with empty_site(tmp_path / "new") as folder:
        with monkeypatch.context() as patch:
            patch.setattr(restore.integrity, "verify", fill_the_disk)
            assert get_error_code("restore", backup) == "OSError"
        assert_empty(folder)
        assert settings.SECRET_KEY == "generated"

        monkeypatch.setenv("SECRET_KEY", "generated")
        assert [warning.split()[0] for warning in restore.restore(backup).warnings] == ["SECRET_KEY"]


def test_site_that_fails_the_integrity_check_is_restored_with_status_1(backup, tmp_path):
    with empty_site(tmp_path / "new") as folder:
        with pytest.raises(CommandError) as raised:
            run("restore", backup)

        assert raised.value.returncode == 1
        assert (folder / "checkpoints/7.txt").exists()
        assert JobRun.objects.exists()


def test_bad_archives_are_refused_before_anything_is_written(new_site, tmp_path, monkeypatch):
    monkeypatch.setattr(restore.archive, "extract", lambda *arguments: pytest.fail("A file was written."))
    unsafe = ["data/../outside", "data/media/../../outside", str(tmp_path / "outside"), "data/.env", "data/media/..\\a"]
    cases = [
        ({"after_hashing": {"data/media/a.txt": b"changed"}}, "damaged"),
        ({"after_hashing": {"data/media/a.txt": None}}, "damaged"),
        ({"after_hashing": {"data/media/extra.txt": b"extra"}}, "damaged"),
        ({"after_hashing": {"manifest.json": None}}, "damaged"),
        ({"after_hashing": {"manifest.json": b"[]"}}, "damaged"),
        ({"format": 2}, "newer_release"),
        ({"migrations": [["cms", "9999_later"]]}, "newer_release"),
        ({"migrations": [["new_app", "0001_initial"]]}, "newer_release"),
        *(({"members": {name: b"x"}}, "unsafe_name") for name in unsafe),
    ]
    for arguments, code in cases:
        assert get_error_code("restore", write_archive(tmp_path / "site.zip", **arguments)) == code, arguments
    whole = write_archive(tmp_path / "site.zip").read_bytes()
    for data in (b"", whole[: len(whole) // 2], whole[:-1], whole.replace(b"not a", b"NOT A")):
        (tmp_path / "site.zip").write_bytes(data)
        assert get_error_code("restore", tmp_path / "site.zip") == "damaged"
    assert get_error_code("restore", tmp_path / "missing.zip") == "FileNotFoundError"
    assert_empty(new_site)


def test_unreadable_database_leaves_the_site_empty(new_site, tmp_path):
    assert get_error_code("restore", write_archive(tmp_path / "site.zip")) in ("DatabaseError", "client_failed")
    assert_empty(new_site)


def test_database_with_a_table_is_refused_and_left_alone(new_site, tmp_path):
    with connection.cursor() as cursor:
        cursor.execute("CREATE TABLE other (id integer)")

    assert get_error_code("restore", write_archive(tmp_path / "site.zip")) == "not_empty"
    assert connection.introspection.table_names() == ["other"]


def test_data_directory_with_a_file_is_refused_and_left_alone(new_site, tmp_path):
    (new_site / "checkpoint_key").write_text("in use")

    assert get_error_code("restore", write_archive(tmp_path / "site.zip")) == "not_empty"
    assert (new_site / "checkpoint_key").read_text() == "in use"


@pytest.mark.only_on("sqlite")
def test_postgresql_backup_is_refused_on_sqlite(new_site, tmp_path):
    assert get_error_code("restore", write_archive(tmp_path / "site.zip", database="postgresql")) == "needs_postgresql"
