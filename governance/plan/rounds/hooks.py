"""Register the screens for reporting rounds, and the pages that an owner's link opens."""

from django.urls import include, path

from governance.meetings.admin.my_papers import PAPERS
from governance.plan.admin import owner_views
from governance.plan.outturn import admin as outturn_views
from governance.plan.rounds import public
from governance.plan.rounds.admin import home_tasks, review, views
from governance.ui import site
from governance.ui.home_tasks import OfficerTasks
from signpost import features
from signpost.admin_menu import has_permission

site.delivery_menu.add("Reporting rounds", "rounds_admin:index", icon="mail", order=20)
site.delivery_menu.add("Private notes", "rounds_admin:notes", icon="lock", order=70, shown_if=has_permission(PAPERS))
features.add_tasks(OfficerTasks(home_tasks.get_tasks))

_ROUND_URLS = [
    path("", views.index, name="index"),
    path("plans/<int:pk>/open/", views.OpenView.as_view(), name="open"),
    path("plans/<int:pk>/outturn/", outturn_views.PublishView.as_view(), name="outturn"),
    path("<int:pk>/", views.detail, name="round"),
    path("<int:pk>/edit/", views.EditView.as_view(), name="edit"),
    path("<int:pk>/email/", views.email_owners, name="email"),
    path("<int:pk>/email/<int:owner_pk>/", views.email_owners, name="email"),
    path("links/<int:pk>/replace/", views.ReplaceLinkView.as_view(), name="replace-link"),
    path("<int:pk>/close/", views.CloseView.as_view(), name="close"),
    path("<int:pk>/reopen/", views.ReopenView.as_view(), name="reopen"),
    path("<int:pk>/answer/<slug:item_key>/", owner_views.AnswerRoundView.as_view(), name="answer"),
    path("plans/<int:pk>/review/", review.queue, name="review"),
    path("plans/<int:pk>/review/setting/", review.SettingView.as_view(), name="setting"),
    path("updates/<int:pk>/edit/", review.EditView.as_view(), name="edit-update"),
    path("updates/<int:pk>/return/", review.ReturnView.as_view(), name="return-update"),
    path("updates/<int:pk>/discard/", review.DiscardView.as_view(), name="discard-update"),
    path("notes/", owner_views.private_notes, name="notes"),
]
features.admin_urls.add(path("rounds/", include((_ROUND_URLS, "rounds_admin"))))

site.public_urls.add(
    path("plan/updates/send/<signed:token>/", public.task_list, name="report"),
    path("plan/updates/send/<signed:token>/<slug:item_key>/", public.update, name="report-update"),
)
