"""Buffered counts are saved without another request, and outlast a busy database."""

import subprocess
import sys
from queue import Queue

import pytest
from django.db import OperationalError

from signpost.background import counts
from tests.databases import ROOT

EXIT_SCRIPT = """
from django.conf import settings
from signpost.background.counts import CountBuffer

settings.configure(DATABASES={"default": {"ENGINE": "django.db.backends.sqlite3", "NAME": ":memory:"}})
CountBuffer(print).add("last")
"""


@pytest.fixture(autouse=True)
def own_buffers(monkeypatch):
    monkeypatch.setattr(counts, "buffers", [])


def test_counts_are_saved_although_nothing_else_happens(committed, monkeypatch):
    monkeypatch.setattr(counts, "FLUSH_SECONDS", 0)
    saved = Queue()
    buffer = counts.CountBuffer(saved.put)

    for key in ("first", "second"):
        buffer.add(key)
        assert saved.get(timeout=60) == {key: 1}
    buffer.flush()  # waits for the thread's transaction


@pytest.mark.everyday
def test_counts_are_saved_when_the_process_exits():
    result = subprocess.run([sys.executable, "-c", EXIT_SCRIPT], cwd=ROOT, capture_output=True, text=True, check=True)

    assert result.stdout.strip() == "Counter({'last': 1})"


@pytest.mark.everyday
@pytest.mark.parametrize(("error", "kept"), [(OperationalError, {"page": 2}), (ValueError, {})])
def test_a_failed_save_is_retried_only_if_the_database_was_unavailable(db, caplog, error, kept):
    def fail(unsaved):
        raise error

    buffer = counts.CountBuffer(fail)
    buffer.add("page", 2)

    buffer.flush()

    assert buffer.take() == kept
    assert "could not be saved" in caplog.text


@pytest.mark.everyday
def test_a_full_buffer_counts_only_the_keys_that_it_has(monkeypatch):
    monkeypatch.setattr(counts, "MAX_KEYS", 1)
    buffer = counts.CountBuffer(print)

    for key in ("known", "new", "known"):
        buffer.add(key)

    assert buffer.take() == {"known": 2}
