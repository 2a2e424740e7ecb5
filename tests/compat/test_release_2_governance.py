"""Release 2's calls to governance and shared code, made as its scripts made them."""

from datetime import date
from io import BytesIO
from pkgutil import resolve_name as old
from types import SimpleNamespace

import docx
import pytest
from django.utils import timezone
from openpyxl import Workbook

from governance.models import BoardReport, Decision, Document, Edition, PlanAction, ProgressUpdate
from governance.plan.actions import content, years
from governance.plan.selectors import ActionProgress
from tests.factories import governance as making
from tests.governance.indicators.tables import row, table
from tests.governance.support import approval_rounds

pytestmark = pytest.mark.filterwarnings("ignore::DeprecationWarning")

DAY = date(2026, 8, 31)


def test_dates():
    edition = Edition(document=Document(review_months=6), effective_on=DAY)
    when_decided = old("governance.reports.sections:when_decided")

    assert old("governance.documents.review_dates:next_review")(edition) == date(2027, 2, 28)
    assert old("governance.documents.review_dates:months_after")(day=DAY, months=1) == date(2026, 9, 30)
    assert old("governance.models.delivery.plan:academic_year_of")(DAY) == 2025
    assert old("search.lib.dates:AcademicYear").of(DAY).slug == "2025-26"
    assert when_decided(Decision(decided_on=DAY)) == "on 31 August 2026"
    assert when_decided(Decision(date_stated="June 2024")) == "in June 2024"


def test_figures():
    format_figure = old("governance.plan.measures:format_figure")
    file = table(row(2024, 9.5), columns="rate")

    assert format_figure(3, "count", public=False) == "3"
    assert "3" not in format_figure(3, "count")
    assert old("governance.indicators.dfe:read_extract")(file, column="rate", filters={}).guess_unit() == "number"


def test_an_outline_renders():
    outline = old("governance.exports.outline")
    to_docx = old("governance.exports.to_docx")
    paper = outline.Outline("Title", "", (outline.Bullets(items=("First",)),))
    letterhead = old("governance.exports.letterhead:Letterhead")("Council")
    template = docx.Document()
    template.styles["List Bullet"].delete()

    assert isinstance(next(outline.parse_text("- First")), outline.Bullets)
    assert outline.as_text(outline.map_text(paper, str.upper)) == "- FIRST"
    assert b"First" in old("governance.exports.to_html:render")(paper, letterhead)
    assert docx.Document(BytesIO(to_docx.render(paper, letterhead))).paragraphs[-1].text == "First"
    assert "List Bullet" in to_docx.add_missing_styles(template).styles


def test_a_report_takes_its_summary_before_its_parts(db, rf):
    outline = old("localoffer.lib.outline")
    text = outline.Paragraph("Text")
    report = outline.Report("Title", "", "Summary", (text,))
    boards = old("cms.integrations.report_approval:GovernanceBoards")()

    assert report.summary == "Summary"
    assert report.without([text]).parts == ()
    assert outline.deserialize_report(outline.serialize_report(report)) == report
    assert list(outline.as_rows(report)) == [("", "", "", "Text")]
    assert boards.can_print()
    assert boards.pdf(report, "Draft", rf.get("/")).startswith(b"%PDF")


def test_recommendations_take_either_releases_arguments():
    recommendations = old("governance.reports.sections:recommendations")

    assert recommendations("- Note\nAgree").items == ("Note", "Agree")
    assert recommendations(text="").items == ()
    assert recommendations("Board", "Note")[1] == recommendations(text="Note")


def test_rows_are_read():
    workbook = Workbook()
    workbook.active["A1"] = "Notes"
    sheet = workbook.create_sheet("Data")
    sheet["A1"] = "name"
    sheet["A3"] = "Judo"
    file = BytesIO()
    workbook.save(file)
    skipped = []

    rows = old("signpost.tables.excel_rows:read_excel_rows")(file, ["name"], skipped)
    assert list(rows) == [(1, ["name"]), (2, []), (3, ["Judo"])]
    assert skipped == ["Sheet"]
    rows = old("signpost.tables.csv_rows:read_csv_rows")(BytesIO(b"name\nCaf\xe9"), ["name"])
    assert list(rows) == [(1, ["name"]), (2, ["Café"])]


def test_status_changes_compare_reported_statuses():
    status_changes = old("governance.plan.selectors:status_changes")
    updates = [ProgressUpdate(status="green", dated=DAY), ProgressUpdate(status="red", dated=date(2026, 1, 1))]
    overdue = ActionProgress(PlanAction(due_on=date(2026, 2, 1)), updates, [], DAY)
    plan = [SimpleNamespace(actions=[overdue])]

    assert [change.previous_status for change in status_changes(plan, date(2026, 6, 1))] == ["red"]
    assert status_changes(plan, DAY) == []


def test_reports(db):
    board = making.board()
    met_on = timezone.localdate(making.item(board).meeting.starts_at)
    previous_report_date = old("governance.reports.selectors:previous_report_date")

    assert previous_report_date(BoardReport(body=board.body), date(2100, 1, 1)) == met_on
    assert old("governance.reports.pack_pages:plan")(DAY).title == "Action plan"


def test_actions_are_previewed_and_imported(db):
    importer = old("governance.plan.importer")
    board = making.board()
    approval_rounds.strategies_page()
    year = years.start_plan(
        title="Plan", starts_on=DAY, ends_on=date(2030, 1, 1), overseen_by=board.body, by=board.lead
    )
    priority = content.add_priority(year=year, number=1, title="Health", by=board.lead)
    rows = b"Priority,Action,Owner,Due date\n1,Audit,Head of SEND,31/12/2027"

    assert [action.outcome for action in importer.read_actions(BytesIO(rows), year).actions] == ["new"]
    result = old("governance.plan.actions.imports:import_actions")(year=year, file=BytesIO(rows), by=board.lead)
    assert isinstance(result, importer.Preview)
    assert PlanAction.objects.get().priority == priority
    assert importer.Preview([importer.ImportedAction(2, priority, {}, None)]).actions[0].line == 2
