"""Assert that an action is rejected and writes nothing to the ledger."""

import re

import pytest

from governance.exceptions import ActionError
from governance.models import LedgerEntry
from tests.errors import raises_code


def assert_rejected(code, action, /, **arguments):
    """Assert that `action` raises ActionError and writes no ledger entry. Return the message.

    `code` is an error code or a part of the message.
    """
    entries = LedgerEntry.objects.count()
    is_code = re.fullmatch("[a-z_]+", code)
    with raises_code(ActionError, code) if is_code else pytest.raises(ActionError, match=re.escape(code)) as raised:
        action(**arguments)
    assert LedgerEntry.objects.count() == entries
    return str(raised.value)
