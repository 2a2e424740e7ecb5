"""Prepare to serve. A step that fails raises ImproperlyConfigured with a message that says what to do."""

import errno
import logging
import os
import socket
import subprocess
import sys
from collections.abc import Callable
from importlib import import_module
from math import ceil
from pathlib import Path
from urllib.parse import urlsplit
from wsgiref.types import WSGIApplication

from django.conf import settings
from django.core.exceptions import ImproperlyConfigured
from django.core.servers.basehttp import get_internal_wsgi_application
from django.db import DatabaseError, connection
from django.db.migrations.executor import MigrationExecutor
from django.test import RequestFactory
from django.urls import resolve, reverse
from wagtail.models import Site

from cms import health
from cms.bootstrap import static_files
from cms.operations.server.proxy import ProxyHeaders
from search.backends import embedded_engine
from search.preloading import preload_models
from signpost.exports.formats import load_formats

_CGROUP = Path("/sys/fs/cgroup")
_NO_LIMIT = ("max", "-1")
CONNECTION_MAX_AGE_SECONDS = 600
SET_UP_COMMAND = (sys.executable, "-m", "signpost", "set_up", "--verbosity=2", "--skip-checks")
DEMO_COMMAND = (sys.executable, "-m", "signpost", "demo", "--set-up", "--verbosity=2", "--skip-checks")
PDF_PACKAGES = "libpango-1.0-0 libpangoft2-1.0-0 libharfbuzz-subset0 fonts-liberation fonts-noto-core"
# Between them, these need the spelling lists, the calendar, a guide's text, the urgent panel and the translations.
SAMPLE_QUERIES = (
    "swiming club near me this weekend",
    "how long does the council have to decide whether to assess my son for an ehcp",
    "my daughter has taken an overdose",
    "szukam logopedy dla mojego dziecka",
)

logger = logging.getLogger(__name__)


def run_set_up() -> None:
    """Run `set_up` in its own process, so that the web processes inherit neither its memory nor its connections."""
    if subprocess.run(SET_UP_COMMAND, check=False).returncode:  # noqa: S603 (our own command)
        raise ImproperlyConfigured("The site was not started, because set_up failed.")
    static_files.reload_manifest()


def run_demo(port: int) -> None:
    """Set the site up and load the demo in another process, while this one preloads."""
    # The demo's pages and files must be complete before the worker starts.
    environment = os.environ | {"TASKS": "immediate", "PORT": str(port)}
    demo = subprocess.Popen(DEMO_COMMAND, env=environment)  # noqa: S603 (our own command)
    try:
        _preload()
        demo.wait()
    except KeyboardInterrupt:
        demo.wait()  # Ctrl+C reached it too, and it says what to do next
        raise SystemExit(2) from None
    if demo.returncode:
        raise ImproperlyConfigured("The site was not started, because the demo could not be loaded.")
    static_files.reload_manifest()


def check_set_up() -> None:
    """Check that `set_up` has been run with this version."""
    try:
        executor = MigrationExecutor(connection)
    except DatabaseError as error:
        raise ImproperlyConfigured(f"Cannot connect to the database. Check DATABASE_URL.\n{error}") from error
    if not executor.loader.applied_migrations:
        raise ImproperlyConfigured(f"No site has been set up in {settings.DATA_DIR}. Run: signpost set_up")
    if executor.migration_plan(executor.loader.graph.leaf_nodes()):
        raise ImproperlyConfigured("The database has pending migrations. Back it up, then run: signpost set_up")


def listen(host: str, port: int) -> socket.socket:
    try:
        return socket.create_server((host, port), family=socket.AF_INET6 if ":" in host else socket.AF_INET)
    except (OSError, OverflowError) as error:
        if getattr(error, "errno", None) == errno.EADDRINUSE:
            message = f"Port {port} is already in use. Stop the program that is using it, or set PORT to another."
        else:
            message = f"Cannot listen on {host}, port {port}: {error}"
        raise ImproperlyConfigured(message) from error


