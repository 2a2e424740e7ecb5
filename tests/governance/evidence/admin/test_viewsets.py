"""The screens for findings, judgements, criteria and national documents."""

import pytest
from django.urls import reverse

from governance.evidence import actions, selectors
from governance.models import Indicator, Judgement
from tests.factories import governance as making
from tests.factories.governance import BY


@pytest.fixture(scope="module")
def module_data(evidence_data):
    return evidence_data


def test_a_finding_is_published_with_its_public_indicators(board_lead, client, jsna):
    shown, hidden, dropped = (
        making.save_without_ledger(Indicator(slug=slug, title=slug, is_public=slug != "private-series"))
        for slug in ("public-series", "private-series", "dropped-series")
    )
    data = {"title": "Demand <is> rising", "indicators": [shown.pk, hidden.pk, dropped.pk]}
    board_lead.post(reverse("findings_admin:add", args=[jsna.pk]), data)
    edit_url = reverse("findings_admin:edit", args=[jsna.pk, jsna.findings.get().pk])
    assert (
        "Demand &lt;is&gt; rising"
        in board_lead.post(edit_url, data | {"indicators": [shown.pk, hidden.pk]}, follow=True).text
    )

    page = client.get(jsna.get_absolute_url()).text
    assert "Demand &lt;is&gt; rising" in page
    assert shown.get_absolute_url() in page
    assert "private-series" not in page
    assert "dropped-series" not in page


def test_a_sef_already_in_force_gets_judgements_and_then_needs_a_reason_to_change_one(board_lead, client, initial_data):
    sef = initial_data["sef"]
    criterion = initial_data["criterion"].pk
    url = f"/admin/evidence/editions/{sef.pk}/"
    board_lead.post(url, {f"rating_{criterion}": Judgement.Rating.STRENGTH, f"reasons_{criterion}": "Waits are short."})
    assert "Corrected on" not in client.get(sef.get_absolute_url()).text

    change = {f"rating_{criterion}": Judgement.Rating.IMPROVE, f"reasons_{criterion}": "Waits are long."}
    assert board_lead.post(url, change).status_code == 422
    board_lead.post(url, change | {"reason": "Copied from the wrong row."})

    page = client.get(sef.get_absolute_url()).text
    assert "Area for improvement" in page
    assert "Corrected on" in page
    assert "Waits are short." not in page
    assert sef.judgements.get().history.count() == 2


@pytest.mark.parametrize(("given", "missing"), [("rating", "reasons"), ("reasons", "rating")])
def test_half_a_judgement_is_sent_back(board_lead, initial_data, given, missing):
    criterion = initial_data["criterion"].pk
    url = reverse("evidence_admin:edition", args=[initial_data["sef"].pk])
    response = board_lead.post(url, {f"{given}_{criterion}": "strength", f"{missing}_{criterion}": ""})
    assert response.context["form"].has_error(f"{missing}_{criterion}", "required")


def test_an_officer_links_evidence_and_the_priority_page_says_what_is_superseded(
    board_lead, client, initial_data, priority, finding
):
    old = actions.save_finding(edition=initial_data["old_jsna"], title="Demand is flat", by=BY)
    actions.set_citations(priority=priority, evidence=[old], by=BY)
    url = reverse("evidence_admin:citations", args=[priority.pk])

    assert "Cites superseded evidence" in board_lead.post(url, {"finding": [old.pk, finding.pk]}, follow=True).text
    assert "2,Cites superseded evidence" in board_lead.get(reverse("evidence_admin:index"), {"export": "csv"}).text
    page = client.get(priority.get_absolute_url()).text
    assert finding.get_absolute_url() in page
    assert page.count("This evidence has been replaced by") == 1

    board_lead.post(url, {})
    assert selectors.get_priority_evidence(priority) == []


def test_a_national_document_can_be_superseded_by_a_later_one(board_lead, priority):
    details = {"publisher": "Department for Education", "by": BY}
    review = actions.save_national_document(title="Review", published_year=2022, **details)
    plan = actions.save_national_document(title="Plan", published_year=2023, **details)
    actions.set_citations(priority=priority, evidence=[review], by=BY)
    url = reverse("national_documents_admin:edit", args=[review.pk])
    data = {"title": "Review", "publisher": "DfE", "published_year": 2022, "superseded_by": plan.pk}

    assert board_lead.post(url, data | {"published_year": 2024}).status_code == 422
    board_lead.post(url, data)
    assert selectors.get_priority_evidence(priority)[0].replacement_title == "Plan"


def test_removing_a_finding_removes_its_citations(board_lead, jsna, priority, finding):
    board_lead.post(reverse("findings_admin:remove", args=[finding.pk]))
    assert not selectors.list_findings(jsna)
    assert selectors.get_priority_evidence(priority) == []


def test_a_criterion_number_is_used_once(board_lead):
    response = board_lead.post(reverse("criteria_admin:add"), {"number": 99, "title": "Another"})
    assert response.context["form"].has_error("number", "duplicate")
