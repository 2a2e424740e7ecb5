"""Decide where an old page's links and images now lead."""

from collections import defaultdict
from collections.abc import Mapping, Sequence
from os.path import commonprefix
from typing import Any
from urllib.parse import unquote, urldefrag

from django.utils.html import format_html, format_html_join
from django.utils.text import capfirst

from cms.launch.site_import.conversion.blocks import get_links
from cms.launch.site_import.drafts.content import Draft
from cms.launch.site_import.drafts.files import FileImporter, needs_title
from cms.launch.site_import.old_urls import format_url, get_segments, has_origin
from cms.launch.site_import.sources.addresses import UrlMap, get_host, get_key
from cms.launch.site_import.sources.file_links import has_file_extension, looks_like_download, may_lead_to_files
from cms.models import OldFile, OldPage
from cms.word.parts import Part


class SiteLinks:
    """The pages and files that links can lead to. Build it once every new page exists."""

    def __init__(self, old_pages: Sequence[OldPage], drafts: Mapping[OldPage, Draft], files: FileImporter) -> None:
        self.files = files
        self.anchors = {
            old_page: draft.anchors for old_page, draft in drafts.items() if old_page.choice != OldPage.Choice.REDIRECT
        }
        self._section = tuple(commonprefix([get_segments(page.url) for page in old_pages]))  # noqa: RUF071 (whole segments)

        others = OldPage.objects.exclude(site_import=files.site_import).exclude(page=None, redirect_to=None)
        earlier = [page for page in others.defer("compressed_html") if has_origin(page.url)]
        self.pages: UrlMap[OldPage] = UrlMap()
        for page in (*earlier, *old_pages):
            for url in (page.url, *page.aliases):
                self.pages[url] = page

        dead = files.site_import.pages.filter(error_code="not_found")
        self.dead_reasons = {get_key(page.url): page.error for page in dead}

        self.texts: dict[str, list[str]] = defaultdict(list)
        parts = [part for draft in drafts.values() for part in draft.parts]
        for link in get_links(parts):
            self.texts[get_key(link.url)].append(link.text)

    def is_in_section(self, url: str) -> bool:
        return get_segments(url)[: len(self._section)] == self._section

    def find_file(self, url: str) -> OldFile | None:
        """Try to import what a link leads to. Return None if it is not worth trying."""
        key = get_key(url)
        texts = self.texts[key]
        source = self.files.source
        if self.pages.get(url):
            return None
        if key in self.dead_reasons and not looks_like_download(url, texts):
            return None
        if source.is_own(url) or get_host(url) in source.file_hosts or may_lead_to_files(url, texts):
            return self.files.get(urldefrag(url).url, texts)
        return None

    def find_downloads(self, download_page: OldFile) -> list[OldFile]:
        """Return the files that a download page offers. Its links to further pages are not followed."""
        downloads = {}
        for url, texts in download_page.file_links:
            known_texts = self.texts[get_key(url)]
            known_texts += [text for text in texts if text not in known_texts]
            old_file = self.find_file(url)
            if old_file and old_file.error_code != "not_a_file" and not old_file.file_links:
                downloads[old_file.key] = old_file
        return list(downloads.values())


