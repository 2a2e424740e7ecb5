"""Expand links to pages in rich text from the cached page tree."""

from typing import Any

from django.conf import settings
from django.utils.html import format_html
from wagtail.models import Page
from wagtail.rich_text.pages import PageLinkHandler

from signpost.caching.page_tree import PageNode, get_language_codes, get_page_tree


class CachedPageLinkHandler(PageLinkHandler):
    """Wagtail's handler takes at least two queries for each block of text that has a link."""

    @classmethod
    def expand_db_attributes_many(cls, attrs_list: list[dict[str, Any]]) -> list[str]:
        by_pk = get_page_tree().by_pk
        nodes = [by_pk.get(int(pk)) for attrs in attrs_list if (pk := str(attrs.get("id"))).isdecimal()]
        links = [format_html('<a href="{}">', node.get_url()) for node in nodes if node and _has_plain_url(node)]
        return list(links) if len(links) == len(attrs_list) else super().expand_db_attributes_many(attrs_list)


def _has_plain_url(node: PageNode) -> bool:
    is_english = get_language_codes()[node.locale_id] == settings.LANGUAGE_CODE
    return is_english and node.specific_class.get_url_parts is Page.get_url_parts and bool(node.get_url())
