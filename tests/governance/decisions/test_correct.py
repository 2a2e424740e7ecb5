"""A clerk corrects a decision without a later meeting. The edition and the public pages follow."""

import re
from datetime import timedelta

import pytest
import time_machine
from django.urls import reverse
from django.utils import timezone

from cms.integrations import decision_search
from governance.approvals.actions import historic
from governance.approvals.public import get_route_steps
from governance.audit import integrity
from governance.bodies.actions import appointments
from governance.core.redaction.actions import withhold
from governance.decisions.actions import confirm, correct, external, meeting_dates
from governance.decisions.conditions.actions import discharge, send_changes
from governance.decisions.confirmation_summary import build_summary
from governance.decisions.public.presenters import build_page
from governance.documents import approval_status
from governance.meetings.actions import private_session
from governance.meetings.exports import decision_notice
from governance.meetings.minutes.actions.minutes import confirm_minutes, publish_minutes
from governance.meetings.minutes.actions.notes import write_notes
from governance.meetings.minutes.exports import minutes
from governance.models import OPEN_STATES, Access, Basis, Body, Condition, Decision, LedgerPayload, Post
from governance.reports import sections
from governance.rules.types import Privacy, Resolution
from governance.states import EditionState, Outcome
from governance.ui.record_urls import get_detail_url, get_item_url
from signpost.dates import format_date
from signpost.exports.outline import as_text
from tests.factories import governance as making
from tests.governance.support import officers
from tests.governance.support.public_pages import history_url
from tests.governance.support.rejections import assert_rejected

REASON = "I chose the wrong outcome."


@pytest.fixture(scope="module")
def module_data(submitted_edition_data):
    return submitted_edition_data


def enter(board, decision, outcome, **changes):
    changes = {"conditions": []} | making.required_fields(outcome) | changes
    return correct.correct_decision(decision=decision, outcome=outcome, reason=REASON, by=board.clerk, **changes)


def fix(board, decision, outcome, **changes):
    return making.settle(board, enter(board, decision, outcome, **changes))


def state_of(edition):
    edition.refresh_from_db()
    return edition.state


def test_correction_waits_for_the_chair(client, send_board, wellbeing, edition):
    wrong = making.decide(send_board, edition, Outcome.REJECTED)
    assert_rejected("reason_required", correct.correct_decision, decision=wrong, reason=" ", by=send_board.clerk)
    assert correct.validate_correct_decision(decision=wrong, by=send_board.lead)

    correction = enter(send_board, wrong, Outcome.APPROVED)

    assert ("Reason for correction", REASON) in build_summary(correction)
    assert state_of(edition) == EditionState.REJECTED
    assert [each["id"] for each in client.get("/decisions.json").json()["decisions"]] == [wrong.pk]
    assert_rejected("confirmer_is_recorder", confirm.confirm_decision, decision=correction, by=send_board.clerk)
    assert_rejected("correction_pending", enter, board=send_board, decision=wrong, outcome=Outcome.DEFERRED)
    fix(send_board, correction, Outcome.APPROVED, wording="That it be approved.")
    assert making.pending_submission(edition).body == wellbeing.body
    assert LedgerPayload.objects.filter(canonical__contains=REASON).count() == 2
    assert integrity.verify().is_whole


def test_chair_is_not_shown_a_withheld_reason(send_board, edition):
    correction = enter(send_board, making.decide(send_board, edition), Outcome.DEFERRED)
    chair = officers.signed_in(send_board.chair, role=officers.GROUPS["chair"])
    url = reverse("governance_admin:act", args=["decision", correction.pk, "confirm"])
    assert REASON in chair.get(url).text

    withhold(subject=correction, ground="personal", by=making.council_officer(Post.MONITORING_OFFICER))

    assert REASON not in chair.get(url).text
    assert REASON not in str(build_summary(correction))


def test_edition_follows_corrections_back_and_forth(send_board, wellbeing, edition):
    deferred = fix(send_board, making.decide(send_board, edition), Outcome.DEFERRED)
    assert making.pending_submission(edition).body == send_board.body

    fix(send_board, deferred, Outcome.APPROVED)

    making.decide(wellbeing, edition)
    assert edition.state == EditionState.IN_FORCE


