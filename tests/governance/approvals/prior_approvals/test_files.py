"""Search, the inspection pack, redaction and erasure cover a document that was already in force."""

from io import BytesIO
from zipfile import ZipFile

import pytest
from django.test import TestCase
from django.utils import timezone

from cms.integrations.document_search import build_strategy_documents
from governance.approvals.prior_approvals import actions
from governance.audit import integrity
from governance.core.files import storage
from governance.core.redaction.actions import withhold
from governance.documents.actions.editions import create_document
from governance.exceptions import ActionError
from governance.models import Document, PriorApproval
from governance.privacy import subject_access
from governance.privacy.actions import erase
from governance.reports import inspection_pack
from signpost.exports.letterhead import Letterhead
from tests.errors import raises_code
from tests.factories import governance as making
from tests.governance.support.database_dump import rows_containing
from tests.governance.support.prior_approvals import get_download_url, publish, replace_file, send
from tests.governance.support.public_pages import history_url

TITLE = "Plan for Robin Quernby"
SUBJECTS = {
    "version": lambda approval: approval,
    "file": lambda approval: approval.file,
    "edition": lambda approval: approval.edition,
}


def get_indexed_text():
    return " ".join(document.body for document in build_strategy_documents(None))


def is_in_pack():
    file = BytesIO()
    inspection_pack.write(file, timezone.localdate(), Letterhead("Council"))
    return any(name.endswith(".docx") for name in ZipFile(file).namelist())


def erase_record(row, first, second):
    request = erase.request_erasure(subject=row, basis="person", reason="They asked.", by=first)
    with TestCase.captureOnCommitCallbacks(execute=True):
        erase.approve_erasure(request=request, by=second)


def test_the_file_is_searched_and_packed_once_accepted(send_board):
    approval = send(send_board)
    assert subject_access.files(body=send_board.body) == [approval.file]
    assert not get_indexed_text()
    assert not is_in_pack()

    actions.accept_document(approval=approval, by=send_board.clerk)
    assert "hydrotherapy" in get_indexed_text()
    assert is_in_pack()


@pytest.mark.parametrize("subject", SUBJECTS)
def test_redaction_and_erasure_cover_every_version(send_board, monitoring, protection, client, subject):
    first = publish(send_board, approved_by="Councillor Sam Jones")
    second = replace_file(send_board, first)
    row = SUBJECTS[subject](first)
    withhold(subject=row, ground="personal", by=monitoring)
    assert client.get(get_download_url(second)).status_code == 404
    assert "sensory" not in get_indexed_text()
    assert not is_in_pack()

    actions.withdraw_document(approval=second, reason="It names a child.", by=send_board.lead)
    row.refresh_from_db()
    erase_record(row, monitoring, protection)
    assert not storage.path(first.file.sha256).exists()
    assert not storage.path(second.file.sha256).exists()
    if subject != "file":
        assert not PriorApproval.history.filter(approved_by__contains="Jones").exists()


@pytest.mark.parametrize("subject", ["version", "file"])
def test_a_clean_copy_outlasts_the_erasure_of_the_first(send_board, monitoring, protection, client, subject):
    first = publish(send_board, approved_by="the Health and Wellbeing Board")
    second = replace_file(send_board, first)
    first.refresh_from_db()
    row = SUBJECTS[subject](first)
    withhold(subject=row, ground="personal", keep_current=True, by=monitoring)
    erase_record(row, monitoring, protection)

    assert not storage.path(first.file.sha256).exists()
    assert "sensory" in get_indexed_text()
    page = client.get(history_url(second.edition)).text
    assert "approved by the Health and Wellbeing Board" in page
    assert "Inclusion strategy" in page
    assert Document.objects.values_list("title", "slug").get() == ("Inclusion strategy", "inclusion")


@pytest.fixture
def named_document(send_board):
    details = {"title": TITLE, "slug": "plan-for-robin-quernby", "kind": "strategy"}
    return create_document(**details, overseen_by=send_board.body, by=send_board.lead)


@pytest.mark.parametrize(("add", "subject"), [(send, "version"), (publish, "version"), (publish, "edition")])
def test_erasure_clears_the_title_from_the_document(send_board, named_document, monitoring, protection, add, subject):
    approval = add(send_board, title=TITLE)
    approval = actions.withdraw_document(approval=approval, reason="It names a child.", by=send_board.lead)
    row = SUBJECTS[subject](approval)
    withhold(subject=row, ground="personal", by=monitoring)

    erase_record(row, monitoring, protection)

    assert rows_containing("uernby") == []
    assert integrity.verify().is_whole


def test_a_corrected_title_outlasts_the_erasure_of_the_first(send_board, named_document, monitoring, protection):
    first = publish(send_board, title=TITLE)
    second = actions.correct_document(approval=first, title="Support plan", reason="A name.", by=send_board.lead)
    actions.accept_document(approval=second, by=send_board.clerk)
    first.refresh_from_db()
    withhold(subject=first, ground="personal", keep_current=True, by=monitoring)

    erase_record(first, monitoring, protection)

    assert rows_containing("uernby") == []
    assert Document.objects.get().title == "Support plan"


def test_a_document_with_a_draft_keeps_its_title(send_board, named_document, monitoring, protection):
    approval = send(send_board, title=TITLE)
    approval = actions.withdraw_document(approval=approval, reason="Wrong file.", by=send_board.lead)
    making.draft(send_board)
    withhold(subject=approval, ground="personal", by=monitoring)

    erase_record(approval, monitoring, protection)

    assert Document.objects.get().title == TITLE


def test_a_correction_cannot_republish_a_redacted_file(send_board, monitoring, protection):
    approval = publish(send_board)
    withhold(subject=approval, ground="personal", by=monitoring)
    with raises_code(ActionError, "file_withheld"):
        actions.correct_document(approval=approval, period="2024", reason="A slip.", by=send_board.lead)

    replace_file(send_board, approval)
    approval.refresh_from_db()
    erase_record(approval, monitoring, protection)
    assert "sensory" in get_indexed_text()
