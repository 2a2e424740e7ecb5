"""Register the screens for calendars."""

from django.urls import path

from localoffer.calendars import admin, views
from localoffer.ui import site
from localoffer.ui.home_tasks import SharedTasks
from signpost import features
from signpost.admin_menu import has_permission

features.add_viewsets(admin.CalendarViewSet("calendars"))
features.add_tasks(SharedTasks(admin.find_tasks, shown_if=has_permission("localoffer.change_calendarfeed")), order=45)

site.public_urls.add(
    path("providers/listings/<slug:slug>/calendar/", views.calendar, name="provider-calendar"),
    path("providers/listings/<slug:slug>/calendar/<int:pk>/remove/", views.remove, name="provider-calendar-remove"),
)
