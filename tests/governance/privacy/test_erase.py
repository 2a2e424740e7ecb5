"""Permanent erasure of text, files and names, and disposal after retention periods."""

from datetime import date, timedelta
from pathlib import Path

import pytest
from django.db import DatabaseError, connection, transaction
from django.utils import timezone

from governance.approvals.actions import submit
from governance.audit import integrity
from governance.bodies.actions import memberships, registers
from governance.core.files import actions as file_actions
from governance.core.files import storage
from governance.core.ledger import chain, erasure_triggers
from governance.core.redaction import actions as redaction_actions
from governance.decisions.actions import confirm, queries
from governance.exceptions import ActionError
from governance.meetings.actions import papers
from governance.meetings.minutes.actions import minutes as minutes_actions
from governance.models import (
    Decision,
    Erasure,
    ErasureRequest,
    LedgerPayload,
    Membership,
    Minutes,
    Person,
    Pin,
    Post,
    Seat,
    Terms,
)
from governance.models.hiding.matching import normalize_text
from governance.privacy import retention
from governance.privacy.actions import dispose, erase
from governance.privacy.erasure import plan as erasure_plan
from signpost.database.erasure import ERASED
from signpost.errors import error_codes
from tests.errors import raises_code
from tests.factories import governance as making
from tests.factories.files import pdf
from tests.factories.governance import BY, LONG_AGO
from tests.governance.privacy.support import ERASURE_DETAILS, erase_row, list_mention_keys, withhold
from tests.governance.support import approval_rounds, todo
from tests.governance.support.database_dump import dump_rows, rows_containing

pytestmark = pytest.mark.django_db

SECRET = "Sam Jones of Elm Street"
OTHER = "Ada Brown of Oak Road"
Basis = ErasureRequest.Basis


@pytest.fixture(scope="module")
def module_data(module_db):
    """A confirmed decision that names someone, and the two officers who can erase it."""
    send = making.board("SEND Board")
    text = {"wording": f"That {SECRET} be placed.", "reasons": f"{SECRET} needs it."}
    return {
        "send_board": send,
        "monitoring": making.council_officer(Post.MONITORING_OFFICER),
        "protection": making.council_officer(Post.DATA_PROTECTION_OFFICER),
        "decision": making.settle(send, making.record(send, making.item(send), **text)),
    }


@pytest.fixture
def minutes(decision):
    """Minutes that repeat the decision's wording."""
    meeting = decision.agenda_item.meeting
    written = Minutes(meeting=meeting, text=f"All agreed.\n{decision.wording}\nThanks.", written_at=timezone.now())
    return chain.save_with_entry(written, action="minutes.written", by=BY)


def test_a_chairs_query_can_be_erased(monitoring, protection, send_board):
    queried = making.record(send_board, making.item(send_board, days_ago=2))
    queries.query_decisions(texts={queried: "Leave out Kit Marlowe of Deptford."}, by=send_board.chair)

    erase_row(queried.queries.get(), monitoring, protection)

    assert rows_containing("Kit Marlowe") == []


def test_erasure_needs_second_officer(monitoring, protection, decision):
    withhold(decision, monitoring)

    request = erase.request_erasure(subject=decision, by=protection, **ERASURE_DETAILS)

    assert SECRET in Decision.records.get().wording
    with raises_code(ActionError, "own_request"):
        erase.approve_erasure(request=request, by=protection)


def test_erased_text_leaves_database_and_chain_verifies(monitoring, protection, decision, minutes):
    withhold(decision, monitoring)
    assert rows_containing(SECRET)

    receipts = erase_row(decision, monitoring, protection)

    assert rows_containing(SECRET) == []
    assert {receipt.subject for receipt in receipts} >= {f"decision:{decision.pk}", f"minutes:{minutes.pk}"}
    assert Minutes.objects.get().text == f"All agreed.\n{ERASED}\nThanks."
    report = integrity.verify()
    assert report.problems == ()
    assert any("erased on" in line and "UK GDPR" in line for line in report.erased)


def test_replaced_decision_can_be_erased(monitoring, protection, send_board):
    item = making.item(send_board)
    first = making.record(send_board, item, wording=f"That {OTHER} be placed.")
    withhold(first, monitoring)
    with raises_code(ActionError, "decision_unconfirmed"):
        erase.request_erasure(subject=first, by=protection, **ERASURE_DETAILS)
    making.settle(send_board, making.record(send_board, item, wording="That a child be placed.", replaces=first))

    erase_row(first, monitoring, protection)

    assert rows_containing(OTHER) == []
    assert integrity.verify().problems == ()


