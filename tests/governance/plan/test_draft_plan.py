"""Editing and submitting a draft plan."""

import json
from datetime import timedelta
from decimal import Decimal

import pytest

from governance.approvals.actions import submit
from governance.core.ledger import visibility
from governance.documents import draft_diff
from governance.documents.actions import editions, snapshots
from governance.exceptions import ActionError
from governance.indicators import actions as indicator_actions
from governance.indicators.areas import Area
from governance.indicators.periods import parse_period
from governance.models import Access, Indicator
from governance.plan import measures, selectors
from governance.plan.actions import content, progress, years
from governance.rules.types import Privacy
from signpost.errors import error_codes
from tests.errors import raises_code
from tests.governance.support import approval_rounds, officers


@pytest.fixture(scope="module")
def module_data(draft_plan_data):
    return draft_plan_data


def test_only_the_lead_officer_can_change_a_draft(cast, plan):
    with raises_code(ActionError, "not_lead_officer"):
        content.add_priority(year=plan.year, title="Transport", by=cast.clerk)


def test_invalid_values_are_refused(cast, plan, rate_indicator):
    with raises_code(ActionError, "due_date_outside_year"):
        content.add_milestone(action=plan.action, title="Late", due_on=plan.year.ends_on + timedelta(1), by=cast.lead)
    with raises_code(ActionError, "invalid_percentage"):
        content.add_measure(priority=plan.priority, indicator=rate_indicator, baseline=50, target=140, by=cast.lead)
    with raises_code(ActionError, "number_taken"):
        content.add_priority(year=plan.year, number=1, title="Transport", by=cast.lead)
    with raises_code(ActionError, "invalid_field"):
        content.add_action(priority=plan.priority, title="x" * 256, due_on=plan.year.ends_on, by=cast.lead)
    with raises_code(ActionError, "year_taken"):
        years.start_year(document=plan.year.edition.document, start_year=plan.year.start_year, by=cast.lead)


def test_removing_a_priority_removes_its_actions_and_frees_its_number(cast, plan):
    content.remove_item(item=plan.priority, by=cast.lead)

    assert not selectors.actions().exists()
    assert error_codes(snapshots.validate_snapshot(edition=plan.year.edition)) == ["no_priorities"]
    assert content.add_priority(year=plan.year, title="Transport", by=cast.lead).number == 1


def test_progress_cannot_be_recorded_before_approval(plan):
    with raises_code(ActionError, "plan_not_approved"):
        progress.add_update(action=plan.action, status="green", text="Started.", by=plan.owner)


def test_submitting_snapshots_the_plan_and_locks_it(cast, plan, rate_indicator):
    content.add_measure(priority=plan.priority, indicator=rate_indicator, baseline=35.7, target=60, by=cast.lead)
    content.add_ambition(year=plan.year, text="<script>x</script>", by=cast.lead)

    pin = approval_rounds.submit(cast, plan.year.edition).pin

    [priority] = json.loads(pin.content)["plan"]["priorities"]
    assert priority["measures"] == [
        {"baseline": 35.7, "target": 60, "interim_targets": [], "direction": "", "indicator__slug": "rate"}
    ]
    assert priority["actions"][0]["milestones"] == [{"title": "Sign up employers", "due_on": str(plan.year.ends_on)}]
    assert "Action 1.1: Grow supported internships" in pin.html
    assert "baseline 35.7%, target 60%" in pin.html
    assert "<script>" not in pin.html
    assert plan.owner.name not in pin.html + pin.content
    with raises_code(ActionError, "plan_submitted"):
        content.edit_item(item=plan.action, changes={"title": "Something else"}, by=cast.lead)


def test_a_changed_action_shows_as_a_change_to_the_draft(cast, plan):
    snapshots.pin_edition(edition=plan.year.edition, by=cast.lead)

    content.edit_item(item=plan.action, changes={"title": "Double internships"}, by=cast.lead)

    changes = draft_diff.compare(plan.year.edition).difference.changed
    assert [change.after for change in changes if change.after] == ["Action 1.1: Double internships"]


def test_an_edition_without_a_plan_year_snapshots_its_page_alone(cast, plan):
    edition = editions.begin_edition(document=plan.year.edition.document, title="Old", period="2020", by=cast.lead)

    assert set(edition.page.specific.pinned_content()) == {"title", "summary", "body"}


def test_a_withdrawn_year_continues_in_a_new_edition(cast, plan):
    withdrawn = plan.year.edition
    approval_rounds.submit(cast, withdrawn)
    submit.withdraw_edition(edition=withdrawn, reason="Starting again.", by=cast.lead)

    year = years.start_year(document=withdrawn.document, start_year=plan.year.start_year, by=cast.lead)

    assert (year.pk, year.edition.state) == (plan.year.pk, "drafting")


def test_an_exempt_plan_is_withheld_from_the_ledger_export(cast, plan):
    privacy = Privacy(access=Access.NOT_FOR_PUBLICATION, closed_reason="It names providers.")
    submit.submit_edition(
        edition=plan.year.edition, route=cast.route, privacy=privacy, public_title="A plan", by=cast.lead
    )

    assert {f"planaction:{plan.action.pk}", f"milestone:{plan.milestone.pk}"} <= visibility.grounds().keys()


@pytest.mark.everyday
def test_a_measure_reads_its_indicator_and_suppresses_small_counts_in_public(cast, plan, monkeypatch):
    council = Area("E08000026", "Coventry")
    monkeypatch.setattr("governance.indicators.selectors.get_council", lambda: council)
    interns = indicator_actions.save_indicator(indicator=Indicator(slug="interns", title="Interns"), by=cast.lead)
    for year, value in (("2022", 12), ("2023", 4)):
        period = parse_period(year, "Calendar year")
        indicator_actions.add_reading(
            indicator=interns, area=council, period=period, value=Decimal(value), by=cast.lead
        )
    content.add_measure(priority=plan.priority, indicator=interns, baseline=3, target=20, by=cast.lead)

    [public] = measures.for_priority(plan.priority)
    [internal] = measures.for_plan(plan.year, public=False)[plan.priority.pk]

    assert (public.baseline, public.target, public.latest) == ("Suppressed", "20", "Suppressed")
    assert (internal.baseline, internal.latest, internal.period) == ("3", "4", "2023")


def test_a_draft_is_not_public(client, plan):
    assert "Adulthood" not in officers.text(client.get("/plan/"))
    assert client.get(plan.year.get_absolute_url()).status_code == 404
    assert client.get(plan.priority.get_absolute_url()).status_code == 404


def test_a_new_year_does_not_copy_another_documents_plan(cast, plan, travel_plan):
    year = years.start_year(document=travel_plan, start_year=plan.year.start_year + 1, by=cast.lead)

    assert not year.priorities.exists()
