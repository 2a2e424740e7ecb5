"""Views that submit an edition for approval and put it on an agenda."""

from functools import cached_property, partial
from typing import Any

from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.urls import reverse
from wagtail.admin import messages

from governance.approvals.actions import submit
from governance.approvals.admin.forms import SelectMeetingForm, SubmitForm
from governance.approvals.admin.next_steps import meetings_for
from governance.documents.admin import open_comments
from governance.documents.admin.page.facts import EditionFacts
from governance.documents.admin.page.task_list import list_tasks
from governance.documents.admin.views import get_edition, get_edition_crumbs, get_parallel_warnings
from governance.meetings.actions import agenda
from governance.models import Edition, Person, Route, Submission
from governance.rules import approval_routes
from governance.ui.action_view import GovernanceActionView
from governance.ui.base import action_view, run_action
from signpost.screens.action_view import Crumb


class SubmitView(GovernanceActionView):
    """Show what has been prepared, and submit the draft for approval."""

    form_class = SubmitForm
    action = staticmethod(submit.submit_edition)
    validator = staticmethod(submit.validate_submission)
    template_name = "governance/admin/approvals/submit.html"
    page_title = "Check and submit"

    def get_object(self) -> Edition:
        return get_edition(self.kwargs["pk"])

    @cached_property
    def routes(self) -> list[Route]:
        return [route for route in Route.objects.order_by("name") if not approval_routes.validate_route(route)]

    def get(self, *args: Any, **kwargs: Any) -> HttpResponse:
        return redirect(self.get_success_url()) if self.blocking_errors else super().get(*args, **kwargs)

    def get_form_kwargs(self) -> dict[str, Any]:
        routes = Route.objects.filter(pk__in=[route.pk for route in self.routes]).order_by("name")
        return super().get_form_kwargs() | {"edition": self.object, "routes": routes}

    def get_crumbs(self) -> list[Crumb]:
        return get_edition_crumbs(self.object)

    def get_success_message(self) -> str:
        return f"Submitted to the {self.result.body}. This version is now locked."

    def get_success_url(self) -> str:
        return reverse("governance_admin:edition", args=[self.object.pk])

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        edition = self.object
        return super().get_context_data(
            edition=edition,
            tasks=list_tasks(EditionFacts(edition, self.request))[:-1],
            comment_warnings=open_comments.get_submission_warnings(edition, self.request),
            routes=[(route, approval_routes.board_stages(route)) for route in self.routes],
            warnings=get_parallel_warnings(edition),
            **kwargs,
        )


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
