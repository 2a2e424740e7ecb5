"""The worker's backup after an erasure or redaction."""

from datetime import timedelta

import pytest
import time_machine
from django.utils import timezone
from wagtail.log_actions import log
from wagtail.models import Page

from cms.operations.backup import create, scheduled
from cms.operations.jobs import scheduler
from cms.operations.jobs.schedule import get_schedule
from governance.core.redaction import actions as redaction_actions
from governance.models import ErasureRequest, Post, Withholding
from governance.privacy.actions import erase
from tests.factories import governance as making

JOB = "backup_after_erasure"


@pytest.fixture
def folder(db, settings, tmp_path, monkeypatch):
    """BACKUP_DIR, in which the archives are empty files."""
    monkeypatch.setattr(create, "create_archive", lambda target: target.touch() or "Backed up")
    settings.BACKUP_DIR = str(tmp_path / "backups")
    return tmp_path / "backups"


@pytest.fixture
def run_job(folder):
    """Run the job a minute after its last run, and return the names of the archives."""
    (job,) = (job for job in get_schedule() if job.name == JOB)
    with time_machine.travel(timezone.now()) as clock:

        def run():
            clock.shift(timedelta(minutes=1))
            scheduler.run(job)
            return sorted(path.name for path in folder.glob("*"))

        yield run


def log_erasure():
    log(Page.objects.first(), "cms.erase_name")


def test_the_job_runs_within_minutes_only_where_backups_are_set_up(settings):
    assert JOB not in [job.name for job in get_schedule()]
    settings.BACKUP_DIR = "backups"
    assert [job.when.minutes for job in get_schedule() if job.name == JOB] == [2]


def test_a_redaction_and_a_two_officer_erasure_are_each_backed_up_once(run_job):
    officer = making.council_officer(Post.MONITORING_OFFICER)
    second = making.council_officer(Post.DATA_PROTECTION_OFFICER)
    board = making.board()
    decision = making.record(board, making.item(board), reasons="Sam Jones of Elm Street needs it.")
    decision = making.settle(board, decision)
    assert run_job() == []

    redaction_actions.withhold(subject=decision, part="reasons", ground=Withholding.Ground.PERSONAL, by=officer)
    (after_redaction,) = run_job()
    basis = ErasureRequest.Basis.PERSON
    request = erase.request_erasure(subject=decision, part="reasons", basis=basis, reason="A child", by=officer)
    assert run_job() == [after_redaction]

    erase.approve_erasure(request=request, by=second)
    (after_erasure,) = run_job()
    assert after_erasure > after_redaction


@pytest.mark.parametrize(
    "action", ["cms.erase_name", "cms.erase_contact", "cms.erase_comment", "governance.erase_comments"]
)
def test_a_one_officer_erasure_is_backed_up(run_job, action):
    log(making.person("Dee"), action)
    assert len(run_job()) == 1


def test_an_erasure_during_the_backup_gets_another(run_job, monkeypatch):
    def erase_meanwhile(target):
        target.touch()
        log_erasure()
        return "Backed up"

    log_erasure()
    with monkeypatch.context() as patch:
        patch.setattr(create, "create_archive", erase_meanwhile)
        (first,) = run_job()

    (second,) = run_job()
    assert second > first


def test_a_failed_backup_deletes_nothing_and_is_tried_again(run_job, monkeypatch):
    def fill_the_disk(target):
        raise OSError("No space left on device")

    log_erasure()
    (first,) = run_job()
    log_erasure()
    with monkeypatch.context() as patch:
        patch.setattr(create, "create_archive", fill_the_disk)
        assert run_job() == [first]

    (second,) = run_job()
    assert second > first


def test_it_displaces_no_nightly_backup_and_expires_with_them(run_job, folder, settings):
    settings.BACKUP_KEEP = 2
    folder.mkdir()
    nightly = ["nightly-2020-01-01T040000Z.zip", "nightly-2020-01-02T040000Z.zip"]
    for name in nightly:
        (folder / name).touch()
    log_erasure()

    *kept, after_erasure = run_job()
    assert kept == nightly

    for is_kept in (True, False):
        run_job()  # a minute passes
        scheduled.back_up_nightly()
        assert (folder / after_erasure).exists() == is_kept
