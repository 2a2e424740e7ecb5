"""Fixtures for all tests.

pytest-django's `db` rolls back. `committed` provides a fresh database copy for tests that need real commits: races,
servers and browsers.
"""

import gc
import os
from collections.abc import Callable, Iterator
from contextlib import contextmanager

import hypothesis
import pytest
from django.conf import settings
from django.db import connections
from django.db.backends.signals import connection_created
from django.dispatch import receiver
from django.test import override_settings
from django.utils import timezone
from hypothesis.internal.constants_ast import Constants

from cms.launch.demo import area as demo_area
from cms.models import SiteSettings
from search.areas import current
from search.areas.place_names import read_place_names
from search.models import CouncilArea
from signpost.background import counts
from signpost.caching import lookups
from tests import accounts, databases
from tests.properties import examples

# The default hasher would slow down every test that signs in.
QUICK_HASHES = ["django.contrib.auth.hashers.MD5PasswordHasher"]

# No deadline, because a busy machine is not a failure; benchmarks/ measures speed. Every property test inherits this
# profile, so each run tries the same examples.
hypothesis.settings.register_profile("repeatable", deadline=None, derandomize=True, max_examples=examples(100))
hypothesis.settings.load_profile("repeatable")


def pytest_collection_finish() -> None:
    """Exclude everything loaded so far from garbage collection, which saves about a sixth of the run time."""
    gc.collect()
    gc.freeze()


@pytest.fixture(scope="module", autouse=True)
def close_leaked_files() -> Iterator[None]:
    """Collect garbage when many files are open. SQLite files stay open until then, and many systems allow only 1,024."""
    yield
    if len(os.listdir("/dev/fd")) > 250:
        gc.collect()


def pytest_configure(config: pytest.Config) -> None:
    """Stop Hypothesis drawing literals from imported project modules, which depend on the tests that ran earlier.

    Hypothesis has no setting for this. The patch raises an error if the private function is renamed.
    """
    patch = pytest.MonkeyPatch()
    patch.setattr("hypothesis.internal.conjecture.providers._get_local_constants", Constants)
    config.add_cleanup(patch.undo)


@pytest.fixture(scope="session", autouse=True)
def no_file_sync() -> Iterator[None]:
    """Test files need not survive a power cut."""
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(os, "fsync", lambda descriptor: None)
        yield


@receiver(connection_created)
def no_database_sync(connection, **kwargs) -> None:
    """Test databases need not survive a power cut. governance/core/ledger/test_durability.py checks the real setting."""
    if connection.vendor == "sqlite" and connection.alias == "default":
        connection.connection.execute("PRAGMA synchronous=OFF")


@pytest.fixture(scope="session", autouse=True)
def quick_passwords() -> Iterator[None]:
    with override_settings(PASSWORD_HASHERS=QUICK_HASHES):
        yield


@pytest.fixture(scope="session", autouse=True)
def no_page_cache() -> Iterator[None]:
    """Run the view for every request, so that tests can read its context, patch it and count its queries."""
    with override_settings(PAGE_CACHE=False):
        yield


@pytest.fixture(autouse=True)
def no_shared_lookups_when_patched(request: pytest.FixtureRequest) -> Iterator[None]:
    """Cached lookups notice only changed rows, so a test that patches code or settings shares none with other tests."""
    is_patched = not {"monkeypatch", "settings"}.isdisjoint(request.fixturenames)
    if is_patched:
        lookups.clear_caches()
    yield
    if is_patched:
        lookups.clear_caches()


@pytest.fixture(scope="session", autouse=True)
def no_background_counts() -> Iterator[None]:
    """A timer would save one test's counts in another's database. Save them with `counts.flush_all`."""
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(counts, "FLUSH_SECONDS", 24 * 60 * 60)
        yield
    discard_counts()


@pytest.fixture(autouse=True)
def no_earlier_counts() -> None:
    discard_counts()


def discard_counts() -> None:
    for buffer in counts.buffers:
        buffer.take()


@pytest.fixture(scope="session", autouse=True)
def plain_static_files() -> Iterator[None]:
    """Serve static files straight from the apps, unhashed, so that no test needs `collectstatic`."""
    storage = {"BACKEND": "django.contrib.staticfiles.storage.StaticFilesStorage"}
    settings.STATIC_ROOT.mkdir(exist_ok=True)
    with override_settings(
        STORAGES={**settings.STORAGES, "staticfiles": storage},
        WHITENOISE_USE_FINDERS=True,
        WHITENOISE_AUTOREFRESH=True,
        WHITENOISE_MAX_AGE=3600,
    ):
        yield


