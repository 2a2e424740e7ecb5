"""A name is erased everywhere, and texts that contained it can still be decided on."""

import re
from datetime import date

import pytest
from django.db import connection
from django.urls import reverse
from django.utils import timezone

from governance.approvals.actions import submit
from governance.audit import integrity
from governance.bodies.actions import memberships, registers
from governance.bodies.admin.forms import AppointmentForm
from governance.core.ledger import chain
from governance.decisions.actions import base as decision_base
from governance.decisions.actions import confirm
from governance.documents.actions import snapshots
from governance.exceptions import ActionError
from governance.meetings.actions import agenda, schedule, status
from governance.meetings.minutes.actions import minutes as minutes_actions
from governance.models import (
    Membership,
    Minutes,
    PendingErasure,
    Person,
    Seat,
)
from governance.models.hiding.reader import as_the_public
from governance.privacy.actions import erase
from governance.privacy.erasure import governed
from governance.states import EditionState
from signpost.database.erasure import ERASED
from tests.errors import raises_code
from tests.factories import governance as making
from tests.factories.governance import BY, LONG_AGO
from tests.governance.privacy.support import ERASURE_DETAILS, erase_row, list_mention_keys, withhold
from tests.governance.support import approval_rounds
from tests.governance.support.database_dump import rows_containing

pytestmark = pytest.mark.django_db


def test_a_name_is_erased_from_people_history_and_texts(monitoring, protection, send_board, item):
    person = registers.save_record(row=Person(name="Nia Nurse", organisation="Nia Nurse Ltd"), by=BY)
    seat = memberships.seat_member(
        person=person,
        public_form="seat",
        body=send_board.body,
        seat=Seat.NHS,
        valid_from=LONG_AGO,
        valid_to=date(2021, 1, 1),
        by=BY,
    )
    chain.save_with_entry(
        Minutes(meeting=item.meeting, text="Nia Nurse spoke.", written_at=timezone.now()),
        action="minutes.written",
        by=BY,
    )

    erase_row(person, monitoring, protection)

    assert rows_containing("Nia Nurse") == []
    assert rows_containing(person.salt) == []
    assert person not in AppointmentForm().fields["person"].queryset
    assert Minutes.objects.get().text == f"{ERASED} spoke."
    with as_the_public():
        assert re.fullmatch(r"\(name erased on \d+ \w+ \d{4}\) spoke\.", Minutes.objects.get().text)
    assert Membership.objects.get(pk=seat.pk).person_id == person.pk
    assert integrity.verify().problems == ()


def test_namesake_keeps_their_name_and_mentions(monitoring, protection, send_board):
    gone, chair = (registers.save_record(row=Person(name="David Smith"), by=BY) for _ in range(2))
    mentions_gone, mentions_chair = (
        minutes_actions.write_minutes(
            meeting=making.item(send_board).meeting, text="David Smith spoke.", by=send_board.clerk
        )
        for _ in range(2)
    )

    erase_row(gone, monitoring, protection, mentions=list_mention_keys(gone, only_in=mentions_gone))

    for row in (gone, chair, mentions_gone, mentions_chair):
        row.refresh_from_db()
    assert (gone.name, mentions_gone.text) == (ERASED, f"{ERASED} spoke.")
    assert (chair.name, mentions_chair.text) == ("David Smith", "David Smith spoke.")
    assert integrity.verify().problems == ()


def test_a_mention_written_after_the_request_is_not_erased_unseen(monitoring, protection, send_board):
    gone = registers.save_record(row=Person(name="David Smith"), by=BY)

    def write(text):
        minutes_actions.write_minutes(meeting=making.item(send_board).meeting, text=text, by=send_board.clerk)

    write("David Smith spoke.")
    request = erase.request_erasure(subject=gone, mentions=list_mention_keys(gone), by=protection, **ERASURE_DETAILS)
    write("David Smith left.")

    erase.approve_erasure(request=request, by=monitoring)

    assert {minutes.text for minutes in Minutes.objects.all()} == {f"{ERASED} spoke.", "David Smith left."}


def test_a_refused_request_does_not_keep_the_name(monitoring, protection, send_board):
    minutes_actions.write_minutes(meeting=making.item(send_board).meeting, text="Li spoke.", by=send_board.clerk)
    keys = [mention.key for mention in governed.find_mentions(["Li"])]
    request = erase.request_name_erasure(names=["Li"], mentions=keys, by=protection, **ERASURE_DETAILS)
    assert PendingErasure.objects.get().names == ["Li"]

    erase.refuse_erasure(request=request, reason="The law keeps it.", by=monitoring)

    assert not PendingErasure.objects.exists()
    assert Minutes.objects.get().text == "Li spoke."


