"""Historic editions and decisions record only what their source states."""

from datetime import date

import pytest
from django.utils import timezone

from governance.approvals import public as route_steps
from governance.approvals.actions import historic
from governance.audit import integrity
from governance.core.ledger import corrections
from governance.core.redaction import actions as redaction_actions
from governance.decisions.public import decision_records
from governance.documents import approval_status
from governance.documents.selectors import get_document_overview
from governance.exceptions import ActionError
from governance.models import Decision
from governance.states import EditionState, Outcome
from signpost.errors import error_codes
from tests.errors import raises_code
from tests.factories.governance import BY, item, record, settle

PAPER = "Scrutiny Board, 13 March 2025"


@pytest.fixture(scope="module")
def module_data(one_board):
    return one_board


@pytest.fixture
def old(edition):
    return historic.import_edition(
        document=edition.document,
        slug="2019-to-2022",
        title="SEND Strategy 2019 to 2022",
        state=EditionState.IN_FORCE,
        period_ends=date(2022, 12, 31),
        source=PAPER,
        by=BY,
    )


def test_an_imported_edition_is_in_force_and_its_text_is_not_held(old, edition):
    today = timezone.localdate()

    assert get_document_overview(edition.document, today).in_force == old
    assert approval_status.public_pin(old, today) is None


def test_a_decision_cannot_be_imported_for_a_day_when_its_body_was_run_here(send_board):
    values = {"body": send_board.body, "title": "Strategy", "outcome": Outcome.APPROVED, "source": PAPER, "by": BY}

    with raises_code(ActionError, "after_body_record_began"):
        historic.record_imported_decision(decided_on=timezone.localdate(), **values)


def test_correction_to_another_granting_outcome_keeps_edition_in_force(old, send_board):
    read = historic.record_imported_decision(
        edition=old, body=send_board.body, outcome=Outcome.APPROVED, source=PAPER, by=BY
    )
    correction = {"kind": Decision.Kind.CORRECTION, "concerns": read, "reasons": "The minutes said approved."}

    settle(send_board, record(send_board, item(send_board), Outcome.ENDORSED, **correction))

    old.refresh_from_db()
    assert old.state == EditionState.IN_FORCE


def test_a_decision_keeps_the_words_of_its_source(old, send_board, wellbeing):
    board = historic.record_imported_decision(
        edition=old, body=send_board.body, outcome=Outcome.APPROVED, date_stated="June 2024", source=PAPER, by=BY
    )
    health = historic.record_imported_decision(
        edition=old, body=wellbeing.body, outcome=Outcome.APPROVED, source=PAPER, by=BY
    )

    assert (board.date_stated, health.date_stated) == ("June 2024", "not stated")
    assert [step.title for step in route_steps.get_route_steps(old)] == [
        "SEND Board",
        "Health and Wellbeing Board",
    ]
    assert {step.state for step in route_steps.get_route_steps(old)} == {"done"}
    assert decision_records.public_record(health) == {
        "id": health.pk,
        "title": "SEND Strategy 2019 to 2022",
        "body": "Health and Wellbeing Board",
        "meeting_date": "not stated",
        "outcome": "approved",
        "adopted": True,
        "page_url": "/strategies/send-strategy/2019-to-2022/",
        "record": decision_records.get_entry_hash(health),
        "text": "not held",
        "wording": "not stated",
        "basis": "imported",
        "quorum": health.quorum,
        "since": [],
        "notice": [f"This comes from an earlier record: {PAPER}"],
        "source": PAPER,
    }


def test_correction_replaces_decision_and_keeps_both(client, old, send_board):
    told = {"source": PAPER, "date_stated": "June 2024"}
    wrong = historic.record_imported_decision(
        edition=old, body=send_board.body, outcome=Outcome.APPROVED, by=send_board.clerk, **told
    )

    right = historic.correct_imported_decision(
        decision=wrong, title=wrong.title, outcome=Outcome.NOTED, by=send_board.clerk, **told
    )

    assert Decision.records.count() == 2
    note = corrections.format_note(timezone.localdate())
    assert [step.detail for step in route_steps.get_route_steps(old)] == [f"Noted. {note}"]
    assert client.get(f"/decisions/{wrong.pk}/").url == f"/decisions/{right.pk}/"
    assert [each["id"] for each in client.get("/decisions.json").json()["decisions"]] == [right.pk]
    assert error_codes(historic.validate_correct_imported_decision(decision=wrong, by=send_board.clerk)) == [
        "already_corrected"
    ]
    assert historic.validate_correct_imported_decision(decision=right, by=send_board.lead)
    assert integrity.verify().is_whole


def test_withheld_decision_cannot_be_corrected(send_board, monitoring):
    decision = historic.record_imported_decision(
        body=send_board.body, title="A lease", outcome=Outcome.APPROVED, source=PAPER, by=send_board.clerk
    )

    redaction_actions.withhold(subject=decision, ground="personal", by=monitoring)

    assert error_codes(historic.validate_correct_imported_decision(decision=decision, by=send_board.clerk)) == [
        "partly_redacted"
    ]


def test_decision_page_links_to_source(client, send_board):
    decision = historic.record_imported_decision(
        body=send_board.body, title="A lease", outcome=Outcome.APPROVED, source="https://example.org/minutes/7", by=BY
    )

    assert 'href="https://example.org/minutes/7"' in client.get(decision.get_absolute_url()).content.decode()


def test_recorded_at_is_the_import_time(old, send_board):
    decision = historic.record_imported_decision(
        edition=old, body=send_board.body, outcome=Outcome.APPROVED, decided_on=date(2019, 7, 1), source=PAPER, by=BY
    )

    assert timezone.localdate(decision.recorded_at) == timezone.localdate()


@pytest.mark.parametrize(
    ("changed", "code"),
    [
        ({"source": " "}, "source_required"),
        ({"decided_on": date(2999, 1, 1)}, "date_in_future"),
    ],
)
def test_a_decision_is_refused(old, send_board, changed, code):
    usual = {"edition": old, "body": send_board.body, "outcome": Outcome.APPROVED, "source": PAPER, "by": BY}

    with raises_code(ActionError, code):
        historic.record_imported_decision(**usual | changed)

    assert not Decision.records.exists()


def test_edition_in_approval_rejects_imported_decision(submission, edition, send_board):
    with raises_code(ActionError, "edition_in_approval"):
        historic.record_imported_decision(
            edition=edition, body=send_board.body, outcome=Outcome.APPROVED, source=PAPER, by=BY
        )


@pytest.mark.parametrize(
    ("changed", "code"),
    [
        ({"source": ""}, "source_required"),
        ({"slug": "2026"}, "slug_taken"),
        ({"state": EditionState.ADOPTED}, "cannot_import_adopted"),
        ({"state": EditionState.IN_FORCE}, "another_in_force"),
    ],
)
def test_an_edition_is_refused(old, edition, changed, code):
    usual = {
        "document": edition.document,
        "slug": "2016",
        "title": "2016",
        "state": EditionState.SUPERSEDED,
        "source": PAPER,
        "by": BY,
    }

    with raises_code(ActionError, code):
        historic.import_edition(**usual | changed)

    assert historic.import_edition(**usual).state == EditionState.SUPERSEDED
