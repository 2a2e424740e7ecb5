"""Every change is in the chain, and verification reports tampering."""

import contextlib
import json
import stat

import pytest
from django.core.management import CommandError, call_command
from django.db import DatabaseError, connection, transaction
from hypothesis import given
from hypothesis import strategies as st
from wagtail.models import Page

from governance import verify
from governance.audit import integrity
from governance.core.files import storage
from governance.core.ledger import chain, triggers
from governance.core.ledger.actors import Command, Migration, System, declare_actor
from governance.core.ledger.canonical_json import canonical, digest
from governance.core.ledger.serializers import GENESIS_HASH, HASHED_FIELDS
from governance.documents.actions import snapshots
from governance.models import Appointment, LedgerEntry, Person, Pin, PinnedFile
from tests import databases
from tests.factories import governance as making
from tests.factories.governance import BY, decide, record
from tests.governance.core.ledger.support import execute_without_triggers, export_ledger


@pytest.fixture(scope="module")
def module_data(submitted_edition_data):
    return submitted_edition_data


@pytest.fixture
def in_force(send_board, wellbeing, edition):
    decide(send_board, edition)
    decide(wellbeing, edition)
    return edition


def test_entries_are_chained_from_genesis(send_board, item):
    record(send_board, item)

    entries = list(LedgerEntry.objects.order_by("seq"))

    assert [entry.seq for entry in entries] == list(range(1, len(entries) + 1))
    assert [entry.previous for entry in entries] == [GENESIS_HASH, *(entry.hash for entry in entries[:-1])]


def test_hash_covers_eight_fields_and_payload_is_salted(send_board):
    entry = LedgerEntry.objects.order_by("seq").last()
    payload = json.loads(entry.payload.canonical)

    assert entry.hash == digest({key: getattr(entry, key) for key in HASHED_FIELDS})
    assert entry.payload_digest == digest(payload)
    assert len(payload["salt"]) == 32
    assert entry.at.endswith("Z")


def test_chain_holds_no_free_text_or_names(in_force):
    names = set(Person.objects.values_list("name", flat=True))

    for entry in LedgerEntry.objects.all():
        assert entry.actor.partition(":")[0] in {"person", "command"}
        assert entry.subject.replace(":", "").isalnum()
        assert not any(name in entry.payload.canonical for name in names)


class TestActor:
    """Every write needs a declared actor."""

    def entry(self, **changed):
        last = chain.head()
        defaults = {
            "seq": last.seq + 1,
            "version": 1,
            "at": last.at,
            "actor": "command:tests",
            "action": "test",
            "subject": "test:1",
            "payload_digest": "0" * 64,
            "previous": last.hash,
            "hash": "1" * 64,
        }
        return LedgerEntry(**defaults | changed)

    @pytest.mark.parametrize(
        ("actor", "named"),
        [
            (Command("import_decisions"), "command:import_decisions"),
            (Migration("governance.0003"), "migration:governance.0003"),
            (System("ledger"), "system:ledger"),
        ],
    )
    def test_non_person_actors(self, send_board, actor, named):
        with chain.write_transaction():
            chain.save_with_entry(Appointment.objects.first(), action="appointment.checked", by=actor)

        assert chain.head().actor == named

    @pytest.mark.parametrize("actor", ["", "somebody", "person:", "person:0", "person:x", "command:", "root:1"])
    def test_invalid_actor_is_rejected(self, send_board, actor):
        with pytest.raises(ValueError, match="not a valid actor"), transaction.atomic():
            chain.append(actor=actor, action="test", subject="test:1", payload={})

    @pytest.mark.parametrize("actor", ["", "command:tests", "person:1"])
    def test_undeclared_actor_is_rejected(self, send_board, actor):
        with pytest.raises(DatabaseError, match="the actor that the transaction declared"), transaction.atomic():
            self.entry(actor=actor).save(force_insert=True)

    def test_mismatched_actor_is_rejected(self, send_board):
        with (
            pytest.raises(DatabaseError, match="the actor that the transaction declared"),
            transaction.atomic(),
            declare_actor("command:tests"),
        ):
            self.entry(actor="person:1").save(force_insert=True)

    def test_declaration_ends_after_append(self, send_board):
        with transaction.atomic():
            chain.append(actor="command:tests", action="test", subject="test:1", payload={})
            with pytest.raises(DatabaseError), transaction.atomic():
                self.entry().save(force_insert=True)

        assert chain.head().action == "test"


