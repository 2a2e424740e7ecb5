"""Admin URLs under /admin/indicators/."""

from django.urls import path

from governance.admin.indicators import import_views, views

app_name = "indicators_admin"
urlpatterns = [
    path("", views.index, name="index"),
    path("add/", views.edit, name="add"),
    path("<int:pk>/", views.detail, name="detail"),
    path("<int:pk>/edit/", views.edit, name="edit"),
    path("<int:pk>/readings/add/", views.add_reading, name="add-reading"),
    path("<int:pk>/import/", import_views.ReadingsImportView.as_view(), name="upload"),
    path("<int:pk>/import/<uuid:token>/", import_views.redirect_to_upload),
    path("readings/<int:pk>/edit/", views.edit_reading, name="edit-reading"),
    path("readings/<int:pk>/delete/", views.delete_reading, name="delete-reading"),
]
