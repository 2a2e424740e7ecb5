"""A public site does not start while people in danger would be sent to numbers that may be wrong, or while its mail would
come from nobody."""

import os
import runpy
import subprocess
import sys

import pytest
from django.core.exceptions import ImproperlyConfigured
from django.core.management import call_command

from search import clock, setting_up
from search.models import CrisisContact
from tests.databases import ROOT

pytestmark = pytest.mark.django_db


@pytest.fixture(autouse=True)
def the_tests_own_connection_stays(monkeypatch):
    monkeypatch.setattr("cms.starting.connections.close_all", lambda: None)


def start() -> None:
    """What a web server does first."""
    runpy.run_module("cms.wsgi")


def test_a_public_site_starts_only_with_numbers_that_somebody_confirmed(settings, django_user_model):
    settings.IS_HTTPS = True
    setting_up.set_up_crisis_contacts()

    with pytest.raises(ImproperlyConfigured, match="Childline: nobody has confirmed this number yet"):
        start()

    CrisisContact.objects.confirm(by=django_user_model.objects.create_user("it@council.example"), on=clock.today())
    start()


def test_a_public_site_that_sends_mail_starts_only_with_a_sender(settings, monkeypatch):
    settings.IS_HTTPS = True
    settings.EMAIL_HOST = "mail.council.example"
    monkeypatch.setattr("cms.starting.crisis_contacts.refusals", lambda contacts, on: [])

    with pytest.raises(ImproperlyConfigured, match="Mail would leave without a sender"):
        start()

    settings.MAIL_FROM = "Local Offer <local-offer@council.example>"
    start()


def test_all_mail_leaves_from_the_councils_own_address(tmp_path):
    """Read in a process of its own: settings are read once."""
    asked = "from cms import settings; print(settings.DEFAULT_FROM_EMAIL, settings.SERVER_EMAIL)"
    given = {**os.environ, "DATA_DIR": str(tmp_path), "MAIL_FROM": "local-offer@council.example"}

    said = subprocess.run(
        [sys.executable, "-c", asked], env=given, cwd=ROOT, capture_output=True, text=True, check=True
    )

    assert said.stdout.split() == ["local-offer@council.example"] * 2


def test_an_address_of_the_search_cluster_without_its_scheme_is_refused_at_the_start(tmp_path):
    given = {**os.environ, "DATA_DIR": str(tmp_path), "SEARCH_URL": "search.council.example:9200"}

    said = subprocess.run(
        [sys.executable, "-c", "import cms.settings"], env=given, cwd=ROOT, capture_output=True, text=True, check=False
    )

    assert "SEARCH_URL has to begin with http:// or https://" in said.stderr


def test_whoever_sets_up_a_public_site_is_told_what_keeps_it_from_starting(settings, monkeypatch, capsys):
    settings.IS_HTTPS = True
    monkeypatch.setattr("cms.management.commands.set_up.set_up", lambda report: setting_up.set_up_crisis_contacts())

    call_command("set_up")

    said = capsys.readouterr().out
    assert "Childline: nobody has confirmed this number yet." in said
    assert "manage.py crisis_contacts --confirmed-by EMAIL" in said


def test_a_site_on_ones_own_machine_always_starts():
    start()
