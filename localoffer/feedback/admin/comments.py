"""Admin views for comments: the queue, a comment's page, and the screens that answer, assign or refer it."""

from collections.abc import Callable
from typing import Any

from django.db.models import QuerySet
from django.urls import URLPattern, path, reverse
from django.utils.functional import cached_property
from django.views.generic import DetailView
from wagtail.admin import messages
from wagtail.admin.filters import WagtailFilterSet
from wagtail.admin.ui.tables import Column, TitleColumn
from wagtail.admin.views import generic

from localoffer.feedback import actions
from localoffer.feedback.admin.safeguarding import confirm_referral
from localoffer.feedback.forms import AnswerForm, AssignForm, ChangeForm, DeclineForm
from localoffer.feedback.safeguarding import get_mailbox_warning
from localoffer.models import Comment, CommentState
from localoffer.models.feedback import CommentQuerySet
from localoffer.ui.tables import DayColumn
from localoffer.ui.views import BaseAdminView, RadioFilter, WorkListViewSet
from signpost import settable_clock
from signpost.screens.action_view import ActionView, Crumb

READ_DISCLOSURE_PERMISSION = "localoffer.read_disclosure"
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
        return _get_readable_comments(self.request.user).in_queue_order()


class CommentView(BaseAdminView, DetailView):
    """Show a comment, its status and the available actions."""

    model = Comment
    template_name = "localoffer/admin/feedback/comment.html"
    permission_required = "view"

    def get_queryset(self) -> QuerySet:
        return _get_readable_comments(self.request.user)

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
            for code in actions.get_available_actions(self.object)
            if not actions.validate_action(comment=self.object, act=code, by=self.request.user)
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


def _get_readable_comments(user: Any) -> CommentQuerySet:
    """Return the comments that `user` can read. Referred comments are for the safeguarding team only."""
    comments = Comment.objects.select_related("owner", "service", "guide")
    return comments if user.has_perm(READ_DISCLOSURE_PERMISSION) else comments.in_ordinary_queues()


class CommentActionView(ActionView):
    model = Comment
    template_name = "localoffer/admin/feedback/comment_act.html"
    # The action's name, in its URL and in `actions.get_available_actions()`.
    code = ""

    def get_queryset(self) -> QuerySet[Comment]:
        return _get_readable_comments(self.by)

    def get_blocking_errors(self) -> list[str]:
        return actions.validate_action(comment=self.object, act=self.code, by=self.by)

    def get_crumbs(self) -> list[Crumb]:
        return [
            ("Comments", reverse("comment:index")),
            (f"Comment {self.object.pk}", reverse("comment:detail", args=[self.object.pk])),
        ]

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        is_referral = self.object.state == CommentState.REFERRED or self.code == "refer"
        return super().get_context_data(mailbox_warning=get_mailbox_warning() if is_referral else "", **kwargs)

    def run(self, **values: Any) -> Comment | None:
        """Return the comment as it is afterwards, if the user can still read it."""
        super().run(**values)
        comment = self.get_queryset().filter(pk=self.object.pk).first()
        if comment and comment.needs_call:
            message = f"The sender left a phone number: {comment.contact}. Call them with the response."
            messages.warning(self.request, message)
        return comment

    def get_success_url(self) -> str:
        return super().get_success_url() if self.result else reverse("comment:index")


class AnswerView(CommentActionView):
    code = "answer"
    page_title = "Respond and publish"
    intro = "The comment as you edit it here, your response and any action will be public. The sender is not named."
    form_class = AnswerForm
    action = staticmethod(actions.answer)
    success_message = "The comment and response have been published."


class DeclineView(CommentActionView):
    code = "decline"
    page_title = "Respond without publishing"
    intro = (
        "There are only 2 grounds for not publishing a comment. Your name is recorded with the "
        "decision, and the number of unpublished comments is reported each year. If the comment is "
        "already public, it is removed immediately."
    )
    form_class = DeclineForm
    action = staticmethod(actions.decline)
    success_message = "Response saved. Only the sender can read it."


class RecordCallView(CommentActionView):
    code = "ring"
    page_title = "Record phone call"
    intro = "The sender left a phone number, so they will not get an email. Call them and read out the response first."
    action = staticmethod(actions.record_call)
    success_message = "Phone call recorded."


class AssignView(CommentActionView):
    code = "assign"
    page_title = "Assign comment"
    form_class = AssignForm
    action = staticmethod(actions.assign)
    success_message = "Comment assigned. We have emailed the new owner."


class ReferView(CommentActionView):
    is_urgent = True
    code = "refer"
    page_title = "Refer to safeguarding"
    intro = (
        "Use this if a child or young person may be at risk. Only moderators will be able "
        "to read the comment. If it is already public, it is removed immediately."
    )
    action = staticmethod(actions.refer)
    success_message = ""

    def run(self, **values: Any) -> Comment | None:
        comment = super().run(**values)
        confirm_referral(
            self.request, "The safeguarding team has been notified. Editors can no longer see the comment."
        )
        return comment


class AcknowledgeView(CommentActionView):
    code = "acknowledge"
    page_title = "Mark as read"
    action = staticmethod(actions.acknowledge)
    success_message = "Marked as read."


class ReleaseView(CommentActionView):
    code = "release"
    page_title = "Return to editors"
    intro = (
        "Use this when there is no risk, or the concern has been dealt with. Editors will be able to "
        "read the comment. If the sender withdrew it, it is deleted."
    )
    action = staticmethod(actions.release)
    success_message = "The comment has been returned for a response, or deleted if the sender withdrew it."


class RecordChangeView(CommentActionView):
    code = "change"
    page_title = "Record what changed"
    form_class = ChangeForm
    action = staticmethod(actions.record_change)
    success_message = "The update has been published."


ACTION_VIEWS = {
    view.code: view
    for view in (
        AnswerView,
        DeclineView,
        RecordCallView,
        AssignView,
        ReferView,
        AcknowledgeView,
        ReleaseView,
        RecordChangeView,
    )
}
