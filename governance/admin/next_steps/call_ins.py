"""The titles of the clerk's call-in steps, which are the same whether or not the decision is about an edition."""

from governance.models import CallIn
from governance.states import CallInState

START_PERIOD = "Start a decision’s call-in period"
RECONSIDER = "Have a called-in decision reconsidered"


def get_title(call_in: CallIn) -> str:
    if call_in.state == CallInState.RECEIVED:
        return "Decide whether this call-in is valid"
    return "Record the outcome of this call-in"
