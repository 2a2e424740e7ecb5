"""Register the screens that add members and officers."""

from django.urls import include, path

from cms import site
from cms.appointments import views
from signpost import features

site.settings_menu.add("Statutory officers", "appointments:officers", icon="user")

_APPOINTMENT_URLS = [
    path("officers/", views.OfficersView.as_view(), name="officers"),
    path("officers/end/", views.EndAppointmentView.as_view(), name="end-appointment"),
    path("people/add/", views.AddPersonView.as_view(), name="add-person"),
    path("people/paste/", views.PastePeopleView.as_view(), name="paste-people"),
]
features.admin_urls.add(path("set-up/", include((_APPOINTMENT_URLS, "appointments"))))
