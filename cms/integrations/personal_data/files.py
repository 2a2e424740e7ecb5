"""Read stored files for the subject access search, and delete the imported ones for an erasure."""

import hashlib
import zipfile
import zlib
from collections.abc import Iterator, Sequence
from contextlib import suppress
from io import BytesIO
from pathlib import Path

from django.conf import settings
from django.utils import timezone

from cms.integrations.kept_files import selectors as kept_files
from cms.models import FileText, SiteImport
from governance.core.files.text import read_file_text
from governance.core.ledger.serializers import subject_of
from governance.models.hiding.matching import TextMatcher
from governance.privacy.erasure.leftovers import queue_deletion
from governance.privacy.erasure.occurrences import may_mention
from governance.privacy.subject_access import Period, SearchMatch
from governance.ui.record_urls import get_record_url
from localoffer.models import ImportPlan
from signpost.inputs.text import decode_html

_CONTEXT_LENGTH = 80
# Pictures and PDFs are compressed in ways that only their own readers know.
_UNREADABLE = (".jpg", ".jpeg", ".png", ".gif", ".webp", ".pdf", ".mp4", ".woff", ".woff2")
_MAX_MEMBER_BYTES = 50_000_000


def _quote_mentions(text: str, matchers: Sequence[TextMatcher]) -> str:
    """Return each mention of the names, with the words around it."""
    quotes = []
    for start, end in sorted(span for matcher in matchers for span in matcher.find(text)):
        quotes.append(" ".join(text[max(0, start - _CONTEXT_LENGTH) : end + _CONTEXT_LENGTH].split()))
    return " … ".join(dict.fromkeys(quotes))


def find_imported_files(matchers: Sequence[TextMatcher]) -> dict[str, Path]:
    """Return the spreadsheets and copies of old websites that have one of the names, by place."""
    found = {}
    for path in sorted(Path(settings.DATA_DIR, "imports").rglob("*")):
        if path.is_file() and _has_name(path, matchers):
            key = hashlib.sha256(path.relative_to(settings.DATA_DIR).as_posix().encode()).hexdigest()
            found[f"upload-{key[:16]}"] = path
    return found


def delete_imported_file(path: Path) -> None:
    """Queue the file's deletion. Its import carries on as if the file had expired."""
    for site_import in SiteImport.objects.filter(has_copy=True):
        if site_import.upload_path == path:
            SiteImport.objects.filter(pk=site_import.pk).update(has_copy=False)
    for plan in ImportPlan.objects.exclude(file=""):
        if Path(plan.file.path) == path:
            ImportPlan.objects.filter(pk=plan.pk).update(file="")
    queue_deletion([path])


def _has_name(path: Path, matchers: Sequence[TextMatcher]) -> bool:
    # An import refuses a damaged or encrypted archive, and may finish with its file at any moment.
    with suppress(zipfile.BadZipFile, zlib.error, RuntimeError, FileNotFoundError):
        return any(may_mention(matchers, text) for text in _read(path))
    return False


def _read(source: Path | BytesIO, *, may_unpack: bool = True) -> Iterator[str]:
    """Yield a file's text, or that of each file in an archive. A spreadsheet or Word file is an archive too."""
    if may_unpack and zipfile.is_zipfile(source):
        with zipfile.ZipFile(source) as archive:
            for member in archive.infolist():
                yield member.filename
                if member.file_size <= _MAX_MEMBER_BYTES and not member.filename.lower().endswith(_UNREADABLE):
                    yield from _read(BytesIO(archive.read(member)), may_unpack=isinstance(source, Path))
    else:
        yield decode_html(source.read_bytes() if isinstance(source, Path) else source.getvalue())


def find_library_files(matchers: Sequence[TextMatcher], period: Period) -> Iterator[SearchMatch]:
    files = FileText.objects.select_related("document").order_by("pk")
    for stored in files.iterator(chunk_size=20):
        file = stored.document
        added_on = timezone.localdate(file.created_at)
        if period[0] <= added_on <= period[1] and (quotes := _quote_mentions(stored.text, matchers)):
            yield SearchMatch(
                subject=f"file:{file.pk}",
                kind="file",
                entered=added_on.isoformat(),
                says=f"in “{file.title}”: {quotes}",
                url=file.url,
                removal="Ask an editor to replace or delete the file in Documents.",
            )


def find_governance_files(matchers: Sequence[TextMatcher], period: Period) -> Iterator[SearchMatch]:
    """Yield one match for each file's content, however often it was uploaded."""
    files = kept_files.get_searchable_files().filter(kept_at__date__range=period).order_by("pk")
    by_hash = {file.sha256: file for file in files}
    for file in by_hash.values():
        text = kept_files.get_text(file)
        if text is None:  # The results must be complete even if the worker is behind.
            text = read_file_text(file)
        if text and (quotes := _quote_mentions(text, matchers)):
            yield SearchMatch(
                subject=subject_of(file),
                kind="file",
                entered=timezone.localdate(file.kept_at).isoformat(),
                says=f"in “{file.name}”: {quotes}",
                url=get_record_url(file),
                removal="Open it, redact it and select “Request erasure”. Ask whoever added it for a clean copy.",
            )
