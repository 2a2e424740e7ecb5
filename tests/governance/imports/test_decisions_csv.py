"""Importing past decisions from CSV."""

import io
from datetime import date

import pytest
from django.core.management import call_command
from django.utils import timezone

from governance.audit import integrity
from governance.bodies.actions import registers
from governance.exceptions import ActionError
from governance.imports.actions import decisions_csv
from governance.imports.actions.decisions_csv import ImportResult, import_decisions, parse_row, read, read_file
from governance.ledger import chain
from governance.models import Decision, LedgerEntry
from governance.states import Outcome
from signpost.inputs.exceptions import UnreadableInputError
from tests.errors import raises_code
from tests.factories.governance import BY, item

MINUTES = "https://moderngov.example.org/ieListDocuments.aspx?CId=12&MId=345"
TABLE = f"""Body,Title,Outcome,Decided_on,Minute_number,Wording,Source
SEND Board,Dedicated Schools Grant 2019/20,Approved,18/06/2019,14,That the budget be approved.,{MINUTES}
SEND Board,Visit of the inspectors,noted,2019-09-17,22,,{MINUTES}
"""


@pytest.fixture(scope="module")
def module_data(one_board):
    return one_board


@pytest.fixture
def table(tmp_path):
    def write_csv(text):
        file = tmp_path / "decisions.csv"
        file.write_text(text, encoding="utf-8")
        return file

    return write_csv


def test_import_stores_source_and_actual_recording_date(send_board, table):
    result = import_decisions(table=read_file(table(TABLE)), by=BY)

    budget = Decision.objects.get(title="Dedicated Schools Grant 2019/20")
    assert str(result) == "2 added, 0 changed, 0 unchanged, 0 gone, 0 refused"
    assert (budget.basis, budget.outcome, str(budget.decided_on)) == ("imported", Outcome.APPROVED, "2019-06-18")
    assert budget.source == MINUTES
    assert timezone.localdate(budget.recorded_at) == timezone.localdate()
    assert not integrity.verify().problems


def test_spreadsheet_separators_and_date_formats_are_accepted(table):
    written = "Body;Outcome;Source;Decided on\n; ;;\nSEND Board;Approved;a paper;{}\n"

    for day in ("18 June 2019", "18.06.2019", "18-Jun-2019", "2019-06-18"):
        (row,) = read_file(table(written.format(day)))
        assert (row["body"], decisions_csv.parse_date(row["decided_on"])) == ("SEND Board", date(2019, 6, 18))


def test_import_is_idempotent(send_board, table):
    import_decisions(table=read_file(table(TABLE)), by=BY)

    again = import_decisions(table=read_file(table(TABLE)), by=BY)

    assert (again.added, again.unchanged) == (0, 2)
    assert Decision.objects.count() == 2


def test_three_bad_rows_are_named_and_the_others_kept(send_board, table):
    bad = (
        "No Such Board,Budget,Approved,2019-06-18,1,,paper\n"
        "SEND Board,Budget,Maybe,2019-06-18,2,,paper\n"
        "SEND Board,Budget,Approved,31/02/2019,3,,paper\n"
    )
    messages: list[str] = []

    result = import_decisions(table=read_file(table(TABLE + bad)), by=BY, say=messages.append)

    assert result == ImportResult(added=2, refused=3)
    assert [line.split(":")[:2] for line in messages] == [
        ["refused line 4", " body"],
        ["refused line 5", " outcome"],
        ["refused line 6", " decided_on"],
    ]


def test_future_date_is_rejected(send_board, table):
    messages: list[str] = []
    import_decisions(table=read_file(table(TABLE.replace("2019-09-17", "2999-09-17"))), by=BY, say=messages.append)

    assert messages == ["refused line 3: The date cannot be in the future."]


