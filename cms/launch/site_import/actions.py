"""The steps that an editor takes. Each raises ValidationError, and leaves slow work to a background task."""

from collections.abc import Collection, Iterable, Mapping, Sequence
from typing import Any

from django.core.exceptions import ValidationError
from django.core.files import File
from django.db import transaction
from django.db.models import F
from django.utils import timezone
from wagtail.documents.models import Document
from wagtail.models import Page

from cms.launch.site_import import selectors, stored_copies, tasks
from cms.launch.site_import.drafts import placement, removal
from cms.launch.site_import.extraction.selection import validate_selector
from cms.launch.site_import.files import get_files_by_host
from cms.launch.site_import.old_urls import clean_title
from cms.launch.site_import.review import linked_pages, repeated_text
from cms.launch.site_import.review.nearest import NearestPages
from cms.launch.site_import.sources.web import parse_addresses
from cms.models import OldFile, OldPage, SiteImport, StarterRecord
from cms.starter.actions import publish_or_submit
from cms.starter.documents import add_attachments
from cms.starter.permissions import check_unlocked, needs_approval
from localoffer.models import Term


def start_import(*, parent: Page, by: Any, address: str = "", upload: "File[bytes] | None" = None) -> SiteImport:
    """Start reading a section, a sitemap, a list of addresses or an uploaded ZIP file.

    `address` has one URL on each line. With a file, it is the old URL of the file's folder.
    """
    placement.validate_parent(parent, by)
    site_import = SiteImport(parent=parent, created_by=by, is_upload=upload is not None)
    try:
        if upload is None:
            urls = parse_addresses(address)
            site_import.source = urls[0]
            site_import.listed_urls = urls[1:]
        else:
            site_import.source = clean_title(upload.name or "ZIP file")
            site_import.folder_url = parse_addresses(address)[0] if address else ""
            stored_copies.save_upload(site_import, upload)
        site_import.save()
    finally:
        if site_import.pk is None:
            stored_copies.delete_upload(site_import)
    _start_step(site_import, SiteImport.Status.READING, by)
    return site_import


def resume(*, site_import: SiteImport, by: Any) -> None:
    """Run a step again after it stopped."""
    if not selectors.is_stopped(site_import):
        return
    if site_import.status == SiteImport.Status.IMPORTING:
        _check_has_copy(site_import)
    _start_step(site_import, site_import.status, by)


def add_linked_pages(*, site_import: SiteImport, urls: list[str], by: Any) -> None:
    """Read more of the pages that the content links to. Choices are kept."""
    _check_can_change(site_import)
    linked_pages.validate_additions(site_import, urls)
    site_import.added_urls += urls
    site_import.save(update_fields=["added_urls"])
    _start_step(site_import, SiteImport.Status.READING, by)


def set_content_area(*, site_import: SiteImport, area: str, remove: str, by: Any) -> None:
    """Read the stored pages again with these CSS selectors. Choices are kept."""
    _check_can_change(site_import)
    validate_selector(area)
    validate_selector(remove)
    site_import.area = area.strip()
    site_import.remove = remove.strip()
    site_import.save(update_fields=["area", "remove"])
    _start_step(site_import, SiteImport.Status.READING, by)


@transaction.atomic
def set_choices(*, site_import: SiteImport, choices: Mapping[int, tuple[str, Page | None]], by: Any) -> None:
    """Save a choice and a page to redirect or add to, by OldPage ID. `create_drafts` applies them."""
    _check_can_change(site_import)
    for old_page in selectors.get_read_pages(site_import):
        if old_page.pk not in choices:
            continue
        choice, redirect_to = choices[old_page.pk]
        validate_choice(old_page, choice, redirect_to, by)
        redirect_to_id = redirect_to.pk if redirect_to and choice in OldPage.CHOICES_WITH_TARGET else None
        site_import.pages.filter(pk=old_page.pk).update(needs_decision=False)
        if (choice, redirect_to_id) == (old_page.choice, old_page.redirect_to_id):
            continue
        old_page.needs_decision = False
        old_page.choice = choice
        old_page.redirect_to_id = redirect_to_id
        old_page.notes = []
        if old_page.page is None:
            old_page.content_hash = ""  # so that a deleted page can be imported again
        old_page.save()
        site_import.status = SiteImport.Status.REVIEW
        site_import.error = ""
    site_import.save(update_fields=["status", "error", "updated_at"])


