"""Find procedural shortfalls in a decision: late or missing papers, short notice and missing required implications.

A shortfall never prevents a decision from being recorded. It is stored with the decision, so later changes to the terms
of reference or the implications do not alter it. The sentences name papers by number and contain nothing from the item
itself, so they can be published for exempt items too.
"""

from datetime import datetime

from django.template.defaultfilters import pluralize

from governance.core.emails import get_safe_name
from governance.documents import implications
from governance.meetings import papers
from governance.models import AgendaItem, Basis, Decision, Implication, Meeting, PlannedDecision, Submission
from governance.rules import attendance, exempt_information, notice_periods, resolutions
from governance.rules.types import Formalities

NO_REASON = "No reason was given."
REASON_NOT_PUBLIC = "The reason is not published because this decision was taken in private."


def find_for_item(item: AgendaItem) -> list[str]:
    """Return one sentence for each shortfall in an agenda item, as at the start of its meeting."""
    # Read the meeting again: the caller's copy may predate the publication of its papers.
    meeting = Meeting.objects.select_related("body").get(pk=item.meeting_id)
    return _find_late_papers(item, meeting) + find_missing_implications(item.submission, before=meeting.starts_at)


def suggest_reason(item: AgendaItem, found: list[str]) -> str:
    """Return a reason that the clerk has already given for the shortfalls `found`, or an empty string."""
    if not found:
        return ""
    last = Decision.records.exclude_replaced().filter(agenda_item__meeting=item.meeting_id).order_by("pk").last()
    repeated = ""
    # A redacted decision has no safe name, and its reason must not be published again.
    if last and last.shortfalls == found and not exempt_information.is_private_decision(last) and get_safe_name(last):
        repeated = last.shortfall_reason
    return item.urgent_reason or _get_late_reasons(item) or repeated or item.meeting.short_notice_reason


def _get_late_reasons(item: AgendaItem) -> str:
    """Return the reasons for the item's late supplementary papers, after any for the agenda."""
    reasons = [paper.late_reason for paper in papers.current_papers(item.meeting).filter(agenda_item=item)]
    if not any(reasons):
        return ""
    distinct = dict.fromkeys([papers.get_agenda_late_reason(item.meeting), *reasons])
    return " ".join(filter(None, distinct))


def find_for_decision(decision: Decision) -> list[str]:
    """Check a recorded decision again, for a correction to its meeting. Another body's own record is not judged."""
    if decision.basis != Basis.MEETING or decision.agenda_item is None:
        return []
    return find_for_item(decision.agenda_item) + _find_short_key_notice(decision)


def _find_short_key_notice(decision: Decision) -> list[str]:
    """Recording refuses a key decision with short notice, so only a corrected date can have this shortfall."""
    if not decision.is_key or decision.decided_on is None or decision.outcome in resolutions.STILL_TO_DECIDE:
        return []
    formalities = Formalities(
        planned=PlannedDecision.objects.filter(decision__agenda_item=decision.agenda_item_id).first(),
        urgency=Decision.Urgency(decision.urgency),
        urgency_agreed_by=decision.urgency_agreed_by,
    )
    if notice_periods.validate_key_decision_notice(resolutions.publicity(formalities), decided_on=decision.decided_on):
        return ["The forward plan gave less notice than a key decision requires."]
    return []


def find_missing_implications(submission: Submission | None, *, before: datetime | None = None) -> list[str]:
    """Return a sentence naming the required implications that the submitted edition lacks, or an empty list.

    Implications first recorded after `before` count as missing, because the body did not have them.
    """
    if submission is None:
        return []
    edition = submission.passage.edition
    recorded = Implication.history.filter(edition=edition.pk)
    if before:
        recorded = recorded.filter(history_date__lte=before)
    required = implications.get_implication_types(edition, [submission.body_id]).filter(required=True)
    names = ", ".join(required.exclude(pk__in=recorded.values("kind")).values_list("name", flat=True))
    if not names:
        return []
    return [f"Required implications were not recorded before the {'meeting' if before else 'decision'}: {names}."]


def describe(decision: Decision, *, is_private: bool = False) -> list[str]:
    """Return the decision's shortfalls followed by the clerk's reason, or an empty list if there were none.

    `is_private` leaves out the reason, which is free text and as exempt as the decision's other reasons.
    """
    if not decision.shortfalls:
        return []
    if not decision.shortfall_reason:
        return [*decision.shortfalls, NO_REASON]
    return [*decision.shortfalls, REASON_NOT_PUBLIC if is_private else f"Reason given: {decision.shortfall_reason}"]


def _find_late_papers(item: AgendaItem, meeting: Meeting) -> list[str]:
    """Check the agenda, then the item and each paper that came out later than the agenda did."""
    agenda_at = meeting.papers_published_at
    if agenda_at is None or agenda_at > meeting.starts_at:
        # A council may have published them elsewhere, so claim no more than this site knows.
        return ["The agenda and papers were not published on this website before the meeting."]

    published: list[tuple[str, datetime | None]] = [("The agenda and papers were", agenda_at)]
    listed_at = item.history.order_by("history_id").values_list("history_date", flat=True).first()
    if listed_at and listed_at > agenda_at:
        published.append(("This agenda item was", listed_at))
    for paper in papers.current_papers(meeting).filter(agenda_item=item):
        if paper.published_at != agenda_at:
            published.append((f"Paper {paper.number} was", paper.published_at))

    required = papers.days_needed(meeting)
    messages = []
    for subject, published_at in published:
        if published_at is None or published_at > meeting.starts_at:
            messages.append(f"{subject} not published on this website before the meeting.")
        elif (given := papers.CLEAR_DAYS.given(published_at, attendance.day_of(meeting))) < required:
            messages.append(
                f"{subject} published {given} clear day{pluralize(given)} before the meeting, "
                f"instead of the {required} required."
            )
    return messages
