"""Add and publish starter pages."""

import time
from collections.abc import Callable, Iterable
from typing import Any

from django.conf import settings
from django.core.exceptions import PermissionDenied
from django.db import transaction
from django.db.models import F, Q
from wagtail.models import Locale, Page

from cms.models import HomePage, StandardPage, StarterRecord
from cms.starter import builder
from cms.starter.actions import check_unchanged, publish_or_submit, save_update
from cms.starter.builder import read_subject, read_values
from cms.starter.files import LANGUAGE_HELP, StarterFile, read_age_guides
from cms.starter.outlines import needs_answers
from cms.starter.selectors import StarterPage, find_page, get_progress
from localoffer.imports.term_mapping import Terms
from localoffer.models import AgePage, GuideIndexPage, GuidePage, TopicIndexPage, TopicPage
from search.indexing import outbox
from signpost.blocks.links import store_page_references
from signpost.pages.indexing import skip_wagtail_indexing
from signpost.transactions import batch_transaction

# The types of a page and of its parent.
_TYPES: dict[str, tuple[type[Page], type[Page]]] = {
    "guides": (GuidePage, GuideIndexPage),
    "topics": (TopicPage, TopicIndexPage),
    "pages": (StandardPage, HomePage),
}


def add_drafts(
    files: Iterable[StarterFile],
    *,
    by: Any = None,
    max_seconds: float = float("inf"),
    customise: Callable[[Page], None] = lambda page: None,
) -> int:
    """Add a draft for each file that the site has never been given, until time runs out. Return the number added."""
    deadline = time.monotonic() + max_seconds
    terms = Terms()
    added = 0
    with outbox.defer_indexing():
        for file in files:
            with batch_transaction():
                record, is_new = StarterRecord.objects.get_or_create(key=file.key)
                if is_new and (page := _create_page(file, terms)):
                    customise(page)
                    record.page = page
                    record.revision = page.save_revision(user=by, log_action=True)
                    record.text = file.text
                    record.save()
                    added += 1
            if time.monotonic() >= deadline:
                break
        if added:
            _link_unedited_pages()
    return added


def _link_unedited_pages() -> None:
    """Include the pages of earlier batches, which may link to those just added."""
    with batch_transaction():
        unedited = StarterRecord.objects.filter(revision=F("page__latest_revision"))
        store_page_references(Page.objects.filter(pk__in=unedited.values("page")).specific())


def add_again(file: StarterFile, *, by: Any) -> bool:
    """Add a page that was deleted or left out. Return False if there is still no place for it."""
    StarterRecord.objects.filter(key=file.key, page=None).delete()
    return bool(add_drafts([file], by=by))


@transaction.atomic
def add_age_guides() -> None:
    """Give key guides, once, to each age page that has none and that nobody is working on. Drafts stay hidden."""
    guides = read_age_guides()
    pages = AgePage.objects.live().filter(slug__in=guides, alias_of=None, has_unpublished_changes=False, locked=False)
    for page in pages:
        _, is_new = StarterRecord.objects.get_or_create(key=f"ages/{page.slug}")
        if is_new and not page.key_guides.exists():
            page.key_guides = builder.build_key_guides(guides[page.slug])
            page.save_revision(log_action=True).publish()


def publish_untouched(starters: Iterable[StarterPage]) -> None:
    """Publish the drafts that no editor has changed, locked or unpublished, with the current starter text."""
    with outbox.defer_indexing():
        for starter in starters:
            if not starter.is_to_read or starter.is_edited or starter.page.first_published_at or starter.page.locked:
                continue
            if needs_answers(starter):
                continue
            with batch_transaction():
                if starter.has_update:
                    save_update(starter, by=None)
                Page.objects.get(pk=starter.page.pk).latest_revision.publish()


@transaction.atomic
def publish(starter: StarterPage, *, revision_id: str, by: Any) -> None:
    """Publish the revision that the editor read, or submit it if pages need approval."""
    check_unchanged(starter, revision_id, by)
    if not starter.page.has_unpublished_changes:
        return
    publish_or_submit(starter.page.specific, by)


@transaction.atomic
def return_to_draft(starter: StarterPage, *, by: Any) -> None:
    """Withdraw the page from approval, or else unpublish it along with its starter translations."""
    page = starter.page.specific
    if starter.is_awaiting_approval:
        page.current_workflow_state.cancel(user=by)
        return
    if not page.live:
        return
    if not page.permissions_for_user(by).can_unpublish():
        raise PermissionDenied
    page.unpublish(user=by)
    if starter.file.key == LANGUAGE_HELP:
        for translation in get_progress().translations:
            return_to_draft(translation, by=by)
    starter.record.is_linked = False
    starter.record.save()


def _create_page(file: StarterFile, terms: Terms) -> Page | None:
    """Add an unpublished page for the caller to save a revision of. Return None if there is no free place for it."""
    base = find_base_page(file)
    if base is None or find_clash(file, base):
        return None
    if file.kind == "translations":
        return _create_translation(file, base, terms)
    page_type, _ = _TYPES[file.kind]
    page = page_type(slug=file.name, live=False, **read_values(file, terms))
    with skip_wagtail_indexing():  # saving its first revision indexes it
        return base.add_child(instance=page)


def find_base_page(file: StarterFile) -> Page | None:
    """Return the page's parent or, for a translation, the English page."""
    if file.kind == "translations":
        return find_page(LANGUAGE_HELP)
    _, parent_type = _TYPES[file.kind]
    return parent_type.objects.filter(locale__language_code=settings.LANGUAGE_CODE).first()


def find_clash(file: StarterFile, base: Page) -> Page | None:
    """Return any page that already has this page's slug or topic, or is the same translation."""
    if file.kind == "translations":
        is_same = Q(translation_key=base.translation_key) | Q(slug=base.slug)
        return Page.objects.filter(is_same, locale__language_code=file.name).first()
    clash = base.get_children().filter(slug=file.name).first()
    if clash is None and file.kind == "topics":
        return TopicPage.objects.exact_type(TopicPage).filter(**read_subject(file.fields)).first()
    return clash


def _create_translation(file: StarterFile, english: Page, terms: Terms) -> Page:
    locale, _ = Locale.objects.get_or_create(language_code=file.name)
    page = english.specific.copy_for_translation(locale, copy_parents=True)
    for name, value in read_values(file, terms).items():
        setattr(page, name, value)
    page.save()
    return page
