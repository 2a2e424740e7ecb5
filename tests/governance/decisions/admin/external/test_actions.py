"""Taking a draft through bodies that another team runs, where nobody is appointed."""

from dataclasses import replace
from datetime import time, timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from governance.approvals.actions import submit
from governance.audit import integrity
from governance.bodies.actions import appointments
from governance.decisions.actions import correct, external
from governance.decisions.admin.correction import CorrectDecisionForm
from governance.decisions.conditions.actions import discharge as condition_actions
from governance.decisions.conditions.actions import send_changes
from governance.documents import amendments, approval_status
from governance.exceptions import ActionError
from governance.meetings.actions import external as external_meetings
from governance.meetings.actions import status
from governance.meetings.admin.import_views import MatchForm
from governance.meetings.imports.actions import import_meeting
from governance.meetings.imports.moderngov import PublishedItem, PublishedMeeting
from governance.models import Decision, LegalKind, Post, Terms
from governance.rules.types import Resolution
from governance.states import EditionState, MeetingState, Outcome
from governance.ui.record_urls import get_detail_url
from signpost.dates import format_time
from signpost.errors import error_codes
from tests.factories import governance as making
from tests.governance.decisions.admin.external.support import (
    build_published_meeting,
    create_body,
    days_from_today,
    get_edition_state,
    list_tasks,
    record_decision,
    submit_to,
)
from tests.governance.support import officers
from tests.governance.support.action_forms import submit_action, today
from tests.governance.support.officers import signed_in
from tests.governance.support.rejections import assert_rejected
from tests.wording import USUAL_PROCEDURE

pytestmark = pytest.mark.django_db

MINUTES = "https://democracy.example.org/minutes"
PROCEDURE = ("quor", USUAL_PROCEDURE, "confirmed", "item 1")


@pytest.fixture(scope="module")
def module_data(module_db):
    return {"case": submit_to(create_body("Health and Wellbeing Board", LegalKind.COUNCIL_COMMITTEE))}


@pytest.fixture
def case(initial_data):
    return initial_data["case"]


def send(case, offset=0):
    return external_meetings.send_to_board(edition=case.edition, meeting_on=days_from_today(offset), by=case.lead)


def test_the_button_beside_a_decision_corrects_it(case):
    decision = record_decision(case)

    page = signed_in(case.clerk, "Governance officer").get(get_detail_url(decision.agenda_item.meeting)).text

    line = page.partition("<p>Decision:")[2].partition("</p>")[0]
    assert reverse("governance_admin:act", args=["decision", decision.pk, "correct-record"]) in line


@pytest.mark.parametrize(("offset", "tasks"), [(0, ["Record their decision"]), (1, [])])
def test_their_decision_is_a_task_from_the_day_of_the_meeting(case, offset, tasks):
    send(case, offset)

    assert list_tasks(case.clerk) == tasks


@pytest.mark.release
def test_approval_subject_to_a_change_comes_into_force(case, client):
    lead = signed_in(case.lead, "Lead officer")
    clerk = signed_in(case.clerk, "Governance officer")
    assert "Enter the meeting date" in list_tasks(case.lead)
    assert list_tasks(case.clerk) == []

    submit_action(lead, "edition", case.edition, "send", meeting_on=days_from_today(9))
    submit_action(lead, "edition", case.edition, "correct-date", meeting_on=today(), reason="Wrong week.")
    papers_url = reverse("governance_admin:submission-papers", args=[case.submission.pk])
    assert papers_url in officers.text(lead.get(get_detail_url(case.edition)))
    assert list_tasks(case.clerk) == ["Record their decision"]

    typed = {
        "text": "Add transport.",
        "changes_text": "yes",
        "owner_title": "Head of SEND",
        "due_on": days_from_today(9),
        "discharging": "chair",
    }
    conditions = {f"condition-0-{name}": value for name, value in typed.items()}
    conditions |= {"condition-TOTAL_FORMS": 1, "condition-INITIAL_FORMS": 0}
    submit_action(
        clerk,
        "edition",
        case.edition,
        "their-decision",
        decided_on=today(),
        outcome="approved_with_conditions",
        wording="Agreed.",
        **conditions,
    )
    decision = case.body.decisions.get()
    assert get_edition_state(case) == EditionState.IN_GOVERNANCE

    making.write(case.edition, "Every child is heard, and has transport.", author=case.lead)
    changed = send_changes.send_for_sign_off(decision=decision, by=case.lead)
    assert list_tasks(case.clerk) == ["Arrange check", "Add the minutes"]
    submit_action(
        clerk,
        "condition",
        decision.conditions.get(),
        "discharge",
        is_met="approved",
        wording="Met.",
        evidence="The chair’s email.",
        decided_on=today(),
        amended=changed.pk,
    )
    assert get_edition_state(case) == EditionState.IN_FORCE
    assert approval_status.public_pin(case.edition) == changed
    sign_off_url = decision.later.get().get_absolute_url()
    for url in ("/decisions/", decision.get_absolute_url(), sign_off_url, f"{sign_off_url}text/"):
        assert f"the chair of the {case.body}".lower() in client.get(url).text.lower()

    meeting = case.body.meetings.get()
    submit_action(clerk, "meeting", meeting, "add-minutes", address="https://example.org/wrong")
    submit_action(clerk, "meeting", meeting, "correct-minutes", address=MINUTES, reason="Wrong link.")
    assert list_tasks(case.clerk) == []
    assert MINUTES in officers.text(clerk.get(get_detail_url(meeting)))
    assert "Quorum" not in officers.text(clerk.get(get_detail_url(decision)))

    assert "taken from the official record" in officers.text(client.get(decision.get_absolute_url()))
    for url in (decision.get_absolute_url(), reverse("governance:meeting", args=[meeting.pk])):
        page = officers.text(client.get(url)).lower()
        assert MINUTES in page
        assert [word for word in PROCEDURE if word in page] == []
        assert MeetingState.REPORTED.label.lower() not in page


