"""An edition has one next step, wherever it is shown."""

from datetime import timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from governance.decisions.conditions.actions import send_changes
from governance.documents.actions import reviews
from governance.meetings.actions import agenda, papers, schedule
from governance.models import Condition
from governance.states import Outcome
from tests.factories import governance as making
from tests.governance.support import approval_rounds, officers, todo
from tests.governance.support.edition_page import module_data, page, tab
from tests.governance.support.next_step import assert_same_step
from tests.governance.support.next_steps import get_step

__all__ = ["module_data"]  # imported fixtures

pytestmark = pytest.mark.django_db


def check(edition, title, person, *, is_task=True):
    client = officers.signed_in(person)
    assert_same_step(
        title,
        url=page(edition),
        page=client.get(page(edition)).text,
        tracker=client.get(reverse("governance_admin:editions")).text,
        home=client.get("/admin/").text if is_task else None,
    )


def write(cast, edition, text):
    draft = approval_rounds.page_of(edition)
    draft.body = approval_rounds.body_of(text) if text else []
    draft.save_revision(user=cast.lead.user, clean=False)


def test_pages_agree_from_a_new_draft_to_its_meeting(cast, edition):
    write(cast, edition, "")
    check(edition, "Write the text", cast.lead)

    write(cast, edition, "Every child is heard.")
    check(edition, "Finish the draft and submit it", cast.lead)

    submission = approval_rounds.submit(cast, edition)
    check(edition, "Add a draft to an agenda", cast.clerk)

    starts_at = timezone.now() + timedelta(days=20)
    meeting = schedule.schedule_meeting(body=cast.board, starts_at=starts_at, by=cast.clerk)
    agenda.list_item(meeting=meeting, submission=submission, by=cast.clerk)
    check(edition, "Publish the papers", cast.clerk)

    papers.publish_papers(meeting=meeting, by=cast.clerk)
    with making.clock(starts_at - timedelta(minutes=1)):
        check(edition, "Hold the meeting", cast.clerk, is_task=False)
    with making.clock(starts_at + timedelta(minutes=1)):
        check(edition, "Record the outcome of item 1", cast.clerk)


def test_pages_agree_from_a_referral_to_a_review(cast, edition):
    approval_rounds.submit(cast, edition)
    approval_rounds.decide(cast, edition, Outcome.REFERRED_BACK)
    check(edition, "Revise the draft and resubmit it", cast.lead)

    write(cast, edition, "Every young person is heard.")
    approval_rounds.adopt(cast, edition)
    check(edition, "Set a review date", cast.lead)

    reviews.set_review(edition=edition, review_by=timezone.localdate() + timedelta(days=365), by=cast.lead)
    check(edition, "", cast.lead, is_task=False)

    reviews.set_review(edition=edition, review_by=timezone.localdate(), by=cast.lead)
    check(edition, "Review the document in force", cast.lead)

    reviews.begin_review(edition=edition, by=cast.lead)
    check(edition, "Close the review or start a new version", cast.lead)


def test_pages_agree_on_a_decision_to_confirm(cast, edition):
    approval_rounds.submit(cast, edition)
    approval_rounds.decide(cast, edition, confirmed=False)

    check(edition, "Confirm the decision", cast.chair)
    assert len(todo.get_tasks(cast.chair)) == 1


def test_pages_agree_on_a_condition(cast, edition):
    officers.signed_in(cast.chair)
    approval_rounds.submit(cast, edition)
    asked = making.condition(changes_text=True, suspensive=True, discharging=Condition.Discharging.CHAIR)
    decision = approval_rounds.decide(cast, edition, Outcome.APPROVED_WITH_CONDITIONS, conditions=[asked])
    check(edition, "Change the text", cast.lead)
    assert decision.conditions.get().text not in repr(get_step(edition))

    write(cast, edition, "Every child can travel.")
    send_changes.send_for_sign_off(decision=decision, by=cast.lead)
    check(edition, "Check the changes, then accept or return them", cast.chair)


@pytest.mark.parametrize("is_started", [False, True])
def test_a_late_review_is_a_late_task(cast, edition, is_started):
    due_on = timezone.localdate()
    approval_rounds.adopt(cast, edition)
    reviews.set_review(edition=edition, review_by=due_on, by=cast.lead)
    if is_started:
        reviews.begin_review(edition=edition, by=cast.lead)

    (task,) = todo.get_tasks(cast.lead, on=due_on + timedelta(days=456))

    assert (task.subject, task.on, task.is_deadline) == (edition, due_on, True)


def test_a_replacement_takes_over_the_review_and_its_deadline(cast, lead, edition):
    due_on = timezone.localdate()
    approval_rounds.adopt(cast, edition)
    reviews.set_review(edition=edition, review_by=due_on, by=cast.lead)
    assert "Start review" in lead.get(tab(edition, "more")).text

    replacement = approval_rounds.draft(cast, slug="2027")

    for url in (page(edition), tab(edition, "more"), "/admin/"):
        assert "Start review" not in lead.get(url).text
    (task,) = todo.get_tasks(cast.lead)
    assert (task.subject, task.on, task.is_deadline) == (replacement, due_on, True)


def test_a_draft_is_not_late_for_a_review_that_was_due_before_it_was_started(cast, edition):
    approval_rounds.adopt(cast, edition)
    reviews.set_review(edition=edition, review_by=timezone.localdate(), by=cast.lead)

    with making.clock(timezone.now() + timedelta(days=1591)):
        replacement = approval_rounds.draft(cast, slug="2027")
        assert get_step(replacement).due_on is None
        tracker = officers.words(officers.signed_in(cast.lead).get(reverse("governance_admin:editions")))

    assert "1591" not in tracker
    assert "Overdue" in tracker
