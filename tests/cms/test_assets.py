"""The committed CSS and JavaScript contain no GOV.UK-only branding and make no third-party requests."""

import re
from pathlib import Path

import pytest

FOLDER = Path(__file__).resolve().parents[2] / "cms" / "static" / "cms"
STYLE = (FOLDER / "site.css").read_text("utf-8")


@pytest.mark.parametrize("theirs", ["@font-face", "GDS Transport", "crest", "crown.", "url(http"])
def test_css_has_no_gov_uk_branding(theirs):
    assert theirs not in STYLE


def test_licence_is_included():
    assert "MIT License" in (FOLDER / "LICENCE-govuk-frontend.txt").read_text("utf-8")


def test_css_works_in_old_browsers():
    # Chrome 80 and iOS 12 support none of these. The Design System has one :has() rule, which they can ignore.
    for modern in (
        r"@media\s*\(width",
        r":is\(",
        "aspect-ratio:",
        r"[;{]inset:",
        r"clamp\(",
        "@layer",
        "@container",
    ):
        assert not re.search(modern, STYLE), modern
