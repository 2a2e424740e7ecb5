import json

from cms import health


def test_liveness_check_needs_no_database(client):
    response = client.get("/health/live")

    assert response.status_code == 200
    assert response.json() == {"status": "ok"}


def test_healthy_site_is_ready(client, home):
    response = client.get("/health/ready")

    assert response.status_code == 200
    assert response.json() == {"status": "ok", "parts": {"database": "ok", "search": "ok", "record": "ok"}}


def test_failing_check_is_named_without_details(client, home, monkeypatch):
    def fail():
        raise RuntimeError("/srv/secret/search.sqlite3 is not a database")

    monkeypatch.setitem(health.CHECKS, "search", fail)
    response = client.get("/health/ready")

    assert response.status_code == 503
    assert response.json()["parts"]["search"] == "not ready"
    assert "secret" not in json.dumps(response.json())


def test_missing_triggers_fail_readiness(client, home, monkeypatch):
    monkeypatch.setattr("governance.ledger.triggers.are_revisions_protected", lambda: False)

    assert client.get("/health/ready").json()["parts"]["record"] == "not ready"


def test_a_probe_cannot_be_posted_to(client):
    assert client.post("/health/live").status_code == 405
