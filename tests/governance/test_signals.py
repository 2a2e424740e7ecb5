"""Listeners hear of a change inside its transaction, and do not hear what did not happen."""

import pytest
from django.db import connection

from governance.exceptions import ActionError
from governance.models import Decision, Edition
from governance.signals import record_changed
from tests.factories.governance import decide, record


@pytest.fixture
def heard():
    heard = []

    def receiver(sender, pk, **kwargs):
        heard.append((sender, pk, connection.in_atomic_block))

    record_changed.connect(receiver)
    yield heard
    record_changed.disconnect(receiver)


def test_a_decision_and_what_follows_are_announced(send_board, edition, submission, heard):
    decision = decide(send_board, edition)

    assert {(sender, pk) for sender, pk, _ in heard} == {(Decision, decision.pk), (Edition, edition.pk)}
    assert all(inside for *_, inside in heard)


def test_what_is_refused_is_not_announced(send_board, item, heard):
    record(send_board, item)
    heard.clear()

    with pytest.raises(ActionError):
        record(send_board, item)

    assert heard == []
