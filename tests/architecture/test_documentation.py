"""The manual documents every setting, and its navigation and links lead to its pages."""

import re
from urllib.parse import urlsplit

import pytest
from bs4 import BeautifulSoup

from cms.home import manual
from tests.databases import ROOT

pytestmark = pytest.mark.everyday

NAVIGATION_ENTRY = re.compile(r"^ +- (?:.+: )?(\S+\.md)$", re.MULTILINE)


def test_every_setting_is_documented_and_every_documented_one_exists():
    read = set(re.findall(r'env(?:\.\w+)?\(\s*"([A-Z_]+)"', (ROOT / "cms" / "settings.py").read_text()))
    documented = set(
        re.findall(r"^\| `([A-Z_]+)` \|", (ROOT / "docs" / "reference" / "settings.md").read_text(), re.MULTILINE)
    )

    assert read == documented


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
