"""Old files that an editor must decide about: those on other hosts, and those of redirected pages.

The functions that write raise ValidationError.
"""

from collections import defaultdict
from collections.abc import Sequence
from typing import Any

from django.core.exceptions import ValidationError
from django.db import transaction
from django.db.models import QuerySet
from wagtail.contrib.redirects.models import Redirect
from wagtail.documents.models import Document
from wagtail.models import Page

from cms.launch.site_import import actions
from cms.models import OldFile, OldPage, SiteImport, StandardPage, StarterRecord
from cms.starter.actions import publish_or_submit
from cms.starter.documents import add_attachments, get_document_ids
from cms.starter.permissions import check_unlocked, needs_approval
from localoffer.models import GuidePage


def allow_host(*, site_import: SiteImport, host: str, by: Any) -> None:
    """Copy the files on a host that the old pages link to, and update the drafts."""
    actions.check_can_change(site_import)
    if host not in get_files_by_host(site_import):
        raise ValidationError("This import has no files left to copy from that website.", code="unknown_host")
    site_import.file_hosts.append(host)
    site_import.save(update_fields=["file_hosts"])
    actions.create_drafts(site_import=site_import, by=by)


@transaction.atomic
def attach_documents(*, page: Page, documents: Sequence[Document], by: Any) -> None:
    """List documents on a page, then publish or submit it.

    It stays a draft if it already had unpublished changes, or if the user may not publish it.
    """
    page = Page.objects.select_for_update().get(pk=page.pk).specific
    if not page.permissions_for_user(by).can_edit():
        raise ValidationError("You do not have permission to edit this page.", code="permission")
    check_unlocked(page, by)
    is_draft = page.has_unpublished_changes or not page.live
    draft = page.get_latest_revision_as_object()
    # Starter updates keep attachments, so these do not count as an edit.
    unedited = StarterRecord.objects.filter(page=page, revision=page.latest_revision_id)
    add_attachments(draft, documents)
    revision = draft.save_revision(user=by, log_action=True, clean=False)
    unedited.exclude(revision=None).update(revision=revision)

    can_send = needs_approval(page) or page.permissions_for_user(by).can_publish()
    if can_send and not is_draft:
        publish_or_submit(Page.objects.get(pk=page.pk).specific, by)


def get_allowed_hosts(site_import: SiteImport) -> set[str]:
    """Include the hosts that were allowed for other imports of the same pages."""
    same_pages = OldPage.objects.filter(key__in=site_import.pages.exclude(key="").values("key"))
    imports = SiteImport.objects.filter(pk__in=same_pages.values("site_import"))
    return set().union(*imports.values_list("file_hosts", flat=True))


def get_files_by_host(site_import: SiteImport) -> dict[str, list[OldFile]]:
    """Return the files that were not requested because their host has not been allowed."""
    files = defaultdict(list)
    for old_file in site_import.files.exclude(other_host="").filter(document=None):
        files[old_file.other_host].append(old_file)
    return dict(files)


def get_unattached(site_import: SiteImport) -> dict[Page, list[Document]]:
    """Return the documents of redirected pages that each destination's latest revision does not link to."""
    redirected = site_import.pages.filter(choice=OldPage.Choice.REDIRECT)
    unattached = {}
    for page in _get_editable_destinations(redirected):
        files = site_import.files.filter(used_on__in=redirected.filter(redirect_to=page))
        linked_ids = get_document_ids(page.get_latest_revision_as_object())
        documents = Document.objects.filter(pk__in=files.values("document")).exclude(pk__in=linked_ids)
        if documents:
            unattached[page] = list(documents.order_by("pk"))
    return unattached


def is_attached(document: Document) -> bool:
    """Return whether a destination's latest revision links to it. The reference index does not cover drafts."""
    pages = _get_editable_destinations(_get_redirected_pages(document))
    return any(document.pk in get_document_ids(page.get_latest_revision_as_object()) for page in pages)


def get_pages_replacing(document: Document) -> list[Page]:
    """Return the live pages that replaced old pages with this document, while an old address redirects to it."""
    # The URL ends with the file's name, which an editor can change.
    folder = document.url.rpartition("/")[0]
    if not Redirect.objects.filter(redirect_link__startswith=f"{folder}/").exists():
        return []
    redirected = _get_redirected_pages(document).exclude(redirects={})
    return list(Page.objects.live().filter(pk__in=redirected.values("redirect_to")))


def _get_redirected_pages(document: Document) -> QuerySet[OldPage]:
    return OldPage.objects.filter(choice=OldPage.Choice.REDIRECT, files__document=document)


def _get_editable_destinations(redirected: QuerySet[OldPage]) -> list[Page]:
    pages = Page.objects.filter(pk__in=redirected.values("redirect_to"), alias_of=None)
    return list(pages.type(GuidePage, StandardPage).specific())