def test_a_decision_dated_before_its_meeting_is_refused_by_its_row(send_board, table):
    meeting = item(send_board, days_ago=30).meeting
    meeting.modern_gov_id = 345
    with chain.write_transaction():
        chain.save_with_entry(meeting, action="meeting.imported", by=BY)
    text = (
        "body,title,outcome,decided_on,meeting_on,source\n"
        "SEND Board,Budget,Approved,2019-06-17,2019-06-18,paper\n"
        f"SEND Board,Fees,Approved,2019-06-18,,{MINUTES}\n"
        "SEND Board,Visit,Approved,2019-06-18,2019-06-18,paper\n"
    )
    messages: list[str] = []

    result = import_decisions(table=read_file(table(text)), by=BY, say=messages.append)

    assert (result.added, result.refused) == (1, 2)
    assert messages[0].startswith(
        "refused line 2: The decision is dated 17 June 2019, before its meeting on 18 June 2019."
    )
    assert messages[1].startswith("refused line 3: The decision is dated 18 June 2019, before its meeting on")


def test_existing_decision_is_not_overwritten(send_board, table):
    import_decisions(table=read_file(table(TABLE)), by=BY)
    messages: list[str] = []

    result = import_decisions(table=read_file(table(TABLE.replace("noted", "rejected"))), by=BY, say=messages.append)

    assert result == ImportResult(unchanged=1, refused=1)
    assert "already imported with different details (noted" in messages[0]


def test_body_is_found_by_former_name(send_board, table):
    send_board.body.name = "Inclusion Board"
    registers.save_record(row=send_board.body, by=BY)

    assert import_decisions(table=read_file(table(TABLE)), by=BY).added == 2
    assert set(Decision.objects.values_list("body", flat=True)) == {send_board.body.pk}


def test_a_dry_run_leaves_nothing_behind(send_board, table):
    result = import_decisions(table=read_file(table(TABLE)), by=BY, dry_run=True)

    assert result.added == 2
    assert not Decision.objects.exists()


def test_edition_is_found_by_title_or_slug(send_board, edition):
    row = {"body": "send board", "outcome": "Approved", "source": "paper", "document": edition.document.title}

    assert parse_row(row | {"edition": edition.slug}).edition == edition
    with raises_code(ActionError, "edition_unknown"):
        parse_row(row | {"edition": "1999"})


@pytest.mark.parametrize(
    ("text", "because"),
    [
        (b"name,date\n", "missing: body, outcome, source"),
        (b"", "missing: body, outcome, source"),
        ("body,outcome,source\nBoard,approved,café\n".encode("latin-1"), "not in UTF-8"),
        (b'body,outcome,source\n"Board,approved,paper\n', "in line 2 a quotation mark is missing"),
        (b'body,outcome,source\nBoard,approved,"' + b"x" * 100_001 + b'"\n', "Line 2 has a cell with more than"),
    ],
)
def test_unreadable_file_is_rejected(tmp_path, text, because):
    file = tmp_path / "decisions.csv"
    file.write_bytes(text)

    with pytest.raises(UnreadableInputError, match=because):
        list(read_file(file))


def test_command_prints_counts_and_exits_with_1(send_board, table, capsys):
    with pytest.raises(SystemExit) as stopped:
        call_command("import_decisions", str(table(TABLE + "Nobody,Budget,Approved,,,,paper\n")))

    assert stopped.value.code == 1
    assert capsys.readouterr().out.splitlines()[-1] == "2 added, 0 changed, 0 unchanged, 0 gone, 1 refused"


def test_the_command_says_when_there_is_no_file(db, tmp_path, capsys):
    with pytest.raises(SystemExit) as stopped:
        call_command("import_decisions", str(tmp_path / "none.csv"))

    assert stopped.value.code == 2


@pytest.mark.parametrize(
    ("row", "because"),
    [
        (
            f"SEND Board,{'Budget ' * 60},Approved,2019-06-18,3,,paper",
            "The title has 419 characters and the limit is 255.",
        ),
        (
            f"SEND Board,Budget,Approved,2019-06-18,3,,{'x' * 301}",
            "The source has 301 characters and the limit is 300.",
        ),
        ("SEND Board,Budget,Approved,2019-06-18,123456789012345678901,,paper", "The minute number has 21 characters"),
        ("SEND Board,Budget,Approved,0001-01-01,3,,paper", "is before 1900. Use a 4-digit year"),
        ("SEND Board,Budget,Approved,18/06/19,3,,paper", "is not a date. Use a 4-digit year"),
        ("SEND Board,Budget,Approved,9999-12-31,3,,paper", "The date cannot be in the future."),
        ("SEND Board,Budget,Approved,2019-06-18,3,,javascript:alert(1)", "a URL that starts with https://"),
    ],
)
def test_invalid_row_is_rejected_and_others_imported(send_board, table, row, because):
    messages: list[str] = []

    result = import_decisions(table=read_file(table(f"{TABLE}{row}\n")), by=BY, say=messages.append)

    assert (result.added, result.refused) == (2, 1)
    assert messages[0].startswith("refused line 4: ")
    assert because in messages[0]


