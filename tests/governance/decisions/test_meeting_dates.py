"""Correcting a meeting after its decisions were recorded."""

from datetime import timedelta

import pytest
from django.db import connection
from django.urls import reverse
from django.utils import timezone

from governance import verify
from governance.audit import integrity
from governance.core.ledger import chain, checkpoints
from governance.decisions.actions import meeting_dates, publish
from governance.decisions.actions.correct import correct_decision
from governance.decisions.actions.external import record_external_decision
from governance.decisions.actions.meeting_dates import correct_meeting
from governance.exceptions import ActionError
from governance.meetings.actions import papers, status
from governance.meetings.actions.external import send_to_board
from governance.meetings.minutes.actions import minutes
from governance.meetings.minutes.exports import minutes as minutes_export
from governance.models import Body, DateCorrection, Decision, LegalKind, Meeting, Seat, Submission
from governance.rules import effective_dates
from governance.rules.notice_periods import call_in_window
from governance.rules.types import Resolution
from governance.states import EditionState, Outcome
from signpost.dates import format_date
from signpost.exports.outline import as_text
from tests.errors import raises_code
from tests.factories import governance as making
from tests.governance.support import officers

pytestmark = pytest.mark.django_db


@pytest.fixture(scope="module")
def module_data(one_board):
    edition = making.adopted(one_board["send_board"])
    return one_board | {"edition": edition, "decision": Decision.records.get()}


def move(decision, by, *, days, reason="Wrong day."):
    meeting = Meeting.objects.get(items__decisions=decision)
    starts_at = timezone.localtime(meeting.starts_at) + timedelta(days=days)
    return correct_meeting(meeting=meeting, starts_at=starts_at, place=meeting.place, reason=reason, by=by)


def test_every_reader_gets_the_latest_date(client, send_board, edition, decision):
    other = making.record(send_board, making.item(send_board, days_ago=5))
    day = decision.decided_on - timedelta(days=400)

    move(decision, send_board.clerk, days=-1)
    meeting = move(decision, send_board.clerk, days=-399)

    edition.refresh_from_db()
    assert (edition.state, edition.effective_on) == (EditionState.IN_FORCE, day)
    assert list(Decision.records.all()) == [other, decision]
    assert Meeting.objects.get(items__decisions__current__decided_on=day) == meeting
    (listed,) = client.get("/decisions.json", {"year": day.year}).json()["decisions"]
    assert listed["meeting_date"] == day.isoformat()
    assert day.isoformat() in client.get("/decisions.csv").text
    for url in (decision.get_absolute_url(), f"/meetings/{meeting.pk}/"):
        page = client.get(url).text
        assert format_date(day) in page
        assert f"Corrected on {format_date(timezone.localdate())}" in page


def test_old_and_new_downloads_verify_and_the_row_is_untouched(client, send_board, decision):
    def download():
        checkpoints.issue()
        return client.get(f"/decisions/{decision.pk}.json").content

    old = download()
    move(decision, send_board.clerk, days=-3)

    for record in (old, download()):
        assert verify.check_record(record, None, [])[0] == []
    assert integrity.verify().problems == ()
    with connection.cursor() as cursor:
        cursor.execute("SELECT decided_on FROM governance_decision")
        assert cursor.fetchone() == (decision.decided_on,)


def test_date_changed_outside_the_ledger_is_found_and_not_vouched_for(send_board, decision):
    making.save_without_ledger(
        DateCorrection(decision=decision, decided_on=decision.decided_on, shortfalls=["x"], corrected_at=timezone.now())
    )

    assert not integrity.verify().is_whole
    with raises_code(ActionError, "decision_not_in_ledger"):
        move(decision, send_board.clerk, days=-1)


