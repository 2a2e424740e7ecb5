"""The copy of the old site that an import works from, and its expiry."""

import time
from datetime import timedelta
from pathlib import Path

from django.core.files import File
from django.utils import timezone

from cms.launch.site_import.sources.base import Source
from cms.launch.site_import.sources.downloader import Wait
from cms.launch.site_import.sources.saved import SavedSource
from cms.launch.site_import.sources.web import WebSource
from cms.models import SiteImport
from signpost.transactions import update_in_batches

KEEP_DAYS = 30


def save_upload(site_import: SiteImport, upload: "File[bytes]") -> None:
    path = site_import.upload_path
    path.parent.mkdir(parents=True, exist_ok=True)
    with path.open("wb") as stored:
        stored.writelines(upload.chunks())


def delete_upload(site_import: SiteImport) -> None:
    site_import.upload_path.unlink(missing_ok=True)


def open_source(site_import: SiteImport, wait: Wait = time.sleep) -> Source:
    """Raises UnreadableInputError."""
    if site_import.is_from_web:
        return open_website(site_import, wait)
    path = site_import.upload_path if site_import.is_upload else Path(site_import.source)
    return SavedSource(path, folder_url=site_import.folder_url)


def open_website(site_import: SiteImport, wait: Wait) -> WebSource:
    return WebSource(site_import.source, listed_urls=site_import.listed_urls, wait=wait)


def delete_expired() -> int:
    """Delete the copies of imports that nobody has worked on lately, and return how many imports had one."""
    deleted = 0
    for site_import in SiteImport.objects.filter(updated_at__lt=timezone.now() - timedelta(days=KEEP_DAYS)):
        if site_import.has_copy:
            deleted += 1
            site_import.has_copy = False
            site_import.repeated_text = []
            site_import.save(update_fields=["has_copy", "repeated_text"])
        delete_upload(site_import)
        update_in_batches(site_import.pages.exclude(compressed_html=b""), compressed_html=b"")
    return deleted