def test_a_board_that_signpost_runs_shows_its_procedure(db, client):
    board = making.board("Own Board")
    decision = making.settle(board, making.record(board, making.item(board)))

    assert "Quorum" in officers.text(signed_in(board.clerk, "Governance officer").get(get_detail_url(decision)))
    urls = (decision.get_absolute_url(), reverse("governance:meeting", args=[decision.agenda_item.meeting_id]))
    pages = " ".join(officers.text(client.get(url)).lower() for url in urls)
    assert [word for word in PROCEDURE if word not in pages] == []


def test_deferred_draft_is_sent_again_and_referred_back(case):
    send(case, -3)
    record_decision(case, Outcome.DEFERRED, -3)
    assert "Enter the meeting date" in list_tasks(case.lead)
    with pytest.raises(ActionError) as raised:
        send(case, -4)
    assert error_codes(raised.value.reasons) == ["before_earlier_decision"]

    send(case, 5)
    record_decision(case, Outcome.REFERRED_BACK)

    assert get_edition_state(case) == EditionState.DRAFTING
    assert [timezone.localdate(each.starts_at) for each in case.body.meetings.all()] == [
        days_from_today(),
        days_from_today(-3),
    ]


def test_sent_draft_can_be_taken_back(case):
    item = send(case, 5)
    assert error_codes(status.validate_hold(meeting=item.meeting, by=case.clerk)) == ["run_elsewhere"]

    submit.return_to_draft(edition=case.edition, reason="Not ready.", by=case.lead)

    assert get_edition_state(case) == EditionState.DRAFTING
    assert not case.body.meetings.exists()


def test_only_an_independent_clerk_records(case):
    def get_codes(by):
        return error_codes(external.validate_external_decision(body=case.body, submission=case.submission, by=by))

    assert get_codes(making.board("Planning", kind=LegalKind.COUNCIL_COMMITTEE).clerk) == ["not_clerk"]
    appointments.appoint(person=case.lead, body=case.body, post=Post.CLERK, valid_from=days_from_today(), by=making.BY)
    assert get_codes(case.lead) == ["recorder_is_lead"]
    assert get_codes(case.clerk) == ["not_clerk"]


@pytest.mark.parametrize("sent_for", [None, 0, 7])
def test_import_moves_the_matched_draft_on(case, sent_for):
    if sent_for is not None:
        send(case, sent_for)
    published = build_published_meeting(f"The {case.edition.title.upper()}")
    chosen = {field.name: field.initial for field in MatchForm(None, published=published, body=case.body)}

    result = import_meeting(published=published, body=case.body, chosen=chosen, by=case.clerk)

    assert get_edition_state(case) == EditionState.IN_FORCE
    assert case.body.meetings.get() == result.meeting
    assert (result.items, case.body.decisions.get().agenda_item.display_number) == (2, "4a")


@pytest.mark.parametrize("wording", ["That it be approved for consultation.", "That the timetable be approved."])
def test_import_does_not_take_another_approval_for_the_drafts(case, wording):
    chosen = {f"draft-{case.submission.pk}": 2}

    import_meeting(published=build_published_meeting("SEND", wording), body=case.body, chosen=chosen, by=case.clerk)

    assert get_edition_state(case) == EditionState.IN_GOVERNANCE
    assert not case.body.decisions.exists()


