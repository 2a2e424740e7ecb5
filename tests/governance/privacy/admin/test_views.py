"""Admin views for redaction, erasure and disposal."""

import re
from datetime import date, timedelta

import pytest
from django.core.management import call_command
from django.urls import reverse
from django.utils import timezone

from governance.bodies.actions import memberships
from governance.core.redaction import actions as redaction_actions
from governance.meetings.minutes.actions import minutes as minutes_actions
from governance.models import Basis, Decision, ErasureRequest, LegalHold, Person, Post, Seat, Withholding
from governance.privacy.actions import dispose, erase
from governance.privacy.admin import views as data_protection
from governance.states import Outcome
from tests import accounts
from tests.factories import governance as making
from tests.factories.governance import BY, LONG_AGO
from tests.governance.privacy.support import list_mention_keys
from tests.governance.support import officers
from tests.localoffer.feedback.support import parse_html
from tests.localoffer.support import editors

pytestmark = pytest.mark.django_db

SECRET = "Sam Jones of Elm Street"
REQUEST_BUTTON = "Request disposal"


def client_for(person):
    return officers.signed_in(person, role="Data protection officer")


def action_url(kind, pk, name):
    return reverse("governance_admin:act", args=[kind, pk, name])


@pytest.fixture(scope="module")
def module_data(module_db):
    """A withheld decision and the two officers who can erase it."""
    send, monitoring = making.board("SEND Board"), making.council_officer(Post.MONITORING_OFFICER)
    protection = making.council_officer(Post.DATA_PROTECTION_OFFICER)
    decision = making.settle(send, making.record(send, making.item(send), wording=f"That {SECRET} be placed."))
    redaction_actions.withhold(subject=decision, ground=Withholding.Ground.PERSONAL, by=monitoring)
    return {"send_board": send, "monitoring": monitoring, "protection": protection, "decision": decision}


def test_an_erasure_is_asked_for_agreed_and_shown_with_its_receipt(protection, monitoring, decision):
    asked = client_for(protection).post(
        action_url("decision", decision.pk, "erase"), {"part": "", "basis": "person", "reason": "The family asked."}
    )
    assert asked.status_code == 302
    request = ErasureRequest.objects.get()
    second = client_for(monitoring)
    assert "The family asked." in officers.text(second.get(reverse("governance_admin:disposal")))

    second.post(action_url("erasure", request.pk, "approve"), {"checked": "on"})

    assert SECRET not in Decision.records.get().wording
    shown = officers.text(second.get(reverse("governance_admin:erasure-receipt", args=[request.pk])))
    assert f"decision:{decision.pk}" in shown
    assert "Request by the data subject (UK GDPR, article 17)" in shown
    register = officers.text(second.get(reverse("erasures_register:index")))
    assert reverse("governance_admin:erasure-receipt", args=[request.pk]) in register
    assert second.get(reverse("governance_admin:record", args=["decision", decision.pk])).status_code == 200
    assert SECRET not in officers.text(second.get(reverse("governance_admin:record", args=["decision", decision.pk])))


def test_the_text_of_an_edition_is_withheld_from_the_page_of_the_edition(send_board, monitoring):
    edition = making.adopted(send_board, text=SECRET)
    withhold = action_url("pin", edition.pins.get().pk, "withhold")

    assert withhold in officers.text(
        client_for(monitoring).get(reverse("governance_admin:edition-more", args=[edition.pk]))
    )
    assert '<option value="html" selected>Text</option>' in officers.text(client_for(monitoring).get(withhold))


def test_approver_is_warned_that_edition_would_lose_title(send_board, protection, monitoring):
    edition = making.draft(send_board)
    decided = making.decide_between_meetings(
        body=send_board.body,
        submission=making.submit(edition, making.route(send_board), send_board),
        basis=Basis.CHAIRS_ACTION,
        decided_by=send_board.chair,
        clause="Constitution, part 3",
        outcome=Outcome.APPROVED,
        wording="Approved.",
        decided_on=timezone.localdate(),
        by=send_board.clerk,
    )
    making.settle(send_board, decided)
    for row in (edition, decided):
        redaction_actions.withhold(subject=row, ground=Withholding.Ground.PERSONAL, by=monitoring)
    request = erase.request_erasure(subject=decided, basis="person", reason="They asked.", by=protection)

    shown = officers.text(client_for(monitoring).get(action_url("erasure", request.pk, "approve")))

    assert (
        f"These drafts or documents are still in use and will permanently lose their title or other text: “{edition.title}”"
        in shown
    )


def test_officer_selects_records_when_name_is_shared(send_board, protection, monitoring):
    gone, chair = making.person("David Smith"), making.person("David Smith")
    means_gone, means_chair = (
        minutes_actions.write_minutes(
            meeting=making.item(send_board).meeting, text="David Smith spoke.", by=send_board.clerk
        )
        for _ in range(2)
    )
    url = action_url("person", gone.pk, "erase")
    boxes = parse_html(client_for(protection).get(url)).select("input[name=mentions]")
    assert {box["value"] for box in boxes} == {
        *list_mention_keys(gone, only_in=means_gone),
        *list_mention_keys(gone, only_in=means_chair),
    }
    assert not any(box.has_attr("checked") for box in boxes)

    data = {"basis": "person", "reason": "They asked.", "mentions": list_mention_keys(gone, only_in=means_gone)}
    assert client_for(protection).post(url, data).context["form"].has_error("others_stay", "mentions_left")
    client_for(protection).post(url, data | {"others_stay": "on"})

    url = action_url("erasure", ErasureRequest.objects.get().pk, "approve")
    approver = client_for(monitoring)
    assert "The first officer did not tick this, so it stays." in officers.text(approver.get(url))
    approver.post(url, editors.form_of(approver, url) | {"checked": "on"})

    for row in (means_gone, means_chair, chair):
        row.refresh_from_db()
    assert (means_gone.text, means_chair.text, chair.name) == ("[erased] spoke.", "David Smith spoke.", "David Smith")


