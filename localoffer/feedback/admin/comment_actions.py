"""The screens for responding to a comment, assigning it and referring it."""

from typing import Any

from django.db.models import QuerySet
from django.urls import reverse
from wagtail.admin import messages

from localoffer.feedback.actions import respond
from localoffer.feedback.admin.safeguarding import confirm_referral
from localoffer.feedback.forms import AnswerForm, AssignForm, ChangeForm, DeclineForm
from localoffer.feedback.safeguarding import get_mailbox_warning
from localoffer.models import Comment, CommentState
from localoffer.models.feedback import CommentQuerySet
from signpost.screens.action_view import ActionView, Crumb

READ_DISCLOSURE_PERMISSION = "localoffer.read_disclosure"


def get_readable_comments(user: Any) -> CommentQuerySet:
    """Return the comments that `user` can read. Referred comments are for the safeguarding team only."""
    comments = Comment.objects.select_related("owner", "service", "guide")
    return comments if user.has_perm(READ_DISCLOSURE_PERMISSION) else comments.in_ordinary_queues()


class CommentActionView(ActionView):
    model = Comment
    template_name = "localoffer/admin/feedback/comment_act.html"
    # The action's name, in its URL and in `respond.get_available_actions()`.
    code = ""

    def get_queryset(self) -> QuerySet[Comment]:
        return get_readable_comments(self.by)

    def get_blocking_errors(self) -> list[str]:
        return respond.validate_action(comment=self.object, act=self.code, by=self.by)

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
    action = staticmethod(respond.answer)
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
    action = staticmethod(respond.decline)
    success_message = "Response saved. Only the sender can read it."


class RecordCallView(CommentActionView):
    code = "ring"
    page_title = "Record phone call"
    intro = "The sender left a phone number, so they will not get an email. Call them and read out the response first."
    action = staticmethod(respond.record_call)
    success_message = "Phone call recorded."


class AssignView(CommentActionView):
    code = "assign"
    page_title = "Assign comment"
    form_class = AssignForm
    action = staticmethod(respond.assign)
    success_message = "Comment assigned. We have emailed the new owner."


class ReferView(CommentActionView):
    is_urgent = True
    code = "refer"
    page_title = "Refer to safeguarding"
    intro = (
        "Use this if a child or young person may be at risk. Only moderators will be able "
        "to read the comment. If it is already public, it is removed immediately."
    )
    action = staticmethod(respond.refer)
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
    action = staticmethod(respond.acknowledge)
    success_message = "Marked as read."


class ReleaseView(CommentActionView):
    code = "release"
    page_title = "Return to editors"
    intro = (
        "Use this when there is no risk, or the concern has been dealt with. Editors will be able to "
        "read the comment. If the sender withdrew it, it is deleted."
    )
    action = staticmethod(respond.release)
    success_message = "The comment has been returned for a response, or deleted if the sender withdrew it."


class RecordChangeView(CommentActionView):
    code = "change"
    page_title = "Record what changed"
    form_class = ChangeForm
    action = staticmethod(respond.record_change)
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
