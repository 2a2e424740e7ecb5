"""The Check times screens, and the index and URLs that Check access shares."""

from functools import cached_property
from typing import Any

from django.core.paginator import Paginator
from django.db import transaction
from django.http import HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.urls import URLPattern, path, reverse
from django.views.generic import TemplateView
from wagtail.admin import messages
from wagtail.admin.auth import permission_required
from wagtail.admin.viewsets.base import ViewSet

from localoffer.exceptions import ActionError
from localoffer.imports.admin.check_times.actions import save_answer
from localoffer.imports.admin.check_times.clubs import find_clubs, list_possible_clubs
from localoffer.imports.admin.check_times.forms import AnswerFormSet
from localoffer.imports.admin.check_times.questions import Question
from localoffer.listings.admin.bulk_actions import report_change
from localoffer.listings.admin.check_access.views import show_question
from localoffer.listings.admin.queues import ACCESS, INDEX_TITLE, TIMES, QuestionView
from localoffer.listings.diff import format_schedules
from localoffer.listings.edits.actions import set_field
from localoffer.models import Kind, Schedule
from localoffer.models.services.choices import PLACE
from localoffer.ui.views import BaseAdminView
from localoffer.whats_on.visibility import get_visibility

_PAGE_SIZE = 50


class _IndexView(BaseAdminView, TemplateView):
    page_title = INDEX_TITLE
    header_icon = "time"
    template_name = "localoffer/admin/imports/check_times/index.html"

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        answered = Schedule.objects.filter(time_check__isnull=False, is_unsure=False)
        answered = answered.select_related("service", "service_at_location__service").order_by("-pk")
        page = Paginator(answered, _PAGE_SIZE).get_page(self.request.GET.get("p"))
        answers = [(session, format_schedules([session])) for session in page]
        clubs = find_clubs()
        return super().get_context_data(
            clubs=clubs, possible_clubs=list_possible_clubs(clubs), page=page, answers=answers, **kwargs
        )

    def post(self, request: Any) -> HttpResponse:
        ticked = request.POST.getlist("listings")
        ids = [listing.pk for listing in list_possible_clubs(find_clubs()) if str(listing.pk) in ticked]
        if not ids:
            messages.error(request, "Select at least one listing.")
            return redirect(request.path)
        code = PLACE if "place" in request.POST else Kind.ACTIVITY
        try:
            report_change(request, set_field(service_ids=ids, name="kind", value=code, by=request.user))
        except ActionError as error:
            messages.error(request, str(error))
        return redirect(request.path)


class _QuestionView(QuestionView):
    queue = TIMES
    template_name = "localoffer/admin/imports/check_times/question.html"

    @cached_property
    def question(self) -> Question:
        return Question(get_object_or_404(Schedule, pk=self.kwargs["pk"], time_check__isnull=False))

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        if "formset" not in kwargs:
            kwargs["formset"] = AnswerFormSet(None, self.question)
        return super().get_context_data(question=self.question, **kwargs)

    @transaction.atomic
    def post(self, request: Any, pk: int) -> HttpResponse:
        is_asked = Schedule.objects.select_for_update().filter(pk=pk, time_check__isnull=False).first()
        if not is_asked or request.POST.get("version") != self.question.version:
            messages.error(request, "These times changed after you opened the page, so your answer was not saved.")
            return redirect(request.path if is_asked else self.get_next_url())
        if "no-set-times" in request.POST:
            sessions = self.question.build_no_set_times()
        else:
            formset = AnswerFormSet(request.POST, self.question)
            if not formset.is_valid():
                return self.render_to_response(self.get_context_data(formset=formset))
            sessions = formset.sessions
        save_answer(question=self.question, sessions=sessions, by=request.user)
        self._report_saved(sessions)
        return redirect(self.get_next_url())

    def _report_saved(self, sessions: list[Schedule]) -> None:
        listing = self.question.listing
        if not sessions:
            messages.success(self.request, f"No session was added to “{listing}”.")
            return
        visibility = get_visibility(listing)
        times = format_schedules(sessions).rstrip(".")
        edit_url = reverse("service:edit", args=[listing.pk])
        self.report_saved(f"Saved “{listing}”: {times}. {visibility.label}", key=sessions[0].pk, edit_url=edit_url)


class CheckTimesViewSet(ViewSet):
    name = "check_times"
    url_prefix = "check-times"

    def get_urlpatterns(self) -> list[URLPattern]:
        for_editors = permission_required(TIMES.permission)
        for_venue_editors = permission_required(ACCESS.permission)
        return [
            path("", for_editors(_IndexView.as_view()), name="index"),
            path("start/", for_editors(TIMES.start), name="start"),
            path("listing/<uuid:listing_id>/", for_editors(TIMES.start), name="listing"),
            path("<int:pk>/", for_editors(_QuestionView.as_view()), name="question"),
            path("access/", for_venue_editors(ACCESS.start), name="start_access"),
            path("access/<uuid:pk>/", for_venue_editors(show_question), name="access"),
        ]
