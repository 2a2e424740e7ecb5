"""The draft's Co-production tab: each comment beside its answers, and the ways to ask for more."""

from dataclasses import dataclass, field
from functools import cached_property
from typing import Any

from django.db.models import Count, Q
from django.utils.html import format_html

from governance.approvals.admin.next_steps import workshop_links
from governance.approvals.workshops import actions as workshop_actions
from governance.audit import timeline
from governance.coproduction import selectors
from governance.coproduction.admin.readable import get_editions, list_readable_comments
from governance.coproduction.comments import Comment
from governance.coproduction.consultations.actions.circulations import validate_send_answers
from governance.coproduction.consultations.admin.circulations import get_circulations
from governance.coproduction.consultations.admin.forms import get_drafts_led_by
from governance.coproduction.consultations.permissions import validate_shareable
from governance.coproduction.consultations.selectors import list_comment_answers
from governance.coproduction.sections import find_section
from governance.core.permissions import validate_document_lead
from governance.core.redaction.private_answers import can_read_private
from governance.documents.draft_diff import preview_snapshot
from governance.models import ConsultationComment, Edition, FeedbackTheme, Pin, Workshop
from governance.models.hiding.reader import is_field_withheld
from governance.overview.editions.admin.facts import EditionFacts
from governance.ui.base import get_blocking_errors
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


@dataclass(frozen=True, slots=True)
class _Row:
    comment: Comment
    answers: list[tuple[FeedbackTheme, ChangedSection | None]]


def get_context(facts: EditionFacts) -> dict[str, Any]:
    edition = facts.edition
    context: dict[str, Any] = {"workshop": facts.workshop, "workshop_links": workshop_links(facts.workshop, facts.by)}
    if not get_editions(facts.request).contains(edition):
        return context
    reads_private = can_read_private(edition, facts.request.user)
    record = selectors.get_record(edition, with_private=reads_private)
    context |= {
        "is_readable": True,
        "reads_private": reads_private,
        "record": record,
        "can_edit": not get_blocking_errors(validate_document_lead, document=edition.document, by=facts.by),
        "is_public": selectors.has_public_record(edition),
    }
    if reads_private:
        # The history quotes every version of an answer, including private ones.
        context["history"] = timeline.of_coproduction(edition)
    return context | _list_comments(facts, record.themes) | _list_events(facts)


def _list_comments(facts: EditionFacts, themes: list[FeedbackTheme]) -> dict[str, Any]:
    """`themes` are those that the user may read."""
    comments = list_readable_comments(facts.edition, facts.request)
    changes = ChangedSections(facts.edition)
    open_rows: list[_Row] = []
    other_rows: list[_Row] = []
    for comment in comments:
        row = _Row(comment, [(theme, changes.find(comment, theme)) for theme in comment.themes])
        if comment.is_open:
            open_rows.append(row)
        else:
            other_rows.append(row)
    attached = {theme for comment in comments for theme in comment.themes}
    return {
        "comment_count": len(comments),
        "open_rows": open_rows,
        "other_rows": other_rows,
        "answered_count": sum(comment.is_answered for comment in comments),
        "closed_count": sum(not row.comment.is_answered for row in other_rows),
        "other_themes": [theme for theme in themes if theme not in attached],
    }


def _list_events(facts: EditionFacts) -> dict[str, Any]:
    edition = facts.edition
    circulations = get_circulations(facts.request).filter(edition=edition)
    pending = Count("comments", filter=Q(comments__status=ConsultationComment.Status.PENDING))
    planning_errors = get_blocking_errors(workshop_actions.validate_planning, edition=edition, by=facts.by)
    may_consult = get_drafts_led_by(facts.by).contains(edition) and not validate_shareable(edition)
    return {
        "may_plan_workshop": facts.workshop is None and not planning_errors,
        "may_consult": may_consult,
        "circulations": circulations,
        "unsent_comments": {
            row.comment for circulation in circulations for row in list_comment_answers(circulation) if row.unsent
        },
        "to_send": [
            circulation
            for circulation in circulations
            if not get_blocking_errors(validate_send_answers, consultation=circulation, by=facts.by)
        ],
        "consultations": edition.consultations.filter(is_private=False).annotate(pending=pending),
    }
