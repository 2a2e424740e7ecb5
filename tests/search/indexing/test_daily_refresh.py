"""A new day renews the index, though nobody changes a record and nobody runs a command."""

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
def over_tomorrow(committed, shelf, settings):
    """An index of today that holds a fair, on the day after it."""
    settings.TODAY = TODAY
    shelf.put("fair", "Fair")
    indexing_actions.rebuild()
    del shelf["fair"]
    settings.TODAY = TODAY + timedelta(1)


def test_a_web_process_renews_the_index_by_itself(over_tomorrow):
    assert titles() == ["Fair"]

    ended = daily_refresh.start()

    until = time.monotonic() + 30
    while titles() and time.monotonic() < until:
        time.sleep(0.05)
    ended.set()
    assert titles() == []


# What a web server does that loads the site, forks, and then answers.
A_SERVER = """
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


@pytest.mark.slow
def test_each_process_of_the_web_server_starts_it_with_its_first_request(tmp_path):
    environment = os.environ | {"DATA_DIR": str(tmp_path), "SEARCH_RENEWS_ITSELF": "1"}

    said = subprocess.run([sys.executable, "-c", A_SERVER], env=environment, cwd=ROOT, capture_output=True, text=True)

    assert said.stdout.splitlines() == ["loaded False", "asked True"], said.stderr


def test_once_a_day_is_enough(over_tomorrow, shelf):
    daily_refresh.refresh_if_due()
    shelf.put("unnoted", "Unnoted")

    daily_refresh.refresh_if_due()

    assert titles() == []


def test_who_waited_for_another_process_does_not_do_it_again(over_tomorrow, shelf, monkeypatch):
    [copy] = indexing_actions.replicas_due_for_refresh()
    indexing_actions.sync()
    shelf.put("unnoted", "Unnoted")
    monkeypatch.setattr(indexing_actions, "replicas_due_for_refresh", lambda: [copy])  # as it was asked before the other one was done

    assert indexing_actions.sync().done == 0


def test_trouble_is_logged_and_the_next_look_tries_again(over_tomorrow, monkeypatch, caplog):
    with monkeypatch.context() as broken:
        broken.setattr(indexing_actions, "sync", lambda: 1 / 0)
        daily_refresh.refresh_if_due()
    assert "could not be renewed" in caplog.text

    daily_refresh.refresh_if_due()

    assert titles() == []
