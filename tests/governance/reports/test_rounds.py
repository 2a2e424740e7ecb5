"""Highlight reports on a reporting round, and the plans in an inspection pack."""

import re
from datetime import timedelta
from decimal import Decimal
from io import BytesIO
from zipfile import ZipFile

import pytest
from django.urls import reverse
from django.utils import timezone
from docx import Document as WordFile

from governance.bodies.actions import registers
from governance.core.redaction.actions import withhold
from governance.exceptions import ActionError
from governance.indicators import actions as indicator_actions
from governance.indicators.areas import Area
from governance.indicators.periods import parse_period
from governance.models import BoardReport, Body, Indicator, PlanAction, PlanYear, ProgressUpdate, Reading
from governance.plan.actions import amendments, content, progress, years
from governance.plan.rounds.actions import rounds, updates
from governance.reports import actions, briefing_note, formats, highlight, inspection_pack, pack_pages, selectors
from governance.reports.plan_sections import SCORECARD_COLUMNS
from governance.reports.round_status import describe_direction
from signpost.dates import format_date
from signpost.exports.letterhead import Letterhead
from signpost.exports.outline import Table, as_text
from signpost.exports.rich_text import FILLS
from tests.errors import raises_code
from tests.governance.indicators import tables as figures
from tests.governance.support import approval_rounds, officers, plans
from tests.governance.support.approval_rounds import BY
from tests.governance.support.large_plans import count_queries


def days_ago(days):
    return timezone.localdate() - timedelta(days=days)


def open_round(year, number):
    starts_on = days_ago(275 - number * 90)
    return rounds.open_round(
        year=year,
        name=f"Quarter {number}",
        starts_on=starts_on,
        ends_on=starts_on + timedelta(days=89),
        due_on=days_ago(-7),
        by=BY,
    )


def action(title):
    return PlanAction.objects.filter(title=title).earliest("pk")


def update(title, status):
    progress.add_update(action=action(title), status=status, text=f"{title} went {status}.", by=BY)


@pytest.fixture(scope="module")
def module_data(module_db):
    """A plan with two closed rounds. In the second, one action got worse, one was not reported on and one was added."""
    cast = approval_rounds.boards()
    approval_rounds.strategies_page()
    year = years.start_plan(
        title="Reform plan", starts_on=days_ago(400), ends_on=days_ago(-700), overseen_by=cast.board, by=cast.lead
    )
    priority = content.add_priority(year=year, title="Workforce", by=BY)
    for title in ("Train", "Recruit"):
        content.add_action(priority=priority, title=title, due_on=year.ends_on, by=BY)
    indicator = indicator_actions.save_indicator(indicator=Indicator(slug="trained", title="Staff trained"), by=BY)
    content.add_measure(priority=priority, indicator=indicator, baseline=10, target=100, direction="higher", by=BY)
    period = parse_period(str(days_ago(35).year), f"{days_ago(35):%B}")
    indicator_actions.add_reading(
        indicator=indicator, area=Area("E08000026", "Coventry"), period=period, value=Decimal(90), by=BY
    )
    approval_rounds.adopt(cast, year.edition)
    first = open_round(year, 1)
    update("Train", "green")
    update("Recruit", "green")
    rounds.close_round(round=first, by=BY)
    second = open_round(year, 2)
    update("Train", "red")
    amendments.add_action(priority=priority, title="Mentor", due_on=year.ends_on, reason="The board asked.", by=BY)
    update("Mentor", "green")
    rounds.close_round(round=second, by=BY)
    return {"cast": cast}


@pytest.fixture
def year(cast):
    return PlanYear.objects.get()


def write(cast, **changes):
    report = selectors.new_report(BoardReport.Kind.HIGHLIGHT, days_ago(-14))
    for name, value in {"body": cast.board, **changes}.items():
        setattr(report, name, value)
    return actions.save_report(report=report, by=BY)


def build(report):
    return highlight.build(BoardReport.objects.get(pk=report.pk), report.as_at)


def rows(report, caption):
    return next(
        part.rows for part in build(report).parts if isinstance(part, Table) and part.caption.startswith(caption)
    )


def pack():
    inspection_pack.write(file := BytesIO(), days_ago(0), Letterhead(""))
    with ZipFile(file) as archive:
        return {name: archive.read(name).decode() for name in archive.namelist()}


@pytest.mark.parametrize(
    ("before", "after", "expected"),
    [
        ("red", "amber", "↑ Better (was red)"),
        ("amber", "amber", "→ No change"),
        ("not_started", "red", "Was not started"),
        ("no_update", "green", "First update"),
    ],
)
def test_direction(before, after, expected):
    assert describe_direction(before, after) == expected


