"""Tasks about bodies that keep their own record."""

from collections.abc import Iterator

from django.urls import reverse
from django.utils import timezone

from governance.admin.dashboard.base import LOOK_AHEAD, Task, TaskSource
from governance.decisions.actions import external
from governance.meetings.actions import external as external_meetings
from governance.models import Body, Person, Submission
from governance.rules import attendance
from governance.states import ON_AN_AGENDA, SubmissionState


def send_tasks(led: list[Body]) -> TaskSource:
    waiting = Submission.objects.filter(
        passage__edition__document__overseen_by__in=led,
        body__official_record=Body.OfficialRecord.EXTERNAL,
        state=SubmissionState.PROPOSED,
    )

    def build() -> Iterator[Task]:
        for submission in waiting.select_related("body", "passage__edition"):
            edition = submission.passage.edition
            url = reverse("governance_admin:act", args=["edition", edition.pk, "send"])
            day = timezone.localdate(submission.submitted_at)
            title = "Get a draft’s papers ready for its board"
            context = f"{edition} ({submission.body})"
            yield Task(day, title, "Enter the meeting date", submission, url, context=context)

    return TaskSource(waiting, build)


def decision_tasks(bodies: list[Body], clerk: Person) -> TaskSource:
    submissions = Submission.objects.filter(body__in=bodies, state__in=ON_AN_AGENDA)

    def build() -> Iterator[Task]:
        for submission in submissions.select_related("body", "passage__edition"):
            sent = external_meetings.find_sent_item(submission)
            if sent is None or attendance.day_of(sent.meeting) > timezone.localdate() + LOOK_AHEAD:
                continue
            if external.validate_external_decision(body=submission.body, submission=submission, by=clerk):
                continue
            edition = submission.passage.edition
            url = reverse("governance_admin:act", args=["edition", edition.pk, "their-decision"])
            day = attendance.day_of(sent.meeting)
            title = "Record the board’s decision"
            context = f"{edition} ({submission.body})"
            yield Task(day, title, "Record their decision", submission, url, context=context)

    return TaskSource(submissions, build)
