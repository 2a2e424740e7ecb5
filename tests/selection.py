"""Choose and order the tests. On PostgreSQL, only those whose result can differ from SQLite's run."""

from collections import Counter

import pytest
from django.db import connection

from tests import tiers

DATABASE_FIXTURES = {"db", "transactional_db", "django_db_setup"}
RUN_ON_POSTGRESQL = (
    "tests/cms/test_block_migration.py",
    # Triggers, constraints, locks, transactions and migrations.
    "tests/cms/middleware/test_repeated_forms.py",
    "tests/cms/middleware/test_stale_pages.py",
    "tests/cms/operations/server/test_cache.py",
    "tests/cms/test_health.py",
    "tests/compat/",
    "tests/cms/operations/backup/",
    "tests/stress/",
    "tests/governance/bodies/",
    "tests/governance/privacy/",
    "tests/governance/documents/test_guarded_publishing_committed.py",
    "tests/governance/documents/test_snapshots.py",
    "tests/governance/core/ledger/",
    "tests/governance/test_migrations.py",
    "tests/governance/test_races.py",
    "tests/localoffer/test_merging.py",
    "tests/search/indexing/",
    "tests/signpost/",
    # Outside input: PostgreSQL enforces lengths and ranges, rejects NUL and aborts a transaction after an error.
    "tests/cms/find/",
    "tests/cms/redirects/test_missing.py",
    "tests/cms/launch/site_import/test_actions.py",
    "tests/cms/test_hostile_urls.py",
    "tests/cms/word/",
    "tests/governance/coproduction/consultations/",
    "tests/governance/plan/admin/tracker_import/",
    "tests/governance/plan/imports/",
    "tests/governance/meetings/imports/",
    "tests/governance/decisions/imports/",
    "tests/governance/approvals/test_historic.py",
    "tests/governance/indicators/",
    "tests/governance/plan/rounds/test_links.py",
    "tests/localoffer/feedback/",
    "tests/localoffer/guides/test_importer.py",
    "tests/localoffer/imports/",
    "tests/localoffer/listings/access/",
    "tests/localoffer/listings/test_loading.py",
    "tests/localoffer/providers/",
    "tests/localoffer/schools/imports/",
    # Queries that rely on text matching, ordering, JSON or aggregation.
    "tests/cms/integrations/test_erasure_properties.py",
    "tests/cms/integrations/test_personal_data.py",
    "tests/cms/integrations/test_website_erasure.py",
    "tests/governance/plan/admin/table/",
    "tests/governance/decisions/test_meeting_dates.py",
    "tests/governance/meetings/packs/",
    "tests/governance/privacy/redaction/test_actions.py",
    "tests/governance/privacy/redaction/test_text_matching.py",
    "tests/governance/privacy/redaction/test_versions.py",
    "tests/localoffer/listings/admin/",
    "tests/localoffer/schedules/admin/",
    "tests/localoffer/overview/",
    "tests/localoffer/waiting_times/test_admin.py",
    "tests/localoffer/oruk/",
    "tests/localoffer/places_to_go/",
    "tests/localoffer/reviews/",
    "tests/localoffer/taxonomy/",
    "tests/localoffer/test_large_directory.py",
    "tests/localoffer/usage/",
    "tests/localoffer/webhooks/",
    "tests/search/unmet_needs/",
    # Sweeps that run the queries of every other page.
    "tests/cms/accounts/",
    "tests/cms/launch/demo/",
    "tests/cms/test_every_page.py",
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
    """Do not import a file whose tests would all be deselected. `only_on` must be in the file itself."""
    if not collection_path.match("test_*.py"):
        return None
    path = collection_path.relative_to(config.rootpath).as_posix()
    if config.option.markexpr == "everyday" and not path.startswith(tiers.EVERYDAY):
        return True
    if connection.vendor == "sqlite" or path.startswith(RUN_ON_POSTGRESQL):
        return None
    if b"only_on" in collection_path.read_bytes():
        return None
    return True


def pytest_itemcollected(item):
    markers = {marker.name for marker in item.iter_markers()}
    item.add_marker(tiers.get_tier(item.nodeid, markers=markers, fixtures=item.fixturenames, vendor=connection.vendor))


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
