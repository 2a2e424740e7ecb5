"""More meetings add no queries to the audit trail or its export."""

import pytest
from django.urls import reverse

from governance.core.ledger.visibility import ATTENDANCE_DRAFTED
from governance.models import LedgerEntry, Seat, Terms
from tests.factories import governance as making
from tests.governance.support import officers
from tests.governance.support.large_plans import count_queries

pytestmark = pytest.mark.django_db


def add_meeting(board, days_ago):
    item = making.item(board, days_ago=days_ago)
    making.attend(item, board.clerk, *board.members)
    making.settle(board, making.record(board, item))


def test_more_meetings_take_no_more_queries():
    board = making.board(seats=[Seat.COUNCILLOR], publishing=Terms.Publishing.CONFIRMED)
    clerk = officers.signed_in(board.clerk, role="Governance officer")
    urls = [reverse("governance_admin:ledger-entries", query={"as": "csv"}), reverse("governance_admin:ledger-export")]
    add_meeting(board, 1)
    count_queries(clerk, urls[0])  # Django loads some rows only once, such as content types
    few = [count_queries(clerk, url) for url in urls]

    add_meeting(board, 2)
    add_meeting(board, 3)

    assert LedgerEntry.objects.filter(action=ATTENDANCE_DRAFTED).count() == 3
    assert [count_queries(clerk, url) for url in urls] == few
