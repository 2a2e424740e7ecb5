"""Confirming a decision: signed in, by one-time link or against the signed sheet."""

import re
from datetime import timedelta

import pytest
from django.core import mail
from django.test import Client
from django.urls import reverse
from django.utils import timezone

from governance.bodies.actions import appointments, registers
from governance.core.files import actions as file_actions
from governance.decisions import selectors as decision_selectors
from governance.decisions.actions import confirm
from governance.decisions.public import confirmations, decision_records
from governance.meetings.actions import attendance, papers
from governance.models import (
    Attendance,
    Basis,
    Body,
    Confirmation,
    ConfirmationLink,
    Decision,
    LedgerEntry,
    LedgerPayload,
    Post,
    Seat,
    Terms,
)
from governance.rules.types import Votes
from governance.states import Outcome
from signpost.dates import format_date, format_time
from tests.background import run_tasks
from tests.factories.files import pdf
from tests.factories.governance import (
    BY,
    LONG_AGO,
    Board,
    attend,
    board,
    clock,
    condition,
    draft,
    item,
    member,
    person,
    record,
    route,
    settle,
    submit,
)
from tests.governance.support import officers
from tests.governance.support.rejections import assert_rejected


@pytest.fixture(scope="module")
def module_data(one_board):
    return one_board | {
        "by_link": board("Link Board", confirming=Terms.Confirming.LINK),
        "by_sheet": board("Sheet Board", confirming=Terms.Confirming.SHEET),
    }


@pytest.fixture
def by_link(initial_data):
    return initial_data["by_link"]


@pytest.fixture
def by_sheet(initial_data):
    return initial_data["by_sheet"]


def test_chair_signs_in_when_body_has_no_terms(db):
    """Otherwise a new board's decisions could never be confirmed."""
    body = registers.save_record(row=Body(name="New Board", slug="new-board"), by=BY)
    clerk, chair = person("The clerk"), person("The chair")
    for holder, post in ((clerk, Post.CLERK), (chair, Post.CHAIR)):
        appointments.appoint(person=holder, body=body, post=post, valid_from=LONG_AGO, by=BY)
    new = Board(body, lead=clerk, clerk=clerk, chair=chair)

    assert settle(new, record(new, item(new))).is_settled


@pytest.fixture
def sent(by_link, django_capture_on_commit_callbacks):
    """A decision whose chair was sent a link, with the link's URL and the form data."""
    decision = record(by_link, item(by_link))
    with django_capture_on_commit_callbacks(execute=True):
        confirm.send_link(decision=decision, person=by_link.chair, by=by_link.clerk)
    return decision, *last_mail()


def test_link_that_the_mail_server_refuses_is_ended(by_link, settings, queued):
    settings.EMAIL_DELIVERY_BACKEND = "tests.background.RejectingMailServer"
    decision = record(by_link, item(by_link))
    link = confirm.send_link(decision=decision, person=by_link.chair, by=by_link.clerk)

    run_tasks()

    assert ConfirmationLink.objects.get(pk=link.pk).expires_at <= timezone.now()


def last_mail():
    """Return the confirmation URL and form data from the last email."""
    text = mail.outbox[-1].body
    url = re.search(r"/decisions/confirm/\d+/", text).group()
    code = re.search(r"^[0-9A-Z]{4}(-[0-9A-Z]{4}){3}$", text, re.MULTILINE).group()
    return url, {"code": code}


def press_confirm(decision):
    return {"confirm": decision.pk}


