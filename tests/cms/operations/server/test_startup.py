"""`serve` loads the models first, and says why it cannot start."""

import logging
import os
import shutil
import socket
import sys

import psutil
import pytest
from django.contrib.staticfiles import finders
from django.contrib.staticfiles.storage import staticfiles_storage
from django.core.exceptions import ImproperlyConfigured
from django.core.management import CommandError, call_command
from django.db.migrations.recorder import MigrationRecorder
from wagtail.models import Site

from cms.operations.jobs.schedule import get_schedule
from cms.operations.jobs.worker import Worker
from cms.operations.server import startup
from search.backends import embedded_engine, get_index_version
from search.crisis.classifiers import long_text
from search.indexing import actions as indexing_actions
from search.semantic.onnx_model import OnnxModel
from signpost.caching import table_versions
from signpost.exports import formats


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


def test_a_failed_set_up(monkeypatch):
    monkeypatch.setattr(startup, "SET_UP_COMMAND", [sys.executable, "-c", "raise SystemExit(2)"])

    assert "set_up failed" in get_error("--set-up")


def test_a_failed_demo(monkeypatch):
    monkeypatch.setattr(startup, "DEMO_COMMAND", [sys.executable, "-c", "raise SystemExit(2)"])

    assert "demo could not be loaded" in get_error("--demo")


def test_the_demo_runs_its_own_tasks_and_the_server_reads_no_database_meanwhile(monkeypatch, capfd, caplog):
    monkeypatch.setenv("TASKS", "database")
    script = "import os; print(os.environ['TASKS'], os.environ['PORT'])"
    monkeypatch.setattr(startup, "DEMO_COMMAND", [sys.executable, "-c", script])

    startup.run_demo(8151)  # this test has no database, so a query would fail and be logged

    assert capfd.readouterr().out == "immediate 8151\n"
    assert caplog.text == ""


@pytest.fixture
def no_static_files(settings, tmp_path):
    """One stylesheet, which has not been collected."""
    source = tmp_path / "source"
    source.mkdir()
    (source / "site.css").write_text("a { color: red }")
    settings.STATIC_ROOT = tmp_path / "static"
    settings.STATICFILES_FINDERS = ["django.contrib.staticfiles.finders.FileSystemFinder"]
    settings.STATICFILES_DIRS = [source]
    settings.STORAGES = settings.STORAGES | {
        "staticfiles": {"BACKEND": "cms.operations.server.static_storage.StaticStorage"}
    }
    finders.get_finder.cache_clear()
    yield
    finders.get_finder.cache_clear()


def test_missing_static_files_are_collected(db, no_static_files, settings, monkeypatch):
    monkeypatch.setattr(startup, "get_internal_wsgi_application", lambda: None)
    monkeypatch.setattr(startup, "CONNECTION_MAX_AGE_SECONDS", 0)

    startup.load_application()
    (settings.STATIC_ROOT / "staticfiles.json").unlink()
    startup.load_application()

    assert (settings.STATIC_ROOT / "staticfiles.json").exists()
    assert staticfiles_storage.exists(staticfiles_storage.stored_name("site.css"))


def test_the_server_uses_the_static_files_that_set_up_collects(no_static_files, settings, monkeypatch):
    assert staticfiles_storage.hashed_files == {}
    settings.STATIC_ROOT.mkdir()
    manifest = settings.STATIC_ROOT / "staticfiles.json"
    text = '{"version": "1.1", "paths": {"site.css": "site.123.css"}}'
    script = f"import pathlib; pathlib.Path({str(manifest)!r}).write_text({text!r})"
    monkeypatch.setattr(startup, "SET_UP_COMMAND", [sys.executable, "-c", script])

    startup.run_set_up()

    assert staticfiles_storage.url("site.css") == "/static/site.123.css"


