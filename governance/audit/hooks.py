"""Register the audit trail, and the page that checks a printed paper."""

from django.urls import path

from governance.audit import admin, public
from governance.ui import site

site.information_governance_menu.add("Audit trail", "governance_admin:ledger", icon="history", order=10)

site.admin_urls.add(
    path("ledger/", admin.ledger, name="ledger"),
    path("ledger/entries/", admin.entries, name="ledger-entries"),
    path("ledger/verify/", admin.verify, name="ledger-verify"),
    path("ledger/export/", admin.export, name="ledger-export"),
)
site.public_urls.add(path("decisions/check/<int:size>/<sha256:root>/", public.check, name="checkpoint"))
