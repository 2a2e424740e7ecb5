"""The Broken links report, and the editor's task to fix them.

Counting them reads every page, so it is not repeated each time that someone saves a draft or a listing. The count
lasts an hour, or until a page is published or removed, the link checker's total changes or the report is opened.
"""

from collections.abc import Iterator
from typing import Any

from django.core.cache import caches
from django.core.exceptions import PermissionDenied
from django.db.models import Count, Max
from django.http import HttpRequest, HttpResponseBase
from django.template.defaultfilters import pluralize
from django.urls import reverse
from wagtail.admin.admin_url_finder import AdminURLFinder
from wagtail.admin.ui.tables import Column, TitleColumn
from wagtail.admin.views.generic import BaseListingView
from wagtail.models import Page

from cms.links.selectors import BrokenLink, find_broken_links
from cms.starter.permissions import can_manage
from localoffer.models import WebLink
from signpost.caching.lookups import cache_until_changed
from signpost.home.tasks import Group, TaskRow

_CACHE_KEY = "broken-link-count"
_MAX_AGE_SECONDS = 3600
TITLE = "Broken links"


class BrokenLinksView(BaseListingView):
    page_title = TITLE
    header_icon = "link"
    index_url_name = "broken-links"
    results_template_name = "wagtailadmin/links/broken_links.html"
    paginate_by = 100
    verbose_name_plural = "broken links"

    def dispatch(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponseBase:
        if not can_manage(request.user):
            raise PermissionDenied
        return super().dispatch(request, *args, **kwargs)

    @property
    def columns(self) -> list[Column]:
        finder = AdminURLFinder(self.request.user)
        return [
            TitleColumn("source.title", label="Found in", get_url=lambda row: finder.get_edit_url(row.source.record)),
            Column("link.text", label="Link text"),
            Column("problem.message", label="Problem"),
            Column("link.url", label="Address"),
        ]

    def get_queryset(self) -> list[BrokenLink]:
        links = find_broken_links()
        _store_count(len(links))
        return links


def get_tasks(user: Any) -> Iterator[TaskRow]:
    # The first check saves officers a query for their page permissions.
    if not user.has_perm("localoffer.change_service") or not can_manage(user):
        return
    if count := _get_count():
        context = f"{count:,} broken link{pluralize(count)} in pages, shared contacts and the footer"
        url = reverse("broken-links")
        yield TaskRow(Group.HOUSEKEEPING, "Fix links in pages", context, "Fix links", url, can_email_context=True)


def _store_count(count: int) -> None:
    caches["shared"].set(_CACHE_KEY, (_get_site_state(), count), _MAX_AGE_SECONDS)


def _get_count() -> int:
    state, count = caches["shared"].get(_CACHE_KEY, (None, 0))
    if state != _get_site_state():
        count = len(find_broken_links())
        _store_count(count)
    return int(count)


@cache_until_changed
def _get_site_state() -> tuple[object, ...]:
    pages = Page.objects.live().aggregate(count=Count("pk"), latest=Max("last_published_at"))
    return pages["count"], pages["latest"], WebLink.objects.broken().count()
