"""The register of redactions."""

from governance.admin.registers.base import Register
from governance.models import Withholding

REDACTIONS = Register(
    "withheld",
    "Redactions",
    "Content removed from public view, with the grounds.",
    Withholding,
    {
        "subject": "Record",
        "part": "Field",
        "get_ground_display": "Ground",
        "withheld_at": "Date redacted",
        "withheld_by": "Redacted by",
        "lifted_at": "Date lifted",
    },
    ("ground",),
    lambda: Withholding.objects.select_related("withheld_by"),
)