def use_port_in_links(port: int) -> None:
    """Point the default SITE_URL at the port that is being served. One that was set is left alone."""
    if "SITE_URL" in os.environ:
        return
    settings.SITE_URL = f"http://127.0.0.1:{port}"
    settings.WAGTAILADMIN_BASE_URL = settings.SITE_URL
    # For a worker that is not forked. The last two default to names made from SITE_URL, and must not change with it.
    for name in ("SITE_URL", "SEARCH_INDEX", "CHECKPOINT_ORIGIN"):
        os.environ[name] = getattr(settings, name)
    # Wagtail's emails take a page's URL from its site.
    for site in Site.objects.filter(is_default_site=True, hostname="127.0.0.1").exclude(port=port):
        site.port = port
        site.save(update_fields=["port"])


def load_application() -> WSGIApplication:
    """Return the site, with persistent database connections. Loading it runs the launch checks."""
    if static_files.are_missing():  # first, because WhiteNoise lists them as it loads
        static_files.collect()
    database = connection.settings_dict  # shared by every thread's connection
    database["CONN_HEALTH_CHECKS"] = True
    if not database["CONN_MAX_AGE"] and not database["OPTIONS"].get("pool"):
        database["CONN_MAX_AGE"] = CONNECTION_MAX_AGE_SECONDS
    application = get_internal_wsgi_application()
    if not health.check_triggers():  # also spares each process the first, full check
        logger.error("Some audit trail triggers are missing or altered. Run: signpost ledger verify")
    health.check_files()  # a loss is only logged, because the crisis contacts must stay online
    try:
        return ProxyHeaders(application, settings.TRUSTED_PROXIES)
    except ValueError as error:
        raise ImproperlyConfigured(f"TRUSTED_PROXIES must list IP addresses or networks: {error}") from error


def count_cores(cgroup: Path = _CGROUP) -> int:
    """Count the cores that this process may use. A container's limit can be far below its host's."""
    cores = len(os.sched_getaffinity(0)) if hasattr(os, "sched_getaffinity") else os.cpu_count() or 1
    limit = _read_limit(cgroup)
    return min(cores, limit) if limit else cores


def _read_limit(cgroup: Path) -> int | None:
    """Return the quota in whole cores. Control groups give it in one file in version 2, and in two in version 1."""
    for names in (["cpu.max"], ["cpu/cpu.cfs_quota_us", "cpu/cpu.cfs_period_us"]):
        try:
            quota, period = " ".join((cgroup / name).read_text() for name in names).split()
        except OSError:
            continue
        return None if quota in _NO_LIMIT else ceil(int(quota) / int(period))
    return None


def _preload(say: Callable[[str], None] = lambda line: None) -> None:
    """Load the models, libraries and views, none of which needs the database."""
    preload_models()
    import_module(settings.ROOT_URLCONF)
    try:
        if "pdf" not in load_formats():
            say(f"PDFs need Pango. On Debian or Ubuntu, run this and restart: sudo apt install {PDF_PACKAGES}")
        import_module("matplotlib.figure")
    except Exception:
        logger.exception("The PDF, Word or chart libraries could not be loaded.")


def warm_up(say: Callable[[str], None]) -> None:
    """Load the models, libraries, views, templates and search index.

    Done before the server forks, so that its processes share the result. A failure is only logged, because other pages may work.
    """
    _preload(say)
    if settings.SEARCH_URL:
        return  # forked processes must not share a connection to the cluster
    try:
        _render_searches(reverse("localoffer:search"))
    except Exception:
        logger.exception("A trial search failed.")
    finally:
        embedded_engine().disconnect()


def _render_searches(path: str) -> None:
    view = resolve(path).func
    requests = RequestFactory(headers={"host": urlsplit(settings.SITE_URL).netloc})
    for query in SAMPLE_QUERIES:
        view(requests.get(path, {"q": query}))
