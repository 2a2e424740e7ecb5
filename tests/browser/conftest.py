"""Fixtures that run a real browser against a live server, on a database copy with real commits.

`live_demonstration` is the demo site's URL. `phone` and `desktop` are pages in new browser contexts, which fail the
test on a script error, a Content Security Policy violation, a missing asset or a third-party request. Without
Chromium the tests are skipped, or fail if CI is set.
"""

import os
import re
import shutil
import threading
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path
from urllib.parse import urlsplit

import pytest
from django.contrib.auth import get_user_model
from django.core.cache import caches
from django.db import connections
from django.db.backends.signals import connection_created
from django.test import Client, override_settings
from django.urls import reverse
from playwright.sync_api import (
    Browser,
    BrowserContext,
    ConsoleMessage,
    Page,
    Request,
    Response,
    expect,
    sync_playwright,
)
from waitress import wasyncore
from waitress.server import create_server

from tests.conftest import fresh_copy

# For detailed assertion messages.
pytest.register_assert_rewrite("tests.browser.support.checks", "tests.browser.first_year.chapters")

# The headless shell draws no window, which halves the browser's time.
CHROMIUM = ("chromium-headless-shell", "chromium", "chromium-browser")
ARGUMENTS = [
    "--no-sandbox",
    "--disable-gpu",
    "--in-process-gpu",  # one process fewer to start and to pass each frame to
    "--disable-background-networking",
    "--disable-component-update",
    "--disable-sync",
    "--no-first-run",
    # A test leaves each page before optimising its scripts would pay, and no core is free for background threads.
    "--js-flags=--no-maglev --no-turbofan --no-flush-bytecode --min-semi-space-size=32 "
    "--single-threaded --no-memory-reducer",
    # RenderDocument makes a new frame for every page, which is slow. This replaces Playwright's list, so the next are
    # those of its features that affect a headless page.
    "--disable-features=RenderDocument,PaintHolding,AvoidUnnecessaryBeforeUnloadCheckSync,HttpsUpgrades,"
    "AvoidCorsURLLoaderRestartOnRedirect,DestroyProfileOnBrowserClose,ThirdPartyStoragePartitioning,"
    # These take processor time, and a page cannot detect them.
    "SpareRendererForSitePerProcess,PartitionAllocBackupRefPtr,PartitionAllocSchedulerLoopQuarantine,"
    "PartitionAllocMemoryReclaimer,GwpAsanMalloc,GwpAsanPartitionAlloc",
]
BACKEND = "allauth.account.auth_backends.AuthenticationBackend"
# In milliseconds. Generous, so that a busy machine does not cause failures.
TIMEOUT = 60_000
expect.set_options(timeout=TIMEOUT)
SIZES = {"phone": {"width": 360, "height": 740}, "desktop": {"width": 1280, "height": 900}}
# Wagtail's editor logs this if the page is left during its periodic ping. A ping that is refused has another message.
CANCELLED_PING = re.compile(r"Error fetching %s /admin/editing-sessions/ping/\S+ TypeError: Failed to fetch")
# Wagtail's Checks panel logs the faults that it finds in a preview as an error.
CHECKS_RESULT = "axe.run results"
REPORT_CSP_VIOLATIONS = """
document.addEventListener("securitypolicyviolation", (event) => window.noteBreach(
    `${event.effectiveDirective} forbids ${event.blockedURI} (${event.sourceFile}:${event.lineNumber})`));
"""


def pytest_collection_modifyitems(items: list[pytest.Item]) -> None:
    for item in items:
        if Path(__file__).parent in item.path.parents:
            item.add_marker(pytest.mark.browser)


@pytest.fixture
def live_demonstration(demonstration: None) -> Iterator[str]:
    """The URL of the demo site, served as `make run` serves it."""
    for alias in ("default", "renditions"):  # an earlier test's copy of the site took its image files with it
        caches[alias].clear()
    with live_server() as url:
        yield url


@pytest.fixture(scope="module")
def read_only_demo(
    django_db_setup: None, demonstration_template: str, django_db_blocker: pytest.FixtureRequest
) -> Iterator[str]:
    """A demo site URL shared by a whole module. Read-only modules use it as their `live_demonstration`."""
    with fresh_copy(demonstration_template, django_db_blocker), live_server() as url:
        yield url


@contextmanager
def live_server() -> Iterator[str]:
    """Serve the site from the current database, and yield its URL."""
    from cms.wsgi import application

    sockets: dict[int, object] = {}
    # select() fails once a long run has over 1,024 files open.
    server = create_server(application, map=sockets, host="127.0.0.1", port=0, threads=4, asyncore_use_poll=True)
    thread = threading.Thread(target=server.run, daemon=True)
    thread.start()
    with _keep_connections_open():
        with override_settings(PAGE_CACHE=True):
            yield f"http://127.0.0.1:{server.effective_port}"
        server.task_dispatcher.shutdown()
    # The server's loop ends when it has no sockets left. They must be closed in its own thread.
    server.trigger.pull_trigger(lambda: wasyncore.close_all(sockets, ignore_all=True))
    thread.join(timeout=5)


