"""Say what a correction changed. Old wording is never quoted, because it may have been corrected to remove a name."""

from itertools import pairwise
from operator import attrgetter

from django.utils.text import get_text_list

from governance.decisions import follow_up
from governance.ledger.corrections import is_different
from governance.models import Decision, Meeting, MeetingAction
from governance.rules import exempt_information, voting
from signpost.dates import format_date_time

_ACTION_FIELDS = {"text": "wording", "owner_title": "owner", "due_on": "due date"}
_get_terms = attrgetter("text", "owner_title", "due_on", "suspensive", "changes_text", "discharging")


def describe_decision(decision: Decision) -> list[str]:
    """Return one line with the date and content of the correction, or none. A private one has only its date."""
    note = follow_up.describe_correction(decision)
    if not note or exempt_information.is_private_decision(decision):
        return note
    earlier_id = decision.concerns_id if decision.kind == Decision.Kind.CORRECTION else decision.replaces_id
    if earlier_id is None:
        return note
    earlier = Decision.objects.for_the_public().get(pk=earlier_id)
    if exempt_information.is_private_decision(earlier):
        return note
    return [" ".join([*note, *_compare(earlier, decision)])]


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
        "conditions": [_get_terms(each) for each in conditions],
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


def describe_meeting(meeting: Meeting) -> list[str]:
    """Return sentences about the last change to the meeting's start or to a venue that had been given."""
    versions = Meeting.history.filter(id=meeting.pk).order_by("-history_id").values("starts_at", "place")
    for after, before in pairwise(versions):
        sentences = []
        if before["starts_at"] != after["starts_at"]:
            sentences.append(f"The start was previously given as {format_date_time(before['starts_at'])}.")
        if before["place"] and before["place"] != after["place"]:
            sentences.append("The venue was changed.")
        if sentences:
            return sentences
    return []


def describe_action(action: MeetingAction) -> str:
    """Return the words that introduce a corrected action, naming what last changed."""
    versions = MeetingAction.history.filter(id=action.pk).order_by("-history_id").values(*_ACTION_FIELDS)
    for after, before in pairwise(versions):
        if changed := [label for name, label in _ACTION_FIELDS.items() if before[name] != after[name]]:
            return f"The {get_text_list([*changed], 'and')} changed, so this entry now reads"
    return "This entry now reads"