def test_a_report_shows_approval_amendments_direction_silence_and_measures(cast):
    report = write(cast)

    assert "It was approved by the SEND Board on" in as_text(build(report))
    assert rows(report, "Status") == (("1. Workforce", "Red: off track", "↓ Worse (was green)", "0 of 3"),)
    assert [(row[0], row[3]) for row in rows(report, "Actions that are off track") + rows(report, "Progress on")] == [
        ("1.1 Train", "↓ Worse (was green)"),
        ("1.3 Mentor", "New"),
    ]
    assert rows(report, "Not reported") == (("1.2 Recruit", "", "Green: on track"),)
    [(name, approved, _, reason)] = rows(report, "Amendments")
    assert (name, approved, reason) == ("1.3 Mentor", "Not in the plan", "The board asked.")
    assert rows(report, "Progress against")[0][:3] == ("Staff trained", "1", "On course")


def test_the_form_defaults_to_the_last_closed_round_and_every_format_is_coloured(cast, year):
    open_round(year, 3)
    client, url = (
        officers.signed_in(cast.lead, role="Lead officer"),
        reverse("governance_reports:add", args=["highlight"]),
    )
    defaults = {field.name: field.value() for field in client.get(url).context["form"] if field.value()}

    preview = client.post(url, defaults | {"body": cast.board.pk}, follow=True)

    outline = preview.context["outline"]
    assert "Reporting round: Quarter 2" in as_text(outline)
    for html in (preview.content, formats.render(outline, Letterhead(""), "html")):
        assert b'fill-red">Red: off track' in html
    word = WordFile(BytesIO(formats.render(outline, Letterhead(""), "docx")))
    cell = next(table for table in word.tables if table.cell(0, 0).text == "Priority").cell(1, 1)
    assert (cell.text, cell._tc.xpath(".//w:shd/@w:fill")) == ("Red: off track", [FILLS["red"]])


@pytest.mark.release
def test_later_changes_reach_the_next_report_and_never_this_one(cast, year):
    report = write(cast)
    before = build(report)

    third = open_round(year, 3)
    update("Train", "complete")
    amendments.reschedule_action(action=action("Recruit"), due_on=days_ago(-30), reason="Funded early.", by=BY)
    amendments.withdraw_action(action=action("Mentor"), reason="No mentors.", by=BY)
    indicator_actions.correct_reading(reading=Reading.objects.get(), value=Decimal(11), by=BY)
    indicator, body = Indicator.objects.get(slug="trained"), Body.objects.get(pk=cast.board.pk)
    indicator.title = body.name = "Renamed"
    indicator_actions.save_indicator(indicator=indicator, by=BY)
    registers.save_record(row=body, by=BY)
    revised = years.start_revision(year=year, reason="After the inspection.", by=cast.lead)
    content.edit_item(item=revised.priorities.get(), changes={"title": "Skills"}, by=BY)
    approval_rounds.adopt(cast, revised.edition)
    same_round = write(cast)
    assert rows(write(cast, round=third), "Status")[0][0] == "1. Skills"
    rounds.close_round(round=third, by=BY)
    actions.save_report(report=report, by=BY)

    assert build(report) == before
    for later, caption in ((same_round, "Amendments since"), (next_round := write(cast), "Amendments")):
        assert rows(later, caption)[-2][1::2] == (f"Due: {action('Recruit').due_text}", "Funded early.")
        assert "After the inspection." in as_text(build(later))
    assert rows(next_round, "Status") == (
        ("1. Skills", "Green: on track, but 1 measure is not on course", "↑ Better (was red)", "1 of 2"),
    )


def test_redaction_reaches_a_report_on_a_closed_round(cast, monitoring):
    report, texts = write(cast), ("Train went red.", "The board asked.", "Staff trained")
    assert all(text in as_text(build(report)) for text in texts)

    for row in (
        ProgressUpdate.objects.get(status="red"),
        action("Mentor").amendments.get(),
        Indicator.objects.get(slug="trained"),
    ):
        withhold(subject=row, ground="personal", by=monitoring)

    assert [text for text in texts if text in repr(build(report))] == []


def test_a_report_cannot_predate_its_plan_or_chart_what_a_round_does_not_freeze(cast):
    other = indicator_actions.save_indicator(indicator=Indicator(slug="other", title="Other"), by=BY)

    with raises_code(ActionError, "plan_not_public"):
        write(cast, as_at=days_ago(500))
    with raises_code(ActionError, "chart_not_a_measure"):
        write(cast, indicator_ids=[other.pk])


def test_no_report_has_a_private_note_or_an_unreviewed_update(cast, year, monitoring):
    third = open_round(year, 3)
    owner = progress.assign_owner(action=action("Train"), owner=monitoring, by=BY).owner
    updates.submit_update(
        year=year,
        round=third,
        subject=action("Train"),
        status="amber",
        text="Zebra text.",
        private_note="Zebra note.",
        by=owner,
        by_link=True,
    )
    report = write(cast, round=third)

    assert build(report).standing == highlight.STILL_OPEN
    assert "1.1 Train" in rows(report, "Not reported")[0]
    assert "Zebra " not in repr([build(report), briefing_note.build(report, report.as_at), pack()])


