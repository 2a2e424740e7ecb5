"""Assertions on error codes, so that tests do not depend on the wording of messages."""

from contextlib import contextmanager

import pytest


@contextmanager
def raises_code(error_type, code):
    """Like `pytest.raises`, and also check that the error has `code`, alone or among its `codes`."""
    with pytest.raises(error_type) as raised:
        yield raised
    found = getattr(raised.value, "codes", None) or [raised.value.code]
    assert code in found, f"Expected the code {code!r}, got {found}: {raised.value}"
