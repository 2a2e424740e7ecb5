"""The registers of decisions and of overrides to the separation of duties."""

from governance.admin.registers.base import Register
from governance.models import Decision, Override

DECISIONS = Register(
    "decisions",
    "Decisions",
    "All recorded decisions, newest first.",
    Decision,
    {
        "title": "Decision",
        "body_name": "Committee or board",
        "get_outcome_display": "Outcome",
        "get_basis_display": "Basis",
        "decided_on": "Decided",
        "recorded_at": "Recorded",
        "minute_number": "Minute",
        "taken_back": "Later status",
    },
    ("body", "outcome", "basis", "kind"),
    lambda: Decision.objects.latest_versions().exclude_text_corrections().with_later_status().select_related("body"),
)

OVERRIDES = Register(
    "overrides",
    "Separation of duties exceptions",
    "Each exception lets one person hold two roles in a decision. The public see job titles, not names. To request one, open the agenda item.",
    Override,
    {
        "agenda_item.title": "Item",
        "agenda_item.meeting": "Meeting",
        "person": "Person",
        "get_duty_display": "Permitted to",
        "reason": "Reason",
        "asked_by": "Requested by",
        "agreed_by": "Approved by",
        "at": "Date",
    },
    ("agenda_item__meeting__body", "duty"),
    lambda: Override.objects.select_related("agenda_item__meeting__body", "person", "asked_by", "agreed_by").order_by(
        "-at"
    ),
)
