"""Source folders stay small enough to scan."""

from collections import Counter

from tests.architecture.packages import APPS, PACKAGES
from tests.databases import ROOT


def test_no_source_folder_has_too_many_modules():
    sizes = Counter(
        path.parent.relative_to(ROOT).as_posix()
        for package in PACKAGES
        for path in (ROOT / package).rglob("*.py")
        if path.name != "__init__.py" and path.parent.name != "migrations"
    )
    too_large = {folder: size for folder, size in sizes.items() if size > (12 if folder in APPS else 20)}

    assert set(sizes) >= set(PACKAGES)
    assert too_large == {}