@pytest.mark.release
def test_undoing_a_correction_restores_both_approvals(send_board, wellbeing, edition):
    first = making.decide(send_board, edition)
    making.decide(wellbeing, edition)
    start = edition.effective_on

    for _ in range(2):
        deferred = fix(send_board, first, Outcome.DEFERRED)
        assert state_of(edition) == EditionState.IN_GOVERNANCE
        first = fix(send_board, deferred, Outcome.APPROVED)

        assert state_of(edition) == EditionState.IN_FORCE
        assert edition.effective_on == start
        assert approval_status.public_pin(edition) == first.pin
        assert [step.detail.split(".")[0] for step in get_route_steps(edition)[:2]] == ["Approved", "Approved"]


@pytest.mark.release
@pytest.mark.parametrize("was_in_force", [False, True])
@pytest.mark.parametrize(
    ("outcome", "state"), [(Outcome.REJECTED, EditionState.REJECTED), (Outcome.REFERRED_BACK, EditionState.DRAFTING)]
)
def test_a_second_correction_ends_the_wait(was_in_force, outcome, state, send_board, wellbeing, edition):
    approval = making.decide(send_board, edition)
    if was_in_force:
        making.decide(wellbeing, edition)
    before = state_of(edition)

    ended = fix(send_board, fix(send_board, approval, Outcome.DEFERRED), outcome)

    assert state_of(edition) == state
    assert not send_board.body.submissions.filter(state__in=OPEN_STATES).exists()

    deferred = fix(send_board, ended, Outcome.DEFERRED)
    assert making.pending_submission(edition).body == send_board.body
    fix(send_board, fix(send_board, deferred, outcome), Outcome.APPROVED)
    assert state_of(edition) == before
    assert integrity.verify().is_whole


def test_a_second_correction_gives_way_to_a_newer_decision(send_board, wellbeing, edition):
    approval = making.decide(send_board, edition)
    making.decide(wellbeing, edition)
    deferred = fix(send_board, approval, Outcome.DEFERRED)
    making.decide(send_board, edition, Outcome.DEFERRED)

    fix(send_board, deferred, Outcome.REJECTED)

    assert state_of(edition) == EditionState.IN_GOVERNANCE


def test_edition_starts_on_the_sign_off_that_it_waited_for(send_board, wellbeing, edition):
    making.decide(send_board, edition)
    owed = [making.condition(suspensive=True)]
    approval = making.decide(wellbeing, edition, Outcome.APPROVED_WITH_CONDITIONS, conditions=owed)

    with time_machine.travel(timezone.now() + timedelta(days=30)):
        item = making.item(wellbeing)
        day = timezone.localdate(item.meeting.starts_at)
        said = {"wording": "Met.", "evidence": "A letter.", "shortfall_reason": "Urgent.", "decided_on": day}
        sign_off = discharge.discharge_condition(
            condition=approval.conditions.get(), agenda_item=item, by=wellbeing.clerk, **said
        )
        making.settle(wellbeing, sign_off)
        edition.refresh_from_db()
        assert edition.effective_on == day
        assert sign_off.decision_maker == wellbeing.body.name

        fix(wellbeing, approval, approval.outcome, conditions=owed, wording="Approved if met.")
        earlier = item.meeting.starts_at - timedelta(days=2)
        meeting_dates.correct_meeting(
            meeting=item.meeting, starts_at=earlier, place="Hall", reason=REASON, by=wellbeing.clerk
        )
        edition.refresh_from_db()
        assert edition.effective_on == timezone.localdate(earlier)


def test_correction_note_follows_the_date_and_outcome(client, send_board, edition):
    clerk = officers.signed_in(send_board.clerk, role=officers.GROUPS["clerk"])
    right = fix(send_board, making.decide(send_board, edition, Outcome.DEFERRED), Outcome.APPROVED)

    assert f"{right.date_text}: Approved. Corrected on" in clerk.get(get_detail_url(edition)).text
    assert f"{right.date_text}: approved. Corrected on" in officers.words(client.get(f"/decisions/{right.pk}/text/"))


@pytest.mark.release
def test_edition_in_force_returns_to_the_board_and_the_previous_one_is_restored(send_board, wellbeing, edition):
    previous = making.adopted(send_board, wellbeing, slug="2020")
    making.decide(send_board, edition)

    fix(wellbeing, making.decide(wellbeing, edition), Outcome.DEFERRED)

    assert state_of(previous) == EditionState.IN_FORCE
    assert state_of(edition) == EditionState.IN_GOVERNANCE
    assert not edition.page.live
    making.decide(wellbeing, edition)
    assert edition.state == EditionState.IN_FORCE


