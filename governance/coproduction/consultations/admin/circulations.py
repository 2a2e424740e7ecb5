"""The lead officer's views: circulate a draft, manage its links and send the answers."""

import re
from datetime import date, timedelta
from typing import Any

from django import forms
from django.core.validators import EmailValidator
from django.db.models import Count, Q, QuerySet
from django.http import HttpRequest, HttpResponse
from django.urls import URLPattern, path, reverse
from django.utils import timezone

from governance.coproduction import actions as coproduction_actions
from governance.coproduction.admin.answers import SendForm
from governance.coproduction.admin.answers import get_crumbs as get_draft_crumbs
from governance.coproduction.admin.forms import ask_who_took_part
from governance.coproduction.consultations import permissions, selectors
from governance.coproduction.consultations.actions import circulations, comments, consultations
from governance.coproduction.consultations.actions.circulations import Invitee
from governance.coproduction.consultations.admin.forms import get_drafts_led_by
from governance.coproduction.consultations.admin.viewsets import BaseConsultationViewSet, ReferView
from governance.coproduction.consultations.permissions import (
    get_redacted_copies,
    validate_each_shareable,
)
from governance.coproduction.selectors import get_event_groups
from governance.core.emails import absolute_url
from governance.core.files import snapshot_html
from governance.core.permissions import validate_document_lead
from governance.core.redaction.permissions import redactor_for
from governance.core.redaction.private_answers import get_editions_read_in_full
from governance.documents.admin.hidden_content import DraftAttachmentsMixin
from governance.models import Consultation, ConsultationComment, Edition, Reviewer
from governance.ui.action_view import GovernanceActionView
from governance.ui.base import get_blocking_errors, get_current_person, read_only_view, render_admin
from governance.ui.base_forms import ActionModelForm, BaseActionForm, ReasonForm
from governance.ui.fields import raise_errors, set_queryset, textarea
from governance.ui.ledger_views import LedgerFormView, ViewSetActionView
from signpost.forms.choices import offer_valid_choices
from signpost.screens.action_view import Crumb

_DEFAULT_PERIOD = timedelta(weeks=2)
_MAX_LINE_LENGTH = 254
_ADDRESS = re.compile(r'[^\s<>(),"]*@[^\s<>(),"]*')
Status = ConsultationComment.Status
RECEIVED = Count("comments", filter=~Q(comments__status=Status.WITHDRAWN))


class CleanedDraftMixin(BaseActionForm):
    """For a form with an `edition` field. Signpost can tell that text was taken out, but not that it was the right text."""

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        drafts = get_drafts_led_by(get_current_person(self.request))
        self.redacted_drafts = list(drafts.filter(pk__in=get_redacted_copies().values("edition")))
        if self.redacted_drafts:
            titles = ", ".join(f"“{draft}”" for draft in self.redacted_drafts)
            self.fields["is_cleaned"] = forms.BooleanField(
                required=False,
                label="I have taken the redacted information out of the draft",
                help_text=f"A copy of {titles} was redacted. If you do not know why, ask the monitoring officer.",
            )

    def clean(self) -> dict[str, Any]:
        super().clean()
        is_cleaned = self.cleaned_data.pop("is_cleaned", False)
        if self.cleaned_data.get("edition") in self.redacted_drafts and not is_cleaned:
            message = "Take the redacted information out of the draft, then tick this box."
            self.add_error("is_cleaned", forms.ValidationError(message, code="required"))
        return self.cleaned_data


