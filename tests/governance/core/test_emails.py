"""Governance emails are sent on commit, to the right people, and name only what is not exempt or redacted."""

from datetime import timedelta
from functools import partial
from io import StringIO

import pytest
from django.contrib.auth import get_user_model
from django.core.management import call_command
from django.urls import reverse
from django.utils import timezone

from cms.weekly_email import presenters
from governance.approvals.actions import adopt, submit
from governance.audit import integrity, timeline
from governance.bodies.actions import appointments, memberships
from governance.core import emails
from governance.core.redaction.actions import withhold
from governance.decisions.actions import confirm
from governance.decisions.actions.meeting_dates import correct_meeting
from governance.decisions.conditions.actions import send_changes
from governance.decisions.conditions.actions.review_changes import review_changes
from governance.meetings.actions import action_items, agenda, papers, schedule, status
from governance.models import Access, Basis, Condition, Decision, LegalKind, MeetingAction, Post, Seat
from governance.scrutiny.actions import recommendations
from governance.states import ConditionState, Outcome
from signpost.mail import mute_notifications
from tests.factories import governance as making
from tests.governance.support import officers

pytestmark = pytest.mark.django_db


@pytest.fixture(scope="module")
def module_data(one_board):
    return one_board


@pytest.fixture
def sent(mailoutbox, django_capture_on_commit_callbacks):
    """Call a function, run its commit hooks and return the emails sent as (address, subject, body)."""

    def run(function, **arguments):
        mailoutbox.clear()
        with django_capture_on_commit_callbacks(execute=True):
            function(**arguments)
        return [(*mail.to, mail.subject, mail.body) for mail in mailoutbox]

    return run


@pytest.fixture
def overdue(send_board):
    """An action that was due yesterday, whose owner has an account."""
    owner = making.person("Olu Owner", signs_in=True)
    action = action_items.assign_action(
        body=send_board.body,
        text="Write to the schools",
        owner=owner,
        due_on=timezone.localdate(),
        by=send_board.clerk,
    )
    action.due_on -= timedelta(days=1)
    making.save_without_ledger(action)
    return action


def test_submission_emails_only_the_clerk_and_names_the_draft(send_board, sent):
    get_user_model().objects.create_superuser("root@example.org")
    edition = making.draft(send_board, titled="Travel policy")

    (mail,) = sent(submit.submit_edition, edition=edition, route=making.route(send_board), by=send_board.lead)

    assert mail[0] == send_board.clerk.user.email
    assert reverse("governance_admin:edition", args=[edition.pk]) in mail[2]
    assert "Travel policy" in mail[1]


def test_exempt_and_redacted_records_have_no_safe_name(send_board, edition, item, monitoring):
    decision = making.record(send_board, item, Outcome.APPROVED_WITH_CONDITIONS, conditions=[making.condition()])
    condition = decision.conditions.get()
    assert emails.get_safe_name(condition) == condition.text
    withhold(subject=condition, ground="personal", by=monitoring)
    assert emails.get_safe_name(condition) == ""

    rows = [edition, item, decision, decision.pin]
    assert [emails.get_safe_name(row) for row in rows] == [row.title for row in rows]
    for row in (item, item.submission):
        row.access = Access.EXEMPT
        making.save_without_ledger(row)
    assert {emails.get_safe_name(row) for row in rows} == {""}


def test_members_are_emailed_when_papers_are_published(send_board, sent):
    member = making.person("Mia Member", signs_in=True)
    memberships.seat_member(
        person=member, body=send_board.body, seat=Seat.NHS, valid_from=making.LONG_AGO, by=making.BY
    )
    meeting = schedule.schedule_meeting(
        body=send_board.body, starts_at=timezone.now() + timedelta(days=14), by=send_board.clerk
    )
    agenda.list_item(meeting=meeting, title="Short breaks", recommendation="To note.", by=send_board.clerk)

    (mail,) = sent(papers.publish_papers, meeting=meeting, by=send_board.clerk)

    assert mail[0] == member.user.email
    assert mail[1].startswith("Agenda published: ")
    assert f"/meetings/{meeting.pk}/" in mail[2]
    assert "Short breaks" not in mail[2]

    (mail,) = sent(
        correct_meeting,
        reason="Room clash.",
        meeting=meeting,
        starts_at=meeting.starts_at,
        place="Council House",
        by=send_board.clerk,
    )
    assert mail[1].startswith("Change of venue: ")
    assert "Council House" in mail[2]


def test_chair_is_emailed_on_recording_and_lead_officer_on_confirmation(send_board, wellbeing, item, sent):
    on_record = sent(making.record, before=send_board, agenda_item=item)
    decision = item.decisions.get()
    on_confirm = sent(confirm.confirm_decision, decision=decision, by=send_board.chair)

    assert [mail[0] for mail in on_record] == [send_board.chair.user.email]
    assert sorted(mail[0] for mail in on_confirm) == sorted([send_board.lead.user.email, wellbeing.clerk.user.email])
    assert f"{decision.title}: approved" in on_record[0][2]
    assert f"Approved: {item.submission.passage.edition} (SEND Board)" in [mail[1] for mail in on_confirm]


