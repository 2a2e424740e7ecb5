"""`signpost serve`: run the production web server and the background worker."""

import logging
import sys
from functools import partial
from typing import Any

from django.conf import settings
from django.core.exceptions import ImproperlyConfigured
from django.core.management import call_command
from django.core.management.base import BaseCommand, CommandError, CommandParser
from django.db import connections

from cms.operations.server import startup
from cms.operations.server.startup import count_cores, warm_up
from cms.operations.server.supervisor import ForkingSupervisor, Supervisor

if sys.platform == "win32":
    from cms.operations.server.waitress_server import serve
else:
    from cms.operations.server.gunicorn_server import serve


class Command(BaseCommand):
    help = "Serve the site in production, with a background worker. Run set_up first, or pass --set-up."

    def add_arguments(self, parser: CommandParser) -> None:
        parser.add_argument("--host", default="127.0.0.1", help="The address to listen on. Default: 127.0.0.1.")
        parser.add_argument("--port", type=int, default=settings.PORT, help="Default: the PORT setting.")
        parser.add_argument(
            "--workers",
            type=int,
            default=settings.WEB_WORKERS or min(count_cores(), 4),
            metavar="N",
            help="Web processes. Default: the WEB_WORKERS setting, or one for each core, up to 4.",
        )
        parser.add_argument("--threads", type=int, default=4, metavar="N", help="Threads in each process. Default: 4.")
        parser.add_argument("--no-worker", action="store_true", help="Do not start the background worker.")
        parser.add_argument("--set-up", action="store_true", help="Run set_up first, as a container does.")
        parser.add_argument("--demo", action="store_true", help="Run set_up and load the demo first, as make run does.")

    def handle(
        self, *args: Any, host: str, port: int, workers: int, threads: int, no_worker: bool, **options: Any
    ) -> None:
        if min(workers, threads) < 1:
            raise CommandError("--workers and --threads must be at least 1.", returncode=2)
        try:
            if options.get("set_up"):
                startup.run_set_up()
            if options["demo"]:
                startup.run_demo(port)
            startup.check_set_up()
            application = startup.load_application()
            listener = startup.listen(host, port)
        except ImproperlyConfigured as error:
            raise CommandError(str(error), returncode=2) from error
        port = listener.getsockname()[1]  # the system chooses one for --port 0
        startup.use_port_in_links(port)
        warm_up(say=self.stdout.write)
        connections.close_all()  # forked processes must not share a connection
        logging.getLogger("signpost.access").setLevel(logging.INFO)
        logging.getLogger("django.request").setLevel(logging.ERROR)  # the access log already has each 4xx response
        url = f"http://{f'[{host}]' if ':' in host else host}:{port}"
        self.stdout.write(f"Serving the site at {url}/. Press Ctrl+C to stop.")
        if url != settings.SITE_URL:
            self.stdout.write(f"Its public URL (SITE_URL) is {settings.SITE_URL}/.")
        self.stdout.flush()
        supervisor = None if no_worker else _create_supervisor()
        serve(application, listener, workers=workers, threads=threads, supervisor=supervisor)


def _create_supervisor() -> Supervisor:
    if sys.platform == "linux":
        return ForkingSupervisor(partial(call_command, "worker"))
    return Supervisor()
