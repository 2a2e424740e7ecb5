"""The registers of erasure requests and legal holds."""

from governance.admin.registers.base import Register
from governance.models import ErasureRequest, LegalHold

ERASURE_REQUESTS = Register(
    "erasures",
    "Erasure requests",
    "Requests to erase data permanently, with receipts.",
    ErasureRequest,
    {
        "subject": "Record",
        "part": "Field",
        "get_basis_display": "Basis",
        "get_state_display": "Status",
        "asked_by": "Requested by",
        "asked_at": "Date requested",
        "answered_by": "Decided by",
        "answered_at": "Date decided",
    },
    ("basis", "state"),
    lambda: ErasureRequest.objects.select_related("asked_by", "answered_by"),
)

LEGAL_HOLDS = Register(
    "holds",
    "Legal holds",
    "Records that must not be disposed of or erased.",
    LegalHold,
    {
        "subject": "Record",
        "reason": "Reason",
        "until": "Review date",
        "placed_by": "Placed by",
        "placed_at": "Date placed",
        "lifted_at": "Date lifted",
    },
    (),
    lambda: LegalHold.objects.select_related("placed_by"),
)
