"""The part of a cover report that says who commented on the draft, and what came of it."""

from collections.abc import Iterator
from datetime import datetime

from django.template.defaultfilters import pluralize

from governance.coproduction.comments import Counts, Source, Tally
from governance.models import Edition, FeedbackTheme
from governance.models.hiding.reader import redact_for_reader
from signpost.dates import format_date
from signpost.exports.outline import Paragraph, Part, Table

ResponseType = FeedbackTheme.ResponseType

_SOURCES: dict[str, str] = {
    Source.CIRCULATION: "Reviewers of the draft",
    Source.CONSULTATION: "Public consultation (comments approved for publication)",
    Source.WORKSHOP: "Partnership workshop (priorities)",
    Source.ENGAGEMENT: "Engagement events (one summary each)",
}
_CAPTIONS = {
    ResponseType.DID: "What changed",
    ResponseType.WILL: "What has been promised",
    ResponseType.WILL_NOT: "What was declined",
}


def summarise(tally: Tally) -> Iterator[Part]:
    """Yield how many comments were answered, and which groups made them."""
    if tally["counts"]:
        yield Paragraph(_describe_counts(tally["counts"]))
    if pending := tally["awaiting_moderation"]:
        yield Paragraph(
            f"{pending:,} comment{pluralize(pending)} from the public {pluralize(pending, 'is,are')} waiting for "
            "moderation, and not counted here."
        )
    if tally["groups"]:
        yield Paragraph(f"{'; '.join(tally['groups'])}.", "Groups that commented")
    if tally["counts"]:
        columns = ("From", "Comments", "Answered", "Needed no answer", "Not answered")
        yield Table("Comments and answers", columns, tuple(map(_build_count_row, tally["counts"])))


def tabulate_answers(edition: Edition, at: datetime, tally: Tally | None) -> Iterator[Part]:
    """Yield the answers that were public at this time, as they then read."""
    answers = _list_answers(edition, at)
    raised_by = tally["raised_by"] if tally else {}
    for response_type, caption in _CAPTIONS.items():
        rows = tuple(
            (_describe_feedback(answer, raised_by.get(str(answer.pk), [])), describe_response(answer))
            for answer in answers
            if answer.response_type == response_type
        )
        if rows:
            yield Table(caption, ("What people said", response_type.label), rows)
    if tally and (private := tally["answered_privately"]):
        yield Paragraph(
            f"{private:,} comment{pluralize(private)} {pluralize(private, 'was,were')} answered privately. "
            "This report gives only the answers that have been published."
        )


def describe_response(answer: FeedbackTheme) -> str:
    """Return the response, with the section that it concerns and the date by which it is promised."""
    notes = []
    if answer.section:
        notes.append(f"section: {answer.section}")
    if answer.due_on:
        notes.append(f"due by {format_date(answer.due_on)}")
    if answer.action_id:
        notes.append("in the action plan")
    return f"{answer.response} ({'; '.join(notes)})" if notes else answer.response


def _list_answers(edition: Edition, at: datetime) -> list[FeedbackTheme]:
    versions = FeedbackTheme.history.filter(edition=edition.pk, history_date__lte=at).order_by("id", "history_id")
    latest = {version.id: version for version in versions}
    public = [version for version in latest.values() if not version.is_private and not version.is_removed]
    # Erasure rewrites the history, but redaction applies only as a row is read.
    return [redact_for_reader(version.instance) for version in public]


def _describe_feedback(answer: FeedbackTheme, raised_by: list[str]) -> str:
    return f"{answer.you_said} ({'; '.join(raised_by)})" if raised_by else answer.you_said


def _describe_counts(counts: list[Counts]) -> str:
    total = sum(map(_total, counts))
    answered = sum(row["answered"] for row in counts)
    closed = sum(row["closed"] for row in counts)
    still_open = sum(row["open"] for row in counts)
    sentences = [f"The partnership has answered {answered:,} of {total:,} comment{pluralize(total)} on this draft."]
    if closed:
        sentences.append(f"It closed {closed:,} as needing no answer.")
    if still_open:
        sentences.append(f"It has not yet answered {still_open:,}.")
    return " ".join(sentences)


def _build_count_row(counts: Counts) -> tuple[str, ...]:
    numbers = (_total(counts), counts["answered"], counts["closed"], counts["open"])
    return (_SOURCES[counts["source"]], *(f"{number:,}" for number in numbers))


def _total(counts: Counts) -> int:
    return counts["answered"] + counts["closed"] + counts["open"]