def test_emails_leave_out_a_redacted_decision_and_its_outcome(send_board, item, monitoring, sent):
    decision = making.record(send_board, item, Outcome.REJECTED)
    withhold(subject=decision, ground="personal", by=monitoring)

    (mail,) = sent(confirm.confirm_decision, decision=decision, by=send_board.chair)

    for secret in ("strategy", decision.resolved):
        assert secret not in (mail[1] + mail[2]).lower()


def test_delegated_decision_maker_is_asked_to_confirm(send_board, sent):
    officer = making.person("Director of Education", signs_in=True)
    appointments.appoint(
        person=officer, body=send_board.body, post=Post.SCRUTINY_OFFICER, valid_from=making.LONG_AGO, by=making.BY
    )

    messages = sent(
        making.decide_between_meetings,
        body=send_board.body,
        basis=Basis.DELEGATED,
        decided_by=officer,
        clause="Part 3",
        title="The lease",
        outcome=Outcome.APPROVED,
        wording="Renewed.",
        decided_on=timezone.localdate(),
        by=send_board.clerk,
    )

    assert {mail[0] for mail in messages} == {officer.user.email, send_board.chair.user.email}


def test_muted_notifications_send_nothing(send_board, item, sent):
    def entered():
        with mute_notifications():
            making.record(send_board, item)

    assert sent(entered) == []


def test_mail_failure_does_not_undo_decision(send_board, item, sent, monkeypatch):
    def fails(*args, **kwargs):
        raise ConnectionRefusedError

    monkeypatch.setattr("django.core.mail.backends.locmem.EmailBackend.send_messages", fails)

    assert sent(making.record, before=send_board, agenda_item=item) == []
    assert item.decisions.exists()


@pytest.mark.usefixtures("every_day_is_a_working_day")
def test_an_overdue_action_is_chased_once_a_week(send_board, overdue, sent):
    (mail,) = sent(call_command, command_name="remind", stdout=(output := StringIO()))
    again = sent(call_command, command_name="remind", stdout=StringIO())

    assert mail[0] == overdue.owner.user.email
    assert mail[1] == "Your SEND tasks: 1 late"
    assert "Write to the schools" in mail[2]
    assert output.getvalue() == "1 weekly email sent\n"
    assert again == []
    assert MeetingAction.objects.get().chased_on == timezone.localdate()
    assert timeline.of_record(overdue)[-1].sentence.startswith("The command “remind” reminded the owner")


@pytest.mark.usefixtures("every_day_is_a_working_day")
def test_responder_is_reminded_of_unanswered_recommendation(sent):
    scrutiny, executive = making.board("Scrutiny", kind=LegalKind.SCRUTINY), making.cabinet()
    responder = making.person("Rhys Responder", signs_in=True)
    appointments.appoint(
        person=responder, body=executive.body, post=Post.RESPONDER, valid_from=making.LONG_AGO, by=making.BY
    )
    asked_at = making.item(scrutiny, days_ago=90)
    day = timezone.localdate(asked_at.meeting.starts_at)
    unanswered, answered = (
        recommendations.recommend(
            agenda_item=asked_at, to=executive.body, text=text, received_on=day, by=scrutiny.clerk
        )
        for text in ("Publish waiting times.", "Ask the schools.")
    )
    recommendations.answer(action=answered, answer="We did.", answered_on=day, by=responder)

    bodies = {address: body for address, _, body in sent(call_command, command_name="remind", stdout=StringIO())}

    assert unanswered.text in bodies[responder.user.email]
    assert answered.text not in bodies[responder.user.email]
    unanswered.refresh_from_db()
    assert unanswered.chased_on == timezone.localdate()


@pytest.mark.usefixtures("every_day_is_a_working_day")
def test_a_condition_that_falls_due_is_chased_once(send_board, submission, sent):
    owner = making.person("Olu Owner", signs_in=True)
    officers.signed_in(owner, role="Action owner")
    owed = making.condition(owner=owner, due_on=timezone.localdate() + timedelta(days=3))
    making.decide(send_board, submission.passage.edition, Outcome.APPROVED_WITH_CONDITIONS, conditions=[owed])

    first = sent(call_command, command_name="remind", stdout=StringIO())
    again = sent(call_command, command_name="remind", stdout=StringIO())

    assert [mail[0] for mail in first] == [owner.user.email]
    assert owed.text in first[0][2]
    assert Condition.objects.get().decision.get_absolute_url() in first[0][2]
    assert again == []
    assert integrity.verify().is_whole


