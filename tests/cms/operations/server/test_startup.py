"""`serve` says why it cannot start."""

import socket

import pytest
from django.core.exceptions import ImproperlyConfigured
from django.core.management import CommandError, call_command
from django.db.migrations.recorder import MigrationRecorder

from cms.operations.server import startup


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