@pytest.mark.release
@pytest.mark.parametrize(("approvals", "mistaken"), [(1, 0), (2, 0), (2, 1)])
def test_forgotten_condition_recalls_the_edition_until_it_is_changed(
    send_board, wellbeing, edition, approvals, mistaken
):
    boards = [send_board, wellbeing]
    decisions = [making.decide(board, edition) for board in boards[:approvals]]
    board = boards[mistaken]
    change = making.condition(changes_text=True, discharging=Condition.Discharging.CHAIR)

    held = fix(board, decisions[mistaken], Outcome.APPROVED_WITH_CONDITIONS, conditions=[change])

    assert state_of(edition) == EditionState.IN_GOVERNANCE
    assert not approval_status.is_locked_for_approval(edition.page)
    making.write(edition, "Every child can travel to school.", author=send_board.lead)
    changed = send_changes.send_for_sign_off(decision=held, by=send_board.lead)
    reworded = fix(board, held, Outcome.APPROVED_WITH_CONDITIONS, conditions=[change], wording="Approved if changed.")
    making.settle(board, making.record_discharge(board, reworded.conditions.get()))
    if board == send_board:
        making.decide(wellbeing, edition)
    assert state_of(edition) == EditionState.IN_FORCE
    assert approval_status.public_pin(edition) == changed


def test_wrong_sign_off_takes_the_edition_out_of_force(send_board, wellbeing, edition):
    making.decide(send_board, edition)
    owed = making.condition(suspensive=True, discharging=Condition.Discharging.CHAIR)
    approval = making.decide(wellbeing, edition, Outcome.APPROVED_WITH_CONDITIONS, conditions=[owed])
    sign_off = making.settle(wellbeing, making.record_discharge(wellbeing, approval.conditions.get()))

    fix(wellbeing, sign_off, Outcome.REJECTED)

    assert state_of(edition) == EditionState.IN_GOVERNANCE
    making.settle(wellbeing, making.record_discharge(wellbeing, approval.conditions.get()))
    assert state_of(edition) == EditionState.IN_FORCE


@pytest.mark.release
def test_edition_adopted_by_a_correction_stays_readable_once_superseded(send_board, wellbeing, edition):
    making.decide(send_board, edition)
    correction = fix(wellbeing, making.decide(wellbeing, edition, Outcome.REJECTED), Outcome.APPROVED)

    making.adopted(send_board, wellbeing, slug="2030")

    assert state_of(edition) == EditionState.SUPERSEDED
    assert approval_status.public_pin(edition) == correction.pin
    too_late = {"outcome": Outcome.APPROVED_WITH_CONDITIONS, "conditions": [making.condition(suspensive=True)]}
    assert_rejected("condition_cannot_suspend", enter, board=wellbeing, decision=correction, **too_late)


@pytest.mark.parametrize("when", ["unconfirmed", "confirmed", "later meeting"])
@pytest.mark.parametrize("write", making.MINUTES_WRITERS)
def test_public_record_has_the_right_outcome_on_the_meetings_date(
    write, client, send_board, wellbeing, edition, submission, when
):
    item = making.item(send_board, submission, days_ago=5)
    wrong = making.record(send_board, item, Outcome.REJECTED, wording="That it be rejected.")
    if when != "unconfirmed":
        wrong = making.settle(send_board, wrong)
    publish_minutes(minutes=write(send_board, item.meeting, "Members thanked the author."), by=send_board.clerk)

    if when == "later meeting":
        values = {"kind": Decision.Kind.CORRECTION, "concerns": wrong, "reasons": REASON}
        making.settle(send_board, making.record(send_board, making.item(send_board), **values))
    else:
        fix(send_board, wrong, Outcome.APPROVED, wording=making.WORDING)

    [listed] = client.get("/decisions.json").json()["decisions"]
    assert listed["meeting_date"] == wrong.decided_on.isoformat()
    assert "Corrected on" in client.get("/decisions.csv").text
    assert not list(decision_search.build_public_documents([wrong.pk]))
    making.decide(wellbeing, edition)
    today = timezone.localdate()
    urls = ["/decisions/", f"/meetings/{item.meeting_id}/", wrong.get_absolute_url(), history_url(edition)]
    texts = [officers.words(client.get(url, follow=True)) for url in urls]
    texts.append(officers.words(client.get(f"/bodies/{send_board.body.slug}/")))
    texts.append(sections.approvals(edition, today))
    assert all(wrong.date_text in text for text in texts)
    written = making.read_minutes(item.meeting)
    assert "Members thanked the author." in written
    assert REASON not in written
    for text in (*texts, written, as_text(decision_notice.notice(item.meeting))):
        assert "rejected" not in text.lower()
        assert "approved" in text.lower()
        assert f"orrected on {format_date(today)}" in text


