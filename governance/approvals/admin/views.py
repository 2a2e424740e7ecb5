"""Put a submitted edition on an agenda."""

from functools import partial

from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect
from wagtail.admin import messages

from governance.approvals.admin.forms import SelectMeetingForm
from governance.approvals.admin.next_steps import meetings_for
from governance.documents.admin.views import get_edition
from governance.meetings.actions import agenda
from governance.models import Person, Submission
from governance.ui.base import action_view, run_action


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
