"""Views that submit an edition for approval and put it on an agenda."""

from functools import partial
from typing import Any

from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect
from wagtail.admin import messages

from governance.admin.approvals.forms import SelectMeetingForm, SubmitForm
from governance.admin.approvals.next_steps import meetings_for
from governance.admin.base import action_view, form_view, get_blocking_errors, render_admin, run_action
from governance.admin.documents import open_comments
from governance.admin.documents.page.facts import EditionFacts
from governance.admin.documents.page.task_list import list_tasks
from governance.admin.documents.views import get_edition, get_edition_crumbs, get_parallel_warnings
from governance.approvals.actions import submit as submit_actions
from governance.exceptions import ActionError
from governance.meetings.actions import agenda
from governance.models import Person, Route, Submission
from governance.rules import approval_routes


@form_view
def submit(request: HttpRequest, by: Person | None, pk: int) -> HttpResponse:
    """Show what has been prepared, and submit the draft for approval."""
    edition = get_edition(pk)
    is_post = request.method == "POST"
    usable = [route for route in Route.objects.order_by("name") if not approval_routes.validate_route(route)]
    routes = Route.objects.filter(pk__in=[route.pk for route in usable]).order_by("name")
    submit_form = SubmitForm(request.POST if is_post else None, edition=edition, routes=routes)
    if errors := get_blocking_errors(submit_actions.validate_submission, edition=edition, by=by):
        if not is_post:
            return redirect("governance_admin:edition", edition.pk)
    elif by and submit_form.is_valid():
        try:
            submission = submit_actions.submit_edition(edition=edition, by=by, **submit_form.cleaned_data)
        except ActionError as error:
            errors = error.reasons
        else:
            messages.success(request, f"Submitted to the {submission.body}. This version is now locked.")
            return redirect("governance_admin:edition", edition.pk)
    context: dict[str, Any] = {
        "form": submit_form,
        "action_errors": errors,
        "edition": edition,
        "tasks": list_tasks(EditionFacts(edition, request))[:-1],
        "comment_warnings": open_comments.get_submission_warnings(edition, request),
        "routes": [(route, approval_routes.board_stages(route)) for route in usable],
        "warnings": get_parallel_warnings(edition),
    }
    return render_admin(request, "documents/submit", "Check and submit", *get_edition_crumbs(edition), **context)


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
