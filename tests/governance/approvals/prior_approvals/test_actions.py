"""Add, check, correct and withdraw a document that is already in force."""

from datetime import date, timedelta
from io import BytesIO

import pytest
from django.core import mail
from django.urls import reverse
from django.utils import timezone

from governance.approvals.prior_approvals import actions
from governance.documents import review_dates
from governance.documents.actions import editions
from governance.exceptions import ActionError
from governance.models import Body, PlanYear
from governance.plan.actions import years
from governance.plan.imports.actions import import_actions
from governance.plan.rounds.actions.rounds import open_round
from tests.errors import raises_code
from tests.factories import governance as making
from tests.governance.support import officers
from tests.governance.support.prior_approvals import get_download_url, publish, replace_file, send
from tests.wording import CORRECTED_ON


def import_tracker(year, board):
    tracker = f"Priority,Action,Owner,Due date\n1. Early help,Train staff,Head of SEND,{year.ends_on}\n"
    import_actions(year=year, file=BytesIO(tracker.encode()), by=board.lead)


def test_only_a_second_officer_of_the_board_accepts(send_board, wellbeing):
    approval = send(send_board)
    officers.signed_in(wellbeing.clerk, role="Governance officer")
    with raises_code(ActionError, "own_entry"):
        actions.accept_document(approval=approval, by=send_board.lead)
    with raises_code(ActionError, "not_governance_officer"):
        actions.accept_document(approval=approval, by=wellbeing.clerk)


def test_refused_once_an_edition_is_submitted(send_board, submission):
    with raises_code(ActionError, "already_governed"):
        send(send_board)


def test_refused_if_an_edition_is_submitted_while_it_waits(send_board, edition, route):
    approval = send(send_board)
    making.submit(edition, route, send_board)
    with raises_code(ActionError, "already_governed"):
        actions.accept_document(approval=approval, by=send_board.clerk)


def days_ago(days):
    return timezone.localdate() - timedelta(days=days)


def test_a_board_that_is_run_here_cannot_have_approved_it_since_it_was_added(send_board, wellbeing, time_machine):
    time_machine.move_to(timezone.now() + timedelta(weeks=4))
    with raises_code(ActionError, "after_body_record_began"):
        send(send_board, approved_by="Cabinet and the health & wellbeing board", approved_on=days_ago(1))

    assert publish(send_board, approved_by="the Health and Wellbeing Board", approved_on=days_ago(30)).is_accepted


def test_a_board_that_is_run_here_cannot_have_approved_it_since_its_first_meeting(send_board):
    approval = send(send_board, approved_by="the SEND Board", approved_on=days_ago(5))
    making.item(send_board, days_ago=10)

    with raises_code(ActionError, "after_body_record_began"):
        actions.accept_document(approval=approval, by=send_board.clerk)


def test_another_teams_board_can_have_approved_it_until_a_draft_is_first_submitted(send_board, time_machine):
    cabinet = making.board("Cabinet", official_record=Body.OfficialRecord.EXTERNAL)
    time_machine.move_to(timezone.now() + timedelta(weeks=4))
    approval = publish(send_board, approved_by="Cabinet", approved_on=days_ago(1))
    making.submit(making.draft(send_board), making.route(cabinet), send_board)

    with raises_code(ActionError, "after_record_began"):
        actions.correct_document(approval=approval, approved_on=days_ago(0), reason="A slip.", by=send_board.lead)


def test_a_correction_can_keep_a_published_date_that_would_now_be_refused(send_board):
    approval = publish(send_board, approved_by="the SEND Board", approved_on=days_ago(5))
    making.item(send_board, days_ago=10)

    assert replace_file(send_board, approval).is_accepted