def test_repeats_are_erased_in_any_spelling(monitoring, protection, decision):
    """Erasure matches like redaction: across case, spacing, punctuation and markup."""
    meeting = decision.agenda_item.meeting
    variants = (
        "That SAM\u00a0JONES of  Elm Street be placed.",
        "that sam jones of elm\nstreet be placed.",
        'That <a href="/sam">Sam</a> Jones of <b>Elm</b> Street be placed.',
    )
    for number, words in enumerate(variants, start=1):
        row = Minutes(meeting=meeting, version=number, text=f"Said: {words} Thanks.", written_at=timezone.now())
        chain.save_with_entry(row, action="minutes.written", by=BY)
    withhold(decision, monitoring)

    erase_row(decision, monitoring, protection)

    assert {each.text for each in Minutes.objects.all()} == {f"Said: {ERASED} Thanks."}
    left = [line for line in dump_rows() if "elm street" in normalize_text(line.replace("\\xa0", " "))]
    assert left == []
    assert integrity.verify().is_whole


def test_public_page_shows_erasure_date_and_basis(client, monitoring, protection, decision):
    withhold(decision, monitoring, "reasons")
    erase_row(decision, monitoring, protection, part="reasons")

    page = client.get(f"/decisions/{decision.pk}/").content.decode()

    assert "Erased on" in page
    assert "request by the data subject" in page.lower()
    assert ERASED not in page
    assert f"That {SECRET} be placed" in page


def test_payload_written_after_erasure_cannot_be_deleted(monitoring, protection, decision):
    withhold(decision, monitoring)
    erase_row(decision, monitoring, protection)
    last = LedgerPayload.objects.filter(entry__subject=f"decision:{decision.pk}").order_by("-entry").first()

    with (
        pytest.raises(DatabaseError, match="append-only"),
        transaction.atomic(),
        connection.cursor() as cursor,
        erasure_triggers.declare_erasure(f"decision:{decision.pk}"),
    ):
        cursor.execute("DELETE FROM governance_ledgerpayload WHERE entry_id = %s", [last.pk])


class TestTriggers:
    def tampered(self, statement, *parameters, subject="", words=""):
        with transaction.atomic(), connection.cursor() as cursor, erasure_triggers.declare_erasure(subject, words):
            cursor.execute(statement, parameters)

    def test_declaration_without_erasure_is_rejected(self, decision):
        with pytest.raises(DatabaseError, match="append-only"):
            self.tampered(
                "UPDATE governance_decision SET wording = replace(wording, %s, %s)",
                SECRET,
                ERASED,
                subject=f"decision:{decision.pk}",
                words=SECRET,
            )

    @pytest.mark.parametrize(
        "change",
        [
            "wording = 'Another decision'",
            "outcome = 'rejected'",
            "decided_on = '2020-01-01'",
            "wording = replace(wording, 'be', '[erased]')",
            f"reasons = replace(reasons, '[erased]', '{SECRET}')",
        ],
    )
    def test_erasure_allows_no_other_change(self, monitoring, protection, decision, change):
        withhold(decision, monitoring, "reasons")
        erase_row(decision, monitoring, protection, part="reasons")

        with pytest.raises(DatabaseError, match="append-only"):
            self.tampered(f"UPDATE governance_decision SET {change}", subject=f"decision:{decision.pk}", words=SECRET)

    def test_erasure_does_not_apply_to_other_rows(self, monitoring, protection, decision, send_board):
        other = making.record(send_board, making.item(send_board), wording=f"{SECRET} again")
        withhold(decision, monitoring, "reasons")
        erase_row(decision, monitoring, protection, part="reasons")

        with pytest.raises(DatabaseError, match="append-only"):
            self.tampered(
                "UPDATE governance_decision SET wording = replace(wording, %s, %s) WHERE id = %s",
                SECRET,
                ERASED,
                other.pk,
                subject=f"decision:{decision.pk}",
                words=SECRET,
            )

    def test_erasure_does_not_allow_delete(self, monitoring, protection, decision):
        withhold(decision, monitoring)
        erase_row(decision, monitoring, protection)

        with pytest.raises(DatabaseError, match="append-only"):
            self.tampered("DELETE FROM governance_confirmation", subject=f"decision:{decision.pk}")


