"""Serve with gunicorn: several processes, each with several threads."""

import logging
import signal
import socket
from functools import partial
from typing import Any
from wsgiref.types import WSGIApplication

from gunicorn.app.base import BaseApplication
from gunicorn.glogging import Logger

from cms.operations.memory import limit_memory
from cms.operations.server.supervisor import ForkingSupervisor, Supervisor
from signpost.forking import release_signals
from signpost.internals.gunicorn_master import Master

# A Referer header repeats the URL of the previous search, which may be a long crisis message.
MAX_HEADER_BYTES = 256 * 1024


def serve(
    application: WSGIApplication, listener: socket.socket, *, workers: int, threads: int, supervisor: Supervisor | None
) -> None:
    """Serve until SIGTERM or SIGINT, then exit the process."""
    options = {
        "bind": f"fd://{listener.detach()}",
        "workers": workers,
        "threads": threads,
        "worker_class": "gthread",
        "preload_app": True,
        "keepalive": 0,  # open connections can all stay with one process, which halves the throughput
        "limit_request_line": 0,  # a long crisis message must get urgent contacts, not an error
        "limit_request_field_size": MAX_HEADER_BYTES,
        "forwarded_allow_ips": "",  # ProxyHeaders handles these
        "control_socket_disable": True,
        "logger_class": _Logger,
        "post_worker_init": lambda worker: _set_up_signals(),
        "on_exit": lambda arbiter: _stop_worker(supervisor),  # only the master runs this
    }
    limit_memory()
    server = _Application(application, options)
    if supervisor is None:
        Master(server).run()
        return
    master = Master(
        server,
        on_start=partial(_share_listeners, supervisor),
        on_tick=supervisor.ensure_running,
        on_stop=supervisor.ask_to_stop,  # early, so that the worker finishes while the web processes do
    )
    master.run()


def _share_listeners(supervisor: Supervisor, listeners: list[socket.socket]) -> None:
    if isinstance(supervisor, ForkingSupervisor):
        supervisor.listeners = listeners


def _set_up_signals() -> None:
    """Leave the master to stop this web process. Its signal can deadlock one that is already acting on Ctrl+C."""
    signal.signal(signal.SIGINT, signal.SIG_IGN)
    release_signals()


def _stop_worker(supervisor: Supervisor | None) -> None:
    if supervisor:
        signal.signal(signal.SIGINT, signal.default_int_handler)  # gunicorn no longer acts on signals
        supervisor.stop()


class _Application(BaseApplication):
    def __init__(self, application: WSGIApplication, options: dict[str, Any]) -> None:
        self.application = application
        self.options = options
        super().__init__()

    def load_config(self) -> None:
        for name, value in self.options.items():
            self.cfg.set(name, value)

    def load(self) -> WSGIApplication:
        return self.application


class _Logger(Logger):
    """Send gunicorn's messages to the site's log handlers, without the URLs and IP addresses that some contain."""

    def setup(self, cfg: Any) -> None:
        self.cfg = cfg
        self.loglevel = logging.WARNING  # it logs an ordinary start and stop as "gunicorn.error"
        self.error_log.setLevel(self.loglevel)
        self.error_log.propagate = True
        self.error_log.addFilter(_remove_request_details)


def _remove_request_details(record: logging.LogRecord) -> bool:
    for message in ("Invalid request", "Error handling request"):
        if str(record.msg).startswith(message):
            record.msg = message
            record.args = ()
    return True
