"""The files in ops/deploy, run as processes: nginx, two web workers, the background worker and PostgreSQL."""

import os
import re
import shutil
import signal
import subprocess
from http.client import HTTPSConnection
from ssl import create_default_context
from urllib.parse import urlsplit

import pytest
from django.conf import settings
from django.core.management import call_command
from django.test import override_settings
from django.urls import reverse
from django_tasks_db.models import DBTaskResult

from benchmarks.support.demo_site import ISOLATED_SETTINGS
from benchmarks.support.forms import submit_form
from benchmarks.support.preparation import prepare_site, reset_password
from benchmarks.support.served_site import DEPLOY, NGINX, served_site
from benchmarks.support.traffic import run_traffic
from signpost.inputs.limits import MAX_REQUEST_BYTES
from tests.cms.support.file_paths import list_file_paths
from tests.cms.support.token_paths import list_token_paths
from tests.conftest import fresh_copy
from tests.stress.database_roles import site_role

pytestmark = [
    pytest.mark.only_on("postgresql", reason="the guide deploys on PostgreSQL"),
    pytest.mark.skipif(not NGINX and not os.environ.get("CI"), reason="needs nginx"),
]

SEARCH = "/local-offer/search/"
PRIVATE = "zebedee"


@pytest.fixture(scope="module")
def data_dir(tmp_path_factory):
    return tmp_path_factory.mktemp("deployment")


@pytest.fixture(scope="module")
def site(django_db_setup, demonstration_template, django_db_blocker, data_dir):
    with fresh_copy(demonstration_template, django_db_blocker), site_role() as database_url:
        shutil.copytree(settings.DATA_DIR, data_dir, dirs_exist_ok=True)
        collect_uncompressed(data_dir / "static")
        prepare_site()
        environment = ISOLATED_SETTINGS | {
            "DATA_DIR": str(data_dir),
            "DATABASE_URL": database_url,
            "EMAIL_URL": f"filemail:///{data_dir}/mail",
            "MAIL_FROM": "local-offer@example.org",
            "WEB_WORKERS": "2",
        }
        with served_site(environment) as site:
            yield site
        assert {name: process.returncode for name, process in site.processes.items()} == {
            "web": 0,
            "worker": 0,
            "nginx": 0,
        }


@pytest.fixture
def visitor(site):
    with site.open_session() as session:
        yield session


def collect_uncompressed(folder):
    """Collect the static files under the names that `set_up` gives them. Compressing them would take most of a minute."""
    storage = {"BACKEND": "django.contrib.staticfiles.storage.ManifestStaticFilesStorage"}
    with override_settings(STATIC_ROOT=folder, STORAGES=settings.STORAGES | {"staticfiles": storage}):
        call_command("collectstatic", verbosity=0, interactive=False)


def wait_for_access_log(site, response):
    """Wait for nginx's line about a response, which it finds by the request ID that the web server returned."""
    site.wait_until(lambda: response.headers["X-Request-ID"] in site.read_logs()["signpost.log"])


def logs_holding(site, text):
    return [name for name, log in site.read_logs().items() if text in log]


def test_a_search_and_its_stylesheet_are_served_over_https(site, visitor):
    response = visitor.get(site.url + SEARCH, params={"q": "swimming"})
    stylesheet = visitor.get(site.url + re.search(r'href="(/static/[^"]+\.css)"', response.text)[1])

    assert len(site.list_web_workers()) == 2
    assert "/local-offer/services/" in response.text
    assert "Strict-Transport-Security" in response.headers
    assert stylesheet.status_code == 200
    assert stylesheet.headers["Content-Type"].startswith("text/css")


@pytest.mark.parametrize(
    ("path", "sentences"), [(SEARCH, 700), (SEARCH.rstrip("/"), 400)], ids=["direct", "redirected"]
)
def test_a_long_crisis_message_gets_urgent_contacts(site, visitor, path, sentences):
    query = {"q": "He likes the swimming club. " * sentences + "I want to die"}

    response = visitor.get(site.url + path, params=query)

    assert response.status_code == 200
    assert 'id="urgent-title"' in response.text