def test_the_pack_has_every_plan_in_force_with_its_amendments(cast):
    approval_rounds.adopt(cast, plans.draft_plan(cast).year.edition)

    files = pack()

    assert "Grow supported internships" in files["plan.html"]
    assert "The board asked." in files["plan-2.html"]
    assert "On course" in files["plan-2.html"]


def test_a_briefing_note_names_off_track_actions_before_its_appendix(cast):
    report = write(cast)

    def read_body():
        return as_text(briefing_note.build(report, report.as_at)).partition("Appendix")[0]

    body = read_body()
    assert "3 actions: 2 on track and 1 off track. No actions are late." in body
    assert "This action is off track:\n- Action 1.1: Train" in body
    assert "Recruit" not in body

    update("Train", "amber")
    assert "off track" not in read_body()


def test_the_scorecard_has_the_same_rows_in_each_report_and_on_the_page(cast, year, client):
    figures.set_council("E08000026")
    figures.load(figures.row(2023, 50), figures.row(2024, 60), slug="unmeasured", published_on=days_ago(1))
    today = timezone.localdate()
    report = write(cast)
    note = BoardReport(kind=BoardReport.Kind.BRIEFING_NOTE, body=cast.board, title="Progress", as_at=today)
    outlines = [build(report), briefing_note.build(note, today), inspection_pack.build_summary(today)]

    tables = [
        [part for part in outline.parts if getattr(part, "columns", ()) == SCORECARD_COLUMNS] for outline in outlines
    ]

    assert tables[0] == tables[1] == tables[2]
    measured, unmeasured = tables[0][0].rows
    assert measured[3].startswith(f"100 by {format_date(year.ends_on)}")
    assert unmeasured[2:4] == ("Up 20.0% from 50 in 2023", "Not set")
    assert f"100 by {format_date(year.ends_on)}" in officers.words(client.get("/plan/indicators/"))
    assert "Unmeasured" in as_text(pack_pages.indicators(today))


def list_verdicts(outline, title):
    tables = [part for part in outline.parts if isinstance(part, Table)]
    cells = [cell for table in tables for row in table.rows if row[0] == title for cell in row]
    return re.findall("On course|Not on course", " ".join(cells))


@pytest.mark.release
def test_each_report_judges_a_figure_by_its_own_plans_target(cast, year):
    main = plans.draft_plan(cast)
    indicator = Indicator.objects.get(slug="trained")
    content.add_measure(priority=main.priority, indicator=indicator, baseline=95, target=99, direction="higher", by=BY)
    approval_rounds.adopt(cast, main.year.edition)
    today = timezone.localdate()
    on_round = BoardReport(body=cast.board, as_at=today, plan=year, round=year.rounds.last())
    on_date = BoardReport(body=cast.board, as_at=today, plan=year)

    assert list_verdicts(highlight.build(on_round, today), "Staff trained") == ["On course", "On course"]
    assert list_verdicts(highlight.build(on_date, today), "Staff trained") == ["On course", "On course"]
    assert list_verdicts(briefing_note.build(on_date, today), "Staff trained") == ["On course"]
    assert "“Reform plan" in as_text(briefing_note.build(on_date, today)).partition("Targets are from")[2]
    assert f"Scorecard, with the targets of “{main.year}”" in as_text(inspection_pack.build_summary(today))


def test_another_plan_adds_no_query_to_the_form(cast, year):
    client = officers.signed_in(cast.lead, role="Lead officer")
    url = reverse("governance_reports:add", args=["highlight"])
    count_queries(client, url)  # Django loads some rows only once, such as content types
    with_one = count_queries(client, url)
    other = years.start_plan(
        title="Travel plan", starts_on=year.starts_on, ends_on=year.ends_on, overseen_by=cast.board, by=cast.lead
    )
    priority = content.add_priority(year=other, title="Travel", by=BY)
    content.add_action(priority=priority, title="Plan routes", due_on=other.ends_on, by=BY)
    approval_rounds.adopt(cast, other.edition)

    assert count_queries(client, url) == with_one
    assert "Travel plan" in client.get(url).text


def test_a_report_opens_with_what_needs_attention_and_does_not_repeat_it(cast, year):
    third = open_round(year, 3)
    update("Mentor", "amber")
    indicator_actions.correct_reading(reading=Reading.objects.get(), value=Decimal(11), by=BY)
    report = write(cast, round=third, purpose="All is well.")

    _, opening, rest = as_text(build(report)).split("# ", 2)

    assert opening.startswith("What needs attention")
    for detail in ("Train went red.", "A steady path to the target"):
        assert detail in opening
        assert detail not in rest
    assert "Mentor" not in opening
    assert [row[0] for row in rows(report, "Actions at risk")] == ["1.3 Mentor"]
