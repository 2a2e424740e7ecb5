"""Reporting by link, without an account."""

import pytest

from governance.bodies.actions import registers
from governance.models import ProgressUpdate, SubmittedUpdate
from governance.plan.actions import amendments, progress
from governance.rounds.actions import review, rounds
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
