"""How a decision is confirmed: the chair signs in, uses a link that works once, or a second officer compares it with
the signed sheet. As the body's terms say, and never by who recorded it."""

import re
from datetime import timedelta

import pytest
from django.core import mail
from django.core.cache import cache
from django.test import Client
from django.urls import reverse
from django.utils import timezone

from governance.bodies.actions import appointments, registers
from governance.decisions import selectors as decision_selectors
from governance.decisions import throttling
from governance.decisions.actions import confirm
from governance.files import actions as file_actions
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
from governance.public import selectors as public_selectors
from governance.rules.types import Votes
from governance.states import Outcome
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
from tests.governance.support.rejections import refused


@pytest.fixture
def by_link(db):
    return board("Link Board", confirming=Terms.Confirming.LINK)


@pytest.fixture
def by_sheet(db):
    return board("Sheet Board", confirming=Terms.Confirming.SHEET)


def test_the_chair_signs_in_where_no_terms_are_entered(db):
    """Else nothing that a new board decided would ever count."""
    body = registers.save_record(row=Body(name="New Board", slug="new-board"), by=BY)
    clerk, chair = person("The clerk"), person("The chair")
    for holder, post in ((clerk, Post.CLERK), (chair, Post.CHAIR)):
        appointments.appoint(person=holder, body=body, post=post, valid_from=LONG_AGO, by=BY)
    new = Board(body, lead=clerk, clerk=clerk, chair=chair)

    assert settle(new, record(new, item(new))).is_settled


@pytest.fixture
def sent(by_link, django_capture_on_commit_callbacks):
    """A decision whose chair was sent a link, the address in the mail and what is typed there."""
    decision = record(by_link, item(by_link))
    with django_capture_on_commit_callbacks(execute=True):
        confirm.send_link(decision=decision, person=by_link.chair, by=by_link.clerk)
    return decision, *last_mail()


def last_mail():
    """The address in it, and what is typed there."""
    text = mail.outbox[-1].body
    address = re.search(r"/decisions/confirm/\d+/", text).group()
    code = re.search(r"^[0-9A-Z]{4}(-[0-9A-Z]{4}){3}$", text, re.MULTILINE).group()
    return address, {"code": code}


CONFIRMS = {"confirms": "yes"}


@pytest.fixture(autouse=True)
def no_wrong_codes_before():
    cache.clear()


