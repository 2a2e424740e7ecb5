"""Admin views for comments: the queue, the detail page and the action forms."""

from collections.abc import Callable
from typing import Any

from django import forms
from django.contrib.auth.base_user import AbstractBaseUser
from django.core.exceptions import PermissionDenied
from django.db.models import QuerySet
from django.http import Http404, HttpRequest, HttpResponse
from django.http.response import HttpResponseBase
from django.shortcuts import redirect
from django.urls import URLPattern, path, reverse
from django.utils.functional import cached_property
from django.views.generic import DetailView, FormView
from django.views.generic.detail import SingleObjectMixin
from wagtail.admin import messages
from wagtail.admin.filters import WagtailFilterSet
from wagtail.admin.ui.tables import Column, TitleColumn
from wagtail.admin.views import generic

from localoffer.admin_base.tables import DayColumn
from localoffer.admin_base.views import BaseAdminView, ToDoFilter, WorkListViewSet
from localoffer.exceptions import ActionError
from localoffer.feedback.actions import respond
from localoffer.feedback.admin.safeguarding import confirm_referral
from localoffer.feedback.forms import AnswerForm, AssignForm, ChangeForm, ConfirmationForm, DeclineForm
from localoffer.feedback.safeguarding import get_mailbox_warning
from localoffer.models import Comment, CommentState
from localoffer.models.feedback import CommentQuerySet
from search.lib import dates
from signpost.admin_actions import AdminAction

READ_DISCLOSURE_PERMISSION = "localoffer.read_disclosure"


ACTIONS = {
    "answer": AdminAction(
        "Respond and publish",
        "The comment and response have been published.",
        respond.answer,
        form=AnswerForm,
        help_text=(
            "The comment as you edit it here, your response and any action will be public. The sender is not named."
        ),
    ),
    "decline": AdminAction(
        "Respond without publishing",
        "Response saved. Only the sender can read it.",
        respond.decline,
        form=DeclineForm,
        help_text=(
            "There are only 2 grounds for not publishing a comment. Your name is recorded with the "
            "decision, and the number of unpublished comments is reported each year. If the comment is "
            "already public, it is removed immediately."
        ),
    ),
    "ring": AdminAction(
        "Record phone call",
        "Phone call recorded.",
        respond.record_call,
        form=ConfirmationForm,
        help_text=(
            "The sender left a phone number, so they will not get an email. Call them and read out the response first."
        ),
    ),
    "assign": AdminAction(
        "Assign comment", "Comment assigned. We have emailed the new owner.", respond.assign, form=AssignForm
    ),
    "refer": AdminAction(
        "Refer to safeguarding",
        "The safeguarding team has been notified. Editors can no longer see the comment.",
        respond.refer,
        form=ConfirmationForm,
        help_text=(
            "Use this if a child or young person may be at risk. Only moderators will be able "
            "to read the comment. If it is already public, it is removed immediately."
        ),
    ),
    "acknowledge": AdminAction("Mark as read", "Marked as read.", respond.acknowledge, form=ConfirmationForm),
    "release": AdminAction(
        "Return to editors",
        "The comment has been returned for a response, or deleted if the sender withdrew it.",
        respond.release,
        form=ConfirmationForm,
        help_text=(
            "Use this when there is no risk, or the concern has been dealt with. Editors will be able to "
            "read the comment. If the sender withdrew it, it is deleted."
        ),
    ),
    "change": AdminAction(
        "Record what changed", "The update has been published.", respond.record_change, form=ChangeForm
    ),
}


def get_readable_comments(user: Any) -> CommentQuerySet:
    """Return the comments that `user` can read. Referred comments are for the safeguarding team only."""
    comments = Comment.objects.select_related("owner", "service", "guide")
    return comments if user.has_perm(READ_DISCLOSURE_PERMISSION) else comments.in_ordinary_queues()


class DueFilter(ToDoFilter):
    """Filter comments by outstanding task."""

    finders: dict[str, Callable[[CommentQuerySet], CommentQuerySet]] = {
        "waiting": lambda comments: comments.waiting(),
        "overdue": lambda comments: comments.overdue(dates.today()),
        "promised": lambda comments: comments.promised(dates.today()),
        "ring": lambda comments: comments.needing_call(),
        "disclosures": lambda comments: comments.disclosures(),
        "unread": lambda comments: comments.unread_disclosures(),
        "flagged": lambda comments: comments.unread_flagged(),
    }

    def __init__(self) -> None:
        labels = {
            "waiting": "Awaiting response",
            "overdue": "Response overdue",
            "promised": "Action overdue",
            "ring": "Phone call needed",
            "disclosures": "Referred to safeguarding",
            "unread": "Referred to safeguarding, unread",
            "flagged": "To read today",
        }
        super().__init__(labels.items())

    def filter(self, qs: CommentQuerySet, value: str) -> CommentQuerySet:
        return self.finders[value](qs) if value else qs


