"""Keep django-tasks-db's command working for sites that run it beside cron."""

import random
import time
from argparse import ArgumentParser
from typing import Any

from django.core.management.base import CommandParser
from django.utils.autoreload import run_with_reloader
from django_tasks_db.management.commands import db_worker

from cms.operations.jobs import heartbeats, queue
from cms.operations.jobs.worker import Worker
from signpost.background.tasks import BACKEND

# Release 1 had one backend and one queue, which both had this name.
DEFAULT = "default"


class Command(db_worker.Command):
    help = "Run the task queues, but no scheduled jobs. The queue 'default' means all. Prefer the worker command."

    def create_parser(self, prog_name: str, subcommand: str, **kwargs: Any) -> CommandParser:
        return super().create_parser(prog_name, subcommand, conflict_handler="resolve", **kwargs)

    def add_arguments(self, parser: ArgumentParser) -> None:
        super().add_arguments(parser)
        parser.add_argument(
            "--backend",
            nargs="?",
            default=BACKEND,
            type=lambda name: db_worker.valid_backend_name(BACKEND if name == DEFAULT else name),
            dest="backend_name",
            help=f"The backend to operate on. '{DEFAULT}' means '{BACKEND}'",
        )

    def handle(self, *args: Any, **options: Any) -> None:
        included = options["queue_name"] or DEFAULT
        excluded = options["exclude_queues"] or ""
        worker = Worker(
            jobs=(),
            worker_id=options["worker_id"],
            runs_queue=lambda name: _is_listed(name, included) and not _is_listed(name, excluded),
            interval=options["interval"],
            max_tasks=options["max_tasks"],
        )
        if options["startup_delay"] and options["interval"]:
            time.sleep(random.random())  # noqa: S311 (spreads out workers that start together)
        if options["reload"] and not options["batch"]:
            run_with_reloader(_run, worker, once=False)
        else:
            _run(worker, once=options["batch"])


def _is_listed(queue_name: str, names: str) -> bool:
    return not {queue_name, "*", DEFAULT}.isdisjoint(names.split(","))


def _run(worker: Worker, *, once: bool) -> None:
    # A killed worker with the same ID may have left a task running, which our heartbeat would protect for ever.
    heartbeats.delete(worker.id)
    queue.recover_abandoned()
    worker.run(once=once)
