"""Recognise a link to a file, and download it from the hosts that are allowed."""

import re
from collections.abc import Collection
from urllib.parse import urlsplit

from cms.launch.site_import.sources import addresses
from cms.launch.site_import.sources.base import Failure, Resource, report_not_a_file
from cms.launch.site_import.sources.crawler import is_page
from cms.launch.site_import.sources.downloader import Downloader
from signpost.inputs import limits

_FILE_EXTENSION = re.compile(r"\.(?:pdf|rtf|csv|txt|zip|od[tsp]|(?:doc|xls|ppt)[xm]?|mp[34]|jpe?g|png)$", re.IGNORECASE)
_DOWNLOAD_PATH = re.compile(r"/download(?:[/.]|$|s/file/)", re.IGNORECASE)
_DOWNLOAD_TEXT = re.compile(r"\b(?:pdf|docx?|xlsx?|word document)\b|\d ?[km]b\b", re.IGNORECASE)
_LIBRARY_NAME = re.compile(
    r"\b(?:get|view)?(?:download|file|doc|document|media|asset|attachment)s?[/.?]", re.IGNORECASE
)


def has_file_extension(url: str) -> bool:
    return bool(_FILE_EXTENSION.search(urlsplit(url).path))


def looks_like_download(url: str, texts: list[str]) -> bool:
    return bool(_DOWNLOAD_PATH.search(urlsplit(url).path) or _DOWNLOAD_TEXT.search(" ".join(texts)))


def may_lead_to_files(url: str, texts: list[str]) -> bool:
    """Return whether a link's URL or text suggests a file or a download page."""
    if not addresses.get_host(url):
        return False
    return has_file_extension(url) or looks_like_download(url, texts) or bool(_LIBRARY_NAME.search(url))


def download_file(downloader: Downloader, url: str, hosts: Collection[str]) -> Resource | Failure:
    """Download a file. If it is on another host, or redirects to one, the failure names that host."""
    last_host = ""

    def is_allowed(address: str) -> bool:
        nonlocal last_host
        last_host = addresses.get_host(address)
        return last_host in hosts

    result = downloader.download(url, max_bytes=limits.MAX_DOCUMENT_BYTES, is_allowed=is_allowed)
    if isinstance(result, Failure):
        if last_host and last_host not in hosts:
            return Failure(url, f"It is on another website, {last_host}.", result.code, other_host=last_host)
        return result
    if not is_page(result):
        return result
    if addresses.FILE_SUFFIX.search(addresses.get_path(url)):
        return Failure(url, "The old site shows a web page instead of this file.", "not_found")
    return report_not_a_file(url, result)
