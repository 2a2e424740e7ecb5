"""The register of redactions."""

from django.db.models import QuerySet
from django.http import HttpRequest
from django.urls import reverse

from governance.core.redaction.actions import validate_monitoring_officer
from governance.models import Person, Withholding
from governance.ui.registers import RegisterViewSet
from signpost.screens.action_view import Crumb


class RedactionRegisterViewSet(RegisterViewSet):
    model = Withholding
    name = "redactions_register"
    url_prefix = "governance/registers/withheld"
    menu_label = "Redactions"
    intro = "Content removed from public view, with the grounds."
    export_headings = {
        "subject": "Record",
        "part": "Field",
        "ground": "Ground",
        "withheld_at": "Date redacted",
        "withheld_by": "Redacted by",
        "lifted_at": "Date lifted",
    }
    list_filter = ["ground"]

    def get_queryset(self, request: HttpRequest) -> QuerySet[Withholding]:
        return Withholding.objects.select_related("withheld_by")

    def get_list_buttons(self, by: Person) -> list[Crumb]:
        if validate_monitoring_officer(by):
            return []
        return [("Redact a record", reverse("governance_admin:withhold"))]
