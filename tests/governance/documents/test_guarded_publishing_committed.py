"""Publishing checks with real commits, so that Wagtail's on-commit hooks run."""

from datetime import timedelta

import pytest
from django.core.exceptions import PermissionDenied
from django.core.management import call_command
from django.utils import timezone
from wagtail.models import Revision

from tests.governance.support import governed_page
from tests.governance.support.approval_rounds import adopt, boards, draft, page_of


def test_adopted_text_is_public_after_commit(committed):
    cast = boards()

    edition = adopt(cast, draft(cast, governed_page.DECIDED))

    assert governed_page.DECIDED.encode() in governed_page.read(edition.get_absolute_url())[1]
    assert page_of(edition).live


def test_denied_publish_is_rolled_back(committed):
    governed = governed_page.awaiting_approval()
    state = governed.page.current_workflow_state

    for rejected in (governed.draft.publish, state.finish):
        with pytest.raises(PermissionDenied):
            rejected()

    state.refresh_from_db()
    assert state.status == "in_progress"
    assert not governed.page.live
    assert governed.unchanged()


def test_a_scheduled_run_commits_no_unadopted_text(committed):
    governed = governed_page.adopted_then_edited()
    Revision.objects.filter(pk=governed.draft.pk).update(approved_go_live_at=timezone.now() - timedelta(minutes=5))

    call_command("publish_scheduled")

    assert governed.unchanged()
