from datetime import timedelta

import pytest
from django.utils import timezone

from governance.documents.actions import implications
from governance.meetings.actions import agenda, schedule
from tests.governance.support import approval_rounds


@pytest.fixture(scope="module")
def required_implications_data(module_db):
    """Module data with a draft whose board requires equality implications."""
    cast = approval_rounds.boards()
    edition = approval_rounds.draft(cast)
    implications.add_implication_type(body=cast.board, name="Equality", by=cast.clerk)
    return {"cast": cast, "edition": edition}


@pytest.fixture
def upcoming_meeting(cast, edition):
    """A meeting in three weeks with the edition on its agenda."""
    submission = approval_rounds.submit(cast, edition)
    found = schedule.schedule_meeting(body=cast.board, starts_at=timezone.now() + timedelta(days=21), by=cast.clerk)
    agenda.list_item(meeting=found, submission=submission, by=cast.clerk)
    return found
