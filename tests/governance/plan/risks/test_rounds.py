"""Updating a risk in a reporting round, and freezing its score."""

from django.urls import reverse
from django.utils import timezone

from governance.models import Risk, SubmittedUpdate
from governance.overview.home.own_actions import iter_plan_tasks
from governance.plan.risks.actions import close_risk, edit_risk
from governance.plan.rounds.actions import review, rounds, updates
from governance.plan.rounds.actions.rounds import reopen_round
from tests.governance.plan.risks.support import (
    DESCRIPTION,
    MITIGATION,
    download,
    get_link,
    open_round,
    read_movements,
    send,
)
from tests.governance.support import officers
from tests.governance.support.approval_rounds import BY


def test_an_owner_updates_it_by_link_and_the_lead_reviews_it(client, lead, plan, risk):
    url = get_link(open_round(plan.year), risk)
    page = client.get(url).text
    assert all(text in page for text in (DESCRIPTION, MITIGATION))
    assert " checked" not in page
    assert all(text in send(client, url, impact="").text for text in ("Select the impact", "Talks have stalled."))

    assert "Risks are never published" in client.get(send(client, url).url).text
    assert Risk.objects.get().score == 12
    queue = reverse("rounds_admin:review", args=[plan.year.pk])
    assert all(text in lead.get(queue).text for text in (DESCRIPTION, "5: Almost certain", "Accept selected"))
    assert "Accepted 1 update" in lead.post(queue, {"selected": SubmittedUpdate.objects.get().pk}, follow=True).text

    risk.refresh_from_db()
    assert (risk.score, risk.mitigation) == (20, "Talks have stalled.")
    assert "has been accepted" in client.get(url).text


def test_accepting_all_does_not_replace_the_leads_newer_score(cast, client, lead, plan, risk):
    send(client, get_link(open_round(plan.year), risk))
    queue = reverse("rounds_admin:review", args=[plan.year.pk])
    edit_risk(risk=risk, likelihood=1, impact=1, by=cast.lead)

    result = lead.post(queue, {"all": "", "shown": SubmittedUpdate.objects.get().pk}, follow=True).text

    assert Risk.objects.get().score == 1
    assert "Skipped 1 update" in result
    assert "changed since this was sent, so edit or discard it" in result


def test_an_owner_updates_it_when_signed_in(cast, plan, risk):
    edit_risk(risk=risk, owner=plan.owner, by=BY)
    review.set_review(year=plan.year, review_updates=False, by=BY)
    owner = officers.signed_in(plan.owner, role="Action owner")
    url = reverse("risks_admin:update", args=[risk.pk])
    assert url in owner.get(reverse("plan_admin:my-actions")).text
    assert DESCRIPTION in owner.get(url).text

    send(owner, url)

    assert Risk.objects.get().score == 20
    open_round(plan.year)
    assert "Update a risk" in [task.title for task in iter_plan_tasks(plan.owner, timezone.localdate())]


def test_the_link_ends_for_good_when_the_risk_changes_hands(client, plan, risk):
    url = get_link(open_round(plan.year), risk)
    edit_risk(risk=risk, owner=plan.owner, by=BY)
    edit_risk(risk=risk, owner=risk.owner, by=BY)
    assert client.get(url).status_code == 410


def test_a_closed_risk_is_not_asked_for(plan, risk):
    close_risk(risk=risk, by=BY)

    assert not open_round(plan.year).links.filter(owner=risk.owner).exists()


def test_the_same_answer_counts_again_after_an_officer_overrode_it(plan, risk):
    answer = {"round": open_round(plan.year), "subject": risk, "likelihood": 5, "impact": 5, "text": "Talks."}
    updates.submit_update(year=plan.year, **answer, by=BY)
    edit_risk(risk=risk, impact=1, by=BY)

    updates.submit_update(year=plan.year, **answer, by=BY)

    assert Risk.objects.get().score == 25


def test_closing_freezes_the_score_and_closing_again_replaces_it(lead, plan, risk):
    def read_sheet(round):
        return download(lead, "round-workbook", round)["Risks"][4][4:7]

    first = rounds.close_round(round=open_round(plan.year), by=BY)
    assert read_movements(plan.year) == [(12, None, "New")]
    second = open_round(plan.year, "Second round")
    edit_risk(risk=risk, likelihood=5, by=BY)
    rounds.close_round(round=second, by=BY)
    assert read_movements(plan.year) == [(20, 12, "Rose")]

    edit_risk(risk=risk, likelihood=2, by=BY)
    assert read_movements(plan.year) == [(8, 20, "Fell")]
    assert read_sheet(first)[:2] == (12, "New")
    assert read_sheet(second) == (20, "Rose", 12)

    reopen_round(round=second, reason="Too soon.", by=BY)
    rounds.close_round(round=second, by=BY)
    assert read_sheet(second) == (8, "Fell", 12)
