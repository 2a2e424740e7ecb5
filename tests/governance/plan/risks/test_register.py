"""Keeping a register, and taking it through revisions, hand-overs and the next plan."""

from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.urls import reverse
from django.utils import timezone

from governance.exceptions import ActionError
from governance.models import Risk
from governance.overview.discard.actions import discard_draft
from governance.overview.handover.actions import hand_over
from governance.plan import selectors as plans
from governance.plan.actions import years
from governance.plan.risks import actions
from governance.plan.risks.selectors import list_open_risks, list_risks
from tests.errors import raises_code
from tests.form_values import get_shown_values
from tests.governance.plan.risks.support import DESCRIPTION, read_movements
from tests.governance.support import approval_rounds, officers
from tests.governance.support.approval_rounds import BY


def save(client, url, **changes):
    values = get_shown_values(client.get(url).context["form"]) | changes
    return client.post(url, {name: value for name, value in values.items() if value is not None})


def test_an_officer_adds_corrects_closes_and_reopens_a_risk(lead, plan):
    register = reverse("risks_admin:register", args=[plan.year.pk])
    assert register in lead.get(reverse("plan_admin:year", args=[plan.year.pk])).text
    add = reverse("risks_admin:add", args=[plan.year.pk])
    values = {"description": "Staff leave.", "owner": plan.owner.pk, "impact": 5, "mitigation": "Mentoring."}
    assert save(lead, add, likelihood=6, **values).status_code == 422
    assert save(lead, add, likelihood=1, **values).url == register
    added = Risk.objects.get(number=2)

    save(lead, reverse("risks_admin:edit", args=[added.pk]), likelihood=4, action=plan.action.pk)
    assert read_movements(plan.year) == [(20, None, "New"), (12, None, "New")]
    for url in (register, reverse("risks_admin:index")):
        table = officers.words(lead.get(url))
        assert "Risk 2: Staff leave. High: 20 of 25 Likelihood 4" in table
        assert "New Mentoring." in table
        assert "Medium: 12 of 25" in table

    save(lead, reverse("risks_admin:close", args=[added.pk]))
    assert len(read_movements(plan.year)) == 1
    assert reverse("risks_admin:reopen", args=[added.pk]) in lead.get(register).text
    save(lead, reverse("risks_admin:reopen", args=[added.pk]))
    assert len(read_movements(plan.year)) == 2


def test_a_chair_cannot_change_it_and_a_score_stays_in_range(cast, risk):
    with raises_code(ActionError, "not_risk_officer"):
        actions.close_risk(risk=risk, by=cast.chair)
    with raises_code(ActionError, "invalid_field"):
        actions.edit_risk(risk=risk, impact=6, by=cast.lead)


def test_it_follows_a_revised_plan(cast, lead, plan):
    revised = years.start_revision(year=plan.year, reason="Less money.", by=cast.lead)
    approval_rounds.adopt(cast, revised.edition)

    page = lead.get(reverse("risks_admin:register", args=[revised.pk]))

    assert all(text in page.text for text in (DESCRIPTION, plan.action.title))


def test_it_moves_with_a_hand_over(cast, plan, risk):
    keys = [f"risks-{plan.year.pk}"]
    hand_over(leaver=risk.owner, successor=plan.owner, keys=keys, starts_on=timezone.localdate(), by=cast.clerk)

    assert Risk.objects.get().owner == plan.owner


def test_the_next_plan_keeps_an_open_risk_with_its_action_and_score(cast, lead, plan, risk):
    url = reverse("plan_admin:next", args=[plan.year.pk])
    assert DESCRIPTION in lead.get(url).text
    save(lead, url)
    following = plans.find_next_plan(plan.year)
    copy = list_risks([following]).get()
    assert copy.action == plans.actions_in([following]).get()

    actions.edit_risk(risk=risk, likelihood=4, by=BY)
    assert read_movements(following) == [(16, 16, "No change")]
    actions.edit_risk(risk=copy, likelihood=2, by=BY)
    actions.edit_risk(risk=risk, likelihood=5, by=BY)
    assert read_movements(following) == [(8, 16, "Fell")]

    save(lead, url, **{f"risk-{risk.pk}": None})
    assert read_movements(following) == []


def test_a_closed_risk_is_left_behind(cast, plan, risk):
    actions.close_risk(risk=risk, by=BY)

    assert not list_risks([years.start_next_plan(previous=plan.year, by=cast.lead)])


def test_a_discarded_draft_takes_its_risks_with_it(cast, plan):
    first = years.start_next_plan(previous=plan.year, by=cast.lead)
    assert Risk.objects.count() == 2

    discard_draft(edition=first.edition, reason="Too soon.", by=cast.lead)

    assert Risk.objects.count() == 1


def test_queries_do_not_grow_with_the_risks(lead, plan, risk):
    def count_queries():
        url = list_open_risks([plan.year])[0].url
        lead.get(url)
        with CaptureQueriesContext(connection) as queries:
            lead.get(url)
        return len(queries)

    before = count_queries()
    for _ in range(3):
        values = {"description": "More.", "mitigation": "Little.", "likelihood": 1, "impact": 1}
        actions.add_risk(year=plan.year, owner=plan.owner, action=plan.action, **values, by=BY)

    assert count_queries() == before
