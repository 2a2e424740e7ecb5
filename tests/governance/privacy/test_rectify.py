"""Rectification notes are public and leave the original record unchanged."""

from datetime import timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from governance.audit import integrity
from governance.core.ledger import chain, visibility
from governance.exceptions import ActionError
from governance.models import Access, Decision
from governance.privacy.actions import rectify
from signpost.dates import format_date
from tests.errors import raises_code
from tests.governance.privacy.support import RECTIFICATION_NOTE
from tests.governance.support import officers


@pytest.fixture(scope="module")
def module_data(confirmed_decision_data):
    return confirmed_decision_data


def add(about, by, **overrides):
    return rectify.add_note(
        **{"about": about, "note": RECTIFICATION_NOTE, "asked_on": timezone.localdate(), "by": by} | overrides
    )


def test_note_is_shown_with_unchanged_decision(client, protection, decision):
    before = Decision.records.filter(pk=decision.pk).values().get()
    add(decision, protection)

    shown = officers.text(client.get(decision.get_absolute_url()))
    assert f"Note added on {format_date(timezone.localdate())}: {RECTIFICATION_NOTE}" in shown
    assert decision.wording in shown
    assert (
        RECTIFICATION_NOTE
        in client.get(reverse("governance:decision-json", args=[decision.pk])).json()["rectifications"][0]
    )
    assert Decision.records.filter(pk=decision.pk).values().get() == before
    assert not integrity.verify().problems


def test_note_is_shown_with_meeting(client, protection, decision):
    add(decision.agenda_item.meeting, protection)

    assert RECTIFICATION_NOTE in officers.text(
        client.get(reverse("governance:meeting", args=[decision.agenda_item.meeting_id]))
    )


@pytest.mark.parametrize(
    ("overrides", "code"),
    [
        ({"note": "  "}, "note_required"),
        ({"asked_on": timezone.localdate() + timedelta(days=2)}, "date_in_future"),
    ],
)
def test_invalid_note_is_rejected(protection, decision, overrides, code):
    with raises_code(ActionError, code):
        add(decision, protection, **overrides)


def test_clerk_cannot_add_note(send_board, decision):
    with raises_code(ActionError, "not_data_protection_officer"):
        add(decision, send_board.clerk)


def test_note_on_private_decision_is_not_exported(send_board, protection, decision):
    note = add(decision, protection)
    item = decision.agenda_item
    item.access = Access.EXEMPT
    with chain.write_transaction():
        chain.save_with_entry(item, action="item.closed", by=send_board.clerk)

    assert visibility.grounds()[f"rectification:{note.pk}"] == "Exempt (Schedule 12A)"
