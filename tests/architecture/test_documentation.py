"""The manual matches the code, and its guides have steps and screenshots."""

import re
from urllib.parse import urlsplit

import pytest
from bs4 import BeautifulSoup

from cms.home import manual, roles
from tests.databases import ROOT

GUIDES = sorted(path.name for path in (ROOT / "docs" / "guides").glob("*.md"))
WORDS_PER_MINUTE = 150
IMAGE_WITH_ALT_TEXT = re.compile(r"!\[[^\]]+\]\(\S*images/([\w-]+\.png)\)")
NAVIGATION_ENTRY = re.compile(r"^ +- (?:.+: )?(\S+\.md)$", re.MULTILINE)


def test_every_setting_is_documented_and_every_documented_one_exists():
    read = set(re.findall(r'env(?:\.\w+)?\(\s*"([A-Z_]+)"', (ROOT / "cms" / "settings.py").read_text()))
    documented = set(
        re.findall(r"^\| `([A-Z_]+)` \|", (ROOT / "docs" / "reference" / "settings.md").read_text(), re.MULTILINE)
    )

    assert read == documented


@pytest.mark.parametrize("name", GUIDES)
def test_a_guide_has_numbered_steps_and_a_screenshot(name):
    text = (ROOT / "docs" / "guides" / name).read_text()

    assert "\n1. " in text
    assert "\n2. " in text
    assert IMAGE_WITH_ALT_TEXT.search(text)


@pytest.mark.parametrize("name", sorted({url.partition("#")[0] for url in roles.GUIDES.values()}))
def test_a_roles_guide_is_on_the_index_and_takes_under_ten_minutes_to_read(name):
    words = (ROOT / "docs" / name).read_text().split()

    assert f"]({name})" in (ROOT / "docs" / "index.md").read_text()
    assert len(words) < 10 * WORDS_PER_MINUTE


def test_every_image_is_made_by_the_script_and_shown_with_alt_text():
    script = (ROOT / "tests" / "browser" / "test_manual_screenshots.py").read_text()
    pages = [ROOT / "README.md", *(ROOT / "docs").rglob("*.md")]
    stored = {path.name for path in (ROOT / "docs" / "images").glob("[!.]*")}

    assert stored == set(re.findall(r'save\(\s*"(.+?)"', script))
    assert stored == {name for page in pages for name in IMAGE_WITH_ALT_TEXT.findall(page.read_text())}


def test_the_navigation_lists_every_page_and_no_others():
    """Zensical does not check the navigation, even in strict mode."""
    docs = ROOT / "docs"
    pages = {path.relative_to(docs).as_posix() for path in docs.rglob("*.md")}
    listed = set(NAVIGATION_ENTRY.findall((ROOT / "mkdocs.yml").read_text()))

    assert listed == pages


def test_every_relative_link_names_a_file():
    """Zensical does not check a link that has no file extension."""
    for page in (ROOT / "docs").rglob("*.md"):
        html = BeautifulSoup(manual.read_page(page).html, "lxml")
        for link in html.select("a[href]"):
            url = urlsplit(link["href"])
            if url.path and not url.scheme:
                assert (page.parent / url.path).is_file(), f"{page.name} links to {url.path}"