def test_approver_sees_other_affected_records(send_board, protection, monitoring, decision):
    meeting = decision.agenda_item.meeting
    minutes = minutes_actions.write_minutes(meeting=meeting, text=decision.wording, by=send_board.clerk)
    request = erase.request_erasure(
        subject=decision, part="wording", basis="person", reason="They asked.", by=protection
    )

    shown = officers.text(client_for(monitoring).get(action_url("erasure", request.pk, "approve")))

    assert f"The same text will be erased from: {minutes} (minutes:{minutes.pk})" in shown
    assert f'href="{reverse("governance_admin:record", args=["decision", decision.pk])}"' in shown


def test_requester_cannot_approve_erasure(protection, decision):
    request = erase.request_erasure(subject=decision, basis="person", reason="They asked.", by=protection)

    shown = officers.text(client_for(protection).get(action_url("erasure", request.pk, "approve")))

    assert "another officer must approve" in shown


def test_erasure_form_shows_legal_hold(protection, decision):
    dispose.place_hold(subject=decision, reason="An inquiry sits.", by=protection)

    assert "An inquiry sits." in officers.text(client_for(protection).get(action_url("decision", decision.pk, "erase")))


@pytest.fixture
def seat(send_board):
    dispose.create_default_rules(by=BY)
    return memberships.seat_member(
        person=making.person("Nia Nurse"),
        public_form="seat",
        body=send_board.body,
        seat=Seat.NHS,
        valid_from=LONG_AGO,
        valid_to=date(2020, 2, 1),
        by=BY,
    )


def test_disposal_batch_is_requested_and_approved(protection, monitoring, seat):
    first = client_for(protection)
    shown = officers.text(first.get(reverse("governance_admin:disposal")))
    assert "Nia Nurse" in shown
    assert "retained for 72 months" in shown
    assert "type and hash" in shown
    assert REQUEST_BUTTON in shown

    first.post(
        reverse("governance_admin:disposal-request"),
        {"rows": [f"membership:{seat.pk}", f"person:{seat.person_id}"], "reason": "Six years are over."},
    )
    assert Person.objects.get(pk=seat.person_id).name == "Nia Nurse"
    desk = officers.text(client_for(monitoring).get(reverse("wagtailadmin_home")))
    assert "2 past the retention period" in desk
    assert reverse("governance_admin:disposal") in desk
    client_for(monitoring).post(
        reverse("governance_admin:disposal-approve"),
        {"requests": list(ErasureRequest.objects.values_list("pk", flat=True))},
    )

    assert Person.objects.get(pk=seat.person_id).name == "[erased]"
    assert "No records are due for disposal." in officers.text(first.get(reverse("governance_admin:disposal")))


def test_approving_all_disposals_excludes_other_erasures(protection, monitoring, seat, decision):
    other = erase.request_erasure(subject=decision, basis="person", reason="They asked.", by=protection)

    client_for(protection).post(reverse("governance_admin:disposal-request"), {"every": "on", "reason": "It is over."})
    second = client_for(monitoring)
    last = re.search(r'name="every" value="(\d+)"', officers.text(second.get(reverse("governance_admin:disposal"))))
    second.post(reverse("governance_admin:disposal-approve"), {"every": last.group(1)})

    assert Person.objects.get(pk=seat.person_id).name == "[erased]"
    assert ErasureRequest.objects.get(state="asked") == other


def test_disposal_list_is_limited_to_one_batch(protection, seat, monkeypatch):
    monkeypatch.setattr(data_protection, "BATCH_SIZE", 1)

    shown = officers.text(client_for(protection).get(reverse("governance_admin:disposal")))

    assert shown.count('name="rows"') == 1
    assert "1 more is due and will be shown after these." in shown


def test_empty_disposal_selection_preserves_input(protection, seat):
    shown = client_for(protection).post(reverse("governance_admin:disposal-request"), {"reason": "Six years are over."})

    assert shown.status_code == 422
    assert "Six years are over." in officers.text(shown)


def test_legal_hold_is_placed_extended_and_lifted(protection, seat):
    officer_of_data = client_for(protection)
    officer_of_data.post(action_url("membership", seat.pk, "hold"), {"reason": "A claim.", "until": ""})
    assert "A claim." in officers.text(officer_of_data.get(reverse("governance_admin:disposal")))

    day = timezone.localdate() + timedelta(days=9)
    officer_of_data.post(
        action_url("hold", LegalHold.objects.get().pk, "extend"), {"reason": "It goes on.", "until": day}
    )
    assert LegalHold.objects.get().until == day
    officer_of_data.post(action_url("hold", LegalHold.objects.get().pk, "lift"), {"reason": "It is settled."})

    assert LegalHold.objects.get().lifted_at


def test_an_auditor_reads_and_cannot_choose(seat):
    shown = officers.text(accounts.signed_in("Auditor").get(reverse("governance_admin:disposal")))

    assert "Nia Nurse" in shown
    assert REQUEST_BUTTON not in shown


def test_the_command_reports_what_is_due_without_a_name(seat, protection, capsys):
    dispose.place_hold(subject=seat, reason="A claim.", until=timezone.localdate() + timedelta(days=9), by=protection)

    call_command("retention")

    said = capsys.readouterr().out
    assert f"membership:{seat.pk} members since 2026-02-01" in said
    assert said.splitlines()[-1] == "2 due for disposal, 1 to be put forward, 1 held or asked for"
    assert "Nia" not in said
