"""A plan's highest risks go in a highlight report's exempt annex, if all its readers may read them."""

from datetime import timedelta

from django.contrib.auth.models import Group
from django.utils import timezone

from governance.bodies.actions import appointments
from governance.core.redaction import report_files
from governance.meetings.actions import agenda, schedule
from governance.models import BoardReport, Paper, Post
from governance.plan.risks.actions import add_risk, edit_risk
from governance.plan.rounds.actions import rounds
from governance.reports import actions, annex, highlight
from signpost.exports.outline import as_text
from tests.governance.plan.risks.support import DESCRIPTION, open_round
from tests.governance.privacy.support import erase_row
from tests.governance.support.approval_rounds import BY, LONG_AGO


def write(cast, plan, **values):
    values = {"kind": BoardReport.Kind.HIGHLIGHT, "body": cast.board, "plan": plan.year} | values
    return actions.save_report(report=BoardReport(title="Progress", as_at=timezone.localdate(), **values), by=cast.lead)


def read_annex(report):
    outline = annex.build(report, report.as_at)
    return as_text(outline) if outline else ""


def test_the_five_highest_are_in_the_annex_and_not_the_report(cast, plan, risk):
    for impact in range(1, 6):
        values = {"description": f"Threat {impact}", "mitigation": "Watch.", "likelihood": 3, "impact": impact}
        add_risk(year=plan.year, owner=risk.owner, by=BY, **values)
    report = write(cast, plan)

    assert "the highest 5 of 6 open risks:\n- Threat 5: High: 15 of 25, New, Watch." in read_annex(report)
    assert "Threat 1" not in read_annex(report)
    public = highlight.build(report, report.as_at)
    assert annex.is_mentioned(public)
    assert "Threat" not in as_text(public)


def test_a_report_on_a_round_has_that_rounds_scores(cast, plan, risk):
    round = rounds.close_round(round=open_round(plan.year), by=BY)
    edit_risk(risk=risk, likelihood=5, by=BY)

    assert f"{DESCRIPTION}: Medium: 12 of 25" in read_annex(write(cast, plan, round=round))


def test_they_are_left_out_while_an_auditor_could_read_the_annex(cast, plan, risk, django_user_model):
    report = write(cast, plan)
    assert DESCRIPTION in read_annex(report)

    auditor = django_user_model.objects.create_user(email="auditor@example.org")
    auditor.groups.add(Group.objects.get(name="Auditor"))

    assert not read_annex(report)
    assert annex.are_risks_left_out(report, cast.lead)


def test_they_are_left_out_if_any_reader_may_not_read_them(cast, plan, risk):
    assert DESCRIPTION in read_annex(write(cast, plan))
    assert not read_annex(write(cast, plan, body=cast.wellbeing))

    appointments.appoint(person=risk.owner, body=cast.board, post=Post.SCRUTINY_OFFICER, valid_from=LONG_AGO, by=BY)

    assert not read_annex(write(cast, plan))


def test_erasing_a_risk_reaches_an_attached_annex(
    cast, plan, risk, monitoring, protection, django_capture_on_commit_callbacks
):
    report = write(cast, plan)
    meeting = schedule.schedule_meeting(body=cast.board, starts_at=timezone.now() + timedelta(days=30), by=cast.clerk)
    item = agenda.list_item(meeting=meeting, title="Progress", by=cast.clerk)
    outline = highlight.build(report, report.as_at)
    actions.attach_outline(outline=outline, agenda_item=item, report=report, as_at=report.as_at, by=cast.clerk)

    with django_capture_on_commit_callbacks(execute=True):
        erase_row(risk, monitoring, protection)

    assert report_files.is_withheld(Paper.objects.get(is_exempt_annex=True).file)
    assert not report_files.is_withheld(Paper.objects.get(agenda_item=item, is_exempt_annex=False).file)
