"""Each change of an action's status appears in one highlight report."""

from datetime import date, timedelta

import pytest
from django.urls import reverse

from governance.models import BoardReport, Document, PlanAction, ProgressUpdate
from governance.plan.actions import progress, years
from governance.reports import actions, highlight
from signpost.exports.outline import Table, as_text
from tests.factories import governance as making
from tests.factories.governance import BY
from tests.governance.reports.conftest import past_edition, save
from tests.governance.support import officers

MARCH, APRIL, MAY = date(2025, 3, 13), date(2025, 4, 10), date(2025, 5, 8)


def update(status, dated):
    return progress.add_update(action=PlanAction.objects.get(), status=status, text="Progress.", dated=dated, by=BY)


def report(board, as_at):
    return save(board, BoardReport.Kind.HIGHLIGHT, as_at=as_at)


def changes(report):
    """Return the first word of each change's old and new status."""
    tables = [part for part in highlight.build(report, report.as_at).parts if isinstance(part, Table)]
    rows = [row for table in tables if table.caption.startswith("Changes") for row in table.rows]
    return [" ".join(status.split()[0].strip(":") for status in row[1:3]) for row in rows]


def test_first_report_has_every_change_including_one_on_the_day_of_the_last_meeting(send_board):
    met_on = making.item(send_board).meeting.starts_at.date()
    update("amber", met_on)

    assert changes(report(send_board, met_on + timedelta(days=1))) == ["No Green", "Green Red", "Red Amber"]


@pytest.mark.parametrize("dated", [MARCH, date(2025, 3, 6)])
def test_update_recorded_after_a_report_is_in_the_next_one(send_board, dated):
    first = report(send_board, MARCH)
    update("amber", dated)
    second, third = report(send_board, APRIL), report(send_board, MAY)
    actions.save_report(report=first, by=send_board.lead)

    assert [changes(each) for each in (first, second, third)] == [["No Green", "Green Red"], ["Red Amber"], []]


def test_report_takes_updates_until_it_is_attached(send_board, upcoming_item):
    first = report(send_board, MARCH)
    update("amber", MARCH)
    client = officers.signed_in(send_board.clerk, role="Governance officer")
    client.post(reverse("governance_reports:detail", args=[first.pk]), {"agenda_item": upcoming_item.pk})
    update("green", MARCH)
    second = report(send_board, APRIL)

    assert (changes(first)[-1], changes(second)) == ("Red Amber", ["Amber Green"])


def test_long_list_of_changes_that_cancel_out_is_shown_in_full(send_board):
    report(send_board, MARCH)
    for status in ["amber", "amber", "red"] * 4:
        update(status, APRIL)

    assert changes(report(send_board, MAY)) == ["Red Amber", "Amber Red"] * 4


def test_removing_a_reported_update_is_a_change(send_board):
    report(send_board, MARCH)
    progress.remove_update(update=ProgressUpdate.objects.get(status="red"), by=BY)
    second, third = report(send_board, APRIL), report(send_board, MAY)

    assert (changes(second), changes(third)) == (["Red Green"], [])


def test_last_changes_to_a_plan_are_reported_in_the_next_year(send_board):
    report(send_board, MAY)
    update("complete", date(2025, 7, 20))
    edition = past_edition(send_board, Document.Kind.ACTION_PLAN, "Next plan", slug="next-plan")
    years.create_year(edition=edition, start_year=2025, by=BY)
    autumn = report(send_board, date(2025, 10, 9))

    assert "Plan: Action plan 2025/26" in as_text(highlight.build(autumn, autumn.as_at))
    assert changes(autumn) == ["Red Complete"]
