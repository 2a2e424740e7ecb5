"""The register for the action log."""

from django.db.models import F

from governance.admin.registers.base import Register
from governance.models import MeetingAction

ACTION_LOG = Register(
    "actions",
    "Action log",
    "Actions and recommendations arising from meetings.",
    MeetingAction,
    {
        "text": "Action",
        "body.name": "Committee or board",
        "owner_title": "Owner’s job title",
        "owner": "Owner",
        "due_on": "Due",
        "get_state_display": "Status",
        "progress": "Progress",
        "chased_on": "Last reminder",
        "asked_of": "Recommended to",
        "received_on": "Received on",
        "answered_on": "Response date",
        "answer": "Response",
        "get_outcome_display": "Outcome",
    },
    ("body", "state", "owner"),
    lambda: MeetingAction.objects.select_related("body", "owner", "asked_of").order_by(
        "-state", F("due_on").asc(nulls_last=True), "pk"
    ),
    "assign",
)