class TestByLink:
    def test_email_goes_to_chair_and_names_the_decision(self, by_link, sent):
        (message,) = mail.outbox

        assert message.to == [by_link.chair.user.email]
        assert "The strategy: approved" in message.body

    def test_code_is_only_in_the_email(self, sent):
        _, url, data = sent
        code = data["code"].replace("-", "")

        assert code not in url
        assert code not in str(list(ConfirmationLink.objects.values()))
        assert not LedgerPayload.objects.filter(canonical__contains=code).exists()

    def test_get_changes_and_reveals_nothing(self, client, sent):
        decision, url, _ = sent
        entries = LedgerEntry.objects.count()

        page = client.get(url)

        assert page.status_code == 200
        assert "Code from your email" in page.content.decode()
        assert decision.title not in page.content.decode()
        assert not Confirmation.objects.filter(decision=decision).exists()
        assert LedgerEntry.objects.count() == entries

    def test_code_shows_decision_without_confirming(self, client, sent):
        decision, url, data = sent

        page = client.post(url, {"code": data["code"].lower().replace("-", " ")})

        assert "Confirm decision" in page.content.decode()
        assert not Confirmation.objects.filter(decision=decision).exists()

    def test_correction_is_labelled_as_a_correction(self, client, by_link, sent, django_capture_on_commit_callbacks):
        first, url, data = sent
        client.post(url, data | press_confirm(first))
        corrected = record(
            by_link, item(by_link), kind=Decision.Kind.CORRECTION, concerns=first, reasons="One was counted twice."
        )
        with django_capture_on_commit_callbacks(execute=True):
            confirm.send_link(decision=corrected, person=by_link.chair, by=by_link.clerk)

        shown = officers.text(client.post(*last_mail()))

        assert "Correction of the minutes." in shown
        assert (
            f"This relates to the decision taken on {format_date(first.decided_on)}: {first.title}, approved." in shown
        )

    @pytest.mark.parametrize("code", ["", "ABCD-EFGH-JKLM-NPQR", "\x00"])
    def test_wrong_code_shows_and_confirms_nothing(self, client, sent, code):
        decision, url, _ = sent

        page = client.post(url, {"code": code} | press_confirm(decision))

        assert page.status_code == 403
        assert decision.title not in page.content.decode()
        assert not Confirmation.objects.filter(decision=decision).exists()

    def test_code_only_works_for_its_own_link(self, client, by_link, sent):
        _, _, data = sent
        other = confirm.send_link(decision=record(by_link, item(by_link)), person=by_link.chair, by=by_link.clerk)

        assert client.post(reverse("governance:decision-confirm", args=[other.pk]), data).status_code == 403

    def test_wrong_codes_lock_out_ip_address(self, client, sent):
        decision, url, data = sent
        now = timezone.now()
        with clock(now):
            for _ in range(confirmations.MAX_ATTEMPTS):
                assert client.post(url, {"code": "wrong"}).status_code == 403

            locked_out = client.post(url, data | press_confirm(decision))
            elsewhere = Client(REMOTE_ADDR="198.51.100.7").post(url, data)

        assert locked_out.status_code == 429
        until = timezone.localtime(now + confirmations.LOCKOUT_DURATION)
        assert f"Wait until {format_time(until)}, then copy and paste the code" in officers.text(locked_out)
        assert not Confirmation.objects.filter(decision=decision).exists()
        assert elsewhere.status_code == 200
        with clock(now + confirmations.LOCKOUT_DURATION):
            assert client.post(url, data | press_confirm(decision)).status_code == 200

    def test_failures_are_counted_across_links_and_reset_on_success(self, client, sent):
        _, url, data = sent
        others = [reverse("governance:decision-confirm", args=[number]) for number in range(10**6, 10**6 + 4)]
        for other_url in others:
            client.post(other_url, {"code": "wrong"})
        assert client.post(url, data).status_code == 200

        client.post(others[0], {"code": "wrong"})
        assert client.post(url, data).status_code == 200

    def test_page_shows_the_vote(self, client, by_link, django_capture_on_commit_callbacks):
        mover = member(by_link.body, Seat.COUNCILLOR, "Moira Mover")
        agenda_item = item(by_link)
        attend(agenda_item, by_link.clerk, mover)
        decision = record(by_link, agenda_item, votes=Votes(votes_for=1, votes_against=0, mover=mover))
        with django_capture_on_commit_callbacks(execute=True):
            confirm.send_link(decision=decision, person=by_link.chair, by=by_link.clerk)

        shown = officers.text(client.post(*last_mail()))

        assert f"Moved by {mover.public_name}. 1 for, 0 against, 0 abstained." in shown
        assert "an accurate record of the decision, its conditions, the attendance" in shown

    def test_link_works_once(self, client, by_link, sent):
        decision, url, data = sent

        page = client.post(url, data | press_confirm(decision))
        again = client.post(url, data | press_confirm(decision))

        confirmation = Confirmation.objects.get(decision=decision)
        assert (confirmation.confirmed_by, confirmation.manner) == (by_link.chair, Terms.Confirming.LINK)
        assert page.status_code == 200
        assert again.status_code == 409
        assert "This link was used" in again.content.decode()

    def test_csrf_token_is_required(self, sent):
        decision, url, data = sent

        assert Client(enforce_csrf_checks=True).post(url, data | press_confirm(decision)).status_code == 403
        assert not Confirmation.objects.filter(decision=decision).exists()

    def test_link_expires(self, client, sent):
        decision, url, data = sent

        with clock(timezone.now() + timedelta(days=7, minutes=1)):
            assert client.post(url, data | press_confirm(decision)).status_code == 403

    def test_new_link_expires_previous_one(self, client, by_link, sent):
        decision, url, data = sent

        confirm.send_link(decision=decision, person=by_link.chair, by=by_link.clerk)

        assert client.post(url, data | press_confirm(decision)).status_code == 403

    def test_unknown_link_looks_like_a_real_one(self, client, db):
        url = reverse("governance:decision-confirm", args=[10**6])

        assert client.get(url).status_code == 200
        assert client.post(url, {"code": "guessed"}).status_code == 403

    def test_the_chair_does_not_sign_in_instead(self, by_link):
        assert_rejected(
            "wrong_confirmation_method",
            confirm.confirm_decision,
            decision=record(by_link, item(by_link)),
            by=by_link.chair,
        )

    def test_former_chair_cannot_use_link(self, client, by_link, sent):
        decision, url, data = sent
        yesterday = timezone.localdate() - timedelta(days=1)
        appointments.end(dated=by_link.chair.appointments.get(), on=yesterday, by=BY)

        assert client.post(url, data | press_confirm(decision)).status_code == 409
        assert not Confirmation.objects.filter(decision=decision).exists()

    def test_only_the_clerk_sends_it_and_only_to_a_chair_with_an_account(self, by_link, send_board):
        decision = record(by_link, item(by_link))
        sending = {"decision": decision, "by": by_link.clerk}

        assert_rejected("not_clerk", confirm.send_link, **sending | {"by": send_board.clerk, "person": by_link.chair})
        assert_rejected("not_chair", confirm.send_link, person=send_board.chair, **sending)
        assert_rejected("no_email_address", confirm.send_link, person=person("A guest"), **sending)

    def test_link_is_not_sent_without_a_mail_server(self, by_link, settings):
        decision = record(by_link, item(by_link))
        settings.CAN_SEND_EMAIL = False

        assert_rejected(
            "email_not_set_up", confirm.send_link, decision=decision, by=by_link.clerk, person=by_link.chair
        )

    def test_link_requires_link_method(self, send_board):
        decision = record(send_board, item(send_board))

        assert_rejected(
            "wrong_confirmation_method",
            confirm.send_link,
            decision=decision,
            person=send_board.chair,
            by=send_board.clerk,
        )


