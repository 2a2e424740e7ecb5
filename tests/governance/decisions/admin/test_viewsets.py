"""The list of decisions."""

from datetime import timedelta

import pytest
from django.urls import reverse

from tests import accounts
from tests.governance.support import approval_rounds, officers

pytestmark = pytest.mark.django_db


def test_a_decision_is_found_and_leads_to_its_public_page(cast):
    decision = (
        approval_rounds.adopt(cast, approval_rounds.draft(cast)).passages.get().submissions.first().decisions.get()
    )
    auditor = accounts.signed_in("Auditor")

    listed = officers.text(auditor.get(reverse("decisions_admin:index") + "?outcome=approved"))
    shown = officers.text(auditor.get(reverse("governance_admin:decision", args=[decision.pk])))

    assert "Confirmed" in listed
    assert decision.get_absolute_url() in shown


def test_decisions_are_filtered_by_date(cast):
    approval_rounds.submit(cast, edition := approval_rounds.draft(cast))
    decision = approval_rounds.decide(cast, edition)
    auditor = accounts.signed_in("Auditor")

    def find_since(day):
        return list(auditor.get(reverse("decisions_admin:index"), {"decided_on_from": day}).context["object_list"])

    assert find_since(decision.decided_on) == [decision]
    assert find_since(decision.decided_on + timedelta(days=1)) == []


def test_the_list_exports_what_is_filtered(cast):
    approval_rounds.submit(cast, edition := approval_rounds.draft(cast))
    decision = approval_rounds.decide(cast, edition)
    auditor = accounts.signed_in("Auditor")
    url = reverse("decisions_admin:index")

    def export(**filters):
        return auditor.get(url, {"export": "csv", **filters}).content.decode("utf-8-sig").splitlines()

    headings, row = export(basis=decision.basis, kind=decision.kind)
    assert headings == "Decision,Committee or board,Outcome,Basis,Decided,Recorded,Minute,Later status"
    assert decision.title in row
    assert export(outcome="rejected") == [headings]
    assert auditor.get(url, {"export": "xlsx"}).status_code == 200
    assert f"{url}?export=csv" in auditor.get(url).text
