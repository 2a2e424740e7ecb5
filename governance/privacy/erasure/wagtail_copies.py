"""Remove erased text from Wagtail's draft pages, revisions, uploads, redirects and logs."""

from collections.abc import Collection, Iterable
from typing import Any

from django.db.models import Model, Q
from wagtail.contrib.redirects.models import Redirect
from wagtail.models import Comment, ModelLogEntry, Page, PageLogEntry, Revision

from governance.models import Document, Edition, Person, Pin
from governance.privacy.erasure import draft_revisions, stored_text
from governance.privacy.erasure import plan as erasure_plan
from governance.privacy.erasure import scope as erasure_scope
from governance.privacy.erasure.scope import ENDED_STATES, ErasureTarget
from governance.privacy.hiding.columns import ERASED
from governance.privacy.hiding.matching import redact_json
from governance.privacy.hiding.reader import neutral_slug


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


def clear_page(page: Model) -> None:
    """Clear a draft page and delete its revisions and comments. A snapshot's revision is erased with the snapshot."""
    pinned = set(Pin.objects.filter(edition__page=page.pk).values_list("revision", flat=True))
    drafts = Revision.objects.for_instance(page).exclude(pk__in=pinned)
    drafts.delete()
    Comment.objects.filter(page=page.pk).delete()
    for name in page.pinned_fields:  # type: ignore[attr-defined]
        field = page._meta.get_field(name)
        if name == "title":
            setattr(page, name, ERASED)
        else:
            setattr(page, name, field.to_python("") if hasattr(field, "to_python") else "")
    page.draft_title = ERASED  # type: ignore[attr-defined]
    page.save()
    # The log holds the titles of earlier drafts.
    PageLogEntry.objects.filter(page=page.pk).update(label=ERASED, data={})


def delete_upload(upload: Any) -> None:
    """Delete a Wagtail document and remove its name from the log. The file is deleted on commit."""
    ModelLogEntry.objects.for_instance(upload).update(label=ERASED, data={})
    upload.delete()


def clear_logs(phrases: Iterable[str], *, but_of: Iterable[Person]) -> None:
    """Erase the text from labels and data in Wagtail's logs, except entries about the namesakes in `but_of`."""
    copies = erasure_plan.build_phrase_matchers(phrases)
    exempt_entries = {entry for namesake in but_of for entry in ModelLogEntry.objects.for_instance(namesake)}
    for log in (PageLogEntry, ModelLogEntry):
        for entry in log.objects.order_by("pk").iterator():
            label = redact_json(entry.label, copies)
            data = redact_json(entry.data, copies)
            if entry not in exempt_entries and (label, data) != (entry.label, entry.data):
                log.objects.filter(pk=entry.pk).update(label=label, data=data)


def erase_from_current_draft(copy: Pin, removed: Collection[str]) -> None:
    draft_revisions.delete_uncleaned_drafts(copy, removed)
    if copy.title in removed:
        _rename_page(copy.edition, [copy.title])
        clear_logs([copy.title], but_of=())


def rename_pages(targets: Iterable[ErasureTarget]) -> None:
    for target in targets:
        for edition in _editions_named_after(target.row):
            _rename_page(edition, target.words)


def _editions_named_after(row: Model) -> list[Edition]:
    """Return the editions whose draft pages are named after the row."""
    editions = Edition._base_manager.filter(page__isnull=False).select_related("page")
    match row:
        case Document():
            return list(editions.filter(document=row))
        case Edition():
            return list(editions.filter(pk=row.pk))
        case Pin():
            return list(editions.filter(pk=row.edition_id))
    return []


def _rename_page(edition: Edition, phrases: Iterable[str]) -> None:
    """Remove the text from an edition's page and draft revisions, and delete its redirects."""
    redirects = _redirects_filter(Page.objects.get(pk=edition.page_id))
    copies = erasure_plan.build_phrase_matchers(phrases)
    pinned = set(Pin.objects.filter(edition=edition).values_list("revision", flat=True))
    for draft in Revision.objects.for_instance(edition.page).exclude(pk__in=pinned):
        if redact_json(draft.content, copies) != draft.content:
            draft.created_comments.update(revision_created=None)  # or they could be deleted with it
            draft.delete()
    page = Page.objects.get(pk=edition.page_id).specific
    page.title = redact_json(page.title, copies)
    page.draft_title = redact_json(page.draft_title, copies)
    for field in (page._meta.get_field(name) for name in page.pinned_fields if name != "title"):
        setattr(page, field.name, field.to_python(stored_text.erase_from_json(field.value_to_string(page), phrases)))
    page.slug = neutral_slug(edition)
    page.save()
    Redirect.objects.filter(redirects | Q(redirect_page=page.pk)).delete()


def _redirects_filter(page: Page) -> Q:
    """Return a filter for redirects from or to the page's URL or its descendants, on its site or all sites.

    A sibling whose URL merely starts with the same characters does not match.
    """
    url_parts = page.get_url_parts()
    if url_parts is None or not url_parts[2]:
        return Q(pk__in=[])
    site, root, path = url_parts
    path = Redirect.normalise_path(path)
    condition = Q(old_path=path) | Q(old_path__startswith=f"{path}/") | Q(old_path__startswith=f"{path}?")
    for start in (f"{root}{path}", path):
        condition |= Q(redirect_link=start) | Q(redirect_link__startswith=f"{start}/")
    return condition & (Q(site=site) | Q(site=None))
