"""Several processes on two machines drain one outbox while records change or a process is killed.

No update is lost, no stale version remains, and each machine builds each document once.
"""

import os
import signal
import time
from collections.abc import Iterator
from pathlib import Path

import pytest
from django.conf import settings
from django.db import connections, transaction
from django.test import override_settings

from search import registry
from search.backends import engine
from search.documents import SearchDocument
from search.indexing import actions as indexing_actions
from search.indexing import outbox
from search.indexing.replicas import ClusterReplica
from search.models import KnownPlace, Note
from search.query import SearchRequest

from .processes import FORKING, SECONDS_TO_FINISH, run_concurrently

PLACES = 40
ROUNDS = 3


@pytest.fixture
def machines(committed, tmp_path, monkeypatch) -> tuple[Path, Path]:
    """Data directories for two machines, with places as the only search source."""
    monkeypatch.setattr(registry, "_sources", {})

    def documents(ids: list[str] | None = None) -> Iterator[SearchDocument]:
        places = KnownPlace.objects.all() if ids is None else KnownPlace.objects.filter(key__in=ids)
        for place in places:
            if ids is not None:
                with (Path(settings.DATA_DIR) / "made.txt").open("a") as made:
                    made.write(f"{place.key} {place.name}\n")
            yield SearchDocument(id=place.key, kind="guide", url="/", title=place.name)

    registry.register_source(
        registry.DocumentSource(
            "place", documents, lambda key: next(documents([key]), None), lambda ids: list(documents(list(ids)))
        )
    )
    KnownPlace.objects.all().delete()
    KnownPlace.objects.bulk_create(
        KnownPlace(key=f"{number:03}", name=f"Place {number:03} version 0", kind="landmark", latitude=0, longitude=0)
        for number in range(PLACES)
    )
    Note.objects.all().delete()
    folders = tmp_path / "one", tmp_path / "two"
    for folder in folders:
        folder.mkdir()
    return folders


def on_machine(machine: Path, act):
    """Wrap `act` so that it runs with that machine's settings."""

    def acting():
        with override_settings(DATA_DIR=machine, SEARCH_URL=""):
            act()

    return acting


def catch_up():
    """Drain the outbox until it is empty, as searches do."""
    ends = time.monotonic() + SECONDS_TO_FINISH / 2
    while outbox.drain(seconds_to_wait=0).waiting and time.monotonic() < ends:
        time.sleep(0.01)


def update_places():
    for version in range(1, ROUNDS + 1):
        for place in KnownPlace.objects.all():
            with transaction.atomic():
                KnownPlace.objects.filter(pk=place.pk).update(name=f"Place {place.key} version {version}")
                outbox.enqueue("place", place.key)


def queue_all():
    Note.objects.bulk_create(Note(source="place", document_id=f"{number:03}") for number in range(PLACES))


def documents_built_on(machine: Path) -> list[str]:
    return (machine / "made.txt").read_text().splitlines()


def test_each_machine_builds_each_document_once(machines):
    queue_all()

    run_concurrently(*(on_machine(machine, catch_up) for machine in machines for _ in range(2)))

    for machine in machines:
        assert sorted(documents_built_on(machine)) == [
            f"{number:03} Place {number:03} version 0" for number in range(PLACES)
        ]
        with override_settings(DATA_DIR=machine):
            assert engine().search(SearchRequest()).total == PLACES


def test_all_machines_end_with_the_newest_version_of_everything(machines):
    queue_all()
    one, two = machines

    run_concurrently(
        *(on_machine(machine, update_places) for machine in (one, two)),
        *(on_machine(machine, catch_up) for machine in machines),
    )

    for machine in machines:
        with override_settings(DATA_DIR=machine):
            outbox.drain_if_needed()
            assert indexing_actions.check() == []


def test_next_process_finishes_after_a_kill(machines):
    queue_all()
    machine, _ = machines
    connections.close_all()

    def slowly():
        drain = on_machine(machine, catch_up)
        put = type(engine()).put

        def put_and_die(self, source, documents):
            put(self, source, documents)
            os.kill(os.getpid(), signal.SIGKILL)

        type(engine()).put = put_and_die
        drain()

    dying = FORKING.Process(target=slowly)
    dying.start()
    dying.join(SECONDS_TO_FINISH)
    assert dying.exitcode == -signal.SIGKILL

    on_machine(machine, outbox.drain_if_needed)()

    with override_settings(DATA_DIR=machine):
        assert indexing_actions.check() == []


@pytest.mark.only_on("postgresql", reason="Machines share PostgreSQL")
def test_only_one_machine_updates_the_cluster_at_a_time(machines):
    """File locks are local to a machine, so this needs a database lock."""
    one, two = machines
    receiver, sender = FORKING.Pipe(duplex=False)
    is_held, may_go = FORKING.Event(), FORKING.Event()

    def hold():
        with ClusterReplica().write_lock(0):
            is_held.set()
            may_go.wait(SECONDS_TO_FINISH)

    def try_it():
        with ClusterReplica().write_lock(0) as held:
            sender.send(held)

    connections.close_all()
    holding = FORKING.Process(target=on_machine(one, hold))
    holding.start()
    is_held.wait(SECONDS_TO_FINISH)
    on_machine(two, try_it)()
    holding.kill()
    holding.join()
    with override_settings(DATA_DIR=two), ClusterReplica().write_lock(outbox.SECONDS_TO_WAIT) as held:
        assert held  # the lock is released when its process dies

    assert receiver.recv() is False