def test_erasure_missing_from_ledger_is_detected(decision):
    request = ErasureRequest(subject=f"decision:{decision.pk}", basis=Basis.PERSON, reason="x")
    request.asked_by_id, request.asked_at = decision.recorded_by_id, timezone.now()
    making.save_without_ledger(request)
    making.save_without_ledger(
        Erasure(request=request, subject=f"decision:{decision.pk}", sha256="", up_to=9999, at=timezone.now())
    )
    with (
        transaction.atomic(),
        connection.cursor() as cursor,
        erasure_triggers.declare_erasure(f"decision:{decision.pk}", SECRET),
    ):
        cursor.execute("UPDATE governance_decision SET wording = replace(wording, %s, %s)", [SECRET, ERASED])

    problems = integrity.verify().problems

    assert any("erasure:" in each and "not in the ledger" in each for each in problems)
    assert any(f"decision:{decision.pk} does not match entry" in each for each in problems)


def test_file_content_is_deleted(monitoring, protection, send_board, django_capture_on_commit_callbacks):
    kept = file_actions.store_file(name="letter.txt", data=SECRET.encode(), by=send_board.clerk)
    withhold(kept, monitoring)

    with django_capture_on_commit_callbacks(execute=True):
        erase_row(kept, monitoring, protection)

    assert not storage.path(kept.sha256).exists()
    assert integrity.verify().problems == ()


def test_withdrawn_snapshot_is_erased_with_drafts_and_revisions(monitoring, protection, send_board):
    edition = making.draft(send_board, OTHER)
    making.submit(edition, making.route(send_board), send_board)
    submit.withdraw_edition(edition=edition, reason="A slip.", by=send_board.lead)
    edition.refresh_from_db()
    if edition.state == "drafting":
        edition.state = "withdrawn"
        chain.save_with_entry(edition, action="edition.withdrawn", by=BY)
    pin = edition.pins.get()
    withhold(pin, monitoring)

    erase_row(pin, monitoring, protection)

    assert rows_containing(OTHER) == []
    assert integrity.verify().problems == ()


