"""Apply many operations as one.

Django rebuilds every related model class after each operation, and nearly all our models are related through the user.
These operations rebuild them once.

Released migrations import this module, so its behaviour must never change and it may import only Django.
"""

from django.db import migrations
from django.db.backends.base.schema import BaseDatabaseSchemaEditor
from django.db.migrations.state import ProjectState


class AlterState(migrations.SeparateDatabaseAndState):
    """Apply `state_operations` that need no SQL, such as changes to labels, help text and choices."""

    def state_forwards(self, app_label: str, state: ProjectState) -> None:
        state.__dict__.pop("apps", None)  # a cached property, which Django rebuilds when it is next read
        super().state_forwards(app_label, state)


class CreateTables(AlterState):
    """Create the models in `state_operations`, as the last operation leaves them.

    The other operations run no SQL, so they may add fields, indexes and constraints only to these new models.
    """

    def database_forwards(
        self, app_label: str, schema_editor: BaseDatabaseSchemaEditor, from_state: ProjectState, to_state: ProjectState
    ) -> None:
        for operation in self.state_operations:
            if isinstance(operation, migrations.CreateModel):
                operation.database_forwards(app_label, schema_editor, from_state, to_state)

    def database_backwards(
        self, app_label: str, schema_editor: BaseDatabaseSchemaEditor, from_state: ProjectState, to_state: ProjectState
    ) -> None:
        for operation in reversed(self.state_operations):
            if isinstance(operation, migrations.CreateModel):
                operation.database_backwards(app_label, schema_editor, from_state, to_state)
