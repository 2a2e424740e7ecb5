"""Delete drafts that were imported by mistake. A page that is live, edited or linked to is never deleted."""

from collections import Counter
from dataclasses import dataclass
from typing import Any

from django.core.exceptions import ValidationError
from wagtail.actions.delete_page import DeletePageAction
from wagtail.actions.move_page import MovePageAction
from wagtail.contrib.redirects.models import Redirect
from wagtail.log_actions import log
from wagtail.models import Page, ReferenceIndex

from cms.launch.site_import import redirects, selectors, stored_copies
from cms.launch.site_import.drafts.placement import amend_page
from cms.launch.site_import.files import get_pages_replacing, is_attached
from cms.launch.site_import.old_urls import hash_key
from cms.launch.site_import.progress import Progress
from cms.models import OldPage, SiteImport
from signpost.transactions import batch_transaction

_REASONS_TO_KEEP = {
    "other_import": "Created by another import",
    "published": "Published",
    "edited": "Edited, locked or awaiting approval",
    "linked": "Linked from a page that stays",
    "permission": "Not yours to delete",
    "has_children": "Above a page that stays",
}


@dataclass(frozen=True)
class DiscardPlan:
    deleted_count: int
    # The number of pages that stay, by reason.
    kept: dict[str, int]

    @property
    def kept_count(self) -> int:
        return sum(self.kept.values())


def is_replaced_by(old_page: OldPage, choice: str) -> bool:
    """Return whether the choice means deleting the page. Skipping one from an earlier import leaves it alone."""
    if old_page.page is None:
        return False
    if choice == OldPage.Choice.SKIP:
        return old_page.is_new
    return old_page.page.specific_class is not selectors.PAGE_TYPES.get(choice)


def validate_removal(old_page: OldPage, by: Any) -> None:
    if reason := selectors.explain_protected(old_page):
        raise ValidationError(f"{reason} To change your choice, delete the page first.", code="edited")
    page: Page = old_page.page
    if page.live:
        raise ValidationError("This page is published. To change your choice, unpublish it first.", code="published")
    if selectors.is_linked_from_elsewhere(old_page):
        message = "A page that this import cannot update links to this one. Remove that link first."
        raise ValidationError(message, code="linked")
    if by and not page.permissions_for_user(by).can_edit():
        raise ValidationError("You do not have permission to delete this page.", code="permission")


def remove_page(old_page: OldPage, by: Any) -> None:
    """Delete the draft, and move its children up a level. Raises ValidationError."""
    with batch_transaction():
        page = Page.objects.select_for_update().get(pk=old_page.page_id)
        old_page.page = page
        validate_removal(old_page, by)
        for child in page.get_children():
            parent = page.get_parent(update=True)
            if child.live or parent.get_children().filter(slug=child.slug).exists():
                raise ValidationError(f"Move “{child.title}” out from under this page first.", code="has_children")
            MovePageAction(child, parent, "last-child", user=by).execute(skip_permission_checks=True)
            if parent.is_site_root():
                amend_page(child, "show_in_menus", value=False)
        page.refresh_from_db()
        redirects.remove_redirects(old_page)
        DeletePageAction(page, by).execute(skip_permission_checks=True)
        old_page.page = None
        old_page.revision = None
        old_page.content_hash = ""
        old_page.share_with_other_imports()


def delete_stale_records(site_import: SiteImport) -> None:
    """Forget files that no page links to now, and failed pages that turned out to be files."""
    site_import.files.filter(used_on=None, is_new=False).delete()
    documents = site_import.files.exclude(document=None)
    for failure in site_import.pages.filter(error_code="outside_section"):
        if documents.filter(key=hash_key(failure.url)).exists():
            failure.delete()


def plan_discard(site_import: SiteImport, by: Any) -> DiscardPlan:
    """Count what `discard_drafts` would do."""
    kept: Counter[str] = Counter()
    deleted_children: Counter[str] = Counter()
    old_pages = site_import.pages.exclude(page=None).select_related("page").defer("compressed_html")
    for old_page in old_pages.order_by("-page__depth"):
        page: Page = old_page.page
        if reason := _explain_kept(old_page, by, child_count=page.numchild - deleted_children[page.path]):
            kept[reason] += 1
        else:
            deleted_children[page.path[: -Page.steplen]] += 1
    return DiscardPlan(deleted_children.total(), dict(kept))


def discard_drafts(site_import: SiteImport, progress: Progress, by: Any) -> None:
    """Delete what the import added. Its record stays if anything else does, so that a later run makes no duplicate."""
    added = site_import.pages.filter(is_new=True).exclude(page=None).defer("compressed_html")
    progress.start(added.count())
    for old_page in added.order_by("-page__depth"):
        if old_page.page and not _explain_kept(old_page, by, child_count=old_page.page.numchild):
            remove_page(old_page, by)
        progress.advance()

    has_redirected_files = False
    # An edited draft's files are not all in the reference index, so keep any that a remaining page had.
    for old_file in site_import.files.exclude(used_on__page__isnull=False).exclude(used_on__added_to__isnull=False):
        document = old_file.document
        if document and (get_pages_replacing(document) or is_attached(document)):
            has_redirected_files = True
            continue
        item = document or old_file.image
        with batch_transaction():
            if item and old_file.is_new:
                if ReferenceIndex.get_references_to(item).exists():
                    continue
                Redirect.objects.filter(redirect_link__in=old_file.redirects.values()).delete()
                log(item, "wagtail.delete", user=by)
                item.delete()
            old_file.delete()

    has_local_text = site_import.pages.exclude(added_to=None).exists()
    if not (added.exists() or has_redirected_files or has_local_text):
        stored_copies.delete_upload(site_import)
        SiteImport.objects.filter(pk=site_import.pk).delete()


def _explain_kept(old_page: OldPage, by: Any, *, child_count: int) -> str:
    if not old_page.is_new:
        return _REASONS_TO_KEEP["other_import"]
    try:
        validate_removal(old_page, by)
    except ValidationError as error:
        return _REASONS_TO_KEEP[str(error.code)]
    return _REASONS_TO_KEEP["has_children"] if child_count else ""
