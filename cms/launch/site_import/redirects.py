"""Redirect every old address to a page or file, leaving editors' own redirects alone, and count where they lead."""

from collections import Counter
from pathlib import PurePosixPath
from typing import Any
from urllib.parse import parse_qs, urlsplit

from django.core.exceptions import ValidationError
from django.urls import is_valid_path
from wagtail.contrib.redirects.models import Redirect
from wagtail.documents.models import Document
from wagtail.log_actions import log
from wagtail.models import Page

from cms.launch.site_import.old_urls import get_query, hash_key
from cms.launch.site_import.progress import Progress
from cms.launch.site_import.review.nearest import NearestPages
from cms.launch.site_import.sources.addresses import get_host, get_origin
from cms.models import OldFile, OldPage, SiteImport
from cms.models.operations import MAX_PATH_LENGTH
from cms.redirects.matching import RedirectMap
from governance.documents.attachments import is_shown
from localoffer.models import GuidePage, LocalOfferPage, TopicPage
from signpost.caching.sites import get_home_page
from signpost.pages.approval import has_publish_permission
from signpost.pages.old_urls import OldUrl
from signpost.reserved_urls import is_reserved
from signpost.transactions import batch_transaction

_OWN_PAGE = "Its own new page"
_OTHER_PAGE = "Another page"
_NOWHERE = "Nowhere yet"
_PLACES = {GuidePage: "A guide", TopicPage: "A topic page", LocalOfferPage: "The Local Offer’s front page"}
# These choose how a file is cached or sent, not which file it is.
_DELIVERY_PARAMETERS = {"attachment", "download", "hash", "inline", "la", "rev", "sfvrsn", "v", "ver", "version"}


def get_old_path(url: str) -> str:
    """Return the path and query as a redirect stores them."""
    path = urlsplit(url).path.lstrip("/")
    return str(Redirect.normalise_path(f"/{path}?{get_query(url)}"))


def is_due(old_page: OldPage) -> bool:
    """Return whether the old page's destination is live and a redirect for it or its documents is not yet made."""
    page = old_page.destination
    if page is None or not page.live:
        return False
    if page.pk not in old_page.redirects.values():
        return True
    return any(document.url not in file.redirects.values() for file, document in _get_documents(old_page).items())


def validate_file_permission(old_page: OldPage, page: Page, by: Any) -> None:
    """Redirecting a page makes its documents public."""
    is_redirected = old_page.choice == OldPage.Choice.REDIRECT
    if by and is_redirected and _get_documents(old_page) and not has_publish_permission(page, by):
        raise ValidationError("You do not have permission to publish this page’s documents.", code="permission")


def add_redirects(old_page: OldPage, page: Page) -> None:
    """Redirect the addresses of an old page and of the documents that it links to."""
    _redirect_address(old_page, page, is_permanent=not old_page.needs_decision)
    for old_file, document in _get_documents(old_page).items():
        file_paths = _get_file_paths(old_file, document.file_extension)
        _set_redirects(old_file, file_paths, document.url, new_path=document.url)
    for download_page in old_page.files.exclude(file_links=[]):
        _redirect_download_page(download_page, old_page, page)


def _redirect_for_now(old_page: OldPage, page: Page) -> None:
    """Send the addresses of an old page, and of its files that are not public, to a page that is not its own."""
    _redirect_address(old_page, page, is_permanent=False)
    waiting = {
        old_file: _get_file_paths(old_file, document.file_extension)
        for old_file, document in _get_documents(old_page).items()
        if not (document.url in old_file.redirects.values() and is_shown(document))
    }
    for download_page in old_page.files.exclude(file_links=[]):
        if not _has_clashing_path(download_page, old_page):
            waiting[download_page] = {get_old_path(download_page.url)}
    for old_file, paths in waiting.items():
        if not _is_on_live_page(old_file):
            _set_redirects(old_file, paths, page.pk, new_path=_get_new_path(page), is_permanent=False)


def _is_on_live_page(old_file: OldFile) -> bool:
    old_pages = OldPage.objects.filter(files__key=old_file.key).defer("compressed_html")
    return any(old_page.destination and old_page.destination.live for old_page in old_pages)


def _redirect_address(old_page: OldPage, page: Page, *, is_permanent: bool) -> None:
    """Browsers remember a permanent redirect, so it is only for a destination that will not change."""
    paths = {get_old_path(url) for url in (old_page.url, *old_page.aliases)}
    _set_redirects(old_page, paths, page.pk, new_path=_get_new_path(page), is_permanent=is_permanent)