class TestByLink:
    def test_it_is_mailed_to_the_chair_and_says_nothing_of_the_decision(self, by_link, sent):
        (message,) = mail.outbox

        assert message.to == [by_link.chair.user.email]
        assert "The strategy" not in message.subject + message.body

    def test_its_code_stands_in_the_mail_and_nowhere_else(self, sent):
        _, address, typed = sent
        code = typed["code"].replace("-", "")

        assert code not in address
        assert code not in str(list(ConfirmationLink.objects.values()))
        assert not LedgerPayload.objects.filter(canonical__contains=code).exists()

    def test_opening_it_changes_nothing_and_says_nothing_of_the_decision(self, client, sent):
        decision, address, _ = sent
        entries = LedgerEntry.objects.count()

        page = client.get(address)

        assert page.status_code == 200
        assert "Code from your email" in page.content.decode()
        assert decision.title not in page.content.decode()
        assert not Confirmation.objects.filter(decision=decision).exists()
        assert LedgerEntry.objects.count() == entries

    def test_the_code_shows_the_decision_and_confirms_nothing_yet(self, client, sent):
        decision, address, typed = sent

        page = client.post(address, {"code": typed["code"].lower().replace("-", " ")})

        assert "Confirm decision" in page.content.decode()
        assert not Confirmation.objects.filter(decision=decision).exists()

    @pytest.mark.slow
    def test_a_correction_of_the_minutes_is_not_shown_as_a_decision_of_its_own(
        self, client, by_link, sent, django_capture_on_commit_callbacks
    ):
        first, address, typed = sent
        client.post(address, typed | CONFIRMS)
        corrected = record(
            by_link, item(by_link), kind=Decision.Kind.CORRECTION, concerns=first, reasons="One was counted twice."
        )
        with django_capture_on_commit_callbacks(execute=True):
            confirm.send_link(decision=corrected, person=by_link.chair, by=by_link.clerk)

        shown = officers.text(client.post(*last_mail()))

        assert "Correction of the minutes." in shown
        assert f"This relates to the decision taken on {first.decided_on:%-d %B %Y}: {first.title}, approved." in shown

    @pytest.mark.parametrize("typed", ["", "ABCD-EFGH-JKLM-NPQR", "\x00"])
    def test_without_its_code_nothing_is_shown_or_confirmed(self, client, sent, typed):
        decision, address, _ = sent

        page = client.post(address, {"code": typed} | CONFIRMS)

        assert page.status_code == 403
        assert decision.title not in page.content.decode()
        assert not Confirmation.objects.filter(decision=decision).exists()

    def test_the_code_of_one_link_opens_no_other(self, client, by_link, sent):
        _, _, typed = sent
        other = confirm.send_link(decision=record(by_link, item(by_link)), person=by_link.chair, by=by_link.clerk)

        assert client.post(reverse("governance:decision-confirm", args=[other.pk]), typed).status_code == 403

    def test_after_a_few_wrong_codes_that_connection_rests_and_is_told_until_when(self, client, sent):
        decision, address, typed = sent
        now = timezone.now()
        with clock(now):
            for _ in range(throttling.MAX_ATTEMPTS):
                assert client.post(address, {"code": "wrong"}).status_code == 403

            resting = client.post(address, typed | CONFIRMS)
            elsewhere = Client(REMOTE_ADDR="198.51.100.7").post(address, typed)

        assert resting.status_code == 429
        until = timezone.localtime(now + throttling.LOCKOUT_DURATION)
        assert f"Wait until {until:%H:%M}, then copy and paste the code" in officers.text(resting)
        assert not Confirmation.objects.filter(decision=decision).exists()
        assert elsewhere.status_code == 200
        with clock(now + throttling.LOCKOUT_DURATION):
            assert client.post(address, typed | CONFIRMS).status_code == 200

    @pytest.mark.slow
    def test_wrong_codes_at_many_links_are_counted_together_and_a_right_one_clears_them(self, client, sent):
        _, address, typed = sent
        others = [reverse("governance:decision-confirm", args=[number]) for number in range(10**6, 10**6 + 4)]
        for each in others:
            client.post(each, {"code": "wrong"})
        assert client.post(address, typed).status_code == 200

        client.post(others[0], {"code": "wrong"})
        assert client.post(address, typed).status_code == 200

    def test_it_shows_how_it_was_agreed_which_the_chair_says_is_right(
        self, client, by_link, django_capture_on_commit_callbacks
    ):
        mover = member(by_link.body, Seat.COUNCILLOR, "Moira Mover")
        agenda_item = item(by_link)
        attend(agenda_item, by_link.clerk, mover)
        decision = record(by_link, agenda_item, votes=Votes(votes_for=1, votes_against=0, mover=mover))
        with django_capture_on_commit_callbacks(execute=True):
            confirm.send_link(decision=decision, person=by_link.chair, by=by_link.clerk)

        shown = officers.text(client.post(*last_mail()))

        assert f"Moved by {mover.public_name}. 1 for, 0 against, 0 abstained." in shown
        assert "an accurate record of the decision, its conditions, the attendance" in shown

    def test_its_button_confirms_once(self, client, by_link, sent):
        decision, address, typed = sent

        page = client.post(address, typed | CONFIRMS)
        again = client.post(address, typed | CONFIRMS)

        confirmation = Confirmation.objects.get(decision=decision)
        assert (confirmation.confirmed_by, confirmation.manner) == (by_link.chair, Terms.Confirming.LINK)
        assert page.status_code == 200
        assert again.status_code == 409
        assert "This link was used" in again.content.decode()

    def test_without_its_token_the_button_does_nothing(self, sent):
        decision, address, typed = sent

        assert Client(enforce_csrf_checks=True).post(address, typed | CONFIRMS).status_code == 403
        assert not Confirmation.objects.filter(decision=decision).exists()

    def test_it_ends(self, client, sent):
        _, address, typed = sent

        with clock(timezone.now() + timedelta(days=7, minutes=1)):
            assert client.post(address, typed | CONFIRMS).status_code == 403

    def test_another_link_ends_the_first(self, client, by_link, sent):
        decision, address, typed = sent

        confirm.send_link(decision=decision, person=by_link.chair, by=by_link.clerk)

        assert client.post(address, typed | CONFIRMS).status_code == 403

    def test_no_such_link_looks_like_any_other(self, client, db):
        address = reverse("governance:decision-confirm", args=[10**6])

        assert client.get(address).status_code == 200
        assert client.post(address, {"code": "guessed"}).status_code == 403

    def test_the_chair_does_not_sign_in_instead(self, by_link):
        refused(
            "wrong_confirmation_method",
            confirm.confirm_decision,
            decision=record(by_link, item(by_link)),
            by=by_link.chair,
        )

    def test_a_chair_who_is_no_longer_one_cannot_use_it(self, client, by_link, sent):
        decision, address, typed = sent
        yesterday = timezone.localdate() - timedelta(days=1)
        appointments.end(dated=by_link.chair.appointments.get(), on=yesterday, by=BY)

        assert client.post(address, typed | CONFIRMS).status_code == 409
        assert not Confirmation.objects.filter(decision=decision).exists()

    def test_only_the_clerk_sends_it_and_only_to_a_chair_with_an_account(self, by_link, send_board):
        decision = record(by_link, item(by_link))
        sending = {"decision": decision, "by": by_link.clerk}

        refused("not_clerk", confirm.send_link, **sending | {"by": send_board.clerk, "person": by_link.chair})
        refused("not_chair", confirm.send_link, person=send_board.chair, **sending)
        refused("no_email_address", confirm.send_link, person=person("A guest"), **sending)

    def test_where_the_chair_signs_in_no_link_is_sent(self, send_board):
        decision = record(send_board, item(send_board))

        refused(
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
        assert Decision.objects.get(pk=decision.pk).is_settled

    def test_not_who_recorded_it(self, by_sheet, decision, sheet):
        refused(
            "confirmer_is_recorder",
            confirm.confirm_against_sheet,
            decision=decision,
            sheet=sheet,
            by=by_sheet.clerk,
        )

    def test_not_who_wrote_the_text(self, by_sheet):
        decision = record(by_sheet, item(by_sheet, submit(draft(by_sheet), route(by_sheet), by_sheet)))
        sheet = file_actions.store_file(name="other.pdf", data=pdf("other"), by=by_sheet.lead)

        refused(
            "author_conflict",
            confirm.confirm_against_sheet,
            decision=decision,
            sheet=sheet,
            by=by_sheet.lead,
        )

    def test_not_an_officer_of_another_body(self, send_board, decision, sheet):
        refused(
            "not_an_officer",
            confirm.confirm_against_sheet,
            decision=decision,
            sheet=sheet,
            by=send_board.clerk,
        )

    def test_not_where_the_chair_signs_in(self, send_board, sheet):
        refused(
            "wrong_confirmation_method",
            confirm.confirm_against_sheet,
            decision=record(send_board, item(send_board)),
            sheet=sheet,
            by=send_board.lead,
        )

    def test_the_chair_does_not_sign_in_instead(self, by_sheet, decision):
        refused(
            "wrong_confirmation_method",
            confirm.confirm_decision,
            decision=decision,
            by=by_sheet.chair,
        )

    def test_its_fingerprint_is_entered_with_the_confirmation(self, by_sheet, decision, sheet):
        confirmation = confirm.confirm_against_sheet(decision=decision, sheet=sheet, by=by_sheet.lead)

        entered = LedgerEntry.objects.get(subject=f"confirmation:{confirmation.pk}")
        assert confirmation.sheet_sha256 == sheet.sha256
        assert sheet.sha256 in entered.payload.canonical

    def test_a_text_is_no_scan(self, by_sheet, decision):
        text = file_actions.store_file(name="signed.txt", data=b"I sign.", by=by_sheet.lead)

        refused("sheet_not_scan", confirm.confirm_against_sheet, decision=decision, sheet=text, by=by_sheet.lead)

    def test_a_file_from_before_the_decision_was_not_signed_for_it(self, by_sheet, decision, sheet):
        later = record(by_sheet, item(by_sheet))

        refused(
            "sheet_too_old",
            confirm.confirm_against_sheet,
            decision=later,
            sheet=sheet,
            by=by_sheet.lead,
        )

    def test_the_sheet_of_another_meeting_confirms_nothing(self, by_sheet, decision, sheet):
        confirm.confirm_against_sheet(decision=decision, sheet=sheet, by=by_sheet.lead)
        later = record(by_sheet, item(by_sheet))
        same = file_actions.store_file(name="again.pdf", data=pdf("signed"), by=by_sheet.lead)

        refused(
            "sheet_reused",
            confirm.confirm_against_sheet,
            decision=later,
            sheet=same,
            by=by_sheet.lead,
        )

    def test_a_paper_is_not_the_signed_sheet(self, by_sheet, decision):
        paper = file_actions.store_file(name="paper.pdf", data=pdf("paper"), by=by_sheet.clerk)
        papers.attach_paper(agenda_item=item(by_sheet, held=False), title="A paper", file=paper, by=by_sheet.clerk)

        refused("sheet_is_paper", confirm.confirm_against_sheet, decision=decision, sheet=paper, by=by_sheet.lead)


class TestWhoWasThere:
    """What is confirmed is what was recorded of the persons, not only of how many they were."""

    @pytest.fixture
    def three(self, db):
        return board("Board of three", seats=(Seat.COUNCILLOR, Seat.NHS, Seat.VOLUNTARY))

    def test_another_person_in_the_place_of_one_is_said_by_name(self, three):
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

    def test_recorded_again_it_can_be_confirmed(self, three):
        first, second, _ = three.members
        agenda_item = item(three)
        attend(agenda_item, three.clerk, first)
        decision = record(three, agenda_item)
        attend(agenda_item, three.clerk, second)

        again = record(three, agenda_item, replaces=decision)

        assert confirm.confirm_decision(decision=again, by=three.chair)


class TestWhoeverConfirmsReadsAllThatItMakesFinal:
    """An approval with a condition, a day of effect and a power to decide between meetings."""

    @pytest.fixture
    def recorded(self):
        def by(before):
            today = timezone.localdate()
            return record(
                before,
                item(before),
                Outcome.APPROVED_WITH_CONDITIONS,
                conditions=[condition(due_on=today + timedelta(days=30), suspensive=True)],
                effective_on=today + timedelta(days=3),
                delegates=Basis.CHAIRS_ACTION,
            )

        return by

    @staticmethod
    def says_all(shown: str) -> bool:
        today = timezone.localdate()
        parts = [
            "Approved with conditions",
            "That the finance officer agrees to the costs. Owner: Director of Education, by "
            f"{today + timedelta(days=30):%-d %B %Y}. Signed off by: The body. "
            "The document cannot proceed until it is met.",
            f"Effective date {today + timedelta(days=3):%-d %B %Y}",
            "Delegated authority Chair’s action between meetings, until revoked",
            "It cannot be changed afterwards",
        ]
        assert [part for part in parts if part not in shown] == []
        return True

    def test_by_mail(self, client, by_link, recorded, django_capture_on_commit_callbacks):
        decision = recorded(by_link)
        with django_capture_on_commit_callbacks(execute=True):
            confirm.send_link(decision=decision, person=by_link.chair, by=by_link.clerk)

        assert self.says_all(officers.words(client.post(*last_mail())))

    def test_signed_in_on_the_confirmation_page(self, send_board, recorded):
        decision, chair = recorded(send_board), officers.signed_in(send_board.chair, role="Chair")
        of_its_own = reverse("governance_admin:act", args=["decision", decision.pk, "confirm"])

        assert self.says_all(officers.words(chair.get(of_its_own)))


def test_what_nobody_confirmed_in_time_is_in_a_register(send_board):
    decision = record(send_board, item(send_board))
    today = timezone.localdate()

    assert list(decision_selectors.confirmations_overdue(on=today + timedelta(days=14))) == []
    assert list(decision_selectors.confirmations_overdue(on=today + timedelta(days=15))) == [decision]

    confirm.confirm_decision(decision=decision, by=send_board.chair)
    assert list(decision_selectors.confirmations_overdue(on=today + timedelta(days=15))) == []


def test_the_monitoring_officer_compares_sheets_of_every_body(by_sheet, send_board):
    officer = send_board.lead
    appointments.appoint(person=officer, body=None, post=Post.MONITORING_OFFICER, valid_from=LONG_AGO, by=BY)
    decision = record(by_sheet, item(by_sheet))
    sheet = file_actions.store_file(name="signed.pdf", data=pdf("signed"), by=officer)

    assert confirm.confirm_against_sheet(decision=decision, sheet=sheet, by=officer)


def test_the_public_reads_how_it_was_confirmed(send_board, by_sheet):
    signed = record(send_board, item(send_board))
    compared = record(by_sheet, item(by_sheet))
    sheet = file_actions.store_file(name="signed.pdf", data=pdf("signed"), by=by_sheet.lead)
    confirm.confirm_decision(decision=signed, by=send_board.chair)
    confirm.confirm_against_sheet(decision=compared, sheet=sheet, by=by_sheet.lead)

    def said(decision):
        return " ".join(public_selectors.public_record(Decision.objects.get(pk=decision.pk))["since"])

    assert said(signed).startswith("The chair confirmed it on ")
    assert said(compared).startswith("A second officer compared it with the signed sheet on ")