class TestHistories:
    """The latest history row must match the ledger."""

    def problems(self):
        return " ".join(integrity.verify().problems)

    def test_altered_history_is_reported(self, send_board, edition):
        execute_without_triggers(
            "governance_historicaledition", "UPDATE governance_historicaledition SET title = 'Other'"
        )

        assert self.problems() == (f"edition:{edition.pk}: its latest history entry does not match the ledger: title.")

    def test_truncated_history_is_reported(self, send_board, edition, submission):
        execute_without_triggers(
            "governance_historicaledition",
            "DELETE FROM governance_historicaledition WHERE history_id ="
            " (SELECT max(history_id) FROM governance_historicaledition)",
        )

        assert "its latest history entry does not match the ledger: state." in self.problems()

    def test_missing_history_is_reported(self, send_board, edition):
        execute_without_triggers("governance_historicaledition", "DELETE FROM governance_historicaledition")

        assert self.problems() == f"edition:{edition.pk} is missing its history."


def test_ledger_verifies_after_adoption(in_force):
    report = integrity.verify()

    assert report.problems == ()
    assert report.differences == ()
    assert report.entries == LedgerEntry.objects.count()


TAMPERING = [
    ("governance_decision", "UPDATE governance_decision SET wording = 'No.'", "decision:{pk} does not match entry"),
    ("governance_decision", "UPDATE governance_decision SET outcome = 'rejected'", ": outcome."),
    (
        "governance_confirmation",
        "UPDATE governance_confirmation SET confirmed_at = '2020-01-01 10:00:00+00:00'",
        ": confirmed_at.",
    ),
    ("governance_confirmation", "DELETE FROM governance_confirmation", ", is missing."),
    (
        "governance_pin",
        "UPDATE governance_pin SET html = '<p>Other</p>'",
        "does not match its hash",
    ),
    ("governance_pin", 'UPDATE governance_pin SET content = \'{"title":"Other"}\'', ": content."),
    ("governance_pinauthor", "DELETE FROM governance_pinauthor", "pinauthor:"),
    ("governance_submission", "UPDATE governance_submission SET state = 'withdrawn'", ": state."),
    ("governance_edition", "UPDATE governance_edition SET state = 'adopted'", ": state."),
    ("governance_appointment", "UPDATE governance_appointment SET post = 'chair'", ": post."),
    ("governance_person", "UPDATE governance_person SET user_id = NULL", ": user_id."),
    ("governance_routestage", "UPDATE governance_routestage SET accepts = '[\"noted\"]'", ": accepts."),
    ("governance_routestage", "UPDATE governance_routestage SET notice_days = 0", ": notice_days."),
    ("governance_body", "UPDATE governance_body SET official_record = 'elsewhere'", ": official_record."),
    ("governance_ledgerentry", "UPDATE governance_ledgerentry SET actor = 'person:999' WHERE seq = 3", "Entry 3 ("),
    (
        "governance_ledgerpayload",
        "UPDATE governance_ledgerpayload SET canonical = '{}' WHERE entry_id = 3",
        "Entry 3 (",
    ),
    (
        "governance_ledgerpayload",
        "DELETE FROM governance_ledgerpayload WHERE entry_id = 3",
        "is missing its recorded data",
    ),
]


@pytest.mark.release
def test_tampering_is_reported(send_board, edition):
    decision = decide(send_board, edition)

    for table, change, expected in TAMPERING:
        with databases.rolled_back():
            execute_without_triggers(table, change)

            assert expected.format(pk=decision.pk) in " ".join(integrity.verify().problems), change


@pytest.mark.parametrize("table", ["governance_decision", "governance_person", "governance_ledgerentry"])
def test_dropped_triggers_are_reported(send_board, table):
    names = making.drop_triggers(table)

    (problem,) = integrity.verify().problems

    assert problem.startswith(f"{table} is not protected")
    assert all(name in problem for name in names)


UNREADABLE = [
    "UPDATE governance_decision SET quorum = 'no json'",
    "UPDATE governance_decision SET decided_on = 'someday'",
    "UPDATE governance_decision SET recorded_at = 'someday'",
    "UPDATE governance_pin SET content = 'no json'",
    "UPDATE governance_ledgerpayload SET canonical = 'no json' WHERE entry_id = 3",
    "UPDATE governance_ledgerentry SET version = 'one' WHERE seq = 3",
    "UPDATE governance_ledgerpayload SET canonical = X'FFFE' WHERE entry_id = 3",
]


