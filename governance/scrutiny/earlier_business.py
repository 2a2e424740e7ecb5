"""Find the earlier questions and recommendations that go on a scrutiny board's agenda.

A published agenda gives them as they were when it was published. Only corrections and redactions reach it later.
A response that arrives afterwards can go in a supplement.
"""

from datetime import datetime

from django.db.models import Exists, OuterRef, Q, QuerySet
from django.utils import timezone

from governance.meetings import papers, work_programme
from governance.models import Meeting, MeetingAction, Paper
from governance.scrutiny import selectors
from governance.states import CALLED_OFF

# The start of the file name of a paper that gives new responses.
RESPONSES_FILE_NAME = "scrutiny-responses-"


def get_cut_off(meeting: Meeting) -> datetime:
    return meeting.papers_published_at or timezone.now()


def list_items(meeting: Meeting) -> list[selectors.ScrutinyItem]:
    """Return those that the board had not closed, and those due to report back, earliest first."""
    actions = list(_find_earlier(meeting))
    if not actions:
        return []
    if meeting.papers_published_at:
        actions = _rewind(actions, meeting.papers_published_at)
    brought_forward = set(work_programme.brought_forward(meeting).values_list("pk", flat=True))
    listed = [
        action
        for action in actions
        if action.state == MeetingAction.State.OPEN or action.pk in brought_forward or _returns_to(meeting, action)
    ]
    return selectors.build_items(listed, public=True)


def find_new_responses(meeting: Meeting) -> QuerySet[MeetingAction]:
    """Return those whose response is in neither the published agenda nor a paper of responses for this meeting."""
    if meeting.papers_published_at is None or not meeting.agenda_has_responses:
        return MeetingAction.objects.none()
    later_papers = Paper.objects.filter(
        agenda_item__in=meeting.agenda,
        is_removed=False,
        file__name__startswith=RESPONSES_FILE_NAME,
        file__kept_at__gte=OuterRef("history_date"),
    ).exclude(pk__in=[paper.pk for paper in papers.list_taken_down(meeting)])
    was_issued = Q(history_date__lte=meeting.papers_published_at) | Exists(later_papers)
    issued = MeetingAction.history.filter(was_issued, answered_on__isnull=False)
    return _find_earlier(meeting).filter(answered_on__isnull=False).exclude(pk__in=issued.values("id"))


def _find_earlier(meeting: Meeting) -> QuerySet[MeetingAction]:
    earlier = selectors.list_actions(public=True).filter(body=meeting.body_id)
    earlier = earlier.exclude(agenda_item__meeting__starts_at__gte=meeting.starts_at)
    return earlier.order_by("agenda_item__meeting__starts_at", "pk")


def _rewind(actions: list[MeetingAction], at: datetime) -> list[MeetingAction]:
    """Return the actions that had been recorded by then, with the status that they had. Do not save them."""
    versions = MeetingAction.history.filter(id__in=[action.pk for action in actions], history_date__lte=at)
    # The text still comes from the current row, which is redacted.
    statuses = versions.order_by("history_id").values("id", "state", "answered_on", "report_back_on")
    latest = {status["id"]: status for status in statuses}
    recorded = [action for action in actions if action.pk in latest]
    for action in recorded:
        status = latest[action.pk]
        action.state = status["state"]
        action.answered_on = status["answered_on"]
        action.report_back_on = status["report_back_on"]
    return recorded


def _returns_to(meeting: Meeting, action: MeetingAction) -> bool:
    """Return whether this is the first meeting from the date to report back whose agenda could include it."""
    day = action.report_back_on
    if not action.is_accepted or day is None or day > timezone.localdate(meeting.starts_at):
        return False
    set_at = MeetingAction.history.filter(id=action.pk, report_back_on=day).earliest("history_id").history_date
    sooner = meeting.body.meetings.filter(starts_at__date__gte=day, starts_at__lt=meeting.starts_at)
    return not sooner.exclude(state__in=CALLED_OFF).exclude(papers_published_at__lt=set_at).exists()
