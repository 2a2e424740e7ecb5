"""The list of guides, and the task for those that are overdue for review."""

from collections.abc import Iterator
from datetime import date
from typing import Any

from django.db.models import Q, QuerySet
from django.http import HttpRequest
from django.urls import reverse
from wagtail.admin import menu
from wagtail.admin.filters import WagtailFilterSet
from wagtail.admin.ui.tables.pages import PageStatusColumn, PageTitleColumn
from wagtail.admin.viewsets.pages import PageListingViewSet
from wagtail.permissions import policy_registry

from localoffer.listings.link_checker import guides_with_broken_links
from localoffer.models import GuidePage
from localoffer.ui.home_tasks import build_task, cache_tasks, describe_count
from localoffer.ui.tables import DayColumn
from localoffer.ui.views import RadioFilter
from signpost import settable_clock
from signpost.home.tasks import Group, TaskRow
from signpost.pages.viewsets import PageTypeIndexView


def _filter_by_task(guides: QuerySet[GuidePage], name: str, task: str) -> QuerySet[GuidePage]:
    if task == "links":
        return guides.filter(live=True, pk__in=guides_with_broken_links())
    return guides.filter(_match_overdue(settable_clock.today()))


class GuideFilterSet(WagtailFilterSet):
    to_do = RadioFilter("To do", [("links", "Broken links"), ("review", "Overdue for review")], method=_filter_by_task)

    class Meta:
        model = GuidePage
        fields = ["kind", "live"]


class GuidesMenuItem(menu.MenuItem):
    """Show the Guides menu item only to users who can open it. Wagtail shows page listings to everyone."""

    def is_shown(self, request: HttpRequest) -> bool:
        permissions = GuideListingViewSet.index_view_class.any_permission_required
        return policy_registry.get_by_type(GuidePage).user_has_any_permission(request.user, permissions)


class GuideListingViewSet(PageListingViewSet):
    """List all guides, wherever they are in the page tree."""

    model = GuidePage
    icon = "help"
    menu_label = "Guides"
    index_view_class = PageTypeIndexView
    menu_item_class = GuidesMenuItem
    add_to_admin_menu = False
    columns = [
        PageTitleColumn("title", label="Title", sort_key="title", classname="title"),
        DayColumn("review_by", label="Review due", sort_key="review_by"),
        PageStatusColumn("status", label="Status", sort_key="live", classname="on-wide-screens"),
    ]
    filterset_class = GuideFilterSet

    def get_index_view_kwargs(self, **kwargs: Any) -> dict[str, Any]:
        template_name = "localoffer/admin/guides/index_results.html"
        return super().get_index_view_kwargs(results_template_name=template_name, **kwargs)


def _match_overdue(today: date) -> Q:
    return Q(live=True, review_by__lt=today)


@cache_tasks
def find_tasks(today: date) -> Iterator[TaskRow]:
    url = f"{reverse('guides:index')}?to_do=review"
    if count := GuidePage.objects.filter(_match_overdue(today)).count():
        context = describe_count(count, "guide", "overdue for review")
        yield build_task(Group.LATE, "Review older guides", context, "Review guides", url)
