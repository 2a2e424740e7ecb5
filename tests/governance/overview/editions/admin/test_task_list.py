"""The tasks that prepare a draft."""

from datetime import timedelta

import pytest
from django.utils import timezone

from governance import bootstrap
from governance.approvals.actions import default_route
from governance.approvals.workshops import actions as workshop_actions
from governance.documents.actions import implications
from governance.models import StakeholderGroup
from governance.overview.editions.admin.facts import SharedFacts
from governance.overview.next_steps.jobs import Job
from tests.governance.support import approval_rounds
from tests.governance.support.edition_page import module_data, page, read_step, tab
from tests.governance.support.implications import build_statement

__all__ = ["module_data"]  # imported fixtures

pytestmark = pytest.mark.django_db


@pytest.fixture
def route(cast):
    bootstrap.set_up()
    return default_route.create_default_route(partnership_board=cast.board, health_board=cast.wellbeing, by=cast.clerk)


def read_statuses(client, edition):
    return {task.title: task.status for task in client.get(page(edition)).context["tasks"]}


def follow_main_button(client, edition, **data):
    """Save the form behind the main button, with its preselected answers."""
    url = client.get(page(edition)).context["step"].main.url
    form = client.get(url).context["form"]
    defaults = {field.name: field.value() for field in form if field.value()}
    assert client.post(url, defaults | data).url == page(edition)


def test_the_main_button_leads_through_each_task_to_submission(cast, lead, edition, route):
    implications.add_implication_type(body=cast.wellbeing, name="Finance", by=cast.clerk)
    assert read_statuses(lead, edition) == {
        "Text": "Saved",
        "Workshop": "Not started",
        "People involved": "Not started",
        "Implications": "Not started",
        "Papers": "Optional",
        "Check and submit": "Not ready",
    }
    assert "held_on" not in lead.get(tab(edition, "submit")).text

    follow_main_button(lead, edition, held_on=timezone.localdate())
    follow_main_button(lead, edition, held_on=timezone.localdate(), organisations="NHS", shared_priorities="Help")
    follow_main_button(lead, edition, group=StakeholderGroup.objects.first().pk, method="survey")
    health, finance = (line.kind for line in SharedFacts(edition).statements if line.kind.required)
    follow_main_button(lead, edition, **build_statement(health, "Gaps narrow."))
    assert read_statuses(lead, edition)["Implications"] == "In progress"
    follow_main_button(lead, edition, **build_statement(finance, "No cost."))
    statuses = list(read_statuses(lead, edition).values())
    # The workshop's priority is an open comment, which does not stop the draft being ready.
    assert statuses == ["Saved", "Open", "Completed", "In progress", "Completed", "Optional", "Ready"]

    follow_main_button(lead, edition, engagement_reason="Sessions are booked.")
    assert edition.passages.exists()


def test_a_future_workshop_is_not_offered_for_completion(cast, lead, edition, route):
    workshop_actions.plan_workshop(edition=edition, held_on=timezone.localdate() + timedelta(days=7), by=cast.lead)

    assert Job.COMPLETE_WORKSHOP.button not in read_step(lead, edition)
    assert read_statuses(lead, edition)["Check and submit"] == "Not ready"


def test_an_empty_draft_starts_with_its_text(cast, lead, edition):
    draft = approval_rounds.page_of(edition)
    draft.body = []
    draft.save_revision(user=cast.lead.user)

    assert read_step(lead, edition)[1:] == ("Write the text",)


def test_other_officers_get_no_links_to_forms(clerk, edition):
    assert {task.url for task in clerk.get(page(edition)).context["tasks"]} == {""}
