"""Find redacted text in the reports that were attached to agendas as PDF or Word files.

A paper's file cannot be changed, so a report that contains the text is withheld, or erased, as a whole.
"""

import re
from bisect import bisect
from collections.abc import Collection, Sequence
from functools import lru_cache
from pathlib import Path

from governance.core.files import storage, validators
from governance.core.ledger.serializers import subject_of
from governance.models import KeptFile, PinnedFile
from governance.models.hiding import reader
from governance.models.hiding.matching import TextMatcher, normalize_text
from governance.models.hiding.related_rows import REPORT_FILE_NAME, REPORTS, quote_of, repeat_scopes

# It interrupts a paragraph that runs over two pages.
_PDF_FOOTER = re.compile(r"Page \d+ of \d+")
# Shorter text always fits on one page, even in a narrow column.
_FEWEST_WORDS_TO_SPLIT = 40


def is_withheld(file: KeptFile | PinnedFile) -> bool:
    """Return whether a file is redacted or erased, or is a report that contains redacted text."""
    hidden = reader.public_redactor().hidden
    if file.sha256 in hidden.files or (subject_of(file) in hidden.erased and not storage.path(file.sha256).exists()):
        return True
    return isinstance(file, KeptFile) and _contains(file, hidden.copies)


def find_reports_containing(matchers: Collection[TextMatcher]) -> list[KeptFile]:
    return [file for file in KeptFile.objects.filter(name__regex=REPORT_FILE_NAME) if _contains(file, matchers)]


def _contains(file: KeptFile, matchers: Collection[TextMatcher]) -> bool:
    is_report = re.match(REPORT_FILE_NAME, reader.stored_value(file, "name"))
    if not (matchers and is_report and storage.is_intact(file.sha256)):
        return False
    pages = _read_pages(file.sha256, file.media_type)
    found = [matcher for matcher in matchers if _is_printed(_words(matcher.plain), pages)]
    if not found:
        return False
    scopes = {REPORTS, quote_of(REPORTS)}.union(*(repeat_scopes(subject_of(paper)) for paper in file.papers.all()))
    return any(not matcher.within or matcher.within & scopes for matcher in found)


def _is_printed(words: list[str], pages: Sequence[str]) -> bool:
    if words and _has_phrase(" ".join(pages), words):
        return True
    return len(words) >= _FEWEST_WORDS_TO_SPLIT and any(_runs_over(words, pages[at:]) for at in range(len(pages)))


def _runs_over(words: list[str], pages: Sequence[str]) -> bool:
    """Return whether each page continues the text until it ends. A table's repeated headings interrupt a long cell."""
    if not (words and pages):
        return not words
    printed = bisect(range(len(words)), False, key=lambda last: not _has_phrase(pages[0], words[: last + 1]))
    return printed > 0 and _runs_over(words[printed:], pages[1:])


def _has_phrase(text: str, words: list[str]) -> bool:
    return f" {' '.join(words)} " in f" {text} "


def _words(plain: str) -> list[str]:
    """Return only the words, because layout changes punctuation and line breaks."""
    return re.findall(r"\w+", plain)


@lru_cache(maxsize=64)
def _read_pages(sha256: str, media_type: str) -> tuple[str, ...]:
    return tuple(" ".join(_words(normalize_text(page))) for page in _extract_pages(storage.path(sha256), media_type))


def _extract_pages(path: Path, media_type: str) -> list[str]:
    if media_type == "application/pdf":
        from pypdf import PdfReader  # noqa: PLC0415 (slow to import)
        from pypdf.errors import PyPdfError  # noqa: PLC0415

        try:
            return [_PDF_FOOTER.sub(" ", page.extract_text()) for page in PdfReader(path).pages]
        except (PyPdfError, *validators.PDF_PARSE_ERRORS):  # an upload with a report's name
            return []
    if media_type.endswith("wordprocessingml.document"):
        from governance.core.files.word_body import read_body  # noqa: PLC0415 (slow to import)

        return ["\n".join(paragraph.text for paragraph in read_body(path.read_bytes()).xpath("//w:p"))]
    return []
