"""When jobs run, and what is recorded."""

from datetime import datetime, time, timedelta

import pytest
from django.core import mail
from django.utils import timezone

from cms.models import JobRun
from cms.operations.jobs import schedule, scheduler
from cms.operations.jobs.schedule import Daily, Every, Job, Monthly, get_schedule
from governance.audit import integrity

NIGHT = Daily(time(2, 15))


def make_due(job: Job, *, days_ago: int = 0) -> Job:
    JobRun.objects.update_or_create(name=job.name, defaults={"due_at": timezone.now() - timedelta(days=days_ago)})
    return job


@pytest.mark.parametrize(
    ("when", "moment", "expected"),
    [
        (NIGHT, "2027-01-10T02:14Z", "2027-01-10T02:15Z"),
        (NIGHT, "2027-01-10T02:15Z", "2027-01-11T02:15Z"),
        (NIGHT, "2027-03-27T12:00Z", "2027-03-28T01:15Z"),
        (NIGHT, "2027-10-30T12:00Z", "2027-10-31T02:15Z"),
        # The clocks skip 1:30am in March and repeat it in October. The job runs once on each night.
        (Daily(time(1, 30)), "2027-03-28T02:10+01:00", "2027-03-28T01:30Z"),
        (Daily(time(1, 30)), "2027-10-31T00:31Z", "2027-11-01T01:30Z"),
        (Daily(time(0, 5)), "2027-06-30T23:00Z", "2027-06-30T23:05Z"),
        (Monthly(time(2, 45)), "2027-02-01T01:00Z", "2027-02-01T02:45Z"),
        (Monthly(time(2, 45)), "2027-12-31T12:00Z", "2028-01-01T02:45Z"),
    ],
)
def test_the_next_run_is_at_the_local_time(when, moment, expected):
    assert when.next_after(datetime.fromisoformat(moment)) == datetime.fromisoformat(expected)


def test_a_new_site_starts_only_the_frequent_jobs(db):
    scheduler.register(schedule.JOBS)
    due = {job.name for job in scheduler.get_due_jobs(schedule.JOBS)}
    assert due == {"publish_scheduled", "send_webhooks", "search_sync", "send_safeguarding_reminders"}


def test_a_job_missed_for_days_runs_once(db):
    job = make_due(Job("tidy", "Tidy", NIGHT, lambda: "3 tidied"), days_ago=5)
    scheduler.register([job])
    assert scheduler.claim(job)
    scheduler.release(job, succeeded=scheduler.run(job))
    assert not scheduler.claim(job)
    assert JobRun.objects.get(succeeded_at__isnull=False).summary == "3 tidied"


def test_a_claimed_job_can_be_claimed_again_only_when_its_lease_has_expired(db):
    job = make_due(Job("tidy", "Tidy", Every(1), str))
    assert [scheduler.claim(job), scheduler.claim(job)] == [True, False]
    JobRun.objects.update(locked_until=timezone.now())
    scheduler.renew(["tidy"])
    assert not scheduler.claim(job)
    JobRun.objects.update(locked_until=timezone.now())
    assert scheduler.claim(job)


def test_a_failed_ledger_check_is_logged_as_an_error_and_retried_sooner(db, monkeypatch, caplog, settings, tmp_path):
    settings.DATA_DIR = tmp_path
    broken = integrity.Report(entries=1, head="0", problems=("Entry 1 was changed.",), differences=(), erased=())
    monkeypatch.setattr(integrity, "verify", lambda **kwargs: broken)
    job = make_due(Job("ledger_verify", "Check", Every(600), schedule.Command("ledger", "verify")))

    scheduler.release(job, succeeded=scheduler.run(job))

    run = JobRun.objects.get()
    assert (run.failures, run.succeeded_at) == (1, None)
    assert "broken" in run.summary
    assert timezone.now() < run.due_at <= timezone.now() + timedelta(minutes=5)
    assert [record.levelname for record in caplog.records] == ["ERROR"]


def test_links_are_not_checked_on_a_demonstration_site(site_settings, monkeypatch):
    monkeypatch.setattr("localoffer.management.commands.check_links.check_links", lambda today: "checked")
    assert schedule.check_links() == "checked"
    site_settings.demonstration = True
    site_settings.save()
    assert schedule.check_links() != "checked"


def test_calendars_are_not_read_on_a_demonstration_site(site_settings, monkeypatch):
    monkeypatch.setattr("localoffer.management.commands.read_calendars.refresh_feeds", lambda: "read")
    assert schedule.read_calendars() == "read"
    site_settings.demonstration = True
    site_settings.save()
    assert schedule.read_calendars() != "read"


def test_every_scheduled_job_runs(db, settings, tmp_path, monkeypatch):
    settings.DATA_DIR, settings.CHECKPOINT_MAIL_TO = tmp_path, ["records@example.org"]
    monkeypatch.setattr("localoffer.listings.link_checker.collect_urls", set)
    assert [job.name for job in get_schedule() if not scheduler.run(job)] == []
    assert ["records@example.org"] in [message.to for message in mail.outbox]
