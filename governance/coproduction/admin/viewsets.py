"""List drafts with their open comments, and change stakeholder groups, engagements and answers."""

from typing import Any

from django.db.models import Case, Count, Q, QuerySet, When
from django.http import Http404, HttpRequest
from django.urls import URLPattern, path
from django.views.generic import RedirectView
from wagtail.admin.viewsets.base import ViewSet

from governance.coproduction import actions
from governance.coproduction.actions import answers
from governance.coproduction.admin import answers as answer_views
from governance.coproduction.admin import forms
from governance.coproduction.admin.answers import get_tab_url
from governance.coproduction.admin.readable import get_editions
from governance.coproduction.comments import count_open_comments
from governance.coproduction.consultations.actions.consultations import DRAFT_STATES
from governance.core.permissions import validate_document_lead
from governance.core.redaction.private_answers import can_read_private
from governance.models import (
    Consultation,
    ConsultationComment,
    Edition,
    Engagement,
    FeedbackTheme,
    Person,
    StakeholderGroup,
)
from governance.ui.action_view import GovernanceActionView
from governance.ui.base import read_only_view
from governance.ui.ledger_views import LedgerViewSet, ViewSetActionView
from signpost.screens.action_view import Crumb


class StakeholderGroupViewSet(LedgerViewSet):
    model = StakeholderGroup
    name = "groups_admin"
    url_prefix = "coproduction/groups"
    intro = "A strategy should engage each group in use before it is submitted to a board."
    form_class = forms.GroupForm
    list_display = list_export = ["name", "is_active"]
    search_fields = ["name"]

    def save(self, row: StakeholderGroup | None, **values: Any) -> StakeholderGroup:
        return actions.save_group(group=row, **values)


class RecordViewSet(LedgerViewSet):
    """The drafts, each of which opens at its Co-production tab."""

    model = Edition
    name = "coproduction_admin"
    url_prefix = "coproduction"
    menu_label = "Drafts and comments"
    intro = "Select a draft to answer its comments, or to ask people what they think."
    add_path = edit_path = None
    list_display = list_export = ["title", "unanswered_count", "pending_count", "engagement_count"]
    export_headings = {
        "title": "Draft",
        "unanswered_count": "Comments to answer",
        "pending_count": "Awaiting moderation",
        "engagement_count": "Engagements",
    }
    search_fields = ["title"]
    index_template_name = "governance/admin/coproduction/index.html"
    index_results_template_name = "governance/admin/coproduction/results.html"

    def get_queryset(self, request: HttpRequest) -> QuerySet[Edition]:
        return get_editions(request)

    def get_list_queryset(self, request: HttpRequest) -> QuerySet[Edition]:
        """List current drafts, and any other edition that has a record, with the most open comments first."""
        editions = self.get_queryset(request).filter(
            Q(state__in=DRAFT_STATES)
            | Q(pk__in=Engagement.objects.filter(is_removed=False).values("edition"))
            | Q(pk__in=FeedbackTheme.objects.filter(is_removed=False).values("edition"))
            | Q(pk__in=Consultation.objects.values("edition"))
        )
        open_counts = [When(pk=pk, then=count) for pk, count in count_open_comments(editions).items() if count]
        is_pending = Q(
            consultations__is_private=False, consultations__comments__status=ConsultationComment.Status.PENDING
        )
        counted = editions.annotate(
            unanswered_count=Case(*open_counts, default=0),
            pending_count=Count("consultations__comments", filter=is_pending, distinct=True),
            engagement_count=Count("engagements", filter=Q(engagements__is_removed=False), distinct=True),
        )
        return counted.order_by("-unanswered_count", "-pk")

    def get_row_url(self, row: Edition, by: Person | None) -> str:
        return get_tab_url(row.pk)

    def get_urlpatterns(self) -> list[URLPattern]:
        return [*super().get_urlpatterns(), *answer_views.urlpatterns]


