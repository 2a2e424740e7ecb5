"""Retention rules and the rows due for disposal."""

from datetime import date, timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from governance.audit import integrity
from governance.bodies.actions import memberships, registers
from governance.exceptions import ActionError
from governance.meetings.minutes.actions import minutes as minutes_actions
from governance.meetings.minutes.exports import minutes as printed
from governance.models import AgendaItem, Attendance, Person, RetentionRule, Seat
from governance.privacy import retention
from governance.privacy.actions import dispose
from signpost.dates import format_date
from signpost.errors import error_codes
from signpost.exports.outline import Paragraph
from tests.errors import raises_code
from tests.factories import governance as making
from tests.governance.support import officers

pytestmark = pytest.mark.django_db


def test_default_rules_do_not_overwrite_changes(protection):
    dispose.create_default_rules(by=making.BY)
    assert integrity.verify().is_whole
    rule = RetentionRule.objects.get(record_class="attendance")
    officer = officers.signed_in(protection, role="Data protection officer")
    url = reverse("governance_admin:act", args=["retention-rule", rule.pk, "change"])
    record = reverse("governance_admin:record", args=["retentionrule", rule.pk])
    assert url in officers.text(officer.get(record))

    invalid = officer.post(url, {"months": "84", "authority": "Schedule 7", "reason": " "})
    officer.post(url, {"months": "84", "authority": "Schedule 7", "reason": "Two terms of office."})
    dispose.create_default_rules(by=making.BY)

    assert invalid.status_code == 422
    assert RetentionRule.objects.count() == len(retention.CLASSES)
    assert RetentionRule.objects.get(record_class="attendance").months == 84
    assert "Two terms of office." in officers.text(officer.get(record))
    assert integrity.verify().is_whole


def test_rule_change_is_validated(send_board, protection):
    dispose.create_default_rules(by=making.BY)
    minutes = RetentionRule.objects.get(record_class="minutes")

    assert error_codes(dispose.validate_rule_change(retention_rule=minutes, by=send_board.clerk)) == [
        "not_data_protection_officer"
    ]
    with raises_code(ActionError, "permanent_record"):
        dispose.change_rule(retention_rule=minutes, months=72, authority="Schedule 7", reason="Space", by=protection)
    with raises_code(ActionError, "authority_required"):
        dispose.change_rule(retention_rule=minutes, months=None, authority=" ", reason="Space", by=protection)


def test_seat_and_name_become_due_after_retention_period(send_board):
    dispose.create_default_rules(by=making.BY)
    person = registers.save_record(row=Person(name="Nia Nurse"), by=making.BY)
    seat = memberships.seat_member(
        person=person,
        public_form="seat",
        body=send_board.body,
        seat=Seat.NHS,
        valid_from=making.LONG_AGO,
        valid_to=date(2020, 8, 31),
        by=making.BY,
    )

    before, after = retention.due_for_disposal(date(2026, 8, 30)), retention.due_for_disposal(date(2026, 8, 31))

    assert before == []
    assert {line.row for line in after} == {seat, person}


def test_disposed_attendance_is_not_shown_as_unrecorded(client, send_board, protection, monitoring):
    dispose.create_default_rules(by=making.BY)
    listed = making.item(send_board, days_ago=7 * 365)
    assert "not recorded" in making.read_minutes(listed.meeting)
    member = making.member(send_board.body, Seat.NHS, "Asha Nurse", valid_from=date(2010, 1, 1))
    making.attend(listed, send_board.clerk, member)
    confirmed = making.item(send_board, days_ago=7 * 365 - 30).meeting
    written = minutes_actions.write_minutes(meeting=confirmed, text="Asha Nurse came.", by=send_board.clerk)
    making.attend(AgendaItem.objects.get(meeting=confirmed), send_board.clerk, member)
    minutes_actions.confirm_minutes(minutes=written, at_meeting=making.item(send_board).meeting, by=send_board.clerk)

    requests = dispose.request_disposal(rows=Attendance.objects.all(), reason="Its time is over.", by=protection)
    dispose.dispose(requests=requests, by=monitoring)

    notice = f"{format_date(timezone.localdate())}, at the end of its retention period."
    assert notice in making.read_minutes(listed.meeting)
    assert "not recorded" not in making.read_minutes(listed.meeting)
    assert notice in client.get(f"/meetings/{listed.meeting_id}/").content.decode()
    assert Paragraph("Asha Nurse came.") in printed.minutes(confirmed).parts
    assert integrity.verify().is_whole


def test_permanent_records_are_never_due(send_board):
    dispose.create_default_rules(by=making.BY)
    making.item(send_board)

    assert "minutes" not in {
        line.rule.record_class for line in retention.due_for_disposal(timezone.localdate() + timedelta(days=40_000))
    }
