"""Register the risk register's screens."""

from typing import Any

from django.urls import include, path

from governance.meetings.admin.my_papers import PAPERS
from governance.plan.risks import admin
from governance.ui import site
from governance.ui.base import can_view_governance
from signpost import features


def _may_have_a_board(user: Any) -> bool:
    return user.has_perm(PAPERS) or can_view_governance(user)


site.delivery_menu.add(admin.TITLE, "risks_admin:index", icon="warning", order=25, shown_if=_may_have_a_board)

_URLS = [
    path("", admin.index, name="index"),
    path("plans/<int:pk>/", admin.register, name="register"),
    path("plans/<int:pk>/add/", admin.AddView.as_view(), name="add"),
    path("<int:pk>/edit/", admin.EditView.as_view(), name="edit"),
    path("<int:pk>/close/", admin.CloseView.as_view(), name="close"),
    path("<int:pk>/reopen/", admin.ReopenView.as_view(), name="reopen"),
    path("<int:pk>/update/", admin.UpdateView.as_view(), name="update"),
]
features.admin_urls.add(path("risks/", include((_URLS, "risks_admin"))))
