"""Source folders stay small enough to scan."""

from collections import Counter

from tests.databases import ROOT

PACKAGES = ("cms", "governance", "localoffer", "search", "signpost")
DEFAULT_LIMIT = 15
LIMITS = {
    "cms": 12,
    "governance": 12,
    "localoffer": 12,
    "search": 12,
    # An app's models stay in one package, and this app has the most features.
    "localoffer/models": 16,
}


def test_no_source_folder_has_too_many_modules():
    sizes = Counter(
        path.parent.relative_to(ROOT).as_posix()
        for package in PACKAGES
        for path in (ROOT / package).rglob("*.py")
        if path.name != "__init__.py" and path.parent.name != "migrations"
    )
    too_large = {folder: size for folder, size in sizes.items() if size > LIMITS.get(folder, DEFAULT_LIMIT)}

    assert set(sizes) >= set(PACKAGES)
    assert too_large == {}