def test_import_says_why_a_draft_still_waits(case):
    wording = "That it be approved, subject to a change."
    chosen = {f"draft-{case.submission.pk}": 2}
    said = []

    import_meeting(
        published=build_published_meeting("SEND", wording),
        body=case.body,
        chosen=chosen,
        say=said.append,
        by=case.clerk,
    )

    assert "has conditions" in said[0]
    assert wording in said[0]


def test_import_keeps_a_decision_recorded_by_hand(case):
    decision = record_decision(case, Outcome.DEFERRED)
    published = build_published_meeting("Report of the Director")
    with pytest.raises(ActionError) as raised:
        import_meeting(published=published, body=case.body, by=making.BY)
    assert error_codes(raised.value.reasons) == ["match_required"]

    warnings = []
    chosen = {f"item-{decision.agenda_item_id}": 2}
    import_meeting(published=published, body=case.body, chosen=chosen, say=warnings.append, by=case.clerk)

    assert case.body.decisions.get() == decision
    assert case.body.meetings.get().agenda.count() == 2
    assert len(warnings) == 1


def test_import_refuses_the_same_decision_on_a_nearby_date(case):
    record_decision(case, offset=-1)

    with pytest.raises(ActionError) as raised:
        import_meeting(published=build_published_meeting(case.edition.title), body=case.body, by=case.clerk)

    assert error_codes(raised.value.reasons) == ["recorded_on_other_date"]


def test_recording_replaces_an_unmatched_import(case):
    meeting = import_meeting(
        published=build_published_meeting(case.edition.title), body=case.body, by=making.BY
    ).meeting
    assert get_edition_state(case) == EditionState.IN_GOVERNANCE

    decision = record_decision(case, agenda_item=meeting.agenda.get(number=2))

    assert case.body.decisions.exclude_replaced().get() == decision


def test_importing_a_cancellation_releases_the_draft(case):
    send(case)

    import_meeting(
        published=build_published_meeting("SEND", called_off=MeetingState.CANCELLED), body=case.body, by=case.clerk
    )

    assert "Enter the meeting date" in list_tasks(case.lead)


def import_agenda(case, **values):
    items = (PublishedItem(2, "1", "SEND"), PublishedItem(3, "2", "Dropped"), PublishedItem(4, "3", "Budget"))
    agenda = PublishedMeeting(345, None, timezone.now() + timedelta(minutes=1), items=items)
    return import_meeting(published=agenda, body=case.body, by=case.clerk, **values).meeting


def build_minutes():
    published = build_published_meeting("SEND")
    budget = PublishedItem(9, "5", "Budget", resolution="That the report be noted.")
    return replace(published, items=(*published.items, budget))


@pytest.mark.parametrize(
    ("first_match", "meanwhile", "suggested"),
    [
        (0, None, None),
        (1, None, 2),
        (3, None, 3),
        (0, send, None),
        (0, record_decision, None),
        (1, record_decision, None),
    ],
)
def test_second_import_completes_an_agenda(case, first_match, meanwhile, suggested):
    meeting = import_agenda(case, chosen={f"draft-{case.submission.pk}": first_match})
    if meanwhile:
        meanwhile(case)
    values = {"published": build_minutes(), "body": case.body}
    form = MatchForm(None, **values)
    assert all(field.initial == suggested for field in form)

    import_meeting(chosen=dict.fromkeys(form.fields, 2), by=case.clerk, **values)

    assert get_edition_state(case) == EditionState.IN_FORCE
    assert case.body.meetings.get().state == MeetingState.REPORTED
    assert [(item.display_number, item.decisions.count()) for item in meeting.agenda] == [("1", 0), ("4a", 1), ("5", 1)]
    assert_rejected("already_imported", import_meeting, by=case.clerk, **values)


def test_second_import_releases_a_draft_that_was_not_discussed(case):
    key = f"draft-{case.submission.pk}"
    import_agenda(case, chosen={key: 1})

    import_meeting(published=build_minutes(), body=case.body, chosen={key: 0}, by=case.clerk)

    assert "Enter the meeting date" in list_tasks(case.lead)


