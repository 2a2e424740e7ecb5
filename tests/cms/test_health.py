import json
import logging

import pytest
from django.db import connection

from cms import health


@pytest.mark.everyday
def test_liveness_check_needs_no_database(client):
    response = client.get("/health/live")

    assert response.status_code == 200
    assert response.json() == {"status": "ok"}


def test_healthy_site_is_ready(client, home):
    response = client.get("/health/ready")

    assert response.status_code == 200
    assert response.json() == {
        "status": "ok",
        "parts": {"database": "ok", "search": "ok", "record": "ok", "files": "ok"},
    }


def test_failing_check_is_named_without_details(client, home, monkeypatch):
    def fail():
        raise RuntimeError("/srv/secret/search.sqlite3 is not a database")

    monkeypatch.setitem(health.CHECKS, "search", fail)
    response = client.get("/health/ready")

    assert response.status_code == 503
    assert response.json()["parts"]["search"] == "not ready"
    assert "secret" not in json.dumps(response.json())


def test_a_failed_probe_is_not_logged_as_a_server_error(client, home, monkeypatch, caplog):
    monkeypatch.setattr(logging.getLogger("django"), "propagate", True)
    monkeypatch.setitem(health.CHECKS, "search", lambda: 1 / 0)

    assert client.get("/health/ready").status_code == 503
    client.get("/no-such-page/")

    assert {record.status_code for record in caplog.records if record.name == "django.request"} == {404}


def test_a_dropped_trigger_fails_readiness(client, home):
    assert client.get("/health/ready").status_code == 200
    with connection.cursor() as cursor:
        if connection.vendor == "sqlite":
            cursor.execute("DROP TRIGGER wagtailcore_revision_pinned_delete")
        else:
            cursor.execute("DROP TRIGGER governance_pinned_revision ON wagtailcore_revision")

    assert client.get("/health/ready").json()["parts"]["record"] == "not ready"


def test_readiness_takes_few_queries(client, home, django_assert_max_num_queries):
    client.get("/health/ready")

    with django_assert_max_num_queries(4):
        assert client.get("/health/ready").status_code == 200


@pytest.mark.parametrize("url", ["/health/live", "/health/ready"])
def test_an_https_site_answers_probes_over_http_for_any_host(client, home, settings, url):
    settings.SECURE_SSL_REDIRECT = True

    assert client.get(url, headers={"host": "probe.invalid:8000"}).status_code == 200


@pytest.mark.everyday
def test_a_probe_cannot_be_posted_to(client):
    assert client.post("/health/live").status_code == 405