@pytest.mark.parametrize(("write", "goes_stale"), [(making.draft_minutes, False), (making.plain_draft_minutes, True)])
def test_shortfall_follows_the_date_into_written_minutes(send_board, write, goes_stale):
    item = making.item(send_board, held=False, days_ago=1)
    with making.clock(timezone.now() - timedelta(days=30)):
        papers.publish_papers(meeting=item.meeting, by=send_board.clerk)
    item.meeting = status.hold_meeting(meeting=item.meeting, by=send_board.clerk)
    decision = making.record(send_board, item)
    written = minutes.publish_minutes(minutes=write(send_board, item.meeting), by=send_board.clerk)

    meeting = move(decision, send_board.clerk, days=-28)

    late = Decision.records.get(pk=decision.pk).shortfalls[0]
    assert "0 clear days" in late
    assert late in as_text(minutes_export.minutes(meeting))
    assert bool(minutes.describe_stale_draft(written)) == goes_stale
    move(decision, send_board.clerk, days=28)
    assert Decision.records.get(pk=decision.pk).shortfalls == decision.shortfalls


def test_later_date_takes_an_edition_out_of_force_until_it_is_due(send_board, edition, decision):
    move(decision, send_board.clerk, days=-60)
    newer = making.draft(send_board, slug="2027")
    submission = making.submit(newer, making.route(send_board, effective_after_days=10, named="Slow"), send_board)
    approval = making.settle(send_board, making.record(send_board, making.item(send_board, submission, days_ago=20)))
    with raises_code(ActionError, "editions_out_of_order"):
        move(approval, send_board.clerk, days=-100)

    move(approval, send_board.clerk, days=15)

    edition.refresh_from_db()
    newer.refresh_from_db()
    assert (edition.state, newer.state) == (EditionState.IN_FORCE, EditionState.ADOPTED)
    assert newer.effective_on == timezone.localdate() + timedelta(days=5)


def test_earlier_date_does_not_shorten_or_escape_call_in():
    cabinet = making.cabinet()
    decision = making.record(cabinet, making.item(cabinet), reasons="Need.", alternatives="None.")
    publish.publish_notice(decision=making.settle(cabinet, decision), by=cabinet.clerk)
    start = effective_dates.starts_on(decision)

    move(decision, cabinet.clerk, days=-30)

    assert effective_dates.starts_on(Decision.records.get(pk=decision.pk)) == start
    with raises_code(ActionError, "no_call_in_on_date"):
        move(decision, cabinet.clerk, days=(making.LONG_AGO - decision.decided_on).days)


def test_meeting_recorded_elsewhere_is_corrected_by_those_who_entered_it(send_board):
    cabinet = making.board(
        "Cabinet", kind=LegalKind.EXECUTIVE, official_record=Body.OfficialRecord.EXTERNAL, call_in_days=5
    )
    draft = making.draft(send_board, slug="2027")
    submission = making.submit(draft, making.route(cabinet), send_board)
    day = timezone.localdate() - timedelta(days=1)
    meeting = send_to_board(edition=draft, meeting_on=day, by=send_board.lead).meeting
    correct_meeting(meeting=meeting, starts_at=meeting.starts_at, place="Hall", reason="Told.", by=send_board.lead)
    resolution = Resolution(outcome=Outcome.APPROVED, wording="Agreed.", decided_on=day)
    decision = record_external_decision(
        body=cabinet.body, submission=submission, resolution=resolution, published_on=day, by=cabinet.clerk
    )
    with raises_code(ActionError, "not_clerk"):
        move(decision, send_board.lead, days=1)

    client = officers.signed_in(cabinet.clerk, role="Governance officer")
    url = reverse("governance_admin:act", args=["meeting", meeting.pk, "edit"])
    assert url in client.get(reverse("governance_admin:meeting", args=[meeting.pk])).text
    data = {"day": timezone.localdate(), "reason": "Wrong day."}
    form = client.post(url, data).context["form"]
    client.post(url, data | {"reviewed": form.cleaned_data["starts_at"].isoformat()})

    meeting.refresh_from_db()
    decision.refresh_from_db()
    assert (decision.decided_on, decision.shortfalls) == (timezone.localdate(), [])
    assert effective_dates.window(decision) == call_in_window(meeting.starts_at, days=5, cut_off=None)


