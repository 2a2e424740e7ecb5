"""Carrying priorities, actions and measures into the next plan."""

from datetime import date
from decimal import Decimal
from types import SimpleNamespace

import pytest

from governance.documents import approval_status, draft_diff
from governance.exceptions import ActionError
from governance.models import Measure, PlanYear
from governance.models.delivery.due_dates import format_due, parse_due
from governance.overview.discard.actions import discard_draft
from governance.plan import carry_over, measures, selectors, snapshot
from governance.plan.actions import content, progress, years
from tests.errors import raises_code
from tests.governance.support import approval_rounds
from tests.governance.support.plans import on_day

NOTE = "Carried over from 2080/81, first due 19 December 2080"


@pytest.fixture(scope="module")
def module_data(ending_plan_data):
    return ending_plan_data


@pytest.fixture(autouse=True)
def old(initial_data):
    """The plan that is ending, with the clock in its June."""
    with on_day(2081, 6, 10):
        yield SimpleNamespace(**initial_data)


def list_actions(year):
    return [each for group in selectors.priorities_with_progress(year) for each in group.actions]


def test_the_defaults_keep_late_work_with_its_status_and_start_from_the_latest_figure(cast, old):
    year = years.start_next_plan(previous=old.year, by=cast.lead)

    [copy] = list_actions(year)
    assert (copy.action.carried_from, copy.due_on) == (old.late, date(2081, 12, 19))
    assert (copy.status, copy.is_late) == ("red", True)
    assert "2 April 2081" in copy.earlier_note
    assert [(each.baseline, each.target) for each in measures.list_measures(year)] == [(58, 70)]


def test_the_boards_approve_the_notes_and_later_progress_leaves_them_unchanged(cast, old):
    year = years.start_next_plan(previous=old.year, by=cast.lead)
    pin = approval_status.adopted_pin(approval_rounds.adopt(cast, year.edition))
    progress.add_update(action=list_actions(year)[0].action, status="green", text="Under way.", by=cast.lead)

    assert NOTE in pin.html
    assert "Retained from 2080/81" in pin.html
    assert draft_diff.compare(year.edition).is_same
    assert [(each.status, each.earlier_note) for each in list_actions(year)] == [("green", "")]


def test_a_plan_that_carries_nothing_has_no_new_fields_to_hash(old):
    [priority] = snapshot.plan_content(old.year.edition.page_id)["priorities"]

    assert "retained_from_id" not in priority
    assert not {"carried_from_id", "first_due_on", "first_due_period"} & priority["actions"][0].keys()


def test_carrying_late_work_over_does_not_put_it_on_track(cast, old):
    progress.add_update(action=old.late, status="green", text="Fine.", by=cast.lead)

    assert list_actions(years.start_next_plan(previous=old.year, by=cast.lead))[0].status == "amber"


@pytest.mark.release
def test_the_first_due_date_and_status_survive_revisions_and_a_second_year(cast, old):
    revised = years.start_revision(year=old.year, reason="Delay.", by=cast.lead)
    action = content.edit_item(item=list_actions(revised)[0].action, changes={"due_on": date(2081, 7, 1)}, by=cast.lead)
    approval_rounds.adopt(cast, revised.edition)
    progress.add_update(action=action, status="amber", text="Slow.", by=cast.lead)
    with on_day(2081, 9, 10):
        second = years.start_next_plan(previous=old.year, by=cast.lead)
        approval_rounds.adopt(cast, second.edition)
    with on_day(2082, 6, 10):
        approval_rounds.adopt(cast, years.start_revision(year=second, reason="More.", by=cast.lead).edition)
        [copy] = list_actions(years.start_next_plan(previous=second, by=cast.lead))

    assert copy.action.carried_note == "Carried over from 2081/82, first due 19 December 2080"
    assert (copy.status, copy.due_on) == ("amber", date(2083, 7, 1))


def test_the_lead_starts_one_next_plan_unless_it_is_discarded(cast, old):
    with raises_code(ActionError, "not_lead_officer"):
        years.start_next_plan(previous=old.year, by=cast.clerk)
    first = years.start_next_plan(previous=old.year, by=cast.lead)
    with raises_code(ActionError, "next_plan_exists"):
        years.start_next_plan(previous=old.year, by=cast.lead)
    discard_draft(edition=first.edition, reason="A mistake.", by=cast.lead)

    second = years.start_next_plan(previous=old.year, by=cast.lead)

    assert [each.action.carried_note for each in list_actions(second)] == [NOTE]


@pytest.mark.parametrize(
    ("was", "expected"),
    [("29 February 2080", "28 February 2082"), ("Autumn term 2080", "Autumn term 2081"), ("Ongoing", "Ongoing")],
)
def test_a_due_date_moves_to_the_same_time_of_year(was, expected):
    due = parse_due(was, date(2081, 8, 31))

    assert format_due(*carry_over.propose_due(due, PlanYear(start_year=2081))) == expected


@pytest.mark.parametrize(("direction", "latest", "target"), [("higher", 75, 75), ("lower", 75, 70), ("lower", 60, 60)])
def test_a_proposed_target_is_never_worse_than_the_baseline(direction, latest, target):
    measure = Measure(baseline=51, target=70, direction=direction)

    assert carry_over.propose_figures(measure, SimpleNamespace(value=Decimal(latest))) == (latest, target)
