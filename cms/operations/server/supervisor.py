"""Keep the background worker running for as long as the web server does.

On Linux it is a fork of gunicorn's master, so that it shares the code and models already loaded. Windows cannot fork,
and some of macOS's libraries crash in a forked process.
"""

import ctypes
import logging
import os
import signal
import socket
import subprocess
import sys
import time
from collections.abc import Callable, Sequence
from contextlib import suppress
from functools import partial
from typing import NoReturn, Protocol

from cms.operations.jobs import SHUTDOWN_SECONDS
from signpost.forking import holding_signals, release_signals

WORKER_COMMAND = (sys.executable, "-m", "signpost", "worker")
# The least time between starts, so that a worker that cannot start does not use a whole core.
RESTART_SECONDS = 10
STOP_SECONDS = SHUTDOWN_SECONDS + 10
PR_SET_PDEATHSIG = 1
POLL_SECONDS = 0.05

logger = logging.getLogger(__name__)


class Process(Protocol):
    def poll(self) -> int | None: ...
    def wait(self, timeout: float | None = None) -> int: ...
    def terminate(self) -> None: ...
    def kill(self) -> None: ...


class Supervisor:
    """A child process that is restarted when it ends. It has no thread of its own, because gunicorn's master forks."""

    def __init__(self, command: Sequence[str] = WORKER_COMMAND) -> None:
        self.command = command
        self.process: Process | None = None
        self._next_start = 0.0
        self._deadline: float | None = None

    def ensure_running(self) -> None:
        """Start the process if it is not running. Call this about once a second."""
        # gunicorn's master reaps every child, so poll() can tell that the process ended but not its exit status.
        if self.process and self.process.poll() is not None:
            logger.error("The background worker stopped unexpectedly and will be restarted.")
            self.process = None
        if self.process is None and time.monotonic() >= self._next_start:
            self._next_start = time.monotonic() + RESTART_SECONDS
            try:
                self.process = self.start_process()
            except OSError:
                logger.exception("The background worker could not be started.")

    def start_process(self) -> Process:
        return subprocess.Popen(  # noqa: S603 (our own command)
            self.command,
            stdin=subprocess.DEVNULL,
            start_new_session=True,  # Ctrl+C goes to the server only, which then stops the worker
            preexec_fn=partial(_stop_with_parent, os.getpid()) if sys.platform == "linux" else None,
        )

    def ask_to_stop(self) -> float:
        """Ask the process, once, to finish its current job and exit. Return the seconds that it has left."""
        if self._deadline is None:
            self._deadline = time.monotonic() + STOP_SECONDS
            if self.process:
                self.process.terminate()
        return max(self._deadline - time.monotonic(), 0)

    def stop(self) -> None:
        """Wait for the process to stop, and kill it if that takes too long or Ctrl+C is pressed."""
        if self.process is None:
            return
        try:
            self.process.wait(self.ask_to_stop())
        except (subprocess.TimeoutExpired, KeyboardInterrupt):
            self.process.kill()
            self.process.wait()
        self.process = None


def _stop_with_parent(parent_pid: int) -> None:
    """Have Linux send SIGTERM to this process if the server is killed."""
    ctypes.CDLL(None).prctl(PR_SET_PDEATHSIG, int(signal.SIGTERM))
    if os.getppid() != parent_pid:  # it was killed already
        os._exit(0)


class ForkedProcess:
    """A child process, with the methods of `subprocess.Popen` that a supervisor uses.

    `multiprocessing` cannot do this, because it never sees a child end once gunicorn has reaped it.
    """

    def __init__(self, pid: int) -> None:
        self.pid = pid
        self._has_ended = False

    def poll(self) -> int | None:
        """Return None while the process runs, and then 0, whatever its exit status was."""
        if not self._has_ended:
            try:
                ended_pid, _ = os.waitpid(self.pid, os.WNOHANG)
                self._has_ended = ended_pid == self.pid
            except ChildProcessError:
                self._has_ended = True
        return 0 if self._has_ended else None

    def wait(self, timeout: float | None = None) -> int:
        started = time.monotonic()
        while self.poll() is None:
            if timeout is not None and time.monotonic() - started > timeout:
                raise subprocess.TimeoutExpired("worker", timeout)
            time.sleep(POLL_SECONDS)
        return 0

    def terminate(self) -> None:
        self._send(signal.SIGTERM)

    def kill(self) -> None:
        self._send(signal.SIGKILL)

    def _send(self, signal_number: int) -> None:
        if self.poll() is None:
            with suppress(ProcessLookupError):
                os.kill(self.pid, signal_number)


class ForkingSupervisor(Supervisor):
    """A supervisor whose child calls `work` instead of running a command."""

    def __init__(self, work: Callable[[], object]) -> None:
        super().__init__()
        self.work = work
        # The server's sockets. A worker that kept them would hold the port while it finished a job.
        self.listeners: list[socket.socket] = []

    def start_process(self) -> ForkedProcess:
        server_pid = os.getpid()
        with holding_signals():
            pid = os.fork()
            if pid == 0:
                self._work_and_exit(server_pid)
        return ForkedProcess(pid)

    def _work_and_exit(self, server_pid: int) -> NoReturn:
        try:
            self._leave_server(server_pid)
            self.work()
        except Exception:
            logger.exception("The background worker failed.")
        finally:
            os._exit(0)  # returning would run a second copy of the master's loop

    def _leave_server(self, server_pid: int) -> None:
        os.setsid()  # Ctrl+C goes to the server only, which then stops the worker
        for signal_number in signal.valid_signals():
            if callable(signal.getsignal(signal_number)):
                signal.signal(signal_number, signal.SIG_DFL)
        release_signals()
        _stop_with_parent(server_pid)
        for listener in self.listeners:
            listener.close()