class TestBySheet:
    @pytest.fixture
    def decision(self, by_sheet):
        return record(by_sheet, item(by_sheet))

    @pytest.fixture
    def sheet(self, by_sheet, decision):
        return file_actions.store_file(name="signed.pdf", data=pdf("signed"), by=by_sheet.lead)

    def test_a_second_officer_confirms_and_the_sheet_is_kept(self, by_sheet, decision, sheet):
        confirmation = confirm.confirm_against_sheet(decision=decision, sheet=sheet, by=by_sheet.lead)

        assert (confirmation.manner, confirmation.sheet) == (Terms.Confirming.SHEET, sheet)
        assert Decision.records.get(pk=decision.pk).is_settled

    def test_recorder_cannot_confirm(self, by_sheet, decision, sheet):
        assert_rejected(
            "confirmer_is_recorder",
            confirm.confirm_against_sheet,
            decision=decision,
            sheet=sheet,
            by=by_sheet.clerk,
        )

    def test_author_cannot_confirm(self, by_sheet):
        decision = record(by_sheet, item(by_sheet, submit(draft(by_sheet), route(by_sheet), by_sheet)))
        sheet = file_actions.store_file(name="other.pdf", data=pdf("other"), by=by_sheet.lead)

        assert_rejected(
            "author_conflict",
            confirm.confirm_against_sheet,
            decision=decision,
            sheet=sheet,
            by=by_sheet.lead,
        )

    def test_other_bodys_officer_cannot_confirm(self, send_board, decision, sheet):
        assert_rejected(
            "not_an_officer",
            confirm.confirm_against_sheet,
            decision=decision,
            sheet=sheet,
            by=send_board.clerk,
        )

    def test_sheet_requires_sheet_method(self, send_board, sheet):
        assert_rejected(
            "wrong_confirmation_method",
            confirm.confirm_against_sheet,
            decision=record(send_board, item(send_board)),
            sheet=sheet,
            by=send_board.lead,
        )

    def test_the_chair_does_not_sign_in_instead(self, by_sheet, decision):
        assert_rejected(
            "wrong_confirmation_method",
            confirm.confirm_decision,
            decision=decision,
            by=by_sheet.chair,
        )

    def test_sheet_hash_is_written_to_ledger(self, by_sheet, decision, sheet):
        confirmation = confirm.confirm_against_sheet(decision=decision, sheet=sheet, by=by_sheet.lead)

        entered = LedgerEntry.objects.get(subject=f"confirmation:{confirmation.pk}")
        assert confirmation.sheet_sha256 == sheet.sha256
        assert sheet.sha256 in entered.payload.canonical

    def test_text_file_is_rejected(self, by_sheet, decision):
        text = file_actions.store_file(name="signed.txt", data=b"I sign.", by=by_sheet.lead)

        assert_rejected(
            "sheet_not_scan", confirm.confirm_against_sheet, decision=decision, sheet=text, by=by_sheet.lead
        )

    def test_sheet_older_than_decision_is_rejected(self, by_sheet, decision, sheet):
        later = record(by_sheet, item(by_sheet))

        assert_rejected(
            "sheet_too_old",
            confirm.confirm_against_sheet,
            decision=later,
            sheet=sheet,
            by=by_sheet.lead,
        )

    def test_sheet_from_another_meeting_is_rejected(self, by_sheet, decision, sheet):
        confirm.confirm_against_sheet(decision=decision, sheet=sheet, by=by_sheet.lead)
        later = record(by_sheet, item(by_sheet))
        same = file_actions.store_file(name="again.pdf", data=pdf("signed"), by=by_sheet.lead)

        assert_rejected(
            "sheet_reused",
            confirm.confirm_against_sheet,
            decision=later,
            sheet=same,
            by=by_sheet.lead,
        )

    def test_a_paper_is_not_the_signed_sheet(self, by_sheet, decision):
        paper = file_actions.store_file(name="paper.pdf", data=pdf("paper"), by=by_sheet.clerk)
        papers.attach_paper(agenda_item=item(by_sheet, held=False), title="A paper", file=paper, by=by_sheet.clerk)

        assert_rejected(
            "sheet_is_paper", confirm.confirm_against_sheet, decision=decision, sheet=paper, by=by_sheet.lead
        )


