"""Signals that governance sends to other apps."""

from django.dispatch import Signal

# Sent when a decision or an edition changes. `sender` is the model class and `pk` is the row's primary key.
# Receivers run inside the transaction that makes the change, so their writes commit or roll back with it.
record_changed = Signal()

# Sent, in the same transaction, when a new plan year copies a priority. The arguments are `source`, `copy` and `by`.
priority_copied = Signal()

# Sent, in the same transaction, when a draft starts from the current edition. The arguments are `edition` and `by`.
edition_copied = Signal()

# Sent, in the same transaction, when a user account gains a post or a seat, and with it the body's exempt items. The
# arguments are `held`, which is the appointment or membership, and `by`.
access_granted = Signal()

# Sent, in the same transaction, when a draft that has a `page` is discarded.
draft_discarded = Signal()

# Sent, in the same transaction, when an erasure or a disposal deletes stored files. `hashes` has their SHA-256 hashes.
files_erased = Signal()