def test_a_missing_index_is_made_on_the_local_disk(db, settings, tmp_path):
    settings.DATA_DIR = tmp_path / "shared"
    settings.DATA_DIR.mkdir()
    settings.LOCAL_DIR = tmp_path

    indexing_actions.bring_up_to_date()

    assert embedded_engine().renewed_on()
    assert get_index_version() == embedded_engine().version()
    assert (tmp_path / "search.sqlite3").exists()
    assert list(settings.DATA_DIR.iterdir()) == []


@pytest.fixture
def start(committed, monkeypatch, caplog):
    """Return a function that runs `serve` up to the point at which it would fork."""
    monkeypatch.setattr(startup, "check_set_up", lambda: None)
    monkeypatch.setattr(startup, "load_application", lambda: None)
    monkeypatch.setattr("cms.management.commands.serve.serve", lambda _, listener, **__: listener.close())
    for name in ("signpost.access", "django.request"):
        caplog.set_level(logging.WARNING, name)  # restores the levels that the command changes
    return lambda: call_command("serve", "--port=0")


@pytest.fixture
def server_options(start, monkeypatch):
    """The options that the command gives the server."""
    given = {}

    def serve(application, listener, **options):
        listener.close()
        given.update(options)

    monkeypatch.setattr("cms.management.commands.serve.serve", serve)
    return given


def test_links_follow_the_port_unless_site_url_is_set(start, home, settings, monkeypatch, capsys):
    settings.SITE_URL = settings.WAGTAILADMIN_BASE_URL = "http://127.0.0.1:8000"
    monkeypatch.setattr(os, "environ", dict(os.environ))
    monkeypatch.setattr("django.db.connections.close_all", lambda: None)  # the home page is in a transaction
    start()
    assert settings.WAGTAILADMIN_BASE_URL == "http://127.0.0.1:8000"
    capsys.readouterr()

    del os.environ["SITE_URL"]
    start()

    assert f"Serving the site at {settings.SITE_URL}/" in capsys.readouterr().out
    assert settings.SITE_URL == settings.WAGTAILADMIN_BASE_URL == Site.objects.get().root_url == os.environ["SITE_URL"]


@pytest.mark.parametrize(("cores", "processes"), [(1, 1), (16, 4)])
def test_each_core_gets_a_web_process(start, server_options, monkeypatch, cores, processes):
    monkeypatch.setattr("cms.management.commands.serve.count_cores", lambda: cores)

    start()

    assert server_options["workers"] == processes


@pytest.mark.skipif(sys.platform != "linux", reason="only Linux forks the worker")
def test_the_worker_runs_from_the_code_that_the_server_has_loaded(start, server_options, monkeypatch):
    schedules = []
    monkeypatch.setattr("cms.management.commands.worker.limit_memory", lambda: None)
    monkeypatch.setattr(Worker, "run", lambda worker, once: schedules.append(worker.jobs))
    start()

    server_options["supervisor"].work()

    assert schedules == [get_schedule()]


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


def test_a_damaged_pdf_library_is_logged_and_does_not_stop_the_server(start, monkeypatch, caplog):
    monkeypatch.setitem(sys.modules, "signpost.exports.to_pdf", None)  # importing it now fails
    formats.can_import.cache_clear()

    start()

    assert "libraries could not be loaded" in caplog.text


def test_a_missing_pango_gets_one_line_with_the_command(start, monkeypatch, capsys, request):
    def import_without_pango(name):
        if name == formats.FORMATS["pdf"].module:
            sys.stdout.write("WeasyPrint could not import some external libraries.\n")
            raise OSError("cannot load library 'libpango-1.0-0'")

    monkeypatch.setattr(formats, "import_module", import_without_pango)
    formats.can_import.cache_clear()
    request.addfinalizer(formats.can_import.cache_clear)

    start()

    assert list(formats.available_formats()) == ["docx"]
    [advice] = [line for line in capsys.readouterr().out.splitlines() if "http://" not in line]
    assert "sudo apt install libpango-1.0-0" in advice
