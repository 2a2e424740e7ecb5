"""URLs under /admin/evidence/."""

from django.urls import path

from governance.admin.evidence import views

app_name = "evidence_admin"
urlpatterns = [
    path("", views.index, name="index"),
    path("editions/<int:pk>/", views.edition_detail, name="edition"),
    path("editions/<int:edition_pk>/findings/new/", views.finding_form, name="finding_add"),
    path("editions/<int:edition_pk>/findings/<int:pk>/", views.finding_form, name="finding_edit"),
    path("editions/<int:edition_pk>/judgements/<int:criterion_pk>/", views.judgement_form, name="judgement"),
    path("criteria/", views.criteria, name="criteria"),
    path("criteria/new/", views.criterion_form, name="criterion_add"),
    path("criteria/<int:pk>/", views.criterion_form, name="criterion_edit"),
    path("national-documents/new/", views.national_document_form, name="national_document_add"),
    path("national-documents/<int:pk>/", views.national_document_form, name="national_document_edit"),
    path("priorities/<int:pk>/", views.citations_form, name="citations"),
    *(
        path(f"remove/{kind}/<int:pk>/", views.remove, {"kind": kind}, name=f"remove_{kind}")
        for kind in views.REMOVABLE
    ),
]