@pytest.mark.release
@pytest.mark.only_on("sqlite", reason="PostgreSQL takes no such values")
def test_unreadable_values_are_reported(send_board, edition, tmp_path):
    decide(send_board, edition)

    for change in UNREADABLE:
        table = change.split()[1]
        with databases.rolled_back():
            execute_without_triggers(table, "PRAGMA ignore_check_constraints = ON")
            try:
                with contextlib.suppress(DatabaseError):  # the table may reject the type itself
                    execute_without_triggers(table, change)
                    assert not integrity.verify().is_whole, change
                    export_ledger(tmp_path)
            finally:
                execute_without_triggers(table, "PRAGMA ignore_check_constraints = OFF")


@pytest.mark.only_on("sqlite", reason="PostgreSQL takes no such values")
def test_binary_entry_is_reported_and_not_exported(send_board, tmp_path):
    execute_without_triggers("governance_ledgerentry", "UPDATE governance_ledgerentry SET at = X'FFFE' WHERE seq = 3")

    assert any(sentence.startswith("Entry 3 (") for sentence in integrity.verify().problems)
    with pytest.raises(CommandError, match="An entry is unreadable"):
        call_command("ledger", "export", tmp_path / "ledger.jsonl")
    assert not list(tmp_path.iterdir())


def test_row_without_entry_is_reported(send_board, item):
    record(send_board, item)
    columns = "decision_id, confirmed_at, confirmed_by_id"
    with connection.cursor() as cursor, declare_actor("command:tests"):
        cursor.execute(
            f"INSERT INTO governance_confirmation ({columns}, manner, sheet_sha256)"
            " SELECT id, recorded_at, recorded_by_id, 'chair', '' FROM governance_decision"
        )

    assert any("is not in the ledger" in problem for problem in integrity.verify().problems)


def test_truncated_ledger_is_detected(send_board, item):
    record(send_board, item)
    last = LedgerEntry.objects.order_by("seq").last()

    execute_without_triggers(
        "governance_ledgerpayload", "DELETE FROM governance_ledgerpayload WHERE entry_id >= %s", last.seq - 1
    )
    execute_without_triggers(
        "governance_ledgerentry", "DELETE FROM governance_ledgerentry WHERE seq >= %s", last.seq - 1
    )

    assert not integrity.verify().is_whole


def test_missing_entry_is_reported(send_board):
    execute_without_triggers("governance_ledgerpayload", "DELETE FROM governance_ledgerpayload WHERE entry_id = 2")
    execute_without_triggers("governance_ledgerentry", "DELETE FROM governance_ledgerentry WHERE seq = 2")

    assert "Entry 2 is missing from the ledger." in integrity.verify().problems


def test_altered_attachment_is_reported(send_board, submission):
    sha256 = storage.store(b"the plan")
    file = PinnedFile(pin=submission.pin, name="plan.txt", media_type="text/plain", size=8, sha256=sha256)
    chain.save_with_entry(file, action="pin.file", by=BY)
    assert integrity.verify().is_whole

    storage.path(sha256).chmod(0o644)
    storage.path(sha256).write_bytes(b"another plan")

    assert integrity.verify().problems == (
        f"pinnedfile:{file.pk} (plan.txt): the file is missing or has been altered.",
    )
    storage.path(sha256).unlink()


def test_altered_page_is_a_difference_not_a_failure(in_force):
    page = Page.objects.get(pk=in_force.page_id).specific
    type(page).objects.filter(pk=page.pk).update(summary="Every child is charged.")

    report = integrity.verify()

    assert report.is_whole
    assert len(report.differences) == 1
    assert f"Page {page.pk} differs from the adopted version" in report.differences[0]


def test_export_format(send_board, item, tmp_path):
    record(send_board, item)

    *lines, last = export_ledger(tmp_path).splitlines()

    entries = [json.loads(line) for line in lines]
    assert [canonical(entry) for entry in entries] == lines
    assert all(set(entry) == {*HASHED_FIELDS, "hash", "payload"} for entry in entries)
    checkpoint = json.loads(last)
    assert checkpoint["checkpoint"]["head"] == entries[-1]["hash"] == chain.head().hash
    assert checkpoint["checkpoint"]["count"] == len(entries)
    assert checkpoint["hash"] == digest({key: checkpoint[key] for key in ("checkpoint", "file_sha256")})


def test_independent_verifier_accepts_export(in_force, tmp_path):
    data = export_ledger(tmp_path)

    assert verify.check(data).findings == []
    assert verify.check(data, checkpoint=chain.head().hash).findings == []


def test_any_flipped_byte_is_detected(send_board, tmp_path):
    data = export_ledger(tmp_path)

    @given(st.integers(0, len(data) - 1), st.integers(1, 255))
    def flip(place, bits):
        flipped = bytearray(data)
        flipped[place] ^= bits
        with contextlib.suppress(verify.UnreadableError):
            assert verify.check(bytes(flipped)).findings

    flip()