class ReviewersField(forms.CharField):
    """Names and email addresses, one reviewer to a line or pasted from Outlook with semicolons."""

    def __init__(self) -> None:
        super().__init__(
            widget=textarea(5),
            help_text="One person or group on each line, such as “Sam Patel, sam@example.org”. Each is emailed their "
            "own link. Leave out the email address if you want to pass the link on yourself.",
        )

    def clean(self, value: Any) -> list[Invitee]:
        lines = (" ".join(line.split()) for line in re.split(r"[;\n]", super().clean(value)))
        if reviewers := [self._parse(line) for line in lines if line]:
            return reviewers
        raise forms.ValidationError(self.error_messages["required"], code="required")

    def _parse(self, line: str) -> Invitee:
        if len(line) > _MAX_LINE_LENGTH or line.count("@") > 1:
            raise forms.ValidationError(f"Put each reviewer on a separate line: {line[:80]}", code="one_per_line")
        if not (match := _ADDRESS.search(line)):
            return Invitee(line)
        EmailValidator(f"Check the email address in “{line}”.".replace("%", "%%"))(match[0])
        name = line.replace(match[0], "").replace("<>", "").replace("()", "").strip(' ,:-"')
        return Invitee(name or match[0], match[0])


class CirculationForm(ActionModelForm):
    class Meta(ActionModelForm.Meta):
        model = Consultation
        fields = ["introduction", "closes_on"]
        labels = {"introduction": "Message to reviewers"}
        help_texts = {"closes_on": "The links stop working at the end of this day."}

    def clean_closes_on(self) -> date:
        closes_on: date = self.cleaned_data["closes_on"]
        raise_errors(circulations.validate_closing_date(closes_on=closes_on), code="closes_in_past")
        return closes_on


class NewCirculationForm(CleanedDraftMixin, DraftAttachmentsMixin, CirculationForm):
    intro = (
        "Reviewers get a private link to a fixed copy of the draft as it was last saved. They need no account, and "
        "cannot see each other’s comments. You can carry on editing, and submit the draft at any time."
    )
    field_order = ["edition", "reviewers"]
    edition = forms.ModelChoiceField(Edition.objects.none(), label="Draft", empty_label="Select a draft")
    reviewers = ReviewersField()

    def configure(self, about: Consultation) -> None:
        drafts = get_drafts_led_by(get_current_person(self.request))
        errors = validate_each_shareable(list(drafts))
        set_queryset(self, "edition", drafts)
        offer_valid_choices(self, "edition", lambda draft: errors.get(draft, []))
        self.fields["edition"].initial = self.request.GET.get("edition")
        self.suggest("closes_on", timezone.localdate() + _DEFAULT_PERIOD)
        self.ask_about_selected_draft()


class AddReviewersForm(BaseActionForm):
    intro = "They will read the same version as the other reviewers. To resend a link, enter that address again."
    reviewers = ReviewersField()


class ParticipationForm(BaseActionForm):
    intro = "Reviewers’ names and comments stay private."

    def configure(self, about: Consultation) -> None:
        ask_who_took_part(self, about)


class EndForm(ParticipationForm, ReasonForm):
    intro = "Every link will stop working. You will still have the comments. You cannot undo this."


class RevokeForm(BaseActionForm):
    intro = "This link will stop working. You will still have the comments that were sent with it."


class CirculateView(LedgerFormView):
    button = "Send links"
    success_message = "The draft has been circulated."


class AddReviewersView(ViewSetActionView):
    form_class = AddReviewersForm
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
    form_class = EndForm
    action = staticmethod(circulations.end_circulation)
    page_title = "Revoke all links"
    success_message = "The links have been revoked."


class ParticipationView(ViewSetActionView):
    form_class = ParticipationForm
    action = staticmethod(coproduction_actions.record_groups)
    subject = "event"
    page_title = "Record who took part"
    button = "Save groups"
    success_message = "The engagement record has been updated."

    def get_blocking_errors(self) -> list[str]:
        return validate_document_lead(self.object.edition.document, self.by)


class RevokeLinkView(GovernanceActionView):
    is_urgent = True
    form_class = RevokeForm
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

    def get_form_class(self, for_update: bool = False) -> type[CirculationForm]:
        return CirculationForm if for_update else NewCirculationForm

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
            groups=get_event_groups(consultation),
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
