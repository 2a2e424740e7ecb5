"""Remove what an erasure leaves outside its rows: files, Wagtail's copies, SQLite's log and PostgreSQL's statistics."""

import json
import os
from collections.abc import Collection, Iterable
from pathlib import Path
from typing import Any

from django.conf import settings
from django.db import connection, transaction
from django.db.models import Model, Q
from django_tasks import task
from django_tasks.base import Task
from wagtail.contrib.redirects.models import Redirect
from wagtail.models import Comment, ModelLogEntry, Page, PageLogEntry, Revision

from governance.models import Edition, ErasedFile, Pin
from governance.models.hiding.matching import normalize_text, searchable_text
from governance.models.hiding.reader import neutral_slug
from governance.privacy.erasure import scope as erasure_scope
from governance.privacy.erasure.cells import Cell, write_cell
from governance.privacy.erasure.scope import ENDED_STATES
from signpost.background.tasks import BACKEND, IMPORT_QUEUE, is_queue_enabled
from signpost.database.erasure import ERASED


def queue_deletion(paths: Iterable[Path | str]) -> None:
    """Record files to delete, in the erasure's transaction. If it rolls back they stay, and after a crash they go."""
    ErasedFile.objects.bulk_create(ErasedFile(path=os.path.relpath(path, settings.DATA_DIR)) for path in paths)


def finish_erasure() -> None:
    """Call this last in every erasure's transaction."""
    if connection.vendor == "postgresql":
        _refresh_statistics()
    transaction.on_commit(delete_leftovers)
    if is_queue_enabled():  # in case this process dies first
        delete_leftovers_task.enqueue()


def run_after_commit(job: Task[..., Any]) -> None:
    """Queue the job with the change, or run it on commit if there is no queue."""
    if is_queue_enabled():
        job.enqueue()
    else:
        transaction.on_commit(job.enqueue, robust=True)


def delete_leftovers() -> None:
    """Delete the erased files, and truncate SQLite's write-ahead log, which still holds the old pages."""
    for file in ErasedFile.objects.all():
        Path(os.path.normpath(Path(settings.DATA_DIR, file.path))).unlink(missing_ok=True)
        file.delete()
    if connection.vendor == "sqlite" and not connection.in_atomic_block:
        with connection.cursor() as cursor:
            cursor.execute("PRAGMA wal_checkpoint(TRUNCATE)")


@task(backend=BACKEND, queue_name=IMPORT_QUEUE)
def delete_leftovers_task() -> None:
    delete_leftovers()


def _refresh_statistics() -> None:
    """The planner keeps sample values from each table. These are the tables that this transaction changed."""
    with connection.cursor() as cursor:
        cursor.execute("SELECT relid::regclass::text FROM pg_stat_xact_user_tables WHERE n_tup_upd + n_tup_del > 0")
        for (table,) in cursor.fetchall():
            cursor.execute(f"ANALYZE {table}")


def list_pages_to_clear(row: Model, *, is_over: bool) -> list[Model]:
    """Return the draft page to clear, if the row is a snapshot or a disposed edition and the edition has ended."""
    if erasure_scope.is_copy_of_current_draft(row):
        return []
    if isinstance(row, Pin):
        edition = row.edition
    elif isinstance(row, Edition) and is_over:
        edition = row
    else:
        return []
    return [edition.page.specific] if edition and edition.page and edition.state in ENDED_STATES else []


def clear_page(page: Any) -> None:
    """Clear a draft page and delete its revisions and comments. A snapshot's revision is erased with the snapshot."""
    pinned = set(Pin.objects.filter(edition__page=page.pk).values_list("revision", flat=True))
    drafts = Revision.objects.for_instance(page).exclude(pk__in=pinned)
    drafts.delete()
    delete_redirects(page)
    Comment.objects.filter(page=page.pk).delete()
    for name in page.pinned_fields:
        field = page._meta.get_field(name)
        if name == "title":
            setattr(page, name, ERASED)
        else:
            setattr(page, name, field.to_python("") if hasattr(field, "to_python") else "")
    page.draft_title = ERASED
    page.save()
    slug_field = Page._meta.get_field("slug")
    write_cell(
        Cell(Page.objects.get(pk=page.pk), slug_field, page.slug), neutral_slug(Edition._base_manager.get(page=page))
    )
    # The log holds the titles of earlier drafts.
    PageLogEntry.objects.filter(page=page.pk).update(label=ERASED, data={})


def delete_upload(upload: Any) -> None:
    """Delete a Wagtail document and remove its name from the log."""
    queue_deletion([upload.file.path])
    ModelLogEntry.objects.for_instance(upload).update(label=ERASED, data={})
    upload.delete()


def delete_uncleaned_drafts(copy: Pin, removed: Collection[str]) -> None:
    """Delete the revisions saved before a circulated copy, and later ones that still have a removed paragraph."""
    page = Page.objects.get(pk=copy.edition.page_id).specific
    kept = {page.latest_revision_id, page.live_revision_id, *copy.edition.pins.values_list("revision", flat=True)}
    phrases = [normalize_text(paragraph).strip() for paragraph in removed]
    for revision in page.revisions.exclude(pk__in=kept - {None}):
        text = searchable_text(json.dumps(revision.content))
        if revision.pk < copy.revision_id or any(phrase in text for phrase in phrases):
            revision.created_comments.update(revision_created=None)  # or they could be deleted with it
            revision.delete()
    if not page.live:  # its own row may still hold the first draft
        draft = page.latest_revision.as_object()
        for name in page.pinned_fields:
            setattr(page, name, getattr(draft, name))
        page.save()


def build_blank_content(pin: Pin) -> dict[str, Any]:
    """Return content for a snapshot's revision that has none of its text. A current draft's history can open it."""
    if not erasure_scope.is_copy_of_current_draft(pin):
        return {}
    page = Page.objects.get(pk=pin.edition.page_id).specific
    content: dict[str, Any] = page.latest_revision.content | dict.fromkeys(page.pinned_fields, "")
    return content | {"title": ERASED, "draft_title": ERASED, "slug": "erased", "url_path": "/erased/"}


def delete_redirects(page: Any) -> None:
    """Delete the redirects from or to the page's URL or its descendants, on its site or all sites.

    A sibling whose URL merely starts with the same characters does not match.
    """
    Redirect.objects.filter(redirect_page=page.pk).delete()
    url_parts = page.get_url_parts()
    if url_parts is None or not url_parts[2]:
        return
    site, root, path = url_parts
    path = Redirect.normalise_path(path)
    condition = Q(old_path=path) | Q(old_path__startswith=f"{path}/") | Q(old_path__startswith=f"{path}?")
    for start in (f"{root}{path}", path):
        condition |= Q(redirect_link=start) | Q(redirect_link__startswith=f"{start}/")
    Redirect.objects.filter(condition, Q(site=site) | Q(site=None)).delete()
