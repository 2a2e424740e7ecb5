"""Reporting by link, without an account."""

from datetime import timedelta
from decimal import Decimal

import pytest
from django.urls import reverse
from django.utils import timezone

from cms.launch.demo.dates import as_of
from governance.bodies.actions import registers
from governance.indicators.actions import save_indicator
from governance.indicators.periods import list_periods
from governance.models import ProgressUpdate, SubmittedUpdate
from governance.plan.actions import amendments, progress
from governance.plan.rounds.actions import review, rounds, updates
from tests.governance.support.approval_rounds import BY


def test_an_update_by_link_is_always_reviewed_and_a_double_click_sends_one(cast, plan, send):
    review.set_review(year=plan.year, review_updates=False, by=cast.lead)

    responses = [send(version=0), send(version=0)]

    assert all(each.url.startswith(plan.figures_url) for each in responses)
    assert SubmittedUpdate.objects.get().state == "waiting"
    assert not ProgressUpdate.objects.exists()


def test_the_owner_has_to_choose_a_status(client, plan, send):
    progress.add_update(action=plan.therapy, status="green", text="Recruiting.", by=BY)

    refused = send(status="", private_note="Funding is in doubt.")

    assert " checked" not in client.get(plan.action_url).text
    assert all(text in refused.text for text in ("Select a status", "Two posts are vacant.", "Funding is in doubt."))


def test_figures_are_checked_then_reviewed(cast, plan, send):
    name = f"figure-{plan.year.start_year}-07-01"
    assert "between 0 and 100" in send(plan.figures_url, **{name: "140"}).text
    send(plan.figures_url, **{name: "61.5%"})
    assert not plan.waits.readings.exists()

    review.publish_updates(year=plan.year, update_ids=[SubmittedUpdate.objects.get().pk], by=cast.lead)

    assert plan.waits.readings.get().value == 61.5


def test_an_owner_reports_a_private_indicator_by_link(client, plan, send):
    plan.waits.is_public = False
    save_indicator(indicator=plan.waits, by=BY)

    assert plan.waits.title in client.get(plan.figures_url).text
    send(plan.figures_url, **{f"figure-{plan.year.start_year}-07-01": "61.5%"})

    assert SubmittedUpdate.objects.get().indicator == plan.waits


def test_a_figure_sent_before_its_period_ends_is_a_private_forecast(client, cast, plan):
    today = timezone.localdate()
    [quarter] = list_periods("quarterly", today, today)
    update = updates.submit_update(
        year=plan.year,
        round=plan.round,
        subject=plan.waits,
        figures={quarter: Decimal(70)},
        by=plan.nurse,
        by_link=True,
    )
    assert f"{quarter.label} (a private forecast" in client.get(plan.figures_url).text

    with as_of(timezone.now() + timedelta(days=100)):
        review.publish_updates(year=plan.year, update_ids=[update.pk], by=cast.lead)

    assert plan.waits.readings.get().label == "private forecast"


def change_address(plan):
    plan.nurse.email = "successor@example.org"
    registers.save_record(row=plan.nurse, by=BY)


@pytest.mark.parametrize(
    "end",
    [
        lambda plan: rounds.close_round(round=plan.round, by=BY),
        lambda plan: progress.assign_owner(action=plan.therapy, owner=plan.owner, by=BY),
        lambda plan: amendments.withdraw_action(action=plan.therapy, reason="Unfunded.", by=BY),
        change_address,
    ],
    ids=["closed", "reassigned", "withdrawn", "new address"],
)
def test_an_ended_link_gives_back_what_was_typed(plan, send, end):
    end(plan)

    response = send(private_note="Funding is in doubt.")

    assert response.status_code == 410
    assert all(text in response.text for text in ("Two posts are vacant.", "Funding is in doubt."))
    assert not SubmittedUpdate.objects.exists()


def test_two_people_editing_one_update_both_keep_their_text(send):
    send(version=0, text="A deputy’s answer.")

    refused = send(version=0)
    first = SubmittedUpdate.objects.get()
    send(version=first.pk)

    assert all(text in refused.text for text in (first.text, "Two posts are", f'name="version" value="{first.pk}"'))
    assert list(SubmittedUpdate.objects.values_list("text", "state")) == [
        (first.text, "replaced"),
        ("Two posts are vacant.", "waiting"),
    ]


def test_the_stored_key_does_not_open_the_link(client, plan):
    key = plan.round.links.get(owner=plan.nurse).token

    for token in (key, f"{key}.unsigned"):
        assert client.get(f"/plan/updates/send/{token}/").status_code == 404


def test_only_the_lead_replaces_a_link_and_a_double_click_replaces_it_once(client, clerk, lead, plan, sent_emails):
    links = plan.round.links.filter(owner=plan.nurse)
    url = reverse("rounds_admin:replace-link", args=[links.get().pk])
    assert url in lead.get(reverse("rounds_admin:round", args=[plan.round.pk])).text
    assert plan.nurse.email not in clerk.post(url).text
    assert links.count() == 1

    [email] = sent_emails(lambda: [lead.post(url), lead.post(url)])

    new_url = links.last().get_private_url()
    assert new_url in email.body
    assert "Your old link has stopped working." in email.body
    assert client.get(new_url).status_code == 200
    assert client.get(plan.url).status_code == 410


def reassign_and_undo(plan):
    for owner in (plan.nurse, plan.owner):
        progress.assign_owner(action=plan.action, owner=owner, by=BY)


def withdraw_and_undo(plan):
    amendments.withdraw_action(action=plan.action, reason="Unfunded.", by=BY)
    amendments.reinstate_action(action=plan.action, reason="Funded.", by=BY)


def change_address_and_undo(plan):
    for address in ("successor@example.org", plan.owner.email):
        plan.owner.email = address
        registers.save_record(row=plan.owner, by=BY)


def deactivate_and_undo(plan):
    for is_active in (False, True):
        plan.owner.user.is_active = is_active
        plan.owner.user.save()


@pytest.mark.parametrize("change", [reassign_and_undo, withdraw_and_undo, change_address_and_undo, deactivate_and_undo])
def test_a_stopped_link_never_works_again(client, plan, change):
    change(plan)
    rounds.email_owners(round=plan.round, by=BY)

    old, new = plan.round.links.filter(owner=plan.owner)
    assert client.get(old.get_private_url()).status_code == 410
    assert client.get(new.get_private_url()).status_code == 200
    assert client.get(plan.url).status_code == 200


def test_a_link_lasts_until_its_last_item_is_reassigned(client, plan):
    progress.assign_owner(action=plan.therapy, owner=plan.owner, by=BY)
    assert client.get(plan.url).status_code == 200

    for owner in (plan.owner, plan.nurse):
        plan.waits.owner = owner
        save_indicator(indicator=plan.waits, by=BY)

    assert client.get(plan.url).status_code == 410


@pytest.fixture
def account(plan, django_user_model):
    """An account for the nurse, who keeps a contact address of her own."""
    plan.nurse.user = django_user_model.objects.create_user("nia.nurse@example.org")
    return registers.save_record(row=plan.nurse, by=BY).user


def test_a_deactivated_owner_loses_their_link_and_gets_no_other(client, plan, account):
    account.is_active = False
    account.save()

    assert rounds.email_owners(round=plan.round, owner=plan.nurse, by=BY) == 0
    assert client.get(plan.url).status_code == 410


def test_deleting_an_account_stops_its_link(client, plan, account):
    account.delete()

    assert client.get(plan.url).status_code == 410
