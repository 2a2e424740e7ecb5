"""Rebuilding, syncing and checking the index."""

import sqlite3
import threading
import time
from contextlib import closing
from dataclasses import replace
from datetime import date

import pytest
from django.core.management import call_command
from django.http import QueryDict

from search import registry
from search.backends import engine
from search.indexing import actions as indexing_actions
from search.indexing import daily_refresh, outbox
from search.indexing.replicas import LocalReplica
from search.models import Note
from search.pipeline.parameters import read_parameters
from search.pipeline.run import execute_search
from search.query import SearchRequest


def titles():
    return [hit.title for hit in engine().search(SearchRequest(sort="az")).hits]


def run(capsys, *arguments):
    """Run `signpost search` and return its exit code and output lines."""
    code = 0
    try:
        call_command("search", *arguments)
    except SystemExit as leaving:
        code = leaving.code
    return code, capsys.readouterr().out.splitlines()


def test_a_rebuild_holds_exactly_what_the_sources_give(committed, source):
    source.put("sleep", "Sleep well")
    engine().put("memory", [source["sleep"]])
    del source["sleep"]
    source.put("travel", "Travel alone")

    indexing_actions.rebuild()

    assert titles() == ["Travel alone"]


def test_a_change_during_a_rebuild_is_indexed_at_its_end(committed, source):
    source.put("sleep", "Old title")

    def change(step):
        source.put("sleep", "New title")
        Note.objects.create(source="memory", document_id="sleep")

    indexing_actions.rebuild(change)

    assert titles() == ["New title"]


def changing(source, seen):
    """Return a progress callback that edits a document once and records the search results."""

    def change(step):
        if not seen:
            source.put("sleep", "New title")
            outbox.enqueue("memory", "sleep")
            seen.append(titles())

    return change


def test_edit_is_searchable_during_and_after_rebuild(committed, source):
    source.put("sleep", "Old title")
    indexing_actions.rebuild()
    seen = []

    indexing_actions.rebuild(changing(source, seen))

    assert seen == [["New title"]]
    assert titles() == ["New title"]


def test_edit_survives_interrupted_rebuild(committed, source, monkeypatch):
    source.put("sleep", "Old title")
    indexing_actions.rebuild()

    def change_and_search(step):
        source.put("sleep", "New title")
        outbox.enqueue("memory", "sleep")
        outbox.drain_if_needed()

    monkeypatch.setattr(indexing_actions, "drain", lambda **how: 1 / 0)
    with pytest.raises(ZeroDivisionError):
        indexing_actions.rebuild(change_and_search)
    assert titles() == ["Old title"]

    outbox.drain_if_needed()

    assert titles() == ["New title"]


def test_edit_is_searchable_during_and_after_refresh(committed, source, settings):
    settings.TODAY = date(2026, 11, 24)
    source.put("sleep", "Old title")
    indexing_actions.rebuild()
    settings.TODAY = date(2026, 11, 25)
    seen = []

    indexing_actions.sync(changing(source, seen))

    assert seen == [["New title"]]
    assert titles() == ["New title"]


def test_save_gets_the_lock_between_refresh_batches(committed, source, monkeypatch):
    source.put("first", "Title")
    indexing_actions.rebuild()
    for number in range(4):
        source.put(f"guide-{number}", "Title")
    monkeypatch.setattr(indexing_actions, "BATCH_SIZE", 1)
    result = []

    def save():
        with LocalReplica().write_lock(outbox.SECONDS_TO_WAIT):
            result.append(len(titles()))

    saving = threading.Thread(target=save)

    def index(copy, batch):
        if not saving.ident:
            saving.start()
            time.sleep(0.4)  # By now SQLite retries only every 0.1 seconds.
        return outbox.index(copy, batch)

    monkeypatch.setattr(indexing_actions, "index", index)
    indexing_actions.bring_up_to_date()
    saving.join()

    assert result[0] < len(titles()) == 5


def test_documents_of_unregistered_source_are_removed(committed, source):
    source.put("sleep", "Sleep well")
    indexing_actions.rebuild()
    engine().put("gone", [replace(source["sleep"], id="left", title="Left behind")])

    indexing_actions.bring_up_to_date()

    assert titles() == ["Sleep well"]


def test_searches_go_on_during_a_rebuild(committed, source):
    source.put("sleep", "Sleep well")
    indexing_actions.rebuild()
    source.put("travel", "Travel alone")
    seen = []

    def search(step):
        searching = threading.Thread(target=lambda: seen.append(titles()))
        searching.start()
        searching.join()

    indexing_actions.rebuild(search)

    assert seen == [["Sleep well"], ["Sleep well"]]
    assert titles() == ["Sleep well", "Travel alone"]


