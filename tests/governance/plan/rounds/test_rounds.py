"""Opening, chasing and closing a round."""

from datetime import timedelta

import pytest
from django.utils import timezone

from cms.launch.demo.dates import as_of
from cms.weekly_email.actions import send_weekly_emails
from governance.core.redaction.actions import withhold
from governance.exceptions import ActionError
from governance.models import SubmittedUpdate
from governance.plan.actions import progress, years
from governance.plan.rounds import selectors
from governance.plan.rounds.actions import review, rounds, updates
from tests.errors import raises_code
from tests.governance.support import approval_rounds


def test_only_the_lead_runs_rounds_and_one_at_a_time(cast, plan):
    with raises_code(ActionError, "round_already_open"):
        rounds.open_round(year=plan.year, name="Second", **plan.dates, by=cast.lead)
    with raises_code(ActionError, "not_lead_officer"):
        rounds.close_round(round=plan.round, by=cast.clerk)


@pytest.mark.usefixtures("every_day_is_a_working_day")
def test_the_weekly_email_gives_an_owner_without_an_account_their_link(plan, sent_emails):
    emails = sent_emails(lambda: send_weekly_emails(by=approval_rounds.BY))

    (email,) = (each for each in emails if each.to == [plan.nurse.email])
    assert plan.action_url in email.body
    assert plan.figures_url in email.body


@pytest.mark.usefixtures("every_day_is_a_working_day")
def test_the_weekly_email_skips_an_update_in_review(cast, plan):
    def remind():
        with as_of(timezone.localtime().replace(year=plan.year.ends_on.year, month=8, day=31, hour=12)):
            return sum(each.person == plan.owner for each in send_weekly_emails(by=approval_rounds.BY))

    update = updates.submit_update(
        year=plan.year, subject=plan.action, round=plan.round, status="red", text="Late.", by=plan.owner
    )
    assert remind() == 0
    review.discard_update(update=update, by=cast.lead)
    assert remind() == 1


def test_a_round_carries_on_under_a_revised_edition(cast, client, plan, send):
    send()
    revised = years.start_revision(year=plan.year, reason="New targets.", by=cast.lead)
    progress.assign_owner(action=plan.action, owner=plan.nurse, by=cast.lead)
    approval_rounds.adopt(cast, revised.edition)

    assert plan.action.title in client.get(plan.url).text
    review.publish_updates(year=plan.year, update_ids=[SubmittedUpdate.objects.get().pk], by=cast.lead)
    closed = rounds.close_round(round=plan.round, by=cast.lead)
    assert (closed.year, closed.status_of(plan.therapy)) == (revised, "amber")


def test_a_missed_figure_is_asked_for_in_the_next_round(cast, plan):
    rounds.close_round(round=plan.round, by=cast.lead)
    dates = {"starts_on": plan.round.ends_on + timedelta(1), "ends_on": plan.round.ends_on + timedelta(92)}
    second = rounds.open_round(year=plan.year, name="Second", **plan.dates | dates, by=cast.lead)

    assert [each.start.month for each in selectors.get_item(plan.year, plan.waits, second).periods] == [7, 10]


@pytest.mark.everyday
def test_emails_and_links_follow_redactions(cast, client, plan, monitoring, sent_emails):
    update = updates.submit_update(
        year=plan.year, round=plan.round, subject=plan.therapy, status="red", text="Wombat left.", by=cast.lead
    )
    for row in (plan.therapy, update.published_as, plan.waits):
        withhold(subject=row, ground="personal", by=monitoring)

    [email] = sent_emails(lambda: rounds.email_owners(round=plan.round, owner=plan.nurse, by=cast.lead))

    page = client.get(plan.action_url)
    assert page.status_code == 200
    assert not any(text in email.body + page.text for text in ("Speech", "Wombat", "18 weeks"))


def test_an_update_cannot_predate_its_round_or_an_update_that_it_does_not_replace(cast, plan):
    values = {"status": "red", "text": "Late.", "by": cast.lead}

    def submit(day):
        dated = plan.round.starts_on + timedelta(day)
        return updates.submit_update(year=plan.year, round=plan.round, subject=plan.action, dated=dated, **values)

    with as_of(timezone.localtime() + timedelta(5)):
        with raises_code(ActionError, "before_round"):
            submit(-1)
        progress.add_update(action=plan.action, dated=plan.round.starts_on + timedelta(2), **values)
        with raises_code(ActionError, "before_latest_update"):
            submit(1)
        submit(3)
        corrected = submit(2)

        assert selectors.get_item_of(corrected).progress.latest_update == corrected.published_as
