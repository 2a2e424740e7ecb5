"""The monitoring officer is told when a partnership's clerk gains another board's exempt items."""

from contextlib import contextmanager
from datetime import timedelta

import pytest
from django.core import mail
from django.utils import timezone

from cms.operations.jobs.schedule import get_schedule
from governance.audit import integrity, timeline
from governance.bodies.actions import appointments, registers
from governance.models import Body, LegalKind, Post
from tests.cms.accounts.support import make_user
from tests.factories import governance as making

EXTERNAL = Body.OfficialRecord.EXTERNAL


@pytest.fixture(autouse=True)
def partnership(db):
    return making.board()


@pytest.fixture
def expect_notice(db, django_capture_on_commit_callbacks):
    """Commit the block, and check that the officer gets one email about `clerk`, or none if that is None."""
    officer = make_user("officer", "Monitoring officer")

    @contextmanager
    def expect(clerk):
        mail.outbox.clear()
        with django_capture_on_commit_callbacks(execute=True):
            yield
        notices = [message for message in mail.outbox if "exempt items of the Cabinet" in message.body]
        if clerk is None:
            assert notices == []
        else:
            (notice,) = notices
            assert notice.to == [officer.email]
            assert clerk.user.email in notice.body

    return expect


@pytest.fixture
def cabinet(expect_notice):
    with expect_notice(None):
        return making.board("Cabinet", kind=LegalKind.EXECUTIVE, official_record=EXTERNAL)


def set_active(person, is_active):
    person.user.is_active = is_active
    person.user.save()


def test_each_time_the_bodys_own_clerk_is_deactivated(partnership, cabinet, expect_notice):
    for _ in range(2):
        with expect_notice(partnership.clerk):
            set_active(cabinet.clerk, False)
        with expect_notice(None):
            set_active(cabinet.clerk, True)


def test_deleting_the_clerks_account_is_in_the_audit_trail(partnership, cabinet, expect_notice, settings, tmp_path):
    settings.DATA_DIR = tmp_path  # away from the demo's checkpoints
    with expect_notice(partnership.clerk):
        cabinet.clerk.user.delete()
    with expect_notice(None):
        partnership.clerk.user.delete()

    began, ended = timeline.sentences(timeline.entries(kind="accounts").order_by("seq"))
    assert "exempt items of the Cabinet" in began.sentence
    assert "no longer the acting clerk of the Cabinet" in ended.sentence
    assert integrity.verify().is_whole


def test_an_appointment_that_runs_out_is_reported_once(partnership, cabinet, expect_notice):
    (job,) = (job for job in get_schedule() if job.name == "report_acting_clerks")
    with expect_notice(None):
        appointments.end(dated=cabinet.clerk.appointments.get(), on=timezone.localdate(), by=making.BY)

    with making.clock(timezone.now() + timedelta(days=2)):
        with expect_notice(partnership.clerk):
            job.run()
        with expect_notice(None):
            job.run()


def test_marking_a_body_as_run_elsewhere_then_adding_a_partnership_clerk(partnership, expect_notice):
    body = registers.get_or_create_body(name="Cabinet", by=making.BY)
    deputy = making.person("Deputy", signs_in=True)

    with expect_notice(partnership.clerk):
        body.official_record = EXTERNAL
        registers.save_record(row=body, by=partnership.clerk)
    with expect_notice(deputy):
        appointments.appoint(
            person=deputy, body=partnership.body, post=Post.CLERK, valid_from=making.LONG_AGO, by=making.BY
        )
