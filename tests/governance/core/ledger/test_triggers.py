"""Append-only data is protected in Python and in SQL, on SQLite and PostgreSQL."""

import pytest
from django.core.checks import run_checks
from django.core.management import CommandError, call_command
from django.db import DatabaseError, IntegrityError, connection, transaction
from django.utils import timezone
from wagtail.models import Revision

from governance.approvals.actions import historic
from governance.audit import integrity
from governance.core.ledger import actors, triggers
from governance.core.ledger import registry as ledger_registry
from governance.models import Body, Decision, Edition, LedgerEntry, Meeting, Person, Pin, Seat
from governance.models.base import UngovernedWriteError
from governance.states import EditionState
from tests.factories import governance as making
from tests.factories.governance import BY, decide, record
from tests.governance.support import marked_text


@pytest.fixture(scope="module")
def module_data(submitted_edition_data):
    return submitted_edition_data


@pytest.fixture
def filled(send_board, wellbeing, edition):
    """Adopt an edition, to put rows in the append-only tables."""
    decide(send_board, edition)
    decide(wellbeing, edition)


def sql(statement, *parameters):
    with transaction.atomic(), connection.cursor() as cursor:
        cursor.execute(statement, parameters)


def filled_tables():
    with connection.cursor() as cursor:
        for table in (model._meta.db_table for model in ledger_registry.append_only_models()):
            cursor.execute(f'SELECT count(*) FROM "{table}"')
            if cursor.fetchone()[0]:
                yield table


def columns_of(table):
    with connection.cursor() as cursor:
        return [column.name for column in connection.introspection.get_table_description(cursor, table)]


def test_update_and_delete_are_rejected(filled):
    tables = list(filled_tables())

    assert {"governance_decision", "governance_pin", "governance_ledgerentry", "governance_historicaledition"} < set(
        tables
    )
    for table in tables:
        for column in columns_of(table):
            with pytest.raises(DatabaseError, match="append-only"):
                sql(f'UPDATE "{table}" SET "{column}" = "{column}"')
        with pytest.raises(DatabaseError, match="append-only"):
            sql(f'DELETE FROM "{table}"')


@pytest.mark.only_on("postgresql", reason="SQLite has no TRUNCATE")
def test_truncate_is_rejected(filled):
    sql("SET CONSTRAINTS ALL IMMEDIATE")
    for table in filled_tables():
        with pytest.raises(DatabaseError, match="append-only"):
            sql(f'TRUNCATE "{table}" CASCADE')


@pytest.mark.only_on("sqlite", reason="INSERT OR REPLACE is SQLite's")
def test_insert_or_replace_is_rejected(filled):
    for table in filled_tables():
        listed = ", ".join(f'"{column}"' for column in columns_of(table))
        with pytest.raises(DatabaseError, match="append-only"), actors.declare_actor("person:1"):
            sql(f'INSERT OR REPLACE INTO "{table}" ({listed}) SELECT {listed} FROM "{table}" LIMIT 1')


@pytest.mark.only_on("sqlite", reason="INSERT OR REPLACE is SQLite's")
@pytest.mark.parametrize("key", ["hash", "previous"])
def test_replace_by_unique_key_is_rejected(submission, key):
    columns = [column for column in columns_of("governance_ledgerentry") if column != "seq"]
    listed = ", ".join(f'"{column}"' for column in columns)
    changed = ", ".join(f'"{column}"' if column in {key} else f"'x' || \"{column}\"" for column in columns)

    with pytest.raises(DatabaseError, match="append-only"):
        sql(
            f"INSERT OR REPLACE INTO governance_ledgerentry (seq, {listed}) SELECT 9999, {changed} FROM governance_ledgerentry LIMIT 1"
        )


@pytest.mark.only_on("sqlite", reason="INSERT OR REPLACE is SQLite's")
def test_replace_by_rowid_is_rejected(submission):
    columns = [column for column in columns_of("governance_ledgerentry") if column not in {"seq", "hash", "previous"}]
    listed = ", ".join(columns)

    with pytest.raises(DatabaseError, match="append-only"):
        sql(
            f"INSERT OR REPLACE INTO governance_ledgerentry (rowid, seq, hash, previous, {listed})"
            f" SELECT rowid, 9999, 'x', 'y', {listed} FROM governance_ledgerentry LIMIT 1"
        )


def test_decision_can_be_re_recorded(send_board, item):
    first = record(send_board, item)

    assert record(send_board, item, replaces=first).replaces == first


def test_duplicate_decision_on_item_is_rejected(send_board, item):
    first = record(send_board, item)

    with pytest.raises(IntegrityError), transaction.atomic():
        making.save_without_ledger(
            Decision(body=first.body, agenda_item=item, title="Again", wording="Again", recorded_at=first.recorded_at)
        )