def test_the_chairs_and_the_monitoring_officer_are_told(
    send_board, wellbeing, monitoring, django_capture_on_commit_callbacks
):
    approval = send(send_board, approved_by="the Health and Wellbeing Board")
    with django_capture_on_commit_callbacks(execute=True):
        actions.accept_document(approval=approval, by=send_board.clerk)

    told = [email for email in mail.outbox if "approved by the Health and Wellbeing Board" in email.body]
    people = (send_board.chair, wellbeing.chair, monitoring)
    assert sorted(email.to[0] for email in told) == sorted(person.user.email for person in people)
    link = told[0].body.split()[-1]
    assert officers.signed_in(wellbeing.chair, role="Chair").get(link).status_code == 200


def test_falls_due_for_review_and_is_replaced_by_the_next_edition(send_board, client):
    approval = publish(send_board)
    assert [review.edition for review in review_dates.register() if review.is_due or review.is_past_its_end] == [
        approval.edition
    ]
    with raises_code(ActionError, "already_governed"):
        send(send_board)

    making.adopted(send_board)
    assert "no longer in force" in client.get(approval.edition.get_absolute_url()).text
    with raises_code(ActionError, "not_in_force"):
        actions.withdraw_document(approval=approval, reason="Old.", by=send_board.lead)


def test_a_version_that_was_corrected_while_being_checked_cannot_be_accepted(send_board):
    approval = send(send_board)
    actions.correct_document(approval=approval, period="2024", reason="A slip.", by=send_board.lead)
    with raises_code(ActionError, "version_closed"):
        actions.accept_document(approval=approval, by=send_board.clerk)


def test_a_correction_is_public_only_once_accepted(send_board, client):
    approval = publish(send_board)
    url = approval.edition.get_absolute_url()
    with raises_code(ActionError, "needs_second_officer"):
        editions.amend_edition(edition=approval.edition, title="Belonging", period="2030", by=send_board.lead)
    correction = actions.correct_document(approval=approval, title="Belonging", reason="A slip.", by=send_board.lead)
    assert "Belonging" not in client.get(url).text

    actions.accept_document(approval=correction, by=send_board.clerk)
    page = client.get(url).text
    assert CORRECTED_ON in page
    assert "Inclusion strategy" not in page


def test_a_withdrawn_plan_is_private_and_can_be_added_again(send_board, client):
    approval = publish(send_board, "action_plan")
    year = PlanYear.objects.get()
    actions.withdraw_document(approval=approval, reason="Not approved.", by=send_board.lead)
    for url in (get_download_url(approval), approval.document.get_absolute_url(), year.get_absolute_url()):
        assert client.get(url).status_code == 404

    assert publish(send_board, "action_plan").edition.plan_year == year


@pytest.mark.parametrize("dates", [{}, {"period_starts": date(2024, 4, 1)}])
def test_a_plan_imports_its_tracker_until_a_round_opens(send_board, client, dates):
    year = publish(send_board, "action_plan", **dates).edition.plan_year
    assert year.is_annual == (not dates)
    import_tracker(year, send_board)
    assert "Early help" in client.get(year.get_absolute_url(), follow=True).text
    lead = officers.signed_in(send_board.lead, role="Lead officer")
    assert "Check the plan’s actions first" in lead.get(reverse("rounds_admin:open", args=[year.pk])).text

    today = timezone.localdate()
    due_on = today + timedelta(days=7)
    open_round(year=year, name="First", starts_on=year.starts_on, ends_on=today, due_on=due_on, by=send_board.lead)
    with raises_code(ActionError, "plan_approved"):
        import_tracker(year, send_board)


@pytest.mark.everyday
def test_a_plan_leads_to_a_revision_and_to_next_years_plan(send_board):
    year = publish(send_board, "action_plan").edition.plan_year
    import_tracker(year, send_board)
    following = years.start_next_plan(previous=year, by=send_board.lead)
    assert following.priorities.get().title == "Early help"

    years.start_revision(year=year, reason="New money.", by=send_board.lead)
    with raises_code(ActionError, "plan_approved"):
        import_tracker(year, send_board)
