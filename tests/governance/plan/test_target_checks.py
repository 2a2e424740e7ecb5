"""A plan for 2024/25 that is approved in July, from a baseline of 28 that August's figure of 22 overtakes."""

from datetime import date
from types import SimpleNamespace

import pytest
from django.urls import reverse
from django.utils.html import strip_tags

from governance.approvals import exports as cover_report
from governance.approvals.actions import adopt
from governance.models import BoardReport
from governance.models.hiding.reader import as_the_public
from governance.plan import measures, target_checks
from governance.plan.actions import content, progress, years
from governance.plan.public.blocks import PlanPriorityBlock
from governance.reports import highlight, inspection_pack, pack_pages
from governance.reports import selectors as report_selectors
from signpost.exports.outline import as_text
from tests.governance.indicators.tables import load, row
from tests.governance.plan.outturn.support import on
from tests.governance.support import approval_rounds, officers, plans
from tests.governance.support.approval_rounds import BY
from tests.governance.support.todo import get_tasks

FLAG = "Wait: The target of 24 was already met in August 2024, at 22."


def report(value, month):
    return load(row(2024, value, identifier=month), slug="wait", frequency="monthly")[0]


@pytest.fixture(scope="module")
def module_data(module_db):
    with on("2023-09-12"):
        cast = approval_rounds.boards()
        first = plans.draft_plan(cast)
    with on("2024-06-18"):
        indicator = report(28, "May")
        content.add_measure(
            priority=first.priority, indicator=indicator, baseline=30, target=20, direction="lower", by=BY
        )
        approval_rounds.adopt(cast, first.year.edition)
        year = years.start_next_plan(previous=first.year, by=cast.lead)
        [measure] = measures.list_measures(year)
        content.edit_item(item=measure, changes={"baseline": 28, "target": 24}, by=BY)
    return {"cast": cast, "plan": SimpleNamespace(year=year, priority=measure.priority)}


@pytest.fixture
def approved(cast, plan):
    with on("2024-07-16"):
        approval_rounds.adopt(cast, plan.year.edition)
    with on("2024-10-10"):
        adopt.bring_due_into_force(by=BY)
        yield plan.year


def write_cover_report(year):
    with as_the_public():
        return as_text(cover_report.for_submission(year.edition.passages.get().submissions.first()))


def list_target_tasks(cast, day):
    return [task for task in get_tasks(cast.lead, on=day) if "already met" in task.title]


def test_an_overtaken_target_is_flagged_to_the_lead_and_the_board_at_submission(cast, plan):
    url = f"/admin/governance/editions/{plan.year.edition_id}/submit/"
    with on("2024-07-16"):
        client = officers.signed_in(cast.lead)
        assert "already met" not in client.get(url).text
        report(23, "June")
        assert "The target of 24 was already met in June 2024, at 23." in client.get(url).text
        approval_rounds.adopt(cast, plan.year.edition)

        [table] = target_checks.tabulate_for_board(plan.year.edition.passages.get().submissions.first().pin)
        assert table.rows == (("Wait", "28", "20", "24", "The target of 24 was already met in June 2024, at 23."),)
        assert "already met in June 2024" in write_cover_report(plan.year)


def test_an_overtaken_target_is_flagged_when_the_plan_begins(cast, approved):
    assert list_target_tasks(cast, date(2024, 10, 10)) == []
    report(22, "August")

    [task] = list_target_tasks(cast, date(2024, 10, 10))
    client = officers.signed_in(cast.lead)
    assert FLAG in client.get(task.url).text
    assert list_target_tasks(cast, date(2025, 1, 10)) == []
    assert "already met" not in write_cover_report(approved)
    [measure] = measures.in_order(measures.for_plan(approved))
    assert (measure.start, measure.baseline, measure.target) == ("22", "28", "24")


def test_a_suppressed_figure_raises_no_flag(approved):
    report(3, "August")
    report(26, "September")

    assert target_checks.list_overtaken(approved, date(2024, 10, 10), at_start=True) == []
    [measure] = measures.in_order(measures.for_plan(approved))
    assert (measure.start, measure.verdict.label) == ("28", "On course")


def test_a_green_priority_says_that_its_measure_is_not_on_course(cast, plan, approved):
    today = date(2024, 10, 10)
    report(22, "August")
    report(26, "September")
    progress.add_update(action=plan.priority.actions.get(), status="green", text="Going well.", by=BY)
    client = officers.signed_in(cast.lead)

    pack = as_text(pack_pages.plan(report_selectors.plan_year(today), today))
    texts = [
        pack,
        as_text(inspection_pack.build_summary(today)),
        as_text(highlight.build(BoardReport(body=cast.board, title="Progress", as_at=today), today)),
        PlanPriorityBlock().snapshot_value({"priority": plan.priority.key})["status_label"],
        strip_tags(client.get(reverse("plan_admin:year", args=[approved.pk])).text),
    ]
    for text in texts:
        assert "on track, but 1 measure is not on course" in text
    assert "Getting worse" in pack
    assert "Final target: 24. Previous plan’s target: 20." in pack
