"""The worker's loop and threads, with real commits."""

import threading
from concurrent.futures import ThreadPoolExecutor

import pytest
from django.core import mail
from django.core.management import CommandError, call_command
from django.db import OperationalError, connection, connections
from django.test.utils import CaptureQueriesContext

from cms.operations.jobs import heartbeats, scheduler
from cms.operations.jobs.schedule import Job
from cms.operations.jobs.timing import Every
from cms.operations.jobs.worker import Worker

pytestmark = pytest.mark.usefixtures("committed", "queued")


@pytest.fixture(autouse=True)
def quick_polling(monkeypatch):
    monkeypatch.setattr("cms.operations.jobs.worker.POLL_SECONDS", 0.01)


def make_job(name, run) -> Job:
    return Job(name, name, Every(60), lambda: str(run()))


def test_several_workers_run_each_job_and_task_once():
    runs = []
    jobs = [make_job(str(number), lambda number=number: runs.append(number)) for number in range(5)]
    for number in range(10):
        mail.send_mail(str(number), "", None, ["a@example.org"])

    def work(_):
        Worker(jobs).run(once=True)
        connections.close_all()

    with ThreadPoolExecutor(3) as pool:
        list(pool.map(work, range(3)))

    assert sorted(runs) == list(range(5))
    assert sorted(int(message.subject) for message in mail.outbox) == list(range(10))
    assert not heartbeats.get_live_workers()


def test_a_long_job_and_a_failed_job_do_not_hold_up_the_others(monkeypatch):
    chased, waits = threading.Event(), []
    jobs = [
        make_job("long", lambda: waits.append(chased.wait(10))),
        make_job("broken", lambda: 1 / 0),
        make_job("chase", chased.set),
    ]
    monkeypatch.setattr("cms.management.commands.worker.get_schedule", lambda: jobs)
    with pytest.raises(CommandError) as raised:
        call_command("worker", "--once")
    assert (waits, raised.value.returncode) == ([True], 1)


def test_an_idle_poll_only_reads():
    worker = Worker([])
    worker.poll()
    with CaptureQueriesContext(connection) as queries:
        assert not worker.poll()
    assert {query["sql"].split()[0] for query in queries} == {"SELECT"}


def test_the_worker_outlasts_a_database_outage_without_repeating_a_job(monkeypatch):
    def fail_twice(name, then=lambda: None):
        real, failures = getattr(scheduler, name), [OperationalError("database is locked")] * 2

        def call(*args, **kwargs):
            if failures:
                raise failures.pop()
            result = real(*args, **kwargs)
            then()
            return result

        monkeypatch.setattr(scheduler, name, call)

    runs = []
    job = make_job("tidy", lambda: runs.append(1))
    worker = Worker([job])
    fail_twice("get_due_jobs")
    fail_twice("release", then=worker.stop)
    worker.run()
    assert runs == [1]


def test_db_worker_still_runs_the_queue():
    mail.send_mail("Hello", "", None, ["a@example.org"])
    call_command("db_worker", "--batch", skip_checks=True)
    assert len(mail.outbox) == 1
