"""List and count everything that people said about a draft, with the answers.

The rows include private answers and reviewers' names, so the caller checks what its reader may see.

Comments have no history, so a paper stores its tally when it is issued. A tally holds no text and counts no people.
"""

from collections import Counter
from collections.abc import Collection, Iterable, Iterator
from dataclasses import dataclass, replace
from datetime import date
from typing import TypedDict

from django.db.models import Prefetch, Q, TextChoices

from governance.coproduction import selectors
from governance.coproduction.sections import WHOLE_DRAFT, section_headings
from governance.models import Consultation, ConsultationComment, Edition, Engagement, FeedbackTheme, Workshop
from signpost.database.erasure import ERASED

Status = ConsultationComment.Status


class Source(TextChoices):
    CIRCULATION = "circulation", "Circulated draft"
    CONSULTATION = "consultation", "Public consultation"
    WORKSHOP = "workshop", "Workshop priority"
    ENGAGEMENT = "engagement", "Engagement event"


@dataclass(frozen=True, slots=True)
class Comment:
    """One thing that was said. `record` stores it, and `priority` is its number if that is a workshop.

    `group` is who said it, if that is known without naming anyone. `groups` are the stakeholder groups that took part
    in its event. `reviewer` is a name, for the lead officer's screens only. `themes` include unanswered ones.
    """

    key: str
    source: Source
    record: ConsultationComment | Workshop | Engagement
    edition_id: int
    text: str
    said_on: date
    group: str
    groups: tuple[str, ...]
    themes: tuple[FeedbackTheme, ...]
    is_closed: bool
    section: str = WHOLE_DRAFT
    reviewer: str = ""
    priority: int = 0

    @property
    def answers(self) -> list[FeedbackTheme]:
        return [theme for theme in self.themes if theme.response_type]

    @property
    def published_answers(self) -> list[FeedbackTheme]:
        return [theme for theme in self.answers if not theme.is_private]

    @property
    def is_answered(self) -> bool:
        return bool(self.answers)

    @property
    def is_open(self) -> bool:
        return not (self.is_answered or self.is_closed)


def list_comments(edition: Edition) -> list[Comment]:
    """Return the comments in the order of the draft's sections, with each section's open ones first."""
    comments = _find_comments([edition.pk])
    headings = {
        consultation.pk: section_headings(consultation.pin, at_subheadings=consultation.is_private)
        for consultation in edition.consultations.select_related("pin").order_by("-pk")
    }
    # The latest copy gives the order. Sections that only earlier copies had come last.
    order = [WHOLE_DRAFT, *(heading for copy in headings.values() for heading in copy.values())]
    placed = [_add_section(comment, headings) for comment in comments]
    return sorted(placed, key=lambda comment: (order.index(comment.section), not comment.is_open))


def count_open_comments(editions: Iterable[Edition]) -> dict[int, int]:
    """Return the number of open comments for each edition ID, in a fixed number of queries."""
    ids = [edition.pk for edition in editions]
    counts = Counter(comment.edition_id for comment in _find_comments(ids) if comment.is_open)
    return {pk: counts[pk] for pk in ids}


def _add_section(comment: Comment, headings: dict[int, dict[int, str]]) -> Comment:
    record = comment.record
    if not isinstance(record, ConsultationComment):
        return comment
    # An erased or redacted snapshot has no headings left.
    return replace(comment, section=headings[record.consultation_id].get(record.section, WHOLE_DRAFT))


def _find_comments(edition_ids: Collection[int]) -> list[Comment]:
    themes = list(selectors.current_themes().filter(edition__in=edition_ids))
    engagements = list(Engagement.objects.filter(edition__in=edition_ids, is_removed=False).select_related("group"))
    found = (
        *_find_written(edition_ids, themes, engagements),
        *_find_priorities(edition_ids, themes, engagements),
        *_find_heard(themes, engagements),
    )
    return [comment for comment in found if comment.text != ERASED]


