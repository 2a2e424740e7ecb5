"""The one Correct button of a decision: its date, "entered by mistake", and a colleague's change meanwhile."""

from datetime import timedelta

import pytest

from governance.approvals.actions import historic
from governance.audit import integrity
from governance.decisions.actions import correct, meeting_dates
from governance.decisions.actions.delegated import VOID_WORDING
from governance.models import Access, Basis, Decision
from governance.rules.types import Privacy
from governance.states import Outcome
from governance.ui.record_urls import get_correction_url, get_detail_url, get_item_url
from tests.factories import governance as making
from tests.factories.governance import item, settle
from tests.governance.decisions.support import VOID_REASON, record_chairs_action
from tests.governance.support import officers

MISTAKE = Outcome.ENTERED_BY_MISTAKE


@pytest.fixture(scope="module")
def module_data(submitted_edition_data):
    return submitted_edition_data


@pytest.fixture
def clerk(send_board):
    return officers.signed_in(send_board.clerk, role="Governance officer")


def open_form(clerk, decision):
    """Open Correct, and return a function that saves the page as it was shown, with any changes."""
    url = get_correction_url(decision)
    form = clerk.get(url).context["form"]
    parts = [form, form.conditions.management_form, *form.subforms] if hasattr(form, "conditions") else [form]
    shown = {field.html_name: field.value() for part in parts for field in part if field.value() is not None}
    return lambda **typed: clerk.post(url, shown | {"reason": VOID_REASON} | typed)


@pytest.mark.parametrize("is_confirmed", [False, True])
def test_entered_by_mistake_needs_only_a_reason(clerk, send_board, is_confirmed):
    decision = record_chairs_action(
        send_board, outcome=Outcome.APPROVED_WITH_CONDITIONS, conditions=[making.condition()]
    )
    if is_confirmed:
        settle(send_board, decision)
    save = open_form(clerk, decision)

    assert save().context["form"].has_error("__all__", "nothing_changed")
    assert list(save(outcome=MISTAKE, reason=" ").context["form"].errors) == ["reason"]
    response = save(outcome=MISTAKE, wording="", decided_on="never")

    mistake = Decision.records.latest("pk")
    assert response.url == get_detail_url(mistake)
    assert (mistake.outcome, mistake.wording, mistake.reasons) == (MISTAKE, VOID_WORDING, VOID_REASON)
    assert not mistake.conditions.exists()
    assert open_form(clerk, mistake)().context["form"].has_error("__all__", "nothing_changed")
    settle(send_board, mistake)
    assert integrity.verify().is_whole


def test_a_voided_decision_leads_to_its_replacement(clerk, send_board):
    decision = record_chairs_action(send_board)
    url = get_correction_url(decision)
    assert url in clerk.get(get_detail_url(decision)).text

    open_form(clerk, decision)(outcome=MISTAKE)

    after = officers.text(clerk.get(get_detail_url(decision)))
    assert url not in after
    assert ">entered in error</a>. The later entry replaces it." in after


@pytest.mark.parametrize("is_confirmed", [False, True])
def test_a_private_mistake_has_a_public_summary(clerk, send_board, is_confirmed):
    private = Privacy(access=Access.NOT_FOR_PUBLICATION, closed_reason="It names a child.")
    decision = record_chairs_action(send_board, public_title="A payment", public_wording="Agreed.", privacy=private)
    if is_confirmed:
        settle(send_board, decision)

    open_form(clerk, decision)(outcome=MISTAKE)

    mistake = Decision.records.latest("pk")
    assert mistake.is_kept_private
    assert mistake.public_wording == VOID_WORDING


def test_a_meetings_decision_cannot_be_entered_by_mistake(clerk, send_board):
    decision = making.record(send_board, item(send_board))

    assert open_form(clerk, decision)(outcome=MISTAKE).context["form"].has_error("outcome", "invalid_choice")


def test_the_date_is_corrected_on_the_same_screen(clerk, send_board):
    decision = record_chairs_action(send_board)
    day = decision.decided_on - timedelta(days=2)

    open_form(clerk, decision)(decided_on=day)

    assert Decision.records.get(replaces=decision).decided_on == day


def test_an_imported_decision_has_the_same_button(clerk, send_board):
    imported = historic.record_imported_decision(
        body=send_board.body, title="Old", outcome=Outcome.NOTED, source="Minutes", by=send_board.clerk
    )

    open_form(clerk, imported)(outcome=Outcome.APPROVED)

    corrected = Decision.records.get(replaces=imported)
    assert (corrected.outcome, corrected.basis) == (Outcome.APPROVED, Basis.IMPORTED)


def test_an_unconfirmed_sign_off_has_one_button(clerk, send_board):
    asked = [making.condition(discharging="chair")]
    approval = making.record(send_board, item(send_board), Outcome.APPROVED_WITH_CONDITIONS, conditions=asked)
    sign_off = making.record_discharge(send_board, settle(send_board, approval).conditions.get())

    assert clerk.get(get_detail_url(sign_off)).text.count(">Correct</a>") == 1
    assert "evidence" in clerk.get(get_correction_url(sign_off)).context["form"].fields


def reword(board, decision):
    correct.correct_decision(decision=decision, wording="That it be agreed.", reason="A slip.", by=board.clerk)


def move_meeting(board, decision):
    meeting = decision.agenda_item.meeting
    starts_at = meeting.starts_at - timedelta(days=1)
    meeting_dates.correct_meeting(meeting=meeting, starts_at=starts_at, reason="A slip.", by=board.clerk)


@pytest.mark.parametrize(
    ("is_confirmed", "change", "code"),
    [
        (False, reword, "decision_re_recorded"),
        (True, reword, "correction_pending"),
        (False, settle, "edit_conflict"),
        (True, move_meeting, "edit_conflict"),
    ],
)
def test_nothing_is_saved_if_the_decision_changed_meanwhile(clerk, send_board, is_confirmed, change, code):
    decision = making.record(send_board, item(send_board))
    if is_confirmed:
        settle(send_board, decision)
    save = open_form(clerk, decision)
    change(send_board, decision)
    count = Decision.records.count()

    response = save(wording="That £45,000 be spent.")

    assert response.context["form"].has_error("__all__", code)
    assert "That £45,000 be spent." in response.text
    assert Decision.records.count() == count


def test_void_outcome_is_offered_only_after_delegated_decision(clerk, send_board):
    listed = item(send_board)
    url = get_item_url(listed)
    assert "entered_by_mistake" not in officers.text(clerk.get(url))

    settle(send_board, record_chairs_action(send_board))

    assert "entered_by_mistake" in officers.text(clerk.get(url))
