"""Build the wheel, install it in a clean virtual environment outside the checkout, and use the site that it serves.

Run `make test-package`. Set PACKAGE_PYTHON to install it with another Python.
"""

import os
import re
import socket
import subprocess
import sys
import tempfile
import time
import zipfile
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path

import requests

from signpost.version import get_version

ROOT = Path(__file__).resolve().parent.parent
# Each folder of the checkout that the wheel holds, and its name there.
FOLDERS = {name: name for name in ("cms", "governance", "localoffer", "search", "signpost")} | {
    "templates": "cms/public_templates",
    "docs": "cms/manual",
}
ADMINISTRATOR = "admin@example.org"
TIMEOUT = 120
# The caller's settings and PYTHONPATH must not reach the site.
INHERITED_VARIABLES = re.compile(r"PATH|HOME|LANG")


@contextmanager
def step(name: str) -> Iterator[None]:
    print(f"{name}: ", end="", flush=True)
    started = time.monotonic()
    yield
    print(f"{time.monotonic() - started:.0f} s", flush=True)


def uv(*arguments: str | Path) -> None:
    subprocess.run([sys.executable, "-m", "uv", "--quiet", *arguments], check=True)


def check_contents(wheel: Path) -> None:
    """Check that the wheel has every file of the product, its licences and nothing else."""
    expected = {
        f"{installed}/{path.relative_to(ROOT / folder).as_posix()}"
        for folder, installed in FOLDERS.items()
        for path in (ROOT / folder).rglob("*")
        if path.is_file() and "__pycache__" not in path.parts and not path.name.startswith(".")
    }
    with zipfile.ZipFile(wheel) as archive:
        names = set(archive.namelist())
    metadata = f"signpost-{get_version()}.dist-info/"
    found = {name for name in names if not name.startswith(metadata)}
    assert found == expected, f"Missing: {sorted(expected - found)}. Unexpected: {sorted(found - expected)}."
    for path in (ROOT / "LICENSE", ROOT / "NOTICES.md", *(ROOT / "licenses").iterdir()):
        assert f"{metadata}licenses/{path.relative_to(ROOT).as_posix()}" in names, f"Missing: {path.name}."


def install_wheel(folder: Path, *extra_packages: str) -> Path:
    """Build the wheel, install it in a new virtual environment and return the `signpost` command."""
    uv("build", "--wheel", "--python", sys.executable, "--out-dir", folder, ROOT)
    (wheel,) = folder.glob("*.whl")
    check_contents(wheel)
    venv = folder / "venv"
    uv("venv", "--python", os.environ.get("PACKAGE_PYTHON", sys.executable), venv)
    # Constraints only fix versions, so a dependency that the wheel does not declare is still missing.
    uv("pip", "install", "--python", venv, "--constraints", ROOT / "requirements.txt", wheel, *extra_packages)
    return venv / "bin" / "signpost"


class Site:
    """An installed `signpost` command and the empty folder in which it runs."""

    start_seconds = TIMEOUT

    def __init__(self, command: Path, folder: Path) -> None:
        self.command = command
        self.folder = folder
        with socket.create_server(("127.0.0.1", 0)) as listener:
            self.port = listener.getsockname()[1]
        self.url = f"http://127.0.0.1:{self.port}"
        self.environment = {name: value for name, value in os.environ.items() if INHERITED_VARIABLES.fullmatch(name)}
        folder.mkdir()
        (folder / ".env").write_text(f"PORT={self.port}\n")

    def build_command(self, *arguments: str) -> list[str]:
        return [str(self.command), *arguments]

    def stop(self, server: subprocess.Popen[bytes]) -> None:
        server.terminate()

    def run(self, *arguments: str) -> str:
        return subprocess.check_output(self.build_command(*arguments), cwd=self.folder, env=self.environment, text=True)

    @contextmanager
    def serve(self, *options: str) -> Iterator[requests.Session]:
        """Run the server until the block ends."""
        command = self.build_command("serve", *options)
        log = self.folder / "serve.log"
        with log.open("w") as output, requests.Session() as session:
            session.trust_env = False
            server = subprocess.Popen(command, cwd=self.folder, env=self.environment, stdout=output, stderr=output)
            try:
                self._wait_until_ready(server, session)
                yield session
            except BaseException:
                print(log.read_text())
                raise
            finally:
                self.stop(server)
                status = server.wait(TIMEOUT)
        assert status == 0, f"The server exited with status {status}.\n{log.read_text()}"

    def _wait_until_ready(self, server: subprocess.Popen[bytes], session: requests.Session) -> None:
        deadline = time.monotonic() + self.start_seconds
        while server.poll() is None and time.monotonic() < deadline:
            with suppress(requests.ConnectionError):
                if session.get(f"{self.url}/health/ready", timeout=TIMEOUT).ok:
                    return
            time.sleep(0.2)
        raise AssertionError("The server did not become ready.")

    def get(self, session: requests.Session, path: str) -> requests.Response:
        response = session.get(self.url + path, timeout=TIMEOUT, allow_redirects=False)
        assert response.status_code == 200, f"{path} returned {response.status_code}."
        return response


def find(pattern: str, text: str) -> str:
    match = re.search(pattern, text)
    assert match, f"{pattern} is not in:\n{text}"
    return match[1]


def check_pages(site: Site, session: requests.Session, password: str) -> None:
    """Search, load the page's stylesheet, then sign in and open the admin and its Help."""
    assert site.get(session, "/local-offer/search.json?q=swimming").json()["total"] > 0, "The search found nothing."
    results = site.get(session, "/local-offer/search/?q=swimming").text
    site.get(session, find(r'href="(/local-offer/services/[^"]+)"', results))
    assert ".govuk-" in site.get(session, find(r'href="(/static/cms/site[^"]*\.css)"', results)).text

    form = session.get(f"{site.url}/admin/", timeout=TIMEOUT)
    token = find(r'name="csrfmiddlewaretoken" value="([^"]+)"', form.text)
    credentials = {"login": ADMINISTRATOR, "password": password, "csrfmiddlewaretoken": token}
    session.post(form.url, credentials, timeout=TIMEOUT, allow_redirects=False)
    site.get(session, find(r'src="(/static/wagtailadmin/[^"]+)"', site.get(session, "/admin/").text))
    site.get(session, "/admin/help/guides/editors.md")


def main() -> None:
    with tempfile.TemporaryDirectory(prefix="signpost-package-") as name:
        folder = Path(name)
        with step("Build and install the wheel"):
            site = Site(install_wheel(folder), folder / "site")
            assert site.run("--version") == f"Signpost {get_version()}\n"
        with step("signpost set_up"):
            site.run("set_up")
            assert (site.folder / "var" / "signpost.sqlite3").exists(), "The database is not in ./var."
        with step("signpost demo"):
            password = find(rf"\s{re.escape(ADMINISTRATOR)}\s+(\S+)", site.run("demo"))
        # The worker's link checks would reach the internet.
        with step("signpost serve"), site.serve("--workers=2", "--no-worker") as session:
            check_pages(site, session, password)
    print("The installed package works.")


if __name__ == "__main__":
    main()
