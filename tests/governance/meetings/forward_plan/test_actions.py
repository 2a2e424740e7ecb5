"""The forward plan, and the key decisions that need it."""

from datetime import UTC, date, datetime, timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from governance.decisions.actions.meeting_dates import correct_meeting
from governance.meetings.forward_plan import actions as forward_plan_actions
from governance.models import CallIn, Decision, PlannedDecision
from governance.rules.types import Formalities
from governance.states import CallInState, Outcome
from signpost.dates import format_date
from signpost.errors import error_codes
from tests.factories.governance import (
    cabinet,
    clock,
    decide,
    draft,
    item,
    record,
    recording_errors,
    route,
    save_without_ledger,
    settle,
    submit,
)
from tests.governance.support import officers
from tests.governance.support.rejections import assert_rejected

WHY = {"reasons": "It is needed.", "alternatives": "None."}
URGENCY = Decision.Urgency


@pytest.fixture(scope="module")
def module_data(module_db):
    return {"executive": cabinet()}


@pytest.fixture
def executive(initial_data):
    return initial_data["executive"]


def noticed_entry(executive, days_ago, *, ahead=29, is_key=True, **notice):
    """Return an entry published `days_ago`, for a decision `ahead` days after that."""
    with clock(timezone.now() - timedelta(days=days_ago)):
        entry = forward_plan_actions.plan_decision(
            body=executive.body,
            title="The lease of the centre",
            decide_from=timezone.localdate() + timedelta(days=ahead),
            is_key=is_key,
            by=executive.clerk,
        )
        return forward_plan_actions.give_notice(planned=entry, by=executive.clerk, **notice)


def decision_errors(executive, formalities, **resolved):
    agenda_item = item(executive)
    day = timezone.localdate(agenda_item.meeting.starts_at)
    return recording_errors(
        agenda_item=agenda_item, by=executive.clerk, decided_on=day, formalities=formalities, **WHY, **resolved
    )


def test_key_decision_with_28_clear_days_is_valid(executive):
    assert decision_errors(executive, Formalities(is_key=True, planned=noticed_entry(executive, 29))) == []


@pytest.mark.everyday
def test_corrected_date_that_shortens_key_notice_is_a_shortfall(executive):
    formalities = Formalities(is_key=True, planned=noticed_entry(executive, 29))
    decision = record(executive, item(executive), formalities=formalities, **WHY)
    meeting = decision.agenda_item.meeting

    earlier = meeting.starts_at - timedelta(days=3)
    correct_meeting(meeting=meeting, starts_at=earlier, place="", reason="Wrong day.", by=executive.clerk)

    decision.refresh_from_db()
    assert "key decision" in decision.shortfalls[-1]


def test_planned_key_decision_must_be_recorded_as_key(executive):
    (sentence,) = decision_errors(executive, Formalities(planned=noticed_entry(executive, 29)))

    assert sentence.code == "must_be_key"


def test_key_decision_with_short_notice_can_be_deferred(executive):
    formal = Formalities(is_key=True, planned=noticed_entry(executive, 3))

    deferred = record(executive, item(executive), Outcome.DEFERRED, formalities=formal, **WHY)

    assert deferred.is_key
    assert "notice_too_short" in error_codes(decision_errors(executive, formal))


def test_27_clear_days_is_too_short(executive):
    (sentence,) = decision_errors(executive, Formalities(is_key=True, planned=noticed_entry(executive, 28)))

    assert sentence.code == "notice_too_short"


@pytest.mark.parametrize("is_key", [True, False])
def test_decision_before_notified_date_is_rejected(executive, is_key):
    """However long the notice was, someone who meant to speak would arrive too late."""
    entry = noticed_entry(executive, 40, ahead=41, is_key=is_key)

    (sentence,) = decision_errors(executive, Formalities(is_key=is_key, planned=entry))

    assert sentence.code == "before_notified_date"
    assert "special urgency" in sentence
    urgent = {"urgency": URGENCY.SPECIAL_URGENCY, "urgency_agreed_by": "The chair of scrutiny"}
    assert decision_errors(executive, Formalities(is_key=is_key, planned=entry, **urgent)) == []
    assert "record it as deferred" in sentence
    assert decision_errors(executive, Formalities(is_key=is_key, planned=entry), outcome=Outcome.DEFERRED) == []


