"""The clerk's screens for call-in."""

from datetime import timedelta

import pytest
from django.utils import timezone

from governance.core.ledger import corrections
from governance.decisions.actions import publish
from governance.rules import effective_dates
from governance.scrutiny.call_in.actions import accept_call_in, correct_call_in, receive_call_in, refuse_call_in
from governance.scrutiny.call_in.admin import CallInForm, CallInOutcomeForm
from governance.states import CallInState
from governance.ui.record_urls import get_detail_url, get_record_url
from tests.factories import governance as making
from tests.governance.support.action_forms import WHY, action_url, submit_action
from tests.governance.support.officers import signed_in, text
from tests.governance.support.rejections import assert_rejected


@pytest.fixture
def executive(db):
    return making.cabinet()


@pytest.fixture
def clerk(executive):
    return signed_in(executive.clerk, "Governance officer")


@pytest.fixture
def call_in(executive):
    """A request with one of the two signatures that it needs."""
    decision = making.settle(executive, making.record(executive, making.item(executive), **WHY))
    publish.publish_notice(decision=decision, by=executive.clerk)
    signed = making.councillors("Ada Moss")
    return receive_call_in(
        decision=decision, received_at=timezone.now(), grounds="No costs.", signatories=signed, by=executive.clerk
    )


def test_clerk_learns_why_a_call_in_cannot_be_accepted(clerk, call_in):
    url = action_url("call-in", call_in, "accept")

    assert url in text(clerk.get(get_detail_url(call_in)))
    assert "This one has 1." in text(clerk.get(url))
    assert clerk.post(url).status_code == 422
    call_in.refresh_from_db()
    assert call_in.state == CallInState.RECEIVED


def test_call_in_names_its_signatories(clerk, call_in):
    assert "Ada Moss" in text(clerk.get(get_record_url(call_in)))


def test_decision_makers_are_not_offered_as_signatories(executive, call_in):
    offered = CallInForm(about=call_in.decision).fields["signatories"].queryset

    assert offered.filter(pk__in=call_in.signatories).exists()
    assert not offered.filter(memberships__body=executive.body).exists()


def test_hearing_has_no_default_outcome(call_in):
    assert CallInOutcomeForm(about=call_in).fields["state"].choices[0][0] == ""


def test_wrong_time_and_signatures_are_corrected_without_a_ruling(clerk, executive, call_in):
    in_time = call_in.received_at
    too_early = in_time - timedelta(days=30)
    typed = {"grounds": call_in.grounds, "reason": "Mistyped."}
    fix = {"call_in": call_in, "by": executive.clerk, **typed}
    correct_call_in(received_at=too_early, **fix)
    assert not effective_dates.is_suspended(call_in.decision)
    signed = [*call_in.signatories, making.councillors("Bo Lind")[0].pk]

    submit_action(clerk, "call-in", call_in, "correct", received_at=in_time.isoformat(), signatories=signed, **typed)

    assert effective_dates.is_suspended(call_in.decision)
    assert corrections.get_corrected_on(call_in) is None
    assert accept_call_in(call_in=call_in, by=executive.clerk).signatories == signed
    assert_rejected("before_publication", correct_call_in, received_at=too_early, **fix)


def test_time_cannot_move_to_the_future_or_after_a_rejection(executive, call_in):
    fix = {"call_in": call_in, "grounds": call_in.grounds, "reason": "Mistyped.", "by": executive.clerk}
    hour = timedelta(hours=1)

    assert_rejected("date_in_future", correct_call_in, received_at=call_in.received_at + hour, **fix)
    refuse_call_in(call_in=call_in, reason="Too few signed.", by=executive.clerk)
    assert_rejected("call_in_closed", correct_call_in, received_at=call_in.received_at - hour, **fix)
