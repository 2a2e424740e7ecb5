"""Wagtail's page views, without the links that would refuse their reader."""

from typing import Any

from django.http import HttpRequest
from wagtail.admin.views.pages.listing import ExplorableIndexView, IndexView
from wagtail.admin.views.pages.usage import ContentTypeUseView
from wagtail.admin.viewsets.pages import PageViewSet
from wagtail.models import Locale, Page
from wagtail.permissions import policy_registry

from signpost.pages.comparison import CompareView
from signpost.pages.edit_view import PageEditView


def can_add_page(request: HttpRequest, page_type: type[Page]) -> bool:
    """Return whether there is anywhere that the user may add a page of this type."""
    allowed = policy_registry.get_by_type(Page).instances_user_has_permission_for(request.user, "add")
    # The button's screen looks for a parent in the default language.
    parents = allowed.filter(locale=Locale.get_default()).exact_type(*page_type.allowed_parent_page_models())
    return any(page_type.can_create_at(parent) for parent in parents)


class PageTypeIndexView(IndexView):
    """A list of the pages of one type."""

    def get_add_url(self) -> str | None:
        return super().get_add_url() if can_add_page(self.request, self.model) else None


class _ContentTypeUseView(PageTypeIndexView, ContentTypeUseView):
    pass


class _ExplorerView(ExplorableIndexView):
    def get_side_panels(self) -> Any:
        panels = super().get_side_panels()
        if not self.permissions.can_edit():
            for panel in panels:
                panel.usage_url = ""
        return panels


class BasePageViewSet(PageViewSet):
    edit_view_class = PageEditView
    index_view_class = _ExplorerView
    content_type_use_view_class = _ContentTypeUseView
    revisions_compare_view_class = CompareView
