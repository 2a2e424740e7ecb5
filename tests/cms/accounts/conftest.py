import pytest

from tests.cms.accounts.support import make_user


@pytest.fixture
def admin(db):
    return make_user("admin", "Administrator")


@pytest.fixture
def root(db):
    return make_user("root", is_superuser=True)