def _get_documents(old_page: OldPage) -> dict[OldFile, Document]:
    """Leave out a file on another host if its path meant something else on the old site itself."""
    files = old_page.files.exclude(document=None).select_related("document")
    return {file: file.document for file in files if not _has_clashing_path(file, old_page)}


def _has_clashing_path(old_file: OldFile, old_page: OldPage) -> bool:
    if get_host(old_file.url) == get_host(old_page.url):
        return False
    key = hash_key(get_origin(old_page.url) + old_file.url.removeprefix(get_origin(old_file.url)))
    return OldFile.objects.filter(key=key).exists() or OldPage.objects.filter(key=key).exists()


def _redirect_download_page(download_page: OldFile, old_page: OldPage, page: Page) -> None:
    """Lead to its only file, or else to a page that linked to it. An imported page is best, as it lists the files."""
    if _has_clashing_path(download_page, old_page):
        return
    keys = [hash_key(url) for url, _ in download_page.file_links]
    files = list(old_page.files.filter(key__in=keys, file_links=[]))
    paths = {get_old_path(download_page.url)}
    if len(files) == 1 and (document := files[0].document):
        _set_redirects(download_page, paths, document.url, new_path=document.url)
    elif old_page.is_to_import or not download_page.used_on.filter(page__live=True).exists():
        _set_redirects(download_page, paths, page.pk, new_path=_get_new_path(page))


def _get_new_path(page: Page) -> str:
    path_below_home = page.url_path.split("/", 2)[2]  # much quicker than page.url
    return str(Redirect.normalise_path(path_below_home))


def _get_file_paths(old_file: OldFile, extension: str) -> set[str]:
    paths = set()
    for url in (old_file.url, *old_file.aliases):
        full_path = get_old_path(url)
        path, _, query = full_path.partition("?")
        paths.add(full_path)
        names_the_file = PurePosixPath(path).suffix.lower() == f".{extension.lower()}"
        if names_the_file or is_delivery_query(query):
            paths.add(path)
    return paths


def is_delivery_query(query: str) -> bool:
    return parse_qs(query, keep_blank_values=True).keys() <= _DELIVERY_PARAMETERS


def _set_redirects(
    old: OldPage | OldFile, paths: set[str], target: int | str, *, new_path: str, is_permanent: bool = True
) -> None:
    """Point the paths at a page's ID or a URL. Each is set once, so that an editor can change or delete it."""
    for path in sorted(paths):
        previous = old.redirects.get(path)
        if previous == target or "\0" in path:
            continue
        old.redirects[path] = target
        old.save(update_fields=["redirects"])
        if path == "/" or _is_unusable(path):
            continue
        redirect = _find_redirect(path) or Redirect(old_path=path)
        if redirect.pk and _get_target(redirect) != previous:
            continue
        if path == new_path:
            if redirect.pk:
                log(redirect, "wagtail.delete")
                redirect.delete()
            continue
        redirect.is_permanent = is_permanent
        action = "wagtail.edit" if redirect.pk else "wagtail.create"
        redirect.redirect_page_id = target if isinstance(target, int) else None
        redirect.redirect_link = target if isinstance(target, str) else ""
        redirect.save()
        log(redirect, action)


def remove_redirects(old_page: OldPage) -> None:
    """Remove the redirects of a page, and of the files that no other page has."""
    _delete_redirects(old_page)
    remove_file_redirects(old_page)


def remove_file_redirects(old_page: OldPage) -> None:
    for old_file in old_page.files.all():
        if not OldPage.objects.filter(files__key=old_file.key).exclude(key=old_page.key).exists():
            _delete_redirects(old_file)
            OldFile.objects.filter(key=old_file.key).update(redirects={})
    old_page.files.clear()


def _delete_redirects(old: OldPage | OldFile) -> None:
    for redirect in Redirect.objects.filter(old_path__in=old.redirects):
        if _get_target(redirect) == old.redirects[redirect.old_path]:
            log(redirect, "wagtail.delete")
            redirect.delete()
    old.redirects = {}


