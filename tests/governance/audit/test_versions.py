"""The Versions table, from the workshop to a correction after approval."""

import pytest
from django.urls import reverse

from cms.models import StrategyPage
from governance.approvals import exports as cover_report
from governance.approvals.actions import default_route
from governance.approvals.text_corrections import actions as corrections
from governance.approvals.workshops import actions as workshop_actions
from governance.audit import integrity, versions
from governance.core.ledger import visibility
from governance.core.redaction import actions as redaction_actions
from governance.decisions.conditions.actions import discharge, send_changes
from governance.documents import approval_status
from governance.documents import selectors as document_selectors
from governance.documents.actions import editions
from governance.models import Condition
from governance.models.hiding.reader import as_the_public
from governance.overview.discard import actions
from governance.privacy.actions import erase
from governance.reports import pack_pages
from governance.states import Outcome
from signpost.exports.outline import as_text
from tests import accounts
from tests.factories import governance as making
from tests.governance.support import approval_rounds, officers, public_pages
from tests.governance.support.database_dump import rows_containing
from tests.governance.support.officers import signed_in
from tests.governance.support.public_pages import history_url

pytestmark = pytest.mark.django_db

AT_WORKSHOP = "We will spend £1,000,000 on 90 places."
SUBMITTED = "We will spend £1,200,000 on 60 places."
SIGNED_OFF = "We will spend £1,200,000 on 60 locla places."
CORRECTED = "We will spend £1,200,000 on 60 local places."


def complete_workshop(edition, board):
    details = {"held_on": making.LONG_AGO, "organisations": "NHS", "shared_priorities": "Early help"}
    return workshop_actions.complete_workshop(edition=edition, by=board.lead, **details)


def return_changes(edition, decision, board):
    making.write(edition, "We will spend nothing.", author=board.lead)
    send_changes.send_for_sign_off(decision=decision, by=board.lead)
    refusal = discharge.discharge_condition(
        condition=decision.conditions.get(),
        outcome=Outcome.REJECTED,
        wording="The condition is not met.",
        evidence="The figure is wrong.",
        decided_on=decision.decided_on,
        decided_by=board.chair,
        by=board.clerk,
    )
    making.settle(board, refusal)


@pytest.fixture(scope="module")
def module_data(module_db):
    board = making.board("SEND Board")
    wellbeing = making.board("Health and Wellbeing Board")
    signed_in(board.clerk, "Governance officer")
    route = default_route.create_default_route(partnership_board=board.body, health_board=wellbeing.body, by=making.BY)
    edition = making.draft(board)
    making.write(edition, AT_WORKSHOP, author=board.lead)
    complete_workshop(edition, board)

    making.write(edition, SUBMITTED, author=board.lead)
    making.submit(edition, route, board)
    owed = [making.condition(discharging=Condition.Discharging.CHAIR, changes_text=True)]
    decision = making.decide(board, edition, Outcome.APPROVED_WITH_CONDITIONS, conditions=owed)
    return_changes(edition, decision, board)
    making.write(edition, SIGNED_OFF, author=board.lead)
    send_changes.send_for_sign_off(decision=decision, by=board.lead)
    making.settle(board, making.record_discharge(board, decision.conditions.get()))
    making.decide(wellbeing, edition)

    making.write(edition, CORRECTED, author=board.lead)
    correction = corrections.send_correction(edition=edition, reason="A typo.", by=board.lead)
    corrections.accept_correction(correction=correction, is_meaning_unchanged=True, by=board.clerk)
    return {"send_board": board, "wellbeing": wellbeing, "route": route, "edition": edition}


def compare_url(edition):
    return reverse("governance_admin:edition-compare", args=[edition.pk])


def test_each_stage_says_who_and_what_changed(edition, send_board, wellbeing):
    rows = versions.list_versions(edition)

    assert [(row.stage, row.has_changes) for row in rows] == [
        ("Workshop", False),
        ("Submitted to the SEND Board", True),
        ("Approved with conditions", False),
        ("Condition met", True),
        ("Approved", False),
        ("Corrected", True),
    ]
    people = [send_board.lead, send_board.lead, send_board.chair, send_board.chair, wellbeing.chair, send_board.clerk]
    for row, person in zip(rows, people, strict=True):
        assert person.name in row.who