def test_minutes_change_only_under_the_corrected_item():
    values = {"number": "2", "title": "Plan", "old_lines": [], "old_labels": ["Lost"], "new_lines": ["Carried"]}

    edited = minutes.replace_decision("# 1. Plan B\nLost\n# 2. Plan\n# Debate\nLost, sadly\n# 3. C\nLost", **values)

    assert edited == "# 1. Plan B\nLost\n# 2. Plan\n# Debate\nCarried\n# 3. C\nLost"
    assert "Carried" in minutes.replace_decision("Minutes with no headings.", **values)


def test_private_decision_between_meetings_stays_private_until_opened(client, send_board):
    decision = making.decide_between_meetings(
        body=send_board.body,
        basis=Basis.CHAIRS_ACTION,
        decided_by=send_board.chair,
        clause="Part 3",
        title="Contract",
        outcome=Outcome.REJECTED,
        wording="Secret terms.",
        decided_on=timezone.localdate(),
        privacy=Privacy(access=Access.NOT_FOR_PUBLICATION, closed_reason="It is commercial."),
        public_title="A contract",
        public_wording="It was considered.",
        by=send_board.clerk,
    )
    for outcome in (Outcome.NOTED, Outcome.DEFERRED, Outcome.NOTED, Outcome.APPROVED):
        decision = fix(send_board, decision, outcome)

    assert not Decision.records.open().exists()
    assert [each["outcome"] for each in client.get("/decisions.json").json()["in_part"]] == [Outcome.APPROVED]
    private_session.make_decision_public(decision=decision, reason="It is signed.", by=send_board.clerk)
    assert list(Decision.records.open().latest_versions()) == [decision]


def test_decision_from_another_record_is_corrected_at_once(send_board):
    board = making.board("Joint Committee", official_record=Body.OfficialRecord.EXTERNAL)
    edition = making.draft(send_board, slug="2030")
    submission = making.submit(edition, making.route(board), send_board)
    resolution = Resolution(outcome=Outcome.APPROVED, wording=making.WORDING, decided_on=timezone.localdate())
    wrong = external.record_external_decision(
        body=board.body, submission=submission, resolution=resolution, by=board.clerk
    )
    appointments.appoint(
        person=send_board.lead, body=board.body, post=Post.CLERK, valid_from=making.LONG_AGO, by=making.BY
    )
    assert_rejected("recorder_is_lead", correct.correct_decision, decision=wrong, reason=REASON, by=send_board.lead)

    held = enter(board, wrong, Outcome.APPROVED_WITH_CONDITIONS, conditions=[making.condition(changes_text=True)])

    assert state_of(edition) == EditionState.IN_GOVERNANCE
    assert list(Decision.records.open().latest_versions()) == [held]
    enter(board, enter(board, held, Outcome.DEFERRED), Outcome.APPROVED)
    assert state_of(edition) == EditionState.IN_FORCE


def test_one_button_opens_a_prefilled_form_that_needs_a_change(send_board, edition):
    clerk = officers.signed_in(send_board.clerk, role=officers.GROUPS["clerk"])
    wrong = making.decide(send_board, edition, Outcome.APPROVED_WITH_CONDITIONS)
    imported = historic.record_imported_decision(
        body=send_board.body, title="Old", outcome=Outcome.NOTED, source="Minutes", by=send_board.clerk
    )
    for page in (get_detail_url(wrong), get_item_url(wrong.agenda_item), get_detail_url(imported)):
        assert len(re.findall(r"/decision/[^>]*>Correct</a>", clerk.get(page).text)) == 1
    url = reverse("governance_admin:act", args=["decision", wrong.pk, "correct-record"])
    form = clerk.get(url).context["form"]
    fields = [field for part in (form, form.conditions.management_form, *form.subforms) for field in part]
    data = {field.html_name: field.value() for field in fields if field.value()} | {"reason": REASON}

    assert clerk.post(url, data).context["form"].has_error("__all__", "nothing_changed")
    data["outcome"] = Outcome.DEFERRED
    assert clerk.post(url, data).context["form"].has_error("wording", "wording_contradicts_outcome")
    response = clerk.post(url, data | {"wording": "That it be deferred."})

    correction = wrong.later.get()
    assert response.url == get_detail_url(correction)
    assert not correction.conditions.exists()


