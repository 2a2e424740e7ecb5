"""Cached lookups follow every kind of write, from any connection."""

from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from datetime import UTC, datetime, timedelta

import pytest
from django.contrib.auth.models import Group
from django.contrib.sessions.backends.db import SessionStore
from django.core.signals import request_finished, request_started
from django.db import connection, transaction
from django.test.utils import CaptureQueriesContext
from django.utils import timezone
from wagtail.models import Locale

from signpost.caching import expiry, table_versions
from signpost.caching.lookups import cache_each_until_changed, cache_until_changed

pytestmark = pytest.mark.usefixtures("committed")


@cache_until_changed
def group_names():
    return sorted(Group.objects.filter(name__startswith="test").values_list("name", flat=True))


@cache_until_changed
def group_count():
    return len(group_names())


def in_another_connection(action):
    def run():
        try:
            return action()
        finally:
            connection.close()

    with ThreadPoolExecutor(1) as pool:
        return pool.submit(run).result()


def test_every_kind_of_write_by_another_connection_is_seen():
    steps = [
        (lambda: Group.objects.create(name="test a"), ["test a"]),
        (lambda: Group.objects.filter(name="test a").update(name="test b"), ["test b"]),
        (lambda: Group.objects.bulk_create([Group(name="test c")]), ["test b", "test c"]),
        (lambda: Group.objects.get(name="test b").delete(), ["test c"]),
    ]
    assert group_names() == []
    for write, expected in steps:
        in_another_connection(write)
        assert group_names() == expected


@pytest.mark.everyday
def test_a_result_survives_unrelated_and_empty_writes():
    first = group_names()

    Locale.objects.create(language_code="pl")
    Group.objects.filter(name="nobody").update(name="somebody")

    assert group_names() is first


def test_sessions_change_no_version():
    before = table_versions.get_versions()
    SessionStore().create()

    assert table_versions.get_versions() == before


def test_a_lookup_built_on_a_cached_one_follows_its_tables():
    group_names()
    assert group_count() == 0

    Group.objects.create(name="test a")

    assert group_count() == 1


def test_uncommitted_rows_are_seen_only_by_their_own_transaction():
    with transaction.atomic():
        Group.objects.create(name="test a")
        assert group_names() == ["test a"]
        assert in_another_connection(group_names) == []
        with suppress(ZeroDivisionError), transaction.atomic():
            Group.objects.create(name="test b")
            assert group_names() == ["test a", "test b"]
            raise ZeroDivisionError
        assert group_names() == ["test a"]
        transaction.set_rollback(True)

    assert group_names() == []


def test_a_request_checks_the_versions_once_and_sees_its_own_writes():
    group_count()
    request_started.send(None)
    try:
        with CaptureQueriesContext(connection) as queries:
            group_names()
            group_count()
        assert len(queries) == 1
        Group.objects.create(name="test a")
        assert group_count() == 1
    finally:
        request_finished.send(None)


def test_a_result_lasts_until_a_time_that_it_compared_and_tells_its_callers(monkeypatch):
    noon = datetime(2027, 1, 9, 12, tzinfo=UTC)

    @cache_until_changed
    def is_afternoon():
        return expiry.has_passed(noon, timezone.now())

    @cache_until_changed
    def greetings():
        return ["Good afternoon" if is_afternoon() else "Good morning"]

    monkeypatch.setattr(timezone, "now", lambda: noon - timedelta(minutes=10))
    assert not is_afternoon()
    first = greetings()

    monkeypatch.setattr(timezone, "now", lambda: noon - timedelta(minutes=1))
    with expiry.record_time_left() as time_left:
        assert greetings() is first
    assert time_left == [timedelta(minutes=1)]

    monkeypatch.setattr(timezone, "now", lambda: noon)
    assert greetings() == ["Good afternoon"]


def test_records_cached_one_by_one_are_loaded_together_and_follow_their_tables():
    loads = []

    @cache_each_until_changed
    def load_groups(names):
        loads.append(names)
        return Group.objects.in_bulk(names, field_name="name")

    Group.objects.bulk_create(Group(name=name) for name in ("test a", "test b", "test c"))
    assert list(load_groups(["test b", "test a", "unknown"])) == ["test b", "test a"]
    assert list(load_groups(["test a", "test c", "unknown"])) == ["test a", "test c"]
    with table_versions.record_reads() as tables:
        assert list(load_groups(["test c", "test b"])) == ["test c", "test b"]
    assert loads == [["test b", "test a", "unknown"], ["test c", "unknown"]]
    assert Group._meta.db_table in tables

    Group.objects.filter(name="test b").delete()

    assert list(load_groups(["test c", "test b"])) == ["test c"]
