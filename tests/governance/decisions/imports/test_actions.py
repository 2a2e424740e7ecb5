"""Importing past decisions from CSV."""

import io
from datetime import date
from pathlib import Path

import pytest
from django.core.management import call_command
from django.utils import timezone
from openpyxl import Workbook

from governance.audit import integrity
from governance.bodies.actions import registers
from governance.core.ledger import chain
from governance.decisions.imports import actions as decision_imports
from governance.decisions.imports.actions import ImportResult, import_decisions, parse_row
from governance.decisions.imports.decisions_table import read, read_file
from governance.exceptions import ActionError
from governance.models import Decision, LedgerEntry
from governance.states import Outcome
from signpost.inputs.exceptions import UnreadableInputError
from tests.errors import raises_code
from tests.factories.governance import BY, item
from tests.factories.workbooks import workbook as build_workbook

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

    budget = Decision.records.get(title="Dedicated Schools Grant 2019/20")
    assert str(result) == "2 added, 0 changed, 0 unchanged, 0 gone, 0 refused"
    assert (budget.basis, budget.outcome, str(budget.decided_on)) == ("imported", Outcome.APPROVED, "2019-06-18")
    assert budget.source == MINUTES
    assert timezone.localdate(budget.recorded_at) == timezone.localdate()
    assert not integrity.verify().problems


@pytest.mark.parametrize(
    ("name", "expected"),
    [
        ("date-column", [(date(2024, 3, 4), "12", "That it be approved")]),
        ("from-excel", [(date(2024, 3, 4), "", "That £500 be given")]),
        ("month-first", [(date(2024, 3, 4), "", "That it be approved"), (date(2024, 6, 18), "", "That it be noted")]),
    ],
)
def test_tables_as_clerks_save_them(send_board, name, expected):
    registers.get_or_create_body(name="Schools Forum", by=BY)

    call_command("import_decisions", str(Path(__file__).parent / "data" / f"decisions-{name}.csv"))

    assert (
        list(Decision.records.order_by("pk").values_list("current__decided_on", "minute_number", "wording")) == expected
    )


def test_a_workbook_is_read():
    workbook, file = Workbook(), io.BytesIO()
    workbook.active.append(["COMMITTEE", "Outcome", "Source", "Date", "Minute No."])
    workbook.active.append(["SEND Board", "Noted", "paper", date(2024, 3, 4), 4.1])
    workbook.active["E2"].number_format = "0.00"
    workbook.save(file)

    [row] = read(file)

    assert (row["body"], row["decided_on"], row["minute_number"]) == ("SEND Board", "2024-03-04", "4.10")


def test_command_names_ignored_columns(send_board, table, capsys):
    text = "Body,Outcome,Source,Title,Subject,Officer\nSEND Board,noted,paper,Budget,Money,Sam\n"

    call_command("import_decisions", str(table(text)))

    assert capsys.readouterr().out.splitlines() == [
        "These columns are ignored: “Subject”, “Officer”.",
        "1 added, 0 changed, 0 unchanged, 0 gone, 0 refused",
    ]


def test_retyped_values_are_matched(send_board):
    body = registers.get_or_create_body(name="Children’s Health and Care Board", by=BY)

    row = parse_row(
        {"body": "children's  health & care board", "outcome": "NOTED.", "source": "paper", "minute_number": "14.0"}
    )

    assert (row.body, row.outcome, row.minute_number) == (body, Outcome.NOTED, "14")


def test_import_is_idempotent(send_board, table):
    import_decisions(table=read_file(table(TABLE)), by=BY)

    again = import_decisions(table=read_file(table(TABLE)), by=BY)

    assert (again.added, again.unchanged) == (0, 2)
    assert Decision.records.count() == 2


@pytest.mark.parametrize("minute", ["14.0", "1.40E+01", "\uff11\uff14"])
def test_a_table_saved_another_way_adds_no_duplicates(send_board, table, minute):
    import_decisions(table=read_file(table(TABLE)), by=BY)
    resaved = TABLE.replace(",14,", f",{minute},").replace(" the ", "\u00a0the ")

    assert import_decisions(table=read_file(table(resaved)), by=BY) == ImportResult(unchanged=2)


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
    assert set(Decision.records.values_list("body", flat=True)) == {send_board.body.pk}


def test_a_dry_run_leaves_nothing_behind(send_board, table):
    result = import_decisions(table=read_file(table(TABLE)), by=BY, dry_run=True)

    assert result.added == 2
    assert not Decision.records.exists()


def test_edition_is_found_by_title_or_slug(send_board, edition):
    row = {"body": "send board", "outcome": "Approved", "source": "paper", "document": edition.document.title}

    assert parse_row(row | {"edition": edition.slug}).edition == edition
    with raises_code(ActionError, "edition_unknown"):
        parse_row(row | {"edition": "1999"})


