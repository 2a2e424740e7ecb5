"""Admin views for comments: the queue and the detail page."""

from collections.abc import Callable
from typing import Any

from django.db.models import QuerySet
from django.urls import URLPattern, path, reverse
from django.utils.functional import cached_property
from django.views.generic import DetailView
from wagtail.admin.filters import WagtailFilterSet
from wagtail.admin.ui.tables import Column, TitleColumn
from wagtail.admin.views import generic

from localoffer.feedback.actions import respond
from localoffer.feedback.admin.comment_actions import ACTION_VIEWS, get_readable_comments
from localoffer.feedback.safeguarding import get_mailbox_warning
from localoffer.models import Comment, CommentState
from localoffer.models.feedback import CommentQuerySet
from localoffer.ui.tables import DayColumn
from localoffer.ui.views import BaseAdminView, RadioFilter, WorkListViewSet
from signpost import settable_clock
from signpost.screens.action_view import Crumb

# The label of each outstanding task, and the comments that have it.
_TO_DO: dict[str, tuple[str, Callable[[CommentQuerySet], CommentQuerySet]]] = {
    "waiting": ("Awaiting response", CommentQuerySet.waiting),
    "overdue": ("Response overdue", lambda comments: comments.overdue(settable_clock.today())),
    "promised": ("Action overdue", lambda comments: comments.promised(settable_clock.today())),
    "ring": ("Phone call needed", CommentQuerySet.needing_call),
    "disclosures": ("Referred to safeguarding", CommentQuerySet.disclosures),
    "unread": ("Referred to safeguarding, unread", CommentQuerySet.unread_disclosures),
    "flagged": ("To read today", CommentQuerySet.unread_flagged),
}


class DueFilter(RadioFilter):
    def filter(self, qs: CommentQuerySet, value: str) -> CommentQuerySet:
        if not value:
            return qs
        _, find = _TO_DO[value]
        return find(qs)


class CommentFilterSet(WagtailFilterSet):
    to_do = DueFilter("To do", [(code, label) for code, (label, _) in _TO_DO.items()])

    class Meta:
        model = Comment
        fields = ["state", "theme", "owner"]


class CommentIndexView(generic.IndexView):
    """The comment queue, most urgent first."""

    page_title = "Comments"

    def get_base_queryset(self) -> QuerySet:
        return get_readable_comments(self.request.user).in_queue_order()


class CommentView(BaseAdminView, DetailView):
    """Show a comment, its status and the available actions."""

    model = Comment
    template_name = "localoffer/admin/feedback/comment.html"
    permission_required = "view"

    def get_queryset(self) -> QuerySet:
        return get_readable_comments(self.request.user)

    def get_page_title(self) -> str:
        return f"Comment {self.object.pk}"

    def get_page_subtitle(self) -> str:
        return self.object.about_name

    def get_crumbs(self) -> list[Crumb]:
        return [("Comments", reverse("comment:index"))]

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        comment = self.object
        return super().get_context_data(
            acts=self._list_actions(),
            is_late=comment.state == CommentState.WAITING and comment.due_on < settable_clock.today(),
            mailbox_warning=get_mailbox_warning() if comment.state == CommentState.REFERRED else "",
            **kwargs,
        )

    def _list_actions(self) -> list[tuple[str, str]]:
        """Return (label, URL) for each available action."""
        if not self.user_has_permission("change"):
            return []
        return [
            (ACTION_VIEWS[code].page_title, reverse(f"comment:{code}", args=[self.object.pk]))
            for code in respond.get_available_actions(self.object)
            if not respond.validate_action(comment=self.object, act=code, by=self.request.user)
        ]


class CommentViewSet(WorkListViewSet):
    """Comments come from the public, and cannot be added or deleted in the admin."""

    model = Comment
    name = "comment"
    icon = "comment"
    menu_label = "Comments"
    index_view_class = CommentIndexView
    form_fields = ["owner"]
    filterset_class = CommentFilterSet

    @cached_property
    def list_display(self) -> list[Column]:
        return [
            TitleColumn("about_name", label="About", url_name=self.get_url_name("detail")),
            Column("pk", label="Number", classname="on-wide-screens"),
            Column("get_theme_display", label="Theme", classname="on-wide-screens"),
            Column("queue_status", label="Status"),
            Column("owner", label="Assigned to", classname="on-wide-screens"),
            DayColumn("due_on", label="Response due", sort_key="due_on"),
        ]

    def get_urlpatterns(self) -> list[URLPattern]:
        return [
            path("", self.index_view, name="index"),
            path("results/", self.index_results_view, name="index_results"),
            path("<int:pk>/", self.construct_view(CommentView), name="detail"),
            *(path(f"<int:pk>/{code}/", self.construct_view(view), name=code) for code, view in ACTION_VIEWS.items()),
        ]
