import pytest

from governance.documents.actions import editions
from governance.indicators import actions as indicator_actions
from governance.models import Document, Indicator
from governance.plan.actions import content, years
from tests.governance.indicators.tables import BY, load, row
from tests.governance.support import approval_rounds, plans


@pytest.fixture(scope="module")
def two_action_plan_data(module_db):
    """Module data with an approved plan that has a second action and is updated every 60 days."""
    cast = approval_rounds.boards()
    plan = plans.draft_plan(cast)
    second = content.add_action(priority=plan.priority, title="Travel training", due_on=plan.year.ends_on, by=cast.lead)
    years.edit_year(year=plan.year, summary="", update_interval_days=60, by=cast.lead)
    approval_rounds.adopt(cast, plan.year.edition)
    return {"cast": cast, "plan": plan, "second": second}


@pytest.fixture(scope="module")
def approved_plan_data(module_db):
    """Module data with an approved plan."""
    cast = approval_rounds.boards()
    plan = plans.draft_plan(cast)
    approval_rounds.adopt(cast, plan.year.edition)
    return {"cast": cast, "plan": plan}


@pytest.fixture(scope="module")
def draft_plan_data(module_db):
    """Module data with a draft plan."""
    cast = approval_rounds.boards()
    return {"cast": cast, "plan": plans.draft_plan(cast)}


@pytest.fixture
def rate_indicator(db):
    indicator = Indicator(slug="rate", title="Plans on time", unit=Indicator.Unit.PERCENT)
    return indicator_actions.save_indicator(indicator=indicator, by=approval_rounds.BY)


@pytest.fixture
def travel_plan(cast):
    return editions.create_document(
        title="Travel plan",
        slug="travel",
        kind=Document.Kind.ACTION_PLAN,
        overseen_by=cast.board,
        by=approval_rounds.BY,
    )


@pytest.fixture(scope="module")
def measured_plan_data(module_db):
    """Module data with a plan that measures a priority with a monthly indicator."""
    cast = approval_rounds.boards()
    plan = plans.draft_plan(cast)
    indicator, _ = load(row(plan.year.start_year, 30, identifier="September"), slug="interns", frequency="monthly")
    targets = [{"due_on": f"{plan.year.start_year}-12-31", "value": 40}]
    measure = content.add_measure(
        priority=plan.priority,
        indicator=indicator,
        baseline=20,
        target=60,
        direction="higher",
        interim_targets=targets,
        by=BY,
    )
    return {"cast": cast, "measure": measure}
