from datetime import date

import pytest

from governance.core.redaction import actions as redaction_actions
from governance.documents.actions import editions
from governance.evidence import actions, selectors
from governance.exceptions import ActionError
from governance.models import InspectionCriterion, Withholding
from governance.plan.actions import years
from tests.errors import raises_code
from tests.factories.governance import BY


@pytest.fixture(scope="module")
def module_data(evidence_data):
    return evidence_data


def test_default_criteria_do_not_overwrite_a_sites_list(initial_data):
    before = list(InspectionCriterion.objects.all())
    actions.create_default_criteria(by=BY)
    assert list(InspectionCriterion.objects.all()) == before


def test_only_the_lead_officer_adds_findings_and_only_to_a_jsna(send_board, jsna, initial_data):
    with raises_code(ActionError, "not_lead_officer"):
        actions.save_finding(edition=jsna, title="Demand is rising", by=send_board.clerk)
    with raises_code(ActionError, "wrong_document_kind"):
        actions.save_finding(edition=initial_data["sef"], title="Demand is rising", by=send_board.lead)


@pytest.mark.everyday
def test_evidence_is_superseded_only_from_the_day_of_the_next_edition(initial_data, jsna, priority):
    old = actions.save_finding(edition=initial_data["old_jsna"], title="Demand is flat", by=BY)
    actions.set_citations(priority=priority, evidence=[old], by=BY)

    [before] = selectors.get_priority_evidence(priority, date(2024, 5, 31))
    [after] = selectors.get_priority_evidence(priority, date(2024, 6, 1))
    assert (before.is_superseded, after.is_superseded, after.replacement_title) == (False, True, jsna.title)


def test_evidence_from_a_draft_is_not_public(send_board, jsna, priority):
    draft = editions.create_edition(document=jsna.document, slug="2026", title="Draft", by=send_board.lead)
    unpublished = actions.save_finding(edition=draft, title="Not agreed yet", by=BY)
    actions.set_citations(priority=priority, evidence=[unpublished], by=BY)
    assert selectors.get_priority_evidence(priority) == []


@pytest.mark.everyday
def test_withholding_an_edition_hides_its_findings(client, monitoring, jsna, priority, finding):
    redaction_actions.withhold(subject=jsna, ground=Withholding.Ground.PERSONAL, by=monitoring)
    assert selectors.get_priority_evidence(priority) == []
    assert finding.title not in client.get(jsna.get_absolute_url()).text


def test_a_new_year_keeps_the_evidence(send_board, priority, finding):
    year = years.start_next_plan(previous=priority.year, by=send_board.lead)

    assert year.priorities.get().citations.get().finding == finding
