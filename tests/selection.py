"""Choose and order the tests. On PostgreSQL, only those whose result can differ from SQLite's run."""

from collections import Counter

import pytest
from django.db import connection

from tests import tiers

DATABASE_FIXTURES = {"db", "transactional_db", "django_db_setup"}
RUN_ON_POSTGRESQL = (
    # Triggers, constraints, locks, transactions and migrations.
    "tests/cms/middleware/test_repeated_forms.py",
    "tests/cms/middleware/test_stale_pages.py",
    "tests/cms/operations/backup/",
    "tests/cms/operations/server/test_cache.py",
    "tests/cms/test_block_migration.py",
    "tests/cms/test_health.py",
    "tests/compat/test_upgrade.py",
    "tests/governance/core/ledger/",
    "tests/governance/decisions/test_state.py",
    "tests/governance/documents/test_guarded_publishing_committed.py",
    "tests/governance/privacy/test_erase.py",
    "tests/governance/test_migrations.py",
    "tests/governance/test_races.py",
    "tests/localoffer/test_merging.py",
    "tests/search/indexing/test_outbox.py",
    "tests/signpost/caching/",
    "tests/signpost/test_migration_batches.py",
    "tests/stress/",
    # Outside input: PostgreSQL enforces lengths and ranges, rejects NUL and aborts a transaction after an error.
    "tests/cms/redirects/test_missing.py",
    "tests/cms/test_hostile_urls.py",
    "tests/governance/indicators/test_import.py",
    "tests/governance/meetings/imports/test_meetings.py",
    "tests/localoffer/imports/test_bad_input.py",
    "tests/localoffer/oruk/test_api.py",
    # Queries that rely on text matching, ordering, JSON or aggregation.
    "tests/cms/find/test_local_offer.py",
    "tests/cms/integrations/test_erasure_properties.py",
    "tests/governance/decisions/test_meeting_dates.py",
    "tests/governance/privacy/redaction/test_actions.py",
    "tests/localoffer/usage/",
    "tests/search/unmet_needs/",
    # Sweeps that run the queries of every other page and main job.
    "tests/cms/test_every_page.py",
    "tests/journeys/",
)
# Files with few tests that take a long time. They start first, in this order, so that the workers finish together.
RUN_FIRST = (
    "tests/browser/first_year/",
    "tests/browser/officers/test_approval.py",  # also builds the demo template before other tests wait for it
    "tests/stress/test_races.py",  # these two fork, which is quicker before a worker has loaded the models
    "tests/stress/test_kills.py",
    "tests/stress/",
    "tests/search/test_other_directories.py",
    "tests/cms/operations/backup/test_conversion.py",
    "tests/compat/test_upgrade.py",
    "tests/cms/test_every_page.py",
    "tests/cms/admin/test_dead_ends.py",
    "tests/cms/bootstrap/test_schema.py",
    "tests/governance/privacy/redaction/admin/test_every_kind.py",
    "tests/browser/officers/",
    "tests/journeys/",
)


def pytest_ignore_collect(collection_path, config):
    """Do not import a file whose tests would all be deselected. `everyday` and `only_on` must be in the file itself."""
    if not collection_path.match("test_*.py"):
        return None
    path = collection_path.relative_to(config.rootpath).as_posix()
    source = collection_path.read_bytes()
    if config.option.markexpr.startswith("everyday and") and b"mark.everyday" not in source:
        return True
    if connection.vendor == "sqlite" or path.startswith(RUN_ON_POSTGRESQL) or b"only_on" in source:
        return None
    return True


def pytest_itemcollected(item):
    markers = {marker.name for marker in item.iter_markers()}
    item.add_marker(tiers.get_tier(item.nodeid, markers=markers, vendor=connection.vendor))


@pytest.hookimpl(trylast=True)  # after -m has deselected tests
def pytest_collection_modifyitems(config, items):
    assert [path for path in (*RUN_ON_POSTGRESQL, *RUN_FIRST) if not (config.rootpath / path).exists()] == []
    deselected = {item for item in items if not _runs_on(connection.vendor, item)}
    config.hook.pytest_deselected(items=list(deselected))
    items[:] = [item for item in items if item not in deselected]
    if hasattr(config, "workerinput"):  # running under xdist
        sizes = Counter(item.path for item in items)
        # Files that need no database can run while another worker builds its template.
        database_files = {item.path for item in items if _uses_database(item)}
        items.sort(key=lambda item: (_get_rank(item), item.path in database_files, -sizes[item.path]))


def _get_rank(item):
    for rank, path in enumerate(RUN_FIRST):
        if item.nodeid.startswith(path):
            return rank
    return len(RUN_FIRST)


def _runs_on(vendor, item):
    if marker := item.get_closest_marker("only_on"):
        return vendor in marker.args
    if vendor == "sqlite":
        return True
    return _uses_database(item) and item.nodeid.startswith(RUN_ON_POSTGRESQL)


def _uses_database(item):
    return bool(item.get_closest_marker("django_db") or DATABASE_FIXTURES & set(item.fixturenames))
