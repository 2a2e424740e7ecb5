"""The list of decisions."""

import pytest
from django.urls import reverse

from tests.governance.support import approval_rounds, officers

pytestmark = pytest.mark.django_db


def test_a_decision_is_found_and_leads_to_its_public_page(cast):
    decision = (
        approval_rounds.adopt(cast, approval_rounds.draft(cast)).passages.get().submissions.first().decisions.get()
    )
    auditor = officers.of_role("Auditor")

    listed = officers.text(auditor.get(reverse("governance_decisions_modeladmin_index") + "?outcome__exact=approved"))
    shown = officers.text(auditor.get(reverse("governance_decisions_modeladmin_inspect", args=[decision.pk])))

    assert "Confirmed" in listed
    assert decision.get_absolute_url() in shown
