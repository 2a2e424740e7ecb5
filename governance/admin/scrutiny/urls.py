"""URLs under /admin/scrutiny/."""

from django.urls import path

from governance.admin.scrutiny import views

app_name = "scrutiny_admin"
urlpatterns = [
    path("", views.index, name="index"),
    path("items/<int:pk>/question/", views.question_form, name="question"),
    path("<int:pk>/response/", views.response_form, name="response"),
    path("<int:pk>/plan-action/", views.plan_action_form, name="plan_action"),
]
