"""Count and export a consultation's comments and answers, and tell which answers reviewers have been sent.

Counts by group do not reveal small numbers.
"""

from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from django.db.models import Count, Prefetch, QuerySet

from governance.coproduction.sections import section_headings
from governance.coproduction.selectors import current_themes
from governance.models import (
    Consultation,
    ConsultationComment,
    ConsultationResponse,
    FeedbackTheme,
    Respondent,
    Reviewer,
)
from governance.models.hiding.small_counts import SMALLEST_PUBLIC_COUNT, is_small

Answer = ConsultationResponse.Answer
CSV_COLUMNS = (
    "Comment",
    "Received",
    "Section",
    "Text",
    "Status",
    "Text to publish",
    "Reason not published",
    "Themes",
    "Answering as",
)


@dataclass(frozen=True, slots=True)
class CommentCounts:
    """Numbers of comments. `received` leaves out withdrawn ones."""

    received: int
    pending: int
    approved: int
    rejected: int
    held: int


def count_comments(consultation: Consultation) -> CommentCounts:
    counts = dict(consultation.comments.counted().order_by().values_list("status").annotate(Count("pk")))
    statuses = ("pending", "approved", "rejected", "held")
    return CommentCounts(received=sum(counts.values()), **{status: counts.get(status, 0) for status in statuses})


def tagged_themes(consultation: Consultation) -> QuerySet[FeedbackTheme]:
    """Return the published themes of the comments, each with a `comment_count`, the most common first."""
    themes = current_themes().filter(is_private=False, comments__in=consultation.comments.for_officers())
    return themes.annotate(comment_count=Count("comments")).order_by("-comment_count", "pk")


def comments_for_officers(consultation: Consultation) -> QuerySet[ConsultationComment]:
    themes = Prefetch("themes", FeedbackTheme.objects.filter(is_removed=False))
    return consultation.comments.for_officers().prefetch_related(themes)


def iter_export_rows(consultation: Consultation) -> Iterator[tuple[object, ...]]:
    """Yield the `CSV_COLUMNS` of each comment that officers may read."""
    headings = section_headings(consultation.pin)
    for comment in comments_for_officers(consultation).iterator(chunk_size=500):
        yield (
            comment.pk,
            comment.received_on.isoformat(),
            headings.get(comment.section, ""),
            comment.text,
            comment.get_status_display(),
            comment.public_text,
            comment.get_rejection_reason_display(),
            "; ".join(theme.title for theme in comment.themes.all()),
            comment.get_respondent_display(),
        )


@dataclass(frozen=True, slots=True)
class CommentAnswers:
    """A circulated comment's answers. One that was corrected after it was sent is unsent again."""

    comment: ConsultationComment
    sent: set[FeedbackTheme]
    unsent: set[FeedbackTheme]


def list_comment_answers(circulation: Consultation) -> list[CommentAnswers]:
    comments = circulation.comments.for_officers().select_related("reviewer").prefetch_related("themes", "sent_themes")
    rows = []
    for comment in comments:
        answers = {theme for theme in comment.themes.all() if theme.response_type and not theme.is_removed}
        sent = answers.intersection(comment.sent_themes.all())
        rows.append(CommentAnswers(comment, sent, answers - sent))
    return rows


def list_unsent(circulation: Consultation) -> dict[Reviewer, list[CommentAnswers]]:
    """Return the answers that are waiting to be sent, for each reviewer whose link has not been revoked."""
    unsent: dict[Reviewer, list[CommentAnswers]] = {}
    for row in list_comment_answers(circulation):
        reviewer = row.comment.reviewer
        if row.unsent and reviewer and not reviewer.is_revoked:
            unsent.setdefault(reviewer, []).append(row)
    return unsent


@dataclass(frozen=True, slots=True)
class CountTable:
    caption: str
    columns: Sequence[str]
    rows: Sequence[tuple[str, Sequence[str]]]


def count_comments_by_group(consultation: Consultation) -> CountTable | None:
    """Return None if nobody gave their group, or if every count would be suppressed."""
    counts = Counter(consultation.comments.counted().values_list("respondent", flat=True))
    groups = dict(Respondent.choices) | {"": "Did not say"}
    shown = suppress_small_counts([counts[group] for group in groups])
    if set(counts) <= {""} or not any(shown):
        return None
    cells = (["Not shown" if count is None else f"{count:,}"] for count in shown)
    return CountTable("Comments by group", ["Comments"], list(zip(groups.values(), cells, strict=True)))


def count_agreement(consultation: Consultation) -> list[CountTable]:
    """Return a table for each section that anyone answered."""
    counts: Counter[tuple[int, str, str]] = Counter()
    for respondent, answers in consultation.responses.values_list("respondent", "answers").iterator():
        counts.update((int(number), group, answer) for number, answer in answers.items() for group in (respondent, ""))
    answered = {number for number, _, _ in counts}
    groups = dict(Respondent.choices) | {"": "Everyone"}
    tables = []
    for number, heading in section_headings(consultation.pin).items():
        if number in answered:
            rows = [
                (groups[group], [round_count(counts[number, group, answer]) for answer in Answer]) for group in groups
            ]
            tables.append(CountTable(heading, [str(label) for label in Answer.labels], rows))
    return tables


def suppress_small_counts(counts: Sequence[int]) -> list[int | None]:
    """Replace counts from 1 to 4 with None, for a list whose exact total is public.

    The total gives away the sum of the hidden counts. So zeros and the next smallest counts are hidden too, until that
    sum is not small and could be shared out in more than one way.
    """
    if not any(map(is_small, counts)):
        return list(counts)
    for smallest_shown in sorted(count for count in counts if count >= SMALLEST_PUBLIC_COUNT):
        hidden = [count for count in counts if count < smallest_shown]
        if sum(hidden) >= SMALLEST_PUBLIC_COUNT and len(set(hidden)) > 1:
            return [None if count < smallest_shown else count for count in counts]
    return [None] * len(counts)


def round_count(count: int) -> str:
    """Round to the nearest 5. The same people answer each section, so exact counts for one would reveal another's."""
    if count < SMALLEST_PUBLIC_COUNT:
        return f"Under {SMALLEST_PUBLIC_COUNT}"
    return f"{round(count / SMALLEST_PUBLIC_COUNT) * SMALLEST_PUBLIC_COUNT:,}"
