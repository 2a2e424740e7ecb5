"""Officers' views: run a consultation, moderate, tag and export its comments, and release those that are held."""

from functools import partial
from typing import Any

from django.core.paginator import Paginator
from django.db import transaction
from django.db.models import Count, Q, QuerySet
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.urls import URLPattern, path, reverse
from django.views.decorators.http import require_POST, require_safe
from wagtail.admin.auth import user_passes_test

from governance.audit import timeline
from governance.coproduction.admin.answers import get_crumbs as get_draft_crumbs
from governance.coproduction.consultations import selectors
from governance.coproduction.consultations.actions import comments, consultations
from governance.coproduction.consultations.admin import forms
from governance.coproduction.consultations.screening import get_screening
from governance.coproduction.sections import section_headings
from governance.core.redaction.permissions import redactor_for
from governance.models import Consultation, ConsultationComment, Person
from governance.ui.action_view import GovernanceActionView
from governance.ui.base import get_blocking_errors, get_current_person, read_only_view, render_admin, run_action
from governance.ui.ledger_views import LedgerViewSet, ViewSetActionView
from signpost.errors import ErrorDetail
from signpost.exports.csv_export import csv_response
from signpost.screens.action_view import Crumb

HELD_COMMENTS_TITLE = "Held consultation comments"
Status = ConsultationComment.Status
COMMENTS_PER_PAGE = 50
HISTORY_LENGTH = 30
NO_DRAFTS = ErrorDetail("You are not the lead officer for any draft.", code="no_drafts")


class CancelView(ViewSetActionView):
    form_class = forms.CancelForm
    action = staticmethod(consultations.cancel_consultation)
    page_title = "Cancel consultation"
    success_message = "The consultation has been cancelled."


class PublishResultsView(ViewSetActionView):
    form_class = forms.ResultsForm
    action = staticmethod(consultations.publish_results)
    validator = staticmethod(consultations.validate_publish_results)
    page_title = "Publish results"
    success_message = "The results have been published."


@transaction.atomic
def _moderate(
    *, comment: ConsultationComment, by: Person, status: str, public_text: str, rejection_reason: str, themes: Any
) -> bool:
    """Save the decision and the themes. Return whether the comment was awaiting moderation."""
    was_pending = comment.status == Status.PENDING
    if status == Status.APPROVED and public_text != comment.public_text:
        comments.approve_comment(comment=comment, public_text=public_text, by=by)
    elif status == Status.REJECTED and rejection_reason != comment.rejection_reason:
        comments.reject_comment(comment=comment, reason=rejection_reason, by=by)
    comments.tag_comment(comment=comment, themes=themes, by=by)
    return was_pending


class CommentView(GovernanceActionView):
    subject = "comment"
    validator = staticmethod(comments.validate_moderate)

    def get_queryset(self) -> QuerySet[ConsultationComment]:
        return ConsultationComment.objects.for_officers().filter(consultation__in=_get_consultations(self.request))

    def get_crumbs(self) -> list[Crumb]:
        return _get_crumbs(self.object.consultation)


class ModerateView(CommentView):
    form_class = forms.ModerationForm
    action = staticmethod(_moderate)
    template_name = "governance/admin/coproduction/consultations/comment.html"
    button = "Save comment"

    def get_page_title(self) -> str:
        return f"Comment {self.object.pk}"

    def get_success_message(self) -> str:
        return f"Comment {self.object.pk} has been saved."

    def get_success_url(self) -> str:
        """Go on to the next comment while the officer is working through the queue."""
        if following := self.result and self.object.consultation.comments.pending().first():
            return reverse("consultations_admin:moderate", args=[following.pk])
        return super().get_success_url()

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        section = section_headings(self.object.consultation.pin).get(self.object.section, "")
        return super().get_context_data(comment=self.object, section=section, **kwargs)


class ReferView(CommentView):
    form_class = forms.ReferForm
    action = staticmethod(comments.refer_comment)
    button = "Refer to safeguarding"
    success_message = "An urgent safeguarding alert has been raised. Follow your own safeguarding procedure too."

    def get_page_title(self) -> str:
        return f"Refer comment {self.object.pk} to safeguarding"


class BaseConsultationViewSet(LedgerViewSet):
    """A public consultation and a private circulation are one model, with the same rules."""

    model = Consultation
    edit_path = "<int:pk>/edit/"

    def validate(self, row: Consultation, by: Person) -> list[str]:
        if row.pk:
            return consultations.validate_update(consultation=row, by=by)
        return [] if forms.get_drafts_led_by(by).exists() else [NO_DRAFTS]

    def get_success_url(self, row: Consultation, result: Any) -> str:
        return self.get_url("detail", row.pk or result.pk)

    def get_row_url(self, row: Consultation, by: Person | None) -> str:
        return self.get_url("detail", row.pk)


