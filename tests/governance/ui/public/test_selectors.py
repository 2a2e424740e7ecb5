"""Selectors for the public pages and the JSON API."""

from datetime import time, timedelta

import pytest
from django.utils import timezone

from cms.integrations import decision_search
from governance.approvals import public as route_steps
from governance.decisions.actions import confirm
from governance.decisions.public import decision_records
from governance.documents import approval_status
from governance.documents.selectors import get_document_overview
from governance.meetings.actions import agenda, attendance, private_session, schedule, status
from governance.models import Access, Decision, LedgerEntry
from governance.states import Outcome
from governance.ui.public import selectors as public_selectors
from signpost.dates import format_date
from tests.factories import governance as making
from tests.factories.governance import WORDING, adopted, clock, decide, item, record, settle

TODAY = timezone.localdate


@pytest.fixture(scope="module")
def module_data(submitted_edition_data):
    return submitted_edition_data


def states(edition):
    edition.refresh_from_db()
    return [(step.title, step.state) for step in route_steps.get_route_steps(edition)]


def test_route_step_states_follow_decisions(send_board, wellbeing, edition, submission):
    assert states(edition) == [("SEND Board", "here"), ("Health and Wellbeing Board", "ahead"), ("In force", "ahead")]

    decide(send_board, edition)
    assert states(edition) == [("SEND Board", "done"), ("Health and Wellbeing Board", "here"), ("In force", "ahead")]

    decide(wellbeing, edition)
    assert [state for _, state in states(edition)] == ["done", "done", "done"]


def test_route_step_has_date_and_detail(send_board, edition, submission):
    assert route_steps.get_route_steps(edition)[0].detail == "Meeting date to be confirmed"

    listed = item(send_board, submission)
    assert route_steps.get_route_steps(edition)[0].detail == "On the agenda"
    assert route_steps.get_route_steps(edition)[0].date == TODAY()

    decision = record(send_board, listed)
    step = route_steps.get_route_steps(edition)[0]
    assert (step.state, step.detail, step.href) == (
        "here",
        "Approved, not yet confirmed",
        f"/decisions/{decision.pk}/",
    )


def test_route_step_mentions_a_deferral_until_the_next_decision(send_board, edition, submission):
    deferred = f"Deferred on {format_date(decide(send_board, edition, Outcome.DEFERRED).decided_on)}."
    assert route_steps.get_route_steps(edition)[0].detail == f"{deferred} Meeting date to be confirmed"

    listed = item(send_board, submission)
    assert route_steps.get_route_steps(edition)[0].detail == f"{deferred} On the agenda"

    record(send_board, listed)
    assert route_steps.get_route_steps(edition)[0].detail == "Approved, not yet confirmed"


def test_a_route_that_ended_early_says_where_it_stopped(send_board, edition, submission):
    decide(send_board, edition, Outcome.REFERRED_BACK)

    assert [state for _, state in states(edition)] == ["stopped", "stopped", "stopped"]


def test_an_edition_that_was_never_submitted_has_no_route(send_board):
    assert route_steps.get_route_steps(making.draft(send_board, slug="2030")) == ()


@pytest.mark.release
def test_the_edition_in_force_is_the_latest_whose_day_has_come(send_board, wellbeing):
    before = adopted(send_board, wellbeing, slug="2023")
    with clock(timezone.now() + timedelta(days=30)):
        after = adopted(send_board, wellbeing, slug="2030")

        def in_force(days):
            return get_document_overview(before.document, TODAY() + timedelta(days=days)).in_force

        assert [in_force(days) for days in (-31, -30, -1, 0, 1)] == [None, before, before, after, after]


def test_the_edition_in_force_comes_with_its_text(send_board, wellbeing, edition):
    decide(send_board, edition)
    decide(wellbeing, edition)

    in_force = get_document_overview(edition.document, TODAY()).in_force
    assert approval_status.public_pin(in_force, TODAY()) == edition.pins.get()


def test_adopted_edition_is_in_force_on_its_date_before_job_runs(send_board, wellbeing, edition):
    decide(send_board, edition)
    decide(wellbeing, edition, effective_on=TODAY() + timedelta(days=7))

    assert get_document_overview(edition.document, TODAY()).in_force is None
    assert get_document_overview(edition.document, TODAY() + timedelta(days=7)).in_force == edition


def test_a_decision_in_the_register(send_board, edition, submission):
    decision = record(send_board, item(send_board, submission))

    assert decision_records.public_summaries([decision])[0] == {
        "id": decision.pk,
        "title": "The strategy",
        "body": "SEND Board",
        "meeting_date": TODAY().isoformat(),
        "outcome": "approved",
        "adopted": False,
        "page_url": "/strategies/send-strategy/",  # the edition has no public page yet
        "fingerprint": submission.pin.fingerprint,
        "record": LedgerEntry.objects.get(subject=f"decision:{decision.pk}").hash,
        "notice": ["Draft, not yet confirmed."],
    }


