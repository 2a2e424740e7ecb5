from django.urls import path

from governance.admin.reports import views

app_name = "governance_reports"

urlpatterns = [
    path("", views.index, name="index"),
    path("new/<slug:kind>/", views.create, name="create"),
    path("<int:pk>/", views.detail, name="detail"),
    path("<int:pk>/download/<slug:extension>/", views.download, name="download"),
    path("<int:pk>/edit/", views.edit, name="edit"),
    path("<int:pk>/remove/", views.remove, name="remove"),
    path("inspection-pack/", views.detail, name="detail"),
    path("inspection-pack/download/<slug:extension>/", views.download, name="download"),
    path("inspection-pack.zip", views.download_pack, name="pack"),
]
