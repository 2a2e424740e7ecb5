"""Register the screen and the task for public papers that have private sources."""

from django.urls import path

from governance.meetings.paper_sources import admin
from governance.ui import site
from governance.ui.home_tasks import OfficerTasks
from signpost import features

features.add_tasks(OfficerTasks(admin.get_tasks))
site.admin_urls.add(path("papers/review/", admin.ReviewView.as_view(), name="papers-to-review"))
