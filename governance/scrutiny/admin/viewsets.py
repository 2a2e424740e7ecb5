"""List scrutiny's questions and recommendations, and record what followed."""

from typing import Any

from django.db.models import QuerySet
from django.http import FileResponse, Http404, HttpRequest
from django.urls import URLPattern, path, reverse_lazy
from django.utils import timezone
from django.views.decorators.http import require_safe
from wagtail.admin.auth import permission_required

from governance.core import permissions
from governance.core.files.responses import serve_file
from governance.models import Appointment, Body, LegalKind, MeetingAction, Person, Post
from governance.scrutiny import selectors
from governance.scrutiny.actions import questions, recommendations
from governance.scrutiny.admin.forms import (
    AnswerRecommendationForm,
    PlanActionForm,
    QuestionForm,
    RecommendForm,
    ReportBackForm,
    ResponseForm,
)
from governance.ui.base import get_blocking_errors, get_current_person
from governance.ui.buttons.base import Actions, RecordActionView
from governance.ui.ledger_views import LedgerFormView, LedgerViewSet, ViewSetActionView
from governance.ui.record_urls import get_item_url, get_record_url


class RecordQuestionView(LedgerFormView):
    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        item = self.object.agenda_item
        return super().get_context_data(about=(item.title, get_item_url(item)), **kwargs)


class FollowUpView(ViewSetActionView):
    subject = "action"
    button = "Save"

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        return super().get_context_data(about=(self.object.text, get_record_url(self.object)), **kwargs)


class ResponseView(FollowUpView):
    form_class = ResponseForm
    action = staticmethod(questions.record_response)
    validator = staticmethod(questions.validate_response)
    subject = "question"
    page_title = "Record response"
    success_message = "Response recorded."


class ReportBackView(FollowUpView):
    form_class = ReportBackForm
    action = staticmethod(recommendations.set_report_back)
    validator = staticmethod(recommendations.validate_report_back)
    page_title = "Set date to report back"
    success_message = "Date to report back saved."


class LinkPlanActionView(FollowUpView):
    form_class = PlanActionForm
    action = staticmethod(questions.link_plan_action)
    validator = staticmethod(questions.validate_link)
    page_title = "Link plan action"
    success_message = "Link saved."


class ScrutinyViewSet(LedgerViewSet):
    model = MeetingAction
    name = "scrutiny_admin"
    url_prefix = "scrutiny"
    menu_label = "Scrutiny"
    noun = "question"
    add_title = "Record question"
    parent_field = "agenda_item"
    add_path = "items/<int:parent_pk>/question/"
    add_view_class = RecordQuestionView
    edit_path = None
    form_class = QuestionForm
    index_template_name = "governance/admin/scrutiny/index.html"
    index_results_template_name = "governance/admin/scrutiny/results.html"
    list_per_page = 25
    list_display = list_export = ["text", "type", "status", "meeting", "owner_title", "due_on", "answer", "answered_on"]
    export_headings = {"owner_title": "Put to", "due_on": "Deadline"}
    search_fields = ["text", "answer", "owner_title"]

    def get_queryset(self, request: HttpRequest) -> QuerySet[MeetingAction]:
        return selectors.list_actions(public=False)

    def type_column(self, row: MeetingAction) -> str:
        return selectors.ScrutinyItem(row, None).kind

    def status_column(self, row: MeetingAction) -> str:
        return selectors.ScrutinyItem(row, None).status

    def meeting_column(self, row: MeetingAction) -> str:
        return str(row.agenda_item.meeting) if row.agenda_item else ""

    def get_index_context(self, request: HttpRequest, context: dict[str, Any]) -> dict[str, Any]:
        by = get_current_person(request)
        today = timezone.localdate()
        # The bodies for which the user records questions and recommendations, and those for which they respond.
        posts = Appointment.objects.on(today).filter(person=by, post=Post.SCRUTINY_OFFICER)
        clerked = permissions.get_clerked_bodies(by)
        boards = clerked | Body.objects.filter(pk__in=posts.values("body"))
        executives = clerked | permissions.get_responding_bodies(by, today) if by else clerked
        board_ids = {body.pk for body in boards}
        executive_ids = {body.pk for body in executives}
        rows = []
        for item in selectors.build_items(context["object_list"], public=False):
            action = item.action
            is_officer = action.body_id in board_ids
            is_responder = action.asked_of_id in executive_ids
            is_awaited = not action.answered_on and (item.is_question or action.state == MeetingAction.State.OPEN)
            can_respond = is_awaited and (is_officer or is_responder)
            can_correct = is_officer or (is_responder and action.answered_on)
            rows.append((item, can_respond, can_correct, is_officer and action.is_accepted))
        scrutiny_boards = boards.filter(terms__legal_kind=LegalKind.SCRUTINY).distinct()
        return {
            "items": rows,
            "agenda_items": selectors.list_recent_items(scrutiny_boards),
            "external_boards": scrutiny_boards.filter(official_record=Body.OfficialRecord.EXTERNAL),
            "can_link": not get_blocking_errors(permissions.validate_partnership_officer, by=by),
        }

    def validate(self, row: Any, by: Person) -> list[str]:
        return questions.validate_question(agenda_item=row.agenda_item, by=by)

    def save(self, row: None, **values: Any) -> MeetingAction:
        return questions.record_question(**values)

    def get_urlpatterns(self) -> list[URLPattern]:
        return [
            *super().get_urlpatterns(),
            path("<int:pk>/response/", ResponseView.as_view(viewset=self), name="response"),
            path("<int:pk>/report-back/", ReportBackView.as_view(viewset=self), name="report_back"),
            path("<int:pk>/plan-action/", LinkPlanActionView.as_view(viewset=self), name="plan_action"),
            path("<int:pk>/attachment/", attachment, name="attachment"),
        ]


@permission_required("governance.view_meetingaction")
@require_safe
def attachment(request: HttpRequest, pk: int) -> FileResponse:
    """Download the attachment to a response, which may be exempt."""
    attached = selectors.get_attachments(selectors.list_actions(public=False).filter(pk=pk))
    if pk not in attached:
        raise Http404
    return serve_file(attached[pk].file)


class RecommendView(RecordActionView):
    page_title = "Make scrutiny recommendation"
    form_class = RecommendForm
    action = staticmethod(recommendations.recommend)
    validator = staticmethod(recommendations.validate_recommendation)
    subject = "agenda_item"
    success_message = "Scrutiny recommendation recorded: {object}."
    success_url = reverse_lazy("scrutiny_admin:index")


class AnswerRecommendationView(RecordActionView):
    page_title = "Record response"
    form_class = AnswerRecommendationForm
    action = staticmethod(recommendations.answer)
    validator = staticmethod(recommendations.validate_response)
    subject = "action"
    success_message = "Response recorded: {object}."
    success_url = reverse_lazy("scrutiny_admin:index")
    stores_uploads = False

    def is_listed(self) -> bool:
        return self.object.answered_on is None


ACTIONS: Actions = {"item": {"recommend": RecommendView}, "action": {"answer": AnswerRecommendationView}}