class CommentFilterSet(WagtailFilterSet):
    to_do = DueFilter()

    class Meta:
        model = Comment
        fields = ["state", "theme", "owner"]


class CommentIndexView(generic.IndexView):
    """The comment queue, most urgent first."""

    page_title = "Comments"

    def get_base_queryset(self) -> QuerySet:
        return get_readable_comments(self.request.user).in_queue_order()


class CommentMixin(BaseAdminView, SingleObjectMixin):
    """Base for views of one comment that the user can read."""

    model = Comment
    header_icon = "comment"
    index_url_name = ""
    detail_url_name = ""
    act_url_name = ""

    def get_queryset(self) -> QuerySet:
        return get_readable_comments(self.request.user)

    def get_page_title(self) -> str:
        return f"Comment {self.object.pk}"

    def get_page_subtitle(self) -> str:
        return self.object.about_name

    def get_parent_breadcrumbs(self) -> list[tuple[str, str]]:
        return [(reverse(self.index_url_name), "Comments")]

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        is_referral = self.object.state == CommentState.REFERRED or self.kwargs.get("act") == "refer"
        return super().get_context_data(mailbox_warning=get_mailbox_warning() if is_referral else "", **kwargs)

    def acts(self) -> list[tuple[str, str]]:
        """Return (label, URL) for each available action."""
        if not self.permission_policy.user_has_permission(self.request.user, "change"):
            return []
        return [
            (ACTIONS[act].label, reverse(self.act_url_name, args=(self.object.pk, act)))
            for act in respond.get_available_actions(self.object)
            if not respond.validate_action(comment=self.object, act=act, by=self.request.user)
        ]


class CommentView(CommentMixin, DetailView):
    """Show a comment, its status and the available actions."""

    template_name = "localoffer/admin/feedback/comment.html"
    permission_required = "view"

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        late = self.object.state == CommentState.WAITING and self.object.due_on < dates.today()
        return super().get_context_data(acts=self.acts(), is_late=late, **kwargs)


class CommentActionView(CommentMixin, FormView):
    """Run one action on a comment."""

    template_name = "localoffer/admin/feedback/comment_act.html"
    permission_required = "change"

    def setup(self, request: HttpRequest, *args: Any, **kwargs: Any) -> None:
        super().setup(request, *args, **kwargs)
        if kwargs["act"] not in ACTIONS:
            raise Http404
        self.act = ACTIONS[kwargs["act"]]
        self.object = self.get_object()

    def dispatch(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponseBase:
        if errors := respond.validate_action(comment=self.object, act=kwargs["act"], by=request.user):
            messages.error(request, " ".join(errors))
            return redirect(self.get_success_url())
        return super().dispatch(request, *args, **kwargs)

    def get_form_class(self) -> type[forms.BaseForm]:
        return self.act.form

    def get_form_kwargs(self) -> dict[str, Any]:
        kwargs = super().get_form_kwargs()
        return kwargs | {"instance": self.object} if issubclass(self.act.form, forms.ModelForm) else kwargs

    def get_success_url(self) -> str:
        return reverse(self.detail_url_name, args=(self.object.pk,))

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        return super().get_context_data(act=self.act, back_url=self.get_success_url(), **kwargs)

    def form_valid(self, form: forms.BaseForm) -> HttpResponse:
        if not isinstance(self.request.user, AbstractBaseUser):
            raise PermissionDenied
        try:
            self.act.run(comment=self.object, by=self.request.user, **form.cleaned_data)
        except ActionError as error:
            form.add_error(None, forms.ValidationError(str(error), code=error.code))
            return self.form_invalid(form)
        if self.act is ACTIONS["refer"]:
            confirm_referral(self.request, self.act.success_message)
        else:
            messages.success(self.request, self.act.success_message)
        comment = get_readable_comments(self.request.user).filter(pk=self.object.pk).first()
        if comment and comment.needs_call:
            messages.warning(
                self.request, f"The sender left a phone number: {comment.contact}. Call them with the response."
            )
        return redirect(self.get_success_url() if comment else reverse(self.index_url_name))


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
            path("<int:pk>/", self.screen(CommentView), name="detail"),
            path("<int:pk>/<slug:act>/", self.screen(CommentActionView), name="act"),
        ]
