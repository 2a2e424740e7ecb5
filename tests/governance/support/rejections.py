"""Assert that an action is rejected and writes nothing to the ledger."""

from governance.exceptions import ActionError
from governance.models import LedgerEntry
from tests.errors import raises_code


def assert_rejected(code, action, /, **arguments):
    """Assert that `action` raises ActionError with `code` and writes no ledger entry. Return the message."""
    entries = LedgerEntry.objects.count()
    with raises_code(ActionError, code) as raised:
        action(**arguments)
    assert LedgerEntry.objects.count() == entries
    return str(raised.value)
