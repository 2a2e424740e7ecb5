"""The decision notice: a meeting's decisions and their effective dates."""

from collections.abc import Iterator

from governance.decisions import correction_notes, shortfalls
from governance.decisions import selectors as decision_selectors
from governance.decisions.conditions import text_changes
from governance.meetings.exports import formatting
from governance.models import Decision, Meeting
from governance.models.hiding.reader import redacted
from governance.rules import exempt_information, voting
from signpost.dates import format_weekday_date
from signpost.exports.outline import Heading, Outline, Paragraph, Part, paragraphs


def notice(meeting: Meeting) -> Outline:
    """Return the outline of a meeting's decisions, in agenda order.

    Until one is published, only officers can open the notice, and it previews them all.
    """
    decisions = Decision.records.exclude_replaced().filter(agenda_item__meeting=meeting).for_the_public()
    related = "agenda_item__meeting__body", "confirmation", "mover__person", "seconder__person", "concerns__agenda_item"
    ordered = decisions.select_related(*related).prefetch_related("conditions").order_by("agenda_item__number", "pk")
    published = set(decisions.published().values_list("pk", flat=True))
    is_preview = not published
    parts: list[Part] = []
    for decision in ordered:
        if not decision.is_direct_correction:
            parts += _decision(decision, is_shown=is_preview or decision.pk in published)
    return Outline(
        "Decision notice", formatting.format_meeting(meeting), tuple(parts or [Paragraph("No decisions were taken.")])
    )


def _wording_label(decision: Decision) -> str:
    is_resolved = not decision.is_lost_motion and not decision.is_for_information
    return "Resolved" if is_resolved else decision.wording_heading


def _decision(decision: Decision, *, is_shown: bool) -> Iterator[Part]:
    item = decision.agenda_item
    title = exempt_information.title(item) if item else decision.title
    yield Heading(f"{item.display_number}. {title}" if item else title)
    if not is_shown:
        yield Paragraph("The outcome will be published when it has been confirmed.")
        return
    yield from details(decision_selectors.get_version_to_publish(decision), as_taken_by=decision)


def details(decision: Decision, as_taken_by: Decision | None = None) -> Iterator[Part]:
    """Yield the outcome, wording and reasons of a decision, or only the public part of one taken in private.

    For a correction, the reasons and votes are from the meeting of `as_taken_by`, by default the original decision.
    """
    taken = redacted(decision.get_version_at((as_taken_by or decision.original).agenda_item_id))
    item = taken.agenda_item
    is_private = exempt_information.is_private_decision(decision)
    yield Paragraph(decision.get_outcome_display(), "Outcome")
    yield from map(Paragraph, correction_notes.describe_decision(decision))
    if decision.taken_back:
        yield Paragraph(decision.taken_back, "No longer in effect")
    if item and is_private:
        yield Paragraph(exempt_information.describe_ground(item))
    yield from paragraphs(decision.public_wording if is_private else decision.wording, label=_wording_label(decision))
    if not is_private:
        for condition in decision.conditions.all():
            yield Paragraph(formatting.format_condition(condition), f"Condition {condition.number}")
        yield from paragraphs(text_changes.describe_unchanged(decision), label="Text unchanged")
        yield from paragraphs(taken.reasons, label="Reasons for the decision")
        yield from paragraphs(taken.alternatives, label="Alternative options considered")
        yield from paragraphs(taken.conflicts, label="Conflicts of interest")
        if how := voting.describe_vote(taken):
            yield Paragraph(how, "Voting")
    yield from paragraphs(" ".join(shortfalls.describe(taken, is_private=is_private)), label="Procedural shortfall")
    if taken.is_key:
        yield Paragraph("This is a key decision.")
    if taken.urgency:
        yield Paragraph(taken.urgency_summary, "Urgency")
    if decision.effective_on:
        yield Paragraph(format_weekday_date(decision.effective_on), "Effective date")
    if not decision.is_settled:
        yield Paragraph("Draft, not yet confirmed.")
