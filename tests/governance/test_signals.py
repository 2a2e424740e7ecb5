"""`record_changed` is sent inside the transaction, and not for rejected actions."""

import pytest
from django.db import connection

from governance.exceptions import ActionError
from governance.models import Decision, Edition
from governance.signals import record_changed
from tests.factories.governance import decide, record


@pytest.fixture
def received():
    heard = []

    def receiver(sender, pk, **kwargs):
        heard.append((sender, pk, connection.in_atomic_block))

    record_changed.connect(receiver)
    yield heard
    record_changed.disconnect(receiver)


def test_decision_sends_signals_in_transaction(send_board, edition, submission, received):
    decision = decide(send_board, edition)

    assert {(sender, pk) for sender, pk, _ in received} == {(Decision, decision.pk), (Edition, edition.pk)}
    assert all(inside for *_, inside in received)


def test_rejected_action_sends_no_signal(send_board, item, received):
    record(send_board, item)
    received.clear()

    with pytest.raises(ActionError):
        record(send_board, item)

    assert received == []
