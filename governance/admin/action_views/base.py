"""The definition of a governance admin action: its form, its validator and the function that runs it."""

from collections.abc import Callable
from dataclasses import KW_ONLY, dataclass
from typing import Any

from governance.admin.base_forms import BaseActionForm
from governance.files import actions as file_actions
from governance.models import KeptFile, Person
from signpost.admin_actions import AdminAction


@dataclass(frozen=True, slots=True)
class GovernanceAction(AdminAction):
    """An action on a governance record, which `run` and `validator` take as the argument named `subject`.

    `{about}` in the success message is replaced with the record's name. Leave it out if the action hides that name.
    """

    subject: str
    validator: Callable[..., list[str]]
    _: KW_ONLY
    form: type[BaseActionForm] = BaseActionForm
    # The text of the submit button, if it differs from the label.
    button: str = ""
    # Whether to go to the record that `run` returns, instead of back to the subject.
    opens_result: bool = False
    # Converts the form's cleaned data to keyword arguments for `run`.
    to_kwargs: Callable[[dict[str, Any], Person], dict[str, Any]] = lambda data, by: data
    # Returns a warning to append to the success message. It must start with a space.
    get_warning: Callable[[dict[str, Any]], str] = lambda data: ""
    # Whether pages show the button for a record. Its URL works either way.
    is_listed: Callable[[Any], bool] = lambda about: True
    # The page to open afterwards, if it is not the record's own.
    success_url_name: str = ""


def store_uploads(data: dict[str, Any], by: Person) -> dict[str, Any]:
    """Store each uploaded file unchanged and replace it with its `KeptFile`."""
    return {name: _store_upload(value, by) if hasattr(value, "chunks") else value for name, value in data.items()}


def _store_upload(file: Any, by: Person) -> KeptFile:
    return file_actions.store_file(name=file.name, data=file.read(), by=by)


def pass_reason_as_why(data: dict[str, Any], by: Person) -> dict[str, Any]:
    return {"why": data["reason"]}
