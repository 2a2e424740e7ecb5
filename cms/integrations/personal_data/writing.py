"""Write an erasure's changes, and make the derived copies again. The caller opens the transaction."""

from collections.abc import Collection
from functools import partial
from typing import Any

from django.conf import settings
from django.db import IntegrityError, models, transaction
from django.db.models import Value
from django.db.models.functions import Concat, Substr
from django.utils import timezone
from django_tasks import task
from taggit.models import Tag, TaggedItem
from wagtail.coreutils import find_available_slug
from wagtail.documents.models import Document
from wagtail.fields import StreamField
from wagtail.images.models import Image
from wagtail.models import Page, Revision
from wagtail.search.index import Indexed, insert_or_update_object

from cms.integrations.personal_data.changes import Change
from cms.integrations.personal_data.registry import OLD_PAGE_COPY
from cms.integrations.personal_data.rules import Action
from governance.privacy.erasure.stored_text import clean_up_after_commit
from localoffer.models import GuidePage
from localoffer.privacy.masking import must_be_whole
from localoffer.search.documents import GUIDE
from search.backends import embedded_engine
from search.indexing import actions as indexing
from search.indexing import outbox
from signpost.background.tasks import BACKEND, IMPORT_QUEUE
from signpost.internals import admin_search


def write_changes(changes: Collection[Change]) -> None:
    tags = [change.cell.row.pk for change in changes if change.cell.model is Tag]
    tagged = [item.content_object for item in TaggedItem.objects.filter(tag__in=tags)]
    for change in changes:
        _write(change)
    rows = [*filter(None, tagged), *(change.cell.row for change in changes)]
    keys = {(Page if isinstance(row, Page) else type(row), row.pk) for row in rows}
    for model, pk in keys:
        if row := model._base_manager.filter(pk=pk).first():
            _reindex(row)
    admin_search.compact_index()
    transaction.on_commit(lambda: clean_up_after_commit(set()))
    transaction.on_commit(rebuild_search_index.enqueue, robust=True)


@task(backend=BACKEND, queue_name=IMPORT_QUEUE)
def rebuild_search_index() -> None:
    """Results lose an erased name at once, but the index's word lists, log file and queue keep it until now."""
    started = timezone.now()
    indexing.rebuild()
    if not settings.LOCAL_DIR:  # Other machines need the queue to update their own indexes.
        outbox.prune_entries(before=started)
    embedded_engine().truncate_log()
    clean_up_after_commit(set())


def _write(change: Change) -> None:
    """Write with `update()`, because saving would keep the old text as history, a redirect or a former file name."""
    row = change.cell.row
    field = change.cell.field
    rows = type(row)._base_manager.filter(pk=row.pk)
    if change.cell.rule.action is Action.DELETE:
        rows.delete()
    elif field.name == OLD_PAGE_COPY:
        rows.update(**{field.name: b""})
    elif isinstance(field, models.FileField):
        _rename_file(rows, field, change.cell.value, change.cleaned)
    elif type(row) is Page and field.name == "slug":
        _change_slug(rows.get(), change.cleaned)
    elif isinstance(row, Revision) and field.name == "content":
        rows.update(content=_keep_slug_available(row, change.cleaned))
    else:
        try:
            with transaction.atomic():
                rows.update(**{field.name: _fit_column(change.cleaned, field)})
        except IntegrityError:  # The column must be unique, or must not be empty.
            rows.update(**{field.name: _build_placeholder(field, row.pk)})


def _fit_column(value: Any, field: Any) -> Any:
    if isinstance(field, StreamField):
        return field.to_python(value)
    if must_be_whole(field) and field.model._meta.app_label == "localoffer":
        return ""
    return value[: field.max_length] if field.max_length else value


def _build_placeholder(field: Any, pk: Any) -> str:
    if isinstance(field, models.EmailField):
        return f"erased-{pk}@invalid.invalid"
    if isinstance(field, models.URLField):
        return f"https://invalid.invalid/erased-{pk}"
    return f"erased-{pk}"[: field.max_length]


def _rename_file(rows: Any, field: Any, old_name: str, name: str) -> None:
    if field.storage.exists(old_name):
        with field.storage.open(old_name) as content:
            name = field.storage.save(name, content, max_length=field.max_length)
    rows.update(**{field.name: name})
    if rows.model is Image:
        rows.get().renditions.all().delete()  # a shortened file name can keep part of the name
    transaction.on_commit(partial(field.storage.delete, old_name))


def _change_slug(page: Page, slug: str) -> None:
    """Give the page and those under it new addresses. The old ones stop working."""
    outbox.enqueue(GUIDE, GuidePage.objects.filter(pk=page.pk).values_list("slug", flat=True))
    old_path = page.url_path
    parent = page.get_parent()
    page.slug = find_available_slug(parent, slug, ignore_page_id=page.pk)
    new_path = Concat(Value(page.set_url_path(parent)), Substr("url_path", len(old_path) + 1))
    Page.objects.descendant_of(page, inclusive=True).update(url_path=new_path)
    Page.objects.filter(pk=page.pk).update(slug=page.slug)


def _keep_slug_available(revision: Revision, content: dict[str, Any]) -> dict[str, Any]:
    """A sibling may have the cleaned slug, and then this version could not be published."""
    if content.get("slug") == revision.content.get("slug"):
        return content
    page = Page.objects.filter(pk=revision.object_id).first()
    return content | {"slug": page.slug} if page else content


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
