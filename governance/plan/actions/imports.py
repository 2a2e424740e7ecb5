"""Save the actions in an imported file."""

from typing import IO

from governance.exceptions import raise_if_errors
from governance.ledger import chain
from governance.ledger.actors import Actor
from governance.models import PlanYear
from governance.plan import importer
from governance.plan.actions import content
from governance.plan.permissions import validate_plan_editor


def import_actions(*, year: PlanYear, file: IO[bytes], by: Actor) -> importer.Preview:
    """Add and update actions in one transaction. Raises ActionError or UnreadableInputError, and then saves nothing."""
    with chain.write_transaction():
        raise_if_errors(validate_import(year=year, by=by))
        preview = importer.read_actions(file, year)
        raise_if_errors(preview.errors)
        for action in preview.actions:
            if action.existing is None:
                content.add_action(priority=action.priority, by=by, **action.values)
            elif action.changes:
                content.edit_item(item=action.existing, changes=action.changes, by=by)
        return preview


def validate_import(*, year: PlanYear, by: Actor) -> list[str]:
    return validate_plan_editor(edition=year.edition, by=by)
