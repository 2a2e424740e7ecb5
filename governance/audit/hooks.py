"""Register the audit trail, and the page that checks a printed paper."""

from django.urls import path

from governance.audit import public
from governance.audit.admin import views
from governance.ui import site

site.information_governance_menu.add("Audit trail", "governance_admin:ledger", icon="history", order=10)

site.admin_urls.add(
    path("ledger/", views.ledger, name="ledger"),
    path("ledger/entries/", views.entries, name="ledger-entries"),
    path("ledger/verify/", views.verify, name="ledger-verify"),
    path("ledger/export/", views.export, name="ledger-export"),
)
site.public_urls.add(path("decisions/check/<int:size>/<sha256:root>/", public.check, name="checkpoint"))
