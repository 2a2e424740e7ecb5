import pytest
from django.test import Client
from django.urls import reverse

from cms.models import User
from governance.models import Body
from tests.cms.launch.onboarding.support import boards_data


@pytest.fixture
def admin(db):
    client = Client()
    client.force_login(User.objects.create_superuser("admin@example.org", "a long password"))
    return client


@pytest.fixture
def board(admin):
    """The Partnership Board, created through the set-up form."""
    assert admin.post(reverse("onboarding:boards"), boards_data()).status_code == 302
    return Body.objects.get(name="SEND Partnership Board")


@pytest.fixture
def clerk(board):
    client = Client()
    client.force_login(User.objects.get(email="clerk@example.org"))
    return client
