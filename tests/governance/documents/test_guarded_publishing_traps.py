"""Wagtail workflow and revision behaviour that could otherwise lose or bypass a board's decision."""

import subprocess
import sys

import pytest
from django.apps import apps
from django.contrib.auth.models import Permission
from django.core.exceptions import PermissionDenied
from django.core.management import call_command
from django.db import transaction
from django.urls import reverse
from modelcluster.models import get_all_child_relations
from wagtail.models import Page, Revision, Task, WorkflowTask

from governance.audit import integrity
from governance.documents import approval_status
from governance.documents.pages import GovernedPage
from governance.exceptions import ActionError
from governance.models import Decision, LedgerEntry, Submission
from governance.states import EditionState, Outcome, SubmissionState
from tests.databases import ROOT
from tests.errors import raises_code
from tests.factories import governance as making
from tests.governance.support import governed_page, officers
from tests.governance.support.approval_rounds import body_of, decide, page_of, submit

pytestmark = pytest.mark.django_db


@pytest.fixture(scope="module")
def module_data(module_db):
    return {"governed": governed_page.awaiting_approval()}


def _rewrite(edition, words):
    page = page_of(edition)
    page.body = body_of(words)
    page.save_revision(user=page.latest_revision.user)


def _workflow(governed):
    return governed.page.current_workflow_state.workflow


def _workflow_form(workflow, *, without):
    """Return the POST data that removes one task from a workflow."""
    tasks = list(WorkflowTask.objects.filter(workflow=workflow).order_by("sort_order"))
    posted = {
        "name": workflow.name,
        "workflow_tasks-TOTAL_FORMS": len(tasks),
        "workflow_tasks-INITIAL_FORMS": len(tasks),
    }
    for number, task in enumerate(tasks):
        prefix = f"workflow_tasks-{number}"
        posted |= {f"{prefix}-task": task.task_id, f"{prefix}-ORDER": number + 1, f"{prefix}-id": task.pk}
        if task.task.name == without:
            posted[f"{prefix}-DELETE"] = "on"
    return posted | {"pages-TOTAL_FORMS": 0, "pages-INITIAL_FORMS": 0}


def test_board_removed_from_workflow_must_still_decide(governed):
    workflow = _workflow(governed)

    response = governed_page.superuser().post(
        reverse("wagtailadmin_workflows:edit", args=[workflow.pk]),
        _workflow_form(workflow, without="Health and Wellbeing Board"),
    )
    assert response.status_code == 302
    assert [each.task.name for each in workflow.workflow_tasks.all()] == ["SEND Board"], "the trap was not set"
    decide(governed.cast, governed.edition)

    waiting = Submission.objects.get(state=SubmissionState.PROPOSED)
    assert waiting.body == governed.cast.wellbeing
    assert approval_status.adopted_pin(governed.edition) is None
    assert not governed.page.live
    assert governed_page.read(governed.edition.get_absolute_url())[0] == 404


def test_text_rewritten_after_referral_needs_both_boards(governed):
    decide(governed.cast, governed.edition)
    decide(governed.cast, governed.edition, Outcome.REFERRED_BACK)
    _rewrite(governed.edition, governed_page.UNAPPROVED)
    submit(governed.cast, governed.edition)

    with pytest.raises(Submission.DoesNotExist):
        Submission.objects.get(state=SubmissionState.PROPOSED, body=governed.cast.wellbeing)
    decide(governed.cast, governed.edition)

    assert approval_status.adopted_pin(governed.edition) is None, (
        "the first board's word on the earlier text does not count"
    )
    assert governed_page.read(governed.edition.get_absolute_url())[0] == 404


def test_reapproval_on_edit_setting_has_no_effect(governed, settings):
    settings.WAGTAIL_WORKFLOW_REQUIRE_REAPPROVAL_ON_EDIT = True
    decide(governed.cast, governed.edition)
    _rewrite(governed.edition, governed_page.UNAPPROVED)

    decide(governed.cast, governed.edition)

    status, content = governed_page.read(governed.edition.get_absolute_url())
    assert status == 200
    assert governed_page.DECIDED.encode() in content
    assert governed_page.UNAPPROVED.encode() not in content
    assert [decision.body.name for decision in Decision.records.order_by("pk")] == [
        "SEND Board",
        "Health and Wellbeing Board",
    ]


