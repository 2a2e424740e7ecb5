"""Helpers for tests of an edition’s page."""

import pytest
from django.urls import reverse

from governance.models import Edition
from tests.governance.support import approval_rounds


@pytest.fixture(scope="module")
def module_data(module_db):
    cast = approval_rounds.boards()
    return {"cast": cast, "edition": approval_rounds.draft(cast)}


def page(edition: Edition) -> str:
    return reverse("governance_admin:edition", args=[edition.pk])
