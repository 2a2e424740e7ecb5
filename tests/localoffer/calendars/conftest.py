"""A calendar server on this machine."""

import pytest

from localoffer.lib import safe_http
from tests.localoffer.support.local_server import serving


@pytest.fixture
def server(monkeypatch):
    monkeypatch.setattr(safe_http, "is_public", lambda address: address == "127.0.0.1")
    with serving() as running:
        yield running