class TestValidation:
    def test_public_text_is_rejected(self, protection, decision):
        with raises_code(ActionError, "still_public"):
            erase.request_erasure(subject=decision, by=protection, **ERASURE_DETAILS)

    def test_only_published_minutes_must_be_withheld_first(self, protection, send_board):
        minutes = minutes_actions.write_minutes(
            meeting=making.item(send_board).meeting, text=f"{SECRET} came.", by=send_board.clerk
        )
        assert erase.validate_erasure_request(subject=minutes, basis=Basis.PERSON, by=protection) == []

        minutes = minutes_actions.publish_minutes(minutes=minutes, by=send_board.clerk)

        assert "still_public" in error_codes(
            erase.validate_erasure_request(subject=minutes, basis=Basis.PERSON, by=protection)
        )

    def test_legal_hold_blocks_erasure(self, monitoring, protection, decision):
        withhold(decision, monitoring)
        placed = dispose.place_hold(subject=decision.agenda_item.meeting, reason="An inquiry sits.", by=protection)
        with raises_code(ActionError, "legal_hold"):
            erase.request_erasure(subject=decision, by=protection, **ERASURE_DETAILS)

        dispose.lift_hold(placed=placed, reason="It is over.", by=protection)

        assert erase.request_erasure(subject=decision, by=protection, **ERASURE_DETAILS)

    def test_hold_continues_after_review_date(self, protection, decision):
        meeting = decision.agenda_item.meeting
        day = timezone.localdate() + timedelta(days=9)
        placed = dispose.place_hold(subject=meeting, reason="An inquiry sits.", until=day, by=protection)
        assert todo.get_tasks(protection) == []

        with making.clock(timezone.now() + timedelta(days=10)):
            with raises_code(ActionError, "legal_hold"):
                erase.request_erasure(subject=decision, by=protection, **ERASURE_DETAILS)
            (due,) = todo.get_tasks(protection)
            assert due.subject == placed
            assert due.sentence == f"Review a legal hold: {meeting} (An inquiry sits.)"

            later = timezone.localdate() + timedelta(days=30)
            dispose.extend_hold(placed=placed, until=later, reason="It still sits.", by=protection)

            assert todo.get_tasks(protection) == []
            assert "An inquiry sits" in erase.validate_erasure_request(subject=decision, by=protection)[0]
        assert integrity.verify().problems == ()

    def test_hold_placed_after_request_blocks_approval(self, monitoring, protection, decision):
        withhold(decision, monitoring)
        request = erase.request_erasure(subject=decision, by=protection, **ERASURE_DETAILS)
        dispose.place_hold(subject=decision, reason="A claim came in.", by=monitoring)

        with raises_code(ActionError, "legal_hold"):
            erase.approve_erasure(request=request, by=monitoring)

    def test_hold_on_row_repeating_text_blocks_erasure(self, monitoring, protection, send_board):
        person = registers.save_record(row=Person(name="Nia Nurse"), by=BY)
        minutes = minutes_actions.write_minutes(
            meeting=making.item(send_board).meeting, text="Nia Nurse spoke.", by=send_board.clerk
        )
        placed = dispose.place_hold(subject=minutes, reason="An inquiry sits.", by=protection)
        details = ERASURE_DETAILS | {"mentions": list_mention_keys(person)}
        with pytest.raises(ActionError, match=rf"minutes:{minutes.pk}.*An inquiry sits"):
            erase.request_erasure(subject=person, by=protection, **details)

        dispose.lift_hold(placed=placed, reason="It is over.", by=protection)
        request = erase.request_erasure(subject=person, by=protection, **details)
        dispose.place_hold(subject=minutes, reason="A claim came in.", by=protection)

        with raises_code(ActionError, "related_record_needed"):
            erase.approve_erasure(request=request, by=monitoring)

    def test_hold_on_paper_with_same_file_blocks_erasure(self, monitoring, protection, send_board):
        file, same = (
            file_actions.store_file(name="letter.txt", data=SECRET.encode(), by=send_board.clerk) for _ in range(2)
        )
        paper, other = (
            papers.attach_paper(agenda_item=making.item(send_board), title=title, file=each, by=send_board.clerk)
            for title, each in (("What the family wrote", file), ("Evidence", same))
        )
        withhold(paper, monitoring)
        placed = dispose.place_hold(subject=other, reason="An inquiry sits.", by=protection)
        with pytest.raises(ActionError, match=rf"paper:{other.pk}, .*An inquiry sits"):
            erase.request_erasure(subject=paper, by=protection, **ERASURE_DETAILS)

        dispose.lift_hold(placed=placed, reason="It is over.", by=protection)
        request = erase.request_erasure(subject=paper, by=protection, **ERASURE_DETAILS)
        dispose.place_hold(subject=other.meeting, reason="A claim came in.", by=protection)

        with raises_code(ActionError, "related_record_needed"):
            erase.approve_erasure(request=request, by=monitoring)
        assert storage.path(same.sha256).exists()

    def test_hold_on_decision_protects_signed_sheet(self, monitoring, protection):
        board = making.board("Sheet Board", confirming=Terms.Confirming.SHEET)
        decision = making.record(board, making.item(board))
        sheet = file_actions.store_file(name="signed.pdf", data=pdf("signed"), by=board.lead)
        confirm.confirm_against_sheet(decision=decision, sheet=sheet, by=board.lead)
        withhold(sheet, monitoring)
        dispose.place_hold(subject=decision, reason="An inquiry sits.", by=protection)

        with pytest.raises(ActionError, match="An inquiry sits"):
            erase.request_erasure(subject=sheet, by=protection, **ERASURE_DETAILS)

    def test_text_in_force_is_rejected(self, monitoring, protection, send_board):
        pin = making.adopted(send_board).pins.get()
        withhold(pin, monitoring)

        with raises_code(ActionError, "text_needed"):
            erase.request_erasure(subject=pin, by=protection, **ERASURE_DETAILS)

    def test_current_member_is_rejected(self, protection, send_board):
        seat = making.member(send_board.body, Seat.NHS, "Nia Nurse")

        with raises_code(ActionError, "holds_seat"):
            erase.request_erasure(subject=seat.person, by=protection, **ERASURE_DETAILS)

    def test_reason_repeating_text_is_rejected(self, monitoring, protection, decision):
        withhold(decision, monitoring)

        with raises_code(ActionError, "reason_repeats_text"):
            erase.request_erasure(
                subject=decision, by=protection, basis=Basis.PERSON, reason=f"“That {SECRET} be placed.” is wrong."
            )

    def test_clerk_cannot_request_erasure(self, send_board, decision):
        with raises_code(ActionError, "not_data_protection_officer"):
            erase.request_erasure(subject=decision, by=send_board.clerk, **ERASURE_DETAILS)

    def test_second_erasure_is_rejected(self, monitoring, protection, decision):
        withhold(decision, monitoring)
        erase_row(decision, monitoring, protection)

        with raises_code(ActionError, "already_erased"):
            erase.request_erasure(subject=decision, by=protection, **ERASURE_DETAILS)

    def test_erased_text_cannot_be_restored(self, monitoring, protection, decision):
        standing = withhold(decision, monitoring)
        erase_row(decision, monitoring, protection)

        with raises_code(ActionError, "already_erased"):
            redaction_actions.lift(withholding=standing, reason="Better so.", by=monitoring)

    def test_refused_request_erases_nothing(self, monitoring, protection, decision):
        withhold(decision, monitoring)
        request = erase.request_erasure(subject=decision, by=protection, **ERASURE_DETAILS)

        erase.refuse_erasure(request=request, reason="The law keeps it.", by=monitoring)

        assert SECRET in Decision.records.get().wording
        assert ErasureRequest.objects.get().state == ErasureRequest.State.REFUSED