def test_a_source_that_fails_leaves_the_old_index(committed, source):
    source.put("sleep", "Sleep well")
    indexing_actions.rebuild()
    registry.register_source(registry.DocumentSource("broken", lambda: 1 / 0, lambda document_id: None))

    with pytest.raises(ZeroDivisionError):
        indexing_actions.rebuild()

    assert titles() == ["Sleep well"]


@pytest.fixture(params=[0, 8192], ids=["from its first byte", "in the middle"])
def damaged(request, committed, source):
    source.put("sleep", "Sleep well")
    indexing_actions.rebuild()
    with closing(sqlite3.connect(engine().path)) as conn:
        conn.execute("PRAGMA wal_checkpoint(TRUNCATE)")
    whole = engine().path.read_bytes()
    # Replace the file, so that this process has nothing cached.
    engine().path.with_suffix(".damaged").write_bytes(whole[: request.param].ljust(len(whole), b"x"))
    engine().path.with_suffix(".damaged").replace(engine().path)


def test_corrupt_index_still_shows_crisis_help_and_is_refilled(damaged, settings):
    settings.SEARCH_AUTO_REFRESH = True

    meanwhile = execute_search(read_parameters(QueryDict("q=he+wants+to+kill+himself")).request)
    daily_refresh.refresh_if_due()

    assert meanwhile.urgent
    assert meanwhile.notices
    assert titles() == ["Sleep well"]
    assert not execute_search(SearchRequest()).notices


def test_check_reports_corruption_and_update_repairs_it(damaged, capsys):
    code, output = run(capsys, "check")
    indexing_actions.bring_up_to_date()

    assert code == 1
    assert "`search rebuild`" in output[-2]
    assert titles() == ["Sleep well"]


def test_check_names_each_difference(committed, source):
    for item in ("same", "older", "missing", "extra"):
        source.put(item, "Title")
    engine().put("memory", [source["same"], source["older"], source["extra"]])
    source.put("older", "Newer title")
    del source["extra"]

    assert {(item.id, item.what) for item in indexing_actions.check()} == {
        ("older", "is out of date in the index"),
        ("missing", "is not in the index"),
        ("extra", "is in the index but not in the database"),
    }


def test_every_field_of_a_document_is_compared(committed, source):
    source.put("guide", "Guide")
    indexing_actions.rebuild()

    for change in (
        {"summary": "x"},
        {"body": "x"},
        {"minimum_age": 3},
        {"closed": True},
        {"confirmed_on": date(2026, 1, 1)},
    ):
        source.put("guide", "Guide", **change)
        assert [item.id for item in indexing_actions.check()] == ["guide"], change


def test_sync_finds_unqueued_changes_once_a_day(committed, source, settings):
    settings.TODAY = date(2026, 11, 24)
    indexing_actions.rebuild()
    source.put("sleep", "Sleep well")
    assert indexing_actions.sync().done == 0

    settings.TODAY = date(2026, 11, 25)

    assert indexing_actions.sync().done == 1
    assert titles() == ["Sleep well"]


def test_bringing_up_to_date_ends_all_differences(committed, source):
    source.put("sleep", "Sleep well")
    indexing_actions.bring_up_to_date()
    source.put("sleep", "Sleep better")
    source.put("travel", "Travel alone")

    indexing_actions.bring_up_to_date()

    assert indexing_actions.check() == []
    assert titles() == ["Sleep better", "Travel alone"]


@pytest.mark.everyday
def test_the_commands_say_what_they_did_and_can_be_run_twice(committed, source, capsys):
    source.put("sleep", "Sleep well")
    for _ in range(2):
        assert run(capsys, "rebuild") == (0, ["The index was rebuilt with 1 document."])
        assert run(capsys, "sync") == (0, ["The index was brought up to date: 0 documents."])
        assert run(capsys, "check") == (0, ["The index matches the database."])


def test_check_exits_with_1_on_differences(committed, source, capsys):
    source.put("sleep", "Sleep well")

    code, lines = run(capsys, "check")

    assert (code, lines) == (
        1,
        [
            "memory sleep is not in the index",
            "To fix this, run `search rebuild`.",
            "The index and the database differ in 1 document.",
        ],
    )


def test_rejected_documents_are_listed_and_exit_with_1(committed, source, capsys):
    source.put("sleep", "Sleep well")
    source.put("bad", "Bad", card={"cost": object()})

    code, lines = run(capsys, "rebuild")

    assert code == 1
    assert lines[0].startswith("refused memory bad: TypeError")
    assert lines[-1] == "The index was rebuilt with 1 document, 1 refused."


def test_total_failure_exits_with_2(committed, source, capsys, tmp_path):
    code, lines = run(capsys, "postcodes", str(tmp_path / "missing.csv"))

    assert code == 2
    assert lines[-1].startswith("Nothing was done: FileNotFoundError")