@pytest.mark.everyday
def test_an_entry_without_its_payload_is_exported_as_withheld(send_board, tmp_path):
    execute_without_triggers("governance_ledgerpayload", "DELETE FROM governance_ledgerpayload WHERE entry_id = 2")

    data = export_ledger(tmp_path)

    assert json.loads(data.splitlines()[1])["withheld"] == "not held"
    assert verify.check(data).findings == []


def tamper_with_terms(before):
    execute_without_triggers(
        "governance_terms", "UPDATE governance_terms SET clause = 'paragraph 7' WHERE body_id = %s", before.body.pk
    )


class TestCommand:
    def run(self, capsys, *arguments):
        """Run the command and return its exit status and output lines."""
        try:
            call_command("ledger", *arguments)
            status = 0
        except SystemExit as end:
            status = end.code
        except CommandError as error:
            status = error.returncode
        return status, capsys.readouterr().out.splitlines()

    def test_verify_intact_ledger(self, send_board, capsys):
        assert self.run(capsys, "verify") == (
            0,
            [f"{LedgerEntry.objects.count()} entries, whole. Head {chain.head().hash}"],
        )

    def test_quiet_prints_only_failures(self, send_board, capsys):
        assert self.run(capsys, "verify", "--quiet") == (0, [])

        tamper_with_terms(send_board)
        status, lines = self.run(capsys, "verify", "--quiet")
        assert (status, len(lines)) == (1, 2)

    def test_last_check_is_saved(self, send_board, capsys, settings):
        assert integrity.load_last_check() is None

        self.run(capsys, "verify", "--quiet")
        whole = integrity.load_last_check()
        tamper_with_terms(send_board)
        self.run(capsys, "verify")
        broken = integrity.load_last_check()

        assert whole.report == integrity.Report(LedgerEntry.objects.count(), chain.head().hash, (), ())
        assert f"no problems found in {whole.report.entries} entries" in whole.sentence
        assert broken.at > whole.at
        assert "the integrity check failed" in broken.sentence
        file = settings.DATA_DIR / "checkpoints" / "last-check.json"
        assert stat.S_IMODE(file.stat().st_mode) == 0o600

    @pytest.mark.parametrize("damaged", ["", "{}", "[]", '{"at": "yesterday"}'])
    def test_unreadable_last_check_is_none(self, send_board, settings, damaged):
        integrity.save_last_check(integrity.verify())
        (settings.DATA_DIR / "checkpoints" / "last-check.json").write_text(damaged)

        assert integrity.load_last_check() is None

    def test_verify_broken_ledger(self, send_board, capsys):
        tamper_with_terms(send_board)

        status, lines = self.run(capsys, "verify")

        assert status == 1
        assert lines[0].endswith(": clause.")
        assert "broken, 1 finding." in lines[-1]

    @pytest.mark.everyday
    def test_export(self, send_board, capsys, tmp_path):
        file = tmp_path / "out.ndjson"

        assert self.run(capsys, "export", str(file))[0] == 0
        assert self.run(capsys, "export", str(file))[0] == 0
        assert verify.check(file.read_bytes()).findings == []
        assert [each.name for each in tmp_path.iterdir()] == ["out.ndjson"]

    def test_an_export_that_cannot_be_written(self, send_board, capsys, tmp_path):
        assert self.run(capsys, "export", str(tmp_path / "missing" / "out.ndjson"))[0] == 2
        assert self.run(capsys, "export", str(tmp_path))[0] == 2

    def test_tables(self, db, capsys):
        status, lines = self.run(capsys, "tables")

        assert status == 0
        assert [line.split()[0] for line in lines[:-1]] == [standing.table for standing in triggers.table_statuses()]
        assert all(line.endswith(" guarded") for line in lines[:-1])

    def test_tables_with_missing_trigger(self, db, capsys):
        on_table = ' ON "governance_pin"' if connection.vendor == "postgresql" else ""
        name = "governance_append_only" if connection.vendor == "postgresql" else "governance_pin_no_update"
        with connection.cursor() as cursor:
            cursor.execute(f'DROP TRIGGER "{name}"{on_table}')

        status, lines = self.run(capsys, "tables")

        assert status == 1
        assert "governance_pin NOT GUARDED" in lines


def test_snapshot_matches_its_fingerprint(submission):
    pin = Pin.objects.get()

    assert snapshots.fingerprint(pin) == pin.fingerprint
    assert snapshots.validate_integrity(pin) == []