@pytest.mark.usefixtures("every_day_is_a_working_day")
def test_condition_discharged_during_reminder_run_stays_met(send_board, submission, monkeypatch):
    """Writing an email is slow, so the clerk may record a discharge meanwhile."""
    owner = making.person("Olu Owner", signs_in=True)
    due = {"owner": owner, "due_on": timezone.localdate(), "discharging": Condition.Discharging.CHAIR}
    owed = [
        making.condition(text=text, **due) for text in ("That the costs are agreed.", "That the schools are asked.")
    ]
    edition = submission.passage.edition
    decision = making.decide(send_board, edition, Outcome.APPROVED_WITH_CONDITIONS, conditions=owed)
    _, second = decision.conditions.order_by("number")

    def build_sections(tasks, today):
        monkeypatch.undo()
        discharge = making.record_discharge(send_board, second)
        making.settle(send_board, discharge)
        return presenters.build_sections(tasks, today)

    monkeypatch.setattr(presenters, "build_sections", build_sections)
    call_command("remind", stdout=StringIO())

    second.refresh_from_db()
    assert second.state == ConditionState.MET


def test_chairs_email_links_to_the_confirmation_page(send_board, item, sent):
    (mail,) = sent(making.record, before=send_board, agenda_item=item)

    assert reverse("governance_admin:decision-confirm", args=[item.decisions.get().pk]) in mail[2]


def test_cancellation_is_emailed_only_if_papers_were_published(send_board, sent):
    member = making.person("Mia Member", signs_in=True)
    memberships.seat_member(
        person=member, body=send_board.body, seat=Seat.NHS, valid_from=making.LONG_AGO, by=making.BY
    )
    starts_at = timezone.now() + timedelta(days=14)
    unpublished, published = [
        schedule.schedule_meeting(
            body=send_board.body, starts_at=starts_at + timedelta(hours=hour), by=send_board.clerk
        )
        for hour in (0, 1)
    ]
    agenda.list_item(meeting=published, title="Short breaks", recommendation="To note.", by=send_board.clerk)
    papers.publish_papers(meeting=published, by=send_board.clerk)

    assert sent(status.cancel_meeting, meeting=unpublished, reason="Snow.", by=send_board.clerk) == []
    (mail,) = sent(status.cancel_meeting, meeting=published, reason="Sam is ill.", by=send_board.clerk)

    assert (mail[0], mail[1].startswith("Cancelled: ")) == (member.user.email, True)
    assert "Sam" not in mail[1] + mail[2]


def test_someone_with_two_posts_gets_one_email_with_both_parts(send_board, wellbeing, item, sent):
    lead = send_board.lead
    appointments.appoint(person=lead, body=wellbeing.body, post=Post.CLERK, valid_from=making.LONG_AGO, by=making.BY)

    messages = sent(confirm.confirm_decision, decision=making.record(send_board, item), by=send_board.chair)

    (body,) = [body for address, _, body in messages if address == lead.user.email]
    assert "The outcome is: approved." in body
    assert "add it to an agenda" in body


def test_decisions_confirmed_together_share_an_email(send_board, route, item, sent):
    other = making.submit(making.draft(send_board, slug="2030", titled="Travel policy"), route, send_board)
    second = agenda.list_item(meeting=item.meeting, submission=other, by=send_board.clerk)
    decisions = [making.record(send_board, each, Outcome.REFERRED_BACK) for each in (item, second)]

    (mail,) = sent(confirm.confirm_decisions, decisions=decisions, by=send_board.chair)

    assert mail[2].count("is a draft again") == mail[2].count(decisions[0].reasons) == 2


@pytest.fixture
def answer(send_board, edition, sent):
    """Return a function with which the chair answers the changes made under the last board's condition."""
    making.submit(edition, making.route(send_board), send_board)
    officers.signed_in(send_board.chair, role="Chair")
    asked = making.condition(changes_text=True, suspensive=True, discharging=Condition.Discharging.CHAIR)
    decision = making.decide(send_board, edition, Outcome.APPROVED_WITH_CONDITIONS, conditions=[asked])
    making.write(edition, "Every child can travel.", author=send_board.lead)
    version = send_changes.send_for_sign_off(decision=decision, by=send_board.lead)
    return partial(sent, review_changes, condition=decision.conditions.get(), version=version, by=send_board.chair)


def test_last_sign_off_tells_the_lead_once_that_it_is_in_force(answer):
    (mail,) = answer(is_met=True)

    assert mail[1].startswith("Now in force.")
    assert mail[2].count("is in force from") == 1


def test_returned_changes_carry_the_comment_and_are_not_called_rejected(answer):
    (mail,) = answer(is_met=False, comment="Say who pays.")

    assert "The chair’s comment: Say who pays." in mail[2]
    assert "condition not met" in str(Decision.records.latest("pk"))


def test_lead_is_told_when_it_comes_into_force_later(send_board, sent):
    edition = making.adopted(send_board, after_days=10)

    with making.clock(timezone.now() + timedelta(days=11)):
        (mail,) = sent(adopt.bring_into_force, edition=edition, by=making.BY)

    assert mail[:2] == (send_board.lead.user.email, f"“{edition.title}” is now in force")
