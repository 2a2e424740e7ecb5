"""Register the set-up list and its screens."""

from django.urls import include, path
from wagtail import hooks

from cms import site
from cms.launch.onboarding import actions, panels, views
from cms.launch.onboarding.permissions import can_finish_list
from cms.launch.onboarding.views import BoardsView, CouncilView
from cms.weekly_email.selectors import CHANGE_TASKS_HOOK
from signpost import features

site.settings_menu.add(views.TITLE, "onboarding:launch", icon="tasks", order=1, shown_if=can_finish_list)

# After the panel of tasks has been added.
hooks.register("construct_homepage_panels", panels.add_panels, order=100)
hooks.register(CHANGE_TASKS_HOOK, panels.replace_emailed_tasks)
hooks.register("register_log_actions", actions.register_log_actions)

_SET_UP_URLS = [
    path("area/", views.area, name="area"),
    path("boards/", BoardsView.as_view(), name="boards"),
    path("council/", CouncilView.as_view(), name="council"),
    path("launch/", views.launch, name="launch"),
]
features.admin_urls.add(path("set-up/", include((_SET_UP_URLS, "onboarding"))))
