"""Correct the safety advice that earlier releases published, and ask editors to check any that they had reworded."""

import html
from typing import Any

from django.db import transaction
from django.db.models import Model
from django.utils import timezone
from django.utils.html import strip_tags
from wagtail.log_actions import log, registry
from wagtail.models import Page, Revision
from wagtail.signals import page_published

from cms.models import StarterRecord
from cms.safety_advice.corrections import (
    CHECK_REQUESTED_ACTION,
    CHECKED_ACTION,
    CORRECTED_ACTION,
    TASK_ACTIONS,
    Correction,
    read_corrections,
)
from governance.documents.pages import GovernedPage
from search.models import CrisisContact, LoadedTable
from signpost.blocks.raw_data import map_strings
from signpost.pages.base import get_page_types


@transaction.atomic
def correct_safety_advice() -> None:
    """Replace each unedited sentence, wherever it was copied. Request a check of the rest, once per correction."""
    corrections = read_corrections()
    for_pages = [correction for correction in corrections if not correction.is_for_contact]
    for_contacts = [correction for correction in corrections if correction.is_for_contact]

    articles = Page.objects.type(*get_page_types("is_article"))
    pages = articles.not_type(GovernedPage).filter(alias_of=None)
    for page in pages.specific():
        _correct_page(page, for_pages)
    for contact in CrisisContact.objects.all():
        _correct_contact(contact, for_contacts)

    # After a correction's first run, editors who reword the advice start from the corrected text.
    loaded, _ = LoadedTable.objects.get_or_create(name="safety advice", defaults={"version": "0"})
    unchecked = [correction for correction in corrections if correction.release > int(loaded.version)]
    if not unchecked:
        return
    for page in pages.specific():
        _request_page_check(page, [correction for correction in unchecked if not correction.is_for_contact])
    for contact in CrisisContact.objects.filter(phone="999"):
        _request_check(contact, [contact.text], [correction for correction in unchecked if correction.is_for_contact])
    loaded.version = str(max(correction.release for correction in unchecked))
    loaded.save()


def _correct_contact(contact: CrisisContact, corrections: list[Correction]) -> None:
    text = _correct_value(contact.text, corrections)
    max_length = CrisisContact._meta.get_field("text").max_length or 0
    if text != contact.text and len(text) <= max_length:
        contact.text = text
        contact.save(update_fields=["text"])
        log(contact, CORRECTED_ACTION)


def _correct_page(page: Page, corrections: list[Correction]) -> None:
    """Save a corrected revision of the current page, then of each pending version, so that a draft stays the latest."""
    pending = [(revision, revision.as_object()) for revision in _get_pending_revisions(page)]
    is_page_changed = _correct_body(page, corrections)
    draft_changes = [_correct_body(draft, corrections) for _, draft in pending]
    if not is_page_changed and not any(draft_changes):
        return

    unedited_starter = StarterRecord.objects.filter(page=page, revision=page.latest_revision_id)
    if is_page_changed:
        _save_current_version(page)
    for revision, draft in pending:
        draft.save_revision(
            user=revision.user,
            approved_go_live_at=revision.approved_go_live_at,
            clean=False,
        )
        log(draft, CORRECTED_ACTION, revision=draft.latest_revision, content_changed=True)
        Revision.objects.filter(pk=revision.pk).update(approved_go_live_at=None)
    # A correction is starter text too, so the page still counts as unedited.
    unedited_starter.update(revision=page.revisions.latest("pk"))


def _get_pending_revisions(page: Page) -> list[Revision]:
    """Return the scheduled revision and the editor's draft, if there are any, in that order."""
    revisions = list(page.revisions.exclude(approved_go_live_at=None))
    if page.has_unpublished_changes and page.latest_revision and page.latest_revision not in revisions:
        revisions.append(page.latest_revision)
    return revisions


def _save_current_version(page: Page) -> None:
    """Save the page's body. Revision.publish() is not used, because it would cancel a draft's schedule or workflow."""
    if page.latest_revision is None:
        # A starter page has no revision, so its old text would be lost.
        original = Page.objects.get(pk=page.pk).specific
        revision = original.save_revision(changed=False, clean=False)
        log(original, "wagtail.edit", revision=revision, content_changed=True)

    revision = page.save_revision(changed=False, clean=False)
    log(page, CORRECTED_ACTION, revision=revision, content_changed=True)
    if page.live:
        page.live_revision = revision
        page.last_published_at = timezone.now()
    page.save(update_fields=["body", "live_revision", "last_published_at"], clean=False)
    if page.live:
        page_published.send(sender=type(page), instance=page, revision=revision)
        page.update_aliases(revision=revision)


def _correct_body(page: Page, corrections: list[Correction]) -> bool:
    """Correct the body in memory, and return whether it changed."""
    blocks = list(page.body.raw_data)
    corrected = _correct_value(blocks, corrections)
    page.body = corrected
    return bool(corrected != blocks)


def _correct_value(value: Any, corrections: list[Correction]) -> Any:
    """Return a copy of a JSON value with every string corrected."""
    for correction in corrections:
        value = map_strings(value, correction.apply)
    return value


def _request_page_check(page: Page, corrections: list[Correction]) -> None:
    # A translation can have its own slug.
    translations = page.get_translations(inclusive=True)
    slugs = set(translations.values_list("slug", flat=True))
    slugs.update(StarterRecord.objects.filter(page__in=translations.values("pk")).values_list("key", flat=True))
    expected = [correction for correction in corrections if correction.slug in slugs]
    if expected:
        drafts = [revision.as_object() for revision in _get_pending_revisions(page)]
        texts = [_get_body_text(version) for version in (page, *drafts)]
        _request_check(page, texts, expected)


def _get_body_text(page: Page) -> str:
    parts = page.body.stream_block.get_searchable_content(page.body)
    text = html.unescape(" ".join(parts))
    return " ".join(text.split())


def _request_check(subject: Model, texts: list[str], corrections: list[Correction]) -> None:
    """Log a request that lists the corrections missing from any of the texts. The dashboard shows it as a task."""
    missing = []
    for correction in corrections:
        wording = html.unescape(strip_tags(correction.new))
        if not all(wording in text for text in texts):
            missing.append({"reason": correction.reason, "wording": wording})
    if missing:
        log(subject, CHECK_REQUESTED_ACTION, data={"corrections": _get_open_points(subject) + missing})


def _get_open_points(subject: Model) -> list[dict[str, str]]:
    """Return the points of an unfinished task, which a new request replaces."""
    entry = registry.get_logs_for_instance(subject).filter(action__in=TASK_ACTIONS).order_by("pk").last()
    if entry is None or entry.action == CHECKED_ACTION:
        return []
    return list(entry.data["corrections"])
