import pytest

from tests.cms.operations.backup.sites import empty_site


@pytest.fixture(autouse=True)
def key_not_in_environment(monkeypatch):
    monkeypatch.delenv("SECRET_KEY")


@pytest.fixture
def new_site(django_db_setup, django_db_blocker, tmp_path):
    """The DATA_DIR of a site that has no tables."""
    with django_db_blocker.unblock(), empty_site(tmp_path / "new") as folder:
        yield folder