@contextmanager
def _keep_connections_open() -> Iterator[None]:
    """Let the server's threads reuse their database connections, as `serve` does. A new one parses the whole schema."""
    opened = []

    def record_connection(connection, **kwargs) -> None:
        if threading.current_thread().name.startswith("waitress"):
            opened.append(connection.connection)

    connection_created.connect(record_connection)
    with pytest.MonkeyPatch.context() as patch:
        patch.setitem(connections["default"].settings_dict, "CONN_MAX_AGE", None)
        yield
    connection_created.disconnect(record_connection)
    for connection in opened:
        connection.close()


@pytest.fixture(scope="module")
def browser() -> Iterator[Browser]:
    """Start Chromium for one module.

    Django uses a separate set of database connections while Playwright's event loop is running. If the loop outlived
    the browser tests, a later test that forks would get a stale connection in its child process. That set is
    closed here, or the next module would write to this module's deleted database.
    """
    chromium = next(filter(None, map(shutil.which, CHROMIUM)), None)
    if chromium is None:
        stop = pytest.fail if os.environ.get("CI") else pytest.skip
        stop("Chromium is not installed. On Debian: apt-get install chromium-headless-shell")
    with sync_playwright() as playwright:
        browser = playwright.chromium.launch(executable_path=chromium, args=ARGUMENTS)
        yield browser
        browser.close()
        connections.close_all()


@contextmanager
def page_factory(browser: Browser) -> Iterator[Callable[..., Page]]:
    """Yield a function that opens a page in a new context. Problems in any page are raised on exit."""
    problems: list[str] = []
    contexts: list[BrowserContext] = []

    def new_page(size: str = "desktop", **options: object) -> Page:
        context = browser.new_context(viewport=SIZES[size], locale="en-GB", timezone_id="Europe/London", **options)
        context.expose_binding("noteBreach", lambda source, text: problems.append(f"policy: {text}"))
        context.add_init_script(REPORT_CSP_VIOLATIONS)
        context.set_default_timeout(TIMEOUT)
        contexts.append(context)
        page = context.new_page()
        page.on("console", lambda message: problems.extend(f"{page.url}: {error}" for error in _errors(message)))
        page.on("pageerror", lambda error: problems.append(f"{page.url}: script: {error}"))
        page.on("response", lambda response: problems.extend(_missing_assets(response)))
        page.on("request", lambda request: problems.extend(_third_party_requests(request)))
        return page

    yield new_page
    for context in contexts:
        context.close()
    assert problems == []


@pytest.fixture
def open_page(browser: Browser) -> Iterator[Callable[..., Page]]:
    """Open a page in a new browser context. Any problem in it fails the test at teardown."""
    with page_factory(browser) as new_page:
        yield new_page


@pytest.fixture(scope="module")
def open_shared_page(browser: Browser) -> Iterator[Callable[..., Page]]:
    """Like `open_page`, but shared by a module so that assets stay cached. Problems fail the module's last test."""
    with page_factory(browser) as new_page:
        yield new_page


@pytest.fixture
def phone(open_page: Callable[..., Page]) -> Page:
    return open_page("phone")


@pytest.fixture
def desktop(open_page: Callable[..., Page]) -> Page:
    return open_page("desktop")


def force_login(page: Page, site: str, email: str) -> None:
    """Sign the page in as this user, bypassing the form."""
    client = Client()
    client.force_login(get_user_model().objects.get(email=email), backend=BACKEND)
    page.context.add_cookies([{"name": "sessionid", "value": client.cookies["sessionid"].value, "url": site}])
    # The sign-in page redirects a signed-in user. Without this check, a test could pass by inspecting that page.
    response = page.request.get(site + reverse("account_login"), max_redirects=0)
    assert response.status == 302, "The server does not know the session"


def _errors(message: ConsoleMessage) -> list[str]:
    if CANCELLED_PING.match(message.text) or message.text.startswith(CHECKS_RESULT):
        return []
    # An expected 404 page also logs "Failed to load resource". `_missing_assets` reports missing files.
    is_error = message.type == "error" and not message.text.startswith("Failed to load resource")
    return [f"console: {message.text}"] if is_error else []


def _missing_assets(response: Response) -> list[str]:
    is_file = response.request.resource_type not in ("document", "fetch", "xhr")
    return [f"{response.status}: {response.url}"] if is_file and response.status >= 400 else []


def _third_party_requests(request: Request) -> list[str]:
    url = urlsplit(request.url)
    is_ours = url.scheme in ("data", "blob", "about", "file") or url.hostname == "127.0.0.1"
    return [] if is_ours else [f"third-party request: {request.url}"]


@pytest.fixture
def officer(live_demonstration: str, open_page: Callable[..., Page]) -> Callable[..., Page]:
    """Open a page that is signed in as one of the demo accounts."""

    def signed_in(name: str, size: str = "desktop") -> Page:
        page = open_page(size, base_url=live_demonstration)
        force_login(page, live_demonstration, f"{name}@example.org")
        return page

    return signed_in


@pytest.fixture
def editor(officer: Callable[..., Page]) -> Page:
    """A page that is signed in as the demo editor."""
    return officer("editor")
