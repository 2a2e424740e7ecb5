"""Register the pages of My list."""

from django.urls import path

from localoffer.shortlist import views
from localoffer.ui import site

site.public_urls.add(
    path("my-list/", views.my_list, name="my-list"),
    path("my-list/add/", views.add, name="my-list-add"),
    path("my-list/remove/", views.remove, name="my-list-remove"),
    path("my-list/forget/", views.forget, name="my-list-forget"),
    path("my-list/calendar.ics", views.calendar, name="my-list-calendar"),
    path("my-list/checksum/", views.checksum, name="my-list-checksum"),
    path("my-list/offline/", views.offline, name="my-list-offline"),
    path("my-list/worker.js", views.worker, name="my-list-worker"),
)
