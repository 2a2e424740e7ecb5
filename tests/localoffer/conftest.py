"""What the directory's tests start from."""

import shutil
from collections.abc import Iterator
from pathlib import Path

import pytest
from django.test import Client, override_settings

from tests import databases
from tests.localoffer.support.council import TODAY, open_council
from tests.localoffer.support.editors import signed_in


@pytest.fixture
def directory(db: None) -> None:
    """An empty directory as every site has it: vocabularies, calendar, pages."""


@pytest.fixture(scope="module")
def standing_council(django_db_setup, django_db_blocker, tmp_path_factory) -> Iterator[Path]:
    """The council of `council.py`, made once for a module; the folder of its index."""
    folder = tmp_path_factory.mktemp("council")
    with django_db_blocker.unblock(), databases.standing():
        with override_settings(DATA_DIR=folder, TODAY=TODAY):
            open_council(folder)
        yield folder


@pytest.fixture
def council(standing_council, directory, settings, tmp_path) -> None:
    """The small council of `council.py`, with an index of its own, on one fixed day. Every test of the module that asks
    the database begins with it."""
    shutil.copytree(standing_council, tmp_path, dirs_exist_ok=True)
    settings.DATA_DIR = tmp_path
    settings.TODAY = TODAY


@pytest.fixture
def new_council(directory, settings, tmp_path) -> None:
    """The same, for this test alone: others of its module begin with an empty directory."""
    settings.DATA_DIR = tmp_path
    settings.TODAY = TODAY
    open_council(tmp_path)


@pytest.fixture
def editor(db: None) -> Client:
    """A signed-in editor, with the rights of that role and no others."""
    return signed_in("Editor")
