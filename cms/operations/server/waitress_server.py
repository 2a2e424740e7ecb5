"""Serve with Waitress, in one process. Used on Windows, where gunicorn does not run."""

import signal
import socket
import threading
from wsgiref.types import WSGIApplication

import waitress

from cms.operations.server.supervisor import Supervisor


def serve(
    application: WSGIApplication, listener: socket.socket, *, workers: int, threads: int, supervisor: Supervisor | None
) -> None:
    """Serve until SIGTERM or SIGINT, with as many threads as the worker processes would have had between them."""
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    stopping = threading.Event()
    supervising = threading.Thread(target=_supervise, args=(supervisor, stopping), name="supervisor")
    supervising.start()
    try:
        # ProxyHeaders handles the forwarding headers.
        waitress.serve(application, sockets=[listener], threads=workers * threads, clear_untrusted_proxy_headers=False)
    finally:
        stopping.set()
        supervising.join()


def _supervise(supervisor: Supervisor | None, stopping: threading.Event) -> None:
    if supervisor is None:
        return
    while not stopping.is_set():
        supervisor.ensure_running()
        stopping.wait(1)
    supervisor.stop()