def test_lead_and_old_links_follow_an_edition_out_of_force(
    client, send_board, wellbeing, edition, mailoutbox, django_capture_on_commit_callbacks
):
    making.decide(send_board, edition)
    assert client.get(edition.get_absolute_url()).status_code == 404
    wrong = making.decide(wellbeing, edition)

    with django_capture_on_commit_callbacks(execute=True):
        fix(wellbeing, wrong, Outcome.DEFERRED)

    [email] = [each for each in mailoutbox if "has been corrected" in each.subject]
    assert "no longer in force" in email.body
    assert f"waiting for a decision of the {wellbeing.body}" in email.body
    assert client.get(edition.get_absolute_url()).url == edition.document.get_absolute_url()


@pytest.mark.release
@pytest.mark.parametrize(("answer", "state"), [("yes", EditionState.IN_FORCE), ("no", EditionState.IN_GOVERNANCE)])
def test_clerk_says_whether_a_reworded_condition_is_still_met(send_board, wellbeing, edition, answer, state):
    making.decide(send_board, edition)
    change = making.condition(changes_text=True, discharging=Condition.Discharging.CHAIR)
    wrong = making.decide(wellbeing, edition, Outcome.APPROVED_WITH_CONDITIONS, conditions=[change])
    making.write(edition, "Every child can travel to school.", author=send_board.lead)
    changed = send_changes.send_for_sign_off(decision=wrong, by=send_board.lead)
    sign_off = making.settle(wellbeing, making.record_discharge(wellbeing, wrong.conditions.get()))
    clerk = officers.signed_in(wellbeing.clerk, role=officers.GROUPS["clerk"])
    url = reverse("governance_admin:act", args=["decision", wrong.pk, "correct-record"])
    form = clerk.get(url).context["form"]
    fields = [field for part in (form, form.conditions.management_form, *form.subforms) for field in part]
    data = {field.html_name: field.value() for field in fields if field.value()}
    data |= {"reason": "Typo.", "condition-0-text": "Add transport."}

    assert clerk.post(url, data).context["form"].subforms[0].has_error("still_met", "required")
    clerk.post(url, data | {"condition-0-still_met": answer})
    correction = making.settle(wellbeing, correct.find_unconfirmed_correction(wrong))

    assert state_of(edition) == state
    assert correction.conditions.get().text == "Add transport."
    assert integrity.verify().is_whole
    if answer == "yes":
        assert approval_status.public_pin(edition) == changed
        assert build_page(correction).on_a_later_text == sign_off
        assert build_page(correction).difference is None
        assert build_page(sign_off).on_a_later_text is None
        fix(wellbeing, sign_off, Outcome.REJECTED)
        assert state_of(edition) == EditionState.IN_GOVERNANCE


def test_date_between_meetings_changes_once_confirmed(send_board):
    today = timezone.localdate()
    earlier = today - timedelta(days=3)
    wrong = making.decide_between_meetings(
        body=send_board.body,
        basis=Basis.CHAIRS_ACTION,
        decided_by=send_board.chair,
        clause="Part 3",
        title="Contract",
        outcome=Outcome.APPROVED,
        wording="Agreed.",
        decided_on=today,
        by=send_board.clerk,
    )
    making.settle(send_board, wrong)
    values = {"decision": wrong, "reason": REASON, "by": send_board.clerk}
    assert_rejected(
        "decision_maker_not_chair", correct.correct_decision, decided_on=making.LONG_AGO - timedelta(days=1), **values
    )

    correction = correct.correct_decision(decided_on=earlier, **values)
    assert Decision.records.get(pk=wrong.pk).decided_on == today

    making.settle(send_board, correction)
    assert Decision.records.get(pk=correction.pk).date_text == format_date(earlier)


def test_approved_notes_show_the_corrected_decision(send_board, submission):
    item = making.item(send_board, submission, days_ago=5)
    wrong = making.settle(send_board, making.record(send_board, item, Outcome.REJECTED, wording="That it be rejected."))
    draft = write_notes(meeting=item.meeting, notes={f"note_{item.pk}": "<p>Thanks.</p>"}, by=send_board.clerk)
    confirm_minutes(minutes=draft, at_meeting=making.item(send_board).meeting, by=send_board.clerk)

    fix(send_board, wrong, Outcome.APPROVED, wording=making.WORDING)

    printed = str(minutes.minutes(item.meeting).parts)
    assert "rejected" not in printed
    assert printed.index("Thanks.") < printed.index(making.WORDING)