def test_decisions_on_a_draft_keep_their_order_and_both_dates_can_be_corrected(send_board):
    other = making.board("Partnership", official_record=Body.OfficialRecord.EXTERNAL)
    draft = making.draft(send_board, slug="2027")
    submission = making.submit(draft, making.route(send_board, other, named="Two stages"), send_board)
    first = making.settle(send_board, making.record(send_board, making.item(send_board, submission, days_ago=20)))
    resolution = Resolution(
        outcome=Outcome.DEFERRED, wording="Deferred.", reasons="Costs.", decided_on=first.decided_on + timedelta(days=5)
    )
    second = record_external_decision(
        body=other.body, submission=Submission.objects.get(body=other.body), resolution=resolution, by=other.clerk
    )

    with raises_code(ActionError, "before_earlier_decision"):
        move(second, other.clerk, days=-6)
    with raises_code(ActionError, "after_later_decision"):
        move(first, send_board.clerk, days=6)

    move(second, other.clerk, days=1)
    move(first, send_board.clerk, days=6)
    assert Decision.records.filter(current__decided_on=first.decided_on + timedelta(days=6)).count() == 2


def test_rescission_stays_after_its_decision_unless_already_out_of_order(send_board, monkeypatch):
    first = making.settle(send_board, making.record(send_board, making.item(send_board, days_ago=20)))
    item = making.item(send_board, days_ago=10)
    rescission = making.record(send_board, item, kind=Decision.Kind.RESCISSION, concerns=first, reasons="Not wanted.")
    making.settle(send_board, rescission)
    with raises_code(ActionError, "before_earlier_decision"):
        move(rescission, send_board.clerk, days=-15)
    with raises_code(ActionError, "after_later_decision"):
        move(first, send_board.clerk, days=15)
    with monkeypatch.context() as unchecked:
        unchecked.setattr(meeting_dates, "_validate_order", lambda *args: [])
        move(rescission, send_board.clerk, days=-15)

    move(rescission, send_board.clerk, days=1)
    move(first, send_board.clerk, days=-1)


def test_corrected_decision_follows_its_meeting(send_board, edition, decision):
    move(decision, send_board.clerk, days=-1)
    correction = correct_decision(decision=decision, wording="Agreed in full.", reason="Misheard.", by=send_board.clerk)
    making.settle(send_board, correction)

    move(decision, send_board.clerk, days=-1)

    edition.refresh_from_db()
    days = {edition.effective_on, *Decision.records.values_list("current__decided_on", flat=True)}
    assert days == {decision.decided_on - timedelta(days=2)}


def test_refusals(send_board, decision):
    with pytest.raises(ActionError):
        move(decision, send_board.lead, days=-1)
    with raises_code(ActionError, "nothing_changed"):
        move(decision, send_board.clerk, days=0)
    with raises_code(ActionError, "reason_required"):
        move(decision, send_board.clerk, days=-1, reason=" ")
    with raises_code(ActionError, "held_date_in_future"):
        move(decision, send_board.clerk, days=2)
    with making.clock(timezone.now() + timedelta(days=5)), raises_code(ActionError, "meeting_after_recording"):
        move(decision, send_board.clerk, days=2)


def test_form_shows_the_effect_before_saving(send_board, edition, decision):
    client = officers.signed_in(send_board.clerk, role="Governance officer")
    url = reverse("governance_admin:act", args=["meeting", decision.agenda_item.meeting_id, "edit"])
    day = decision.decided_on - timedelta(days=3)
    data = {"day": day, "begins": "10:00", "reason": "Wrong day."}
    head = chain.head()

    form = client.post(url, data).context["form"]

    assert (f"{edition}: in force from", format_date(edition.effective_on), format_date(day)) in form.effects.rows
    assert chain.head() == head
    client.post(url, data | {"reviewed": form.cleaned_data["starts_at"].isoformat()})
    assert Decision.records.get().decided_on == day


def test_form_warns_if_other_terms_or_members_applied_on_the_new_date(send_board):
    item = making.item(send_board, days_ago=5)
    making.attend(item, send_board.clerk, making.member(send_board.body, Seat.COUNCILLOR, "Ada Moss"))
    client = officers.signed_in(send_board.clerk, role="Governance officer")
    url = reverse("governance_admin:act", args=["meeting", item.meeting_id, "edit"])
    before_the_board = making.LONG_AGO - timedelta(days=1)

    page = client.post(url, {"day": before_the_board, "begins": "10:00", "reason": "Wrong year."}).text

    assert "Decisions keep the quorum that was recorded." in page
    assert "was not a member on that date." in page
