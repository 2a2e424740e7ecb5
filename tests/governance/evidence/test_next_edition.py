"""A new JSNA or self-evaluation starts from the last, and takes over its citations."""

from datetime import timedelta

import pytest
from django.urls import reverse

from governance.documents.actions import editions
from governance.evidence import actions, replacements, selectors
from governance.exceptions import ActionError
from governance.models import Document, Indicator
from tests.errors import raises_code
from tests.factories import governance as making
from tests.factories.governance import BY
from tests.governance.evidence.support import import_edition, judge, start_edition
from tests.governance.support import approval_rounds, officers
from tests.governance.support.todo import get_tasks


@pytest.fixture(scope="module")
def module_data(approved_sef_data):
    return approved_sef_data


def has_task(cast):
    return any(task.url == reverse("evidence_admin:move") for task in get_tasks(cast.lead))


def test_a_new_sef_starts_from_the_approved_judgements_and_names_missing_ones(lead, sef, criterion):
    judge(sef, criterion, "improve", "An edit that nobody accepted.")
    actions.save_criterion(number=100, title="Transport is safe", by=BY)
    start = reverse("governance_admin:edition-new", query={"document": sef.document_id})
    form = lead.get(start).context["form"]
    lead.post(start, {field.name: field.value() for field in form if field.value()})
    draft = sef.successors.get(title="sef 2091", period="2091")
    assert draft.judgements.get().reasons == "Waits are short."

    url = reverse("evidence_admin:edition", args=[draft.pk])
    lead.post(url, {f"rating_{criterion.pk}": "developing", f"reasons_{criterion.pk}": "Waits have grown."})
    assert draft.judgements.get().rating == "developing"
    assert "Previous version: Strength Waits are short." in officers.words(lead.get(url))
    check = lead.get(reverse("governance_admin:edition-submit", args=[draft.pk])).text
    assert "100. Transport is safe" in check
    assert criterion.title not in check


def test_the_lead_moves_citations_to_the_same_criterion_until_the_plan_ends(cast, lead, sef, criterion, priority):
    draft = start_edition(cast, sef.document, "2091")
    assert not has_task(cast)
    approval_rounds.adopt(cast, draft)
    assert has_task(cast)
    assert replacements.list_replacements([cast.board], priority.year.ends_on + timedelta(days=1)) == []
    with raises_code(ActionError, "nothing_to_move"):
        actions.move_citations(by=cast.clerk)
    with raises_code(ActionError, "edition_ended"):
        judge(sef, criterion, "improve")

    url = reverse("evidence_admin:move")
    assert url in lead.get(reverse("evidence_admin:index")).text
    assert "Help arrives on time: Strength" in lead.get(url).text
    lead.post(url)
    [evidence] = selectors.get_priority_evidence(priority)
    assert (evidence.source, evidence.is_superseded) == (draft.title, False)
    assert not has_task(cast)


def test_a_reworded_finding_is_matched_two_editions_later(cast, lead, priority):
    jsna = editions.create_document(title="JSNA", slug="jsna", kind=Document.Kind.JSNA, overseen_by=cast.board, by=BY)
    first = import_edition(jsna, "2090")
    indicator = making.save_without_ledger(Indicator(slug="plans", title="Plans"))
    kept = actions.save_finding(edition=first, title="Demand is rising", indicators=[indicator], by=BY)
    dropped = actions.save_finding(edition=first, title="Buses are late", by=BY)
    actions.set_citations(priority=priority, evidence=[kept, dropped], by=BY)

    second = start_edition(cast, jsna, "2091")
    making.write(second, "What children need.", author=cast.lead)
    actions.remove(item=second.findings.get(copied_from=dropped), by=BY)
    approval_rounds.adopt(cast, second)
    third = start_edition(cast, jsna, "2092")
    copy = third.findings.get()
    assert copy.indicator_links.get().indicator == indicator
    actions.save_finding(edition=third, finding=copy, title="Demand has doubled", by=BY)
    approval_rounds.adopt(cast, third)

    page = officers.words(lead.post(reverse("evidence_admin:move"), follow=True))
    assert {each.cited for each in priority.citations.filter(is_removed=False)} == {copy, dropped}
    assert "“Buses are late”, which is not in jsna 2092" in page


def test_an_approved_plan_keeps_its_citations_unless_the_lead_chooses_to_move_them(cast, lead, sef, priority):
    approval_rounds.adopt(cast, priority.year.edition)
    draft = approval_rounds.adopt(cast, start_edition(cast, sef.document, "2091"))
    assert not has_task(cast)

    url = reverse("evidence_admin:move")
    assert "Your draft plans have no citations to move." in lead.post(url).text
    assert priority.citations.get(is_removed=False).judgement.edition == sef
    lead.post(url, {"include_approved": "on"})
    assert priority.citations.get(is_removed=False).judgement.edition == draft
