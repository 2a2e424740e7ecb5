"""One meaning and one count of late actions."""

from datetime import date
from io import BytesIO

import pytest
from django.urls import reverse
from openpyxl import load_workbook

from governance.models import BoardReport
from governance.plan import selectors
from governance.plan.actions import amendments, progress, years
from governance.plan.admin.table import export_rows, load_rows
from governance.plan.lateness import count_late_in_plan
from governance.reports import briefing_note, highlight, inspection_pack
from governance.reports.actions import save_report
from signpost.exports.outline import as_text
from signpost.exports.to_xlsx import HEADING_ROW
from tests.governance.support import approval_rounds, officers, plans

NEW_DATE = date(2081, 7, 1)


@pytest.fixture(scope="module")
def module_data(ending_plan_data):
    return ending_plan_data


@pytest.fixture(autouse=True)
def in_may():
    with plans.on_day(2081, 5, 1):
        yield


@pytest.fixture
def year(initial_data):
    return initial_data["year"]


@pytest.fixture
def action(initial_data):
    return initial_data["late"]


@pytest.fixture
def rescheduled(cast, action):
    amendments.reschedule_action(action=action, due_on=NEW_DATE, reason="No employers.", by=cast.lead)
    progress.add_update(action=action, status="green", text="Two have signed.", by=cast.lead)


def count(year, as_at=None):
    return count_late_in_plan(selectors.priorities_with_progress(year, as_at))


def test_an_action_is_late_from_the_day_after_its_date(year):
    assert count(year, date(2080, 12, 19)).text == "No actions are late. No unfinished action has had an update."
    assert count(year, date(2080, 12, 20)).count == 1
    assert count(year).text == "1 action is late. Unfinished actions were last updated on 2 April 2081."


def test_a_rescheduled_action_is_still_late_but_its_colour_follows_the_new_date(year, rescheduled):
    [late] = count(year).actions

    assert (late.status, late.is_past_current_due) == ("green", False)
    assert late.promise_text == "first due 19 December 2080, now due 1 July 2081"


def test_a_revised_edition_keeps_the_date_first_promised(cast, year, rescheduled):
    revised = years.start_revision(year=year, reason="New dates.", by=cast.lead)
    approval_rounds.adopt(cast, revised.edition)

    [late] = count(revised).actions
    assert late.promise_text == "first due 19 December 2080, now due 1 July 2081"


def test_a_withdrawn_action_is_not_late(cast, year, action):
    amendments.withdraw_action(action=action, reason="No longer needed.", by=cast.lead)

    assert not selectors.action_progress(action).is_late


def test_an_ongoing_action_is_not_late(cast, year, action):
    amendments.reschedule_action(action=action, due_on=year.ends_on, due_period="ongoing", reason="Why.", by=cast.lead)

    assert count(year, date(2081, 10, 1)).count == 0


def test_every_screen_and_report_gives_the_same_count(cast, year, action, rescheduled):
    today = date(2081, 5, 1)
    draft = BoardReport(kind=BoardReport.Kind.HIGHLIGHT, body=cast.board, title="Progress", as_at=today, plan=year)
    report = save_report(report=draft, by=cast.lead)
    lead = officers.signed_in(cast.lead)
    texts = {
        "highlight report": as_text(highlight.build(report, today)),
        "briefing note": as_text(briefing_note.build(report, today)),
        "inspection summary": as_text(inspection_pack.build_summary(today)),
        "plan": officers.words(lead.get(reverse("plan_admin:year", args=[year.pk]))),
        "tracker": officers.words(lead.get(reverse("governance_admin:editions"))),
    }

    for name, text in texts.items():
        assert "1 action is late" in text, name
        assert "Unfinished actions were last updated on 1 May 2081." in text, name
    assert "Late: first due 19 December 2080, now due 1 July 2081" in texts["highlight report"]
    assert f"Action {action.reference}: {action.title}" in texts["briefing note"]


def test_the_public_priority_gives_the_new_date_beside_late(client, action, rescheduled):
    page = officers.words(client.get(action.priority.get_absolute_url()))

    assert "Late: first due 19 December 2080, now due 1 July 2081." in page


def test_the_spreadsheet_and_the_python_api_call_a_rescheduled_action_late(year, action, rescheduled):
    plan = selectors.priorities_with_progress(year)
    _, content = export_rows(year, load_rows(year, plan))
    headings, *rows = list(load_workbook(BytesIO(content))["Actions"].values)[HEADING_ROW - 1 :]

    assert [row[0] for row in rows if row[headings.index("Late")] == "Yes"] == [action.reference]
    assert [late.action for late in selectors.overdue_actions(plan)] == [action]


def test_an_action_that_was_brought_forward_is_late_after_its_new_date(cast, year, action):
    with plans.on_day(2080, 11, 1):
        amendments.reschedule_action(action=action, due_on=date(2080, 11, 20), reason="It is urgent.", by=cast.lead)

    assert count(year, date(2080, 11, 21)).count == 1
