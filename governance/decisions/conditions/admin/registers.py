"""The register for the conditions of a decision."""

from django.db.models import F, QuerySet
from django.http import HttpRequest

from governance.models import Condition
from governance.ui.registers import RegisterViewSet


class ConditionRegisterViewSet(RegisterViewSet):
    model = Condition
    name = "conditions_register"
    url_prefix = "governance/registers/conditions"
    menu_label = "Conditions"
    section = "After a decision"
    intro = "Conditions attached to approvals."
    export_headings = {
        "text": "Condition",
        "decision.title": "Decision",
        "decision.body_name": "Committee or board",
        "owner_title": "Owner’s job title",
        "owner": "Owner",
        "due_on": "Due",
        "standing": "Status",
        "suspensive": "Must be met first",
    }
    list_filter = ["decision__body", "state", "suspensive"]

    def get_queryset(self, request: HttpRequest) -> QuerySet[Condition]:
        return Condition.objects.select_related("decision__body", "decision__current", "owner").order_by(
            "state", F("due_on").asc(nulls_last=True), "pk"
        )
