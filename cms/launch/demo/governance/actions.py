"""Write the demo's records that no screen can add."""

from datetime import datetime

from governance.core.ledger import chain
from governance.models import Body, Meeting, Person
from governance.states import MeetingState


def add_reported_meeting(*, body: Body, starts_at: datetime, source: str, by: Person) -> Meeting:
    """Add a past meeting that is known only from `source`."""
    meeting = Meeting(body=body, starts_at=starts_at, source=source, state=MeetingState.REPORTED)
    with chain.write_transaction():
        return chain.save_with_entry(meeting, action="meeting.reported", by=by)
