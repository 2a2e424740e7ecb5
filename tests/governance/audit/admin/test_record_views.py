"""A record's history, and the export of chosen ledger entries."""

import pytest
from bs4 import BeautifulSoup
from django.urls import reverse

from governance.core.ledger import registry as ledger_registry
from governance.meetings.actions import work_programme
from tests import accounts
from tests.governance.support.registers import module_data

__all__ = ["module_data"]  # imported fixtures

pytestmark = pytest.mark.django_db


def test_a_row_of_any_kind_is_shown_with_its_history(cast, decision):
    work_programme.plan_item(body=cast.board, title="Transport", by=cast.clerk)
    auditor = accounts.signed_in("Auditor")

    for model in ledger_registry.recorded_models():
        for row in model._base_manager.all()[:1]:
            shown = auditor.get(reverse("governance_admin:record", args=[model._meta.model_name, row.pk]))
            assert BeautifulSoup(shown.text, "lxml").select(".governance-history time"), model
    assert auditor.get(reverse("governance_admin:record", args=["user", 1])).status_code == 404


def test_filtered_ledger_entries_are_exported(cast, decision):
    auditor = accounts.signed_in("Auditor")
    asked = {"record": f"decision:{decision.pk}"}

    as_json = auditor.get(reverse("governance_admin:ledger-entries"), asked | {"as": "json"}).json()
    as_csv = auditor.get(reverse("governance_admin:ledger-entries"), asked).content.decode()

    assert [each["about"] for each in as_json["entries"]] == [f"decision:{decision.pk}"]
    assert "Rowan Clerk recorded a decision" in as_csv
