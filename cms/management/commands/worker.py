"""Run scheduled jobs and queued tasks."""

from typing import Any

from django.core.management.base import BaseCommand, CommandError, CommandParser
from django.db import Error as DatabaseError

from cms.operations.jobs.schedule import get_schedule
from cms.operations.jobs.worker import Worker
from cms.operations.memory import limit_memory


class Command(BaseCommand):
    help = "Run scheduled jobs and queued tasks until stopped. Several workers can run at once."
    requires_system_checks: list[str] = []  # they load every view, which the worker does not need

    def add_arguments(self, parser: CommandParser) -> None:
        parser.add_argument("--once", action="store_true", help="Run whatever is due, then exit.")

    def handle(self, *args: Any, once: bool, **options: Any) -> None:
        worker = Worker(get_schedule())
        if not once:
            limit_memory()
            self.stdout.write(f"The worker has started, with {len(worker.jobs)} scheduled jobs.")
            self.stdout.flush()
        try:
            worker.run(once=once)
        except DatabaseError as error:
            raise CommandError(f"The database cannot be used: {error}", returncode=2) from error
        if once and worker.has_failures:
            raise CommandError("A job or task failed. The log has the details.", returncode=1)
