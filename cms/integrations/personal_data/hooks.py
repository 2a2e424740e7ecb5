"""Extend subject access and erasure to the data outside governance."""

from django.urls import path
from wagtail import hooks

from cms.integrations.personal_data import actions, admin, matches, past, writing
from governance.privacy.actions.erase import AFTER_NAME_ERASURE_HOOK
from governance.privacy.subject_access import SEARCH_HOOK
from signpost import features

hooks.register(SEARCH_HOOK, matches.find_matches)
hooks.register(AFTER_NAME_ERASURE_HOOK, writing.clear_indexes)
hooks.register("register_log_actions", actions.register_log_actions)
features.add_tasks(past.get_tasks)

features.admin_urls.add(
    path("erase/name/", admin.EraseNameView.as_view(), name="erase-name"),
    path("erase/past/", admin.PastErasuresView.as_view(), name="past-erasures"),
    path("erase/comment/<int:pk>/", admin.EraseCommentView.as_view(), name="erase-comment"),
)
