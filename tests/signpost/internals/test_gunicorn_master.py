import subprocess
import sys

from tests.databases import ROOT

SCRIPT = """
import itertools, signal
from gunicorn.app.base import BaseApplication
from signpost.forking import release_signals
from signpost.internals.gunicorn_master import Master

class Application(BaseApplication):
    def load_config(self):
        self.cfg.set("bind", "127.0.0.1:0")
        self.cfg.set("control_socket_disable", True)
        self.cfg.set("post_worker_init", lambda worker: release_signals())
        self.cfg.set("on_exit", lambda master: print("exit"))

    def load(self):
        return print

ticks = itertools.count(1)

def tick():
    number = next(ticks)
    print("tick", number)
    if number == 2:
        signal.raise_signal(signal.SIGTERM)

def start(listeners):
    print("start", *(listener.getsockname()[0] for listener in listeners))

master = Master(Application(), on_start=start, on_tick=tick, on_stop=lambda: print("stop", len(master.WORKERS)))
master.run()
"""


def test_the_master_calls_back_while_idle_and_before_its_web_process_stops():
    command = [sys.executable, "-u", "-c", SCRIPT]

    result = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, check=True, timeout=60)

    assert result.stdout.splitlines() == ["start 127.0.0.1", "tick 1", "tick 2", "stop 1", "exit"]