@pytest.fixture(scope="session", autouse=True)
def coventry() -> Iterator[Callable[[], current.Area]]:
    """Serve the demo's area without a query, so that tests of the parser and the index need no database.

    Yields the real reader.
    """
    stored, places = demo_area.build_area(), read_place_names(demo_area.PLACE_NAMES)
    area = current.Area(
        name=demo_area.NAME,
        codes=tuple(stored.codes),
        postcodes=tuple(stored.postcode_letters),
        districts=tuple(stored.districts),
        place_words=frozenset(word for place in places for key in place.keys[::2] for word in key.split()),
    )
    read_area = current.read_area
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(current, "read_area", lambda: area)
        yield read_area


@pytest.fixture
def no_area(coventry, db, monkeypatch) -> None:
    """A site with no area yet, which reads its area from the database as a real site does."""
    monkeypatch.setattr(current, "read_area", coventry)
    CouncilArea.objects.all().delete()
    SiteSettings.objects.all().delete()


@pytest.fixture(scope="session")
def empty_site_template(django_db_blocker: pytest.FixtureRequest) -> str:
    """The template database for a newly set up site with no content."""
    with django_db_blocker.unblock():
        return databases.template("empty", databases.fill_site)


@pytest.fixture(scope="session")
def demonstration_template(empty_site_template: str, django_db_blocker: pytest.FixtureRequest) -> str:
    """The template database for the demo, loaded today."""
    with django_db_blocker.unblock():
        return databases.template(
            f"demonstration_{timezone.localdate():%Y%m%d}",  # the demo's dates are relative to the load date
            databases.fill_demo,
            begins_as=empty_site_template,
        )


@pytest.fixture(scope="session")
def django_db_setup(empty_site_template: str, django_db_blocker: pytest.FixtureRequest) -> Iterator[None]:
    """One database copy per worker, for the tests that roll back."""
    with django_db_blocker.unblock():
        name = databases.copy(empty_site_template)
    yield
    with django_db_blocker.unblock():
        databases.drop(name)


@pytest.fixture(scope="module")
def module_db(django_db_setup: None, django_db_blocker: pytest.FixtureRequest) -> Iterator[None]:
    """Keep the rows that module-scoped fixtures create until the module ends, then roll them back."""
    with django_db_blocker.unblock(), databases.rolled_back():
        yield


@contextmanager
def fresh_copy(template: str, django_db_blocker: pytest.FixtureRequest) -> Iterator[None]:
    """Switch to a temporary copy of the template, in which commits are real."""
    usual = connections["default"].settings_dict["NAME"]
    with django_db_blocker.unblock(), databases.preserve_files():
        name = databases.copy(template)
        yield
        databases.drop(name)
        databases.use(usual)


@pytest.fixture(scope="session")
def cluster_url() -> str:
    """The test cluster's URL. `make cluster` starts one, and CI requires it."""
    if not (url := os.environ.get("TEST_SEARCH_URL", "")):
        (pytest.fail if os.environ.get("CI") else pytest.skip)("TEST_SEARCH_URL names no search cluster")
    return url


@pytest.fixture
def editor_user(db):
    """A user with only the Editor role."""
    return accounts.create_user("Editor")


@pytest.fixture
def editor(editor_user):
    """A client of its own, signed in as `editor_user`."""
    return accounts.client_for(editor_user)


@pytest.fixture
def signed_in_editor(client, editor_user):
    """Sign `client` in as `editor_user`, and return that user."""
    client.force_login(editor_user)
    return editor_user


@pytest.fixture
def queued(settings) -> None:
    """Queue tasks and email in the database, as `serve` does. Run them with `tests.background.run_tasks`."""
    background = settings.TASKS["background"] | {"BACKEND": "django_tasks_db.DatabaseBackend"}
    settings.TASKS = settings.TASKS | {"background": background}
    settings.EMAIL_BACKEND = "signpost.background.mail.QueuedEmailBackend"


@pytest.fixture
def send_email_without_a_commit(db, monkeypatch) -> None:
    monkeypatch.setattr("django.db.transaction.on_commit", lambda callback, *args, **kwargs: callback())


@pytest.fixture
def every_day_is_a_working_day(monkeypatch) -> None:
    """Send the weekly email whichever day the test runs on."""
    monkeypatch.setattr("cms.weekly_email.actions._is_working_day", lambda day: True)


@pytest.fixture
def committed(
    django_db_setup: None, empty_site_template: str, django_db_blocker: pytest.FixtureRequest
) -> Iterator[None]:
    """A fresh copy of the empty database for this test alone, in which commits are real."""
    with fresh_copy(empty_site_template, django_db_blocker):
        yield


@pytest.fixture
def demonstration(
    django_db_setup: None, demonstration_template: str, django_db_blocker: pytest.FixtureRequest
) -> Iterator[None]:
    """A fresh copy of the demonstration council for this test alone."""
    with fresh_copy(demonstration_template, django_db_blocker):
        yield
