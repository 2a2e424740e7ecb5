"""Register the news feed, the short cuts for adding an item, and the changes to its editor."""

from django.urls import path
from django.views.decorators.http import require_safe
from wagtail import hooks

from cms import site
from cms.news import admin, views
from governance.templatetags.meetings import MEETING_LINKS_HOOK
from signpost import features

site.public_urls.add(path("news.atom", views.feed, name="news-feed"))

_add_view = require_safe(admin.AddView.as_view())
features.admin_urls.add(
    path("news/add/", _add_view, name="add-news"),
    path("news/add/meeting/<int:meeting_id>/", _add_view, name="add-meeting-news"),
)

hooks.register("construct_page_action_menu", admin.put_publish_first)
hooks.register("after_publish_page", admin.warn_of_hidden_links)
hooks.register(MEETING_LINKS_HOOK, admin.get_meeting_links)
