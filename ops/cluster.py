"""Run a local OpenSearch cluster without Docker, with one Java process per node.

    python -m ops.cluster [NODES] [COMMAND ...]

For tests and trials only: it listens on 127.0.0.1 and has no authentication.
"""

import os
import shutil
import signal
import socket
import subprocess
import sys
import tempfile
import time
import urllib.error
import urllib.request
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path

HERE = Path(__file__).resolve().parent
JARS = HERE.parent / ".cache" / "cluster"
START_TIMEOUT = 180
STOP_TIMEOUT = 20
HEAP_MEGABYTES = 400


@dataclass(frozen=True, slots=True)
class Node:
    """A cluster node and its process."""

    name: str
    url: str
    process: subprocess.Popen[bytes]

    def kill(self) -> None:
        """Kill the node without a clean shutdown."""
        self.process.kill()
        self.process.wait()


@contextmanager
def cluster(nodes: int = 1) -> Iterator[list[Node]]:
    """Start a temporary cluster, and delete it and its data on exit.

    Raises RuntimeError if it does not start, or if Java or Maven is missing.
    """
    java = _java()
    jars = _jars()
    folder = Path(tempfile.mkdtemp(prefix="signpost-cluster-"))
    names = [f"node-{number}" for number in range(1, nodes + 1)]
    ports = _free_ports(2 * nodes)
    https, transports = ports[:nodes], ports[nodes:]
    started: list[Node] = []
    try:
        for name, http, transport in zip(names, https, transports, strict=True):
            command = [
                java, f"-Xms{HEAP_MEGABYTES}m", f"-Xmx{HEAP_MEGABYTES}m", "-XX:+UseSerialGC", "-cp", f"{jars}/*",
                str(HERE / "SearchNode.java"), name, str(folder / name), str(http), str(transport),
                ",".join(f"127.0.0.1:{port}" for port in transports), ",".join(names),
            ]  # fmt: skip
            with (folder / f"{name}.log").open("wb") as log:
                # Use a new process session, so that Ctrl-C reaches only this process, which stops the nodes cleanly.
                process = subprocess.Popen(command, stdout=log, stderr=log, cwd=folder, start_new_session=True)  # noqa: S603 (trusted arguments)
            started.append(Node(name, f"http://127.0.0.1:{http}", process))
        _wait_for(started, folder)
        yield started
    finally:
        for node in started:
            node.process.terminate()
        for node in started:
            try:
                node.process.wait(STOP_TIMEOUT)
            except subprocess.TimeoutExpired:
                node.kill()
        shutil.rmtree(folder, ignore_errors=True)


def _wait_for(nodes: list[Node], folder: Path) -> None:
    """Wait until all nodes have joined the cluster."""
    deadline = time.monotonic() + START_TIMEOUT
    health = f"{nodes[0].url}/_cluster/health?wait_for_nodes={len(nodes)}&timeout=5s"
    while time.monotonic() < deadline:
        for node in nodes:
            if node.process.poll() is not None:
                log_tail = (folder / f"{node.name}.log").read_text(errors="replace")[-2000:]
                raise RuntimeError(f"{node.name} of the search cluster exited:\n{log_tail}")
        try:
            with urllib.request.urlopen(health, timeout=10) as response:  # noqa: S310 (a local URL)
                if response.status == 200:
                    return
        except (urllib.error.URLError, TimeoutError, ConnectionError):
            time.sleep(0.5)
    raise RuntimeError(f"The search cluster did not start within {START_TIMEOUT} seconds.")


def _java() -> str:
    home = os.environ.get("JAVA_HOME")
    java = str(Path(home) / "bin" / "java") if home else shutil.which("java")
    if not java:
        raise RuntimeError("The search cluster needs Java 17 or newer (on Debian: openjdk-17-jdk-headless).")
    return java


def _jars() -> Path:
    """Return the folder of OpenSearch JARs, fetching them with Maven on first use or when ops/pom.xml changes.

    The OPENSEARCH environment variable selects another version (3.3.2.0 needs Java 21).
    """
    pom = (HERE / "pom.xml").read_bytes()
    version = os.environ.get("OPENSEARCH", "")
    jars = JARS / (version or "default")
    marker = jars / "pom.xml"
    if not marker.exists() or marker.read_bytes() != pom:
        maven = shutil.which("mvn")
        if not maven:
            raise RuntimeError("Fetching the search cluster needs Maven (on Debian: maven).")
        shutil.rmtree(jars, ignore_errors=True)
        command = [maven, "-q", "-B", "-f", str(HERE / "pom.xml"), "dependency:copy-dependencies"]
        chosen = [f"-Dopensearch={version}"] if version else []
        subprocess.run([*command, *chosen, f"-DoutputDirectory={jars}"], check=True, stdout=sys.stderr)  # noqa: S603 (trusted arguments)
        marker.write_bytes(pom)
    return jars


def _free_ports(number: int) -> list[int]:
    sockets = [socket.socket() for _ in range(number)]
    try:
        for sock in sockets:
            sock.bind(("127.0.0.1", 0))
        return [sock.getsockname()[1] for sock in sockets]
    finally:
        for sock in sockets:
            sock.close()


def main(nodes: int, command: list[str]) -> int:
    """Run `command` with TEST_SEARCH_URL set to a new cluster. With no command, print its URL and wait for Ctrl-C."""
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    try:
        with cluster(nodes) as started:
            urls = ",".join(node.url for node in started)
            if command:
                return subprocess.call(command, env=os.environ | {"TEST_SEARCH_URL": urls})  # noqa: S603 (the user's own command)
            print(f"A search cluster ({nodes} nodes) is running until you press Ctrl-C. In another terminal:\n")  # noqa: T201
            print(f"  export SEARCH_URL={urls}\n  make run\n", flush=True)  # noqa: T201
            signal.pause()
    except KeyboardInterrupt:
        pass
    except RuntimeError as error:
        print(error, file=sys.stderr)  # noqa: T201
        return 1
    return 0


if __name__ == "__main__":
    sys.exit(main(int(sys.argv[1]) if len(sys.argv) > 1 else 3, sys.argv[2:]))