class ConsultationViewSet(BaseConsultationViewSet):
    name = "consultations_admin"
    url_prefix = "consultations"
    intro = "The lead officer for a draft can ask the public for comments on it."
    add_title = "New consultation"
    list_display = list_export = ["title", "status", "opens_on", "closes_on", "received", "pending"]
    export_headings = {"received": "Comments", "pending": "Awaiting moderation"}
    search_fields = ["title"]

    def get_queryset(self, request: HttpRequest) -> QuerySet[Consultation]:
        return _get_consultations(request)

    def get_list_queryset(self, request: HttpRequest) -> QuerySet[Consultation]:
        counted = self.get_queryset(request).annotate(
            received=Count("comments", filter=~Q(comments__status=Status.WITHDRAWN)),
            pending=Count("comments", filter=Q(comments__status=Status.PENDING)),
        )
        return counted.order_by("-closes_on", "-pk")

    def get_form_class(self, for_update: bool = False) -> type[forms.ConsultationForm]:
        return forms.ConsultationForm if for_update else forms.NewConsultationForm

    def save(self, row: Consultation | None, **values: Any) -> Consultation:
        if row:
            return consultations.update_consultation(consultation=row, **values)
        return consultations.create_consultation(**values)

    def get_crumbs(self, row: Consultation) -> list[Crumb]:
        return _get_crumbs(row)

    def get_urlpatterns(self) -> list[URLPattern]:
        return [
            *super().get_urlpatterns(),
            path("<int:pk>/", read_only_view(self.detail), name="detail"),
            path("<int:pk>/cancel/", CancelView.as_view(viewset=self), name="cancel"),
            path("<int:pk>/results/", PublishResultsView.as_view(viewset=self), name="results"),
            path("<int:pk>/comments.csv", read_only_view(self.export_comments), name="export"),
            path("comments/<int:pk>/", ModerateView.as_view(), name="moderate"),
            path("comments/<int:pk>/refer/", ReferView.as_view(), name="refer"),
            path("held/", list_held_comments, name="held"),
            path("held/<int:pk>/release/", release_held_comment, name="release"),
        ]

    def detail(self, request: HttpRequest, pk: int) -> HttpResponse:
        consultation = self.get_row(request, pk)
        by = get_current_person(request)
        listed = selectors.comments_for_officers(consultation)
        status = request.GET.get("status", "")
        if status in Status.values:
            listed = listed.filter(status=status)
        page = Paginator(listed, COMMENTS_PER_PAGE).get_page(request.GET.get("p"))
        headings = section_headings(consultation.pin)
        return render_admin(
            request,
            "governance/admin/coproduction/consultations/detail.html",
            consultation.title,
            *get_draft_crumbs(consultation.edition),
            consultation=consultation,
            is_public=Consultation.objects.public().filter(pk=pk).exists(),
            can_edit=not get_blocking_errors(consultations.validate_update, by=by, consultation=consultation),
            results_errors=get_blocking_errors(
                consultations.validate_publish_results, by=by, consultation=consultation
            ),
            counts=selectors.count_comments(consultation),
            tables=list(
                filter(
                    None, [selectors.count_comments_by_group(consultation), *selectors.count_agreement(consultation)]
                )
            ),
            status_filter=status,
            page=page,
            comments=[(comment, headings.get(comment.section, "")) for comment in page],
            history=timeline.sentences(timeline.entries(subject=f"consultation:{pk}")[:HISTORY_LENGTH]),
        )

    def export_comments(self, request: HttpRequest, pk: int) -> HttpResponse:
        rows = selectors.iter_export_rows(self.get_row(request, pk))
        return csv_response(f"consultation-{pk}-comments.csv", selectors.CSV_COLUMNS, rows)


def _get_consultations(request: HttpRequest) -> QuerySet[Consultation]:
    """Return the public consultations, except those on exempt drafts that this user may not read."""
    hidden_pages = redactor_for(request.user).rights.pages
    return (
        Consultation.objects.filter(is_private=False).exclude(edition__page__in=hidden_pages).select_related("edition")
    )


def _get_crumbs(consultation: Consultation) -> list[Crumb]:
    if not consultation.pk:
        return [("Consultations", reverse("consultations_admin:index"))]
    detail = (consultation.title, reverse("consultations_admin:detail", args=[consultation.pk]))
    return [*get_draft_crumbs(consultation.edition), detail]


# The screens for comments held for safeguarding need no governance permission.
def is_moderator(user: Any) -> bool:
    return get_screening().is_safeguarding_reader(user)


@user_passes_test(is_moderator)
@require_safe
def list_held_comments(request: HttpRequest) -> HttpResponse:
    held = ConsultationComment.objects.held().select_related("consultation", "reviewer")
    return render_admin(
        request, "governance/admin/coproduction/consultations/held.html", HELD_COMMENTS_TITLE, comments=held
    )


@user_passes_test(is_moderator)
@require_POST
def release_held_comment(request: HttpRequest, pk: int) -> HttpResponse:
    comment = get_object_or_404(ConsultationComment, pk=pk)
    success = f"Comment {pk} has been released for moderation."
    run_action(request, success, partial(comments.release_comment, comment=comment, by=request.user))
    return redirect("consultations_admin:held")
