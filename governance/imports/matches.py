"""Find the business in Signpost that an imported meeting's items may be about."""

import re
from collections.abc import Mapping
from dataclasses import dataclass
from datetime import timedelta

from django.utils import timezone

from governance.exceptions import raise_if_errors
from governance.imports.moderngov import PublishedMeeting
from governance.meetings.actions import external as external_meetings
from governance.models import OPEN_STATES, AgendaItem, Basis, Body, Meeting, Submission
from governance.states import SubmissionState
from signpost.errors import ErrorDetail

# A decision with the same title, dated this close to the meeting, is taken to have a mistyped date.
NEARBY = timedelta(days=6)


@dataclass(frozen=True, slots=True)
class Candidate:
    """A waiting draft, an item that was entered by hand for this meeting, or both."""

    key: str
    title: str
    item: AgendaItem | None = None
    waiting: Submission | None = None


def find_entered_meeting(published: PublishedMeeting, body: Body) -> Meeting | None:
    """Return the meeting on the same day that was entered by hand, which the import completes."""
    meeting = external_meetings.find_meeting(body, timezone.localdate(published.starts_at))
    if meeting and not meeting.has_full_agenda:
        return meeting
    return None


def list_candidates(published: PublishedMeeting, body: Body) -> list[Candidate]:
    if published.called_off:
        return []
    meeting = find_entered_meeting(published, body)
    entered = list(meeting.agenda) if meeting else []
    candidates = []
    for submission in body.submissions.filter(state__in=OPEN_STATES).select_related("passage__edition"):
        sent = external_meetings.find_sent_item(submission)
        edition = submission.passage.edition
        key = f"draft-{submission.pk}"
        if sent and sent in entered:
            entered.remove(sent)
            candidates.append(Candidate(key, edition.title, sent, submission))
        elif (sent or submission.state == SubmissionState.PROPOSED) and _could_have_seen(published, submission):
            candidates.append(Candidate(key, edition.title, None, submission))
    return candidates + [Candidate(f"item-{item.pk}", item.title, item) for item in entered]


def _could_have_seen(published: PublishedMeeting, submission: Submission) -> bool:
    day = timezone.localdate(published.starts_at)
    if day < timezone.localdate(submission.submitted_at):
        return False
    decided = submission.body.decisions.filter(submission__passage__edition=submission.passage.edition_id)
    return not decided.filter(decided_on__gte=day).exists()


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
    errors = _validate_dates(published, body, titles)
    matched: dict[int, Candidate] = {}
    for candidate in list_candidates(published, body):
        position = chosen.get(candidate.key)
        if position is None and candidate.item:
            position = suggest(candidate.title, titles)
            if position is None:
                message = f"“{candidate.title}” is already listed for this meeting. Import the file in the admin, and say which item it is."
                errors.append(ErrorDetail(message, code="match_required"))
        if position in matched:
            errors.append(ErrorDetail("You chose the same item twice. Choose it once.", code="item_matched_twice"))
        if position:
            matched[position] = candidate
    raise_if_errors(errors)
    return matched


def _validate_dates(published: PublishedMeeting, body: Body, titles: Mapping[int, str]) -> list[str]:
    day = timezone.localdate(published.starts_at)
    entered = body.decisions.still_valid().filter(basis=Basis.EXTERNAL, agenda_item__meeting__modern_gov_id=None)
    errors: list[str] = []
    for decision in entered.filter(decided_on__range=(day - NEARBY, day + NEARBY)):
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
