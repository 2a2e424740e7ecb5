"""An adopted edition's effective date, and which edition it supersedes."""

from datetime import date, timedelta

import pytest
from django.utils import timezone

from governance.approvals.actions import adopt, historic
from governance.core.ledger.actors import Command
from governance.decisions.actions import publish
from governance.documents import selectors as document_selectors
from governance.exceptions import ActionError
from governance.models import Decision, Route
from governance.states import EditionState, Outcome
from tests.errors import raises_code
from tests.factories.governance import (
    BY,
    adopted,
    board,
    cabinet,
    clock,
    decide,
    draft,
    item,
    record,
    route,
    settle,
    submit,
)


@pytest.fixture(scope="module")
def module_data(module_db):
    return {"send_board": board("SEND Board"), "wellbeing": board("Health and Wellbeing Board")}


def test_edition_waits_for_route_effective_date(send_board, wellbeing):
    edition = adopted(send_board, wellbeing, after_days=14)

    assert edition.state == EditionState.ADOPTED
    assert edition.effective_on == timezone.localdate() + timedelta(days=14)
    with raises_code(ActionError, "effective_date_in_future"):
        adopt.bring_into_force(edition=edition, by=Command("tests"))


def test_edition_supersedes_previous_on_effective_date(send_board, wellbeing):
    before = adopted(send_board, wellbeing, slug="2023", after_days=14)
    with clock(timezone.now() + timedelta(days=14)):
        adopt.bring_due_into_force(by=Command("tests"))
    after = adopted(send_board, wellbeing, slug="2026")

    with clock(timezone.now() + timedelta(days=15)):
        assert adopt.bring_due_into_force(by=Command("tests")) == [after]
        assert adopt.bring_due_into_force(by=Command("tests")) == []

    before.refresh_from_db()
    after.refresh_from_db()
    assert (before.state, after.state) == (EditionState.SUPERSEDED, EditionState.IN_FORCE)


def test_delayed_edition_does_not_supersede_newer_one(db, client):
    executive = cabinet()
    approval_route = route(executive)
    older, newer = (draft(executive, slug=slug) for slug in ("2026", "2027"))
    decisions = []
    for edition in (older, newer):
        submit(edition, approval_route, executive)
        decisions.append(decide(executive, edition, reasons="It is due.", alternatives="None."))
    publish.publish_notice(decision=decisions[1], by=executive.clerk)
    with clock(timezone.now() + timedelta(days=30)):
        adopt.bring_due_into_force(by=Command("tests"))
        publish.publish_notice(decision=decisions[0], by=executive.clerk)

    with clock(timezone.now() + timedelta(days=60)):
        assert adopt.bring_due_into_force(by=Command("tests")) == []
        older.refresh_from_db()
        newer.refresh_from_db()
        assert (older.state, newer.state) == (EditionState.SUPERSEDED, EditionState.IN_FORCE)
        assert older.standing.startswith("It never came into force")
        assert client.get(older.get_absolute_url()).status_code == 404


def test_backdated_edition_keeps_its_date_and_supersedes_nothing(send_board, client):
    newer = adopted(send_board, slug="2026")
    older = draft(send_board, "Every child was heard.", slug="2025")

    decide_long_ago(send_board, submit(older, Route.objects.get(), send_board))

    older.refresh_from_db()
    newer.refresh_from_db()
    assert (older.state, newer.state) == (EditionState.SUPERSEDED, EditionState.IN_FORCE)
    assert older.effective_on == timezone.localdate() - timedelta(days=300)
    assert older.standing == "No longer in force: a later version took its place."
    assert "Every child was heard." in client.get(older.get_absolute_url()).content.decode()
    with_older = document_selectors.get_document_overview(older.document, timezone.localdate() - timedelta(days=100))
    assert with_older.in_force == older


def test_superseded_edition_cannot_be_brought_back(send_board):
    before, after = adopted(send_board, slug="2025"), adopted(send_board)
    decided = Decision.records.get(submission__passage__edition=after)
    rescinding = {"kind": Decision.Kind.RESCISSION, "concerns": decided, "reasons": "The figures were wrong."}
    settle(send_board, record(send_board, item(send_board), **rescinding))
    after.refresh_from_db()
    assert after.state == EditionState.LAPSED

    with raises_code(ActionError, "edition_not_adopted"):
        adopt.bring_into_force(edition=before, by=BY)


def test_importing_old_decision_does_not_change_edition_order(send_board, wellbeing):
    before = historic.import_edition(
        document=draft(send_board, slug="2020").document,
        slug="2019",
        title="2019 to 2022",
        state=EditionState.IN_FORCE,
        source="Council papers",
        by=BY,
    )
    after = adopted(send_board, wellbeing, after_days=14)
    historic.record_imported_decision(
        body=send_board.body,
        edition=before,
        outcome=Outcome.APPROVED,
        source="Minutes of 2019",
        decided_on=date(2019, 3, 1),
        by=BY,
    )

    with clock(timezone.now() + timedelta(days=15)):
        assert adopt.bring_due_into_force(by=BY) == [after]


def decide_long_ago(deciding_board, submission):
    """Record and confirm a decision from a meeting 300 days ago."""
    return settle(deciding_board, record(deciding_board, item(deciding_board, submission, days_ago=300)))


@pytest.mark.parametrize("names_its_day", [False, True])
def test_older_edition_supersedes_newer_only_with_explicit_date(send_board, wellbeing, names_its_day):
    older, newer = (draft(send_board, slug=slug) for slug in ("2026", "2027"))
    submit(older, route(wellbeing, effective_after_days=30), send_board)
    decide(wellbeing, older, effective_on=timezone.localdate() + timedelta(days=30) if names_its_day else None)
    submit(newer, route(send_board), send_board)
    decide(send_board, newer)

    with clock(timezone.now() + timedelta(days=31)):
        adopt.bring_due_into_force(by=Command("tests"))

    older.refresh_from_db()
    newer.refresh_from_db()
    in_force, superseded = (older, newer) if names_its_day else (newer, older)
    assert (in_force.state, superseded.state) == (EditionState.IN_FORCE, EditionState.SUPERSEDED)
