"""The demo's accounts, and the command that prints them."""

import io

import pytest
from django.core.management import call_command

from cms.demo import accounts
from cms.models import User


def test_the_command_sets_up_the_site_and_prints_working_passwords(demonstration):
    output = io.StringIO()

    call_command("demo", "--set-up", stdout=output)

    assert output.getvalue().startswith("The site is set up.")
    printed = dict(line.split()[:2] for line in output.getvalue().splitlines() if "@" in line)
    for account in accounts.ACCOUNTS:
        assert User.objects.get(email=account.email).check_password(printed[account.email])


def test_accounts_from_an_interrupted_run_get_passwords_on_the_next(db, settings, tmp_path):
    settings.DATA_DIR = tmp_path
    with pytest.raises(KeyboardInterrupt), accounts.create_accounts():
        raise KeyboardInterrupt

    with accounts.create_accounts():
        pass

    password = accounts.read_passwords()["editor@example.org"]
    assert User.objects.get(email="editor@example.org").check_password(password)
