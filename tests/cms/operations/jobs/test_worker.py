"""The worker's loop and threads, with real commits."""

import signal
import threading
from concurrent.futures import ThreadPoolExecutor

import psutil
import pytest
from django.core import mail
from django.core.management import CommandError, call_command
from django.db import OperationalError, connection, connections
from django.test.utils import CaptureQueriesContext

from cms.models import JobRun
from cms.operations.jobs import SHUTDOWN_SECONDS, heartbeats, scheduler
from cms.operations.jobs.schedule import Every, Job
from cms.operations.jobs.worker import Worker
from cms.operations.memory import HAS_GLIBC

pytestmark = pytest.mark.usefixtures("committed", "queued")


@pytest.fixture(autouse=True)
def quick_polling(monkeypatch):
    monkeypatch.setattr("cms.operations.jobs.worker.POLL_SECONDS", 0.01)


def make_job(name, run, group="") -> Job:
    return Job(name, name, Every(60), lambda: str(run()), group)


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


def test_one_poll_runs_a_group_in_turn_until_the_worker_stops():
    runs = []
    jobs = [
        make_job("first", lambda: runs.append("first"), "nightly"),
        make_job("broken", lambda: 1 / 0, "nightly"),
        make_job("second", lambda: runs.append("second"), "nightly"),
        make_job("stop", lambda: worker.stop(), "nightly"),
        make_job("late", lambda: runs.append("late"), "nightly"),
    ]
    worker = Worker(jobs)

    worker.poll()
    for thread in threading.enumerate():
        if thread.name == "job-nightly":
            thread.join()

    assert runs == ["first", "second"]
    assert [job.name for job in scheduler.get_due_jobs(jobs)] == ["late"]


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


def test_a_stopping_worker_finishes_its_job_and_renews_the_lease_meanwhile(monkeypatch):
    renewals = threading.Semaphore(0)

    def run():
        worker.stop()
        worker.stop()  # a service manager and `serve` may both send SIGTERM
        monkeypatch.setattr(scheduler, "renew", lambda names: "long" in names and renewals.release())
        return all(renewals.acquire(timeout=10) for _ in range(3))

    monkeypatch.setattr("cms.operations.jobs.worker.HEARTBEAT_SECONDS", 0)
    worker = Worker([make_job("long", run)])
    worker.run()

    assert JobRun.objects.values_list("summary", "locked_until").get(name="long") == ("True", None)


@pytest.mark.parametrize(("seconds", "presses"), [(0, 1), (SHUTDOWN_SECONDS, 2)], ids=["too long", "Ctrl+C twice"])
def test_a_stopping_worker_can_abandon_its_job(monkeypatch, seconds, presses):
    ended, threads = threading.Event(), []

    def run():
        threads.append(threading.current_thread())
        for _ in range(presses):
            worker.stop(signal.SIGINT)
        ended.wait(30)

    monkeypatch.setattr("cms.operations.jobs.worker.SHUTDOWN_SECONDS", seconds)
    worker = Worker([make_job("stuck", run)])
    worker.run()
    finished_at = JobRun.objects.get(name="stuck").finished_at
    ended.set()
    threads[0].join()

    assert finished_at is None


@pytest.mark.skipif(not HAS_GLIBC, reason="only glibc is asked to give memory back")
def test_the_memory_that_a_job_frees_goes_back_to_the_system():
    process = psutil.Process()
    kept = []
    peaks = []

    def use_100_megabytes():
        blocks = [bytearray(10_000) for _ in range(10_000)]
        kept.extend(blocks[99::100])  # scattered survivors stop glibc from shrinking its heap by itself
        peaks.append(process.memory_info().rss)

    Worker([make_job("large", use_100_megabytes)]).run(once=True)

    assert peaks[0] - process.memory_info().rss > 50_000_000
