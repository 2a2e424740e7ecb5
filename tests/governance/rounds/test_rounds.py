"""Opening, chasing and closing a round."""

from datetime import timedelta

from django.urls import reverse
from django.utils import timezone

from cms.demo.dates import as_of
from governance.exceptions import ActionError
from governance.models import ProgressUpdate, SubmittedUpdate
from governance.plan import selectors as plans
from governance.plan.actions import amendments, progress, reminders, revisions
from governance.redaction.actions import withhold
from governance.rounds import selectors
from governance.rounds.actions import review, rounds, updates
from signpost.exports.letterhead import get_letterhead
from tests.errors import raises_code
from tests.governance.support import approval_rounds, officers


def test_the_next_round_opens_on_the_same_day_with_one_email_for_each_owner(cast, lead, plan, sent_emails):
    progress.assign_owner(action=plan.action, owner=None, by=cast.lead)
    rounds.close_round(round=plan.round, by=cast.lead)
    url = reverse("rounds_admin:open", args=[plan.year.pk])
    page = lead.get(url)
    defaults = page.context["form"].initial

    [email] = sent_emails(lambda: lead.post(url, defaults | {"ends_on": plan.year.ends_on}))

    assert "1 with no owner" in officers.words(page)
    assert plan.round.ends_on < defaults["starts_on"] > defaults["ends_on"] - timedelta(92)
    assert email.to == ["nia@example.org"]
    link = selectors.get_open_round(plan.year).links.get().get_private_url()
    assert all(text in email.body for text in ("1.2 Speech & language", "Seen in 18 weeks", link))
    assert email.body.splitlines()[-1] == get_letterhead(None).name


def test_only_the_lead_runs_rounds_and_one_at_a_time(cast, plan):
    with raises_code(ActionError, "round_already_open"):
        rounds.open_round(year=plan.year, name="Second", **plan.dates, by=cast.lead)
    with raises_code(ActionError, "not_lead_officer"):
        rounds.close_round(round=plan.round, by=cast.clerk)


def test_chasing_names_only_what_is_outstanding_with_the_new_deadline(cast, lead, plan, send, sent_emails):
    send()
    amendments.withdraw_action(action=plan.action, reason="Unfunded.", by=cast.lead)
    amendments.add_action(
        priority=plan.priority,
        title="Open a helpline",
        owner=plan.nurse,
        due_on=plan.year.ends_on,
        reason="Asked for.",
        by=cast.lead,
    )
    lead.post(reverse("rounds_admin:edit", args=[plan.round.pk]), plan.dates | {"due_on": "2099-02-01"})
    page = officers.words(lead.get(reverse("rounds_admin:round", args=[plan.round.pk])))

    [email] = sent_emails(lambda: lead.post(reverse("rounds_admin:email", args=[plan.round.pk])))

    assert "Nia Nurse: 2 of 3 still to answer" in page
    assert "Not yet emailed about 1" in page
    assert all(text in email.body for text in ("Open a helpline", "1 February 2099", plan.url))
    assert "Speech" not in email.body


def test_weekly_reminders_skip_an_open_round_and_an_update_in_review(cast, plan):
    def remind():
        with as_of(timezone.localtime().replace(year=plan.year.ends_on.year, month=8, day=31, hour=12)):
            return reminders.remind_owners(by=approval_rounds.BY)

    assert remind() == 0
    rounds.close_round(round=plan.round, by=cast.lead)
    update = updates.submit_update(year=plan.year, subject=plan.action, status="red", text="Late.", by=plan.owner)
    assert remind() == 0
    review.discard_update(update=update, by=cast.lead)
    assert remind() == 1


def test_closing_warns_then_freezes_what_was_published(cast, lead, plan, send):
    published = progress.add_update(action=plan.action, status="green", text="Started.", by=plan.owner)
    send()
    url = reverse("rounds_admin:close", args=[plan.round.pk])

    refused = lead.post(url)
    lead.post(url, {"leave_out": "on"})
    review.publish_updates(year=plan.year, update_ids=[SubmittedUpdate.objects.get().pk], by=cast.lead)

    assert all(text in officers.words(refused) for text in ("1 not reviewed", "2 not answered"))
    [closed] = plans.closed_rounds(plan.year)
    assert [closed.status_of(each) for each in (plan.action, plan.therapy)] == ["green", "no_update"]
    assert "vacant" not in lead.get(reverse("rounds_admin:round", args=[closed.pk])).text
    assert ProgressUpdate.objects.get(action=plan.therapy).round is None
    with raises_code(ActionError, "round_closed"):
        progress.remove_update(update=published, by=cast.lead)
    with raises_code(ActionError, "round_closed"):
        updates.submit_update(
            year=plan.year, round=plan.round, subject=plan.action, status="red", text="No.", by=plan.owner
        )


def test_a_round_carries_on_under_a_revised_edition(cast, client, plan, send):
    send()
    revised = revisions.start_revision(year=plan.year, reason="New targets.", by=cast.lead)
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
