"""Every import command names a full disk, instead of printing a traceback or blaming its input."""

import errno
import sqlite3

import pytest
from django.core.management import CommandError, call_command, get_commands, load_command_class
from django.db import OperationalError

from signpost.cli.base import DISK_FULL

pytestmark = pytest.mark.everyday

IMPORTS = [
    (app, name)
    for name, app in get_commands().items()
    if name.startswith("import_") and app in ("cms", "governance", "localoffer", "search")
]


def fill_database(*args, **kwargs):
    cause = sqlite3.OperationalError("database or disk is full")
    cause.sqlite_errorcode = sqlite3.SQLITE_FULL
    raise OperationalError from cause


def fill_disk(*args, **kwargs):
    raise OSError(errno.ENOSPC, "No space left on device")


@pytest.mark.parametrize(("app", "name"), IMPORTS)
def test_a_full_database_stops_an_import_with_advice(monkeypatch, app, name):
    command = load_command_class(app, name)
    monkeypatch.setattr(command, "handle", fill_database)

    with pytest.raises(CommandError) as raised:
        command.execute(force_color=False, no_color=False, skip_checks=True)

    assert (str(raised.value), raised.value.returncode) == (DISK_FULL, 2)


def test_a_half_done_import_does_not_report_that_it_saved_nothing(monkeypatch, capsys, tmp_path):
    monkeypatch.setattr("localoffer.management.commands.import_guides.import_guides", fill_disk)

    with pytest.raises(CommandError, match=DISK_FULL):
        call_command("import_guides", tmp_path)

    assert not capsys.readouterr().out
