"""URLs under /admin/plan/."""

from django.urls import path

from governance.admin.plan import owner_views, views

app_name = "plan_admin"
urlpatterns = [
    path("", views.index, name="index"),
    path("new/", views.start_year, name="start-year"),
    path("<int:pk>/", views.year, name="year"),
    path("<int:pk>/edit/", views.edit_year, name="edit-year"),
    path("priorities/<int:pk>/", views.priority, name="priority"),
    path("actions/<int:pk>/", views.action, name="action"),
    path("actions/<int:pk>/owner/", views.assign_owner, name="owner"),
    path("actions/<int:pk>/listings/", views.link_listings, name="listings"),
    path("actions/<int:pk>/update/", owner_views.update, name="update"),
    path("updates/<int:pk>/remove/", owner_views.remove_update, name="remove-update"),
    path("my-actions/", owner_views.my_actions, name="my-actions"),
    path("add/<slug:item_type>/<int:pk>/", views.add_item, name="add"),
    path("edit/<slug:item_type>/<int:pk>/", views.edit_item, name="edit"),
    path("remove/<slug:item_type>/<int:pk>/", views.remove_item, name="remove"),
]
