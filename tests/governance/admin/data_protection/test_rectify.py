"""The form for a rectification note."""

from django.urls import reverse
from django.utils import timezone

from tests.governance.data_protection.test_rectify import NOTE, module_data
from tests.governance.support import officers

__all__ = ["module_data"]  # imported fixtures


def test_note_can_be_added_in_admin(protection, decision):
    browser = officers.signed_in(protection, role="Data protection officer")
    url = reverse("governance_admin:act", args=["decision", decision.pk, "note"])
    page = officers.text(browser.get(reverse("governance_admin:record", args=["decision", decision.pk])))
    assert "Add rectification note" in page

    browser.post(url, {"note": NOTE, "asked_on": timezone.localdate().isoformat()})

    assert decision.rectifications.get().note == NOTE
