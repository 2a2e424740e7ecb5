"""Say what a correction changed. Old wording is never quoted, because it may have been corrected to remove a name."""

from itertools import pairwise
from operator import attrgetter

from django.utils import timezone
from django.utils.text import get_text_list

from governance.core.ledger.corrections import format_note, is_different
from governance.decisions import follow_up
from governance.meetings import details
from governance.models import DateCorrection, Decision, Meeting, MeetingAction
from governance.models.hiding.reader import unredacted
from governance.models.meeting_fields import MINUTED_FIELDS
from governance.rules import exempt_information, voting
from signpost.dates import format_date_time

_ACTION_FIELDS = {"text": "wording", "owner_title": "owner", "due_on": "due date"}
_get_terms = attrgetter("text", "owner_title", "due_on", "suspensive", "changes_text", "discharging")


def describe_decision(decision: Decision) -> list[str]:
    """Return a line for each correction since publication, oldest first. A private decision has only the dates."""
    corrected = [version for version in decision.versions if version.corrected_on]
    if corrected and exempt_information.is_private_decision(decision):
        return follow_up.describe_correction(decision)
    return [_describe_version(version) for version in corrected]


def describe_redating(decision: Decision) -> list[str]:
    """Return a line for each other day on which the date or time of the published decision was corrected."""
    redated = [version for version in decision.versions if version.redated_at]
    times = DateCorrection.objects.filter(decision__in=redated, was_public=True).values_list("corrected_at", flat=True)
    days = {timezone.localdate(at) for at in times} - {version.corrected_on for version in decision.versions}
    return [f"{format_note(day)}. Amended: date or time." for day in sorted(days)]


def _describe_version(version: Decision) -> str:
    note = f"{format_note(version.corrected_on)}."
    earlier = version.previous_version
    if earlier is None or any(map(exempt_information.is_private_decision, (earlier, version))):
        return note
    public = Decision.records.for_the_public().in_bulk([earlier.pk, version.pk])
    return " ".join([note, *_compare(public[earlier.pk], public[version.pk])])


def _compare(earlier: Decision, decision: Decision) -> list[str]:
    sentences = []
    if earlier.outcome != decision.outcome:
        sentences.append(f"The outcome was changed to “{decision.get_outcome_display().lower()}”.")
    before = _get_content(earlier)
    after = _get_content(decision)
    # A later meeting's correction has that meeting's own reasons and votes.
    if earlier.agenda_item_id == decision.agenda_item_id:
        before |= _get_proceedings(earlier)
        after |= _get_proceedings(decision)
    if changed := [name for name in after if is_different(before[name], after[name])]:
        sentences.append(f"Amended: {get_text_list([*changed], 'and')}.")
    return sentences


def _get_content(decision: Decision) -> dict[str, object]:
    conditions = decision.conditions.for_the_public()
    return {
        "wording of the resolution": decision.wording,
        "conditions": [_get_terms(condition) for condition in conditions],
        "version of the text": decision.pin_id,
        "effective date": decision.effective_on,
        "delegated authority": (decision.delegates, decision.delegates_until),
    }


def _get_proceedings(decision: Decision) -> dict[str, object]:
    return {
        "reasons": decision.reasons,
        "alternative options": decision.alternatives,
        "voting": voting.describe_vote(decision),
        "number present": decision.quorum.get("present"),
        "minute number": decision.minute_number,
    }


@unredacted()
def describe_meeting(meeting: Meeting) -> list[str]:
    """Return sentences about the last change to the meeting's start or to a minuted detail that had been given."""
    versions = Meeting.history.filter(id=meeting.pk).order_by("-history_id").values("starts_at", *MINUTED_FIELDS)
    for after, before in pairwise(versions):
        sentences = []
        if before["starts_at"] != after["starts_at"]:
            sentences.append(f"The start was previously given as {format_date_time(before['starts_at'])}.")
        for name in MINUTED_FIELDS:
            if before[name] and before[name] != after[name]:
                sentences.append(f"The {details.get_label(name)} was changed.")
        if sentences:
            return sentences
    return []


@unredacted()
def describe_action(action: MeetingAction) -> str:
    """Return the words that introduce a corrected action, naming what last changed."""
    versions = MeetingAction.history.filter(id=action.pk).order_by("-history_id").values(*_ACTION_FIELDS)
    for after, before in pairwise(versions):
        if changed := [label for name, label in _ACTION_FIELDS.items() if before[name] != after[name]]:
            return f"The {get_text_list([*changed], 'and')} changed, so this entry now reads"
    return "This entry now reads"
