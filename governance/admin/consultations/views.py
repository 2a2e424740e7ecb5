"""Officers' views: run a consultation, and moderate, tag and export its comments."""

from functools import partial
from typing import Any

from django.core.paginator import Paginator
from django.db import transaction
from django.db.models import Count, Q, QuerySet
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404
from django.urls import reverse
from django.utils import timezone
from django.utils.http import content_disposition_header

from governance.admin.base import (
    READ_ONLY_MESSAGE,
    Crumb,
    form_view,
    get_blocking_errors,
    get_current_person,
    read_only_view,
    render_admin,
)
from governance.admin.consultations import forms
from governance.admin.form_pages import post_data, process_form
from governance.audit import timeline
from governance.consultations import selectors
from governance.consultations.actions import comments, consultations
from governance.consultations.sections import section_headings
from governance.models import Appointment, Consultation, ConsultationComment, Edition, Person, Post
from governance.redaction import permissions as redaction_permissions

Status = ConsultationComment.Status
COMMENTS_PER_PAGE = 50
HISTORY_LENGTH = 30


@read_only_view
def index(request: HttpRequest) -> HttpResponse:
    queryset = _readable(request).annotate(
        received=Count("comments", filter=~Q(comments__status=Status.WITHDRAWN)),
        pending=Count("comments", filter=Q(comments__status=Status.PENDING)),
    )
    return render_admin(
        request,
        "consultations/index",
        "Consultations",
        consultations=queryset.order_by("-closes_on", "-pk"),
        can_create=_drafts_led_by(get_current_person(request)).exists(),
    )


@form_view
def create(request: HttpRequest, by: Person) -> HttpResponse:
    drafts = _drafts_led_by(by)
    initial = {"opens_on": timezone.localdate()}
    bound = forms.NewConsultationForm(post_data(request), editions=drafts, initial=initial)
    no_drafts = "You are not the lead officer for any draft." if by else READ_ONLY_MESSAGE
    return process_form(
        request,
        bound,
        title="New consultation",
        crumbs=[_index_crumb()],
        blocking_errors=[] if drafts.exists() else [no_drafts],
        run=partial(consultations.create_consultation, by=by),
        success="The consultation has been created.",
        button="Create consultation",
    )


@read_only_view
def detail(request: HttpRequest, pk: int) -> HttpResponse:
    consultation, by = get_object_or_404(_readable(request), pk=pk), get_current_person(request)
    listed, status = selectors.comments_for_officers(consultation), request.GET.get("status", "")
    if status in Status.values:
        listed = listed.filter(status=status)
    page = Paginator(listed, COMMENTS_PER_PAGE).get_page(request.GET.get("p"))
    headings = section_headings(consultation.pin)
    return render_admin(
        request,
        "consultations/detail",
        consultation.title,
        _index_crumb(),
        consultation=consultation,
        is_public=Consultation.objects.public().filter(pk=pk).exists(),
        can_edit=not get_blocking_errors(consultations.validate_update, by=by, consultation=consultation),
        results_errors=get_blocking_errors(consultations.validate_publish_results, by=by, consultation=consultation),
        counts=selectors.count_comments(consultation),
        themes=selectors.tagged_themes(consultation),
        status_filter=status,
        page=page,
        comments=[(comment, headings.get(comment.section, "")) for comment in page],
        history=timeline.sentences(timeline.entries(subject=f"consultation:{pk}")[:HISTORY_LENGTH]),
    )


@form_view
def edit(request: HttpRequest, by: Person, pk: int) -> HttpResponse:
    consultation = get_object_or_404(_readable(request), pk=pk)
    return process_form(
        request,
        forms.ConsultationForm(post_data(request), consultation=consultation),
        crumbs=_crumbs(consultation),
        run=partial(consultations.update_consultation, consultation=consultation, by=by),
        blocking_errors=get_blocking_errors(consultations.validate_update, by=by, consultation=consultation),
        title="Edit consultation",
        button="Save changes",
        success="The consultation has been updated.",
    )


@form_view
def cancel(request: HttpRequest, by: Person, pk: int) -> HttpResponse:
    consultation = get_object_or_404(_readable(request), pk=pk)
    return process_form(
        request,
        forms.CancelForm(post_data(request)),
        crumbs=_crumbs(consultation),
        run=partial(consultations.cancel_consultation, consultation=consultation, by=by),
        blocking_errors=get_blocking_errors(consultations.validate_update, by=by, consultation=consultation),
        title="Cancel consultation",
        button="Cancel consultation",
        success="The consultation has been cancelled.",
    )


