"""Correcting the wording of actions, questions, responses and recommendations."""

from datetime import timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from governance.audit import timeline
from governance.core.ledger import corrections
from governance.core.redaction import actions as redaction_actions
from governance.exceptions import ActionError
from governance.meetings.actions import action_items
from governance.meetings.actions.recommendations import correct_recommendation
from governance.meetings.exports import action_sheet, agenda
from governance.meetings.minutes.actions import minutes
from governance.models import Appointment, LedgerPayload, LegalKind, Post
from governance.privacy.actions import erase
from governance.scrutiny.actions import corrections as wording
from governance.scrutiny.actions import recommendations
from signpost.exports.outline import as_text
from tests.factories import governance as making
from tests.governance.support import officers

WRONG = "Write to the family of Jo Bloggs about transport"
RIGHT = "Write to every school about travel"


@pytest.fixture(scope="module")
def module_data(submitted_edition_data):
    return submitted_edition_data


@pytest.fixture
def action(send_board, item):
    return action_items.assign_action(agenda_item=item, text=WRONG, owner_title="Head of SEND", by=send_board.clerk)


@pytest.fixture(params=making.MINUTES_WRITERS)
def written(request, send_board, item, action):
    return request.param(send_board, item.meeting)


@pytest.fixture
def approved(send_board, written):
    return minutes.confirm_minutes(minutes=written, at_meeting=making.item(send_board).meeting, by=send_board.clerk)


@pytest.fixture
def recommended(submission):
    submission.recommendation = WRONG
    return making.save_without_ledger(submission)


def note():
    return corrections.format_note(timezone.localdate())


def correct(action, by, **changes):
    return wording.correct_action(action=action, by=by, **{"text": RIGHT, "reason": "Misheard."} | changes)


def refusal(function, *args, **kwargs):
    with pytest.raises(ActionError) as error:
        function(*args, **kwargs)
    return error.value.codes


def print_minutes(item):
    return making.read_minutes(item.meeting)


@pytest.mark.parametrize("is_published", [False, True])
def test_draft_minutes_and_action_sheet_agree(send_board, item, action, written, is_published):
    if is_published:
        minutes.publish_minutes(minutes=written, by=send_board.clerk)

    correct(action, send_board.clerk)

    printed = print_minutes(item)
    assert RIGHT in printed
    assert WRONG not in printed
    assert (note() in printed) == is_published
    assert f"{RIGHT} ({note()})" in as_text(action_sheet.action_sheet(item.meeting))
    last = timeline.of_record(action)[-1]
    assert (last.why, last.changes[0].before) == ("Misheard.", WRONG)


@pytest.mark.everyday
def test_approved_minutes_keep_their_text_until_it_is_redacted(send_board, item, action, approved, monitoring):
    correct(action, send_board.clerk)
    assert WRONG in print_minutes(item)
    assert f"{note()}: The wording changed, so this entry now reads “Action: {RIGHT}" in print_minutes(item)

    redaction_actions.withhold(subject=action, ground="personal", by=monitoring)

    assert "Bloggs" not in print_minutes(item)


def test_erasure_reaches_the_old_wording(send_board, action, written, monitoring, protection):
    correct(action, send_board.clerk)

    redaction_actions.withhold(subject=action, ground="personal", by=monitoring)
    request = erase.request_erasure(subject=action, basis="person", reason="They asked.", by=protection)
    erase.approve_erasure(request=request, by=monitoring)

    assert not action.history.filter(text__contains="Bloggs").exists()
    assert not written.history.filter(text__contains="Bloggs").exists()
    assert not LedgerPayload.objects.filter(canonical__contains="Bloggs").exists()


def test_invalid_corrections_are_refused(send_board, action):
    clerk = send_board.clerk
    assert refusal(correct, action, clerk, reason=" ") == ["reason_required"]
    assert refusal(correct, action, clerk, text=f"{WRONG}\r\n") == ["nothing_changed"]
    assert refusal(correct, action, clerk, text=" ") == ["text_required"]
    assert refusal(correct, action, clerk, owner_title="") == ["owner_required"]
    assert refusal(correct, action, send_board.lead) == ["not_clerk"]


def test_form_keeps_its_input_and_needs_a_change(send_board, item, action):
    clerk = officers.signed_in(send_board.clerk, role=officers.GROUPS["clerk"])
    url = reverse("governance_admin:act", args=["action", action.pk, "correct"])
    data = {"text": WRONG, "owner_title": "Head of SEND", "reason": "Misheard."}

    refused = clerk.post(url, data)
    saved = clerk.post(url, data | {"text": RIGHT}, follow=True)

    assert refused.context["form"].has_error("__all__", "nothing_changed")
    assert "Misheard." in refused.text
    assert "Save correction" in refused.text
    assert RIGHT in saved.text
    assert url in saved.text


def test_executive_corrects_only_its_response(client, db):
    scrutiny = making.board("Scrutiny Board", kind=LegalKind.SCRUTINY)
    cabinet = making.cabinet()
    today = timezone.localdate()
    made = recommendations.recommend(
        agenda_item=making.item(scrutiny), to=cabinet.body, text=RIGHT, received_on=today, by=scrutiny.clerk
    )
    recommendations.answer(action=made, answer="Excepted.", answered_on=today, by=cabinet.clerk)

    assert refusal(correct, made, cabinet.clerk, text="Do nothing") == ["response_only"]
    assert refusal(correct, made, cabinet.clerk, answered_on=today + timedelta(days=1)) == ["date_out_of_range"]

    making.save_without_ledger(
        Appointment(person=cabinet.chair, post=Post.RESPONDER, body=cabinet.body, valid_from=today)
    )
    responder = officers.signed_in(cabinet.chair, role="Responder")
    own_page = reverse("governance_admin:own-papers")
    assert f"?correct={made.pk}" in responder.get(own_page).text
    responder.post(f"{own_page}?correct={made.pk}", {"answer": "Accepted.", "answered_on": today, "reason": "Typo."})

    page = client.get(reverse("governance:scrutiny")).text
    assert "Accepted." in page
    assert note() in page


def test_lead_corrects_a_recommendation_from_the_editions_page(send_board, edition, recommended):
    lead = officers.signed_in(send_board.lead, role=officers.GROUPS["lead"])
    url = reverse("governance_admin:act", args=["submission", recommended.pk, "correct-recommendation"])

    page = lead.post(url, {"recommendation": RIGHT, "reason": "Pasted."}, follow=True)

    assert url in page.text
    listed = making.item(send_board, recommended, held=False)
    assert listed.recommendation == RIGHT
    correct_recommendation(agenda_item=listed, recommendation="Agree.", reason="Pasted.", by=send_board.lead)
    assert corrections.get_corrected_on(listed) is None


def test_clerk_corrects_a_public_recommendation_for_the_next_board_too(client, send_board, recommended, item):
    values = {"agenda_item": item, "recommendation": RIGHT, "reason": "Pasted."}
    assert refusal(correct_recommendation, by=send_board.lead, **values) == ["not_clerk"]

    correct_recommendation(by=send_board.clerk, **values)

    recommended.refresh_from_db()
    assert recommended.recommendation == RIGHT
    assert f"{RIGHT} ({note()})" in as_text(agenda.agenda(item.meeting))
    assert note() in client.get(reverse("governance:meeting", args=[item.meeting_id])).text