def test_record_lists_later_events(send_board, wellbeing, edition, submission):
    first = decide(send_board, edition)
    decide(wellbeing, edition)
    record_now = decision_records.public_record(type(first).objects.get(pk=first.pk))

    assert record_now["adopted"] is True
    assert record_now["wording"] == WORDING
    assert [each.split(" on ")[0].split(",")[0] for each in record_now["since"]] == [
        "The chair confirmed it",
        "Health and Wellbeing Board: approved",
        "It came into force",
    ]
    assert record_now["notice"] == []


def test_record_has_draft_and_late_notices(send_board, edition, submission):
    listed = item(send_board, submission, days_ago=30)

    notices = decision_records.public_record(record(send_board, listed))["notice"]

    assert notices[:2] == ["Draft, not yet confirmed.", "This decision was recorded 30 days after it was taken."]
    assert "after it was decided on" in notices[2]


def test_record_warns_of_snapshot_taken_after_item(send_board, route):
    with clock(timezone.localtime().replace(hour=20, minute=30)):
        listed = item(send_board, making.submit(making.draft(send_board, slug="2030"), route, send_board))
        attendance.record_item_time(agenda_item=listed, taken_at=time(9, 5), by=send_board.clerk)
        notices = decision_records.public_record(record(send_board, listed))["notice"]

    assert any("after it was decided on" in notice for notice in notices)


def test_an_exempt_item_is_in_no_register(send_board):
    listed = item(send_board)
    exempt = schedule.schedule_meeting(body=send_board.body, starts_at=timezone.now(), by=send_board.clerk)
    private = agenda.list_item(meeting=exempt, title="A child", by=send_board.clerk)
    ground = {"access": Access.NOT_FOR_PUBLICATION, "public_title": "A person", "closed_reason": "One child."}
    private_session.make_item_private(agenda_item=private, by=send_board.clerk, **ground)
    status.hold_meeting(meeting=exempt, by=send_board.clerk)
    open_decision, private_decision = record(send_board, listed), record(send_board, private)

    assert list(public_selectors.decisions_register()) == [open_decision]
    assert private_decision.pk


def test_a_text_taken_in_private_is_not_shown(send_board, wellbeing, edition, submission):
    meeting = schedule.schedule_meeting(body=send_board.body, starts_at=timezone.now(), by=send_board.clerk)
    agenda.list_item(meeting=meeting, submission=submission, access=Access.NOT_FOR_PUBLICATION, by=send_board.clerk)

    submission.refresh_from_db()
    assert submission.access == Access.NOT_FOR_PUBLICATION
    assert route_steps.get_route_steps(edition)[0].detail == ""


@pytest.mark.parametrize("hour", [0, 23])
def test_meeting_date_uses_london_time(send_board, edition, submission, hour):
    with clock(timezone.localtime().replace(hour=hour, minute=30)):
        listed = item(send_board, submission)
        decision = record(send_board, listed)
        confirm.confirm_decision(decision=decision, by=send_board.chair)

    assert decision_records.public_summaries([decision])[0]["meeting_date"] == decision.decided_on.isoformat()


def test_decision_without_ledger_entry_is_not_in_register(send_board):
    decision = record(send_board, item(send_board))
    forged = making.save_without_ledger(
        Decision(
            body=send_board.body,
            agenda_item=item(send_board),
            title="Forged",
            outcome=Outcome.APPROVED,
            wording="Forged",
            recorded_at=timezone.now(),
        )
    )

    assert list(public_selectors.decisions_register()) == [decision]
    with pytest.raises(LookupError):
        decision_records.get_entry_hash(forged)


def test_unconfirmed_decision_is_marked_as_draft(client, send_board):
    drafted = record(send_board, item(send_board))

    assert "Draft, not yet confirmed" in client.get(f"/bodies/{send_board.body.slug}/").content.decode()
    assert decision_search.build_document(drafted).card["when"].endswith(", draft, not yet confirmed")
    assert client.get("/decisions.json").json()["decisions"][0]["notice"] == ["Draft, not yet confirmed."]
    assert "Draft, not yet confirmed." in client.get("/decisions.csv").content.decode()

    settle(send_board, drafted)

    assert "Draft, not yet confirmed" not in client.get(f"/bodies/{send_board.body.slug}/").content.decode()
    assert "notice" not in client.get("/decisions.json").json()["decisions"][0]
    assert "Draft, not yet confirmed." not in client.get("/decisions.csv").content.decode()
