"""The screens that open, chase and close a round."""

from datetime import timedelta

from django.urls import reverse

from governance.exceptions import ActionError
from governance.models import BoardReport, ProgressUpdate, SubmittedUpdate
from governance.plan import selectors as plans
from governance.plan.actions import amendments, progress
from governance.plan.rounds import selectors
from governance.plan.rounds.actions import review, rounds, updates
from governance.reports import highlight
from signpost.exports.letterhead import get_letterhead
from signpost.exports.outline import Table
from tests.errors import raises_code
from tests.form_values import get_shown_values
from tests.governance.support import officers
from tests.wording import REVIEWED_BEFORE_PUBLICATION


def test_the_next_round_opens_on_the_same_day_with_one_email_for_each_owner(cast, lead, plan, sent_emails):
    progress.assign_owner(action=plan.action, owner=None, by=cast.lead)
    rounds.close_round(round=plan.round, by=cast.lead)
    url = reverse("rounds_admin:open", args=[plan.year.pk])
    page = lead.get(url)
    defaults = get_shown_values(page.context["form"])

    [email] = sent_emails(lambda: lead.post(url, defaults | {"ends_on": plan.year.ends_on}))

    assert "1 with no owner" in officers.words(page)
    assert plan.round.ends_on < defaults["starts_on"] > defaults["ends_on"] - timedelta(92)
    assert email.to == ["nia@example.org"]
    link = selectors.get_open_round(plan.year).links.get().get_private_url()
    assert all(text in email.body for text in ("1.2 Speech & language", "Seen in 18 weeks", link))
    assert REVIEWED_BEFORE_PUBLICATION in email.body
    assert email.body.splitlines()[-1] == get_letterhead(None).name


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


def test_an_imported_status_is_not_a_report_even_if_the_lead_tidied_it(cast, client, lead, plan):
    as_imported = updates.hold_for_review(action=plan.action, status="green", text="", by=cast.lead)
    untidy = updates.hold_for_review(action=plan.therapy, status="red", text="see JB", by=cast.lead)
    review.publish_updates(year=plan.year, update_ids=[as_imported.pk], by=cast.lead)
    tidied = {"status": "red", "text": "Late.", "dated": untidy.dated, "version": untidy.pk}
    lead.post(reverse("rounds_admin:edit-update", args=[untidy.pk]), tidied)
    assert ProgressUpdate.objects.count() == 2
    url = reverse("rounds_admin:close", args=[plan.round.pk])

    warning = officers.words(lead.get(url))
    lead.post(url)

    report = BoardReport(body=cast.board, plan=plan.year, round=plan.round, as_at=untidy.dated)
    tables = {part.caption: part for part in highlight.build(report, report.as_at).parts if isinstance(part, Table)}
    assert len(tables["Not reported on in this round"].rows) == 2
    assert "will list 2 actions as not reported on" in warning
    assert "leaves out indicators, risks and completed actions" in warning
    assert "2 actions had no update for First round" in officers.words(client.get(plan.year.get_absolute_url()))
