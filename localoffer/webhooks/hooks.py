"""Register the screens for webhooks, and the feed of changes."""

from django.urls import path

from localoffer.ui import site
from localoffer.ui.home_tasks import SharedTasks
from localoffer.webhooks import admin, views
from signpost import features
from signpost.admin_menu import has_permission

site.directory_settings_menu.add_viewset(admin.WebhookViewSet("webhooks"), order=80)
features.add_viewsets(admin.WebhookMessageViewSet("webhook_messages"))
features.add_tasks(SharedTasks(admin.find_tasks, shown_if=has_permission("localoffer.change_webhook")), order=160)


site.public_urls.add(path("changes.atom", views.changes_atom, name="changes-atom"))