class PageLinks:
    """Resolves one page's links and images, and collects its files and its notes for the editor."""

    def __init__(self, site: SiteLinks) -> None:
        self._site = site
        self.notes: list[str] = []
        self.files: set[OldFile] = set()

    def list_downloads(self, parts: Sequence[Part]) -> list[Part]:
        """Return the parts, with a list of files after any that links to a download page with several."""
        result = []
        for part in parts:
            result.append(part)
            links = get_links([part])
            for link in links:
                target = self._site.find_file(link.url)
                downloads = self._site.find_downloads(target) if target else []
                if len(downloads) < 2:
                    continue
                if len(links) > 1 or part.type != "paragraph":
                    result.append(Part("paragraph", format_html("<p>{}:</p>", capfirst(link.text))))
                result.append(_build_list(downloads))
        return result

    def keep_files(self, parts: Sequence[Part]) -> None:
        """Collect only the files, for a page that is redirected instead of imported."""
        for link in get_links(self.list_downloads(parts)):
            target = self._site.find_file(link.url)
            if target and self._may_be_file(target):
                self.resolve_link(link.url)

    def _may_be_file(self, target: OldFile) -> bool:
        if target.is_imported or target.other_host:
            return True
        texts = self._site.texts[get_key(target.url)]
        return _is_file(target, texts) or may_lead_to_files(target.url, texts)

    def resolve_link(self, url: str) -> dict[str, Any] | None:
        if old_page := self._site.pages.get(url):
            return self._link_to_page(old_page, unquote(urldefrag(url).fragment))
        if target := self._site.find_file(url):
            if downloads := self._site.find_downloads(target):
                return self._link_to_downloads(target, downloads)
            return self._link_to_file(target, url)
        if reason := self._site.dead_reasons.get(get_key(url)):
            self.notes.append(f"The link to {format_url(url)} was left out. {reason}")
            return None
        return {"href": url}

    def _link_to_downloads(self, download_page: OldFile, downloads: list[OldFile]) -> dict[str, Any] | None:
        """Link to the only file. Several have their own list, from `list_downloads`."""
        self._add_without_error(download_page)
        self.notes.append(f"Only the files were taken from the download page {format_url(download_page.url)}")
        if len(downloads) == 1:
            return self._link_to_file(downloads[0], downloads[0].url)
        return None

    def _link_to_file(self, old_file: OldFile, url: str) -> dict[str, Any] | None:
        texts = self._site.texts[get_key(url)]
        if document := old_file.document:
            if needs_title(document.title, texts):
                self.notes.append(f"The document “{document.title}” needs a clearer title. Change it in Documents.")
            self.files.add(old_file)
            return {"linktype": "document", "id": old_file.document_id}

        is_own = self._site.files.source.is_own(url)
        if is_own and _is_file(old_file, texts):
            self._add_failure(old_file, "The link to the file")
            return None
        if old_file.other_host or not is_own:
            self._add_file_elsewhere(old_file, texts)
            return {"href": url}
        if self._is_still_there(old_file):
            self.notes.append(f"A link still leads to the old website: {format_url(url)}")
            return {"href": url}
        self.notes.append(f"The link to {format_url(url)} was left out. {old_file.error}")
        return None

    def _add_file_elsewhere(self, old_file: OldFile, texts: list[str]) -> None:
        """Name a file that stays on another host. That is a failure only if the editor asked for a copy."""
        if old_file.other_host:
            self._add_without_error(old_file)
        elif old_file.error_code != "not_a_file" or may_lead_to_files(old_file.url, texts):
            old_file.save()
            self.files.add(old_file)
        else:
            return
        self.notes.append(f"“{old_file.title}” ({format_url(old_file.url)}) was not copied. {old_file.error}")

    def _add_without_error(self, old_file: OldFile) -> None:
        """The instance keeps its reason, for the notes of other pages."""
        old_file.save()
        OldFile.objects.filter(pk=old_file.pk).update(error="", error_code="")
        self.files.add(old_file)

    def _link_to_page(self, old_page: OldPage, fragment: str) -> dict[str, Any] | None:
        if old_page.destination:
            attributes = {"linktype": "page", "id": old_page.destination.pk}
            if anchor := self._site.anchors.get(old_page, {}).get(fragment):
                attributes["fragment"] = anchor
            return attributes
        self.notes.append(f"The link to “{old_page.title}” was left out, because that page was not imported.")
        return None

    def _is_still_there(self, target: OldFile) -> bool:
        """A page outside the section, such as the council's admissions page, is not part of the move."""
        is_dead = target.error_code == "not_found" and self._site.files.site_import.is_from_web
        if is_dead or not has_origin(target.url):
            return False
        return target.error_code == "not_a_file" or not self._site.is_in_section(target.url)

    def resolve_image(self, url: str, alt: str) -> int | None:
        old_file = self._site.files.get(url, [alt], is_image=True)
        if old_file.image_id is None:
            self._add_failure(old_file, "The image")
            return None
        self.files.add(old_file)
        return int(old_file.image_id)

    def _add_failure(self, old_file: OldFile, label: str) -> None:
        old_file.save()
        self.files.add(old_file)
        self.notes.append(f"{label} “{old_file.title}” ({format_url(old_file.url)}) was left out. {old_file.error}")


def _build_list(files: list[OldFile]) -> Part:
    items = format_html_join("", '<li><a href="{}">{}</a></li>', ((file.url, file.title) for file in files))
    return Part("paragraph", f"<ul>{items}</ul>")


def _is_file(target: OldFile, texts: list[str]) -> bool:
    """Return whether a link that gave no document was meant to, as opposed to leading to a page."""
    if target.sha256 or target.error_code == "too_large":
        return True
    if target.error_code != "not_a_file" and looks_like_download(target.url, texts):
        return True
    return has_file_extension(target.url)
