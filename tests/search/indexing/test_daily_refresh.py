"""The web process refreshes the index each day."""

import os
import subprocess
import sys
import time
from datetime import date, timedelta

import pytest

from search.backends import engine
from search.indexing import actions as indexing_actions
from search.indexing import daily_refresh
from search.query import SearchRequest
from tests.databases import ROOT

TODAY = date(2026, 11, 24)


def titles():
    return [hit.title for hit in engine().search(SearchRequest(sort="az")).hits]


@pytest.fixture
def stale_index(committed, source, settings):
    """Yesterday's index, holding an event that has now passed."""
    settings.TODAY = TODAY
    source.put("fair", "Fair")
    indexing_actions.rebuild()
    del source["fair"]
    settings.TODAY = TODAY + timedelta(1)


def test_background_thread_refreshes_index(stale_index):
    assert titles() == ["Fair"]

    ended = daily_refresh.start()

    until = time.monotonic() + 30
    while titles() and time.monotonic() < until:
        time.sleep(0.05)
    ended.set()
    assert titles() == []


# Simulate a server that loads the site, forks and then handles a request.
FORKING_SERVER = """
import os, threading
import cms.wsgi

def say(when):
    print(when, "search-renewing" in [each.name for each in threading.enumerate()], flush=True)

say("loaded")
if os.fork():
    os.wait()
else:
    cms.wsgi._django_application = lambda request, answer: []
    cms.wsgi.application({"REQUEST_METHOD": "GET"}, None)
    say("asked")
    os._exit(0)
"""


def test_thread_starts_on_first_request_after_fork(tmp_path):
    environment = os.environ | {"DATA_DIR": str(tmp_path), "SEARCH_AUTO_REFRESH": "1"}

    output = subprocess.run(
        [sys.executable, "-c", FORKING_SERVER], env=environment, cwd=ROOT, capture_output=True, text=True
    )

    assert output.stdout.splitlines() == ["loaded False", "asked True"], output.stderr


def test_refresh_runs_once_a_day(stale_index, source):
    daily_refresh.refresh_if_due()
    source.put("unnoted", "Unnoted")

    daily_refresh.refresh_if_due()

    assert titles() == []


def test_refresh_is_skipped_if_another_process_did_it(stale_index, source, monkeypatch):
    [replica] = indexing_actions.replicas_due_for_refresh()
    indexing_actions.sync()
    source.put("unnoted", "Unnoted")
    monkeypatch.setattr(
        indexing_actions, "replicas_due_for_refresh", lambda: [replica]
    )  # A stale list of due replicas.

    assert indexing_actions.sync().done == 0


def test_failure_is_logged_and_retried(stale_index, monkeypatch, caplog):
    with monkeypatch.context() as broken:
        broken.setattr(indexing_actions, "sync", lambda: 1 / 0)
        daily_refresh.refresh_if_due()
    assert "could not be refreshed" in caplog.text

    daily_refresh.refresh_if_due()

    assert titles() == []
