"""The Makefile chooses a supported Python or explains what is needed."""

import os
import platform
import re
import shutil
import subprocess
import sys

import pytest

from ops import check_python
from tests.databases import ROOT


@pytest.mark.parametrize(
    "values",
    [
        {"system": "Darwin", "release": "20.6.0"},
        {"system": "Linux", "libc_ver": ("glibc", "2.17")},
        {"system": "Linux", "libc_ver": ("", "")},
        {"system": "Windows", "machine": "ARM64"},
    ],
)
def test_an_unsupported_platform_is_told_what_is_needed(monkeypatch, values):
    pretend(monkeypatch, **values)

    assert check_python.PLATFORMS in check_python.find_error()


@pytest.mark.parametrize(
    ("system", "machine", "release", "newest_python"),
    [
        ("Linux", "aarch64", "6.1.0-18-arm64", (3, 14)),
        ("Windows", "AMD64", "11", (3, 14)),
        ("Darwin", "arm64", "23.6.0", (3, 14)),
        ("Darwin", "x86_64", "24.1.0", (3, 13)),
        ("Darwin", "arm64", "22.6.0", (3, 13)),
        ("Darwin", "x86_64", "21.6.0", (3, 12)),
        ("Darwin", "arm64", "21.6.0", (3, 12)),
    ],
)
def test_an_older_mac_needs_an_older_python(monkeypatch, system, machine, release, newest_python):
    pretend(monkeypatch, system=system, machine=machine, release=release, libc_ver=("glibc", "2.28"))

    assert check_python.get_newest_python() == newest_python


def pretend(monkeypatch, **values):
    for name, value in values.items():
        monkeypatch.setattr(platform, name, lambda value=value: value)


def write_python(path, version):
    """Write a stand-in that runs the check as this version, and stops at any other command after printing it."""
    check = (
        f"import platform, runpy; platform.python_version = lambda: '{version}'; runpy.run_path('$1', None, '__main__')"
    )
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(
        f'#!/bin/sh\n[ "$1" = ops/check_python.py ] && exec {sys.executable} -c "{check}"\necho "{version} ran $*"; exit 1\n'
    )
    path.chmod(0o755)


@pytest.mark.parametrize(
    ("pythons", "arguments", "expected"),
    [
        ({"bin/python3": "3.15.0", "bin/python3.12": "3.12.4"}, [], "3.12.4 ran -m venv"),
        ({"bin/python3": "3.15.0"}, [], "is CPython 3.15.0"),
        ({"bin/python3": "3.12.4", "bin/old": "3.9.6"}, ["PYTHON=old"], "is CPython 3.9.6"),
        ({"bin/python3": "3.12.4", ".venv/bin/python": "3.15.0"}, [], "Delete .venv"),
        ({}, [], "Install Python"),
    ],
)
def test_make_chooses_a_supported_python_or_stops(tmp_path, pythons, arguments, expected):
    for name in ("Makefile", "requirements.txt", "ops"):
        (tmp_path / name).symlink_to(ROOT / name)
    for name, version in pythons.items():
        write_python(tmp_path / name, version)

    command, environment = [shutil.which("make"), "setup", *arguments], {"PATH": str(tmp_path / "bin")}
    result = subprocess.run(command, cwd=tmp_path, env=environment, capture_output=True, text=True)

    assert expected in result.stdout + result.stderr
    assert (" ran " in result.stdout) == (" ran " in expected)


@pytest.mark.parametrize(("uv_status", "installers"), [(0, ["uv"]), (1, ["uv", "pip"])])
def test_make_installs_with_uv_or_else_pip_and_checks_hashes(tmp_path, uv_status, installers):
    for name in ("Makefile", "requirements.txt", "requirements-dev.txt"):
        (tmp_path / name).symlink_to(ROOT / name)
    (tmp_path / ".venv/bin").mkdir(parents=True)
    (tmp_path / ".venv/created").touch()
    for name, status in (("pip", 0), ("uv", uv_status)):
        program = tmp_path / ".venv/bin" / name
        program.write_text(f'#!/bin/sh\necho "{name} $*"; exit {status}\n')
        program.chmod(0o755)

    output = subprocess.check_output(["make", "setup"], cwd=tmp_path, env={"PATH": os.environ["PATH"]}, text=True)

    assert re.findall(r"^(\w+) .*--require-hashes.* -r requirements.txt$", output, re.MULTILINE) == installers
