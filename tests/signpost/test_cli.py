"""The `signpost` command's own behaviour, before it hands over to Django."""

import os
import subprocess
import sys

import environ
import pytest

from signpost import cli, resources
from signpost.version import get_version


@pytest.fixture
def run(monkeypatch, tmp_path):
    """Run the command as if it were installed, in an empty folder, and return what Django would be given."""
    environment = {}
    monkeypatch.setattr(os, "environ", environment)
    monkeypatch.setattr(environ.Env, "ENVIRON", environment)
    monkeypatch.setattr(resources, "CHECKOUT", None)
    monkeypatch.chdir(tmp_path)

    def run(*arguments, **variables):
        calls = []
        environment.update(variables)
        monkeypatch.setattr(cli, "execute_from_command_line", calls.append)
        monkeypatch.setattr(sys, "argv", ["manage.py", *arguments])
        cli.main()
        return calls, environment.get("TASKS")

    return run


@pytest.mark.everyday
def test_version_is_signposts_and_not_djangos(run, capsys):
    assert run("--version") == ([], None)
    assert capsys.readouterr().out == f"Signpost {get_version()}\n"


@pytest.mark.everyday
@pytest.mark.parametrize(("command", "tasks"), [("serve", "database"), ("worker", "database"), ("remind", None)])
def test_only_serve_and_worker_default_to_the_queue(run, command, tasks):
    assert run(command, "--help") == ([["signpost", command, "--help"]], tasks)


@pytest.mark.everyday
def test_the_environment_overrides_the_default_queue(run):
    assert run("serve", TASKS="immediate")[1] == "immediate"


@pytest.mark.everyday
def test_an_env_file_in_the_current_directory_overrides_the_default_queue(run, tmp_path):
    (tmp_path / ".env").write_text("TASKS=immediate\n")

    assert run("serve")[1] == "immediate"


@pytest.mark.everyday
def test_a_checkout_keeps_its_files_wherever_the_command_runs(monkeypatch, tmp_path, pytestconfig):
    monkeypatch.chdir(tmp_path)

    assert resources.site_directory() == pytestconfig.rootpath


def test_a_database_that_cannot_be_reached_gives_a_message(tmp_path):
    settings = {"DATA_DIR": str(tmp_path), "DATABASE_URL": f"postgres://signpost@/signpost?host={tmp_path}"}
    command = [sys.executable, "-m", "signpost", "set_up", "--skip-checks"]

    result = subprocess.run(command, env=os.environ | settings, capture_output=True, text=True)

    assert result.returncode == 2
    assert result.stderr.startswith("The database cannot be used")


@pytest.mark.release
def test_a_character_that_the_locale_lacks_is_escaped():
    command = [sys.executable, "-m", "signpost", "shell", "--no-imports", "-c", "print(chr(0x2019))"]

    output = subprocess.check_output(command, env=os.environ | {"PYTHONIOENCODING": "ascii"})

    assert output.strip() == rb"\u2019"


@pytest.mark.release
def test_another_web_server_defaults_to_the_queue(tmp_path):
    script = f"""
import os, pathlib, signpost.resources
signpost.resources.site_directory = lambda: pathlib.Path({str(tmp_path)!r})
del os.environ["TASKS"]
import cms.wsgi
from signpost.background.tasks import is_queue_enabled
print(is_queue_enabled())
"""

    assert subprocess.check_output([sys.executable, "-c", script], text=True).strip() == "True"
