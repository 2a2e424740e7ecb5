"""The register for the conditions of a decision."""

from django.db.models import F

from governance.admin.registers.base import Register
from governance.models import Condition

CONDITIONS = Register(
    "conditions",
    "Conditions",
    "Conditions attached to approvals.",
    Condition,
    {
        "text": "Condition",
        "decision.title": "Decision",
        "decision.body_name": "Committee or board",
        "owner_title": "Owner’s job title",
        "owner": "Owner",
        "due_on": "Due",
        "standing": "Status",
        "suspensive": "Must be met first",
    },
    ("decision__body", "state", "suspensive"),
    lambda: Condition.objects.select_related("decision__body", "owner").order_by(
        "state", F("due_on").asc(nulls_last=True), "pk"
    ),
)
