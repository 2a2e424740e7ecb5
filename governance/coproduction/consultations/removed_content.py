"""Find what has been taken out of a draft since a copy of it was circulated or consulted on."""

from dataclasses import dataclass

from wagtail.models import Page

from governance.models import Pin, PinnedFile
from governance.models.hiding import cleaned_copies
from governance.models.hiding.matching import normalize_text, split_paragraphs
from governance.models.hiding.reader import stored_value


@dataclass(frozen=True, slots=True)
class RemovedContent:
    """`paragraphs` includes the title, if that has changed."""

    paragraphs: list[str]
    files: list[PinnedFile]

    def __bool__(self) -> bool:
        return bool(self.paragraphs or self.files)


def find_removed_content(copy: Pin) -> RemovedContent:
    """Return the parts of the copy that are in neither the current draft nor a cleaned copy."""
    draft = Page.objects.get(pk=copy.edition.page_id).get_latest_revision_as_object()

    kept_text = normalize_text(f"{draft.title} {draft.readable_html()} {cleaned_copies.get_cleared_text(copy.pk)}")
    paragraphs = [stored_value(copy, "title"), *split_paragraphs(stored_value(copy, "html"))]
    removed = [paragraph for paragraph in paragraphs if normalize_text(paragraph).strip() not in kept_text]

    kept_hashes = [file.sha256 for file in draft.attachments()]
    files = copy.files.exclude(sha256__in=kept_hashes).exclude(pk__in=cleaned_copies.list_cleared_files([copy.pk]))
    return RemovedContent(removed, list(files))