@transaction.atomic
def add_to_guide(*, old_page: OldPage, guide: Page, unticked_parts: Collection[str], by: Any) -> None:
    """Choose to add an old page's text to a guide, without some parts. The guide changes on publishing."""
    site_import = old_page.site_import
    set_choices(site_import=site_import, choices={old_page.pk: (OldPage.Choice.ADD, guide)}, by=by)
    is_trimmed_again = set(unticked_parts) != set(old_page.unticked_parts)
    if is_trimmed_again and old_page.added_to_id != guide.pk:
        site_import.pages.filter(pk=old_page.pk).update(unticked_parts=sorted(unticked_parts))
        site_import.status = SiteImport.Status.REVIEW
        site_import.save(update_fields=["status", "updated_at"])


@transaction.atomic
def redirect_undecided(*, site_import: SiteImport) -> None:
    """Make the nearest guide or topic the default for each undecided page. It can still be decided later."""
    _check_can_change(site_import)
    nearest = NearestPages()
    for old_page in selectors.get_read_pages(site_import):
        if old_page.needs_decision:
            old_page.choice = OldPage.Choice.REDIRECT
            old_page.redirect_to = nearest.find(old_page)
            old_page.save(update_fields=["choice", "redirect_to"])


@transaction.atomic
def set_topics(*, site_import: SiteImport, topics: Mapping[int, Term | None]) -> None:
    """Save the editor's topics, by OldPage ID. `create_drafts` applies them."""
    _check_can_change(site_import)
    for pk, topic in topics.items():
        site_import.pages.filter(pk=pk).update(topic=topic, is_topic_chosen=True)
    site_import.status = SiteImport.Status.REVIEW
    site_import.error = ""
    site_import.save(update_fields=["status", "error", "updated_at"])


def answer_repeats(*, site_import: SiteImport, answers: Mapping[str, bool], by: Any) -> None:
    """Save whether to drop each piece of repeated text, by its key. `create_drafts` applies the answers."""
    _check_can_change(site_import)
    dropped_before = site_import.dropped_keys
    repeated_text.save_answers(site_import, answers)
    if site_import.dropped_keys != dropped_before:
        _start_step(site_import, SiteImport.Status.READING, by)


def validate_choice(old_page: OldPage, choice: str, redirect_to: Page | None, by: Any) -> None:
    """Raise ValidationError if `set_choices` would refuse this."""
    if choice not in OldPage.Choice.values:
        raise ValidationError("Choose what to do with this page.", code="invalid_choice")
    if choice == OldPage.Choice.REDIRECT:
        if redirect_to is None or redirect_to.is_root():
            raise ValidationError("Choose the page to redirect to.", code="no_destination")
        if redirect_to.pk == old_page.page_id:
            raise ValidationError("Choose a page other than the one imported from this address.", code="same_page")
    if choice == OldPage.Choice.ADD:
        _validate_guide(old_page, redirect_to, by)
    if choice == OldPage.Choice.GUIDE and choice != old_page.choice:
        placement.get_guide_index(by)
    if removal.is_replaced_by(old_page, choice):
        removal.validate_removal(old_page, by)


def _validate_guide(old_page: OldPage, guide: Page | None, by: Any) -> None:
    if guide is None or not selectors.get_guides(old_page).filter(pk=guide.pk).exists():
        raise ValidationError("Choose the guide to add this page to.", code="no_guide")
    if by and not guide.permissions_for_user(by).can_edit():
        raise ValidationError("You do not have permission to edit that guide.", code="permission")


