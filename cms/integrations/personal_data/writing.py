"""Write an erasure's changes outside governance, and make the derived copies again. The caller opens the transaction."""

from collections.abc import Collection, Iterator
from typing import Any

from django.conf import settings
from django.db import models
from django.db.models import JSONField
from django.utils import timezone
from django_tasks import task
from taggit.models import Tag, TaggedItem
from wagtail.documents.models import Document
from wagtail.images.models import Image
from wagtail.models import Page
from wagtail.search.index import Indexed, insert_or_update_object

from cms.integrations.personal_data.contacts import KEY_PREFIX, ContactVersion, identify
from cms.integrations.personal_data.places import Places
from cms.integrations.personal_data.registry import OLD_PAGE_COPY, find_cells, get_rule, is_in_directory
from cms.integrations.personal_data.rules import DEFAULT, Action
from governance.models import Person
from governance.models.hiding.matching import apply_edits
from governance.privacy.erasure.cells import Cell, write_cell
from governance.privacy.erasure.leftovers import delete_leftovers, queue_deletion, run_after_commit
from governance.privacy.erasure.occurrences import Occurrence, group_edits
from localoffer.listings.provenance import ERASED_REASON, erased_change_reason
from localoffer.models import Contact, GuidePage, Patch, PatchRow, Phone, RowState, ServiceSlug
from localoffer.providers.actions import changes as change_requests
from localoffer.search.documents import GUIDE
from search.backends import embedded_engine
from search.indexing import actions as indexing
from search.indexing import outbox
from signpost.background.tasks import BACKEND, IMPORT_QUEUE
from signpost.internals import admin_search


def write_occurrences(occurrences: Collection[Occurrence], by: Person) -> None:
    edits = group_edits(occurrences)
    tags = [cell.row.pk for cell in edits if cell.model is Tag]
    tagged = [item.content_object for item in TaggedItem.objects.filter(tag__in=tags)]
    for cell, cell_edits in edits.items():
        _write(cell, apply_edits(cell.text, cell_edits))
    for cell in edits:
        _protect_from_imports(cell, by)
    for phone in Phone.objects.filter(number=""):
        sign(phone, by).delete()
    Phone.history.filter(number="").update(history_type="-")
    rows = [*filter(None, tagged), *(cell.row for cell in edits)]
    keys = {(Page if isinstance(row, Page) else type(row), row.pk) for row in rows}
    for model, pk in keys:
        if row := model._base_manager.filter(pk=pk).first():
            _reindex(row)
    clear_indexes()


def clear_indexes() -> None:
    admin_search.compact_index()
    run_after_commit(rebuild_search_index)


def sign(row: Any, by: Person, reason: str = ERASED_REASON) -> Any:
    """Say who is saving or deleting the row and why, for its history."""
    row._history_user = by.user
    row._change_reason = reason
    return row


@task(backend=BACKEND, queue_name=IMPORT_QUEUE)
def rebuild_search_index() -> None:
    """Results lose an erased name at once, but the index's word lists, log file and queue keep it until now."""
    started = timezone.now()
    indexing.rebuild()
    if not settings.LOCAL_DIR:  # Other machines need the queue to update their own indexes.
        outbox.prune_entries(before=started)
    embedded_engine().truncate_log()
    delete_leftovers()


def _write(cell: Cell, text: str) -> None:
    if get_rule(cell).action is Action.DELETE:
        cell.rows.delete()
    elif cell.field.name == OLD_PAGE_COPY:
        cell.rows.update(**{OLD_PAGE_COPY: b""})
    elif isinstance(cell.field, models.FileField):
        _rename_file(cell, text)
    elif cell.model is ServiceSlug:
        cell.rows.delete()
        ServiceSlug.objects.get_or_create(slug=text, defaults={"service_id": cell.row.service_id})
    else:
        if type(cell.row) is Page and cell.field.name == "slug":  # The index knows a guide by its slug.
            outbox.enqueue(GUIDE, GuidePage.objects.filter(pk=cell.row.pk).values_list("slug", flat=True))
        write_cell(cell, text)


def _rename_file(cell: Cell, name: str) -> None:
    storage = cell.field.storage
    if storage.exists(cell.text):
        with storage.open(cell.text) as content:
            name = storage.save(name, content, max_length=cell.field.max_length)
    cell.rows.update(**{cell.field.name: name})
    queue_deletion([storage.path(cell.text)])
    if cell.model is Image:  # Thumbnails are named after the picture.
        renditions = cell.row.renditions.all()
        queue_deletion(rendition.file.path for rendition in renditions)
        renditions.delete()


def _protect_from_imports(cell: Cell, by: Person) -> None:
    """Record the field as one that a person edited. Its history was rewritten, so that shows no change."""
    if is_in_directory(cell) and hasattr(cell.row, "history") and not cell.is_history and (row := cell.rows.first()):
        sign(row, by, erased_change_reason(cell.field.name)).save()


def _reindex(row: Any) -> None:
    """Saving a page or file updates both searches. A guide is otherwise indexed only when it is published."""
    if isinstance(row, Page):
        row.specific.save(clean=False)
        guides = GuidePage.objects.descendant_of(row, inclusive=True)
        outbox.enqueue(GUIDE, guides.values_list("slug", flat=True))
    elif isinstance(row, Image | Document):
        row.save()
    elif isinstance(row, Indexed):
        insert_or_update_object(row)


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
