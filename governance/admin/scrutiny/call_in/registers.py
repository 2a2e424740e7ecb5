"""The register for call-ins."""

from governance.admin.registers.base import Register
from governance.models import CallIn

CALL_INS = Register(
    "call-ins",
    "Call-ins",
    "Executive decisions called in for scrutiny. To record a call-in, open the decision.",
    CallIn,
    {
        "decision.title": "Decision",
        "decision.body_name": "Committee or board",
        "received_at": "Received",
        "get_state_display": "Status",
        "heard_at": "Heard at",
        "grounds": "Grounds",
        "answer": "Outcome",
    },
    ("decision__body", "state"),
    lambda: CallIn.objects.select_related("decision__body", "heard_at__body").order_by("-received_at"),
)
