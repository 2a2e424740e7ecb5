"""The register for the forward plan."""

from django.db.models import QuerySet
from django.http import HttpRequest
from django.utils import timezone

from governance.meetings.forward_plan import selectors
from governance.models import Person, PlannedDecision
from governance.ui.registers import RegisterViewSet, get_body_buttons
from signpost.screens.action_view import Crumb


class ForwardPlanRegisterViewSet(RegisterViewSet):
    model = PlannedDecision
    name = "forward_plan_register"
    url_prefix = "governance/registers/forward-plan"
    menu_label = "Forward plan"
    section = "Planning ahead"
    intro = "Upcoming executive decisions and notices of key decisions."
    export_headings = {
        "title": "Decision",
        "body_name": "Committee or board",
        "is_key": "Key decision",
        "decide_from": "From",
        "decide_to": "To",
        "noticed_at": "Notice given",
        "urgency": "Urgency",
        "in_private": "In private",
        "state": "Status",
    }
    list_filter = ["body", "state", "is_key"]

    def is_in_use(self) -> bool:
        return selectors.is_in_use(timezone.localdate())

    def get_queryset(self, request: HttpRequest) -> QuerySet[PlannedDecision]:
        return PlannedDecision.objects.select_related("body", "decision__body", "decision__current")

    def get_list_buttons(self, by: Person) -> list[Crumb]:
        return get_body_buttons("plan", by)
