"""What an act is: its form, what stands in its way, and the function that does it."""

from collections.abc import Callable
from dataclasses import KW_ONLY, dataclass
from typing import Any

from governance.admin.forms.base import ActForm
from governance.files import actions as file_actions
from governance.models import KeptFile, Person
from signpost.admin_actions import AdminAction


@dataclass(frozen=True, slots=True)
class GovernanceAction(AdminAction):
    """An action on a governance record, which `run` and the validator `asks` take as the argument named `subject`.

    `{about}` in the success message is replaced with the record's name. Leave it out if the action hides that name.
    """

    subject: str
    asks: Callable[..., list[str]]
    _: KW_ONLY
    form: type[ActForm] = ActForm
    # The text of the submit button, if it differs from the label.
    button: str = ""
    # From what was typed to what the function takes.
    reads: Callable[[dict[str, Any], Person], dict[str, Any]] = lambda typed, by: typed
    # What whoever did it should know besides, from what was typed; begins with a space.
    cautions: Callable[[dict[str, Any]], str] = lambda typed: ""


def with_files(typed: dict[str, Any], by: Person) -> dict[str, Any]:
    """Files are kept as they were handed in."""
    return {name: _kept(value, by) if hasattr(value, "chunks") else value for name, value in typed.items()}


def _kept(file: Any, by: Person) -> KeptFile:
    return file_actions.keep_file(name=file.name, data=file.read(), by=by)
