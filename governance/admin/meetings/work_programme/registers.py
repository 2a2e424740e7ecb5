"""The register for the work programme."""

from django.db.models import F

from governance.admin.registers.base import Register
from governance.models import WorkItem

WORK_PROGRAMME = Register(
    "work-programme",
    "Work programme",
    "Items planned for future meetings.",
    WorkItem,
    {
        "title": "Item",
        "body_name": "Committee or board",
        "get_purpose_display": "Purpose",
        "wanted_by": "Target date",
        "meeting": "Meeting",
        "get_state_display": "Status",
        "note": "Note",
    },
    ("body", "state", "purpose"),
    lambda: WorkItem.objects.select_related("body", "meeting__body").order_by(
        "-state", F("wanted_by").asc(nulls_last=True), "pk"
    ),
    "work",
)
