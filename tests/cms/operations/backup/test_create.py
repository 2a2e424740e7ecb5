import json
import os
import stat
import threading

import pytest
from django.db import connection, transaction

from cms.models import JobRun
from cms.operations.backup import databases, postgresql
from governance.core.files import storage
from governance.core.ledger import checkpoints
from signpost.background.locks import file_lock
from tests.cms.operations.backup.sites import get_error_code, install_client, read_members, run


@pytest.fixture
def site(committed, settings, tmp_path):
    settings.DATA_DIR = tmp_path / "site"
    settings.DATA_DIR.mkdir()
    return settings.DATA_DIR


def write(path):
    path.parent.mkdir(exist_ok=True)
    path.write_text(path.name)


@pytest.mark.everyday
def test_archive_is_private_and_holds_only_what_cannot_be_rebuilt(site, settings, tmp_path):
    needed = ["checkpoints/1.txt", "imports/a.csv", "media/tmp.png", "template.docx"]
    for name in [*needed, "search.sqlite3", "static/site.css", "checkpoints/tmpab12"]:
        write(site / name)
    checkpoints.get_or_create_key()
    settings.CHECKPOINT_KEY = (site / "checkpoint_key").read_text()
    (site / "checkpoint_key").unlink()

    run("backup", target := tmp_path / "site.zip")

    members = read_members(target)
    files = [f"data/{name}" for name in [*needed, "secret_key", "checkpoint_key"]]
    assert set(members) == {"manifest.json", "database", *files}
    assert members["data/secret_key"].decode() == settings.SECRET_KEY
    assert members["data/checkpoint_key"].decode() == settings.CHECKPOINT_KEY
    assert ["cms", "0013_job_run"] in json.loads(members["manifest.json"])["migrations"]
    assert stat.S_IMODE(target.stat().st_mode) == 0o600
    assert JobRun.objects.get(name="backup").succeeded_at


def test_files_agree_with_the_snapshot_when_they_change_during_the_backup(site, tmp_path, monkeypatch):
    erased, dump, dumps = storage.store(b"erased"), databases.dump, []

    def dump_among_writes(target):
        dumps.append(storage.store(f"just before snapshot {len(dumps)}".encode()))
        migrations = dump(target)
        write(site / f"checkpoints/{len(dumps)}.txt")
        storage.path(erased).unlink(missing_ok=True)
        return migrations

    monkeypatch.setattr(databases, "dump", dump_among_writes)
    run("backup", tmp_path / "site.zip")

    names = {name.rpartition("/")[2] for name in read_members(tmp_path / "site.zip")}
    assert len(dumps) == 2, "the first snapshot needed the erased file"
    assert {*dumps, "1.txt"} <= names
    assert "2.txt" not in names


def test_snapshot_does_not_wait_for_an_open_write_or_include_it(site, tmp_path):
    def dump():
        databases.dump(tmp_path / "snapshot")
        connection.close()

    JobRun.objects.create(name="committed-write")
    with transaction.atomic():
        JobRun.objects.create(name="unfinished-write")
        thread = threading.Thread(target=dump)
        thread.start()
        thread.join(60)
        assert not thread.is_alive()

    assert b"committed-write" in (tmp_path / "snapshot").read_bytes()
    assert b"unfinished-write" not in (tmp_path / "snapshot").read_bytes()


def test_unsuitable_targets_are_refused(site, tmp_path):
    write(tmp_path / "old.zip")
    write(site / "media/a.png")

    assert get_error_code("backup", tmp_path / "old.zip") == "target_exists"
    assert get_error_code("backup", tmp_path / "missing/site.zip") == "no_folder"
    assert get_error_code("backup", site / "media/site.zip") == "target_in_site"
    assert (tmp_path / "old.zip").read_text() == "old.zip"


def test_failed_backup_leaves_no_file_and_is_recorded(site, tmp_path, monkeypatch):
    def fill_the_disk(target):
        target.write_text("half")
        raise OSError("No space left on device")

    monkeypatch.setattr(databases, "dump", fill_the_disk)

    assert get_error_code("backup", tmp_path / "site.zip") == "OSError"
    assert set(tmp_path.rglob("*")) == {site, site / "backup.lock"}
    assert JobRun.objects.get(name="backup").failures == 1


@pytest.mark.only_on("postgresql")
def test_missing_pg_dump_is_explained(site, tmp_path, monkeypatch):
    monkeypatch.setenv("PATH", str(tmp_path))
    monkeypatch.setattr(postgresql, "VERSIONED_FOLDERS", ())
    assert get_error_code("backup", tmp_path / "site.zip") == "client_missing"


@pytest.mark.only_on("postgresql")
def test_only_clients_of_the_servers_version_are_used(site, tmp_path, monkeypatch):
    newer = install_client(tmp_path / "newer", "pg_dump", version=99, script="exit 1")
    monkeypatch.setenv("PATH", f"{newer}:{os.environ['PATH']}")
    run("backup", tmp_path / "site.zip")

    monkeypatch.setenv("PATH", str(newer))
    monkeypatch.setattr(postgresql, "VERSIONED_FOLDERS", ())
    assert get_error_code("backup", tmp_path / "second.zip") == "client_version"


@pytest.mark.only_on("postgresql")
def test_unreadable_dump_is_not_a_backup(site, tmp_path, monkeypatch):
    real = postgresql.find_matching("pg_dump")
    script = f'{real.path} "$@"; for last; do :; done; truncate --size=-2000 "${{last#--file=}}"'
    folder = install_client(tmp_path / "faulty", "pg_dump", version=real.version, script=script)
    monkeypatch.setenv("PATH", f"{folder}:{os.environ['PATH']}")

    assert get_error_code("backup", tmp_path / "site.zip") == "client_failed"
    assert not (tmp_path / "site.zip").exists()


def test_files_of_a_killed_backup_are_deleted_but_not_those_of_a_running_one(site, tmp_path):
    partial, other = [tmp_path / ".backup-a1/archive", site / ".backup-b2/database"], tmp_path / ".backup-mine/notes"
    for path in (*partial, other):
        write(path)

    with file_lock("backup.lock", 0):
        assert get_error_code("backup", tmp_path / "site.zip") == "already_running"
    assert all(path.exists() for path in partial)
    run("backup", tmp_path / "site.zip")

    assert [path for path in (*partial, other) if path.parent.exists()] == [other]


def test_site_with_no_tables_is_not_backed_up(new_site, tmp_path):
    assert get_error_code("backup", tmp_path / "site.zip") == "no_site"
