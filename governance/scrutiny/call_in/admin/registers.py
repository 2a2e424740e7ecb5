"""The register for call-ins."""

from django.db.models import QuerySet
from django.http import HttpRequest
from django.utils import timezone

from governance.models import CallIn
from governance.scrutiny.call_in import selectors
from governance.ui.registers import RegisterViewSet


class CallInRegisterViewSet(RegisterViewSet):
    model = CallIn
    name = "call_ins_register"
    url_prefix = "governance/registers/call-ins"
    menu_label = "Call-ins"
    section = "After a decision"
    intro = "Executive decisions called in for scrutiny. To record a call-in, open the decision."
    export_headings = {
        "decision.title": "Decision",
        "decision.body_name": "Committee or board",
        "received_at": "Received",
        "state": "Status",
        "heard_at": "Heard at",
        "grounds": "Grounds",
        "answer": "Outcome",
    }
    list_filter = ["decision__body", "state"]

    def is_in_use(self) -> bool:
        return selectors.is_in_use(timezone.localdate())

    def get_queryset(self, request: HttpRequest) -> QuerySet[CallIn]:
        return CallIn.objects.select_related("decision__body", "heard_at__body").order_by("-received_at")
