"""Copy images and documents between a folder of guides and Wagtail's libraries."""

import hashlib
from pathlib import Path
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


class UnreadableFileError(ActionError):
    """A guide refers to a file that cannot be imported. The message follows the file's name."""


def import_image(folder: Path, path: str, *, title: str) -> Any:
    model = get_image_model()
    return _find_or_add(model, get_image_form(model), _read(folder, path, limits.MAX_IMAGE_BYTES), title)


def import_document(folder: Path, path: str) -> Any:
    model = get_document_model()
    try:
        upload = _read(folder, path, limits.MAX_DOCUMENT_BYTES)
        return _find_or_add(model, get_document_form(model), upload, Path(unquote(path)).stem)
    except UnreadableFileError as error:
        raise UnreadableFileError(f"“{path[:100]}” {error}", code=error.code) from None


def _read(folder: Path, path: str, max_bytes: int) -> SimpleUploadedFile:
    if not path or "://" in path:
        raise UnreadableFileError("is not a file in the folder (images are not downloaded)", code="missing_file")
    try:
        file = (folder / unquote(path)).resolve()
        if not file.is_relative_to(folder.resolve()) or not file.is_file():
            raise UnreadableFileError("is not a file in the folder", code="missing_file")
        return SimpleUploadedFile(file.name, bounded_readers.read_file(file, max_bytes))
    except UnreadableFileError:
        raise
    except (OSError, LimitError, ValueError, RuntimeError) as error:
        raise UnreadableFileError(f"cannot be read: {error}", code="unreadable") from None


def _find_or_add(model: Any, form_class: Any, upload: SimpleUploadedFile, title: str) -> Any:
    """Return the library's copy of the file, adding it with the admin's own validation if there is none."""
    digest = hashlib.sha1(upload.read(), usedforsecurity=False).hexdigest()
    if existing := model.objects.filter(file_hash=digest).order_by("pk").first():
        return existing
    upload.seek(0)
    form = form_class({"title": title[:255], "collection": Collection.get_first_root_node().pk}, {"file": upload})
    if not form.is_valid():
        raise UnreadableFileError(f"cannot be used: {next(iter(form.errors.values()))[0]}", code="invalid_file")
    return form.save()


def fingerprint(item: Any) -> str:
    """Return the SHA-1 of an image's or document's file, or an empty string if the file is missing."""
    try:
        return str(item.get_file_hash())
    except OSError:
        return ""


def export_path(item: Any) -> str:
    """Return the path of an image or document in an export. Different files never share a path."""
    suffix, digest = Path(item.file.name).suffix.lower(), fingerprint(item)[:8]
    if isinstance(item, AbstractImage):
        return f"images/{slugify(item.title)[:40].strip('-') or 'image'}-{digest}{suffix}"
    # An imported document takes its title, which readers see, from its file name.
    title = "".join("-" if character in '/\\:*?"<>|%' else character for character in item.title)[:100]
    return f"documents/{digest}/{title}{suffix}"


def export_file(item: Any, target: Path) -> None:
    """Copy an image or document to `target`. Raises UnreadableFileError if it is missing from storage."""
    try:
        with item.file.storage.open(item.file.name) as file:
            content = file.read()
    except OSError:
        raise UnreadableFileError("is missing from the media folder", code="missing_file") from None
    if not target.exists() or target.read_bytes() != content:
        target.parent.mkdir(parents=True, exist_ok=True)
        target.write_bytes(content)