def create_drafts(*, site_import: SiteImport, by: Any) -> None:
    """Apply the choices. Running it again updates the pages that nobody has edited."""
    _check_can_change(site_import)
    placement.validate_parent(site_import.parent, by)
    _start_step(site_import, SiteImport.Status.IMPORTING, by)


def change_parent(*, site_import: SiteImport, parent: Page, page_ids: Collection[int], by: Any) -> int:
    """Set the parent for new pages, and move these top pages to it. Return the number moved."""
    for related in (site_import, *selectors.get_related_imports(site_import)):
        _check_idle(related)
    placement.validate_parent(parent, by)
    top_pages = placement.find_top_pages(site_import)
    to_move = [top for top in top_pages if top.page.pk in page_ids and top.parent.pk != parent.pk]
    placement.move_pages(site_import, to_move, parent, by)
    return len(to_move)


def allow_host(*, site_import: SiteImport, host: str, by: Any) -> None:
    """Copy the files on a host that the old pages link to, and update the drafts."""
    _check_can_change(site_import)
    if host not in get_files_by_host(site_import):
        raise ValidationError("This import has no files left to copy from that website.", code="unknown_host")
    site_import.file_hosts.append(host)
    site_import.save(update_fields=["file_hosts"])
    create_drafts(site_import=site_import, by=by)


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


def accept_files(*, site_import: SiteImport, files: Iterable[OldFile], by: Any) -> None:
    """Import files that were held back for hidden content, and link to them."""
    _check_can_change(site_import)
    site_import.files.filter(pk__in=[file.pk for file in files]).update(accepted_sha256=F("sha256"))
    create_drafts(site_import=site_import, by=by)


def replace_file(*, old_file: OldFile, document: Any, by: Any) -> None:
    """Link to a document from the library, such as a clean copy, in place of a file that was not imported."""
    _check_can_change(old_file.site_import)
    if old_file.is_image:
        raise ValidationError("Add the image in the page editor.", code="is_image")
    OldFile.objects.filter(pk=old_file.pk).update(document=document, is_new=False, error="", error_code="")
    create_drafts(site_import=old_file.site_import, by=by)


def publish(*, site_import: SiteImport, by: Any) -> None:
    """Publish the unedited drafts and local text, or submit them for approval, and answer every old address."""
    _check_idle(site_import)
    if site_import.status not in (SiteImport.Status.DONE, SiteImport.Status.PUBLISHING):
        raise ValidationError("Create the drafts first, so that they match your choices.", code="no_drafts")
    _start_step(site_import, SiteImport.Status.PUBLISHING, by)


def discard(*, site_import: SiteImport, by: Any) -> None:
    """Stop any step. Delete the unedited drafts, and the import too unless some of its pages remain."""
    _start_step(site_import, SiteImport.Status.DISCARDING, by)


def _check_can_change(site_import: SiteImport) -> None:
    _check_idle(site_import)
    _check_has_copy(site_import)


def _check_idle(site_import: SiteImport) -> None:
    site_import.refresh_from_db()
    if site_import.is_working and not selectors.is_stopped(site_import):
        raise ValidationError("The import is still running. Try again when it has finished.", code="busy")


def _check_has_copy(site_import: SiteImport) -> None:
    if not site_import.has_copy:
        raise ValidationError("This import has no copy of the old pages now. Start a new import.", code="no_copy")


def _start_step(site_import: SiteImport, status: str, by: Any) -> None:
    row = SiteImport.objects.filter(pk=site_import.pk)
    row.update(status=status, error="", done=0, total=0, updated_at=timezone.now())
    tasks.continue_import.enqueue(site_import_id=site_import.pk, status=str(status), user_id=by.pk if by else None)
    if row.exists():
        site_import.refresh_from_db()
