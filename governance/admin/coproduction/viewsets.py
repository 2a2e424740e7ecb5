"""List drafts with their open comments, and change stakeholder groups, engagements and answers."""

from typing import Any

from django.db.models import Case, Count, Q, QuerySet, When
from django.http import Http404, HttpRequest
from django.urls import URLPattern, path
from django.views.generic import RedirectView

from governance.admin.base import Crumb, read_only_view
from governance.admin.coproduction import answer_forms, answer_views, forms
from governance.admin.coproduction.answer_views import get_tab_url
from governance.admin.coproduction.readable import get_editions
from governance.admin.ledger_views import FormScreen, LedgerViewSet
from governance.coproduction import actions
from governance.coproduction.actions import answers
from governance.coproduction.comments import count_open_comments
from governance.models import (
    Consultation,
    ConsultationComment,
    Edition,
    Engagement,
    FeedbackTheme,
    Person,
    StakeholderGroup,
)
from governance.redaction.private_answers import can_read_private
from governance.states import EditionState

OPEN_STATES = (EditionState.DRAFTING, EditionState.IN_GOVERNANCE)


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
            Q(state__in=OPEN_STATES)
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


class RecordPartViewSet(LedgerViewSet):
    """Rows that are listed on an edition's record, and that its lead officer changes."""

    url_prefix = "coproduction"
    index_path = None
    parent_field = "edition"

    def get_parent_queryset(self, request: HttpRequest) -> QuerySet[Edition]:
        return get_editions(request)

    def get_queryset(self, request: HttpRequest) -> QuerySet[Any]:
        return self.model.objects.filter(is_removed=False, edition__in=get_editions(request))

    def validate(self, row: Engagement | FeedbackTheme, by: Person) -> list[str]:
        return actions.validate_lead_officer(edition=row.edition, by=by)

    def get_crumbs(self, row: Engagement | FeedbackTheme) -> list[Crumb]:
        return answer_views.get_crumbs(row.edition)


class EngagementViewSet(RecordPartViewSet):
    model = Engagement
    name = "engagements_admin"
    add_path = "editions/<int:parent_pk>/engagements/new/"
    edit_path = "engagements/<int:pk>/"
    add_title = "Log engagement"
    form_class = forms.EngagementForm
    screens = [
        FormScreen(
            "remove",
            "engagements/<int:pk>/remove/",
            forms.RemovalForm,
            actions.remove_engagement,
            title="Remove engagement with {row}",
            button="Remove engagement",
            success="Engagement removed.",
        )
    ]

    def save(self, row: Engagement | None, **values: Any) -> Engagement:
        return actions.save_engagement(engagement=row, **values)


def _change_answer(*, theme: FeedbackTheme, **values: Any) -> FeedbackTheme:
    return answers.answer_comments(edition=theme.edition, keys=[], theme=theme, **values)


class ThemeViewSet(RecordPartViewSet):
    model = FeedbackTheme
    name = "themes_admin"
    noun = row_argument = "theme"
    add_path = edit_path = None
    screens = [
        FormScreen(
            "change",
            "themes/<int:pk>/answer/",
            answer_forms.EditAnswerForm,
            _change_answer,
            template="coproduction/answer",
            title="Edit answer",
            button="Save answer",
            success="Answer saved.",
        ),
        FormScreen(
            "publish",
            "themes/<int:pk>/publish/",
            answer_forms.PublishForm,
            answers.publish_answer,
            validate=answers.validate_publish,
            title="Publish a summary",
            button="Publish summary",
            success="Summary published.",
        ),
        FormScreen(
            "remove",
            "themes/<int:pk>/remove/",
            forms.RemovalForm,
            actions.remove_theme,
            title="Remove answer: {row}",
            button="Remove answer",
            success="Answer removed.",
        ),
    ]

    def get_row(self, request: HttpRequest, pk: int | None = None, parent_pk: int | None = None) -> FeedbackTheme:
        theme: FeedbackTheme = super().get_row(request, pk, parent_pk)
        if theme.is_private and not can_read_private(theme.edition, request.user):
            raise Http404
        return theme

    def get_urlpatterns(self) -> list[URLPattern]:
        # Weekly emails that have been sent link to this URL.
        to_answer = read_only_view(RedirectView.as_view(pattern_name="themes_admin:change"))
        return [*super().get_urlpatterns(), path("themes/<int:pk>/respond/", to_answer)]
