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


class AlterTables(AlterState):
    """Apply `state_operations` with their usual SQL, rebuilding only the model that each one changes.

    They may create models and change fields, indexes and constraints. They must not run Python, rename or delete a
    model, or change a field that a foreign key refers to.
    """

    def database_forwards(
        self, app_label: str, schema_editor: BaseDatabaseSchemaEditor, from_state: ProjectState, to_state: ProjectState
    ) -> None:
        state = _SingleModelState(from_state.clone())
        for operation in self.state_operations:
            previous_state = state.clone()
            operation.state_forwards(app_label, state)
            operation.database_forwards(app_label, schema_editor, previous_state, state)
        to_state.apps  # noqa: B018 (otherwise the next operation builds every model twice, for before and after)

    def database_backwards(
        self, app_label: str, schema_editor: BaseDatabaseSchemaEditor, from_state: ProjectState, to_state: ProjectState
    ) -> None:
        unbatched = migrations.SeparateDatabaseAndState(database_operations=self.state_operations)
        unbatched.database_backwards(app_label, schema_editor, from_state, to_state)


class _SingleModelState(ProjectState):
    """A state that rebuilds a changed model, but not the models related to it."""

    def __init__(self, state: ProjectState) -> None:
        super().__init__(state.models, state.real_apps)
        self.apps = state.apps

    def reload_model(self, app_label: str, model_name: str, delay: bool = False) -> None:
        self.apps.unregister_model(app_label, model_name)
        model_state = self.models[app_label, model_name]
        for name, field in model_state.fields.items():
            if field.many_to_many:
                self.apps.unregister_model(app_label, f"{model_name}_{name}")  # its automatic through model
        self.apps.render_multiple([model_state])