class RemoveEngagementView(ViewSetActionView):
    form_class = forms.RemovalForm
    action = staticmethod(actions.remove_engagement)
    page_title = "Remove engagement with {object}"
    button = "Remove engagement"
    success_message = "Engagement removed."


class EngagementViewSet(LedgerViewSet):
    """Engagements are listed on an edition's record, and its lead officer changes them."""

    model = Engagement
    name = "engagements_admin"
    url_prefix = "coproduction"
    index_path = None
    parent_field = "edition"
    add_path = "editions/<int:parent_pk>/engagements/new/"
    edit_path = "engagements/<int:pk>/"
    add_title = "Log engagement"
    form_class = forms.EngagementForm

    def get_parent_queryset(self, request: HttpRequest) -> QuerySet[Edition]:
        return get_editions(request)

    def get_queryset(self, request: HttpRequest) -> QuerySet[Engagement]:
        return Engagement.objects.filter(is_removed=False, edition__in=get_editions(request))

    def validate(self, row: Engagement, by: Person) -> list[str]:
        return validate_document_lead(row.edition.document, by)

    def get_crumbs(self, row: Engagement) -> list[Crumb]:
        return answer_views.get_crumbs(row.edition)

    def save(self, row: Engagement | None, **values: Any) -> Engagement:
        return actions.save_engagement(engagement=row, **values)

    def get_urlpatterns(self) -> list[URLPattern]:
        return [
            *super().get_urlpatterns(),
            path("engagements/<int:pk>/remove/", RemoveEngagementView.as_view(viewset=self), name="remove"),
        ]


class ThemeView(GovernanceActionView):
    subject = "theme"

    def get_queryset(self) -> QuerySet[FeedbackTheme]:
        return FeedbackTheme.objects.filter(is_removed=False, edition__in=get_editions(self.request))

    def get_object(self) -> FeedbackTheme:
        theme: FeedbackTheme = super().get_object()
        if theme.is_private and not can_read_private(theme.edition, self.request.user):
            raise Http404
        return theme

    def get_blocking_errors(self) -> list[str]:
        return validate_document_lead(self.object.edition.document, self.by)

    def get_crumbs(self) -> list[Crumb]:
        return answer_views.get_crumbs(self.object.edition)


class EditAnswerView(ThemeView):
    form_class = answer_views.EditAnswerForm
    template_name = "governance/admin/coproduction/answer.html"
    page_title = "Edit answer"
    button = "Save answer"
    success_message = "Answer saved."

    def run(self, **values: Any) -> FeedbackTheme:
        return answers.answer_comments(edition=self.object.edition, keys=[], theme=self.object, by=self.by, **values)


class PublishAnswerView(ThemeView):
    form_class = answer_views.PublishForm
    action = staticmethod(answers.publish_answer)
    page_title = "Publish a summary"
    button = "Publish summary"
    success_message = "Summary published."

    def get_blocking_errors(self) -> list[str]:
        return answers.validate_publish(theme=self.object, by=self.by)


class RemoveAnswerView(ThemeView):
    form_class = forms.RemovalForm
    action = staticmethod(actions.remove_theme)
    page_title = "Remove answer: {object}"
    button = "Remove answer"
    success_message = "Answer removed."


class ThemeViewSet(ViewSet):
    name = "themes_admin"
    url_prefix = "coproduction/themes"

    def get_urlpatterns(self) -> list[URLPattern]:
        return [
            path("<int:pk>/answer/", EditAnswerView.as_view(), name="change"),
            path("<int:pk>/publish/", PublishAnswerView.as_view(), name="publish"),
            path("<int:pk>/remove/", RemoveAnswerView.as_view(), name="remove"),
            # Weekly emails that have been sent link to this URL.
            path("<int:pk>/respond/", read_only_view(RedirectView.as_view(pattern_name="themes_admin:change"))),
        ]
