"""The briefing_note and inspection_pack commands, and what the pack may hold."""

import re
import subprocess
import sys
from datetime import date, timedelta
from io import StringIO
from zipfile import ZipFile

import pytest
from django.core.management import CommandError, call_command
from django.utils import timezone

from governance import verify
from governance.core.redaction.actions import withhold
from governance.meetings.actions import private_session
from governance.models import Access, Withholding
from tests.factories import governance as making
from tests.governance.reports.conftest import save
from tests.governance.support import marked_text


def run(command, output, *arguments):
    call_command(command, "--output", str(output), *arguments, stdout=StringIO())


def unpack(tmp_path, *arguments):
    run("inspection_pack", tmp_path / "pack.zip", *arguments)
    with ZipFile(tmp_path / "pack.zip") as archive:
        archive.extractall(tmp_path)
        return {name: archive.read(name).decode() for name in archive.namelist()}


def files_with(files, text):
    return {name for name, content in files.items() if text in content}


def test_briefing_note_writes_the_note_with_the_latest_date(send_board, tmp_path):
    save(send_board, title="The later note")
    save(send_board, title="The earlier note", as_at=date(2024, 10, 1))

    run("briefing_note", tmp_path / "note.HTML")

    assert "The later note" in (tmp_path / "note.HTML").read_text()


@pytest.mark.parametrize(
    ("command", "name", "arguments", "error"),
    [
        ("briefing_note", "note.txt", (), "must end in .pdf, .docx or .html"),
        ("briefing_note", "missing/note.html", (), "Cannot write"),
        ("inspection_pack", "pack.tar", (), "must end in .zip"),
        ("inspection_pack", "missing/pack.zip", (), "Cannot write"),
        ("inspection_pack", "pack.zip", ("--as-at", "2025-02-30"), "is not a date"),
    ],
)
def test_bad_arguments_get_an_error_and_write_nothing(send_board, tmp_path, command, name, arguments, error):
    save(send_board)

    with pytest.raises(CommandError, match=error):
        run(command, tmp_path / name, *arguments)

    assert list(tmp_path.iterdir()) == []


def test_briefing_note_says_when_there_is_none(db, tmp_path):
    with pytest.raises(CommandError, match="There is no briefing note"):
        run("briefing_note", tmp_path / "note.html")


def test_the_pack_links_to_every_file_and_stops_at_its_date(send_board, tmp_path):
    for days_ago, wording in ((10, "That the pool reopen."), (0, "That the library reopen.")):
        item = making.item(send_board, days_ago=days_ago)
        making.settle(send_board, making.record(send_board, item, wording=wording))
        making.minutes(send_board, item.meeting, f"Resolved: {wording}")

    files = unpack(tmp_path, "--as-at", str(timezone.localdate() - timedelta(days=5)))

    assert set(re.findall(r'(?:href|src)="([^"]+)"', files["index.html"])) == set(files) - {"index.html"}
    assert {name.partition("/")[0] for name in files_with(files, "pool reopen")} == {
        "decisions",
        "minutes",
        "ledger.jsonl",
    }
    assert files_with(files, "library reopen") == set()
    assert "Train staff" in files["plan.html"]


def test_the_pack_has_no_exempt_text_and_its_ledger_verifies(send_board, tmp_path):
    item = making.item(send_board)
    private_session.make_item_private(
        agenda_item=item,
        access=Access.NOT_FOR_PUBLICATION,
        public_title="A placement",
        closed_reason="It is about one child.",
        by=send_board.clerk,
    )
    making.settle(
        send_board, making.record(send_board, item, wording="That Sam Jones be placed.", reasons="Sam Jones is nine.")
    )
    save(send_board, purpose="An unpublished note about Sam Jones.")

    files = unpack(tmp_path)

    assert files_with(files, "Sam Jones") == files_with(files, item.title) == set()
    assert files_with(files, "A placement") == files_with(files, "It was agreed.") != set()
    assert verify.main([str(tmp_path / "ledger.jsonl")]) == 0


def test_the_pack_has_no_withheld_text_and_verifies_with_its_own_script(
    send_board, monitoring, tmp_path, tmp_path_factory
):
    rows = marked_text.create_marked_rows(send_board)
    assert len(files_with(unpack(tmp_path_factory.mktemp("before")), marked_text.SECRET)) >= 4
    for row in rows:
        withhold(subject=row, ground=Withholding.Ground.PERSONAL, by=monitoring)

    files = unpack(tmp_path)

    assert files_with(files, marked_text.SECRET) == set()
    assert [name for name in files if "sam-jones" in name] == []
    subprocess.run([sys.executable, "-I", "verify.py", "ledger.jsonl"], cwd=tmp_path, check=True)