def test_date_of_a_sign_off_is_corrected(case, client):
    outcome = Outcome.APPROVED_WITH_CONDITIONS
    owed = [making.condition(suspensive=True)]
    resolution = Resolution(outcome=outcome, wording="Agreed.", decided_on=days_from_today(-9), conditions=owed)
    decision = external.record_external_decision(
        body=case.body, submission=case.submission, resolution=resolution, by=case.clerk
    )
    sign_off = condition_actions.discharge_condition(
        condition=decision.conditions.get(),
        wording="Met.",
        evidence="Email.",
        decided_on=days_from_today(),
        by=case.clerk,
    )
    values = {"reason": "Wrong day.", "by": case.clerk}
    assert_rejected(
        "before_earlier_decision",
        correct.correct_decision,
        decision=sign_off,
        decided_on=days_from_today(-10),
        **values,
    )
    assert_rejected(
        "not_meeting_date", correct.correct_decision, decision=decision, decided_on=days_from_today(-10), **values
    )

    form = CorrectDecisionForm(
        {"outcome": "approved", "wording": "Met.", "decided_on": days_from_today(-2), "reason": "Wrong day."},
        about=sign_off,
    )
    assert form.errors == {}
    assert not form.subforms
    correct.correct_decision(decision=sign_off, by=case.clerk, **form.cleaned_data)
    case.edition.refresh_from_db()
    assert case.edition.effective_on == days_from_today(-2)

    corrected = decision.conditions.get().discharge
    assert [each.decided_on for each in corrected.correction_chain] == [days_from_today(-2), days_from_today(-2)]
    assert corrected.date_text in officers.text(client.get(decision.get_absolute_url()))
    assert get_edition_state(case) == EditionState.IN_FORCE
    assert approval_status.public_pin(case.edition)
    assert integrity.verify().is_whole


def test_terms_leave_out_meeting_procedure(case):
    clerk = signed_in(case.clerk, "Governance officer")
    terms = case.body.terms.get()
    add_url = reverse("governance_admin:terms-new", args=[case.body.pk])
    labels = [Terms._meta.get_field(name).verbose_name for name in ("quorum", "papers_days", "confirming")]
    for url in (add_url, reverse("governance_admin:record", args=["terms", terms.pk])):
        page = officers.text(clerk.get(url)).lower()
        assert [label for label in labels if label in page] == []

    submit_action(
        clerk,
        "terms",
        terms,
        "edit",
        legal_kind=terms.legal_kind,
        valid_from=days_from_today(-9),
        valid_to=days_from_today(-1),
    )
    clerk.post(add_url, {"legal_kind": terms.legal_kind, "valid_from": days_from_today()})

    assert [each.valid_from for each in case.body.terms.all()] == [days_from_today(-9), days_from_today()]


@pytest.mark.parametrize(("outcome", "is_refused"), [("approved", False), ("deferred", True)])
def test_correcting_an_outcome_keeps_the_boards_wording(case, outcome, is_refused):
    wording = "That the strategy be approved, and published in May."
    decision = record_decision(case, Outcome.REJECTED, wording=wording)

    form = CorrectDecisionForm({"outcome": outcome, "wording": wording, "reason": "Wrong outcome."}, about=decision)

    assert ("wording" in form.errors) == is_refused
    assert form["wording"].value() == wording


def test_the_wording_of_a_refusal_is_not_kept_for_an_approval(case):
    wording = "The strategy was not approved."
    decision = record_decision(case, Outcome.REJECTED, wording=wording)

    form = CorrectDecisionForm({"outcome": "approved", "wording": wording, "reason": "Wrong outcome."}, about=decision)

    assert form.has_error("wording", "wording_contradicts_outcome")


def test_a_slip_is_not_blamed_on_the_other_teams_minutes(case, client):
    decision = record_decision(case)
    correction = correct.correct_decision(decision=decision, wording="Agreed.", reason="Mistyped.", by=case.clerk)

    before, after = (
        client.get(each.get_absolute_url(), {"version": "earlier"}).text for each in (decision, correction)
    )

    assert "This record was corrected" in before
    assert "taken from the official record" not in before
    assert "taken from the official record" in after
    assert "minutes were corrected" not in before + after

    board = making.board("Own Board")
    wrong = making.settle(board, making.record(board, making.item(board, days_ago=2), Outcome.REJECTED))
    fields = {"kind": Decision.Kind.CORRECTION, "concerns": wrong, "reasons": "Misheard."}
    right = making.settle(board, making.record(board, making.item(board), **fields))
    assert "minutes were corrected" in client.get(right.get_absolute_url()).text


def test_the_home_page_invents_no_meeting_time(case):
    send(case, offset=9)

    page = signed_in(case.clerk, "Governance officer").get("/admin/").text

    assert "Another team publishes the agenda" in page
    assert format_time(time.min) not in page


def test_correction_counts_from_when_it_was_recorded(case):
    decision = record_decision(case, offset=-3)
    correction = correct.correct_decision(decision=decision, wording="Agreed.", reason="Mistyped.", by=case.clerk)

    assert Decision.records.still_valid(in_force_from=days_from_today()).get() == decision
    assert Decision.records.still_valid(in_force_from=days_from_today(1)).get() == correction
    assert amendments.get_decisions_effective_at_start().get() == decision
