"""The public pages of a plan: its position, amendments, editions and status history."""

from datetime import date, timedelta

import pytest
from bs4 import BeautifulSoup
from django.utils import timezone

from cms.launch.demo.dates import as_of
from governance.action_statuses import STATUSES
from governance.indicators.actions import save_indicator
from governance.models import Decision, Indicator, PlanYear, ReportingRound
from governance.plan.actions import amendments, content, progress, years
from governance.plan.public.blocks import PlanPriorityBlock
from governance.plan.public.presenters import Overview, Timeline
from governance.plan.rounds.actions import rounds
from governance.plan.trajectory import Trajectory, Verdict
from signpost.dates import format_date
from tests.governance.support import approval_rounds, large_plans, officers, plans


@pytest.fixture(scope="module")
def module_data(module_db):
    cast = approval_rounds.boards()
    plan, by = plans.draft_plan(cast), cast.lead
    second = content.add_action(priority=plan.priority, title="Travel training", due_on=plan.year.ends_on, by=by)
    content.add_priority(year=plan.year, title="Transport", origin=plan.priority.origin, by=by)
    for title in ("Hidden", "Interns", "Employers"):
        indicator = Indicator(slug=title.lower(), title=title, is_public=title != "Hidden")
        save_indicator(indicator=indicator, by=by)
        content.add_measure(priority=plan.priority, indicator=indicator, baseline=10, target=20, by=by)
    approval_rounds.adopt(cast, plan.year.edition)
    longer = large_plans.build(cast, priorities=1, actions=1, closed_rounds=2)
    return {"cast": cast, "plan": plan, "second": second, "longer": longer}


@pytest.fixture
def second(initial_data):
    return initial_data["second"]


@pytest.fixture
def read(client):
    return lambda row: officers.words(client.get(row.get_absolute_url()))


def report(action, status, **more):
    progress.add_update(action=action, status=status, text="Progress.", by=approval_rounds.BY, **more)


def test_the_plan_leads_with_its_position_and_gives_a_shared_origin_once(read, plan, second):
    assert "We have planned 2 actions, with no progress reported yet." in read(plan.year)
    report(plan.action, "complete")
    report(second, "red")

    page = read(plan.year)

    assert "We have completed 1 of our 2 actions. No actions are late. 1 action is at risk or off track." in page
    news, behind = page[: page.index("Priority 1")].split("What has happened lately")[1].split("What is behind")
    assert f"{plan.action.title} Progress. Complete" in news
    assert "Travel training Progress. Off track: due" in behind
    assert "Travel training" not in news
    assert "Off track: Travel training" in page
    assert "Priorities 1 and 2 Raised by families" in page
    assert page.count("Raised by families") == 1


def test_a_rescheduled_action_is_listed_as_late_although_it_is_on_track(read, cast, plan, second):
    first_due, by = plan.year.ends_on - timedelta(5), cast.lead
    fair = amendments.add_action(priority=plan.priority, title="Fair", due_on=first_due, reason="New.", by=by).action
    amendments.reschedule_action(action=fair, due_on=plan.year.ends_on, reason="No staff.", by=by)
    report(fair, "green")
    report(second, "complete")

    with as_of(timezone.localtime() + (first_due - timezone.localdate()) + timedelta(days=2)):
        page = read(plan.year)

    assert "1 action is late." in page
    assert f"What is behind Fair Progress. Late: first due {format_date(first_due)}, now due" in page


def test_only_complete_actions_fill_a_bar(client, read, plan, second):
    report(plan.action, "green")
    page = read(plan.year)
    assert "Adulthood 2 actions to complete 1 on track 1 with no update yet" in page
    assert "plan-bar" not in client.get("/plan/").text
    assert STATUSES["green"].label not in page

    report(second, "complete")
    bars = BeautifulSoup(client.get("/plan/").text, "html.parser").select(".plan-bar rect")
    assert [bar["width"] for bar in bars] == ["50.0%"]


@pytest.mark.parametrize(
    ("results", "summary"),
    [
        ((True, None), "1 of 2 measures on course, 1 not known"),
        ((True, False), "1 of 2 measures on course, 1 not on course"),
        ((None, None), "2 measures, progress not known"),
    ],
)
def test_the_plan_and_its_cards_count_every_public_measure(monkeypatch, read, plan, results, summary):
    verdicts = (Verdict("Label", "Reason.", result) for result in results)
    monkeypatch.setattr(Trajectory, "judge", lambda *args: next(verdicts))

    page = read(plan.year)
    assert page.count(summary) == 2
    verdicts = (Verdict("Label", "Reason.", result) for result in results)
    assert summary in read(plan.priority)
    assert ("Figures that are not on course Employers" in page) == (False in results)


def test_one_new_update_does_not_make_an_old_status_look_fresh(read, plan, second):
    note = f"last updated between {format_date(timezone.localdate())} and"
    report(plan.action, "green")
    assert note not in read(plan.year)

    with as_of(timezone.now() + timedelta(days=200)):
        report(second, "green")
        assert note in read(plan.year)


def test_a_card_has_the_first_public_measure_and_the_priority_has_each_chart(client, read, plan):
    page = read(plan.year)

    assert f"Interns Start 10 {plan.year.ends_on.year} target 20 No figure yet" in page
    assert "Employers" not in page
    assert "Hidden" not in page + read(plan.priority)
    assert client.get(plan.priority.get_absolute_url()).text.count('class="indicator-chart"') == 2


