"""Changes to Wagtail's own screens for a draft's page: its comments, its button and the recent edits."""

from typing import Any

from django.http import HttpRequest
from django.urls import reverse
from wagtail.admin.ui.components import Component
from wagtail.admin.views.home import RecentEditsPanel
from wagtail.admin.widgets import Button
from wagtail.models import Page

from governance.core.redaction.permissions import discarded_pages
from governance.documents.drafting import comments
from governance.documents.pages import GovernedPage
from governance.models import Edition
from governance.ui.base import can_view_governance
from signpost.internals.page_editor import CommentEmailsMixin, register_page_viewset
from signpost.pages.edit_view import PageEditView
from signpost.pages.viewsets import BasePageViewSet


def subscribe_editor(request: HttpRequest, page: Page) -> None:
    """Start with "Comment notifications" on, where Wagtail would start with it off (a `before_edit_page` hook)."""
    if isinstance(page, GovernedPage):
        comments.subscribe(page, request.user)


class DraftEditView(CommentEmailsMixin, PageEditView):
    def get_comment_subscribers(self) -> list[Any]:
        """Return only those who can open the draft."""
        return list(comments.list_subscribers(self.page))


class DraftPageViewSet(BasePageViewSet):
    name = "draft_pages"
    edit_view_class = DraftEditView

    def on_register(self) -> None:
        """Serve every governed page type. `model` stays as `Page`, because listings cannot query an abstract one."""
        register_page_viewset(self, GovernedPage)


def edition_button(page: Page, user: Any, **where: Any) -> list[Button]:
    """Return a button that links an edition's draft page to the edition."""
    edition = Edition.objects.filter(page_id=page.pk).first() if isinstance(page, GovernedPage) else None
    if edition is None:
        return []
    if not can_view_governance(user):
        url = reverse("drafts:progress", args=[edition.pk])
        return [Button("View approval progress", url=url, icon_name="clipboard-list", priority=5)]
    url = reverse("governance_admin:edition", args=[edition.pk])
    return [Button("Manage approval", url=url, icon_name="clipboard-list", priority=5)]


class UndiscardedEditsPanel(RecentEditsPanel):
    """Leave out discarded drafts, because Wagtail's panel does not ask the page permission policy."""

    def get_context_data(self, parent_context: dict[str, Any]) -> dict[str, Any]:
        context: dict[str, Any] = super().get_context_data(parent_context)
        context["last_edits"] = [(at, page) for at, page in context["last_edits"] if page.pk not in discarded_pages()]
        return context


def replace_recent_edits_panel(request: HttpRequest, panels: list[Component]) -> None:
    for position, panel in enumerate(panels):
        if isinstance(panel, RecentEditsPanel):
            panels[position] = UndiscardedEditsPanel()
