"""Reopening a closed round."""

from datetime import timedelta
from decimal import Decimal

import pytest
from django.urls import reverse
from django.utils import timezone

from governance.exceptions import ActionError
from governance.meetings.actions import agenda, papers, schedule, takedowns
from governance.models import BoardReport, RoundFigures, SubmittedUpdate
from governance.plan import measures
from governance.plan.actions import progress
from governance.plan.rounds import selectors
from governance.plan.rounds.actions import review, rounds, updates
from governance.plan.rounds.actions.rounds import reopen_round, validate_reopen
from governance.reports.actions import attach_report, save_report
from tests.errors import raises_code
from tests.governance.support import officers


@pytest.fixture
def close(cast, plan):
    return lambda: rounds.close_round(round=plan.round, by=cast.lead)


@pytest.fixture
def reopen(cast, plan):
    return lambda: reopen_round(round=plan.round, reason="Closed too soon.", by=cast.lead)


def test_a_late_answer_counts_and_the_public_plan_says_so(cast, client, lead, plan, send, close, sent_emails):
    def read_public_pages():
        return [officers.words(client.get(row.get_absolute_url())) for row in (plan.year, plan.priority)]

    close()
    url = reverse("rounds_admin:reopen", args=[plan.round.pk])
    assert url in lead.get(reverse("rounds_admin:round", args=[plan.round.pk])).text
    assert lead.post(url, {"reason": " "}).context["form"].has_error("reason", "required")

    assert sent_emails(lambda: lead.post(url, {"reason": "Closed too soon."})) == []
    assert all("reopened reporting for First round" in page for page in read_public_pages())

    send()
    review.publish_updates(year=plan.year, update_ids=[SubmittedUpdate.objects.get().pk], by=cast.lead)
    assert close().status_of(plan.therapy) == "amber"
    for page in read_public_pages():
        assert "Corrected on" in page
        assert "reopened" not in page


def test_closing_it_unchanged_is_not_a_correction(client, plan, close, reopen):
    close()
    reopen()
    close()

    assert "Corrected on" not in client.get(plan.year.get_absolute_url()).text


def test_figures_are_frozen_again_and_the_first_ones_are_kept(cast, plan, close, reopen):
    [period] = selectors.get_item(plan.year, plan.waits, plan.round).periods

    def enter(value):
        updates.submit_update(year=plan.year, subject=plan.waits, figures={period: Decimal(value)}, by=cast.lead)

    def read(round):
        return measures.for_round(round)[plan.priority.pk][-1].points[-1].value

    enter(15)
    close()
    reopened = reopen()
    enter(51)
    assert read(reopened) == 51

    closed = close()
    enter(99)
    assert read(closed) == 51
    assert RoundFigures.objects.count() == 2


@pytest.mark.parametrize("change", ["reassigned", "deactivated for a time"])
def test_a_link_that_should_have_stopped_meanwhile_is_not_revived(cast, plan, close, reopen, change):
    close()
    if change == "reassigned":
        progress.assign_owner(action=plan.action, owner=None, by=cast.lead)
    else:
        for is_active in (False, True):
            plan.owner.user.is_active = is_active
            plan.owner.user.save()

    assert [link.owner for link in reopen().links.all() if not link.is_revoked] == [plan.nurse]


def test_only_the_lead_reopens_the_latest_closed_round_with_a_reason(cast, plan, close, reopen):
    with raises_code(ActionError, "round_already_open"):
        reopen()
    close()
    with raises_code(ActionError, "not_lead_officer"):
        reopen_round(round=plan.round, reason="Too soon.", by=cast.clerk)
    with raises_code(ActionError, "reason_required"):
        reopen_round(round=plan.round, reason=" ", by=cast.lead)
    rounds.open_round(year=plan.year, name="Second", **plan.dates, by=cast.lead)
    with raises_code(ActionError, "later_round"):
        reopen()


def test_a_report_prevents_it_unless_its_paper_is_removed_before_publication(cast, plan, close, reopen):
    closed = close()
    report = BoardReport(kind="highlight", title="Progress", body=cast.board, round=closed, as_at=closed.closed_on)
    save_report(report=report, by=cast.lead)
    meeting = schedule.schedule_meeting(body=cast.board, starts_at=timezone.now() + timedelta(days=30), by=cast.clerk)
    item = agenda.list_item(meeting=meeting, title="Progress", by=cast.clerk)

    def attach():
        return attach_report(
            agenda_item=item,
            sources=frozenset(),
            title="Report",
            name="a.txt",
            data=b"Text",
            report=report,
            by=cast.clerk,
        )

    paper = attach()
    with raises_code(ActionError, "report_on_agenda"):
        reopen()
    takedowns.remove_paper(paper=paper, by=cast.clerk)
    assert validate_reopen(round=closed, by=cast.lead) == []

    attach()
    papers.publish_papers(meeting=meeting, by=cast.clerk)
    report.round = None
    save_report(report=report, by=cast.lead)
    with raises_code(ActionError, "round_reported"):
        reopen()
