"""The lead officer's views: circulate a draft, manage its links and send the answers."""

from typing import Any

from django.db.models import Count, Q, QuerySet
from django.http import HttpRequest, HttpResponse
from django.urls import URLPattern, path, reverse

from governance.admin.base import Crumb, get_blocking_errors, get_current_person, read_only_view, render_admin
from governance.admin.consultations import circulation_forms as forms
from governance.admin.consultations.forms import get_drafts_led_by
from governance.admin.consultations.viewsets import NO_DRAFTS, REFER_SCREEN
from governance.admin.coproduction.answer_forms import SendForm
from governance.admin.coproduction.answer_views import get_crumbs as get_draft_crumbs
from governance.admin.ledger_views import FormScreen, LedgerViewSet
from governance.consultations import permissions, selectors
from governance.consultations.actions import circulations, comments, consultations
from governance.coproduction import actions as coproduction_actions
from governance.coproduction import participation
from governance.emails import absolute_url
from governance.files import snapshot_html
from governance.models import Consultation, ConsultationComment, Person, Reviewer
from governance.redaction.permissions import redactor_for
from governance.redaction.private_answers import get_editions_read_in_full

Status = ConsultationComment.Status
RECEIVED = Count("comments", filter=~Q(comments__status=Status.WITHDRAWN))


class CirculationViewSet(LedgerViewSet):
    model = Consultation
    name = "circulations_admin"
    url_prefix = "circulations"
    noun = "circulation"
    index_path = None
    add_title = "Circulate a draft"
    edit_path = "<int:pk>/edit/"
    screens = [
        FormScreen(
            "invite",
            "<int:pk>/reviewers/",
            forms.AddReviewersForm,
            circulations.add_reviewers,
            validate=circulations.validate_add_reviewers,
            title="Add reviewers",
            button="Send links",
            success="The reviewers have been added.",
        ),
        FormScreen(
            "send",
            "<int:pk>/send-answers/",
            SendForm,
            circulations.send_answers,
            validate=circulations.validate_send_answers,
            title="Send answers to reviewers",
            button="Send answers",
            success="Reviewers can now read the answers at their links.",
        ),
        FormScreen(
            "end",
            "<int:pk>/end/",
            forms.EndForm,
            circulations.end_circulation,
            title="Revoke all links",
            button="Revoke all links",
            success="The links have been revoked.",
        ),
        FormScreen(
            "groups",
            "<int:pk>/groups/",
            forms.ParticipationForm,
            coproduction_actions.record_groups,
            validate=lambda event, by: consultations.validate_lead(edition=event.edition, by=by),
            row_argument="event",
            title="Record who took part",
            button="Save groups",
            success="The engagement record has been updated.",
        ),
    ]

    def get_queryset(self, request: HttpRequest) -> QuerySet[Consultation]:
        return get_circulations(request)

    def get_form_class(self, for_update: bool = False) -> type[forms.CirculationForm]:
        return forms.CirculationForm if for_update else forms.NewCirculationForm

    def handle_form(self, request: HttpRequest, row: Any, *args: Any, **page: Any) -> HttpResponse:
        if not row.pk:
            page |= {"button": "Send links", "success": "The draft has been circulated."}
        return super().handle_form(request, row, *args, **page)

    def validate(self, row: Consultation, by: Person) -> list[str]:
        if row.pk:
            return consultations.validate_update(consultation=row, by=by)
        return [] if get_drafts_led_by(by).exists() else [NO_DRAFTS]

    def save(self, row: Consultation | None, **values: Any) -> Consultation:
        if row:
            return consultations.update_consultation(consultation=row, title=row.title, opens_on=row.opens_on, **values)
        return circulations.circulate_draft(**values)

    def get_crumbs(self, row: Consultation) -> list[Crumb]:
        return _get_crumbs(row)

    def get_row_url(self, row: Consultation, by: Person | None) -> str:
        return self.get_url("detail", row.pk)

    def get_success_url(self, row: Consultation, result: Any) -> str:
        return self.get_url("detail", row.pk or result.pk)

    def get_urlpatterns(self) -> list[URLPattern]:
        return [*super().get_urlpatterns(), path("<int:pk>/", read_only_view(self.detail), name="detail")]

    def detail(self, request: HttpRequest, pk: int) -> HttpResponse:
        consultation = self.get_row(request, pk)
        by = get_current_person(request)
        reviewers = consultation.reviewers.annotate(received=RECEIVED).order_by("pk")
        return render_admin(
            request,
            "consultations/circulation",
            consultation.title,
            *get_draft_crumbs(consultation.edition),
            consultation=consultation,
            is_lead=not get_blocking_errors(consultations.validate_lead, by=by, edition=consultation.edition),
            link_errors=permissions.validate_links(consultation),
            reviewers=[(reviewer, absolute_url(reviewer.get_private_url())) for reviewer in reviewers],
            groups=participation.get_groups(consultation),
            counts=selectors.count_comments(consultation),
            text=snapshot_html.with_embedded_images(consultation.pin),
        )


class ReviewerViewSet(LedgerViewSet):
    model = Reviewer
    name = "reviewers_admin"
    url_prefix = "circulations/reviewers"
    index_path = add_path = edit_path = None
    screens = [
        FormScreen(
            "revoke",
            "<int:pk>/revoke/",
            forms.RevokeForm,
            circulations.revoke_link,
            title="Revoke the link for {row.name}",
            button="Revoke link",
            success="The link has been revoked.",
        )
    ]

    def get_queryset(self, request: HttpRequest) -> QuerySet[Reviewer]:
        return Reviewer.objects.filter(consultation__in=get_circulations(request))

    def validate(self, row: Reviewer, by: Person) -> list[str]:
        return consultations.validate_lead(edition=row.consultation.edition, by=by)

    def get_crumbs(self, row: Reviewer) -> list[Crumb]:
        return _get_crumbs(row.consultation)


class ReviewCommentViewSet(LedgerViewSet):
    model = ConsultationComment
    name = "review_comments_admin"
    url_prefix = "circulations/comments"
    row_argument = "comment"
    index_path = add_path = edit_path = None
    screens = [REFER_SCREEN]

    def get_queryset(self, request: HttpRequest) -> QuerySet[ConsultationComment]:
        return ConsultationComment.objects.filter(consultation__in=get_circulations(request))

    def validate(self, row: ConsultationComment, by: Person) -> list[str]:
        return comments.validate_refer(comment=row, by=by)

    def get_crumbs(self, row: ConsultationComment) -> list[Crumb]:
        return _get_crumbs(row.consultation)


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
