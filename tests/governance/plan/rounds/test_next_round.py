"""Once a plan has had a round, only rounds ask its owners for updates."""

from datetime import date, timedelta

from governance.overview.home.own_actions import iter_plan_tasks
from governance.plan import selectors
from governance.plan.actions import years
from governance.plan.rounds.actions import rounds
from tests.governance.support import plans, todo

TITLE = "Open the next reporting round"


def list_titles(cast, day):
    with plans.on_day(day.year, day.month, day.day):
        return [task.title for task in todo.get_tasks(cast.lead)]


def test_an_owner_is_not_asked_between_rounds(cast, plan):
    day = plan.year.ends_on
    assert [task.on for task in iter_plan_tasks(plan.owner, day)] == [plan.round.due_on]

    rounds.close_round(round=plan.round, by=cast.lead)

    with plans.on_day(day.year, day.month, day.day):
        assert list(iter_plan_tasks(plan.owner, day)) == []
        assert {owned.is_update_due for owned in selectors.actions_owned_by(plan.owner)} == {False}


def test_a_revised_edition_is_asked_about_in_rounds_too(cast, plan):
    revised = years.start_revision(year=plan.year, reason="New dates.", by=cast.lead)

    [priority] = selectors.priorities_with_progress(revised)
    assert [progress.next_update_on for progress in priority.actions] == [None, None]


def test_the_lead_is_asked_for_the_next_round_when_its_quarter_ends(cast, plan):
    year = plan.year
    rounds.close_round(round=plan.round, by=cast.lead)
    dates = {"starts_on": date(year.start_year, 10, 1), "ends_on": date(year.ends_on.year, 6, 30)}
    with plans.on_day(year.ends_on.year, 8, 31):
        second = rounds.open_round(year=year, name="Second round", **dates, due_on=year.ends_on, by=cast.lead)
    after = year.ends_on + timedelta(days=1)
    assert TITLE not in list_titles(cast, after)

    with plans.on_day(year.ends_on.year, 8, 31):
        rounds.close_round(round=second, by=cast.lead)

    assert TITLE not in list_titles(cast, year.ends_on)
    assert TITLE in list_titles(cast, after)
