"""The migrations create the schema that the models describe, on either database."""

import pytest
from django.apps import apps
from django.db import connection

pytestmark = pytest.mark.django_db


@pytest.mark.parametrize("app", ["governance", "localoffer"])
def test_tables_have_every_column_constraint_and_index(app):
    with connection.cursor() as cursor:
        for model in apps.get_app_config(app).get_models():
            table = model._meta.db_table
            columns = {each.name for each in connection.introspection.get_table_description(cursor, table)}
            rules = connection.introspection.get_constraints(cursor, table)

            assert columns == {field.column for field in model._meta.local_concrete_fields}
            assert {each.name for each in [*model._meta.constraints, *model._meta.indexes]} <= rules.keys(), table