def test_key_decision_requires_notice(executive):
    (sentence,) = decision_errors(executive, Formalities(is_key=True))

    assert sentence.code == "no_notice"


def test_general_exception_requires_who_was_informed(executive):
    entry = noticed_entry(
        executive,
        14,
        ahead=14,
        urgency=URGENCY.GENERAL_EXCEPTION,
        urgency_reason="The grant ends.",
        urgency_agreed_by="The chair of scrutiny",
    )
    exception = {"is_key": True, "planned": entry, "urgency": URGENCY.GENERAL_EXCEPTION}

    assert decision_errors(executive, Formalities(urgency_agreed_by="The chair of scrutiny", **exception)) == []
    assert "urgency_agreement_required" in error_codes(decision_errors(executive, Formalities(**exception)))


def test_special_urgency_says_who_agreed(executive):
    urgent = Formalities(is_key=True, urgency=URGENCY.SPECIAL_URGENCY, urgency_agreed_by="The chair of scrutiny")

    assert decision_errors(executive, urgent) == []


def test_recording_decision_marks_entry_taken(executive):
    entry = noticed_entry(executive, 40)

    decision = record(executive, item(executive), formalities=Formalities(is_key=True, planned=entry), **WHY)

    entry.refresh_from_db()
    assert (entry.state, entry.decision) == (PlannedDecision.State.TAKEN, decision)


def test_correction_to_deferral_reopens_entry(executive):
    """Otherwise it would need a new notice and another 28 days."""
    entry = noticed_entry(executive, 40)
    formalities = Formalities(is_key=True, planned=entry)
    wrong = settle(executive, record(executive, item(executive), formalities=formalities, **WHY))

    right = {"kind": Decision.Kind.CORRECTION, "concerns": wrong}
    settle(executive, record(executive, item(executive), Outcome.DEFERRED, **right, **WHY))

    entry.refresh_from_db()
    assert (entry.state, entry.decision) == (PlannedDecision.State.PLANNED, None)
    assert decision_errors(executive, formalities) == []


def test_public_plan_shows_actual_and_planned_dates(client, executive):
    entry = noticed_entry(executive, 40)
    formalities = Formalities(is_key=True, planned=entry, conflicts="None.", dispensations="None.")
    decision = record(executive, item(executive), formalities=formalities, **WHY)

    plan = officers.words(client.get("/forward-plan/"))

    assert f"Decided on {format_date(decision.decided_on)} Planned for {format_date(entry.decide_from)}" in plan
    page = client.get(decision.get_absolute_url()).content.decode()
    assert "Conflicts of interest: None." in page
    assert "Dispensations: None." in page


def test_past_entry_is_not_listed_as_upcoming(client, executive):
    entry = noticed_entry(executive, 40)

    plan = officers.words(client.get("/forward-plan/"))

    assert "Upcoming decisions No decisions are planned at the moment." in plan
    assert f"The outcome has not been published yet. {entry.title}" in plan


def test_old_entry_is_listed_by_its_decision_date(client, executive):
    entry = noticed_entry(executive, 500)
    formalities = Formalities(is_key=True, planned=entry)
    record(executive, item(executive), formalities=formalities, **WHY)

    assert f"Taken in the last 12 months {entry.title}" in officers.words(client.get("/forward-plan/"))


def test_withdrawn_entry_is_listed_for_a_year(client, executive):
    entry = noticed_entry(executive, 1)
    forward_plan_actions.withdraw_plan(planned=entry, reason="Not needed.", by=executive.clerk)

    plan = officers.words(client.get("/forward-plan/"))
    assert f"listed again under upcoming decisions. {entry.title}" in plan
    with clock(timezone.now() + timedelta(days=400)):
        assert entry.title not in officers.words(client.get("/forward-plan/"))


def test_only_executive_takes_key_decisions(send_board):
    agenda_item = item(send_board)
    day = timezone.localdate(agenda_item.meeting.starts_at)

    assert error_codes(
        recording_errors(
            agenda_item=agenda_item, by=send_board.clerk, decided_on=day, formalities=Formalities(is_key=True)
        )
    ) == ["not_executive"]


@pytest.mark.parametrize("missing", ["reasons", "alternatives"])
def test_executive_decision_requires_reasons_and_alternatives(executive, missing):
    agenda_item = item(executive)

    errors = recording_errors(
        agenda_item=agenda_item,
        by=executive.clerk,
        decided_on=timezone.localdate(agenda_item.meeting.starts_at),
        **WHY | {missing: ""},
    )

    assert len(errors) == 1
    assert missing in errors[0]