class TestDisposal:
    @pytest.fixture
    def seat(self, send_board):
        dispose.create_default_rules(by=BY)
        person = making.person("Nia Nurse")
        return memberships.seat_member(
            person=person,
            public_form="seat",
            body=send_board.body,
            seat=Seat.NHS,
            valid_from=LONG_AGO,
            valid_to=date(2020, 2, 1),
            by=BY,
        )

    def test_approved_batch_is_erased(self, monitoring, protection, seat):
        rows = [line.row for line in retention.due_for_disposal() if line.row in (seat, seat.person)]
        assert len(rows) == 2

        requests = dispose.request_disposal(rows=rows, reason="Six years are over.", by=protection)
        dispose.dispose(requests=requests, by=monitoring)

        assert rows_containing("Nia Nurse") == []
        assert retention.due_for_disposal() == []
        assert integrity.verify().problems == ()

    def test_disposal_leaves_name_in_minutes(self, monitoring, protection, send_board, seat):
        minutes = minutes_actions.write_minutes(
            meeting=making.item(send_board).meeting, text="Nia Nurse spoke.", by=send_board.clerk
        )

        requests = dispose.request_disposal(rows=[seat.person], reason="Six years are over.", by=protection)
        dispose.dispose(requests=requests, by=monitoring)

        minutes.refresh_from_db()
        assert minutes.text == "Nia Nurse spoke."
        assert Person.objects.get(pk=seat.person_id).name == ERASED
        assert integrity.verify().problems == ()

    def test_published_name_is_kept_and_job_title_becomes_seat(self, monitoring, protection, send_board):
        dispose.create_default_rules(by=BY)
        over = {"body": send_board.body, "valid_from": LONG_AGO, "valid_to": date(2020, 2, 1), "by": BY}
        by_name, by_post = (
            memberships.seat_member(
                person=making.person(name), seat=Seat.NHS, post_title="Head of Nursing", public_form=form, **over
            )
            for name, form in (("Nia Nurse", Membership.PublicForm.NAME), ("Bo Matron", Membership.PublicForm.POST))
        )
        rows = [line.row for line in retention.due_for_disposal()]
        assert by_name.person not in rows
        with raises_code(ActionError, "permanent_record"):
            dispose.request_disposal(rows=[by_name.person], reason="Over.", by=protection)

        dispose.dispose(requests=dispose.request_disposal(rows=rows, reason="Over.", by=protection), by=monitoring)

        read = [Membership.objects.get(pk=each.pk).public_name for each in (by_name, by_post)]
        assert read == ["Nia Nurse", "an NHS representative"]

    def test_attendance_leaves_only_its_receipt(self, monitoring, protection, send_board, seat):
        item, member = making.item(send_board), making.member(send_board.body, Seat.SCHOOL, "Bola Head")
        making.attend(item, send_board.clerk, member)
        meeting = item.meeting
        meeting.starts_at = timezone.now() - timedelta(days=3000)
        chain.save_with_entry(meeting, action="meeting.moved", by=BY)
        row = meeting.attendance.get()

        requests = dispose.request_disposal(rows=[row], reason="Over.", by=protection)
        dispose.dispose(requests=requests, by=monitoring)

        assert not meeting.attendance.exists()
        assert integrity.verify().problems == ()

    def test_withdrawn_edition_is_disposed_of_with_page_and_files(
        self, monitoring, protection, send_board, django_capture_on_commit_callbacks
    ):
        dispose.create_default_rules(by=BY)
        edition = making.draft(send_board, OTHER)
        page = edition.page.specific
        page.body = approval_rounds.body_of(OTHER, approval_rounds.document("plan.txt", OTHER.encode()))
        page.save_revision(user=send_board.lead.user)
        making.submit(edition, making.route(send_board), send_board)
        edition = submit.withdraw_edition(edition=edition, reason="It is over.", by=send_board.lead)
        file = Pin.objects.get().files.get()

        with making.clock(timezone.now() + timedelta(days=800)):
            requests = dispose.request_disposal(rows=[edition], reason="Over.", by=protection)
            assert Pin.objects.get() in erasure_plan.affected_rows(requests[0])
            with django_capture_on_commit_callbacks(execute=True):
                dispose.dispose(requests=requests, by=monitoring)

        assert rows_containing(OTHER) == []
        assert not storage.path(file.sha256).exists()
        assert integrity.verify().problems == ()

    def test_unsubmitted_draft_becomes_due(self, send_board):
        dispose.create_default_rules(by=BY)
        edition = making.draft(send_board)
        submit.withdraw_edition(edition=edition, reason="Nobody wants it.", by=send_board.lead)

        assert [line.row for line in retention.due_for_disposal(timezone.localdate() + timedelta(days=800))] == [
            edition
        ]

    def test_decided_edition_is_retained(self, send_board, wellbeing):
        dispose.create_default_rules(by=BY)
        edition = making.draft(send_board)
        making.submit(edition, making.route(send_board, wellbeing), send_board)
        making.decide(send_board, edition)
        submit.withdraw_edition(edition=edition, reason="It is over.", by=send_board.lead)

        assert retention.due_for_disposal(timezone.localdate() + timedelta(days=800)) == []

    def test_unpublished_background_papers_become_due(self, send_board):
        dispose.create_default_rules(by=BY)
        agenda_item = making.item(send_board)
        file = file_actions.store_file(name="letter.txt", data=SECRET.encode(), by=send_board.clerk)
        paper = papers.attach_paper(
            agenda_item=agenda_item, title="A letter", file=file, is_background=True, by=send_board.clerk
        )

        assert paper.published_at is None
        assert [line.row for line in retention.due_for_disposal(timezone.localdate() + timedelta(days=1500))] == [paper]

    def test_row_without_retention_rule_is_rejected(self, protection, decision):
        dispose.create_default_rules(by=BY)
        with raises_code(ActionError, "no_retention_rule"):
            dispose.request_disposal(rows=[decision], reason="Tidy up.", by=protection)

    def test_hold_blocks_disposal(self, protection, seat):
        dispose.place_hold(
            subject=seat, reason="A claim.", until=timezone.localdate() + timedelta(days=9), by=protection
        )

        line = next(line for line in retention.due_for_disposal() if line.row == seat)

        assert error_codes(line.kept_because) == ["legal_hold"]
        with raises_code(ActionError, "legal_hold"):
            dispose.request_disposal(rows=[seat], reason="Over.", by=protection)


def test_upload_is_deleted_with_its_snapshot(
    send_board, monitoring, protection, client, django_capture_on_commit_callbacks
):
    upload = approval_rounds.document(f"{OTHER}.txt", f"{OTHER} is to be placed.".encode())
    edition = making.draft(send_board)
    page = edition.page.specific
    page.title, page.body = f"What {OTHER} needs", approval_rounds.body_of("What we will do.", upload)
    page.save_revision(user=send_board.lead.user, log_action=True)
    page.title = "What a child needs"
    page.save_revision(user=send_board.lead.user, log_action=True)
    making.submit(edition, making.route(send_board), send_board)
    submit.withdraw_edition(edition=edition, reason="It is over.", by=send_board.lead)
    pin = Pin.objects.get()
    withhold(pin, monitoring)
    url, stored = upload.url, Path(upload.file.path)

    with django_capture_on_commit_callbacks(execute=True):
        erase_row(pin, monitoring, protection)

    assert client.get(url).status_code == 404
    assert not stored.exists()
    assert rows_containing(OTHER) == []
    assert integrity.verify().is_whole
