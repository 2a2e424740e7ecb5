"""Queries about an import and its old pages."""

from datetime import timedelta
from typing import cast

from django.conf import settings
from django.db.models import F, QuerySet
from django.utils import timezone
from django_tasks import TaskResultStatus
from django_tasks_db.models import DBTaskResult
from wagtail.models import Page, ReferenceIndex, WorkflowState

from cms.launch.site_import import redirects
from cms.launch.site_import.extraction.content import Content, extract_content
from cms.launch.site_import.old_urls import format_url, walk_tree
from cms.models import OldPage, SiteImport, StandardPage
from localoffer.models import GuidePage, GuideTerm

PAGE_TYPES: dict[str, type[Page]] = {OldPage.Choice.PAGE: StandardPage, OldPage.Choice.GUIDE: GuidePage}
# The command has no task in the queue, so only its progress shows that it is running.
STOPPED_AFTER = timedelta(minutes=5)


def get_read_pages(site_import: SiteImport) -> list[OldPage]:
    pages = site_import.pages.exclude(title="").defer("compressed_html")
    return list(pages.select_related("page", "redirect_to", "suggestion", "topic", "added_to"))


def get_tree(site_import: SiteImport) -> list[tuple[OldPage, int]]:
    """Return the pages that were read, each before its children, with its depth from 0."""
    return [(page, len(ancestors)) for page, ancestors in walk_tree(get_read_pages(site_import))]


def get_guides(old_page: OldPage) -> QuerySet[Page]:
    """Return the guides that an old page can be added to, including drafts."""
    guides = Page.objects.type(GuidePage).filter(locale__language_code=settings.LANGUAGE_CODE, alias_of=None)
    return cast("QuerySet[Page]", guides.exclude(pk=old_page.page_id).order_by("draft_title"))


def get_guides_on_topic(old_page: OldPage) -> QuerySet[Page]:
    tagged = GuideTerm.objects.filter(term=old_page.topic_id).values("page")
    return get_guides(old_page).filter(pk__in=tagged)


def get_failures(site_import: SiteImport) -> list[OldPage]:
    """Return the pages that could not be read or imported."""
    return list(site_import.pages.exclude(error="").defer("compressed_html"))


def count_pages_with_notes(site_import: SiteImport) -> int:
    return sum(1 for notes in site_import.pages.values_list("notes", flat=True) if notes)


def get_related_imports(site_import: SiteImport) -> list[SiteImport]:
    """Return the other imports that have any of the same new pages."""
    shared = OldPage.objects.filter(page__in=site_import.pages.values("page")).exclude(site_import=site_import)
    return list(SiteImport.objects.filter(pk__in=shared.values("site_import")).defer("repeated"))


def get_publishable(site_import: SiteImport) -> list[OldPage]:
    """Return the drafts, local text and redirects that publishing would act on."""
    publishable = []
    for old_page in get_read_pages(site_import):
        if old_page.choice in OldPage.CHOICES_WITH_TARGET:
            is_ready = has_text_to_add(old_page) or redirects.is_due(old_page)
        else:
            is_ready = old_page.has_draft and not explain_unpublishable(old_page)
        if is_ready:
            publishable.append(old_page)
    return publishable


def has_text_to_add(old_page: OldPage) -> bool:
    is_chosen = old_page.choice == OldPage.Choice.ADD and old_page.redirect_to_id is not None
    return is_chosen and bool(old_page.local_blocks) and not (old_page.is_added or old_page.error)


def explain_unpublishable(old_page: OldPage) -> str:
    """Return the reason that a draft must be published from the page editor, or ""."""
    page: Page = old_page.page
    if page.first_published_at and not page.live:
        return "Someone has unpublished this page."
    if not (old_page.word_count or page.numchild or old_page.is_edited or old_page.files.exists()):
        return "This page has no content."
    return explain_protected(old_page)


def explain_protected(old_page: OldPage) -> str:
    """Return the reason that an import must leave the new page as it is, or ""."""
    if old_page.is_edited:
        return "Someone has edited this page."
    page: Page = old_page.page
    if page.locked:
        return "This page is locked."
    if WorkflowState.objects.active().for_instance(page).exists():
        return "This page has been submitted for approval."
    return ""


def is_linked_from_elsewhere(old_page: OldPage) -> bool:
    """Return whether anything refers to the new page, other than the pages that this import can rewrite."""
    unedited = old_page.site_import.pages.filter(page__latest_revision=F("revision"))
    page_ids = [str(pk) for pk in unedited.values_list("page", flat=True)]
    references = ReferenceIndex.get_references_to(old_page.page)
    return bool(references.exclude(base_content_type__model="page", object_id__in=page_ids).exists())


def is_stopped(site_import: SiteImport) -> bool:
    """Return whether a step is unfinished and nothing is working on it."""
    if not site_import.is_working:
        return False
    if site_import.error:
        return True
    tasks = DBTaskResult.objects.filter(
        status__in=(TaskResultStatus.READY, TaskResultStatus.RUNNING),
        args_kwargs__kwargs__site_import_id=site_import.pk,
    )
    return site_import.updated_at < timezone.now() - STOPPED_AFTER and not tasks.exists()


def get_content(old_page: OldPage) -> Content:
    site_import = old_page.site_import
    repeated = frozenset(site_import.repeated)
    return extract_content(
        old_page.html,
        old_page.url,
        area=site_import.area,
        remove=site_import.remove,
        repeated=repeated,
        dropped=site_import.dropped_keys,
    )


def describe_similar_pages(site_import: SiteImport) -> list[str]:
    """Return a line for each page that the import added beside a similar one."""
    return [
        f"{format_url(page.url)}: Similar to “{page.suggestion.draft_title}”. Compare them in the admin."
        for page in get_read_pages(site_import)
        if page.is_new and page.suggestion
    ]