def test_bad_entries_are_refused(executive, send_board):
    today = timezone.localdate()
    defaults = {"body": executive.body, "title": "The lease", "decide_from": today, "by": executive.clerk}

    assert_rejected(
        "not_executive",
        forward_plan_actions.plan_decision,
        **defaults | {"body": send_board.body, "by": send_board.clerk},
    )
    assert_rejected("title_required", forward_plan_actions.plan_decision, **defaults | {"title": " "})
    assert_rejected(
        "date_in_past", forward_plan_actions.plan_decision, **defaults | {"decide_from": today - timedelta(days=1)}
    )
    assert_rejected(
        "dates_reversed", forward_plan_actions.plan_decision, decide_to=today - timedelta(days=1), **defaults
    )
    assert_rejected("private_reason_required", forward_plan_actions.plan_decision, in_private=True, **defaults)
    assert_rejected("not_clerk", forward_plan_actions.plan_decision, **defaults | {"by": send_board.clerk})


def test_notice_is_given_once_and_says_why_it_is_urgent(executive):
    entry = forward_plan_actions.plan_decision(
        body=executive.body, title="The lease", decide_from=timezone.localdate(), by=executive.clerk
    )

    assert_rejected(
        "urgency_reason_required",
        forward_plan_actions.give_notice,
        planned=entry,
        urgency=URGENCY.SPECIAL_URGENCY,
        urgency_agreed_by="The chair of scrutiny",
        by=executive.clerk,
    )
    forward_plan_actions.give_notice(planned=entry, by=executive.clerk)
    assert_rejected("notice_already_given", forward_plan_actions.give_notice, planned=entry, by=executive.clerk)


@pytest.mark.parametrize("private", [{"is_key": True}, {"in_private": True, "private_reason": "It names a price."}])
def test_late_notice_error_gives_earliest_date(executive, private):
    """Otherwise the clerk would only find out after the decision is taken."""
    friday = datetime(2026, 12, 18, 11, tzinfo=UTC)
    with clock(friday):
        entry = forward_plan_actions.plan_decision(
            body=executive.body, title="The lease", decide_from=date(2026, 12, 29), by=executive.clerk, **private
        )
        giving = {"planned": entry, "by": executive.clerk}
        why = {"urgency_reason": "The grant ends.", "urgency_agreed_by": "The chair of scrutiny"}

        code = "private_notice_too_short" if entry.in_private else "notice_too_short"

        assert "to 16 January 2027" in assert_rejected(code, forward_plan_actions.give_notice, **giving)
        earliest = "to 16 January 2027" if entry.in_private else "to 30 December 2026"
        assert earliest in assert_rejected(
            code,
            forward_plan_actions.give_notice,
            urgency=URGENCY.GENERAL_EXCEPTION,
            **giving,
            **why,
        )
        assert forward_plan_actions.give_notice(urgency=URGENCY.SPECIAL_URGENCY, **giving, **why).noticed_at == friday


def test_entry_can_be_moved_later_and_withdrawn(executive):
    entry = noticed_entry(executive, 1)
    sooner = entry.decide_from - timedelta(days=1)

    assert_rejected(
        "earlier_than_notice",
        forward_plan_actions.move_decision,
        planned=entry,
        decide_from=sooner,
        by=executive.clerk,
    )
    moved = forward_plan_actions.move_decision(
        planned=entry, decide_from=entry.decide_from + timedelta(days=30), by=executive.clerk
    )
    assert moved.noticed_at == entry.noticed_at

    assert_rejected(
        "reason_required", forward_plan_actions.withdraw_plan, planned=entry, reason=" ", by=executive.clerk
    )
    forward_plan_actions.withdraw_plan(planned=entry, reason="Not needed.", by=executive.clerk)
    assert_rejected(
        "entry_closed", forward_plan_actions.move_decision, planned=entry, decide_from=sooner, by=executive.clerk
    )


def test_entry_cannot_be_used_by_two_decisions(executive):
    formal = Formalities(is_key=True, planned=noticed_entry(executive, 29))
    first = record(executive, item(executive), formalities=formal, **WHY)

    (sentence,) = decision_errors(executive, Formalities(is_key=True, planned=PlannedDecision.objects.get()))

    assert sentence.code == "forward_plan_entry_used"
    again = record(executive, first.agenda_item, formalities=formal, replaces=first, **WHY)
    assert PlannedDecision.objects.get().decision == again


