"""Show how the section that a "We did" answer names has changed since the comment was made."""

from dataclasses import dataclass, field
from functools import cached_property

from django.utils.html import format_html

from governance.coproduction.comments import Comment
from governance.coproduction.sections import find_section
from governance.documents.draft_diff import preview_snapshot
from governance.models import ConsultationComment, Edition, FeedbackTheme, Pin, Workshop
from governance.models.hiding.reader import is_field_withheld
from signpost.comparison.changes import Comparison
from signpost.comparison.engine import compare_html


@dataclass(frozen=True, slots=True)
class ChangedSection:
    """The section as it is now. There is no `comparison` if the comment was not made on a fixed copy."""

    html: str
    comparison: Comparison | None = None


@dataclass
class ChangedSections:
    """One draft's changed sections. The caller checks that its reader may read the draft."""

    edition: Edition
    _found: dict[tuple[Pin | None, str], ChangedSection | None] = field(default_factory=dict)

    @cached_property
    def _draft(self) -> Pin | None:
        return preview_snapshot(self.edition)

    def find(self, comment: Comment, answer: FeedbackTheme) -> ChangedSection | None:
        if answer.response_type != FeedbackTheme.ResponseType.DID or not answer.section:
            return None
        key = (_get_copy(comment), answer.section)
        if key not in self._found:
            self._found[key] = self._compare(*key)
        return self._found[key]

    def _compare(self, copy: Pin | None, name: str) -> ChangedSection | None:
        now = find_section(self._draft.html, name) if self._draft else None
        if now is None:
            return None
        if copy is None or is_field_withheld(copy, "html"):
            return ChangedSection(now.html)
        title = format_html("<h2>{}</h2>", name)
        earlier = find_section(copy.html, name) or find_section(copy.html, now.path)
        before = earlier.html if earlier else ""
        return ChangedSection(now.html, compare_html(f"{title}{before}", f"{title}{now.html}"))


def _get_copy(comment: Comment) -> Pin | None:
    """Return the text that the comment was made on."""
    if isinstance(comment.record, ConsultationComment):
        return comment.record.consultation.pin
    if isinstance(comment.record, Workshop):
        return comment.record.pin
    return None
