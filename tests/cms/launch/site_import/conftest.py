import pytest

from cms.launch.site_import.sources import downloader
from localoffer.lib import safe_http


@pytest.fixture
def local_downloads(monkeypatch):
    """Let the importer read the test's own server, without pausing."""
    monkeypatch.setattr(safe_http, "is_public", lambda address: address == "127.0.0.1")
    monkeypatch.setattr(downloader, "PAUSE", 0)
