"""URLs below /admin/coproduction/."""

from django.urls import path

from governance.admin.coproduction import views

app_name = "coproduction_admin"
urlpatterns = [
    path("", views.index, name="index"),
    path("groups/", views.groups, name="groups"),
    path("groups/new/", views.edit_group, name="group-add"),
    path("groups/<int:pk>/", views.edit_group, name="group-edit"),
    path("editions/<int:pk>/", views.record, name="record"),
    path("editions/<int:pk>/engagements/new/", views.add_engagement, name="engagement-add"),
    path("editions/<int:pk>/themes/new/", views.add_theme, name="theme-add"),
    path("engagements/<int:pk>/", views.edit_engagement, name="engagement-edit"),
    path("engagements/<int:pk>/remove/", views.remove_engagement, name="engagement-remove"),
    path("themes/<int:pk>/", views.edit_theme, name="theme-edit"),
    path("themes/<int:pk>/respond/", views.respond_to_theme, name="theme-respond"),
    path("themes/<int:pk>/remove/", views.remove_theme, name="theme-remove"),
]
