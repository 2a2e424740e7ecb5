"""URLs below /admin/set-up/."""

from django.urls import path

from cms.onboarding import action_views, views

app_name = "onboarding"
urlpatterns = [
    path("area/", views.area, name="area"),
    path("boards/", action_views.BoardsView.as_view(), name="boards"),
    path("launch/", views.launch, name="launch"),
    path("officers/", action_views.OfficersView.as_view(), name="officers"),
    path("officers/end/", action_views.EndAppointmentView.as_view(), name="end-appointment"),
    path("people/add/", action_views.AddPersonView.as_view(), name="add-person"),
    path("people/paste/", action_views.PastePeopleView.as_view(), name="paste-people"),
]
