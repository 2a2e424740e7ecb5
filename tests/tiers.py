"""Put each test in one of three tiers. `tests/selection.py` adds the tier as a marker.

A test is in the `ci` tier unless it is marked `everyday` or `release`, or something here leaves it for a release.
"""

# The main journeys in a browser, and the privacy and sign-in rules that only a browser can show.
CI_IN_A_BROWSER = (
    "tests/browser/editors/test_admin.py",
    "tests/browser/editors/test_form_guard.py",
    "tests/browser/editors/test_single_sign_on.py",
    "tests/browser/families/",
    "tests/browser/officers/test_approval.py",
    "tests/browser/officers/test_brief.py",
    "tests/browser/providers/test_changes.py",
    "tests/browser/test_layout.py",
    "tests/browser/test_video_block.py",
)
# Migrations, the ledger and backups.
CI_ON_POSTGRESQL = (
    "tests/cms/integrations/test_erasure_properties.py",
    "tests/cms/operations/backup/",
    "tests/cms/test_block_migration.py",
    "tests/compat/test_upgrade.py",
    "tests/governance/core/ledger/",
    "tests/governance/test_migrations.py",
)
CI_ON_A_CLUSTER = ("tests/search/backends/test_contract.py",)


def get_tier(path, *, markers, vendor):
    """Return "everyday", "ci" or "release"."""
    if markers & {"release", "evaluation"} or path.startswith("tests/stress/"):
        return "release"
    if path.startswith("tests/browser/"):
        return _ci_if_listed(path, CI_IN_A_BROWSER)
    if "cluster" in markers:
        return _ci_if_listed(path, CI_ON_A_CLUSTER)
    if vendor == "postgresql":
        return _ci_if_listed(path, CI_ON_POSTGRESQL)
    return "everyday" if "everyday" in markers else "ci"


def _ci_if_listed(path, listed):
    return "ci" if path.startswith(listed) else "release"
