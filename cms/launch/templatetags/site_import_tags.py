"""Filters and tags for the screens of a website import."""

import re
from urllib.parse import unquote

from django import template
from django.utils.html import format_html

from cms.launch.site_import.review.linked_pages import find_linked_pages
from cms.launch.site_import.sources.addresses import UNKNOWN_ORIGIN
from cms.models import SiteImport

register = template.Library()

_ORIGIN = re.compile(r"^https?://[^/?]*")


@register.filter(name="old_path")
def format_path(url: str) -> str:
    return unquote(_ORIGIN.sub("", url)) or "/"


@register.filter(name="old_link")
def format_link(url: str) -> str:
    """Link to the old website, unless the saved pages do not say where it is."""
    if url.startswith(UNKNOWN_ORIGIN) or not _ORIGIN.match(url):
        return format_path(url)
    return format_html(
        '<a href="{}" target="_blank" rel="noreferrer">{}'
        '<span class="w-sr-only"> on the old website (opens in a new tab)</span></a>',
        url,
        format_path(url),
    )


@register.simple_tag
def count_linked_pages(site_import: SiteImport) -> int:
    return len(find_linked_pages(site_import))