def check_old_address(old_page: OldPage, home: Page) -> list[str]:
    """Return a note if the old address will not lead to the page's destination."""
    path = get_old_path(old_page.url)
    destination: Page = old_page.destination
    if _is_unusable(path):
        return ["The old address cannot be redirected, because it is too long or is reserved for governance records."]

    folder = f"{path.rstrip('/')}/"
    if occupant := Page.objects.filter(url_path=f"{home.url_path}{folder[1:]}").first():
        if occupant.pk == destination.pk:
            return []
        return [f"The old address {path} belongs to another page of this site, so it will show that page instead."]
    route = is_valid_path(folder)
    if route and not (route.args or route.kwargs):
        return [f"The old address {path} is used by this site, so it will not be redirected."]
    redirect = _find_redirect(path)
    if redirect and _get_target(redirect) not in (destination.pk, old_page.redirects.get(path)):
        return [f"The old address {path} already redirects to {redirect.link}. That redirect was kept."]
    return []


def _is_unusable(path: str) -> bool:
    return len(path) > MAX_PATH_LENGTH or "\0" in path or is_reserved(path)


def _find_redirect(path: str) -> Redirect | None:
    for redirect in Redirect.objects.filter(old_path__iexact=path).order_by("pk"):
        if OldUrl.parse(redirect.old_path) == OldUrl.parse(path):
            return redirect
    return None


def _get_target(redirect: Redirect) -> int | str:
    target: int | str = redirect.redirect_page_id or redirect.redirect_link
    return target


def answer_remaining(site_import: SiteImport, progress: Progress) -> None:
    """Redirect each address with no published page to the nearest one, until its own is published."""
    nearest = NearestPages(only_live=True)
    old_pages = _get_without_live_page(site_import)
    progress.start(len(old_pages))
    for old_page in old_pages:
        with batch_transaction():
            _redirect_for_now(old_page, nearest.find(old_page))
        progress.advance()


def answer_lost(old_page_ids: list[int]) -> None:
    """Redirect the addresses that led to a page that has been unpublished or deleted."""
    nearest = NearestPages(only_live=True)
    for old_page in OldPage.objects.filter(pk__in=old_page_ids).defer("compressed_html"):
        _redirect_for_now(old_page, nearest.find(old_page))


def get_unanswered(site_import: SiteImport) -> list[OldPage]:
    """Return the pages that `answer_remaining` has never redirected, and would."""
    return [old_page for old_page in _get_without_live_page(site_import) if not old_page.redirects]


def _get_without_live_page(site_import: SiteImport) -> list[OldPage]:
    old_pages = []
    for old_page in _get_old_pages(site_import):
        if old_page.destination and old_page.destination.live and old_page.redirects:
            continue
        # An earlier import may have read a page that this one could not.
        if old_page.key or not OldPage.objects.filter(key=hash_key(old_page.url)).exists():
            old_pages.append(old_page)
    return old_pages


def _get_old_pages(site_import: SiteImport) -> list[OldPage]:
    old_pages = site_import.pages.defer("compressed_html", "local_blocks")
    return list(old_pages.select_related("page", "redirect_to", "suggestion", "topic"))


def count_answers(site_import: SiteImport) -> list[tuple[str, int]]:
    """Return each kind of place that a visitor to the old pages' addresses reaches now, the commonest first."""
    places = _Places()
    return Counter(map(places.describe, _get_old_pages(site_import))).most_common()


class _Places:
    def __init__(self) -> None:
        self._home_path = get_home_page().url_path
        self._live_pages = {page.url_path: page for page in Page.objects.live()}
        self._redirects = RedirectMap(Redirect.objects.select_related("redirect_page"))

    def describe(self, old_page: OldPage) -> str:
        path = get_old_path(old_page.url)
        folder = f"{path.rstrip('/')}/"
        if occupant := self._live_pages.get(f"{self._home_path}{folder[1:]}"):
            return _describe_page(occupant, old_page)
        route = is_valid_path(folder)
        if route and not (route.args or route.kwargs):
            return _OTHER_PAGE
        redirect = self._redirects.find(path)
        if redirect is None:
            return _NOWHERE
        if redirect.redirect_page is None:
            return _OTHER_PAGE
        return _describe_page(redirect.redirect_page, old_page)


def _describe_page(page: Page, old_page: OldPage) -> str:
    if not page.live:
        return _NOWHERE
    if page.pk == old_page.page_id:
        return _OWN_PAGE
    return _PLACES.get(page.specific_class, _OTHER_PAGE)
