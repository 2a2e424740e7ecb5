"""Every saved version of an edition's draft, with its author and what they changed."""

from collections.abc import Iterator
from dataclasses import dataclass

from wagtail.models import Revision

from governance.audit.field_changes import name_user
from governance.models import Edition
from signpost.comparison.changes import Comparison
from signpost.dates import format_date_time
from signpost.pages.comparison import compare_pages

CHANGE_COLUMNS = ("Draft", "Saved", "Author", "Section", "Change", "Before", "After")


@dataclass(frozen=True, slots=True)
class SavedDraft:
    """One revision of the page. They are numbered from 1, oldest first."""

    number: int
    revision: Revision
    # Whether Signpost copied it from an earlier revision, for a snapshot.
    is_copy: bool

    @property
    def author(self) -> str:
        return "Signpost (a locked copy)" if self.is_copy else name_user(self.revision.user)

    @property
    def saved(self) -> str:
        return format_date_time(self.revision.created_at)

    @property
    def label(self) -> str:
        return f"Draft {self.number}, saved by {self.author} on {self.saved}"


def list_drafts(edition: Edition) -> list[SavedDraft]:
    """Leave out the revisions that an erasure has emptied."""
    revisions = Revision.page_revisions.filter(object_id=str(edition.page_id), content__has_key="pk")
    ordered = revisions.select_related("user").defer("content").order_by("created_at", "pk")
    copies = set(edition.pins.values_list("revision", flat=True))
    return [SavedDraft(number, revision, revision.pk in copies) for number, revision in enumerate(ordered, start=1)]


def compare(before: SavedDraft | None, after: SavedDraft) -> Comparison:
    return compare_pages(before.revision.as_object() if before else None, after.revision.as_object())


def iter_changes(drafts: list[SavedDraft]) -> Iterator[tuple[object, ...]]:
    """Yield `CHANGE_COLUMNS` for all of the first draft's text, and then for each change. Every draft has a row."""
    previous = None
    for draft in drafts:
        comparison = compare(previous, draft)
        save = (draft.number, draft.saved, draft.author)
        if not comparison.changed:
            yield *save, "", comparison.sentence, "", ""
        for change in comparison.changed:
            yield *save, change.section, change.label, change.before, change.after
        previous = draft
