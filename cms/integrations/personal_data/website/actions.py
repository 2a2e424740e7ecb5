"""Erase a name from ungoverned pages and library files. The caller checks the officer and opens the transaction."""

from collections.abc import Collection
from functools import partial
from typing import Any

from django.db import connection, transaction
from django.db.models import Value
from django.db.models.functions import Concat, Substr
from taggit.models import Tag, TaggedItem
from wagtail.coreutils import find_available_slug
from wagtail.fields import StreamField
from wagtail.images.models import Image
from wagtail.models import Page, Revision

from cms.integrations.personal_data.eraser import Eraser
from cms.integrations.personal_data.website.changes import Change, find_changes
from cms.integrations.personal_data.website.records import LIBRARIES, OTHER, PAGE, split_place
from cms.models import OldPage
from localoffer.models import GuidePage
from localoffer.search.documents import GUIDE
from search.indexing import outbox


def erase_from_website(eraser: Eraser, places: Collection[str]) -> list[Any]:
    """Erase from these places, and return the pages and files that changed."""
    changes = [change for change in find_changes(eraser) if change.stored.place in places]
    tagged = _get_tagged_files(changes)
    for change in changes:
        _apply(change)
    changed_places = {change.stored.place for change in changes} - {OTHER}
    changed = [row for place in sorted(changed_places) if (row := _load(place))]
    for row in changed:
        if isinstance(row, Page):
            _reindex_page(row)
        else:
            row.save()
    for file in tagged:
        file.refresh_from_db()
        file.save()
    _compact_admin_search()
    return changed


def _get_tagged_files(changes: list[Change]) -> list[Any]:
    """The admin's search holds a file's tags until the file is saved again."""
    tags = [change.stored.pk for change in changes if change.stored.model is Tag]
    return [item.content_object for item in TaggedItem.objects.filter(tag__in=tags) if item.content_object]


def _load(place: str) -> Any:
    kind, pk = split_place(place)
    rows = Page.objects.specific() if kind == PAGE else LIBRARIES[kind].objects
    return rows.filter(pk=pk).first()


def _apply(change: Change) -> None:
    """Write with `update()`, because saving would keep the old address as a redirect or a former file name."""
    stored = change.stored
    rows = stored.model._base_manager.filter(pk=stored.pk)
    if stored.is_disposable:
        rows.delete()
    elif stored.column == "file":
        _rename_file(rows.get(), change.cleaned)
    elif stored.model is Page and stored.column == "slug":
        _change_slug(rows.get(), change.cleaned)
    elif stored.model is Revision and stored.column == "content":
        _rewrite_revision(rows.get(), change.cleaned)
    else:
        field = stored.model._meta.get_field(stored.column)
        rows.update(**{stored.column: _fit_column(change.cleaned, field)})
    if stored.model is OldPage:
        rows.update(compressed_html=b"")


def _fit_column(value: Any, field: Any) -> Any:
    if isinstance(field, StreamField):
        return field.to_python(value)
    if field.max_length:
        return value[: field.max_length]
    return value


def _rename_file(row: Any, name: str) -> None:
    storage = row.file.storage
    old_name = row.file.name
    if storage.exists(old_name):
        with storage.open(old_name) as content:
            name = storage.save(name, content, max_length=row.file.field.max_length)
    type(row).objects.filter(pk=row.pk).update(file=name)
    if isinstance(row, Image):
        row.renditions.all().delete()  # a shortened file name can keep part of the name
    transaction.on_commit(partial(storage.delete, old_name))


def _change_slug(page: Page, slug: str) -> None:
    """Give the page and those under it new addresses. The old ones stop working."""
    outbox.enqueue(GUIDE, GuidePage.objects.filter(pk=page.pk).values_list("slug", flat=True))
    old_path = page.url_path
    parent = page.get_parent()
    page.slug = find_available_slug(parent, slug, ignore_page_id=page.pk)
    new_path = Concat(Value(page.set_url_path(parent)), Substr("url_path", len(old_path) + 1))
    Page.objects.descendant_of(page, inclusive=True).update(url_path=new_path)
    Page.objects.filter(pk=page.pk).update(slug=page.slug)


def _rewrite_revision(revision: Revision, content: dict[str, Any]) -> None:
    if content.get("slug") != revision.content.get("slug"):
        # A sibling may have the cleaned slug, and then this version could not be published.
        content["slug"] = Page.objects.get(pk=revision.object_id).slug
    Revision.objects.filter(pk=revision.pk).update(content=content)


def _reindex_page(page: Page) -> None:
    """Saving updates both searches. A guide is otherwise indexed only when it is published."""
    page.save(clean=False)
    guides = GuidePage.objects.descendant_of(page, inclusive=True)
    outbox.enqueue(GUIDE, guides.values_list("slug", flat=True))


def _compact_admin_search() -> None:
    """SQLite's full-text index keeps deleted words until it is merged."""
    if connection.vendor == "sqlite":
        with connection.cursor() as cursor:
            cursor.execute(
                "INSERT INTO wagtailsearch_indexentry_fts (wagtailsearch_indexentry_fts) VALUES ('optimize')"
            )