def _find_written(
    edition_ids: Collection[int], themes: list[FeedbackTheme], engagements: list[Engagement]
) -> Iterator[Comment]:
    is_listed = Q(consultation__is_private=True) | Q(status=Status.APPROVED)
    rows = ConsultationComment.objects.for_officers().filter(is_listed, consultation__edition__in=edition_ids)
    consultations = Prefetch("consultation", Consultation.objects.all())
    for row in rows.select_related("reviewer").prefetch_related(consultations, "themes"):
        is_circulated = row.consultation.is_private
        tagged = set(row.themes.all())
        yield Comment(
            key=f"comment-{row.pk}",
            source=Source.CIRCULATION if is_circulated else Source.CONSULTATION,
            record=row,
            edition_id=row.consultation.edition_id,
            text=row.text if is_circulated else row.public_text,
            said_on=row.received_on,
            group=row.get_respondent_display(),
            groups=tuple(event.group.name for event in engagements if event.consultation_id == row.consultation_id),
            themes=tuple(theme for theme in themes if theme in tagged),
            is_closed=row.is_closed or row.status == Status.DEALT_WITH,
            reviewer=row.reviewer.name if row.reviewer else "",
        )


def _find_priorities(
    edition_ids: Collection[int], themes: list[FeedbackTheme], engagements: list[Engagement]
) -> Iterator[Comment]:
    for workshop in Workshop.objects.filter(edition__in=edition_ids, state=Workshop.State.COMPLETED):
        own_themes = [theme for theme in themes if theme.edition_id == workshop.edition_id]
        groups = tuple(event.group.name for event in engagements if event.workshop_id == workshop.pk)
        for number, text in enumerate(workshop.priority_list, start=1):
            yield Comment(
                key=f"priority-{workshop.pk}-{number}",
                source=Source.WORKSHOP,
                record=workshop,
                edition_id=workshop.edition_id,
                text=text,
                said_on=workshop.held_on,
                group="; ".join(groups),
                groups=groups,
                themes=tuple(theme for theme in own_themes if number in theme.priorities),
                is_closed=number in workshop.closed_priorities,
                priority=number,
            )


def _find_heard(themes: list[FeedbackTheme], engagements: list[Engagement]) -> Iterator[Comment]:
    for engagement in engagements:
        if engagement.summary:
            yield Comment(
                key=f"engagement-{engagement.pk}",
                source=Source.ENGAGEMENT,
                record=engagement,
                edition_id=engagement.edition_id,
                text=engagement.summary,
                said_on=engagement.held_on,
                group=engagement.group.name,
                groups=(engagement.group.name,),
                themes=tuple(theme for theme in themes if engagement in theme.engagements),
                is_closed=engagement.is_closed,
            )


class Counts(TypedDict):
    source: str
    answered: int
    closed: int
    open: int


class Tally(TypedDict):
    """Issued papers store these keys, so do not rename them."""

    counts: list[Counts]
    groups: list[str]
    # The groups that raised each published answer, by its ID.
    raised_by: dict[str, list[str]]
    answered_privately: int
    awaiting_moderation: int


def take_tally(edition: Edition) -> Tally | None:
    """Return the tally as it is now, or None if nobody has commented."""
    comments = list_comments(edition)
    pending = ConsultationComment.objects.pending().filter(consultation__edition=edition, reviewer=None).count()
    if not comments and not pending:
        return None
    by_answer: dict[str, list[Comment]] = {}
    for comment in comments:
        for answer in comment.published_answers:
            by_answer.setdefault(str(answer.pk), []).append(comment)
    sources = {comment.source for comment in comments}
    return Tally(
        counts=[_count(source, comments) for source in Source if source in sources],
        groups=list(dict.fromkeys(group for comment in comments for group in comment.groups)),
        raised_by={pk: _list_speakers(answered) for pk, answered in by_answer.items()},
        answered_privately=sum(comment.is_answered and not comment.published_answers for comment in comments),
        awaiting_moderation=pending,
    )


def _count(source: Source, comments: list[Comment]) -> Counts:
    own = [comment for comment in comments if comment.source == source]
    answered = sum(comment.is_answered for comment in own)
    still_open = sum(comment.is_open for comment in own)
    return Counts(source=source.value, answered=answered, closed=len(own) - answered - still_open, open=still_open)


def _list_speakers(comments: list[Comment]) -> list[str]:
    return list(dict.fromkeys(name for comment in comments for name in name_speakers(comment)))


def name_speakers(comment: Comment) -> tuple[str, ...]:
    """Return who made a comment, without naming anyone.

    A written comment came from one person, so it is not put down to every group that took part.
    """
    match comment.source:
        case Source.CIRCULATION:
            return ("Reviewers of the draft",)
        case Source.CONSULTATION:
            return ("Public consultation",)
        case Source.WORKSHOP:
            return ("Partnership workshop",)
    return comment.groups
