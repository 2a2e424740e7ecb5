"""Index the PDF and Word files that public pages link to."""

from collections.abc import Collection, Iterator
from hashlib import sha256
from typing import Any

from django.db import transaction
from django.db.models import Model
from django.db.models.signals import post_delete, post_save, pre_delete, pre_save
from django.template.defaultfilters import filesizeformat
from django_tasks import task
from wagtail.documents.models import Document
from wagtail.fields import RichTextField, StreamField
from wagtail.models import Collection as FileCollection
from wagtail.models import CollectionViewRestriction, Page, PageViewRestriction
from wagtail.query import PageQuerySet

from cms.models import FileText
from governance.documents import attachments
from governance.models import Erasure, Withholding
from governance.models.hiding import reader
from search import registry
from search.documents import FILE, SearchDocument
from search.indexing import outbox
from signpost.background.tasks import BACKEND, IMPORT_QUEUE
from signpost.caching.page_tree import filter_public, sharing_privacy_q
from signpost.hidden_content.visible_text import read_visible_text

TYPE_NAMES = {"pdf": "PDF", "docx": "Word document", "doc": "Word document"}


def register() -> None:
    registry.register_source(registry.build_row_source(FILE, build_file_documents))
    pre_save.connect(_on_page_save)  # each page type is a different sender
    pre_delete.connect(_on_page_delete, sender=Page)
    post_save.connect(_on_file_save, sender=Document)
    post_delete.connect(_on_file_delete, sender=Document)
    for signal in (post_save, post_delete):
        signal.connect(_on_page_privacy_change, sender=PageViewRestriction)
        for model in (CollectionViewRestriction, FileCollection):
            signal.connect(_on_access_change, sender=model)
    for model in (Withholding, Erasure):
        post_save.connect(_on_access_change, sender=model)


def build_file_documents(pks: Collection[int] | None) -> Iterator[SearchDocument]:
    linked = attachments.get_ids_on_public_pages(Document)
    if pks is not None:
        linked = linked.intersection(pks)
    if not linked:
        return
    withheld = reader.Redactor().hidden.files
    for file in Document.objects.filter(pk__in=linked).select_related("collection"):
        if file.collection.get_view_restrictions().exists():
            continue
        page = filter_public(attachments.ordinary_pages_linking_to(file)).first()
        stored = _get_or_read_text(file)
        if page is None or stored is None or stored.sha256 in withheld:
            continue
        type_name = TYPE_NAMES[file.file_extension.lower()]
        yield SearchDocument(
            id=f"{FILE}:{file.pk}",
            kind=FILE,
            url=file.url,
            title=file.title,
            summary=f"{type_name}, {filesizeformat(file.file.size)}. From the page “{page.title}”.",
            body=stored.text,
            reach="city",
        )


@task(backend=BACKEND, queue_name=IMPORT_QUEUE)
def store_file_text(pk: int) -> None:
    """Read a new file now, so that publishing a page of many files does not have to."""
    if file := Document.objects.filter(pk=pk).first():
        _get_or_read_text(file)


def _get_or_read_text(file: Document) -> FileText | None:
    """Return None if the file is missing or of another type."""
    if file.file_extension.lower() not in TYPE_NAMES:
        FileText.objects.filter(document=file).delete()
        return None
    try:
        with file.open_file() as opened:
            data = opened.read()
    except FileNotFoundError:
        return None
    digest = sha256(data).hexdigest()
    stored = FileText.objects.filter(document=file, sha256=digest).first()
    if stored is None:
        values = {"sha256": digest, "text": read_visible_text(file.file_extension, data)}
        stored, _ = FileText.objects.update_or_create(document=file, defaults=values)
    return stored


def _on_page_save(instance: Model, update_fields: Collection[str] | None, **kwargs: Any) -> None:
    """Queue the files that the page links to before and after it is published, unpublished or moved."""
    if not isinstance(instance, Page) or (update_fields is not None and "live" not in update_fields):
        return
    if instance.pk:
        _queue_files_on(Page.objects.live().descendant_of(instance, inclusive=True))
    if instance.live:
        outbox.enqueue_rows(FILE, _iter_linked_ids(instance))


def _iter_linked_ids(page: Page) -> Iterator[int]:
    for field in page._meta.concrete_fields:
        if isinstance(field, StreamField | RichTextField):
            for model, pk, *_ in field.extract_references(getattr(page, field.name)):
                if model is Document and str(pk).isdecimal():
                    yield int(pk)


def _on_page_delete(instance: Page, **kwargs: Any) -> None:
    _queue_files_on(Page.objects.filter(pk=instance.pk))


def _on_page_privacy_change(instance: PageViewRestriction, **kwargs: Any) -> None:
    _queue_files_on(Page.objects.filter(sharing_privacy_q(Page.objects.filter(pk=instance.page_id))))


def _on_file_save(instance: Document, update_fields: Collection[str] | None, **kwargs: Any) -> None:
    # Wagtail fills in these two when it first shows or serves a file.
    if update_fields and set(update_fields) <= {"file_size", "file_hash"}:
        return
    transaction.on_commit(lambda: store_file_text.enqueue(instance.pk), robust=True)
    outbox.enqueue_rows(FILE, [instance.pk])


def _on_file_delete(instance: Document, **kwargs: Any) -> None:
    outbox.enqueue_rows(FILE, [instance.pk])


def _on_access_change(**kwargs: Any) -> None:
    _queue_files_on(Page.objects.live())


def _queue_files_on(pages: PageQuerySet) -> None:
    outbox.enqueue_rows(FILE, attachments.get_ids_on(Document, pages))
