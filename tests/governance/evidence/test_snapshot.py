"""A self-evaluation's judgements are part of the text that the boards approve."""

from unittest import mock

import pytest

from cms.downloads.presenters import build_outline
from cms.models import SelfEvaluationPage
from governance.approvals.text_corrections import actions as corrections
from governance.audit import integrity
from governance.bodies.actions.appointments import appoint
from governance.core.redaction.actions import withhold
from governance.decisions.conditions.actions import send_changes
from governance.documents import approval_status, draft_diff, judgements, text_diff
from governance.documents import exports as edition_export
from governance.documents.selectors import get_document_overview
from governance.evidence import actions, selectors
from governance.exceptions import ActionError
from governance.models import Condition, Post, Withholding
from governance.privacy.actions import erase
from governance.reports import pack_pages
from governance.states import Outcome
from signpost.exports.outline import GENERATED
from tests.errors import raises_code
from tests.factories import governance as making
from tests.factories.governance import BY
from tests.governance.evidence.support import judge, start_edition
from tests.governance.support import approval_rounds


@pytest.fixture(scope="module")
def module_data(approved_sef_data):
    return approved_sef_data


def cited(priority):
    return [each.title for each in selectors.get_priority_evidence(priority)]


def test_the_public_page_shows_the_approved_judgements_once(client, sef):
    page = client.get(sef.get_absolute_url()).text
    assert "Waits are short." in approval_status.adopted_pin(sef).html
    assert page.count("Waits are short.") == 1
    assert f'id="judgement-{sef.judgements.get().pk}"' in page


def test_the_inspection_pack_has_the_judgements_once(sef):
    outline = pack_pages.document(get_document_overview(sef.document))
    assert str(outline.parts).count("Waits are short.") == 1


def test_downloads_mark_the_judgements_so_that_an_import_does_not_repeat_them(sef):
    for outline in (edition_export.for_officer(sef), build_outline(sef.page.specific)):
        assert "Waits are short." in str(outline.parts).partition(GENERATED)[2]


def test_judgements_are_locked_until_a_condition_needs_a_change(cast, sef, criterion):
    draft = start_edition(cast, sef.document, "2091")
    submitted = approval_rounds.submit(cast, draft).pin
    with raises_code(ActionError, "judgements_locked"):
        judge(draft, criterion, "developing")

    conditions = [making.condition(changes_text=True, discharging=Condition.Discharging.CHAIR)]
    decision = approval_rounds.decide(cast, draft, Outcome.APPROVED_WITH_CONDITIONS, conditions=conditions)
    judge(draft, criterion, "developing")
    sent = send_changes.send_for_sign_off(decision=decision, by=cast.lead)

    [change] = text_diff.between(submitted, sent).changed
    assert (change.before, change.after) == ("How we rate ourselves: Strength", "How we rate ourselves: Developing")
    assert criterion.title in change.section


@pytest.mark.usefixtures("clerk")
def test_an_edit_after_approval_is_public_only_once_its_correction_is_accepted(client, cast, sef, criterion, priority):
    judge(sef, criterion, "developing", "Waits are <shorter>.", by=cast.lead)
    correction = corrections.send_correction(edition=sef, reason="A slip", by=cast.lead)
    assert "shorter" not in client.get(sef.get_absolute_url()).text
    assert cited(priority) == ["Help arrives on time: Strength"]
    assert not integrity.verify().differences
    assert not approval_status.validate_publish(correction.pin.amends.revision)

    corrections.accept_correction(correction=correction, is_meaning_unchanged=True, by=cast.clerk)
    assert "Waits are &lt;shorter&gt;." in approval_status.public_pin(sef).html
    assert cited(priority) == ["Help arrives on time: Developing"]


@pytest.mark.usefixtures("clerk")
def test_whoever_edited_a_judgement_cannot_check_its_correction(cast, sef, criterion):
    second = making.person("Second lead", signs_in=True)
    appoint(person=second, body=cast.board, post=Post.LEAD_OFFICER, valid_from=making.LONG_AGO, by=BY)
    judge(sef, criterion, "developing", by=second)
    correction = corrections.send_correction(edition=sef, reason="A slip", by=cast.lead)
    with raises_code(ActionError, "own_correction"):
        corrections.accept_correction(correction=correction, is_meaning_unchanged=True, by=second)


def test_discarding_edits_restores_the_approved_judgements(cast, sef, criterion):
    judge(sef, criterion, "improve")
    judge(sef, actions.save_criterion(number=98, title="Another", by=BY))
    corrections.discard_edits(edition=sef, by=cast.lead)
    assert draft_diff.compare(sef).is_same


def test_an_approved_judgement_cannot_be_removed(sef):
    with raises_code(ActionError, "judgement_approved"):
        actions.remove(item=sef.judgements.get(), by=BY)


def test_editing_a_criterion_changes_only_drafts(cast, sef, criterion):
    draft = start_edition(cast, sef.document, "2091")
    actions.save_criterion(criterion=criterion, number=98, title="Help is prompt", by=BY)
    actions.remove(item=criterion, by=BY)
    assert draft_diff.compare(sef).is_same
    assert "Help is prompt" in draft_diff.preview_snapshot(draft).html
    assert not start_edition(cast, sef.document, "2092").judgements.exists()


def test_a_sef_submitted_before_snapshots_held_judgements_is_published_with_a_summary(client, cast, sef):
    draft = start_edition(cast, sef.document, "2091")
    with (
        mock.patch.object(judgements, "read_draft", return_value=None),
        mock.patch.object(SelfEvaluationPage, "pinned_schema", 1),
    ):
        pin = approval_rounds.submit(cast, draft).pin
    assert draft_diff.matches_draft(pin)
    approval_rounds.decide(cast, draft)
    approval_rounds.decide(cast, draft)

    report = integrity.verify()
    assert report.is_whole
    assert not report.differences
    assert SelfEvaluationPage.objects.get(pk=draft.page_id).live
    page = client.get(draft.get_absolute_url()).text
    assert page.count("Waits are short.") == 1
    assert "not part of the approved text" in page


def test_redaction_and_erasure_reach_every_snapshot(client, cast, sef, monitoring, protection):
    later = approval_rounds.adopt(cast, start_edition(cast, sef.document, "2091"))
    judgement = sef.judgements.get()

    withhold(subject=judgement, ground=Withholding.Ground.PERSONAL, by=monitoring)
    for edition in (sef, later):
        page = client.get(edition.get_absolute_url()).text
        assert "Help arrives on time" in page
        assert "Waits are short" not in page
    assert not start_edition(cast, sef.document, "2092").judgements.exists()

    request = erase.request_erasure(subject=judgement, basis="person", reason="It names a child.", by=monitoring)
    erase.approve_erasure(request=request, by=protection)
    for edition in (sef, later):
        pin = edition.pins.get()
        assert "Waits are short" not in pin.content + pin.html
        assert "Help arrives on time" in client.get(edition.get_absolute_url()).text
    assert integrity.verify().is_whole
