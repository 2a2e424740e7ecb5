"""Every web machine has an index of its own and reads the same outbox."""

import shutil
from datetime import timedelta
from pathlib import Path

import pytest
from django.db import transaction

from search.backends import engine
from search.indexing import actions as indexing_actions
from search.indexing import outbox
from search.models import Note
from search.query import SearchRequest


@pytest.fixture
def on_machine(settings, tmp_path, source):
    """Switch to a named machine: a separate DATA_DIR with the same database."""

    def go(name: str) -> Path:
        settings.DATA_DIR = tmp_path / name
        settings.DATA_DIR.mkdir(exist_ok=True)
        return settings.DATA_DIR

    return go


def titles():
    return [hit.title for hit in engine().search(SearchRequest(sort="az")).hits]


def change(source, document_id, title):
    source.put(document_id, title)
    with transaction.atomic():
        outbox.enqueue("memory", document_id)


def test_change_reaches_other_machines(committed, source, on_machine):
    on_machine("one")
    change(source, "sleep", "Sleep well")
    on_machine("two")

    outbox.drain_if_needed()

    assert titles() == ["Sleep well"]


def test_deletion_reaches_other_machines(committed, source, on_machine):
    on_machine("one")
    change(source, "sleep", "Sleep well")
    on_machine("two")
    outbox.drain_if_needed()
    del source["sleep"]
    outbox.enqueue("memory", "sleep")
    on_machine("one")

    outbox.drain_if_needed()

    assert titles() == []


def test_entries_are_processed_once_per_machine(committed, source, on_machine):
    for name in ("one", "two"):
        on_machine(name)
        change(source, name, name)
    on_machine("one")
    assert outbox.drain().done == 1

    assert outbox.drain().done == 0


def test_rebuild_marks_entries_as_processed(committed, source, on_machine):
    on_machine("one")
    change(source, "sleep", "Sleep well")
    on_machine("two")

    indexing_actions.rebuild()

    assert titles() == ["Sleep well"]
    assert outbox.drain().done == 0


def test_writes_lost_in_power_cut_are_replayed(committed, source, on_machine):
    here = on_machine("one")
    change(source, "before", "Before")
    before = here.with_name("before")
    engine()._connection().execute("PRAGMA wal_checkpoint(TRUNCATE)")
    shutil.copytree(here, before)
    change(source, "after", "After")
    assert titles() == ["After", "Before"]

    on_machine("before")
    assert titles() == ["Before"]
    outbox.drain_if_needed()

    assert titles() == ["After", "Before"]


def test_retried_entry_reaches_all_machines(committed, source, on_machine):
    on_machine("one")
    source.poisonous = {"bad"}
    change(source, "bad", "Better")
    source.poisonous = set()
    outbox.drain(also_failed=True)
    on_machine("two")

    outbox.drain_if_needed()

    assert titles() == ["Better"]


def test_old_entries_are_pruned(committed, source, on_machine):
    on_machine("one")
    change(source, "old", "Old")
    Note.objects.update(noted_at=Note.objects.get().noted_at - timedelta(days=outbox.RETENTION_DAYS + 1))
    change(source, "new", "New")

    assert list(Note.objects.values_list("document_id", flat=True)) == ["new"]


def test_daily_sync_catches_up_an_offline_machine(committed, source, on_machine):
    on_machine("one")
    source.put("sleep", "Sleep well")
    indexing_actions.rebuild()
    on_machine("two")

    indexing_actions.sync()

    assert titles() == ["Sleep well"]
    assert indexing_actions.sync().done == 0