@pytest.mark.parametrize("outcome", [Outcome.DEFERRED, Outcome.REFERRED_BACK])
def test_deferral_leaves_entry_planned(executive, outcome):
    entry = noticed_entry(executive, 29)
    deferred = record(executive, item(executive), outcome, formalities=Formalities(planned=entry), **WHY)

    entry.refresh_from_db()
    assert (entry.state, entry.decision) == (PlannedDecision.State.PLANNED, None)

    formal = Formalities(is_key=True, planned=entry)
    taken = record(executive, deferred.agenda_item, formalities=formal, replaces=deferred, **WHY)
    entry.refresh_from_db()
    assert entry.decision == taken


def test_agreement_in_principle_keeps_notice_for_approval(executive):
    entry, edition = noticed_entry(executive, 29), draft(executive)
    submit(edition, route(executive), executive)
    formal = Formalities(is_key=True, planned=entry)

    decide(executive, edition, Outcome.AGREED_IN_PRINCIPLE, formalities=formal, **WHY)
    entry.refresh_from_db()
    assert entry.state == PlannedDecision.State.PLANNED
    approved = decide(executive, edition, formalities=formal, **WHY)

    entry.refresh_from_db()
    assert entry.decision == approved


def test_agreement_in_principle_without_edition_keeps_notice(executive):
    entry = noticed_entry(executive, 29)
    formal = Formalities(is_key=True, planned=entry)

    record(executive, item(executive), Outcome.AGREED_IN_PRINCIPLE, formalities=formal, **WHY)

    entry.refresh_from_db()
    assert entry.state == PlannedDecision.State.PLANNED
    assert decision_errors(executive, formal) == []


def test_reconsidered_decision_reuses_notice(executive):
    formal = Formalities(is_key=True, planned=noticed_entry(executive, 40))
    first = settle(executive, record(executive, item(executive, days_ago=8), formalities=formal, **WHY))
    save_without_ledger(
        CallIn(decision=first, received_at=timezone.now(), grounds="Why?", state=CallInState.REFERRED_BACK)
    )
    entry = PlannedDecision.objects.get()

    again = record(
        executive, item(executive), concerns=first, formalities=Formalities(is_key=True, planned=entry), **WHY
    )

    entry.refresh_from_db()
    assert entry.decision == again


def test_move_rejects_reversed_dates(executive):
    entry = noticed_entry(executive, 1)
    to = timezone.localdate() + timedelta(days=40)

    assert_rejected(
        "dates_reversed",
        forward_plan_actions.move_decision,
        planned=entry,
        decide_from=to,
        decide_to=to - timedelta(days=1),
        by=executive.clerk,
    )


def private_entry(executive, decide_from):
    return forward_plan_actions.plan_decision(
        body=executive.body,
        title="The lease of the centre",
        decide_from=decide_from,
        in_private=True,
        private_reason="Commercial terms.",
        by=executive.clerk,
    )


def test_only_agreed_urgency_shortens_the_notice_of_a_private_meeting(executive):
    entry = private_entry(executive, timezone.localdate() + timedelta(days=20))
    notice = {
        "planned": entry,
        "urgency_reason": "The offer ends.",
        "urgency_agreed_by": "Chair",
        "by": executive.clerk,
    }

    assert_rejected(
        "private_notice_too_short", forward_plan_actions.give_notice, urgency=URGENCY.GENERAL_EXCEPTION, **notice
    )
    entry = forward_plan_actions.give_notice(urgency=URGENCY.SPECIAL_URGENCY, **notice)

    assert entry.noticed_at
    assert forward_plan_actions.second_notice_due(entry) is None


def test_the_clerk_is_reminded_of_the_second_notice_of_a_private_meeting(executive):
    entry = private_entry(executive, timezone.localdate() + timedelta(days=60))
    entry = forward_plan_actions.give_notice(planned=entry, by=executive.clerk)

    dashboard = officers.text(
        officers.signed_in(executive.clerk, role="Governance officer").get(reverse("wagtailadmin_home"))
    )

    assert "Publish the second notice of the private meeting" in dashboard
    entry.decide_from = date(2027, 3, 17)
    assert forward_plan_actions.second_notice_due(entry) == date(2027, 3, 9)
