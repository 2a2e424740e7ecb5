"""Find the business in Signpost that an imported meeting's items may be about."""

import re
from collections.abc import Mapping
from dataclasses import dataclass
from datetime import timedelta

from django.utils import timezone

from governance.core.ledger.serializers import subject_of
from governance.exceptions import raise_if_errors
from governance.meetings.actions import external as external_meetings
from governance.meetings.imports.moderngov import PublishedMeeting
from governance.models import OPEN_STATES, AgendaItem, Basis, Body, Decision, LedgerEntry, Meeting, Submission
from governance.states import SubmissionState
from signpost.errors import ErrorDetail

# A decision with the same title, dated this close to the meeting, is taken to have a mistyped date.
NEARBY = timedelta(days=6)
IMPORTED = "meeting.imported"


@dataclass(frozen=True, slots=True)
class Candidate:
    """A waiting draft, an item that was entered by hand for this meeting, or both."""

    key: str
    title: str
    item: AgendaItem | None = None
    waiting: Submission | None = None
    # The position of the item to which an earlier import matched the draft.
    position: int | None = None


def names_another_committee(published: PublishedMeeting, body: Body) -> bool:
    names = [_list_words(title) for title in published.committee_titles]
    return bool(names) and _list_words(body.name) not in names


def find_imported_meeting(published: PublishedMeeting, body: Body) -> Meeting | None:
    """Return this meeting if an earlier import of it was finished."""
    meeting = body.meetings.filter(modern_gov_id=published.id).first()
    if meeting and LedgerEntry.objects.filter(subject=subject_of(meeting), action=IMPORTED).exists():
        return meeting
    return None


def find_imported_items(published: PublishedMeeting, body: Body) -> dict[int, AgendaItem]:
    """Map positions on the agenda to the items from an earlier import, by Modern.gov's ID or else by title."""
    meeting = find_imported_meeting(published, body)
    if meeting is None:
        return {}
    stored = {item.modern_gov_id: item for item in meeting.agenda.exclude(modern_gov_id=None)}
    found = {}
    titles = get_titles(published)
    for position, entry in enumerate(published.items, start=1):
        if entry.id in stored:
            found[position] = stored.pop(entry.id)
            del titles[position]
    for item in stored.values():
        if same := suggest(item.display_title, titles):
            found[same] = item
            del titles[same]
    return found


def find_entered_meeting(published: PublishedMeeting, body: Body) -> Meeting | None:
    """Return the meeting on the same day that was entered by hand, which the import completes."""
    meeting = external_meetings.find_meeting(body, timezone.localdate(published.starts_at))
    if meeting and not meeting.has_full_agenda:
        return meeting
    return None


def list_candidates(published: PublishedMeeting, body: Body) -> list[Candidate]:
    if published.called_off:
        return []
    meeting = find_imported_meeting(published, body) or find_entered_meeting(published, body)
    agenda = meeting.agenda if meeting else AgendaItem.objects.none()
    positions = {item: position for position, item in find_imported_items(published, body).items()}
    entered = [item for item in agenda if item not in positions and (item.modern_gov_id is None or is_in_use(item))]
    candidates = []
    for submission in body.submissions.filter(state__in=OPEN_STATES).select_related("passage__edition"):
        listed = agenda.filter(submission=submission, decisions=None).first()
        sent = external_meetings.find_sent_item(submission) or listed
        edition = submission.passage.edition
        key = f"draft-{submission.pk}"
        if sent and sent in entered:
            entered.remove(sent)
            candidates.append(Candidate(key, edition.title, sent, submission))
        elif sent and sent in positions:
            candidates.append(Candidate(key, edition.title, None, submission, positions[sent]))
        elif (sent or submission.state == SubmissionState.PROPOSED) and _could_have_seen(published, submission):
            candidates.append(Candidate(key, edition.title, None, submission))
    return candidates + [Candidate(f"item-{item.pk}", item.display_title, item) for item in entered]


def is_in_use(item: AgendaItem) -> bool:
    """Return whether a draft, a decision or any other record belongs to the item."""
    if item.submission_id:
        return True
    relations = AgendaItem._meta.related_objects
    return any(
        relation.field.model._default_manager.filter(**{relation.field.name: item}).exists() for relation in relations
    )


