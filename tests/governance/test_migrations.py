"""What a site held before is taken over by the migrations, rows and all, on either database."""

from importlib import import_module

import pytest
from django.apps import apps
from django.db import connection
from django.db.migrations.autodetector import MigrationAutodetector
from django.db.migrations.loader import MigrationLoader
from django.utils import timezone
from wagtail.models import Workflow

from governance.audit import integrity
from governance.bodies.actions import registers
from governance.ledger import chain
from governance.meetings.actions import action_items
from governance.models import Body, ImplicationType, LedgerEntry, LegalKind, RetentionRule
from governance.scrutiny.actions import recommendations
from tests.factories import governance as making

pytestmark = pytest.mark.django_db


def test_what_papers_must_set_out_and_the_names_of_workflows_are_taken_over_by_0010():
    """The rows of a site from before it: no entry tells of the kind, and the workflow is named by addresses. The guards
    let no table lose a column again, so that it runs on the rows as that migration read them."""
    send = making.board()
    body = registers.enter(row=Body(name="Schools Forum", slug="schools-forum"), by=making.BY)
    kinds = [making.slip_in(ImplicationType(name=name, body=of)) for name, of in (("Equality", None), ("Money", body))]
    edition = making.submit(making.draft(send), making.route(send), send).passage.edition
    named = f"Edition {edition.pk}, passage 1"
    Workflow.objects.filter(name=named).update(name=f"{edition.document.slug}/{edition.slug}: passage 1")
    assert not integrity.verify().is_whole  # the kinds are in no ledger
    name = "0010_addresses_and_implications"
    then = MigrationLoader(connection, replace_migrations=False).project_state([("governance", name)]).apps
    migration = import_module(f"governance.migrations.{name}")

    migration.name_workflows_by_numbers(then, None)
    migration.take_over(then, None)

    for kind in kinds:
        (entry,) = LedgerEntry.objects.filter(subject=f"implicationtype:{kind.pk}")
        assert (entry.action, entry.actor) == ("implicationtype.taken_over", "migration:governance.0010")
    assert Workflow.objects.filter(name=named).exists()
    assert integrity.verify().is_whole


def test_how_long_a_class_is_kept_is_taken_over_by_0014():
    rule = making.slip_in(RetentionRule(record_class="attendance", name="Who attended", months=72))
    assert not integrity.verify().is_whole
    name = "0014_how_long_a_class_is_kept"
    then = MigrationLoader(connection, replace_migrations=False).project_state([("governance", name)]).apps

    import_module(f"governance.migrations.{name}").take_over(then, None)

    (entry,) = LedgerEntry.objects.filter(subject=f"retentionrule:{rule.pk}")
    assert (entry.action, entry.actor) == ("retentionrule.taken_over", "migration:governance.0014")
    assert integrity.verify().is_whole


def test_an_answer_to_scrutiny_that_was_written_over_is_back_with_0021():
    scrutiny, today = making.board("Scrutiny", kind=LegalKind.SCRUTINY), timezone.localdate()
    told = {"to": making.cabinet().body, "text": "Publish waiting times.", "received_on": today, "by": scrutiny.clerk}
    asked = recommendations.recommend(agenda_item=making.item(scrutiny), **told)
    asked.progress, asked.answered_on = "From May.", today  # where the answer stood before
    chain.keep(asked, action="action.answered", by=scrutiny.clerk)
    action_items.report_progress(action=asked, progress="Noted.", by=scrutiny.clerk)
    name = "0021_the_answer_to_a_recommendation"
    then = MigrationLoader(connection, replace_migrations=False).project_state([("governance", name)]).apps

    import_module(f"governance.migrations.{name}").take_over(then, None)

    asked.refresh_from_db()
    assert (asked.answer, asked.progress) == ("From May.", "Noted.")
    assert integrity.verify().is_whole


def test_a_new_site_gets_the_tables_that_one_from_before_comes_to():
    """At once for the one, by many migrations for the other."""
    at_once = MigrationLoader(connection)
    in_turn = MigrationLoader(connection, replace_migrations=False)

    assert ("governance", "0001_initial") not in at_once.graph.nodes
    assert ("governance", "0001_initial") in in_turn.graph.nodes
    differences = MigrationAutodetector(in_turn.project_state(), at_once.project_state()).changes(at_once.graph)
    assert not {"governance", "localoffer"} & differences.keys()


@pytest.mark.parametrize("app", ["governance", "localoffer"])
def test_the_tables_of_a_new_site_have_every_column_and_rule(app):
    with connection.cursor() as cursor:
        for model in apps.get_app_config(app).get_models():
            table = model._meta.db_table
            columns = {each.name for each in connection.introspection.get_table_description(cursor, table)}
            rules = connection.introspection.get_constraints(cursor, table)

            assert columns == {field.column for field in model._meta.local_concrete_fields}
            assert {each.name for each in [*model._meta.constraints, *model._meta.indexes]} <= rules.keys(), table
