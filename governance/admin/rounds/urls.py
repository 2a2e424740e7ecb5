"""URLs under /admin/rounds/."""

from django.urls import path

from governance.admin.plan import owner_views
from governance.admin.rounds import notes, outturn, review, views

app_name = "rounds_admin"
urlpatterns = [
    path("", views.index, name="index"),
    path("plans/<int:pk>/open/", views.open_round, name="open"),
    path("plans/<int:pk>/outturn/", outturn.publish, name="outturn"),
    path("<int:pk>/", views.detail, name="round"),
    path("<int:pk>/edit/", views.edit, name="edit"),
    path("<int:pk>/email/", views.email_owners, name="email"),
    path("<int:pk>/email/<int:owner_pk>/", views.email_owners, name="email"),
    path("links/<int:pk>/replace/", views.replace_link, name="replace-link"),
    path("<int:pk>/close/", views.close, name="close"),
    path("<int:pk>/reopen/", views.reopen, name="reopen"),
    path("<int:pk>/answer/<slug:item_key>/", owner_views.answer, name="answer"),
    path("plans/<int:pk>/review/", review.queue, name="review"),
    path("plans/<int:pk>/review/setting/", review.setting, name="setting"),
    path("updates/<int:pk>/edit/", review.edit, name="edit-update"),
    path("updates/<int:pk>/return/", review.return_update, name="return-update"),
    path("updates/<int:pk>/discard/", review.discard, name="discard-update"),
    path("notes/", notes.private_notes, name="notes"),
]