def test_plain_http_answers_health_probes_and_redirects_everything_else(site, visitor):
    for port in (site.http_port, site.web_port):
        for probe in ("live", "ready"):
            assert visitor.get(f"http://127.0.0.1:{port}/health/{probe}", allow_redirects=False).status_code == 200

    response = visitor.get(f"http://127.0.0.1:{site.http_port}{SEARCH}?q=swimming", allow_redirects=False)

    assert response.headers["Location"] == f"https://127.0.0.1{SEARCH}?q=swimming"


def test_a_visitor_cannot_choose_the_scheme_or_request_id(site, visitor):
    headers = {"X-Forwarded-Proto": "http", "X-Request-ID": "a" * 32}

    response = visitor.get(site.url, headers=headers, allow_redirects=False)

    assert response.status_code == 200
    assert response.headers["X-Request-ID"] != "a" * 32


@pytest.mark.parametrize(("size", "status"), [(MAX_REQUEST_BYTES, b"100"), (MAX_REQUEST_BYTES + 1, b"413")])
def test_nginx_accepts_the_largest_request_that_the_site_does(site, size, status):
    context = create_default_context(cafile=site.folder / "certificate.pem")
    client = HTTPSConnection("127.0.0.1", site.https_port, context=context, timeout=30)

    client.request("POST", f"/admin/?q={PRIVATE}", headers={"Content-Length": size, "Expect": "100-continue"})
    status_line = client.sock.recv(100)
    client.close()

    assert status_line.split()[1] == status
    assert logs_holding(site, PRIVATE) == []  # a 413 is an error, which nginx would log with its URL


def test_signing_in_leads_to_second_factor_set_up(site, visitor):
    password = reset_password("clerk@example.org")

    response = submit_form(visitor, site.url + reverse("account_login"), login="clerk@example.org", password=password)

    assert urlsplit(response.url).path == reverse("mfa_activate_totp")


def test_the_worker_sends_a_queued_email_and_its_link_is_not_logged(site, visitor, data_dir):
    queued = DBTaskResult.objects.filter(args_kwargs__kwargs__to=["chair@example.org"])

    site.processes["worker"].send_signal(signal.SIGSTOP)
    try:
        submit_form(visitor, site.url + reverse("account_reset_password"), email="chair@example.org")
        assert queued.exists()
    finally:
        site.processes["worker"].send_signal(signal.SIGCONT)
    site.wait_until(lambda: not queued.exists())
    sent = "".join(path.read_text() for path in (data_dir / "mail").iterdir())
    link = re.search(r"https://\S+/key/\S+", sent)[0]
    response = visitor.get(link)
    wait_for_access_log(site, response)

    assert "To: chair@example.org" in sent
    assert 'name="password1"' in response.text
    assert logs_holding(site, link.rstrip("/").rpartition("-")[2]) == []


def test_no_log_holds_a_query_a_token_or_a_file_name(site, visitor):
    paths = [
        # Wagtail's own reset is replaced, so it issues no tokens.
        *(path for path in list_token_paths(PRIVATE) if not path.startswith("/admin/password_reset/")),
        *list_file_paths(PRIVATE),
        f"/missing/?q={PRIVATE}",
        f"{SEARCH}?q={PRIVATE}",
    ]

    visitor.get(f"http://127.0.0.1:{site.http_port}{SEARCH}?q={PRIVATE}", allow_redirects=False)
    for path in paths:
        response = visitor.get(site.url + path, headers={"Referer": f"{site.url}{SEARCH}?q={PRIVATE}"})
    wait_for_access_log(site, response)

    assert f'GET "{SEARCH}" 200' in site.read_logs()["signpost.log"]
    assert logs_holding(site, PRIVATE) == []


def test_killing_a_web_worker_under_load_loses_nothing(site):
    result = run_traffic(site, readers=6, writers=2, seconds=4)

    assert (result.failed, result.lost, result.ledger_problems) == ([], [], [])
    assert result.passed


@pytest.mark.skipif(not shutil.which("systemd-analyze") and not os.environ.get("CI"), reason="needs systemd-analyze")
def test_systemd_accepts_the_units(tmp_path):
    for unit in DEPLOY.glob("*.service"):
        # systemd checks that the program exists.
        (tmp_path / unit.name).write_text(unit.read_text().replace("/opt/signpost/venv/bin/signpost", "/bin/true"))

    result = subprocess.run(["systemd-analyze", "verify", *tmp_path.iterdir()], capture_output=True, text=True)

    assert result.returncode == 0
    assert "signpost" not in result.stderr
