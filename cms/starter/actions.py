"""Change a page's local text, and apply or decline new starter text."""

from collections.abc import Callable
from functools import partial
from typing import Any

from django.core.exceptions import PermissionDenied, ValidationError
from django.db import transaction
from wagtail.models import Page

from cms.models import StarterRecord
from cms.starter import builder, documents, local_section, permissions
from cms.starter.answers import copy_answers
from cms.starter.local_section import Block
from cms.starter.selectors import StarterPage
from localoffer.imports.term_mapping import Terms
from signpost.blocks.links import store_page_references
from signpost.pages.publishing import validate_publish


def check_unchanged(starter: StarterPage, revision_id: str, by: Any) -> None:
    if revision_id != str(starter.page.latest_revision_id):
        raise ValidationError("This page has changed since you opened it. Read it again.", code="changed")
    permissions.check_unlocked(starter.page.specific, by)


def publish_or_submit(page: Page, by: Any) -> None:
    draft = page.get_latest_revision_as_object()
    if errors := validate_publish(draft):
        raise errors[0]
    # Wagtail lets an editor save a draft with required fields left empty.
    draft.full_clean()
    if not permissions.needs_approval(page):
        page.latest_revision.publish(user=by)
    elif state := page.current_workflow_state:
        state.resume(by)
    else:
        page.get_workflow().start(page, by)


def add_local_text(page: Page, blocks: list[Block], *, by: Any) -> None:
    """Add raw blocks to the "In your area" section of a guide or topic page, as `change_page` does."""
    change_page(page, partial(_change_body, lambda body: local_section.add_blocks(body, blocks)), by=by)


@transaction.atomic
def change_page(page: Page, change: Callable[[Any], None], *, by: Any) -> None:
    """Make `change` to the latest draft of a page, and save it as `save_local_change` does.

    Raise ValidationError if the page is awaiting approval, locked or scheduled.
    """
    page = Page.objects.get(pk=page.pk).specific
    if by and not page.permissions_for_user(by).can_edit():
        raise PermissionDenied
    permissions.check_unlocked(page, by)
    _save_change(page, change, by=by)


def save_local_change(page: Page, change: Callable[[list[Block]], None], *, by: Any) -> None:
    """Save one revision with `change` made to its raw body.

    Publish or submit it, unless that would also publish a draft that nobody has finished.
    """
    _save_change(page, partial(_change_body, change), by=by)


def _change_body(change: Callable[[list[Block]], None], draft: Any) -> None:
    body = list(draft.body.raw_data)
    change(body)
    draft.body = body


def _save_change(page: Page, change: Callable[[Any], None], *, by: Any) -> None:
    page = Page.objects.get(pk=page.pk).specific
    is_draft = page.has_unpublished_changes or not page.live
    previous_revision_id = page.latest_revision_id
    draft = page.get_latest_revision_as_object()
    change(draft)
    revision = draft.save_revision(user=by, log_action=True, clean=not is_draft)
    # New starter text keeps local text, so it does not count as an edit that would be replaced.
    StarterRecord.objects.filter(page=page, revision=previous_revision_id).update(revision=revision)
    if not is_draft:
        publish_or_submit(Page.objects.get(pk=page.pk).specific, by)


@transaction.atomic
def apply_update(starter: StarterPage, *, revision_id: str, by: Any) -> None:
    """Use the new starter text. It stays a draft if the page is one, or if it has an editor's unpublished changes."""
    check_unchanged(starter, revision_id, by)
    is_draft = starter.page.has_unpublished_changes
    save_update(starter, by)
    if not is_draft:
        publish_or_submit(Page.objects.get(pk=starter.page.pk).specific, by)


def save_update(starter: StarterPage, by: Any) -> None:
    """Save a revision with only those fields replaced that changed in the starter file."""
    was_edited = starter.is_edited
    changed = {builder.PAGE_FIELDS.get(name, name) for name in starter.get_changes()}
    draft = starter.page.get_latest_revision_as_object()
    attachments = documents.get_imported_attachments(draft)
    values = builder.read_values(starter.file, Terms())
    copy_answers(list(draft.body.raw_data), values["body"])
    for name, value in values.items():
        if name in changed:
            setattr(draft, name, value)
    documents.add_attachments(draft, attachments)
    revision = draft.save_revision(user=by, log_action=True)
    store_page_references(Page.objects.filter(pk=draft.pk).specific())
    if not was_edited:
        starter.record.revision = revision
    starter.record.text = starter.file.text
    starter.record.save()


def decline_update(starter: StarterPage) -> None:
    starter.record.declined_text = starter.file.text
    starter.record.save()
