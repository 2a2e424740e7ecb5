from decimal import Decimal
from io import BytesIO

from django.urls import reverse
from openpyxl import load_workbook

from governance.core.redaction.actions import withhold
from governance.models import Post
from governance.plan.actions import amendments, progress
from governance.plan.rounds import selectors
from governance.plan.rounds.actions import rounds, updates
from tests.factories import governance as making
from tests.governance.support import officers


def download(client, name, row):
    """Return each sheet's rows. A formula has no stored result, so it would be read as None."""
    response = client.get(reverse(f"plan_admin:{name}", args=[row.pk]))
    return {sheet.title: list(sheet.values) for sheet in load_workbook(BytesIO(response.content), data_only=True)}


def test_a_closed_rounds_workbook_stays_the_same_while_the_plans_moves_on(cast, lead, plan):
    [period] = selectors.get_item(plan.year, plan.waits, plan.round).periods
    context = {"year": plan.year, "round": plan.round, "by": cast.lead}
    updates.submit_update(subject=plan.waits, figures={period: Decimal("52.5")}, **context)
    updates.submit_update(subject=plan.action, status="red", text="=1+1", **context)
    rounds.close_round(round=plan.round, by=cast.lead)
    closed = download(lead, "round-workbook", plan.round)
    assert {"1.1", "Red: off track", "=1+1"} <= set(closed["Progress"][4])
    assert closed["Approved actions"][3] == (
        "Ref",
        "Priority",
        "Action",
        "Responsible post or team",
        "Due",
        "Milestones",
    )
    assert closed["Measures"][4][1:4] == ("Seen in 18 weeks", 0.4, 0.525)

    progress.add_update(action=plan.action, status="green", text="Better", by=cast.lead)
    amendments.withdraw_action(action=plan.therapy, reason="Merged", by=cast.lead)
    amendments.add_action(priority=plan.priority, title="Hub", due_on=plan.year.ends_on, reason="Asked", by=cast.lead)

    assert download(lead, "round-workbook", plan.round) == closed
    today = download(lead, "workbook", plan.year)
    assert [row[5] for row in today["Progress"][4:]] == ["Green: on track", "No update yet", "Withdrawn"]
    assert [row[3:] for row in today["Changes"][4:]] == [("Withdrawn", "Merged"), ("Added after approval", "Asked")]
    assert today["Approved actions"][3:] == closed["Approved actions"][3:]


def test_workbooks_hold_nothing_private_whoever_downloads_them(lead, plan, send):
    assert send(text="Unreviewed", private_note="Confidential").status_code == 302
    monitoring = making.council_officer(Post.MONITORING_OFFICER)
    withhold(subject=plan.action, part="title", ground="personal", by=monitoring)

    for client in (lead, officers.signed_in(monitoring, role="Lead officer")):
        for text in map(str, (download(client, "workbook", plan.year), download(client, "round-workbook", plan.round))):
            assert plan.therapy.title in text
            assert not [each for each in ("Unreviewed", "Confidential", "Nia", plan.action.title) if each in text]
