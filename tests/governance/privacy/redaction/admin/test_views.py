"""Redacting a record by its reference."""

import pytest
from django.urls import reverse

from governance.models import Withholding
from tests.governance.support import officers
from tests.governance.support.registers import module_data, monitoring, register_url

__all__ = ["module_data", "monitoring"]  # imported fixtures

pytestmark = pytest.mark.django_db


def test_monitoring_officer_withholds_by_reference_and_lifts(cast, decision, monitoring, client):
    asked = monitoring.get(reverse("governance_admin:withhold"), {"reference": f"decision:{decision.pk}"})
    assert decision.wording in officers.text(client.get(decision.get_absolute_url()))

    monitoring.post(asked.url, {"part": "wording", "ground": "personal", "note": "A child is named."})

    withheld = Withholding.objects.get()
    assert decision.wording not in officers.text(client.get(decision.get_absolute_url()))
    shown = officers.text(monitoring.get(reverse("governance_admin:record", args=["decision", decision.pk])))
    assert "Part withheld on" in shown
    assert "Redactions" in officers.text(monitoring.get(register_url("withheld")))

    lift = reverse("governance_admin:act", args=["withholding", withheld.pk, "lift"])
    monitoring.post(lift, {"reason": "It named nobody."})
    assert decision.wording in officers.text(client.get(decision.get_absolute_url()))


def test_withhold_form_warns_that_edition_title_remains(decision, monitoring):
    edition = decision.submission.passage.edition

    page = officers.text(monitoring.get(reverse("governance_admin:act", args=["decision", decision.pk, "withhold"])))

    assert f"This will not redact the title of the document: “{edition.title}”" in page
    assert f"redact edition:{edition.pk} too" in page


def test_invalid_reference_is_handled(cast, monitoring):
    for reference in ("decision:999", "person:1", "x", "\x00"):
        shown = monitoring.get(reverse("governance_admin:withhold"), {"reference": reference})
        assert shown.status_code == 200


def test_nobody_else_withholds(cast, decision):
    clerk = officers.signed_in(cast.clerk)
    url = reverse("governance_admin:act", args=["decision", decision.pk, "withhold"])

    assert "Only the current monitoring officer or a deputy" in officers.text(clerk.get(url))
    clerk.post(url, {"ground": "personal"})

    assert not Withholding.objects.exists()
