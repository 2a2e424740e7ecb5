"""Sample decisions, their forms and the reasons given for them."""

from django.utils import timezone

from governance.decisions.admin.decision_forms import ItemForms
from governance.models import Basis, Membership
from governance.states import Outcome
from tests.factories.governance import decide_between_meetings

NO_PAPERS_SHORTFALL = "The agenda and papers were not published on this website before the meeting."
URGENCY_REASON = "The funding offer ends on Friday."
VOID_REASON = "The chair decided on the accessibility plan."


def decision_form(item, data=None):
    return ItemForms(item, outcomes=Outcome, members=Membership.objects.none(), data=data).decision


def record_chairs_action(deciding_board, **changed):
    defaults = {
        "body": deciding_board.body,
        "basis": Basis.CHAIRS_ACTION,
        "outcome": Outcome.APPROVED,
        "wording": "Approved.",
        "title": "Lease of the centre",
        "reasons": "It ends on Friday.",
        "decided_on": timezone.localdate(),
        "decided_by": deciding_board.chair,
        "clause": "Constitution, part 3",
        "by": deciding_board.clerk,
    }
    return decide_between_meetings(**defaults | changed)
