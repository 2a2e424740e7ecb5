"""Register the What's on page, its calendar and its copy for email."""

from django.urls import path

from localoffer.ui import site
from localoffer.whats_on import admin, views
from signpost import features

site.public_urls.add(
    path("whats-on/", views.whats_on, name="whats-on"),
    path("whats-on/calendar.ics", views.whats_on_calendar, name="whats-on-calendar"),
)
features.admin_urls.add(path("whats-on/email/", admin.CopyForEmailView.as_view(), name="whats_on_email"))
