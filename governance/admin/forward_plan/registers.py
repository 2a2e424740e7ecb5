"""The register for the forward plan."""

from governance.admin.registers.base import Register
from governance.models import PlannedDecision

FORWARD_PLAN = Register(
    "forward-plan",
    "Forward plan",
    "Upcoming executive decisions and notices of key decisions.",
    PlannedDecision,
    {
        "title": "Decision",
        "body_name": "Committee or board",
        "is_key": "Key decision",
        "decide_from": "From",
        "decide_to": "To",
        "noticed_at": "Notice given",
        "get_urgency_display": "Urgency",
        "in_private": "In private",
        "get_state_display": "Status",
    },
    ("body", "state", "is_key"),
    lambda: PlannedDecision.objects.select_related("body", "decision__body"),
    "plan",
)
