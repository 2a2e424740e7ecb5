"""Release 1's `governance.announcing` functions, which are adapters for the `record_changed` signal."""

from importlib import import_module
from unittest.mock import Mock, call

import pytest

from governance.models import Decision, Edition
from governance.signals import record_changed

pytestmark = pytest.mark.filterwarnings("ignore::DeprecationWarning")


@pytest.fixture
def announcing(monkeypatch):
    monkeypatch.setattr(record_changed, "receivers", [])
    return import_module("governance.announcing")


def test_a_listener_registered_twice_is_called_once_for_each_change(announcing):
    listener = Mock()
    announcing.register(listener)
    announcing.register(listener)

    record_changed.send(sender=Edition, pk=3)
    announcing.announce("decision", 4)
    announcing.announce("custom", 5)

    assert listener.call_args_list == [call("edition", 3), call("decision", 4), call("custom", 5)]


def test_announce_sends_the_signal_with_the_model_as_sender(announcing):
    received = []
    record_changed.connect(lambda pk, **kwargs: received.append(pk), sender=Decision, weak=False)

    announcing.announce(kind="decision", pk=4)
    announcing.announce(kind="edition", pk=5)

    assert received == [4]