class TestAttendanceChanges:
    """Confirmation checks who was present, not just how many."""

    @pytest.fixture
    def three(self, db):
        return board("Board of three", seats=(Seat.COUNCILLOR, Seat.NHS, Seat.VOLUNTARY))

    def test_swapped_attendees_are_named(self, three):
        first, second, third = three.members
        agenda_item = item(three)
        attend(agenda_item, three.clerk, first, second)
        decision = record(three, agenda_item)

        attendance.record_attendance(
            meeting=agenda_item.meeting, membership=second, state=Attendance.State.APOLOGIES, by=three.clerk
        )
        attend(agenda_item, three.clerk, third)

        (sentence,) = confirm.validate_confirmation(decision=decision, by=three.chair)
        assert f"No longer counted as present: {second.person.name}." in sentence
        assert f"Now counted as present: {third.person.name}." in sentence
        assert sentence.code == "attendance_changed"

    def test_rerecorded_decision_can_be_confirmed(self, three):
        first, second, _ = three.members
        agenda_item = item(three)
        attend(agenda_item, three.clerk, first)
        decision = record(three, agenda_item)
        attend(agenda_item, three.clerk, second)

        again = record(three, agenda_item, replaces=decision)

        assert confirm.confirm_decision(decision=again, by=three.chair)


