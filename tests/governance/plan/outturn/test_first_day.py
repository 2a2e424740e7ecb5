"""A new plan takes effect on its first day."""

from datetime import date

from governance.approvals.actions import adopt
from governance.models import Edition
from governance.plan.actions.years import start_revision
from governance.states import EditionState
from tests.governance.plan.outturn.support import on
from tests.governance.support import approval_rounds
from tests.governance.support.approval_rounds import BY


def plan_in_force(day):
    with on(day):
        adopt.bring_due_into_force(by=BY)
    return Edition.objects.get(state=EditionState.IN_FORCE).plan_year


def test_a_plan_approved_in_july_waits_until_september(plan, next_plan):
    assert plan_in_force("2024-08-31") == plan.year
    assert plan_in_force("2024-09-01") == next_plan


def test_a_board_can_set_an_earlier_date(cast, plan):
    edition = plan.following.edition
    with on("2024-07-16"):
        approval_rounds.submit(cast, edition)
        approval_rounds.decide(cast, edition)
        approval_rounds.decide(cast, edition, effective_on=date(2024, 8, 1))

    assert plan_in_force("2024-08-01") == plan.following


def test_a_plan_that_an_earlier_release_started_early_keeps_its_date(cast, plan, monkeypatch):
    with on("2024-07-16"), monkeypatch.context() as patch:
        patch.setattr(adopt, "_find_default_start", lambda edition_id: None)
        edition = approval_rounds.adopt(cast, plan.following.edition)

    assert adopt.effective_date(edition.latest_passage) == date(2024, 7, 16)


def test_revising_the_old_plan_in_august_does_not_cancel_the_new_one(cast, plan, next_plan):
    with on("2024-08-06"):
        revised = start_revision(year=plan.year, reason="A new target.", by=cast.lead)
        approval_rounds.adopt(cast, revised.edition)

    assert plan_in_force("2024-08-31") == revised
    assert plan_in_force("2024-09-01") == next_plan


def test_a_revision_approved_after_its_year_does_not_displace_the_new_plan(cast, plan, next_plan):
    with on("2024-08-06"):
        revised = start_revision(year=plan.year, reason="A new target.", by=cast.lead)
    with on("2024-09-10"):
        adopt.bring_due_into_force(by=BY)
        approval_rounds.adopt(cast, revised.edition)

    assert plan_in_force("2024-09-11") == next_plan
