"""Register the screens and public pages for comments, and the safeguarding alerts."""

from django.urls import path
from django.views.generic import RedirectView
from wagtail import hooks
from wagtail.log_actions import LogActionRegistry

from localoffer.feedback import views
from localoffer.feedback.admin import home_tasks
from localoffer.feedback.admin.comments import ACTION_VIEWS, CommentViewSet
from localoffer.feedback.admin.safeguarding import AlertListView
from localoffer.feedback.safeguarding import READ_DISCLOSURE
from localoffer.ui import site
from localoffer.ui.home_tasks import SharedTasks
from signpost import features
from signpost.admin_menu import has_permission

_can_read_alerts = has_permission(f"localoffer.{READ_DISCLOSURE}")

features.admin_urls.add(path("safeguarding-alerts/", AlertListView.as_view(), name="safeguarding-alerts"))
site.local_offer_menu.add(
    "Safeguarding alerts", "safeguarding-alerts", icon="warning", order=10, shown_if=_can_read_alerts
)
site.local_offer_menu.add_viewset(CommentViewSet("comment"), order=50)
features.add_tasks(SharedTasks(home_tasks.find_safeguarding_tasks, shown_if=_can_read_alerts), order=10)
features.add_tasks(
    SharedTasks(home_tasks.find_comment_tasks, shown_if=has_permission("localoffer.change_comment")), order=30
)
features.add_tasks(SharedTasks(home_tasks.find_mailbox_tasks), order=60)


site.public_urls.add(
    path(
        "comments/",
        RedirectView.as_view(pattern_name="you-said-we-did", query_string=True, permanent=True),
        name="comments",
    ),
    path("comments/new/", views.new_comment, name="new-comment"),
    path("comments/send/", views.send_comment, name="send-comment"),
    path("comments/<int:pk>/", views.published_comment, name="comment"),
    path("comments/<signed:token>/", views.own_comment, name="own-comment"),
    path("comments/<signed:token>/withdraw/", views.withdraw_comment, name="withdraw-comment"),
)


@hooks.register("register_log_actions")
def register_log_actions(actions: LogActionRegistry) -> None:
    for code, view in ACTION_VIEWS.items():
        actions.register_action(f"localoffer.comment.{code}", view.page_title, view.page_title)
    actions.register_action("localoffer.safeguarding_alert.acknowledge", "Mark alert as read", "Marked as read")
    actions.register_action("localoffer.safeguarding_alert.refer", "Refer alert", "Referred to safeguarding")
    actions.register_action("localoffer.safeguarding_alert.undo_referral", "Undo referral", "Referral undone")
