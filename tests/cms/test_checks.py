"""Start-up checks block a public site's first launch and only warn after it."""

import os
import runpy
import sqlite3
import subprocess
import sys
from datetime import timedelta
from importlib import import_module
from importlib.util import find_spec
from types import SimpleNamespace

import pytest
from django.apps import apps
from django.contrib.auth.models import Group
from django.core.exceptions import ImproperlyConfigured
from django.core.management import CommandError, call_command
from django.db import connection

from cms import checks
from cms.models.operations import SiteLaunch
from search import bootstrap
from search.backends.embedded.checks import get_sqlite_problem
from search.crisis.checks import CONFIRMATION_PERIOD
from search.models import CrisisContact
from signpost import settable_clock
from tests.cms.support.sign_in import pass_second_factor
from tests.databases import ROOT

pytestmark = pytest.mark.django_db


@pytest.fixture(autouse=True)
def keep_connection_open(monkeypatch):
    monkeypatch.setattr("cms.checks.connections.close_all", lambda: None)


def start() -> object:
    """Load the WSGI module, as a web server does at start-up, and return its application."""
    return runpy.run_path(find_spec("cms.wsgi").origin)["application"]


def test_first_launch_requires_confirmed_crisis_contacts(settings, django_user_model):
    settings.IS_HTTPS = True
    bootstrap.set_up_crisis_contacts()

    with pytest.raises(ImproperlyConfigured, match="Childline: nobody has confirmed this number yet"):
        start()

    CrisisContact.objects.confirm(
        by=django_user_model.objects.create_user("it@council.example"), on=settable_clock.today()
    )
    start()


@pytest.mark.parametrize(
    ("backend", "setting"), [("misspelt.Backend", "EMAIL_BACKEND"), ("tests.background.ExpiredApiKey", "MAIL_FROM")]
)
def test_first_launch_checks_another_email_backend(settings, backend, setting):
    settings.IS_HTTPS, settings.EMAIL_DELIVERY_BACKEND = True, backend

    assert setting in checks.get_launch_blockers()


def test_first_launch_requires_a_mail_sender(settings, monkeypatch):
    settings.IS_HTTPS = True
    settings.EMAIL_HOST = "mail.council.example"
    monkeypatch.setattr("cms.checks.crisis_checks.validate_contacts", lambda contacts, on: [])

    with pytest.raises(ImproperlyConfigured, match="Email has no sender address"):
        start()

    settings.MAIL_FROM = "Local Offer <local-offer@council.example>"
    start()


def test_old_sqlite_stops_set_up_and_first_start_and_is_logged_after_launch(settings, monkeypatch, caplog):
    monkeypatch.setattr(sqlite3, "sqlite_version_info", (3, 34, 1))
    message = r"needs SQLite 3\.35 .* has SQLite 3\.34\.1"

    with pytest.raises(CommandError, match=message):
        call_command("set_up")
    with pytest.raises(ImproperlyConfigured, match=message):
        checks.check()

    settings.IS_HTTPS = True
    SiteLaunch.objects.create(pk=1)
    checks.check()
    assert "needs SQLite 3.35" in caplog.text


def test_sqlite_without_fts5_is_reported(monkeypatch):
    class WithoutFts5(sqlite3.Connection):
        def execute(self, sql):
            return super().execute(sql.replace("fts5", "missing_module"))

    assert get_sqlite_problem() == ""
    monkeypatch.setattr(sqlite3, "connect", WithoutFts5)
    assert "without FTS5" in get_sqlite_problem()


def test_mail_from_sets_both_sender_settings(tmp_path):
    """Uses a subprocess, because settings are read only once."""
    program = "from cms import settings; print(settings.DEFAULT_FROM_EMAIL, settings.SERVER_EMAIL)"
    environ = {**os.environ, "DATA_DIR": str(tmp_path), "MAIL_FROM": "local-offer@council.example"}

    result = subprocess.run(
        [sys.executable, "-c", program], env=environ, cwd=ROOT, capture_output=True, text=True, check=True
    )

    assert result.stdout.split() == ["local-offer@council.example"] * 2


def test_search_url_without_a_scheme_is_rejected(tmp_path):
    environ = {**os.environ, "DATA_DIR": str(tmp_path), "SEARCH_URL": "search.council.example:9200"}

    result = subprocess.run(
        [sys.executable, "-c", "import cms.settings"],
        env=environ,
        cwd=ROOT,
        capture_output=True,
        text=True,
        check=False,
    )

    assert "SEARCH_URL must start with http:// or https://" in result.stderr


def test_set_up_reports_launch_blockers(settings, monkeypatch, capsys):
    settings.IS_HTTPS = True
    bootstrap.set_up_crisis_contacts()
    monkeypatch.setattr("cms.management.commands.set_up.set_up", lambda report, **options: None)

    call_command("set_up")

    output = capsys.readouterr().out
    assert "Childline: nobody has confirmed this number yet." in output
    assert "To list every contact" in output
    assert "signpost crisis_contacts --confirmed-by EMAIL" in output


def test_site_without_https_always_starts():
    assert callable(start())


@pytest.fixture
def editor(django_user_model):
    bootstrap.set_up_crisis_contacts()
    user = django_user_model.objects.create_user("editor@council.example")
    user.groups.add(Group.objects.get(name="Editor"))
    return user


def let_confirmation_expire():
    CrisisContact.objects.update(confirmed_on=settable_clock.today() - CONFIRMATION_PERIOD - timedelta(days=1))


def test_a_live_site_restarts_with_overdue_numbers_and_warns_editors(settings, client, editor, caplog):
    settings.IS_HTTPS = True
    CrisisContact.objects.confirm(by=editor, on=settable_clock.today())
    checks.check()
    client.force_login(editor)
    pass_second_factor(client, editor)
    assert "The crisis contacts need checking" not in client.get("/admin/").text
    let_confirmation_expire()

    checks.check()

    assert "Childline: nobody has confirmed this number since" in caplog.text
    assert "The crisis contacts need checking" in client.get("/admin/").text


def test_running_without_https_does_not_count_as_the_launch(settings, editor):
    let_confirmation_expire()
    start()
    settings.IS_HTTPS = True

    with pytest.raises(ImproperlyConfigured):
        start()


def test_upgrading_a_live_site_counts_as_its_launch(settings, editor, caplog):
    settings.IS_HTTPS = True
    let_confirmation_expire()
    migration = import_module("cms.migrations.0005_site_launch")

    migration.record_existing_launch(apps, SimpleNamespace(connection=connection))
    checks.check()

    assert "nobody has confirmed this number since" in caplog.text
