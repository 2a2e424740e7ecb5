"""Allow a file host, and attach a redirected page's documents to its destination. Each raises ValidationError."""

from collections.abc import Sequence
from typing import Any

from django.core.exceptions import ValidationError
from django.db import transaction
from wagtail.documents.models import Document
from wagtail.models import Page

from cms.launch.site_import import actions
from cms.launch.site_import.files.selectors import get_files_by_host
from cms.models import SiteImport, StarterRecord
from cms.starter.actions import publish_or_submit
from cms.starter.documents import add_attachments
from cms.starter.permissions import check_unlocked, needs_approval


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
