"""Apply the CSS selectors with which an editor corrects the content area."""

from bs4 import BeautifulSoup
from django.core.exceptions import ValidationError
from soupsieve import SelectorSyntaxError

from cms.launch.site_import.extraction.elements import repair_html

CHOSEN = "data-import-chosen"
REMOVED = "data-import-removed"


def validate_selector(selector: str) -> None:
    """Raise ValidationError unless the text is blank or a CSS selector."""
    if not selector.strip():
        return
    try:
        BeautifulSoup("", "lxml").select(selector)
    except (SelectorSyntaxError, NotImplementedError, ValueError, RecursionError) as error:
        raise ValidationError("Enter a CSS selector, such as #content or .article.", code="invalid_selector") from error


def mark_selected(html: str, area: str, remove: str) -> str:
    """Return the page with an attribute on each element that a selector matches."""
    if not area and not remove:
        return html
    soup = BeautifulSoup(repair_html(html), "lxml")
    for mark, selector in [(CHOSEN, area), (REMOVED, remove)]:
        validate_selector(selector)
        if selector:
            for element in soup.select(selector):
                element[mark] = ""
    return str(soup)
