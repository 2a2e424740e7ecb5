"""Rate limits are shared between processes, and no count is lost."""

from datetime import timedelta

import pytest
from django.core.cache import cache, caches
from django.db import connection
from django.urls import reverse
from django.utils import timezone

from signpost import throttling
from tests.stress.processes import run_concurrently


@pytest.fixture
def advance_clock(monkeypatch):
    start = timezone.now()
    return lambda seconds: monkeypatch.setattr(timezone, "now", lambda: start + timedelta(seconds=seconds))


def stored_rows():
    with connection.cursor() as cursor:
        cursor.execute("SELECT cache_key, value FROM signpost_cache")
        return cursor.fetchall()


def test_processes_that_count_together_lose_nothing(committed):
    def count():
        for _ in range(20):
            throttling.increment("comments", seconds=600)

    run_concurrently(count, count, count)

    assert caches["shared"].get("comments") == 60


def test_a_counter_expires_after_its_first_request_and_is_then_deleted(db, advance_clock):
    caches["shared"].set("other", 1, timeout=600)
    assert throttling.increment("comments", seconds=3600) == 1
    advance_clock(3000)
    assert throttling.increment("comments", seconds=3600) == 2
    advance_clock(3700)

    assert caches["shared"].get("comments") is None
    assert throttling.increment("comments", seconds=3600) == 1
    assert len(stored_rows()) == 1


def test_live_entries_are_never_evicted(db):
    for number in range(400):
        caches["shared"].set(f"counter-{number}", 1)

    assert len(stored_rows()) == 400


def test_a_sign_in_lock_out_survives_a_restart_and_stores_no_address(client, administrator, password):
    url = reverse("account_login")
    for _ in range(5):
        client.post(url, {"login": administrator.email, "password": "wrong"}, REMOTE_ADDR="81.2.3.4")
    cache.clear()  # everything that the process holds in memory

    response = client.post(url, {"login": administrator.email, "password": password}, REMOTE_ADDR="81.2.3.4")

    assert "Location" not in response
    assert stored_rows()
    assert "81.2.3.4" not in str(stored_rows())
    caches["shared"].clear()
    assert "Location" in client.post(url, {"login": administrator.email, "password": password})


@pytest.mark.parametrize("key", ["allauth.mfa.totp.used?user=1&code=123456", "jwt:iss=provider,jti=1"])
def test_a_used_code_stays_used_after_a_restart(db, key):
    assert cache.add(key, "y")
    cache.clear()

    assert not cache.add(key, "y")


def test_other_keys_need_no_database():
    cache.set("site-root-paths", [1])

    assert cache.get("site-root-paths") == [1]
