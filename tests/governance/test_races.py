"""Concurrent actions with real commits: exactly one succeeds and the other gets an error."""

import threading

from django.db import connections

from governance.audit import integrity
from governance.core.ledger import chain
from governance.decisions.actions import confirm
from governance.exceptions import ActionError
from governance.models import Decision, LedgerEntry
from governance.states import Outcome
from tests.factories.governance import board, draft, item, record, route, submit


def run_concurrently(*functions):
    """Start the functions together in separate threads and return each one's result or exception."""
    barrier, results = threading.Barrier(len(functions)), [None] * len(functions)

    def run(number, act):
        try:
            barrier.wait()
            results[number] = act()
        except Exception as error:  # noqa: BLE001 (the test looks at it)
            results[number] = error
        finally:
            connections.close_all()

    threads = [threading.Thread(target=run, args=each) for each in enumerate(functions)]
    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join()
    return results


def test_two_recorders_at_once(committed):
    send = board()
    agenda_item = item(send, submit(draft(send), route(send), send))

    results = run_concurrently(
        lambda: record(send, agenda_item, Outcome.APPROVED),
        lambda: record(send, agenda_item, Outcome.REJECTED),
    )

    assert sorted(type(result).__name__ for result in results) == ["ActionError", "Decision"]
    (error,) = (result for result in results if isinstance(result, ActionError))
    assert error.codes[0] == "already_recorded"
    assert Decision.records.count() == 1
    assert integrity.verify().is_whole


def test_two_confirmations_at_once(committed):
    send = board()
    decision = record(send, item(send, submit(draft(send), route(send), send)))

    results = run_concurrently(*[lambda: confirm.confirm_decision(decision=decision, by=send.chair)] * 2)

    assert sorted(type(result).__name__ for result in results) == ["ActionError", "Confirmation"]
    assert integrity.verify().is_whole


def test_two_submissions_at_once(committed):
    send = board()
    edition, approval_route = draft(send), route(send)

    results = run_concurrently(*[lambda: submit(edition, approval_route, send)] * 2)

    assert sorted(type(result).__name__ for result in results) == ["ActionError", "Submission"]


def test_many_entries_at_once_have_no_gap(committed):
    def write():
        for number in range(10):
            with chain.write_transaction():
                chain.append(actor="command:tests", action="test", subject=f"test:{number}", payload={})

    assert run_concurrently(*[write] * 4) == [None] * 4

    assert list(LedgerEntry.objects.order_by("seq").values_list("seq", flat=True)) == list(range(1, 41))
    assert integrity.verify().is_whole