@form_view
def results(request: HttpRequest, by: Person, pk: int) -> HttpResponse:
    consultation = get_object_or_404(_readable(request), pk=pk)
    return process_form(
        request,
        forms.ResultsForm(post_data(request), initial={"results": consultation.results}),
        crumbs=_crumbs(consultation),
        run=partial(consultations.publish_results, consultation=consultation, by=by),
        blocking_errors=get_blocking_errors(consultations.validate_publish_results, by=by, consultation=consultation),
        title="Publish results",
        button="Publish results",
        success="The results have been published.",
    )


@read_only_view
def export(request: HttpRequest, pk: int) -> HttpResponse:
    consultation = get_object_or_404(_readable(request), pk=pk)
    headers = {"Content-Disposition": content_disposition_header(True, f"consultation-{pk}-comments.csv")}
    return HttpResponse(selectors.export_comments(consultation), "text/csv; charset=utf-8", headers=headers)


@form_view
def moderate(request: HttpRequest, by: Person, pk: int) -> HttpResponse:
    comment = _get_comment(request, pk)
    consultation = comment.consultation

    def next_url(_: None) -> str:
        if comment.status == Status.PENDING and (following := consultation.comments.pending().first()):
            return reverse("consultations_admin:moderate", args=[following.pk])
        return reverse("consultations_admin:detail", args=[consultation.pk])

    return process_form(
        request,
        forms.ModerationForm(post_data(request), comment=comment),
        partial(_moderate, comment, by),
        title=f"Comment {pk}",
        crumbs=_crumbs(consultation),
        blocking_errors=get_blocking_errors(comments.validate_moderate, by=by, comment=comment),
        button="Save comment",
        success=f"Comment {pk} has been saved.",
        next_url=next_url,
        template="consultations/comment",
        comment=comment,
        section=section_headings(consultation.pin).get(comment.section, ""),
    )


@form_view
def refer(request: HttpRequest, by: Person, pk: int) -> HttpResponse:
    comment = _get_comment(request, pk)
    return process_form(
        request,
        forms.ReferForm(post_data(request)),
        crumbs=_crumbs(comment.consultation),
        run=partial(comments.refer_comment, comment=comment, by=by),
        blocking_errors=get_blocking_errors(comments.validate_moderate, by=by, comment=comment),
        title=f"Refer comment {pk} to safeguarding",
        button="Refer to safeguarding",
        success="The comment has been referred to the safeguarding team.",
    )


@transaction.atomic
def _moderate(
    comment: ConsultationComment, by: Person, *, status: str, public_text: str, rejection_reason: str, themes: Any
) -> None:
    if status == Status.APPROVED and public_text != comment.public_text:
        comments.approve_comment(comment=comment, public_text=public_text, by=by)
    elif status == Status.REJECTED and rejection_reason != comment.rejection_reason:
        comments.reject_comment(comment=comment, reason=rejection_reason, by=by)
    comments.tag_comment(comment=comment, themes=themes, by=by)


def _readable(request: HttpRequest) -> QuerySet[Consultation]:
    """Return all consultations, except those on exempt drafts that this user may not read."""
    hidden_pages = redaction_permissions.redactor_for(request.user).rights.pages
    return Consultation.objects.exclude(edition__page__in=hidden_pages).select_related("edition")


def _get_comment(request: HttpRequest, pk: int) -> ConsultationComment:
    return get_object_or_404(ConsultationComment.objects.for_officers(), pk=pk, consultation__in=_readable(request))


def _drafts_led_by(person: Person | None) -> QuerySet[Edition]:
    posts = Appointment.objects.on(timezone.localdate()).filter(person=person, post=Post.LEAD_OFFICER)
    return Edition.objects.filter(
        state__in=consultations.DRAFT_STATES, page__isnull=False, document__overseen_by__in=posts.values("body")
    )


def _index_crumb() -> Crumb:
    return "Consultations", reverse("consultations_admin:index")


def _crumbs(consultation: Consultation) -> list[Crumb]:
    return [_index_crumb(), (consultation.title, reverse("consultations_admin:detail", args=[consultation.pk]))]