def _could_have_seen(published: PublishedMeeting, submission: Submission) -> bool:
    day = timezone.localdate(published.starts_at)
    if day < timezone.localdate(submission.submitted_at):
        return False
    decided = submission.body.decisions.filter(submission__passage__edition=submission.passage.edition_id)
    return not decided.filter(current__decided_on__gte=day).exists()


def get_titles(published: PublishedMeeting) -> dict[int, str]:
    """Map each item's position, from 1, to its title."""
    return {position: item.title for position, item in enumerate(published.items, start=1)}


def suggest(title: str, titles: Mapping[int, str]) -> int | None:
    """Return the key of the only title with the same words. A longer one may be a different report on the subject."""
    same = [key for key, other in titles.items() if _list_words(other) == _list_words(title)]
    return same[0] if len(same) == 1 else None


def _list_words(title: str) -> list[str]:
    return [word for word in re.findall(r"\w+", title.casefold()) if word not in {"the", "draft", "to", "and"}]


def resolve(published: PublishedMeeting, body: Body, chosen: Mapping[str, int]) -> dict[int, Candidate]:
    """Map positions on the agenda to candidates. Raise ActionError if a decision could be recorded twice.

    `chosen` maps a candidate's key to a position, or to 0 for none. An entered item is otherwise matched by its title.
    """
    titles = get_titles(published)
    errors = _validate_dates(published, body, titles) + _validate_moved_meeting(published, body)
    imported = find_imported_items(published, body)
    matched: dict[int, Candidate] = {}
    for candidate in list_candidates(published, body):
        position = chosen.get(candidate.key, candidate.position)
        if position is None and candidate.item:
            position = suggest(candidate.title, titles)
            if position is None:
                message = f"“{candidate.title}” is already listed for this meeting. Import the file in the admin, and say which item it is."
                errors.append(ErrorDetail(message, code="match_required"))
        if position in matched:
            errors.append(ErrorDetail("You chose the same item twice. Choose it once.", code="item_matched_twice"))
        if position:
            matched[position] = candidate
            if position in imported and position != candidate.position:
                errors += _validate_item_is_free(imported[position], candidate)
    raise_if_errors(errors)
    return matched


def _validate_item_is_free(item: AgendaItem, candidate: Candidate) -> list[str]:
    """Check an item from an earlier import. A draft is linked to it, but an entered item takes its place."""
    if item.submission_id or item.decisions.exists() or (candidate.item and is_in_use(item)):
        message = f"Item {item.display_number} already has its own records. Choose another item for “{candidate.title}”, or “None of these”."
        return [ErrorDetail(message, code="item_not_matchable")]
    return []


def _validate_moved_meeting(published: PublishedMeeting, body: Body) -> list[str]:
    """Refuse a new date if decisions would keep the old one, or were entered separately under the new one."""
    meeting = find_imported_meeting(published, body)
    if meeting is None:
        return []
    has_moved = timezone.localdate(meeting.starts_at) != timezone.localdate(published.starts_at)
    if has_moved and Decision.records.filter(agenda_item__meeting=meeting).exists():
        message = "This meeting’s decisions are recorded for a different date. Correct the meeting’s date first."
        return [ErrorDetail(message, code="recorded_on_other_date")]
    entered = find_entered_meeting(published, body)
    if entered and Decision.records.filter(agenda_item__meeting=entered).exists():
        message = (
            "This meeting has moved to a date for which decisions were entered by hand. Enter the others by hand too."
        )
        return [ErrorDetail(message, code="already_recorded")]
    return []


def _validate_dates(published: PublishedMeeting, body: Body, titles: Mapping[int, str]) -> list[str]:
    day = timezone.localdate(published.starts_at)
    entered = body.decisions.still_valid().filter(basis=Basis.EXTERNAL, agenda_item__meeting__modern_gov_id=None)
    errors: list[str] = []
    for decision in entered.filter(current__decided_on__range=(day - NEARBY, day + NEARBY)):
        is_same_day = decision.decided_on == day
        if published.called_off:
            conflicts = is_same_day and decision.agenda_item_id is not None
        else:
            conflicts = not is_same_day and suggest(decision.title, titles) is not None
        if conflicts:
            message = (
                f"The decision on “{decision.title}” is recorded for {decision.date_text}, which does not agree with "
                "this file. Correct its meeting’s date, or import that meeting first."
            )
            errors.append(ErrorDetail(message, code="recorded_on_other_date"))
    return errors