class TestConfirmationSummary:
    """Uses an approval with a condition, an effective date and a delegation."""

    @pytest.fixture
    def recorded(self):
        def by(deciding_board):
            today = timezone.localdate()
            return record(
                deciding_board,
                item(deciding_board),
                Outcome.APPROVED_WITH_CONDITIONS,
                conditions=[condition(due_on=today + timedelta(days=30), suspensive=True)],
                effective_on=today + timedelta(days=3),
                delegates=Basis.CHAIRS_ACTION,
            )

        return by

    @staticmethod
    def shows_full_summary(shown: str) -> bool:
        today = timezone.localdate()
        parts = [
            "Approved with conditions",
            "That the finance officer agrees to the costs. Owner: Director of Education, by "
            f"{format_date(today + timedelta(days=30))}. To be checked by: The board, at a later meeting. "
            "The document cannot proceed until it is met.",
            f"Effective date {format_date(today + timedelta(days=3))}",
            "Delegated authority Chair’s action between meetings, until revoked",
            "Any later correction is published, and must be confirmed too",
        ]
        assert [part for part in parts if part not in shown] == []
        return True

    def test_by_mail(self, client, by_link, recorded, django_capture_on_commit_callbacks):
        decision = recorded(by_link)
        with django_capture_on_commit_callbacks(execute=True):
            confirm.send_link(decision=decision, person=by_link.chair, by=by_link.clerk)

        assert self.shows_full_summary(officers.words(client.post(*last_mail())))

    def test_signed_in_on_the_confirmation_page(self, send_board, recorded):
        decision, chair = recorded(send_board), officers.signed_in(send_board.chair, role="Chair")
        of_its_own = reverse("governance_admin:act", args=["decision", decision.pk, "confirm"])

        assert self.shows_full_summary(officers.words(chair.get(of_its_own)))


def test_overdue_confirmations_are_listed(send_board):
    decision = record(send_board, item(send_board))
    today = timezone.localdate()

    assert list(decision_selectors.confirmations_overdue(on=today + timedelta(days=14))) == []
    assert list(decision_selectors.confirmations_overdue(on=today + timedelta(days=15))) == [decision]

    confirm.confirm_decision(decision=decision, by=send_board.chair)
    assert list(decision_selectors.confirmations_overdue(on=today + timedelta(days=15))) == []


def test_monitoring_officer_can_confirm_any_bodys_sheet(by_sheet, send_board):
    officer = send_board.lead
    appointments.appoint(person=officer, body=None, post=Post.MONITORING_OFFICER, valid_from=LONG_AGO, by=BY)
    decision = record(by_sheet, item(by_sheet))
    sheet = file_actions.store_file(name="signed.pdf", data=pdf("signed"), by=officer)

    assert confirm.confirm_against_sheet(decision=decision, sheet=sheet, by=officer)


def test_public_record_shows_confirmation_method(send_board, by_sheet):
    signed = record(send_board, item(send_board))
    compared = record(by_sheet, item(by_sheet))
    sheet = file_actions.store_file(name="signed.pdf", data=pdf("signed"), by=by_sheet.lead)
    confirm.confirm_decision(decision=signed, by=send_board.chair)
    confirm.confirm_against_sheet(decision=compared, sheet=sheet, by=by_sheet.lead)

    def status_text(decision):
        return " ".join(decision_records.public_record(Decision.records.get(pk=decision.pk))["since"])

    assert status_text(signed).startswith("The chair confirmed it on ")
    assert status_text(compared).startswith("A second officer compared it with the signed sheet on ")
