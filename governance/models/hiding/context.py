"""Whose redactions apply to the running code. `reader` sets them."""

from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from typing import Any

# The redactor for the current public request.
public_reader: ContextVar[Any] = ContextVar("governance_reader", default=None)
# The redactor for the current admin user (see governance/core/redaction/permissions.py).
officer_reader: ContextVar[Any] = ContextVar("governance_officer", default=None)
# Which private indicators and forecasts the current request may read (see `figures`).
figure_reader: ContextVar[Any] = ContextVar("governance_figures", default=None)


def get_redactor() -> Any:
    """Return the redactor that applies, or None."""
    return public_reader.get() or officer_reader.get()


@contextmanager
def unredacted() -> Iterator[None]:
    """Read stored text and private figures, even during a request. Use it to act on them without showing them."""
    public = public_reader.set(None)
    officer = officer_reader.set(None)
    figures = figure_reader.set(None)
    try:
        yield
    finally:
        public_reader.reset(public)
        officer_reader.reset(officer)
        figure_reader.reset(figures)
