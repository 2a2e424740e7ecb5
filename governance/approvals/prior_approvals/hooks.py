"""Register the screens for documents that were already in force."""

from django.urls import path

from governance.approvals.prior_approvals import admin
from governance.ui import site
from governance.ui.home_tasks import OfficerTasks
from signpost import features

site.add_buttons(admin.ACTIONS)
features.add_tasks(OfficerTasks(admin.get_tasks))

site.admin_urls.add(
    path("in-force/new/", admin.AddView.as_view(), name="prior-approval-new"),
    path("in-force/<int:pk>/", admin.detail, name="prior-approval"),
)
