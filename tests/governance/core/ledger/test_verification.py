"""The link in a kept paper proves whether the ledger has been rewritten."""

from io import BytesIO

import pytest
from django.db import transaction
from docx import Document

from governance import verify
from governance.approvals import exports as cover_report
from governance.audit import public as views
from governance.documents import exports as document_exports
from governance.meetings.exports import agenda
from governance.meetings.minutes.exports import minutes
from signpost.exports import to_docx
from signpost.exports.letterhead import Letterhead
from signpost.exports.outline import as_text
from tests.factories import governance as making
from tests.governance.core.ledger.support import execute_without_triggers
from tests.governance.support.checkpoints import format_checkpoint_line

MATCHES = "has not been rewritten"
DIFFERS = "does not match your copy"

pytestmark = pytest.mark.django_db


@pytest.fixture(scope="module")
def module_data(submitted_edition_data):
    return submitted_edition_data


def read_link(outline):
    file = Document(BytesIO(to_docx.render(outline, Letterhead(""))))
    (url,) = [link.url for each in file.paragraphs for link in each.hyperlinks if "/check/" in link.url]
    return url


@pytest.mark.parametrize("build", [minutes.minutes, agenda.pack])
def test_a_kept_link_still_matches_after_later_entries(client, send_board, item, build):
    link = read_link(build(item.meeting))
    making.record(send_board, item)

    assert MATCHES in client.get(link).text


@pytest.mark.parametrize("build", [cover_report.for_submission, document_exports.for_submission])
def test_a_drafts_fingerprint_is_only_in_the_link(client, submission, build):
    outline = build(submission)

    assert submission.pin.fingerprint not in as_text(outline)
    assert submission.pin.fingerprint in client.get(read_link(outline)).text


def test_a_shortened_or_rebuilt_ledger_differs(client, send_board, item):
    with transaction.atomic():
        making.record(send_board, item, wording="That there be 12.")
        link = read_link(minutes.minutes(item.meeting))
        transaction.set_rollback(True)
    assert DIFFERS in client.get(link).text

    making.record(send_board, item, wording="That there be 8.")
    making.item(send_board)

    assert DIFFERS in client.get(link).text


@pytest.mark.parametrize(
    ("table", "change"),
    [
        ("governance_ledgerentry", "action = 'other' WHERE seq = 2"),
        ("governance_ledgerpayload", "canonical = '[]' WHERE entry_id = 2"),
    ],
)
def test_an_edit_that_leaves_the_stored_hashes_differs(client, item, table, change):
    link = read_link(minutes.minutes(item.meeting))

    execute_without_triggers(table, f"UPDATE {table} SET {change}")

    assert DIFFERS in client.get(link).text


def test_the_script_reads_the_checkpoint_from_the_link(submission):
    from_link = verify.load_trusted_checkpoint(read_link(cover_report.for_submission(submission)))

    assert from_link.body == verify.load_trusted_checkpoint(format_checkpoint_line()).body


def test_checks_are_throttled(client, item, monkeypatch):
    monkeypatch.setattr(views, "CHECKS_PER_MINUTE", 1)
    link = read_link(minutes.minutes(item.meeting))

    assert [client.get(link).status_code for _ in range(2)] == [200, 429]
