"""URLs below /admin/tracker/."""

from django.urls import path

from governance.admin.tracker import views

app_name = "tracker_admin"
urlpatterns = [path("", views.index, name="index")]
