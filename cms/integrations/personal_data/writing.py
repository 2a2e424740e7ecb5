"""Write an erasure's changes outside governance, and make the derived copies again. The caller opens the transaction."""

from collections.abc import Collection
from typing import Any

from django.conf import settings
from django.db import models
from django.utils import timezone
from django_tasks import task
from taggit.models import Tag, TaggedItem
from wagtail.documents.models import Document
from wagtail.images.models import Image
from wagtail.models import Page
from wagtail.search.index import Indexed, insert_or_update_object

from cms.integrations.personal_data.registry import OLD_PAGE_COPY, get_rule, is_in_directory
from cms.integrations.personal_data.rules import Action
from governance.models import Person
from governance.models.hiding.matching import apply_edits
from governance.privacy.erasure.cells import Cell, write_cell
from governance.privacy.erasure.leftovers import delete_leftovers, queue_deletion, run_after_commit
from governance.privacy.erasure.occurrences import Occurrence, group_edits
from localoffer.listings.provenance import ERASED_REASON, erased_change_reason
from localoffer.models import GuidePage, Phone, ServiceSlug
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