def test_extra_cells_and_two_dates_are_rejected(send_board, table):
    messages: list[str] = []
    lines = (
        "Body,Outcome,Source,Title,Decided_on,Date_stated\n"
        "SEND Board,noted,paper,Budget,2019-06-18,,to save, and more\n"
        "\n"
        "SEND Board,noted,paper,Visit,2019-06-18,June 2019\n"
        "SEND Board,noted,paper,Report,,June 2019,,\n"
    )

    result = import_decisions(table=read_file(table(lines)), by=BY, say=messages.append)

    assert (result.added, result.refused) == (1, 2)
    assert messages[0].startswith("refused line 2: The row has more cells than headings: “to save, and more”")
    assert messages[1].startswith("refused line 4: decided_on and date_stated are both filled in")


@pytest.mark.parametrize("broken", ["\x00", "\ud800"])
@pytest.mark.parametrize("column", ["Wording", "A column of our own"])
def test_invalid_character_rejects_the_file(send_board, broken, column):
    lines = f"Body,Outcome,Source,Title,{column}\nSEND Board,noted,paper,One,\nSEND Board,noted,paper,Two,a{broken}b\n"

    with pytest.raises(UnreadableInputError, match="Line 3 contains an invalid character"):
        import_decisions(table=read(io.StringIO(lines)), by=BY, dry_run=True)

    assert not Decision.objects.exists()


def make_rows(count):
    """Return `count` rows. The third has an unknown body."""
    lines = [f"SEND Board,Item {number},Approved,2019-06-18,{number},,paper" for number in range(1, count + 1)]
    if count > 2:
        lines[2] = lines[2].replace("SEND", "No Such")
    return list(read(io.StringIO("Body,Title,Outcome,Decided_on,Minute_number,Wording,Source\n" + "\n".join(lines))))


def test_interrupted_import_can_be_resumed(send_board, monkeypatch):
    monkeypatch.setattr(decisions_csv, "BATCH_SIZE", 4)
    messages: list[str] = []

    def interrupt(table):
        yield from table[:6]
        raise KeyboardInterrupt

    with pytest.raises(KeyboardInterrupt):
        import_decisions(table=make_rows(10), by=BY, say=messages.append, progress=interrupt)

    assert Decision.objects.count() == 3  # the first four rows without the third
    assert [line.split(":")[0] for line in messages] == ["refused line 4"]
    again = import_decisions(table=make_rows(10), by=BY)
    assert (again.added, again.unchanged, again.refused) == (6, 3, 1)
    assert Decision.objects.count() == 9
    assert not integrity.verify().problems


def test_other_writes_can_happen_between_batches(send_board, monkeypatch):
    monkeypatch.setattr(decisions_csv, "BATCH_SIZE", 4)
    written = []

    def watched(table):
        for number, row in enumerate(table):
            if number and not number % 4:
                written.append(LedgerEntry.objects.count())
                item(send_board)  # an unrelated write
            yield row

    result = import_decisions(table=make_rows(10), by=BY, progress=watched)

    assert len(written) == 2
    assert result.added == 9
    assert not integrity.verify().problems


@pytest.mark.parametrize("dry_run", [True, False])
def test_duplicate_rows_are_handled_alike_in_dry_run(send_board, monkeypatch, dry_run):
    monkeypatch.setattr(decisions_csv, "BATCH_SIZE", 1)
    table = make_rows(2)
    messages: list[str] = []

    result = import_decisions(
        table=[*table, table[0], table[1] | {"outcome": "Noted", decisions_csv.LINE: "5"}],
        by=BY,
        say=messages.append,
        dry_run=dry_run,
    )

    assert (result.added, result.unchanged, result.refused) == (2, 1, 1)
    assert messages == ["refused line 5: Line 3 has different details for the same decision. Keep the correct row."]
    assert Decision.objects.count() == (0 if dry_run else 2)
