"""The governance dashboard and task list."""

from datetime import date, timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from governance.bodies.actions import appointments
from governance.documents.actions import reviews
from governance.meetings.actions import agenda, schedule, status
from governance.models import Edition, Meeting
from governance.states import EditionState, Outcome
from governance.ui.home_tasks import Task
from signpost.home.tasks import Group
from tests import accounts
from tests.factories import governance as making
from tests.governance.support import approval_rounds, officers, todo
from tests.governance.support.home_tasks import cast

__all__ = ["cast"]  # imported fixtures

pytestmark = pytest.mark.django_db


@pytest.fixture(scope="module")
def module_data(two_boards):
    return two_boards


@pytest.fixture
def submission(cast):
    return approval_rounds.submit(cast, approval_rounds.draft(cast))


def task_sentences(person) -> list[str]:
    return [each.sentence for each in todo.get_tasks(person)]


def test_the_lead_officer_has_a_draft_to_finish(cast):
    approval_rounds.draft(cast)

    assert task_sentences(cast.lead) == ["Finish the draft and submit it: Strategy 2026"]
    assert task_sentences(cast.clerk) == task_sentences(cast.chair) == []


def test_the_lead_officers_task_says_that_a_draft_was_referred_back(cast, submission):
    approval_rounds.decide(cast, submission.passage.edition, Outcome.REFERRED_BACK)

    assert task_sentences(cast.lead) == [
        "Revise the draft and resubmit it: Strategy 2026 (referred back by the SEND Board)"
    ]


def test_clerk_has_task_to_add_submission_to_agenda(cast, submission):
    assert task_sentences(cast.clerk) == ["Add a draft to an agenda: Strategy 2026 (SEND Board)"]
    assert task_sentences(cast.lead) == task_sentences(cast.chair) == []


def test_meeting_tasks_follow_its_status(cast, submission):
    soon = timezone.now() + timedelta(days=20)
    schedule.schedule_meeting(body=cast.board, starts_at=soon, by=cast.clerk)
    over = schedule.schedule_meeting(
        body=cast.board, starts_at=timezone.now() - timedelta(days=3), in_the_past=True, by=cast.clerk
    )
    agenda.list_item(meeting=over, submission=submission, by=cast.clerk)

    assert [sentence.partition(":")[0] for sentence in task_sentences(cast.clerk)] == [
        "Record the outcome of item 1",
        "Prepare the agenda",
    ]

    status.hold_meeting(meeting=over, by=cast.clerk)
    assert task_sentences(cast.clerk)[0].startswith("Record the outcome of item 1: Strategy 2026 (SEND Board")


def test_a_decision_is_due_from_the_chair_until_confirmed(cast, submission):
    approval_rounds.decide(cast, submission.passage.edition, confirmed=False)

    assert task_sentences(cast.chair) == ["Confirm the decision: Strategy 2026: approved"]
    assert task_sentences(cast.clerk) == []


def test_ended_appointment_has_no_tasks(cast, submission):
    today = timezone.localdate()
    for clerked in cast.clerk.appointments.all():
        appointments.end(dated=clerked, on=today - timedelta(days=1), by=approval_rounds.BY)

    assert task_sentences(cast.clerk) == []


def test_home_links_to_tasks_and_the_old_urls_lead_there(cast, submission):
    clerk = officers.signed_in(cast.clerk)
    url = f"{reverse('governance_admin:meeting-new')}?submission={submission.pk}"

    assert clerk.get("/admin/governance/").url == "/admin/"
    assert url in officers.text(clerk.get("/admin/"))
    assert url not in officers.text(accounts.signed_in("Editor").get(reverse("wagtailadmin_home")))


def test_dashboard_tells_an_account_with_no_person_that_it_is_read_only(cast, submission):
    shown = officers.text(accounts.signed_in("Auditor").get(reverse("wagtailadmin_home")))

    assert "read-only access and no tasks" in shown


def test_dashboard_shows_page_differences_after_integrity_check(cast):
    edition = approval_rounds.adopt(cast, approval_rounds.draft(cast))
    type(edition.page.specific).objects.filter(pk=edition.page_id).update(summary="Slipped in.")
    clerk = officers.signed_in(cast.clerk)
    assert "Pages that differ" not in officers.text(clerk.get(reverse("wagtailadmin_home")))

    clerk.post(reverse("governance_admin:ledger-verify"))

    shown = officers.text(clerk.get(reverse("wagtailadmin_home")))
    assert "Pages that differ" in shown
    assert "differs from the adopted version of Strategy 2026" in shown
    assert "Integrity check failed" not in shown


def test_dashboard_shows_a_failed_integrity_check(cast):
    cast.lead.name = "Slipped In"
    making.save_without_ledger(cast.lead)
    clerk = officers.signed_in(cast.clerk)

    clerk.post(reverse("governance_admin:ledger-verify"), follow=True)

    assert "Integrity check failed" in officers.text(clerk.get(reverse("wagtailadmin_home")))


@pytest.mark.parametrize(
    ("days", "is_deadline", "group", "when"),
    [
        (-30, True, Group.LATE, "Was due 16 May 2026"),
        (2, True, Group.DUE_SOON, "Due in 2 days"),
        (3, True, Group.DUE_SOON, "Due in 3 days"),
        (29, True, Group.DUE_SOON, "Due 14 July 2026"),
        (0, False, Group.DUE_SOON, ""),
        (-14, False, Group.LATE, "Waiting since 1 June 2026"),
    ],
)
def test_a_tasks_date_decides_its_group(days, is_deadline, group, when):
    today = date(2026, 6, 15)
    task = Task(today + timedelta(days=days), "Title", "Button", Meeting(), is_deadline=is_deadline)

    assert (task.get_group(today), task.describe_date(today)) == (group, when)


@pytest.mark.parametrize(("days", "group"), [(4, Group.DUE_SOON), (3, Group.URGENT), (-9, Group.URGENT)])
def test_publishing_an_agenda_is_urgent_once_its_deadline_is_near(cast, days, group):
    meeting = schedule.schedule_meeting(body=cast.board, starts_at=timezone.now() + timedelta(days=20), by=cast.clerk)
    (task,) = todo.get_tasks(cast.clerk)

    assert task.subject == meeting
    assert task.get_group(task.on - timedelta(days=days)) == group


def test_a_draft_with_no_deadline_is_never_late():
    task = Task(date(2026, 1, 1), "Title", "Button", Edition(state=EditionState.DRAFTING))

    assert task.get_group(date(2026, 6, 15)) == Group.DUE_SOON


def test_a_review_is_not_a_task_once_the_next_edition_is_submitted(cast):
    edition = approval_rounds.adopt(cast, approval_rounds.draft(cast))
    reviews.set_review(edition=edition, review_by=timezone.localdate(), by=cast.lead)
    assert task_sentences(cast.lead) == ["Review the document in force: Strategy 2026"]

    approval_rounds.submit(cast, approval_rounds.draft(cast, slug="2027"))

    assert task_sentences(cast.lead) == []
