"""Keep django-tasks-db's command working for sites that run it beside cron."""

from argparse import ArgumentParser
from typing import Any

from django_tasks_db.management.commands import db_worker

from cms.operations.jobs.worker import Worker
from signpost.background.tasks import BACKEND


class Command(db_worker.Command):
    help = "Run every queue, but no scheduled jobs. Options other than --batch are ignored. Prefer the worker command."

    def add_arguments(self, parser: ArgumentParser) -> None:
        super().add_arguments(parser)
        parser.set_defaults(backend_name=BACKEND)

    def handle(self, *args: Any, **options: Any) -> None:
        Worker(jobs=()).run(once=options["batch"])
