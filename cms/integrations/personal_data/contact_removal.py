"""Delete a listing's contact, with its history and its copies in change requests, claims, imports and undo logs."""

from collections.abc import Collection, Iterator
from typing import Any

from django.db.models import JSONField
from django.utils import timezone

from cms.integrations.personal_data.contacts import KEY_PREFIX, ContactVersion, identify
from cms.integrations.personal_data.places import Places
from cms.integrations.personal_data.registry import find_cells, get_rule, is_in_directory
from cms.integrations.personal_data.rules import DEFAULT
from cms.integrations.personal_data.writing import sign
from governance.models import Person
from localoffer.models import Contact, Patch, PatchRow, RowState
from localoffer.providers.actions import changes as change_requests


def delete_contacts(versions: Collection[ContactVersion], places: Places, by: Person) -> None:
    _delete_rows(versions, by)
    _withdraw_changes(_get_pks(versions, "patchrow"))
    for cell in find_cells(lambda text: '"contact' in text):
        if isinstance(cell.field, JSONField) and is_in_directory(cell) and get_rule(cell) is DEFAULT:
            place = places.locate_cell(cell)
            value = getattr(cell.row, cell.field.attname)
            remaining = _Copies([version for version in versions if version.place == place]).remove(value)
            if remaining != value:
                cell.rows.update(**{cell.field.name: remaining})


def _get_pks(versions: Collection[ContactVersion], kind: str) -> list[int]:
    return [version.pk for version in versions if version.kind == kind]


def _delete_rows(versions: Collection[ContactVersion], by: Person) -> None:
    """Turn each past version into an empty deletion, so that restoring a listing leaves the contact out."""
    history_ids = _get_pks(versions, "historicalcontact")
    for contact in Contact.objects.filter(pk__in=_get_pks(versions, "contact")):
        history = Contact.history.filter(id=contact.pk)
        sign(contact, by).delete()
        history_ids.append(history.latest("history_id").pk)
    Contact.history.filter(pk__in=history_ids).update(
        history_type="-", name="", title="", email="", phone="", agreed_on=None, agreed_with=""
    )


def _withdraw_changes(row_ids: Collection[int]) -> None:
    """Withdraw providers' requests to publish the contact. Their other changes still await review."""
    rows = PatchRow.objects.filter(pk__in=row_ids)
    rows.filter(state=RowState.DRAFT).delete()
    rows.filter(state=RowState.WAITING).update(state=RowState.WITHDRAWN, decided_at=timezone.now())
    for patch in Patch.objects.waiting().filter(rows__in=rows).exclude(rows__state=RowState.WAITING):
        change_requests.withdraw(patch=patch)


class _Copies:
    """Leaves whole contacts out of JSON, so that accepting a claim or an import does not add an empty one."""

    def __init__(self, versions: Collection[ContactVersion]) -> None:
        self._people = {version.person for version in versions}
        self._contact_ids = _get_pks(versions, "contact")

    def remove(self, value: Any) -> Any:
        match value:
            case list():
                return [self.remove(item) for item in value if not self._is_undo_entry(item)]
            case dict():
                return dict(self._iter_items(value))
        return value

    def _iter_items(self, values: dict[str, Any]) -> Iterator[tuple[str, Any]]:
        for key, value in values.items():
            if key == "contacts" and isinstance(value, list):
                yield key, self.remove([item for item in value if not self._is_contact(item)])
            elif not (key.startswith(KEY_PREFIX) and self._is_contact(value)):
                yield key, self.remove(value)

    def _is_undo_entry(self, item: Any) -> bool:
        """Return whether this is an entry in an undo log that would bring the contact back."""
        match item:
            case ["removed", "contact", values]:
                return self._is_contact(values)
            case ["changed", "contact", pk, values, *_]:
                return self._is_contact(values) or pk in self._contact_ids
        return False

    def _is_contact(self, value: Any) -> bool:
        return isinstance(value, dict) and identify(value) in self._people
