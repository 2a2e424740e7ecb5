import pytest

from governance.models import LegalKind
from tests.factories import governance as making


@pytest.fixture(scope="module")
def scrutiny_meeting_data(module_db):
    """Module data with a cabinet, and an item that a scrutiny board took ten days ago."""
    committee = making.board("Scrutiny Board", kind=LegalKind.SCRUTINY)
    return {"committee": committee, "item": making.item(committee, days_ago=10), "cabinet": making.cabinet()}
