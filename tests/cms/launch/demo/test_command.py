"""The demo's accounts, and the command that prints them."""

import io
from unittest.mock import Mock

import pytest
from django.contrib.auth.hashers import get_hasher
from django.core.management import CommandError, call_command

from cms.launch.demo import accounts
from cms.models import User
from localoffer.models import Service


def test_the_command_sets_up_the_site_and_prints_working_passwords(demonstration):
    output = io.StringIO()

    call_command("demo", "--set-up", stdout=output)

    assert output.getvalue().startswith("The site is set up.")
    printed = dict(line.split()[:2] for line in output.getvalue().splitlines() if "@" in line)
    for account in accounts.ACCOUNTS:
        assert User.objects.get(email=account.email).check_password(printed[account.email])


def test_a_password_is_hashed_in_full_when_it_is_first_used(db, settings, tmp_path):
    settings.DATA_DIR = tmp_path
    settings.PASSWORD_HASHERS = ["django.contrib.auth.hashers.PBKDF2PasswordHasher"]
    accounts.create_accounts()
    editor = User.objects.get(email="editor@example.org")
    assert get_hasher().must_update(editor.password)

    assert editor.check_password(accounts.read_passwords()[editor.email])

    editor.refresh_from_db()
    assert not get_hasher().must_update(editor.password)


def test_an_interrupted_load_leaves_nothing_in_the_way_of_the_next(committed, monkeypatch):
    monkeypatch.setattr("cms.launch.demo.starter.load_guides", Mock(side_effect=KeyboardInterrupt))

    with pytest.raises(CommandError, match="again"):
        call_command("demo")

    assert not Service.objects.exists()
    assert not User.objects.exists()
