"""Send a stored file to a reader."""

from django.http import FileResponse, Http404

from governance.core.files import storage
from governance.core.redaction import report_files
from governance.models import KeptFile, PinnedFile
from signpost.photos.location import open_without_location

# Media types that are safe to show inline.
INLINE_MEDIA_TYPES = frozenset({"application/pdf", "text/plain"})


def serve_file(file: PinnedFile | KeptFile) -> FileResponse:
    """Serve a stored file under its own name. Raise Http404 if it is redacted or does not match its hash."""
    if report_files.is_withheld(file):
        raise Http404
    return serve_unredacted_file(file)


def serve_unredacted_file(file: PinnedFile | KeptFile) -> FileResponse:
    """Serve a stored file even if it is redacted, for an officer who must decide whether to restore or erase it."""
    if not storage.is_intact(file.sha256):
        raise Http404
    return FileResponse(
        open_without_location(storage.path(file.sha256)),
        filename=file.name,
        content_type=file.media_type,
        as_attachment=file.media_type not in INLINE_MEDIA_TYPES,
    )
