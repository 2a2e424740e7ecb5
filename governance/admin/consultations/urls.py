from django.urls import path

from governance.admin.consultations import held_comments, views

app_name = "consultations_admin"
urlpatterns = [
    path("", views.index, name="index"),
    path("new/", views.create, name="create"),
    path("<int:pk>/", views.detail, name="detail"),
    path("<int:pk>/edit/", views.edit, name="edit"),
    path("<int:pk>/cancel/", views.cancel, name="cancel"),
    path("<int:pk>/results/", views.results, name="results"),
    path("<int:pk>/comments.csv", views.export, name="export"),
    path("comments/<int:pk>/", views.moderate, name="moderate"),
    path("comments/<int:pk>/refer/", views.refer, name="refer"),
    path("held/", held_comments.index, name="held"),
    path("held/<int:pk>/release/", held_comments.release, name="release"),
]