def test_an_auditor_compares_any_two_versions(edition):
    auditor = accounts.signed_in("Auditor")
    url = compare_url(edition)
    assert url in auditor.get(reverse("governance_admin:edition-text", args=[edition.pk])).text

    since_workshop = auditor.get(url).context["comparison"].difference.changed
    backwards = auditor.get(url, {"from": 4, "to": 2}).context["comparison"].difference.changed

    assert [(each.before, each.after) for each in since_workshop] == [(AT_WORKSHOP, CORRECTED)]
    assert [(each.before, each.after) for each in backwards] == [(SUBMITTED, SIGNED_OFF)]
    assert auditor.get(url, {"to": 7}).status_code == 404


def test_the_public_sees_neither_the_workshops_text_nor_names(client, edition, send_board):
    pages = public_pages.crawl(client)

    assert "Condition met" in pages[history_url(edition)]
    assert "<ins>local</ins>" in pages[f"{edition.get_absolute_url()}compare/"]
    assert public_pages.urls_containing(pages, "1,000,000") == []
    assert public_pages.urls_containing(pages, send_board.lead.name) == []
    assert visibility.grounds(f"pin:{edition.workshops.get().pin_id}")


def test_a_public_cover_report_does_not_quote_the_workshops_text(edition):
    with as_the_public():
        text = as_text(cover_report.for_submission(edition.passages.get().submissions.earliest("pk")))

    assert "partnership workshop: The earlier text is not public" in text
    assert "1,000,000" not in text


def test_a_submitted_text_is_not_public_until_a_board_publishes_it(client, send_board, route):
    draft = making.draft(send_board, slug="2030")
    complete_workshop(draft, send_board)
    making.submit(draft, route, send_board)
    url = f"{draft.get_absolute_url()}compare/"
    assert client.get(url).status_code == 404

    making.decide(send_board, draft)

    assert client.get(url).status_code == 200
    assert "First public version." in client.get(history_url(draft)).text


def test_it_leads_the_inspection_packs_page(edition):
    with as_the_public():
        page = pack_pages.document(document_selectors.get_document_overview(edition.document))

    assert page.parts[0].caption == "Versions"
    assert page.parts[-1].rows == ((SIGNED_OFF, CORRECTED),)
    assert AT_WORKSHOP not in repr(page)


def test_redacting_the_text_covers_the_workshops(edition, monitoring):
    redaction_actions.withhold(subject=approval_status.adopted_pin(edition), ground="personal", by=monitoring)
    outsider = accounts.signed_in("Governance officer")
    record_url = reverse("governance_admin:record", args=["pin", edition.workshops.get().pin_id])

    assert outsider.get(compare_url(edition)).url == "/admin/"
    assert "1,000,000" not in outsider.get(record_url).text


def test_the_workshops_text_can_be_erased_alone(edition, monitoring, protection):
    request = erase.request_erasure(subject=edition.workshops.get().pin, basis="person", reason="Asked.", by=protection)
    erase.approve_erasure(request=request, by=monitoring)

    assert rows_containing("1,000,000") == []
    assert "Every child is heard." in approval_status.public_pin(edition).html
    assert versions.list_versions(edition)[1].difference.is_withheld
    assert integrity.verify().is_whole


def test_correcting_the_workshop_keeps_its_text(edition, send_board):
    assert AT_WORKSHOP in complete_workshop(edition, send_board).pin.html


def test_an_empty_draft_has_no_version(edition, send_board):
    approval_rounds.strategies_page()
    draft = editions.begin_edition(document=edition.document, title="Next", period="2030", by=send_board.lead)

    assert complete_workshop(draft, send_board).pin is None


def test_an_unfinished_draft_is_kept_and_can_still_be_discarded(send_board):
    draft = making.draft(send_board, slug="2030")
    page = StrategyPage.objects.get(pk=draft.page_id)
    page.body = [{"type": "image", "value": {}}, {"type": "attachment", "value": None}]
    page.save_revision(user=officers.account("editor"), clean=False)

    assert complete_workshop(draft, send_board).pin
    assert actions.validate_draft(edition=draft, by=send_board.lead) == []
