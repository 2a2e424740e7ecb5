"""The lead officer's views: circulate a draft, manage its links and send the answers."""

from typing import Any

from django.db.models import Count, Q, QuerySet
from django.http import HttpRequest, HttpResponse
from django.urls import URLPattern, path, reverse

from governance.coproduction import actions as coproduction_actions
from governance.coproduction import participation
from governance.coproduction.admin.answer_forms import SendForm
from governance.coproduction.admin.answer_views import get_crumbs as get_draft_crumbs
from governance.coproduction.consultations import permissions, selectors
from governance.coproduction.consultations.actions import circulations, comments, consultations
from governance.coproduction.consultations.admin import circulation_forms as forms
from governance.coproduction.consultations.admin.viewsets import BaseConsultationViewSet, ReferView
from governance.core.emails import absolute_url
from governance.core.files import snapshot_html
from governance.core.permissions import validate_document_lead
from governance.core.redaction.permissions import redactor_for
from governance.core.redaction.private_answers import get_editions_read_in_full
from governance.models import Consultation, ConsultationComment, Reviewer
from governance.ui.action_view import GovernanceActionView
from governance.ui.base import get_blocking_errors, get_current_person, read_only_view, render_admin
from governance.ui.ledger_views import LedgerFormView, ViewSetActionView
from signpost.screens.action_view import Crumb

Status = ConsultationComment.Status
RECEIVED = Count("comments", filter=~Q(comments__status=Status.WITHDRAWN))


class CirculateView(LedgerFormView):
    button = "Send links"
    success_message = "The draft has been circulated."


class AddReviewersView(ViewSetActionView):
    form_class = forms.AddReviewersForm
    action = staticmethod(circulations.add_reviewers)
    validator = staticmethod(circulations.validate_add_reviewers)
    page_title = "Add reviewers"
    button = "Send links"
    success_message = "The reviewers have been added."


class SendAnswersView(ViewSetActionView):
    form_class = SendForm
    action = staticmethod(circulations.send_answers)
    validator = staticmethod(circulations.validate_send_answers)
    page_title = "Send answers to reviewers"
    button = "Send answers"
    success_message = "Reviewers can now read the answers at their links."


class EndView(ViewSetActionView):
    form_class = forms.EndForm
    action = staticmethod(circulations.end_circulation)
    page_title = "Revoke all links"
    success_message = "The links have been revoked."


class ParticipationView(ViewSetActionView):
    form_class = forms.ParticipationForm
    action = staticmethod(coproduction_actions.record_groups)
    subject = "event"
    page_title = "Record who took part"
    button = "Save groups"
    success_message = "The engagement record has been updated."

    def get_blocking_errors(self) -> list[str]:
        return validate_document_lead(self.object.edition.document, self.by)


class RevokeLinkView(GovernanceActionView):
    is_urgent = True
    form_class = forms.RevokeForm
    action = staticmethod(circulations.revoke_link)
    button = "Revoke link"
    success_message = "The link has been revoked."

    def get_queryset(self) -> QuerySet[Reviewer]:
        return Reviewer.objects.filter(consultation__in=get_circulations(self.request))

    def get_blocking_errors(self) -> list[str]:
        return validate_document_lead(self.object.consultation.edition.document, self.by)

    def get_page_title(self) -> str:
        return f"Revoke the link for {self.object.name}"

    def get_crumbs(self) -> list[Crumb]:
        return _get_crumbs(self.object.consultation)


class ReferReviewCommentView(ReferView):
    validator = staticmethod(comments.validate_refer)

    def get_queryset(self) -> QuerySet[ConsultationComment]:
        return ConsultationComment.objects.filter(consultation__in=get_circulations(self.request))

    def get_crumbs(self) -> list[Crumb]:
        return _get_crumbs(self.object.consultation)


class CirculationViewSet(BaseConsultationViewSet):
    name = "circulations_admin"
    url_prefix = "circulations"
    noun = "circulation"
    index_path = None
    add_title = "Circulate a draft"
    add_view_class = CirculateView

    def get_queryset(self, request: HttpRequest) -> QuerySet[Consultation]:
        return get_circulations(request)

    def get_form_class(self, for_update: bool = False) -> type[forms.CirculationForm]:
        return forms.CirculationForm if for_update else forms.NewCirculationForm

    def save(self, row: Consultation | None, **values: Any) -> Consultation:
        if row:
            return consultations.update_consultation(consultation=row, title=row.title, opens_on=row.opens_on, **values)
        return circulations.circulate_draft(**values)

    def get_crumbs(self, row: Consultation) -> list[Crumb]:
        return _get_crumbs(row)

    def get_urlpatterns(self) -> list[URLPattern]:
        return [
            *super().get_urlpatterns(),
            path("<int:pk>/", read_only_view(self.detail), name="detail"),
            path("<int:pk>/reviewers/", AddReviewersView.as_view(viewset=self), name="invite"),
            path("<int:pk>/send-answers/", SendAnswersView.as_view(viewset=self), name="send"),
            path("<int:pk>/end/", EndView.as_view(viewset=self), name="end"),
            path("<int:pk>/groups/", ParticipationView.as_view(viewset=self), name="groups"),
            path("reviewers/<int:pk>/revoke/", RevokeLinkView.as_view(), name="revoke"),
            path("comments/<int:pk>/refer/", ReferReviewCommentView.as_view(), name="refer"),
        ]

    def detail(self, request: HttpRequest, pk: int) -> HttpResponse:
        consultation = self.get_row(request, pk)
        by = get_current_person(request)
        reviewers = consultation.reviewers.annotate(received=RECEIVED).order_by("pk")
        return render_admin(
            request,
            "governance/admin/coproduction/consultations/circulation.html",
            consultation.title,
            *get_draft_crumbs(consultation.edition),
            consultation=consultation,
            is_lead=not get_blocking_errors(validate_document_lead, by=by, document=consultation.edition.document),
            link_errors=permissions.validate_links(consultation),
            reviewers=[(reviewer, absolute_url(reviewer.get_private_url())) for reviewer in reviewers],
            groups=participation.get_groups(consultation),
            counts=selectors.count_comments(consultation),
            text=snapshot_html.with_embedded_images(consultation.pin),
        )


def get_circulations(request: HttpRequest) -> QuerySet[Consultation]:
    """Return the circulations that the user may open."""
    hidden_pages = redactor_for(request.user).rights.pages
    editions = get_editions_read_in_full(request.user).exclude(page__in=hidden_pages)
    return Consultation.objects.filter(is_private=True, edition__in=editions)


def _get_crumbs(consultation: Consultation) -> list[Crumb]:
    if not consultation.pk:
        return [("Co-production", reverse("coproduction_admin:index"))]
    detail = (consultation.title, reverse("circulations_admin:detail", args=[consultation.pk]))
    return [*get_draft_crumbs(consultation.edition), detail]
