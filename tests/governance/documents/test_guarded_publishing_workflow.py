"""Tampering with Wagtail's workflow, revisions or files neither publishes text nor changes public text."""

import pytest
from django.core.exceptions import PermissionDenied
from django.db import DatabaseError, transaction
from django.urls import reverse
from wagtail.documents import get_document_model
from wagtail.models import GroupApprovalTask, Page, Revision, Task, TaskState, Workflow, WorkflowState, WorkflowTask

from cms.models import HomePage, StandardPage
from governance.models import BoardStageTask, Pin
from tests.answers import download_status
from tests.governance.support import governed_page
from tests.governance.support.approval_rounds import body_of, decide, document, page_of

pytestmark = pytest.mark.django_db


@pytest.fixture(scope="module")
def module_data(module_db):
    return {"governed": governed_page.awaiting_approval(), "root": governed_page.superuser()}


@pytest.fixture
def at_the_last_board(governed):
    """The page at the last stage, where one more approval would finish the workflow."""
    decide(governed.cast, governed.edition)
    governed.seen = governed_page.public_responses(governed.edition)
    return governed


def _state(governed):
    return governed.page.current_workflow_state


def _is_still_unpublished(governed):
    return (
        governed.unchanged()
        and not governed.page.live
        and governed_page.read(governed.edition.get_absolute_url())[0] == 404
    )


# The workflow


def test_a_task_finished_by_hand_publishes_nothing(at_the_last_board):
    with pytest.raises(PermissionDenied):
        _state(at_the_last_board).current_task_state.approve()

    assert _is_still_unpublished(at_the_last_board)


def test_a_task_finished_by_hand_on_the_way_publishes_nothing(governed):
    _state(governed).current_task_state.approve()
    with pytest.raises(PermissionDenied):
        _state(governed).current_task_state.approve()

    assert _is_still_unpublished(governed)


def test_a_workflow_finished_by_hand_publishes_nothing(governed):
    with pytest.raises(PermissionDenied):
        _state(governed).finish()

    assert _state(governed).status == WorkflowState.STATUS_IN_PROGRESS
    assert _is_still_unpublished(governed)


def test_current_task_cannot_be_deactivated(at_the_last_board, root):
    task = _state(at_the_last_board).current_task_state.task

    response = root.post(reverse("wagtailadmin_workflows:disable_task", args=[task.pk]))

    task.refresh_from_db()
    assert task.active
    assert response.status_code != 200
    assert _is_still_unpublished(at_the_last_board)


def test_deactivating_the_only_task_publishes_nothing(at_the_last_board):
    base = Task.objects.get(pk=_state(at_the_last_board).current_task_state.task_id)

    with pytest.raises(PermissionDenied):
        base.deactivate()

    assert _is_still_unpublished(at_the_last_board)


def test_a_deleted_task_publishes_nothing(at_the_last_board):
    Task.objects.filter(pk__in=BoardStageTask.objects.values("pk")).delete()

    with pytest.raises(PermissionDenied):
        _state(at_the_last_board).update()

    assert _is_still_unpublished(at_the_last_board)


def test_an_emptied_workflow_publishes_nothing(at_the_last_board):
    state = _state(at_the_last_board)
    WorkflowTask.objects.filter(workflow=state.workflow).delete()
    TaskState.objects.filter(pk=state.current_task_state_id).update(status=TaskState.STATUS_CANCELLED)

    with pytest.raises(PermissionDenied):
        _state(at_the_last_board).update()

    assert _is_still_unpublished(at_the_last_board)


def test_a_deactivated_workflow_publishes_nothing(governed, root):
    workflow = _state(governed).workflow

    root.post(reverse("wagtailadmin_workflows:disable", args=[workflow.pk]))

    assert _is_still_unpublished(governed)
    assert governed.page.get_lock().for_user(None)


def test_a_workflow_of_wagtails_own_publishes_nothing(governed):
    _state(governed).cancel()
    Page.objects.filter(pk=governed.page.pk).update(locked=False)
    empty = Workflow.objects.create(name="Straight through")

    with pytest.raises(PermissionDenied):
        empty.start(governed.page, user=None)

    assert _is_still_unpublished(governed)


def test_the_editor_offers_no_way_to_submit_or_cancel(governed, root):
    shown = root.get(reverse("wagtailadmin_pages:edit", args=[governed.page.pk])).content.decode()

    for name in ("action-submit", "action-cancel-workflow", "action-publish", "workflow-action-name"):
        assert f'name="{name}"' not in shown


