"""An action that is completed after the next plan has copied it."""

from datetime import date

import pytest
from django.urls import reverse

from governance.approvals.actions import adopt
from governance.documents import draft_diff
from governance.plan import selectors
from governance.plan.actions import amendments, progress, years
from governance.plan.outturn.actions import publish_outturn
from governance.plan.outturn.selectors import draft_outturn
from governance.plan.rounds.actions.rounds import open_round
from governance.plan.rounds.selectors import list_requested
from tests.governance.plan.outturn.support import on
from tests.governance.support.approval_rounds import BY
from tests.governance.support.todo import get_tasks

TODAY = date(2024, 9, 10)
NEXT_SEPTEMBER = date(2025, 9, 1)


@pytest.fixture(autouse=True)
def september(next_plan):
    with on("2024-09-10"):
        adopt.bring_due_into_force(by=BY)
        next_plan.edition.refresh_from_db()
        yield


def report(action, status):
    return progress.add_update(action=action, status=status, text="The latest news.", by=BY)


def count_carried(priority):
    return sum(progress.counts_as_carried for progress in priority.actions)


def list_due(plan):
    return [owned.action for owned in selectors.actions_owned_by(plan.owner) if owned.is_update_due]


def count(plan):
    """Return the new plan's actions, how many it says were carried over, and how many the outturn says."""
    [priority] = selectors.priorities_with_progress(plan.following)
    return len(priority.actions), count_carried(priority), len(draft_outturn(plan.year, TODAY).carried_to)


def test_the_copy_leaves_the_counts_until_the_completion_is_corrected(plan):
    assert count(plan) == (1, 1, 1)
    report(plan.late, "complete")
    assert count(plan) == (0, 0, 0)
    assert draft_diff.compare(plan.following.edition).is_same

    report(plan.late, "amber")
    assert count(plan) == (1, 1, 1)


def test_only_later_work_on_the_copy_keeps_it_in_the_plan(plan):
    report(plan.copy, "green")
    report(plan.late, "complete")
    assert count(plan) == (0, 0, 0)

    report(plan.copy, "green")
    assert count(plan) == (1, 0, 0)


def test_nobody_is_asked_about_the_copy(cast, plan):
    with on("2025-01-10"):
        assert list_due(plan) == [plan.copy]
    report(plan.late, "complete")
    with on("2025-01-10"):
        assert list_due(plan) == []
        dates = {"starts_on": date(2024, 9, 1), "ends_on": date(2024, 12, 31), "due_on": date(2025, 1, 31)}
        autumn = open_round(year=plan.following, name="Autumn", **dates, by=cast.lead)

        assert plan.copy not in [item.subject for item in list_requested(autumn)]
        assert plan.copy not in [owned.action for owned in selectors.actions_owned_by(plan.owner)]


def test_the_copy_says_when_it_was_completed(client, lead, plan):
    report(plan.late, "complete")

    public = client.get(plan.copy.priority.get_absolute_url())
    for page in (public, lead.get(reverse("plan_admin:year", args=[plan.following.pk]))):
        assert "Already completed" in page.text
        assert "Completed on 10 September 2024 under an earlier plan" in page.text


def test_a_withdrawn_copy_is_not_called_dropped(cast, plan):
    report(plan.late, "complete")
    amendments.withdraw_action(action=plan.copy, reason="It was finished.", by=cast.lead)

    assert draft_outturn(plan.following, NEXT_SEPTEMBER).outcomes == {}


def test_a_revision_keeps_the_copy_so_that_it_can_come_back(cast, plan):
    completion = report(plan.late, "complete")
    revised = years.start_revision(year=plan.following, reason="Less money.", by=cast.lead)
    progress.remove_update(update=completion, by=cast.lead)

    assert count_carried(selectors.priorities_with_progress(revised)[0]) == 1


def test_the_lead_is_asked_to_correct_a_published_outturn(cast, plan):
    def count_tasks():
        return sum(task.sentence.startswith("Correct the outturn: 1 action") for task in get_tasks(cast.lead, on=TODAY))

    publish_outturn(year=plan.year, by=cast.lead)
    report(plan.late, "amber")
    assert count_tasks() == 0
    report(plan.late, "complete")
    assert count_tasks() == 1
    publish_outturn(year=plan.year, reason="The hub opened.", by=cast.lead)
    assert count_tasks() == 0