@pytest.mark.parametrize(
    ("text", "because"),
    [
        (b"name,date\n", "missing: body, outcome, source"),
        (b"", "is empty"),
        (b"body,outcome,source\n", "headings but no decisions"),
        (b"body,outcome,source,Date,Decision date\n", "“Date” and “Decision date” mean the same"),
        (b"body,outcome,source,date\nA,noted,paper,18/6/2024\nA,noted,paper,6/18/2024\n", "two orders"),
        (b"body,outcome,source\nBoard,noted,pa\0per\n", "is not text at line 2"),
        (b'body,outcome,source\n"Board,noted,paper\n', "Line 2 has a quotation mark that is not closed"),
    ],
)
def test_unreadable_file_is_rejected(tmp_path, text, because):
    file = tmp_path / "decisions.csv"
    file.write_bytes(text)

    with pytest.raises(UnreadableInputError, match=because):
        read_file(file)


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
        pytest.param(f"SEND Board,{'x' * 50_001},Approved,,3,,paper", "The title has more than 50,000", id="long"),
        ("SEND Board,Budget,Approved,0001-01-01,3,,paper", "is before 1900. Use a 4-digit year"),
        ("SEND Board,Budget,Approved,June 2019,3,,paper", "is not a UK date"),
        ("SEND Board,#REF!,Approved,2019-06-18,3,,paper", "title: “#REF!” is a spreadsheet error"),
        ("SEND Board,\x1b[32mBudget,Approved,2019-06-18,3,,paper", "control characters"),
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
        "SEND Board,noted,paper,Report,,June 2019\n"
    )

    result = import_decisions(table=read_file(table(lines)), by=BY, say=messages.append)

    assert (result.added, result.refused) == (1, 2)
    assert messages[0].startswith("refused line 2: The row has 8 cells but there are 6 headings")
    assert messages[1].startswith("refused line 4: decided_on and date_stated are both filled in")


def make_rows(count):
    """Return `count` rows. The third has an unknown body."""
    lines = [f"SEND Board,Item {number},Approved,2019-06-18,{number},,paper" for number in range(1, count + 1)]
    if count > 2:
        lines[2] = lines[2].replace("SEND", "No Such")
    return read(io.BytesIO("\n".join(["Body,Title,Outcome,Decided_on,Minute_number,Wording,Source", *lines]).encode()))


def test_interrupted_import_can_be_resumed(send_board, monkeypatch):
    monkeypatch.setattr(decision_imports, "BATCH_SIZE", 4)
    messages: list[str] = []

    def interrupt(table):
        yield from table[:6]
        raise KeyboardInterrupt

    with pytest.raises(KeyboardInterrupt):
        import_decisions(table=make_rows(10), by=BY, say=messages.append, progress=interrupt)

    assert Decision.records.count() == 3  # the first four rows without the third
    assert [line.split(":")[0] for line in messages] == ["refused line 4"]
    again = import_decisions(table=make_rows(10), by=BY)
    assert (again.added, again.unchanged, again.refused) == (6, 3, 1)
    assert Decision.records.count() == 9
    assert not integrity.verify().problems


def test_other_writes_can_happen_between_batches(send_board, monkeypatch):
    monkeypatch.setattr(decision_imports, "BATCH_SIZE", 4)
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
    monkeypatch.setattr(decision_imports, "BATCH_SIZE", 1)
    table = make_rows(2)
    messages: list[str] = []

    result = import_decisions(
        table=[*table, table[0], table[1] | {"outcome": "Noted", decision_imports.LINE: "5"}],
        by=BY,
        say=messages.append,
        dry_run=dry_run,
    )

    assert (result.added, result.unchanged, result.refused) == (2, 1, 1)
    assert messages == ["refused line 5: Line 3 has different details for the same decision. Keep the correct row."]
    assert Decision.records.count() == (0 if dry_run else 2)


@pytest.mark.parametrize(("number_format", "shown"), [("mmm-yy", "March 2024"), ("yyyy", "2024")])
def test_no_day_is_invented_for_a_month_or_year(send_board, number_format, shown):
    rows = [["SEND Board", "Noted", "paper", "Budget", date(year, 3, 1)] for year in (2024, 2023)]
    for heading, refused in (("Date", 2), ("Date stated", 1)):
        file = build_workbook(
            f"Body|Outcome|Source|Title|{heading}", *rows, formats=dict.fromkeys(["E2", "E3"], number_format)
        )
        assert import_decisions(table=read(file), by=BY).refused == refused

    assert list(Decision.records.values_list("current__decided_on", "date_stated")) == [(None, shown)]


def test_link_is_the_source_and_hidden_rows_are_named(send_board):
    rows, warnings = ["Body|Outcome|Source|Title", "SEND Board|Noted|Minutes|Earlier"], []
    import_decisions(table=read(build_workbook(*rows)), by=BY)
    file = build_workbook(
        *rows, "|Noted||New", "|Noted||Draft", merged=["A2:A4", "C2:C4"], links={"C2": MINUTES}, hidden=[4]
    )

    import_decisions(table=read(file, warnings.append), by=BY)

    assert sorted(Decision.records.values_list("title", "source")) == [("Earlier", "Minutes"), ("New", MINUTES)]
    assert warnings[0].endswith("left out: 4.")


def test_a_hidden_column_does_not_reach_the_ledger():
    with raises_code(UnreadableInputError, "hidden_column"):
        read(build_workbook("Body|Outcome|Source|Wording", "SEND Board|Noted|paper|Draft", hidden=["D"]))


def test_a_total_or_another_form_of_an_accent_is_not_another_decision(send_board, table):
    text = "Body,Outcome,Source,Title\nSEND Board,Noted,paper,Café\nSEND Board,Noted,paper,Cafe\u0301\nTotal,2\n"

    assert import_decisions(table=read_file(table(text)), by=BY) == ImportResult(added=1, unchanged=1)
