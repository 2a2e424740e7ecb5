"""`serve` loads the models first, and says why it cannot start."""

import logging
import shutil
import socket

import psutil
import pytest
from django.core.exceptions import ImproperlyConfigured
from django.core.management import CommandError, call_command
from django.db.migrations.recorder import MigrationRecorder

from cms.operations.server import startup
from search.crisis.classifiers import long_text
from search.semantic.onnx_model import OnnxModel
from signpost.caching import table_versions


@pytest.fixture(autouse=True)
def never_serve(monkeypatch):
    monkeypatch.setattr("cms.management.commands.serve.serve", lambda *_, **__: pytest.fail("The server started."))


def get_error(*arguments):
    with pytest.raises(CommandError) as caught:
        call_command("serve", "--port=0", *arguments)
    assert caught.value.returncode == 2
    return str(caught.value)


def test_a_site_that_is_not_set_up(db):
    MigrationRecorder.Migration.objects.all().delete()

    assert "No site has been set up" in get_error()


def test_pending_migrations(db):
    MigrationRecorder.Migration.objects.filter(app="sessions").delete()

    assert "pending migrations" in get_error()


def test_a_port_in_use(db, monkeypatch):
    monkeypatch.setattr(startup, "load_application", lambda: None)  # it would close the test's connection

    with socket.create_server(("127.0.0.1", 0)) as taken:
        assert "already in use" in get_error(f"--port={taken.getsockname()[1]}")


def test_a_blocked_launch(db, monkeypatch):
    def block():
        raise ImproperlyConfigured("The crisis contacts may be out of date.")

    monkeypatch.setattr(startup, "load_application", block)

    assert "crisis contacts" in get_error()


def test_no_web_processes():
    assert "at least 1" in get_error("--workers=0")


@pytest.fixture
def start(committed, monkeypatch, caplog):
    """Return a function that runs `serve` up to the point at which it would fork."""
    monkeypatch.setattr(startup, "check_set_up", lambda: None)
    monkeypatch.setattr(startup, "load_application", lambda: None)
    monkeypatch.setattr("cms.management.commands.serve.serve", lambda _, listener, **__: listener.close())
    for name in ("signpost.access", "django.request"):
        caplog.set_level(logging.WARNING, name)  # restores the levels that the command changes
    return lambda: call_command("serve", "--port=0")


def test_models_are_loaded_before_the_first_search(start, monkeypatch, tmp_path, caplog):
    path = shutil.copyfile(long_text.MODEL.path, tmp_path / "model.onnx")
    monkeypatch.setattr(long_text, "MODEL", OnnxModel(path))

    start()
    path.unlink()

    assert long_text.score("he has taken an overdose") > 0
    assert caplog.text == ""


def test_a_trial_search_stores_nothing_and_leaves_no_connection_to_be_forked(start, settings, tmp_path, caplog):
    settings.DATA_DIR = tmp_path
    index = tmp_path / "search.sqlite3"
    versions = table_versions.get_versions()

    start()

    assert index.exists()
    assert str(index) not in [file.path for file in psutil.Process().open_files()]
    assert table_versions.get_versions() == versions
    assert caplog.text == ""


def test_a_cluster_is_not_contacted_before_the_fork(start, settings, monkeypatch, caplog):
    settings.SEARCH_URL = ["http://127.0.0.1:9200"]
    monkeypatch.setattr("search.backends._cluster", lambda *_: 1 / 0)

    start()

    assert caplog.text == ""


def test_a_failed_trial_search_is_logged_and_does_not_stop_the_server(start, monkeypatch, caplog):
    monkeypatch.setattr("localoffer.search.views.execute_search", lambda *_, **__: 1 / 0)

    start()

    assert "trial search failed" in caplog.text


def test_a_damaged_model_is_logged_and_does_not_stop_the_server(start, monkeypatch, tmp_path, caplog):
    monkeypatch.setattr("search.languages.detection.load_model", (tmp_path / "missing").read_bytes)

    start()

    assert "could not be loaded" in caplog.text
