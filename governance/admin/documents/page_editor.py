"""Comment notifications in Wagtail's editor for a draft's page."""

from typing import Any

from django.http import HttpRequest
from wagtail.admin.mail import send_notification
from wagtail.admin.viewsets.pages import page_viewset_registry
from wagtail.models import Page

from governance.documents.drafting import comments
from governance.documents.pages import GovernedPage
from signpost.pages.edit_view import PageEditView
from signpost.pages.viewsets import BasePageViewSet

_NOTIFIED_CHANGES = ("new_comments", "new_replies", "resolved_comments", "deleted_comments")


def subscribe_editor(request: HttpRequest, page: Page) -> None:
    """Start with "Comment notifications" on, where Wagtail would start with it off (a `before_edit_page` hook)."""
    if isinstance(page, GovernedPage):
        comments.subscribe(page, request.user)


class DraftEditView(PageEditView):
    def send_commenting_notifications(self, changes: dict[str, list[Any]]) -> None:
        """Email only the subscribers who can open the draft. Wagtail would not check."""
        if not any(changes[name] for name in _NOTIFIED_CHANGES):
            return
        recipients = [user for user in comments.list_subscribers(self.page) if user != self.request.user]
        send_notification(recipients, "updated_comments", {"page": self.page, "editor": self.request.user})


class DraftPageViewSet(BasePageViewSet):
    name = "draft_pages"
    edit_view_class = DraftEditView

    def on_register(self) -> None:
        """Serve every governed page type. `model` stays as `Page`, because listings cannot query an abstract one."""
        page_viewset_registry.register(GovernedPage, self, parent_models=[])