def test_requester_cannot_cancel_workflow(governed, root):
    lead = governed.cast.lead.user
    lead.is_superuser = True
    lead.save()
    WorkflowState.objects.update(requested_by=lead)
    Page.objects.filter(pk=governed.page.pk).update(owner=lead)
    root.force_login(lead)

    url = reverse("wagtailadmin_pages:edit", args=[governed.page.pk])
    root.post(url, governed_page.editor_form(governed.page, **{"action-cancel-workflow": "1"}))

    assert _state(governed).status == WorkflowState.STATUS_IN_PROGRESS
    assert _is_still_unpublished(governed)


def test_workflow_action_via_another_page_has_no_effect(governed, root):
    other = HomePage.objects.get().add_child(instance=StandardPage(title="Hours", slug="hours"))
    other.save_revision()
    ordinary = Workflow.objects.create(name="Ordinary")
    WorkflowTask.objects.create(workflow=ordinary, task=GroupApprovalTask.objects.create(name="Anyone"))
    ordinary.start(other, user=None)
    board = _state(governed).current_task_state

    for page, refusals in ((other, [404]), (governed.page, [302, 403])):
        response = root.post(
            reverse("wagtailadmin_pages:workflow_action", args=[page.pk, "approve", board.pk]), {"comment": ""}
        )
        assert response.status_code in refusals

    board.refresh_from_db()
    assert board.status == TaskState.STATUS_IN_PROGRESS
    assert _is_still_unpublished(governed)


def test_an_ordinary_page_still_goes_through_wagtails_workflow(governed):
    other = HomePage.objects.get().add_child(instance=StandardPage(title="Hours", slug="hours", live=False))
    other.save_revision()
    ordinary = Workflow.objects.create(name="Ordinary")
    WorkflowTask.objects.create(workflow=ordinary, task=GroupApprovalTask.objects.create(name="Anyone"))

    ordinary.start(other, user=None).current_task_state.approve()

    other.refresh_from_db()
    assert other.live


def test_page_stays_locked_after_workflow_is_cancelled(governed):
    lock = governed.page.get_lock()
    _state(governed).cancel()
    Page.objects.filter(pk=governed.page.pk).update(locked=False)

    still = governed.page.get_lock()

    for each in (lock, still):
        assert each.for_user(governed.cast.lead.user)
        assert "awaiting approval" in each.get_context_for_user(governed.cast.lead.user)["locked_by"]


# Revisions


def test_an_edited_revision_is_refused(governed):
    pinned = Revision.objects.get(pk=Pin.objects.get().revision_id)
    pinned.content["title"] = governed_page.UNAPPROVED

    with pytest.raises(DatabaseError), transaction.atomic():
        pinned.save()

    assert _is_still_unpublished(governed)


def test_autosave_cannot_overwrite_snapshot_revision(governed):
    page = governed.page
    page.body = body_of(governed_page.UNAPPROVED)

    with pytest.raises((DatabaseError, PermissionDenied)), transaction.atomic():
        page.save_revision(user=governed.cast.lead.user, overwrite_revision=governed.draft)

    assert _is_still_unpublished(governed)


def test_edits_during_approval_are_not_published(governed):
    page = governed.page
    page.body = body_of(governed_page.UNAPPROVED)
    page.save_revision()

    decide(governed.cast, governed.edition)
    decide(governed.cast, governed.edition)

    status, content = governed_page.read(governed.edition.get_absolute_url())
    assert status == 200
    assert governed_page.DECIDED.encode() in content
    assert governed_page.UNAPPROVED.encode() not in content
    assert governed_page.UNAPPROVED not in str(governed.page.body)


# Files


@pytest.mark.parametrize(
    "now", [lambda governed: governed, governed_page.adopt_and_edit], ids=["on its route", "in force"]
)
def test_the_file_of_a_draft_is_for_editors_only(governed, root, now):
    drafted = document("draft.txt", b"a plan nobody has decided on")
    page = now(governed).page
    page.body = body_of(governed_page.UNAPPROVED, drafted)
    page.save_revision()

    for each in get_document_model().objects.all():
        assert governed_page.read(each.url)[0] == 404
        assert governed_page.read(each.file.url)[0] == 404
    assert download_status(root, drafted.url) == 200


def test_a_file_replaced_on_the_way_does_not_stop_the_edition_from_being_public(governed, upload):
    governed_page.replace(upload)

    decide(governed.cast, governed.edition)
    decide(governed.cast, governed.edition)

    assert governed_page.read(governed.edition.get_absolute_url())[0] == 200
    assert (
        b"".join(governed_page.Client().get(governed_page.attachment_url(governed)).streaming_content)
        == b"the plan as it was"
    )
    assert not page_of(governed.edition).live, "the row is no longer what was adopted, so it is not published"
