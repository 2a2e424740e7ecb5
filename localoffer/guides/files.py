"""Copy images and documents between a folder of guides and Wagtail's libraries."""

import hashlib
import re
from contextlib import suppress
from pathlib import Path, PureWindowsPath
from typing import Any
from urllib.parse import unquote

from django.core.files.uploadedfile import SimpleUploadedFile
from django.utils.text import slugify
from wagtail.documents import get_document_model
from wagtail.documents.forms import get_document_form
from wagtail.images import get_image_model
from wagtail.images.forms import get_image_form
from wagtail.images.models import AbstractImage
from wagtail.models import Collection

from localoffer.exceptions import ActionError
from signpost.inputs import bounded_readers, limits
from signpost.inputs.limits import LimitError
from signpost.photos.location import remove_location


class UnreadableFileError(ActionError):
    """A guide refers to a file that cannot be imported. The message follows the file's name."""


def import_image(folder: Path, path: str, *, title: str) -> Any:
    model = get_image_model()
    return _find_or_add(model, get_image_form(model), path, _read(folder, path, limits.MAX_IMAGE_BYTES), title)


def import_document(folder: Path, path: str) -> Any:
    model = get_document_model()
    try:
        upload = _read(folder, path, limits.MAX_DOCUMENT_BYTES)
        return _find_or_add(model, get_document_form(model), path, upload, PureWindowsPath(unquote(path)).stem)
    except UnreadableFileError as error:
        raise UnreadableFileError(f"“{path[:100]}” {error}", code=error.code) from None


def _read(folder: Path, path: str, max_bytes: int) -> SimpleUploadedFile:
    if not path or "://" in path:
        raise UnreadableFileError("is not a file in the folder (images are not downloaded)", code="missing_file")
    try:
        file = (folder / unquote(path).replace("\\", "/")).resolve()
        if not file.is_relative_to(folder.resolve()) or not file.is_file():
            raise UnreadableFileError("is not a file in the folder", code="missing_file")
        return SimpleUploadedFile(file.name, bounded_readers.read_file(file, max_bytes))
    except UnreadableFileError:
        raise
    except (OSError, LimitError, ValueError, RuntimeError) as error:
        raise UnreadableFileError(f"cannot be read: {error}", code="unreadable") from None


def _find_or_add(model: Any, form_class: Any, path: str, upload: SimpleUploadedFile, title: str) -> Any:
    """Return the library's copy of the file, adding it with the admin's own validation if there is none."""
    content = upload.read()
    if existing := _find_exported(model, path, content) or _find_identical(model, content):
        return existing
    upload.seek(0)
    form = form_class({"title": title[:255], "collection": Collection.get_first_root_node().pk}, {"file": upload})
    if not form.is_valid():
        raise UnreadableFileError(f"cannot be used: {next(iter(form.errors.values()))[0]}", code="invalid_file")
    # The form may have converted an image, and then an earlier import stored that copy.
    return _find_identical(model, b"".join(form.cleaned_data["file"].chunks())) or form.save()


def _find_identical(model: Any, content: bytes) -> Any:
    digest = hashlib.sha1(content, usedforsecurity=False).hexdigest()
    return model.objects.filter(file_hash=digest).order_by("pk").first()


def _find_exported(model: Any, path: str, content: bytes) -> Any:
    """Return the item that `content` was exported from, or None. Removing a location changes a file's hash."""
    for digest in re.findall(r"\b[0-9a-f]{8}\b", path):
        for item in model.objects.filter(file_hash__startswith=digest).order_by("pk"):
            with suppress(OSError):
                if _read_for_export(item) == content:
                    return item
    return None


def _read_for_export(item: Any) -> bytes:
    with item.file.storage.open(item.file.name) as file:
        return remove_location(file.read())


def fingerprint(item: Any) -> str:
    """Return the SHA-1 of an image's or document's file, or an empty string if the file is missing."""
    try:
        return str(item.get_file_hash())
    except OSError:
        return ""


def export_path(item: Any) -> str:
    """Return the path of an image or document in an export. Different files never share a path."""
    suffix = Path(item.file.name).suffix.lower()
    digest = fingerprint(item)[:8]
    if isinstance(item, AbstractImage):
        return f"images/{slugify(item.title)[:40].strip('-') or 'image'}-{digest}{suffix}"
    # An imported document takes its title, which readers see, from its file name.
    title = "".join("-" if character in '/\\:*?"<>|%' else character for character in item.title)[:100]
    return f"documents/{digest}/{title}{suffix}"


def export_file(item: Any, target: Path) -> None:
    """Copy an image or document to `target`. Raises UnreadableFileError if it is missing from storage."""
    try:
        content = _read_for_export(item)
    except OSError:
        raise UnreadableFileError("is missing from the media folder", code="missing_file") from None
    if not target.exists() or target.read_bytes() != content:
        target.parent.mkdir(parents=True, exist_ok=True)
        target.write_bytes(content)
