"""Update the legal pages that still have an earlier release's wording."""

import hashlib

from bs4 import BeautifulSoup
from wagtail.models import PageLogEntry
from wagtail.rich_text import expand_db_html

from cms.legal.actions import draft_standard_wording
from cms.models import HomePage, StandardPage

# The `_digest_wording` of each page as releases 1 to 3 created it. `safety_advice.py` corrects the urgent help page.
_RELEASED_WORDING = {
    "accessibility": {"842e307aee74c547", "6748abc12af175f3"},
    "contact": {"f6b547be5a9d2946", "c96620a4f494e810"},
    "open-data": {"52444b634de00107", "9ff8fcc751736610"},
    "privacy": {"639921bf7b70b34f", "4a599a72c5835184", "b8bb2375daf158c8"},
}


def update_unedited_pages() -> None:
    home = HomePage.objects.first()
    for page in StandardPage.objects.child_of(home).filter(slug__in=_RELEASED_WORDING, alias_of=None):
        _update_page(page)


def _update_page(page: StandardPage) -> None:
    """Publish the standard wording if the page still has an earlier release's, and no editor chose to restore that."""
    if not page.live or page.has_unpublished_changes or page.locked:
        return
    if any(block["type"] not in ("heading", "paragraph") for block in page.body.raw_data):
        return
    if _digest_wording(page) not in _RELEASED_WORDING.get(page.slug, ()):
        return
    if not PageLogEntry.objects.filter(page=page, action="wagtail.revert").exists():
        draft_standard_wording(page).publish()


def _digest_wording(page: StandardPage) -> str:
    """Hash the words and links, but not the markup and spacing, which Wagtail's editor rewrites on every save."""
    html = "".join(block["value"] for block in page.body.raw_data)
    body = BeautifulSoup(expand_db_html(html), "html.parser")
    links = [str(link.get("href")) for link in body.find_all("a")]
    wording = "".join([page.title, page.introduction, body.get_text(), *links])
    return hashlib.sha256("".join(wording.split()).encode()).hexdigest()[:16]
