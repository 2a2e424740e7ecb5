"""That something is refused, with which words, and that nothing was written."""

import re

import pytest

from governance.exceptions import ActionError
from governance.models import LedgerEntry
from tests.errors import raises_code


def refused(because, act, **arguments):
    """That `act` is refused with that error code or sentence, and that nothing was written. Return the message."""
    entries = LedgerEntry.objects.count()
    is_code = re.fullmatch("[a-z_]+", because)
    with (
        raises_code(ActionError, because) if is_code else pytest.raises(ActionError, match=re.escape(because)) as raised
    ):
        act(**arguments)
    assert LedgerEntry.objects.count() == entries
    return str(raised.value)
