"""The screen that starts the next plan, and the routes and tasks that lead to it."""

from datetime import date
from types import SimpleNamespace

import pytest
from django.urls import reverse

from governance.approvals.actions.submit import withdraw_edition
from governance.documents.actions import reviews
from governance.overview.next_steps.jobs import Job
from governance.plan import measures, selectors
from governance.plan.actions import content, progress, years
from governance.plan.admin.navigation import detail_url
from governance.plan.rounds.actions.updates import submit_update
from tests.form_values import get_shown_values
from tests.governance.support import approval_rounds, officers
from tests.governance.support.plans import on_day, start_three_year_plan
from tests.governance.support.todo import get_tasks


@pytest.fixture(scope="module")
def module_data(ending_plan_data):
    return ending_plan_data


@pytest.fixture(autouse=True)
def old(initial_data):
    """The plan that is ending, with the clock in its June."""
    with on_day(2081, 6, 10):
        yield SimpleNamespace(**initial_data)


def get_url(year):
    return reverse("plan_admin:next", args=[year.pk])


def save(client, previous, changes=None):
    initial = get_shown_values(client.get(get_url(previous)).context["form"])
    return client.post(get_url(previous), initial | (changes or {}))


def list_kept(previous):
    return list(selectors.actions_in([selectors.find_next_plan(previous)]))


def list_buttons(person):
    return [task.action for task in get_tasks(person)]


def test_the_screen_shows_statuses_figures_and_waiting_updates(lead, old):
    submit_update(year=old.year, subject=old.late, status="complete", text="All signed up.", by=old.late.owner)

    page = lead.get(get_url(old.year)).text

    for text in ("Red: off track", "Late", "No employers yet.", "All signed up.", "Review 1 update", 'value="58"'):
        assert text in page


def test_the_lead_changes_their_choices_in_the_draft(lead, old):
    save(lead, old.year)
    year = selectors.find_next_plan(old.year)
    assert "first due 19 December 2080" in lead.get(detail_url(year), {"status": "carried"}).text

    swapped = {f"action-{old.late.pk}": False, f"action-{old.done.pk}": True, f"due-{old.done.pk}": "May 2082"}
    save(lead, old.year, swapped | {f"target-{old.measure.pk}": 80})
    save(lead, old.year)
    [repeat] = list_kept(old.year)
    assert (repeat.carried_note, repeat.due_text) == ("Repeated from 2080/81", "May 2082")
    assert selectors.action_progress(repeat).is_unfinished
    assert [each.target for each in measures.list_measures(year)] == [80]

    save(lead, old.year, {f"priority-{old.late.priority_id}": False})
    assert not list(content.descendants(year))
    save(lead, old.year, {f"priority-{old.late.priority_id}": True})
    assert [each.carried_from for each in list_kept(old.year)] == [old.late]


def test_bad_answers_are_named_and_nothing_is_saved(lead, old):
    due = f"due-{old.late.pk}"
    baseline = f"baseline-{old.measure.pk}"

    response = save(lead, old.year, {due: "May 2090", baseline: ""})

    assert response.context["form"].has_error(due, "outside_year")
    assert response.context["form"].has_error(baseline, "required")
    assert 'value="May 2090"' in response.text
    assert selectors.find_next_plan(old.year) is None


def test_every_route_leads_to_the_screen(lead, old):
    new_edition = reverse("governance_admin:edition-new")
    chosen = {"document": old.year.edition.document_id}

    responses = [lead.get(reverse("plan_admin:add")), lead.get(new_edition, chosen), lead.post(new_edition, chosen)]

    assert {each.url for each in responses} == {get_url(old.year)}
    assert get_url(old.year) in lead.get(detail_url(old.year)).text


def test_the_lead_is_prompted_a_term_ahead_until_the_plan_is_started(cast, old):
    with on_day(2081, 4, 30):
        assert "Start next year’s plan" not in list_buttons(cast.lead)
    with on_day(2081, 5, 1):
        assert "Start next year’s plan" in list_buttons(cast.lead)
    years.start_next_plan(previous=old.year, by=cast.lead)
    assert "Start next year’s plan" not in list_buttons(cast.lead)


def test_an_ended_year_is_not_offered_a_review_with_no_changes(cast, old):
    reviews.begin_review(edition=old.year.edition, by=cast.lead)
    with on_day(2081, 9, 10):
        client = officers.signed_in(cast.lead, role="Lead officer")
        page = client.get(reverse("governance_admin:edition", args=[old.year.edition_id])).text

    assert get_url(old.year) in page
    assert Job.CLOSE_REVIEW.button not in page


@pytest.mark.parametrize("is_approved", [False, True])
def test_the_plan_says_that_an_original_was_completed_later(cast, lead, old, is_approved):
    year = years.start_next_plan(previous=old.year, by=cast.lead)
    if is_approved:
        approval_rounds.adopt(cast, year.edition)
    assert "completed on" not in lead.get(detail_url(year)).text.lower()

    progress.add_update(action=old.late, status="complete", text="Done.", by=cast.lead)

    assert "completed on" in lead.get(detail_url(year)).text.lower()


def test_a_withdrawn_draft_continues_with_its_links(cast, lead, old):
    year = years.start_next_plan(previous=old.year, by=cast.lead)
    withdraw_edition(edition=year.edition, reason="Not ready.", by=cast.lead)
    assert "Continue in a new draft" in lead.get(get_url(old.year), follow=True).text

    years.restart_plan(year=year, by=cast.lead)
    save(lead, old.year)

    assert [each.carried_from for each in list_kept(old.year)] == [old.late]


def test_a_plan_with_its_own_dates_is_followed_by_another(cast, lead):
    reform = start_three_year_plan(cast, title="Reform 2078-81", starts_on=date(2078, 8, 1), ends_on=date(2081, 7, 31))
    content.add_action(priority=reform.priorities.get(), title="Open a hub", due_on=date(2080, 2, 1), by=cast.lead)
    approval_rounds.adopt(cast, reform.edition)
    assert "Start the next plan" in list_buttons(cast.lead)

    save(lead, reform)

    [copy] = list_kept(reform)
    assert (copy.priority.year.title, copy.priority.year.ends_on) == ("Reform 2081 to 2084", date(2084, 7, 31))
    assert copy.carried_note == "Carried over from “Reform 2078-81”, first due 1 February 2080"
    assert copy.due_on == date(2082, 2, 1)


def test_a_plan_of_500_actions_is_carried_over(cast, lead):
    large = start_three_year_plan(cast)
    priority = large.priorities.get()
    for number in range(500):
        content.add_action(priority=priority, title=f"Action {number}", due_on=large.ends_on, by=cast.lead)
    approval_rounds.adopt(cast, large.edition)

    save(lead, large)

    assert len(list_kept(large)) == 500
