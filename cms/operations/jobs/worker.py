"""The worker's main loop. It polls with reads only, and starts a thread for each due job and each busy queue."""

import logging
import signal
import threading
import time
from collections.abc import Callable, Sequence
from contextlib import suppress
from functools import partial
from uuid import uuid4

from django.db import Error as DatabaseError
from django.db import connections

from cms.operations.jobs import SHUTDOWN_SECONDS, heartbeats, queue, scheduler
from cms.operations.jobs.schedule import Job
from cms.operations.memory import release_freed_memory

POLL_SECONDS = 1.0
HEARTBEAT_SECONDS = 30

logger = logging.getLogger(__name__)


class Worker:
    def __init__(self, jobs: Sequence[Job]) -> None:
        self.id = uuid4().hex
        self.jobs = jobs
        self.has_failures = False
        # A plain flag, because setting a threading.Event from a signal handler can deadlock.
        self._is_stopping = False
        self._is_abandoning = False
        self._threads: dict[str, threading.Thread] = {}
        self._claimed_jobs: set[str] = set()
        self._next_heartbeat = float("-inf")

    def stop(self, signal_number: int = signal.SIGTERM, frame: object = None) -> None:
        """Stop once the work in progress is done, or at once on a further Ctrl+C."""
        self._is_abandoning |= self._is_stopping and signal_number == signal.SIGINT
        self._is_stopping = True

    def run(self, *, once: bool = False) -> None:
        """Work until a signal or, with `once`, until nothing is due. Only `once` raises database errors."""
        is_main = threading.current_thread() is threading.main_thread()
        handlers = {number: signal.signal(number, self.stop) for number in (signal.SIGINT, signal.SIGTERM) if is_main}
        try:
            if once:
                self._run_until_idle()
            else:
                self._run_until_stopped()
        finally:
            self._shut_down()
            for number, handler in handlers.items():
                signal.signal(number, handler)

    def poll(self) -> bool:
        """Start whatever is due. Return whether any work was or is in progress."""
        self._threads = {name: thread for name, thread in self._threads.items() if thread.is_alive()}
        self._renew_leases()
        for job in scheduler.get_due_jobs(self.jobs):
            name = f"job-{job.group or job.name}"
            if name not in self._threads and self._claim_job(job):
                self._start(name, partial(self._run_group, job))
        for queue_name in queue.get_ready_queues():
            if (name := f"queue-{queue_name}") not in self._threads:
                self._start(name, partial(self._drain, queue_name))
        return bool(self._threads)

    def _renew_leases(self) -> None:
        if time.monotonic() >= self._next_heartbeat:
            heartbeats.renew(self.id)
            scheduler.renew(self._claimed_jobs.copy())
            scheduler.register(self.jobs)
            queue.recover_abandoned()
            self._next_heartbeat = time.monotonic() + HEARTBEAT_SECONDS

    def _run_until_idle(self) -> None:
        while not self._is_stopping and self.poll():
            self._join(POLL_SECONDS)

    def _run_until_stopped(self) -> None:
        was_available = True
        while not self._is_stopping:
            try:
                self.poll()
                was_available = True
            except DatabaseError as error:
                if was_available:
                    logger.warning("The worker is waiting for the database: %s", error)
                was_available = False
                connections.close_all()
            time.sleep(POLL_SECONDS)

    def _start(self, name: str, work: Callable[[], None]) -> None:
        def run() -> None:
            try:
                work()
            except DatabaseError as error:
                logger.warning("The worker could not use the database for %s: %s", name, error)
            finally:
                connections.close_all()
                release_freed_memory()

        self._threads[name] = threading.Thread(target=run, name=name, daemon=True)
        self._threads[name].start()

    def _claim_job(self, job: Job) -> bool:
        is_claimed = scheduler.claim(job)
        if is_claimed:
            self._claimed_jobs.add(job.name)
        return is_claimed

    def _run_group(self, first: Job) -> None:
        """Run a claimed job, then the other due jobs in its group."""
        self._run_job(first)
        if not first.group:
            return
        for job in scheduler.get_due_jobs(self.jobs):
            if job.group == first.group and not self._is_stopping and self._claim_job(job):
                self._run_job(job)

    def _run_job(self, job: Job) -> None:
        try:
            succeeded = scheduler.run(job)
            self.has_failures |= not succeeded
            self._save_outcome(partial(scheduler.release, job, succeeded=succeeded))
        finally:
            self._claimed_jobs.discard(job.name)

    def _drain(self, queue_name: str) -> None:
        while not self._is_stopping and (task := queue.claim_next(queue_name, self.id)):
            error = queue.run(task)
            self.has_failures |= error is not None
            self._save_outcome(partial(queue.finish, task, error))

    def _save_outcome(self, save: Callable[[], None]) -> None:
        """Keep trying while the database is busy or restarting, because unrecorded work would run again."""
        while True:
            try:
                return save()
            except DatabaseError:
                if self._is_stopping:
                    raise
                connections.close_all()
                time.sleep(POLL_SECONDS)

    def _join(self, seconds: float) -> None:
        deadline = time.monotonic() + seconds
        for thread in self._threads.values():
            thread.join(max(0, deadline - time.monotonic()))

    def _list_unfinished(self) -> list[str]:
        return [name for name, thread in self._threads.items() if thread.is_alive()]

    def _wait_for_work(self) -> None:
        """Keep renewing the leases meanwhile, or another worker would start the same work."""
        deadline = time.monotonic() + SHUTDOWN_SECONDS
        self._join(POLL_SECONDS)
        if unfinished := self._list_unfinished():
            message = "The worker is waiting up to %s seconds for %s. Press Ctrl+C to stop now."
            logger.warning(message, SHUTDOWN_SECONDS, ", ".join(unfinished))
        while self._list_unfinished() and not self._is_abandoning and time.monotonic() < deadline:
            try:
                self._renew_leases()
            except DatabaseError:
                connections.close_all()
            self._join(POLL_SECONDS)

    def _shut_down(self) -> None:
        self.stop()
        self._wait_for_work()
        if unfinished := self._list_unfinished():
            logger.warning("The worker stopped during %s, which will run again.", ", ".join(unfinished))
        else:
            with suppress(DatabaseError):
                heartbeats.delete(self.id)
