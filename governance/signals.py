"""Signals that governance sends to other apps."""

from django.dispatch import Signal

# Sent when a decision or an edition changes. `sender` is the model class and `pk` is the row's primary key.
# Receivers run inside the transaction that makes the change, so their writes commit or roll back with it.
record_changed = Signal()
