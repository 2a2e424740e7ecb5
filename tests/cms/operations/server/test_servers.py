"""Each server runs as a real process, with a small application and a sleeping child in place of the worker."""

import re
import signal
import subprocess
import sys
import time
from contextlib import closing, suppress
from http.client import HTTPConnection
from pathlib import Path

import psutil
import pytest
from django.conf import settings

SCRIPT = """
import importlib, logging, os, pathlib, socket, sys, time
from cms.operations.server import supervisor
from cms.operations.server.proxy import ProxyHeaders

def application(environ, start_response):
    if environ["PATH_INFO"] == "/broken":
        raise RuntimeError
    start_response("200 OK", [])
    return [f"{environ['REMOTE_ADDR']} {environ['wsgi.url_scheme']} {len(environ['QUERY_STRING'])}".encode()]

def work():
    pathlib.Path("/proc/self/comm").write_text("sleep")
    time.sleep(120)

name, *options = sys.argv[1].split()
is_forked = "forked" in options
if "slow" in options:
    os.register_at_fork(after_in_child=lambda: time.sleep(2))
logging.basicConfig()
supervisor.RESTART_SECONDS = 0
listener = socket.create_server(("127.0.0.1", 0))
print(listener.getsockname()[1], flush=True)
importlib.import_module(f"cms.operations.server.{name}_server").serve(
    ProxyHeaders(application, ["127.0.0.1"]), listener, workers=2, threads=2,
    supervisor=supervisor.ForkingSupervisor(work) if is_forked else supervisor.Supervisor(["sleep", "120"]),
)
"""
EITHER_SERVER = pytest.mark.parametrize("server", ["gunicorn", "waitress"], indirect=True)
FORKED = pytest.param("gunicorn forked", marks=pytest.mark.skipif(sys.platform != "linux", reason="needs Linux"))
EITHER_WORKER = pytest.mark.parametrize("server", ["gunicorn", FORKED], indirect=True)


@pytest.fixture
def server(request):
    command = [sys.executable, "-c", SCRIPT, getattr(request, "param", "gunicorn")]
    pipes = {"stdout": subprocess.PIPE, "stderr": subprocess.PIPE}
    with psutil.Popen(command, cwd=settings.BASE_DIR, text=True, **pipes) as process:
        process.port = int(process.stdout.readline())
        yield process
        with suppress(psutil.NoSuchProcess):
            process.terminate()


def get(server, url, headers=None):
    with closing(HTTPConnection("127.0.0.1", server.port, timeout=30)) as connection:
        connection.request("GET", url, headers=headers or {})
        return connection.getresponse().read().decode()


def wait_for(find, seconds=30):
    deadline = time.monotonic() + seconds
    while time.monotonic() < deadline:
        with suppress(psutil.NoSuchProcess):
            if found := find():
                return found
        time.sleep(0.05)
    pytest.fail("Timed out.")


def wait_for_worker(server, other_than=None):
    return wait_for(lambda: [child for child in server.children() if child.name() == "sleep" and child != other_than])[
        0
    ]


def has_ended(process):
    return not process.is_running() or process.status() == psutil.STATUS_ZOMBIE


def test_a_client_is_not_tied_to_one_process(server):
    with closing(HTTPConnection("127.0.0.1", server.port, timeout=30)) as connection:
        connection.request("GET", "/")
        with connection.getresponse() as response:
            assert response.getheader("Connection") == "close"


@EITHER_SERVER
def test_a_long_url_arrives_through_a_proxy_and_no_query_string_is_logged(server):
    query = "q=" + "help+" * 10_000
    headers = {"X-Forwarded-For": "81.2.3.4", "X-Forwarded-Proto": "https", "Referer": f"/?{query}"}

    assert get(server, f"/?{query}", headers) == f"81.2.3.4 https {len(query)}"
    assert "Internal Server Error" in get(server, "/broken?q=CV6")
    server.terminate()
    assert "CV6" not in server.stderr.read()


@pytest.mark.parametrize("server", ["gunicorn", FORKED, "waitress"], indirect=True)
def test_the_worker_is_restarted_and_sigterm_stops_everything(server):
    first = wait_for_worker(server)
    first.kill()
    wait_for_worker(server, other_than=first)
    children = server.children()

    server.terminate()

    assert server.wait(60) == 0
    assert all(has_ended(child) for child in children)


@EITHER_WORKER
def test_another_ctrl_c_ends_the_wait_for_a_busy_worker(server):
    worker = wait_for_worker(server)
    worker.suspend()
    wait_for(lambda: worker.status() == psutil.STATUS_STOPPED)

    assert wait_for(lambda: has_ended(worker) or server.send_signal(signal.SIGINT))


@pytest.mark.skipif(sys.platform != "linux", reason="only Linux signals a child when its parent dies")
@EITHER_WORKER
def test_the_worker_stops_when_the_server_is_killed(server):
    worker = wait_for_worker(server)

    server.send_signal(signal.SIGKILL)

    assert wait_for(lambda: has_ended(worker))


@pytest.mark.skipif(sys.platform != "linux", reason="needs Linux")
@pytest.mark.parametrize("signal_name", ["SIGTERM", "SIGKILL"])
@pytest.mark.parametrize("server", ["gunicorn forked slow"], indirect=True)
def test_processes_that_are_still_starting_stop_with_the_server(server, signal_name):
    wait_for(lambda: len(server.children()) == 3)
    children = server.children()

    server.send_signal(getattr(signal, signal_name))

    # A web process that missed the signal would be killed only after 30 seconds.
    assert wait_for(lambda: all(has_ended(child) for child in children), seconds=25)


@pytest.mark.parametrize("server", [FORKED], indirect=True)
def test_a_forked_worker_does_not_hold_the_port(server):
    worker = wait_for_worker(server)

    assert server.net_connections("tcp")
    assert worker.net_connections("tcp") == []


@pytest.mark.skipif(sys.platform != "linux", reason="reads /proc")
def test_a_web_process_leaves_ctrl_c_to_the_master(server):
    """A terminal signals every process, and the master's own signal could then deadlock one that had begun to stop."""

    def ignores_ctrl_c(process):
        (ignored,) = re.findall(r"SigIgn:\s*(\w+)", Path(f"/proc/{process.pid}/status").read_text())
        return int(ignored, 16) & (1 << (signal.SIGINT - 1))

    worker = wait_for_worker(server)
    web_processes = [child for child in server.children() if child != worker]

    assert len(web_processes) == 2
    assert wait_for(lambda: all(map(ignores_ctrl_c, web_processes)))