def test_a_redacted_record_is_erased_with_its_copies_and_not_by_its_mentions(monitoring, protection, send_board):
    decision = making.settle(
        send_board, making.record(send_board, making.item(send_board), wording="That Li Wei move.")
    )
    withhold(decision, monitoring)
    keys = [mention.key for mention in governed.find_mentions(["Li Wei"])]

    with raises_code(ActionError, "related_record_needed"):
        erase.request_name_erasure(names=["Li Wei"], mentions=keys, by=protection, **ERASURE_DETAILS)


def test_a_name_is_erased_before_a_footnote_number(monitoring, protection, cast):
    person = registers.save_record(row=Person(name="Nia Nurse"), by=BY)
    approval_rounds.submit(cast, approval_rounds.draft(cast, "We thank Nia Nurse<sup>1</sup> for her help."))
    assert any(row.startswith("governance_pin") for row in rows_containing("Nia Nurse"))

    erase_row(person, monitoring, protection)

    assert rows_containing("Nia Nurse") == []


@pytest.mark.parametrize("name", ["Zoé Nurse", "Nia O’Quill"])
def test_name_is_erased_from_page_which_can_be_resubmitted(monitoring, protection, cast, lead, name):
    person = registers.save_record(row=Person(name=name), by=BY)
    edition = approval_rounds.draft(cast, f"“{name} helped us.” Every child is heard.")
    submission = approval_rounds.submit(cast, edition)
    assert any(row.startswith("wagtailcore_revision") for row in rows_containing(name))

    erase_row(person, monitoring, protection)

    assert rows_containing(name) == []
    submission.refresh_from_db()
    assert decision_base.validate_submitted_text(submission) == []
    submit.return_to_draft(edition=edition, reason="A name was erased.", by=cast.lead)
    assert lead.get(reverse("wagtailadmin_pages:edit", args=[edition.page_id])).status_code == 200
    with raises_code(ActionError, "contains_erased_text"):
        approval_rounds.submit(cast, edition)
    page = approval_rounds.page_of(edition)
    page.body = approval_rounds.body_of("A nurse leads. Every child is heard.")
    page.save_revision(user=cast.lead.user)
    approval_rounds.adopt(cast, edition)
    assert edition.state == EditionState.IN_FORCE
    assert "A nurse leads. Every child is heard." in approval_rounds.page_of(edition).readable_html()
    assert integrity.verify().problems == ()


def test_decision_can_be_confirmed_and_corrected_after_name_is_erased(monitoring, protection, cast):
    person = registers.save_record(row=Person(name="Nia Nurse"), by=BY)
    edition = approval_rounds.draft(cast, "Nia Nurse leads. Every child is heard.")
    approval_rounds.submit(cast, edition)
    draft = approval_rounds.decide(cast, edition, confirmed=False)

    erase_row(person, monitoring, protection)

    again = {"agenda_item": draft.agenda_item, "submission": draft.submission, "replaces": draft}
    resolution = {"outcome": draft.outcome, "decided_on": draft.decided_on, "wording": "That it be approved."}
    decision = making.record_decision(**again, **resolution, by=cast.clerk)
    confirm.confirm_decision(decision=decision, by=cast.chair)
    meeting = schedule.schedule_meeting(
        body=cast.board, starts_at=making.recent_start_time(), in_the_past=True, by=cast.clerk
    )
    item = agenda.list_item(meeting=meeting, title="Minutes", by=cast.clerk)
    status.hold_meeting(meeting=meeting, by=cast.clerk)
    corrected = making.record_decision(
        agenda_item=item, **resolution, kind="correction", concerns=decision, reasons="A slip.", by=cast.clerk
    )
    assert confirm.confirm_decision(decision=corrected, by=cast.chair)
    assert integrity.verify().problems == ()


def test_tampering_after_erasure_is_detected(monitoring, protection, cast):
    person = registers.save_record(row=Person(name="Nia Nurse"), by=BY)
    edition = approval_rounds.draft(cast, "Nia Nurse leads. Every child is heard.")
    pin = approval_rounds.submit(cast, edition).pin
    erase_row(person, monitoring, protection)
    pin.refresh_from_db()
    assert snapshots.validate_integrity(pin) == []

    making.drop_triggers("governance_pin")
    with connection.cursor() as cursor:
        cursor.execute("UPDATE governance_pin SET html = replace(html, 'Every', 'No')")
    pin.refresh_from_db()

    assert snapshots.validate_integrity(pin) == [f"The submitted version of {pin.title} no longer matches its hash."]


def test_error_lists_seats_where_name_is_public(protection, send_board):
    person = registers.save_record(row=Person(name="Nia Nurse"), by=BY)
    over = {"valid_from": LONG_AGO, "valid_to": date(2021, 1, 1), "public_form": Membership.PublicForm.NAME}
    seat = memberships.seat_member(person=person, body=send_board.body, seat=Seat.NHS, by=BY, **over)

    with raises_code(ActionError, "still_public") as raised:
        erase.request_erasure(subject=person, basis="person", reason="They asked.", by=protection)
    assert f"{send_board.body} (membership:{seat.pk})" in str(raised.value)
