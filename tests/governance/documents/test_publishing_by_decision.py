"""Board decisions publish an edition, ignoring any schedule in the draft. Rows that bypass the ledger do not."""

from datetime import timedelta

import pytest
from django.core.exceptions import PermissionDenied
from django.utils import timezone
from wagtail.models import Page, Revision

from governance.audit import integrity
from governance.documents import approval_status
from governance.documents.actions import snapshots
from governance.models import Edition, Submission
from governance.states import EditionState, SubmissionState
from tests import databases
from tests.factories import governance as making
from tests.governance.support import governed_page
from tests.governance.support.approval_rounds import BY, adopt, boards, body_of, decide, draft, page_of, submit

pytestmark = pytest.mark.django_db


def test_the_boards_decisions_make_it_public():
    cast = boards()
    edition = draft(cast, governed_page.DECIDED)
    assert governed_page.read(edition.get_absolute_url())[0] == 404

    adopt(cast, edition)

    status, content = governed_page.read(edition.get_absolute_url())
    assert status == 200
    assert governed_page.DECIDED.encode() in content
    assert page_of(edition).live
    assert page_of(edition).live_revision_id == edition.pins.get().revision_id


def test_the_adopted_text_may_be_published_again():
    cast = boards()
    edition = adopt(cast, draft(cast, governed_page.DECIDED))
    Page.objects.filter(pk=edition.page_id).update(live=False)

    edition.pins.get().revision.publish()

    assert page_of(edition).live


def test_a_page_without_an_edition_is_never_published():
    cast = boards()
    page = page_of(draft(cast, governed_page.DECIDED))
    stray = page.copy(update_attrs={"slug": "stray"}, keep_live=False)

    with pytest.raises(PermissionDenied):
        stray.latest_revision.publish()
    assert Edition.objects.count() == 1


# Scheduled drafts


def test_submitting_clears_publishing_schedule():
    cast = boards()
    edition = draft(cast, governed_page.DECIDED)
    Revision.objects.filter(object_id=edition.page_id).update(approved_go_live_at=timezone.now() + timedelta(minutes=5))
    Page.objects.filter(pk=edition.page_id).update(go_live_at=timezone.now(), expire_at=timezone.now())

    submit(cast, edition)

    assert not Revision.objects.exclude(approved_go_live_at=None).exists()
    assert (page_of(edition).go_live_at, page_of(edition).expire_at) == (None, None)


def test_adopted_text_goes_live_despite_go_live_date():
    cast = boards()
    edition = draft(cast, governed_page.DECIDED)
    page = page_of(edition)
    page.go_live_at = timezone.now() + timedelta(days=100)
    page.save_revision(user=cast.lead.user)

    adopt(cast, edition)

    assert page_of(edition).live
    assert governed_page.read(edition.get_absolute_url())[0] == 200


# Rows saved without a ledger entry


def _shorten_the_route(edition):
    """Remove every stage but the first."""
    passage = edition.passages.get()
    passage.stages = passage.stages[:1]
    making.save_without_ledger(passage)


def _move_the_decision_on(edition):
    """Make the first board's decision look like the second board's."""
    passage = edition.passages.get()
    passage.stages = [passage.stages[1]]
    making.save_without_ledger(passage)
    submission = passage.submissions.get(stage=2)
    submission.stage, submission.state = 3, SubmissionState.DECIDED
    making.save_without_ledger(submission)
    first = passage.submissions.get(stage=1)
    first.stage = 2
    making.save_without_ledger(first)


def _swap_snapshot(edition):
    """Point the submissions at a later draft."""
    page = page_of(edition)
    page.body = body_of(governed_page.UNAPPROVED)
    page.save_revision()
    later = snapshots.pin_edition(edition=edition, by=BY)
    for submission in Submission.objects.filter(passage__edition=edition):
        submission.pin = later
        making.save_without_ledger(submission)


def test_rows_that_bypass_ledger_publish_nothing():
    cast = boards()
    edition = draft(cast, governed_page.DECIDED)
    submit(cast, edition)
    decide(cast, edition)

    for tamper in (None, _shorten_the_route, _move_the_decision_on, _swap_snapshot):
        with databases.rolled_back():
            if tamper:
                tamper(edition)
            edition.state, edition.effective_on = EditionState.IN_FORCE, timezone.localdate()
            making.save_without_ledger(edition)

            assert governed_page.read(edition.get_absolute_url())[0] == 404, tamper
            assert approval_status.adopted_pin(edition) is None, tamper
            assert integrity.verify().problems, tamper
        edition.refresh_from_db()


def test_state_that_bypasses_ledger_does_not_publish_early():
    cast = boards(effective_after_days=30)
    edition = adopt(cast, draft(cast, governed_page.DECIDED))
    assert governed_page.read(edition.get_absolute_url())[0] == 404

    edition.state, edition.effective_on = EditionState.IN_FORCE, timezone.localdate()
    making.save_without_ledger(edition)

    assert governed_page.read(edition.get_absolute_url())[0] == 404


def test_edition_without_snapshot_needs_ledger_entry_to_be_public():
    cast = boards()
    edition = draft(cast, governed_page.DECIDED)

    edition.state = EditionState.IN_FORCE
    making.save_without_ledger(edition)

    assert governed_page.read(edition.get_absolute_url())[0] == 404
    assert edition.title.encode() not in governed_page.read("/strategies/")[1]
