"""Lead to a draft's workshop, and put a submission on an agenda."""

from functools import partial

from django.db.models import Q, QuerySet
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.urls import reverse
from django.utils import timezone
from wagtail.admin import messages

from governance.approvals.admin.forms import SelectMeetingForm
from governance.approvals.workshops import actions as workshop_actions
from governance.documents.admin.views import get_edition
from governance.meetings.actions import agenda
from governance.models import Edition, Meeting, Passage, Person, Submission, Workshop
from governance.states import MeetingState
from governance.ui.base import AvailableAction, action_view, run_action


def meetings_for(submission: Submission) -> QuerySet[Meeting]:
    """Return the scheduled meetings of the submission's body, including future ones with a published agenda."""
    is_open = Q(state=MeetingState.SCHEDULED) | Q(state=MeetingState.PUBLISHED, starts_at__gt=timezone.now())
    return Meeting.objects.filter(is_open, body=submission.body_id).select_related("body").order_by("starts_at")


def workshop_links(workshop: Workshop | None, by: Person | None) -> list[AvailableAction]:
    """Return the changes that `by` may make to an existing workshop."""
    if workshop is None or by is None:
        return []
    edition = workshop.edition
    label, name = ("Edit workshop record", "complete") if workshop.is_completed else ("Edit date and venue", "plan")
    links = [
        AvailableAction(
            label, workshop_actions.validate_completion(edition=edition, by=by), _workshop_url(name, edition)
        ),
        AvailableAction(
            "Cancel workshop",
            workshop_actions.validate_cancellation(workshop=workshop, by=by),
            _workshop_url("cancel", edition),
        ),
    ]
    return [link for link in links if not link.blocking_errors]


def _workshop_url(name: str, edition: Edition) -> str:
    return reverse(f"workshops_admin:{name}", args=[edition.pk])


def awaits_ruling(submission: Submission) -> bool:
    """Return whether the clerk has yet to agree that a resubmitted draft's changes are minor."""
    passage = submission.passage
    return passage.change == Passage.Change.MINOR and passage.change_agreed_by_id is None


def schedule_url(submission: Submission) -> str:
    """Return the URL of the screen that puts a submission on the agenda of a new or existing meeting."""
    return f"{reverse('governance_admin:meeting-new')}?submission={submission.pk}"


def add_to_existing_meeting(submission: Submission) -> AvailableAction | None:
    """Return the form that adds a submission to a scheduled meeting, or None if its board has none."""
    meetings = meetings_for(submission)
    url = reverse("governance_admin:edition-list", args=[submission.passage.edition_id])
    return AvailableAction("Add to agenda", [], url, SelectMeetingForm(meetings=meetings)) if meetings else None


@action_view
def put_on_agenda(request: HttpRequest, by: Person, pk: int) -> HttpResponse:
    """Add the edition's latest submission to a meeting's agenda. The action rejects one that is no longer waiting."""
    edition = get_edition(pk)
    submission = Submission.objects.filter(passage__edition=edition).order_by("pk").last()
    if submission is None:
        raise Http404
    meeting_form = SelectMeetingForm(request.POST, meetings=meetings_for(submission))
    if not meeting_form.is_valid():
        messages.error(request, " ".join(str(error) for errors in meeting_form.errors.values() for error in errors))
    elif item := run_action(
        request,
        "Added to the agenda.",
        partial(agenda.list_item, submission=submission, by=by, **meeting_form.cleaned_data),
    ):
        return redirect("governance_admin:meeting", item.meeting_id)
    return redirect("governance_admin:edition", edition.pk)
