"""The manual matches the code, and its guides have steps and screenshots."""

import re

import pytest

from tests.databases import ROOT

GUIDES = sorted(path.name for path in (ROOT / "docs" / "guides").glob("*.md"))
IMAGE_WITH_ALT_TEXT = re.compile(r"!\[[^\]]+\]\(\S*images/([\w-]+\.png)\)")


def test_every_setting_is_documented_and_every_documented_one_exists():
    read = set(re.findall(r'env(?:\.\w+)?\(\s*"([A-Z_]+)"', (ROOT / "cms" / "settings.py").read_text()))
    documented = set(
        re.findall(r"^\| `([A-Z_]+)` \|", (ROOT / "docs" / "reference" / "settings.md").read_text(), re.MULTILINE)
    )

    assert read == documented | {"SEARCH_RENEWS_ITSELF"}  # the former name of SEARCH_AUTO_REFRESH


@pytest.mark.parametrize("name", GUIDES)
def test_a_guide_has_numbered_steps_and_a_screenshot(name):
    text = (ROOT / "docs" / "guides" / name).read_text()

    assert "\n1. " in text
    assert "\n2. " in text
    assert IMAGE_WITH_ALT_TEXT.search(text)


def test_every_image_is_made_by_the_script_and_shown_with_alt_text():
    script = (ROOT / "tests" / "browser" / "test_manual_screenshots.py").read_text()
    pages = [ROOT / "README.md", *(ROOT / "docs").rglob("*.md")]
    stored = {path.name for path in (ROOT / "docs" / "images").glob("[!.]*")}

    assert stored == set(re.findall(r'save\(\s*"(.+?)"', script))
    assert stored == {name for page in pages for name in IMAGE_WITH_ALT_TEXT.findall(page.read_text())}