class TestPinnedRevisions:
    @pytest.mark.parametrize("column", triggers.PINNED_COLUMNS)
    def test_content_columns_cannot_change(self, submission, column):
        values = {
            "id": "id + 1000",
            "content": '\'{"title": "Another"}\'',
            "object_id": "'1'",
            "content_type_id": "content_type_id + 1",
            "base_content_type_id": "base_content_type_id + 1",
            "created_at": "'2020-01-01 10:00:00+00:00'",
            "object_str": "'Another'",
        }

        with pytest.raises(DatabaseError, match="pinned revision"):
            sql(
                f"UPDATE wagtailcore_revision SET {column} = {values[column]} WHERE id = %s", submission.pin.revision_id
            )

    def test_it_is_not_deleted(self, submission):
        with pytest.raises(DatabaseError):
            sql("DELETE FROM wagtailcore_revision WHERE id = %s", submission.pin.revision_id)

    @pytest.mark.only_on("sqlite", reason="INSERT OR REPLACE is SQLite's")
    def test_it_is_not_replaced(self, submission):
        listed = ", ".join(f'"{column}"' for column in columns_of("wagtailcore_revision"))
        with pytest.raises(DatabaseError, match="pinned revision"):
            sql(f"INSERT OR REPLACE INTO wagtailcore_revision ({listed}) SELECT {listed} FROM wagtailcore_revision")

    def test_go_live_time_can_change(self, submission):
        revision = submission.pin.revision
        revision.approved_go_live_at = timezone.now()

        revision.save()

        assert Revision.objects.get(pk=revision.pk).approved_go_live_at == revision.approved_go_live_at

    def test_other_revisions_can_change(self, send_board):
        revision = making.draft(send_board, slug="2030").page.latest_revision
        stored = Revision.objects.filter(pk=revision.pk)

        assert stored.update(object_str="Another") == 1
        revision.delete()
        assert not stored.exists()


class TestInstallation:
    def test_triggers_are_installed_by_migrate(self, db):
        assert all(status.is_intact for status in triggers.table_statuses())
        assert triggers.failing_statuses() == []
        assert run_checks(databases=["default"], tags=["database"]) == []

    def test_dropped_trigger_is_detected_and_restored(self, db):
        on_table = ' ON "governance_decision"' if connection.vendor == "postgresql" else ""
        name = "governance_append_only" if connection.vendor == "postgresql" else "governance_decision_no_delete"
        sql(f'DROP TRIGGER "{name}"{on_table}')

        assert [status.table for status in triggers.table_statuses() if not status.is_intact] == ["governance_decision"]
        assert [warning.id for warning in run_checks(databases=["default"], tags=["database"])] == ["governance.W001"]

        triggers.install()

        assert triggers.failing_statuses() == []

    def test_altered_trigger_is_detected(self, db):
        if connection.vendor == "postgresql":
            sql(
                "CREATE OR REPLACE FUNCTION governance_append_only() RETURNS trigger LANGUAGE plpgsql AS"
                " $$ BEGIN RETURN NULL; END $$"
            )
        else:
            sql('DROP TRIGGER "governance_pin_no_update"')
            sql('CREATE TRIGGER "governance_pin_no_update" BEFORE UPDATE ON governance_pin BEGIN SELECT 1; END')

        assert "governance_pin" in [status.table for status in triggers.failing_statuses()]

    @pytest.mark.only_on("postgresql", reason="only PostgreSQL disables triggers")
    def test_disabled_trigger_is_detected(self, db):
        sql("SET CONSTRAINTS ALL IMMEDIATE")
        sql("ALTER TABLE governance_pin DISABLE TRIGGER governance_append_only")

        assert [status.table for status in triggers.failing_statuses()] == ["governance_pin"]