def test_plans_that_run_together_link_to_each_other(client, plan, initial_data):
    annual, longer = plan.year.get_absolute_url(), initial_data["longer"].get_absolute_url()

    assert f'href="{longer}">Plan of 1<' in client.get("/plan/").text
    assert f'href="{annual}">' in client.get(longer).text


def test_amendments_appear_with_their_reasons_beside_what_was_approved(client, read, cast, plan, second):
    approved, moved, decision = plan.year.ends_on, plan.year.ends_on - timedelta(1), Decision.records.first()
    amendments.reschedule_action(action=plan.action, due_on=moved, reason="Urgent.", decision=decision, by=cast.lead)
    amendments.withdraw_action(action=second, reason="No trainer.", by=cast.lead)
    amendments.add_action(priority=plan.priority, title="Job fair", due_on=moved, reason="<b>New</b>", by=cast.lead)

    for row in (plan.year, plan.priority):
        page, html = read(row), client.get(row.get_absolute_url()).text
        assert f"Rescheduled from {format_date(approved)} to {format_date(moved)}. Urgent." in page
        assert all(
            text in page for text in ("Travel training", "Withdrawn. No trainer.", "2 actions, with no progress")
        )
        assert "Added after approval.</strong> &lt;b&gt;New" in html
        assert f'href="{decision.get_absolute_url()}"' in html
    assert "This leaves out 1 withdrawn action" in page
    assert "leaves out 1 withdrawn action" in read(plan.year)
    assert f"Due {format_date(moved)} Due in the approved plan {format_date(approved)}" in page


def test_a_status_that_is_carried_over_is_marked_until_there_is_a_new_update(read, cast, plan, second):
    autumn = large_plans.open_round(plan.year, "Autumn", cast.lead)
    report(plan.action, "green", round=autumn)
    report(second, "complete", round=autumn)
    rounds.close_round(round=autumn, by=cast.lead)
    rounds.close_round(round=large_plans.open_round(plan.year, "Spring", cast.lead), by=cast.lead)

    assert "1 action had no update for Spring" in read(plan.year)
    assert "There was no update for Spring." in read(plan.priority)

    report(plan.action, "red")
    assert "no update for Spring" not in read(plan.priority)

    for name in ("Summer", "Holidays"):
        rounds.close_round(round=large_plans.open_round(plan.year, name, cast.lead), by=cast.lead)
    page = read(plan.priority)
    assert "internships On track No update (was on track) Off track No update (was off track)" in page
    assert "Travel training Complete Complete Complete Complete" in page


def test_a_revised_plan_keeps_its_history_and_links_to_each_edition(client, read, cast, initial_data):
    first = initial_data["longer"]
    revised = years.start_revision(year=first, reason="Inspectors asked for more.", by=cast.lead)
    assert "Inspectors" not in read(first)

    approval_rounds.adopt(cast, revised.edition)

    html = client.get(first.get_absolute_url()).text
    assert "Inspectors asked for more." in html
    assert f'href="{first.edition.get_absolute_url()}">Earlier version' in html
    assert f'href="{revised.edition.get_absolute_url()}">Current version' in html
    assert "An action At risk At risk" in read(revised.priorities.get())


def test_the_latest_four_rounds_share_the_first_table():
    groups = Overview([], [ReportingRound(pk=pk) for pk in range(1, 7)]).round_groups

    assert [[each.pk for each in group] for group in groups] == [[3, 4, 5, 6], [1, 2]]


@pytest.mark.parametrize(("day", "position"), [(1, "0.0%"), (15, "50.0%"), (30, "100.0%")])
def test_a_timeline_keeps_dates_within_the_plan(day, position):
    year = PlanYear(first_day=date(2030, 1, 10), last_day=date(2030, 1, 20))

    assert Timeline(year, year.starts_on).position(date(2030, 1, day)) == position


@pytest.mark.release
def test_a_larger_plan_needs_no_more_queries(cast, initial_data):
    def count(year):
        return {name: large_plans.count_queries(*page) for name, page in large_plans.list_pages(cast, year).items()}

    larger = large_plans.build(cast, priorities=2, actions=7, closed_rounds=5)
    count(initial_data["longer"])  # Django and Wagtail have caches of their own

    large, small = count(larger), count(initial_data["longer"])

    # An open round looks up the figures that are due for each indicator, and the larger plan has one more.
    assert large.pop("Open round") <= small.pop("Open round") + 5
    assert large == small


def test_a_live_block_counts_the_actions_that_its_status_leaves_out(cast, plan, second):
    block = PlanPriorityBlock()
    value = {"priority": str(plan.priority.pk)}
    autumn = large_plans.open_round(plan.year, "Autumn", cast.lead)
    report(plan.action, "green", round=autumn)
    rounds.close_round(round=autumn, by=cast.lead)
    assert "1 of 2 actions not reported on yet" in block.render(value)

    rounds.close_round(round=large_plans.open_round(plan.year, "Spring", cast.lead), by=cast.lead)
    report(second, "green")
    assert "1 of 2 actions not updated in the last" in block.render(value)

    without_counts = block.snapshot_value(value)
    del without_counts["unreported_count"], without_counts["stale_count"]
    report(plan.action, "green")
    assert block.render(value) == block.render_snapshot(without_counts)
