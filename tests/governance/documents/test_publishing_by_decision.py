"""What the boards' decisions make public, whatever was set in the draft before; and that rows saved past the ledger make
nothing public."""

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


@pytest.mark.slow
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


# A day set in the draft


def test_w22_a_schedule_set_before_the_route_started_is_taken_away():
    cast = boards()
    edition = draft(cast, governed_page.DECIDED)
    Revision.objects.filter(object_id=edition.page_id).update(approved_go_live_at=timezone.now() + timedelta(minutes=5))
    Page.objects.filter(pk=edition.page_id).update(go_live_at=timezone.now(), expire_at=timezone.now())

    submit(cast, edition)

    assert not Revision.objects.exclude(approved_go_live_at=None).exists()
    assert (page_of(edition).go_live_at, page_of(edition).expire_at) == (None, None)


@pytest.mark.slow
def test_the_adopted_text_goes_live_although_a_day_was_set_in_its_draft():
    cast = boards()
    edition = draft(cast, governed_page.DECIDED)
    page = page_of(edition)
    page.go_live_at = timezone.now() + timedelta(days=100)
    page.save_revision(user=cast.lead.user)

    adopt(cast, edition)

    assert page_of(edition).live
    assert governed_page.read(edition.get_absolute_url())[0] == 200


# The record's own rows, past the ledger


def _shorten_the_route(edition):
    """As if the first board were the only one."""
    passage = edition.passages.get()
    passage.stages = passage.stages[:1]
    making.slip_in(passage)


def _move_the_decision_on(edition):
    """The first board's decision stands for the second's, which is taken off the route."""
    passage = edition.passages.get()
    passage.stages = [passage.stages[1]]
    making.slip_in(passage)
    submission = passage.submissions.get(stage=2)
    submission.stage, submission.state = 3, SubmissionState.DECIDED
    making.slip_in(submission)
    first = passage.submissions.get(stage=1)
    first.stage = 2
    making.slip_in(first)


def _exchange_the_pin(edition):
    """The boards are said to have decided on a later draft."""
    page = page_of(edition)
    page.body = body_of(governed_page.SLIPPED_IN)
    page.save_revision()
    later = snapshots.pin_edition(edition=edition, by=BY)
    for submission in Submission.objects.filter(passage__edition=edition):
        submission.pin = later
        making.slip_in(submission)


@pytest.mark.slow
def test_rows_saved_past_the_ledger_publish_nothing():
    cast = boards()
    edition = draft(cast, governed_page.DECIDED)
    submit(cast, edition)
    decide(cast, edition)

    for tamper in (None, _shorten_the_route, _move_the_decision_on, _exchange_the_pin):
        with databases.standing():
            if tamper:
                tamper(edition)
            edition.state, edition.effective_on = EditionState.IN_FORCE, timezone.localdate()
            making.slip_in(edition)

            assert governed_page.read(edition.get_absolute_url())[0] == 404, tamper
            assert approval_status.adopted_pin(edition) is None, tamper
            assert integrity.verify().problems, tamper
        edition.refresh_from_db()


@pytest.mark.slow
def test_a_state_saved_past_the_ledger_does_not_bring_a_text_into_force_early():
    cast = boards(effective_after_days=30)
    edition = adopt(cast, draft(cast, governed_page.DECIDED))
    assert governed_page.read(edition.get_absolute_url())[0] == 404

    edition.state, edition.effective_on = EditionState.IN_FORCE, timezone.localdate()
    making.slip_in(edition)

    assert governed_page.read(edition.get_absolute_url())[0] == 404


def test_an_edition_without_text_is_not_made_public_past_the_ledger():
    cast = boards()
    edition = draft(cast, governed_page.DECIDED)

    edition.state = EditionState.IN_FORCE
    making.slip_in(edition)

    assert governed_page.read(edition.get_absolute_url())[0] == 404
    assert edition.title.encode() not in governed_page.read("/strategies/")[1]
