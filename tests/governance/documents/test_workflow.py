"""The Wagtail workflow mirrors the approval status: it shows progress and locks the page."""

import pytest
from django.core.exceptions import PermissionDenied
from wagtail.models import TaskState, Workflow, WorkflowState, WorkflowTask

from governance.approvals.actions import submit as submit_actions
from governance.bodies.actions import registers
from governance.documents import workflow
from governance.models import BoardStageTask, Passage, RouteStage
from governance.states import Outcome
from tests.factories.governance import BY
from tests.governance.support.approval_rounds import boards, decide, draft, page_of, submit

pytestmark = pytest.mark.django_db


@pytest.fixture(scope="module")
def module_data(module_db):
    """An edition submitted to the first of two boards."""
    cast = boards()
    edition = draft(cast)
    submit(cast, edition)
    return {"cast": cast, "edition": edition}


def _state(edition):
    return WorkflowState.objects.filter(object_id=str(edition.page_id)).latest("pk")


def _current_task_name(edition):
    return _state(edition).current_task_state.task.name


def test_a_submitted_edition_waits_at_the_first_board(edition):
    assert _current_task_name(edition) == "SEND Board"
    assert _state(edition).current_task_state.revision_id == edition.pins.get().revision_id
    assert [task.name for task in _state(edition).all_tasks_with_status()] == [
        "SEND Board",
        "Health and Wellbeing Board",
    ]


def test_confirmed_decision_advances_workflow(cast, edition):
    decide(cast, edition)

    assert _current_task_name(edition) == "Health and Wellbeing Board"


def test_an_unconfirmed_decision_moves_nothing(cast, edition):
    decide(cast, edition, confirmed=False)

    assert _current_task_name(edition) == "SEND Board"


def test_workflow_is_approved_on_adoption(cast, edition):
    decide(cast, edition)
    decide(cast, edition)

    assert _state(edition).status == WorkflowState.STATUS_APPROVED
    assert not page_of(edition).locked
    assert page_of(edition).live
    assert not _state(edition).workflow.active


def test_workflow_is_cancelled_on_referral(cast, edition):
    decide(cast, edition, Outcome.REFERRED_BACK)

    assert _state(edition).status == WorkflowState.STATUS_CANCELLED
    assert page_of(edition).get_lock() is None


def test_workflow_is_cancelled_on_withdrawal(cast, edition):
    submit_actions.withdraw_edition(edition=edition, reason="A new law.", by=cast.lead)

    assert _state(edition).status == WorkflowState.STATUS_CANCELLED


def test_a_second_passage_starts_at_the_first_board(cast, edition):
    decide(cast, edition)
    decide(cast, edition, Outcome.REFERRED_BACK)

    submit(cast, edition)

    assert _current_task_name(edition) == "SEND Board"


def test_sync_is_idempotent(cast, edition):
    passage = Passage.objects.get()
    before = list(TaskState.objects.values_list("pk", "status"))

    workflow.sync_workflow(passage.edition)

    assert list(TaskState.objects.values_list("pk", "status")) == before


@pytest.mark.parametrize("harm", ["cancelled", "emptied", "ahead", "task_deleted", "workflow_deleted", "switched_off"])
def test_sync_repairs_manual_changes(cast, edition, harm):
    state = _state(edition)
    match harm:
        case "cancelled":
            state.cancel()
        case "emptied":
            WorkflowTask.objects.all().delete()
        case "ahead":
            state.current_task_state.approve()
        case "task_deleted":
            BoardStageTask.objects.all().delete()
        case "workflow_deleted":
            Workflow.objects.all().delete()
        case "switched_off":
            BoardStageTask.objects.update(active=False)

    workflow.sync_workflow(Passage.objects.get().edition)
    assert _current_task_name(edition) == "SEND Board"

    decide(cast, edition)
    assert _current_task_name(edition) == "Health and Wellbeing Board"


def test_a_task_cannot_be_switched_off_while_an_edition_waits_there(edition):
    with pytest.raises(PermissionDenied):
        BoardStageTask.objects.get(name="SEND Board").deactivate()


def test_a_task_can_be_switched_off_when_nothing_waits_there(edition):
    BoardStageTask.objects.get(name="Health and Wellbeing Board").deactivate()

    assert not BoardStageTask.objects.get(name="Health and Wellbeing Board").active


def test_body_with_two_stages_has_two_tasks(cast):
    to_endorse = RouteStage.Purpose.ENDORSE
    again = RouteStage(route=cast.route, number=3, body=cast.board, purpose=to_endorse, accepts=[Outcome.APPROVED])
    registers.save_record(row=again, by=BY)
    edition = draft(cast, slug="2030")
    submit(cast, edition)

    decide(cast, edition)
    decide(cast, edition)

    assert _current_task_name(edition) == "SEND Board"
    assert BoardStageTask.objects.filter(body=cast.board).count() == 2


def test_sync_ignores_edition_without_page(edition):
    passage = Passage.objects.get()
    passage.edition.page_id = None

    workflow.sync_workflow(passage.edition)

    assert _current_task_name(edition) == "SEND Board"
