"""Queries about files on other hosts, and about the files of redirected pages."""

from collections import defaultdict

from django.db.models import QuerySet
from wagtail.contrib.redirects.models import Redirect
from wagtail.documents.models import Document
from wagtail.models import Page

from cms.models import OldFile, OldPage, SiteImport, StandardPage
from cms.starter.documents import get_document_ids
from localoffer.models import GuidePage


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