class TestDeclaredActor:
    """Writes need a declared actor, and deletes are rejected."""

    @pytest.mark.parametrize(
        "statement",
        [
            "UPDATE governance_person SET user_id = NULL",
            "UPDATE governance_body SET official_record = 'elsewhere'",
            "UPDATE governance_routestage SET accepts = '[]'",
            "UPDATE governance_route SET name = 'Another'",
            "UPDATE governance_appointment SET post = 'clerk'",
            "UPDATE governance_membership SET voting = true",
            "UPDATE governance_terms SET quorum = 'none'",
            "UPDATE governance_edition SET state = 'in_force'",
            "UPDATE governance_submission SET access = 'open'",
            "UPDATE governance_meeting SET place = 'Elsewhere'",
            "UPDATE governance_agendaitem SET title = 'Another'",
            "INSERT INTO governance_appointment (person_id, body_id, post, valid_from)"
            " SELECT person_id, body_id, 'clerk', valid_from FROM governance_appointment WHERE post = 'chair'",
        ],
    )
    def test_write_without_actor_is_rejected(self, send_board, item, statement):
        making.member(send_board.body, Seat.NHS, "Asha Nurse")

        with pytest.raises(DatabaseError, match="is part of the record"):
            sql(statement)

    def test_delete_is_rejected_even_with_actor(self, send_board):
        marked_text.create_marked_rows(send_board)
        filled = [model for model in ledger_registry.mutable_models() if model._base_manager.exists()]

        assert len(filled) > 15
        for model in filled:
            refused = pytest.raises(DatabaseError, match="is part of the record: DELETE refused")
            with refused, transaction.atomic(), actors.declare_actor("person:1"):
                sql(f'DELETE FROM "{model._meta.db_table}"')

    def test_append_only_insert_without_actor_is_rejected(self, send_board):
        decision = marked_text.create_marked_rows(send_board)[0]

        for model in (each for each in ledger_registry.write_once_models() if each._base_manager.exists()):
            columns = [name for name in columns_of(model._meta.db_table) if name != model._meta.pk.column]
            listed = ", ".join(f'"{name}"' for name in columns)
            with pytest.raises(DatabaseError, match="is part of the record"), transaction.atomic():
                sql(f'INSERT INTO "{model._meta.db_table}" ({listed}) SELECT {listed} FROM "{model._meta.db_table}"')
        assert Decision.records.get() == decision

    def test_person_save_without_actor_is_rejected(self, send_board):
        send_board.clerk.user = send_board.chair.user

        with pytest.raises(IntegrityError), transaction.atomic():
            send_board.clerk.save()


class TestInPython:
    @pytest.mark.parametrize(
        "write",
        [
            lambda edition: Edition.objects.update(state=EditionState.IN_FORCE),
            lambda edition: Edition.objects.filter(pk=edition.pk).delete(),
            lambda edition: Edition.objects.bulk_create([Edition(slug="x")]),
            lambda edition: Edition.objects.bulk_update([edition], ["state"]),
            lambda edition: edition.delete(),
            lambda edition: edition.document.editions.update(state=EditionState.IN_FORCE),
            lambda edition: Meeting.objects.all().delete(),
            lambda edition: Body.objects.update(name="x"),
            lambda edition: Person.objects.all().delete(),
            lambda edition: Pin.objects.first().save(),
            lambda edition: Pin.objects.first().delete(),
            lambda edition: LedgerEntry.objects.update(actor="person:1"),
        ],
    )
    def test_writes_that_bypass_ledger_are_rejected(self, submission, write):
        with pytest.raises(UngovernedWriteError, match="relevant actions module"):
            write(Edition.objects.get())

    @pytest.mark.parametrize("command", ["clean_old_history", "clean_duplicate_history"])
    def test_histories_are_not_cleaned(self, submission, command):
        histories = Edition.history.count()

        with pytest.raises(CommandError, match="Nothing was deleted") as refused:
            call_command(command, "--auto")

        assert refused.value.returncode == 2
        assert Edition.history.count() == histories

    @pytest.mark.parametrize(
        "write",
        [
            lambda lines: lines.delete(),
            lambda lines: lines.first().delete(),
            lambda lines: lines.update(name="Somebody else"),
            lambda lines: lines.update(salt="0" * 32),
        ],
    )
    def test_person_history_is_append_only(self, send_board, write):
        lines = Person.history.filter(id=send_board.clerk.pk).order_by("history_id")
        before = list(lines.values())

        with pytest.raises(DatabaseError, match="append-only"), transaction.atomic(), actors.declare_actor("person:1"):
            write(lines)

        assert list(lines.values()) == before
        assert integrity.verify().is_whole

    def test_history_keeps_id_of_deleted_user(self, send_board, item):
        record(send_board, item)
        user = send_board.clerk.user
        number = user.pk

        user.delete()

        assert Meeting.history.filter(history_user_id=number).exists()

    def test_protected_tables_match_registry(self, db):
        assert {standing.table for standing in triggers.table_statuses()} == {
            model._meta.db_table for model in (*ledger_registry.append_only_models(), *ledger_registry.mutable_models())
        }


def test_only_imported_decision_may_lack_agenda_item(send_board, edition):
    bare = historic.import_edition(
        document=edition.document, slug="2019", title="2019", state=EditionState.IN_FORCE, source="A paper", by=BY
    )
    historic.record_imported_decision(edition=bare, body=send_board.body, outcome="approved", source="A paper", by=BY)

    with pytest.raises(IntegrityError), transaction.atomic():
        making.save_without_ledger(
            Decision(body=send_board.body, title="x", wording="x", recorded_at=bare.passages.get().started_at)
        )