def test_final_confirmation_publishes_without_publish_permission(governed):
    cast, edition = governed.cast, governed.edition
    decide(cast, edition)
    last = decide(cast, edition, confirmed=False)
    chair = officers.signed_in(cast.chair)
    assert not cast.chair.user.has_perm("wagtailcore.publish_page")
    assert Permission.objects.filter(codename="publish_page").exists()

    chair.post(reverse("governance_admin:decision-confirm", args=[last.pk]), {"confirm": last.pk})

    edition.refresh_from_db()
    assert edition.state == EditionState.IN_FORCE
    assert page_of(edition).live
    assert governed_page.DECIDED.encode() in governed_page.read(edition.get_absolute_url())[1]


def test_next_board_gets_approved_text_after_revert(governed):
    page = governed.page
    _rewrite(governed.edition, governed_page.UNAPPROVED)
    later = page_of(governed.edition).latest_revision
    first = Submission.objects.get()

    decide(governed.cast, governed.edition)
    later.as_object().save_revision()

    second = Submission.objects.get(body=governed.cast.wellbeing)
    assert second.pin == first.pin
    assert page.current_workflow_state.current_task_state.revision_id == first.pin.revision_id


def test_governed_pages_have_no_child_relations():
    of_wagtail = set(get_all_child_relations(Page))

    own = {
        model.__name__: set(get_all_child_relations(model)) - of_wagtail
        for model in apps.get_models()
        if issubclass(model, GovernedPage)
    }

    assert "StrategyPage" in own
    assert {name for name, children in own.items() if children} == set()


def test_finish_action_imports_no_models():
    loaded = subprocess.run(
        [sys.executable, "-c", "import governance.documents.publishing, sys; print(*sys.modules)"],
        cwd=ROOT,
        capture_output=True,
        text=True,
        check=True,
    ).stdout.split()

    assert "governance.documents.publishing" in loaded
    assert not [name for name in loaded if name.startswith(("wagtail", "governance.models"))]


def test_lock_applies_to_superusers(governed):
    client = governed_page.superuser()
    superuser = governed_page.get_user_model().objects.get(email="root@example.org")
    task = governed.page.current_workflow_task
    latest = governed.draft

    response = client.post(
        reverse("wagtailadmin_pages:edit", args=[governed.page.pk]), governed_page.editor_form(governed.page)
    )

    assert response.status_code == 200
    assert governed.page.get_lock().for_user(superuser)
    assert task.locked_for_user(governed.page, superuser)
    assert governed.draft == latest
    assert governed.unchanged()


def test_base_task_cannot_approve(governed):
    superuser = governed_page.get_user_model().objects.create_superuser("root@example.org")
    decide(governed.cast, governed.edition)
    governed.seen = governed_page.public_responses(governed.edition)
    state = governed.page.current_workflow_state.current_task_state
    base = Task.objects.get(pk=state.task_id)

    assert base.get_actions(governed.page, superuser) == []
    assert base.specific.get_actions(governed.page, superuser) == []
    for task in (base, base.specific):
        with pytest.raises(PermissionDenied), transaction.atomic():
            task.on_action(state, superuser, "approve")

    assert approval_status.adopted_pin(governed.edition) is None
    assert not governed.page.live
    assert governed.unchanged()


def test_overwriting_draft_revision_keeps_snapshot(governed):
    """Autosave overwrites its author's revision, so the snapshot has its own."""
    page, pin = governed.page, governed.edition.pins.get()
    authors = page.revisions.earliest("pk")

    page.body = body_of(governed_page.UNAPPROVED)
    Revision.objects.filter(pk=authors.pk).update(content=page.serializable_data())

    assert pin.revision_id != authors.pk
    assert governed_page.UNAPPROVED not in str(Revision.objects.get(pk=pin.revision_id).content)
    assert integrity.verify().is_whole


def test_purge_during_approval_keeps_snapshot_revision(governed):
    pinned = Submission.objects.get().pin.revision_id
    decide(governed.cast, governed.edition)

    call_command("purge_revisions")
    decide(governed.cast, governed.edition)

    assert Revision.objects.filter(pk=pinned).exists()
    assert governed.page.live_revision_id == pinned


def test_second_decision_on_item_is_rejected(db):
    forum = making.board("Forum")
    item = making.item(forum)
    making.record(forum, item, Outcome.APPROVED)
    entries = LedgerEntry.objects.count()

    with raises_code(ActionError, "already_recorded"):
        making.record(forum, item, Outcome.REJECTED)

    assert LedgerEntry.objects.count() == entries
    assert Decision.records.get().outcome == Outcome.APPROVED
