"""URLs below /admin/workshops/."""

from django.urls import path

from governance.admin.workshops import views

app_name = "workshops_admin"
urlpatterns = [
    path("", views.index, name="index"),
    path("default-route/", views.create_default_route, name="default-route"),
    path("editions/<int:pk>/plan/", views.plan, name="plan"),
    path("editions/<int:pk>/complete/", views.complete, name="complete"),
    path("editions/<int:pk>/cancel/", views.cancel, name="cancel"),
]
