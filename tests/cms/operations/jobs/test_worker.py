"""The worker's loop and threads, with real commits."""

import re
import signal
import threading
from concurrent.futures import ThreadPoolExecutor
from unittest.mock import Mock

import psutil
import pytest
import yaml
from django.core import mail
from django.core.management import CommandError, call_command
from django.db import OperationalError, connection, connections
from django.test.utils import CaptureQueriesContext
from django_tasks_db.models import DBTaskResult

from cms.models import JobRun
from cms.operations.jobs import SHUTDOWN_SECONDS, heartbeats, queue, scheduler
from cms.operations.jobs.schedule import Job
from cms.operations.jobs.timing import Every
from cms.operations.jobs.worker import Worker
from cms.operations.memory import HAS_GLIBC
from cms.operations.server.supervisor import STOP_SECONDS
from tests.databases import ROOT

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


def test_the_worker_uses_most_of_the_time_that_the_service_files_allow():
    unit = (ROOT / "ops" / "deploy" / "signpost-worker.service").read_text()
    grace = yaml.safe_load((ROOT / "compose.yaml").read_text())["services"]["web"]["stop_grace_period"]

    for allowed in (int(re.search(r"TimeoutStopSec=(\d+)", unit)[1]), 60 * int(grace.removesuffix("m"))):
        assert 0.9 * allowed < SHUTDOWN_SECONDS < STOP_SECONDS < allowed


def test_db_worker_still_runs_the_queue():
    mail.send_mail("Hello", "", None, ["a@example.org"])
    call_command("db_worker", "--batch", skip_checks=True)
    assert len(mail.outbox) == 1


def queue_emails(*queue_names):
    """Queue an email in each named queue, with that name as its subject."""
    for name in queue_names:
        mail.send_mail(name, "", None, ["a@example.org"])
        DBTaskResult.objects.filter(args_kwargs__kwargs__subject=name).update(queue_name=name)


def db_worker(options):
    call_command("db_worker", "--no-startup-delay", *options.split(), skip_checks=True)


@pytest.mark.parametrize(
    ("options", "expected"),
    [
        ("--backend default --queue-name default", ["email", "imports", "webhooks"]),
        ("--backend background --queue-name email,webhooks", ["email", "webhooks"]),
        ("--queue-name * --exclude-queues email", ["imports", "webhooks"]),
        ("--queue-name * --exclude-queues default", []),
    ],
)
def test_db_worker_runs_the_chosen_queues(options, expected):
    queue_emails("email", "imports", "webhooks")
    db_worker(f"--batch {options}")
    assert sorted(message.subject for message in mail.outbox) == expected


@pytest.mark.parametrize("options", ["--batch", "--interval 3600"])
def test_db_worker_exits_after_max_tasks_across_all_queues(options):
    queue_emails("email", "email", "imports", "webhooks")
    db_worker(f"--max-tasks 2 {options}")
    assert (len(mail.outbox), DBTaskResult.objects.ready().count()) == (2, 2)


def test_a_long_interval_delays_polling_but_not_the_heartbeat(monkeypatch):
    worker, beats = Worker([], interval=3600), []
    monkeypatch.setattr("cms.operations.jobs.worker.HEARTBEAT_SECONDS", 0)
    monkeypatch.setattr(heartbeats, "renew", lambda _: worker.stop() if len(beats) == 3 else beats.append(1))
    monkeypatch.setattr(queue, "get_ready_queues", poll := Mock(return_value=set()))
    worker.run()
    assert poll.call_count == 1


def test_db_worker_uses_its_id_and_recovers_the_task_of_a_killed_namesake(monkeypatch):
    queue_emails("email", "imports")
    heartbeats.renew("one")
    queue.claim_next("email", "one")
    monkeypatch.setattr(queue, "run", lambda task: ValueError())
    db_worker("--batch --worker-id one")
    assert list(DBTaskResult.objects.values_list("status", "worker_ids")) == [("READY", ["one"])] * 2


def test_db_worker_reloads_unless_it_runs_a_batch(monkeypatch):
    monkeypatch.setattr("cms.management.commands.db_worker.run_with_reloader", reloader := Mock())
    db_worker("--reload --batch")
    reloader.assert_not_called()
    db_worker("--reload")
    reloader.assert_called_once()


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
