"""Register the task, screen and log actions that follow a restore."""

from django.urls import path
from wagtail import hooks

from cms.operations.backup import admin, restore_log, scheduled
from signpost import features

features.admin_urls.add(path("after-restore/", admin.ConfirmView.as_view(), name="after-restore"))
hooks.register("register_log_actions", scheduled.register_log_actions)
hooks.register("register_log_actions", restore_log.register_log_actions)
# Before routine tasks, because erased text may be public again.
features.add_tasks(admin.get_tasks, order=-1)
