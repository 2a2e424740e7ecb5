"""Admin views for moderating providers' changes field by field, and for choosing which fields take effect at once."""

import json
from dataclasses import dataclass
from typing import Any

from django import forms
from django.db.models import QuerySet
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.urls import URLPattern, path, reverse
from django.utils.functional import cached_property
from django.views.generic import TemplateView, View
from django.views.generic.detail import SingleObjectMixin
from wagtail.admin import messages
from wagtail.admin.panels import FieldPanel, ObjectList
from wagtail.admin.ui.tables import BooleanColumn
from wagtail.admin.widgets import AdminAutoHeightTextInput

from localoffer.exceptions import ActionError
from localoffer.models import ChangeRule, Patch, PatchRow, RowState, Status, VenueQuestion
from localoffer.providers import editable_fields
from localoffer.providers.actions import changes, shared_venues
from localoffer.providers.admin.queue import QUEUE_TITLE, QueueFilterSet, QueueView, url_for_listing
from localoffer.providers.editable_fields import Change
from localoffer.providers.forms.change import FieldForm
from localoffer.providers.preview import preview_page
from localoffer.ui.views import BaseAdminView, WorkListViewSet
from signpost.comparison.word_diff import Piece, diff_words
from signpost.forms.text_limits import TextLimitsMixin
from signpost.screens.action_view import ActionView, Crumb
from signpost.screens.viewsets import StaffModelViewSet

ACCEPT = RowState.TAKEN.value
AMEND = RowState.AMENDED.value
REJECT = RowState.REFUSED.value
LATER = ""
DECISION_CHOICES = [(ACCEPT, "Accept"), (AMEND, "Accept with edits"), (REJECT, "Reject"), (LATER, "Decide later")]


class RowForm(TextLimitsMixin, forms.Form):
    """A moderator's decision on one row. `live` carries the listing's value from when the page was loaded."""

    act = forms.ChoiceField(label="Decision", choices=DECISION_CHOICES, required=False, widget=forms.RadioSelect)
    reason = forms.CharField(
        label="Reason",
        required=False,
        widget=AdminAutoHeightTextInput,
        help_text="Required if you reject or edit the change. The provider will see it.",
    )
    live = forms.JSONField(required=False, widget=forms.HiddenInput)


@dataclass(frozen=True, slots=True)
class ReviewRow:
    """One row on the review page. `moved` means that the listing has changed since the provider saw it."""

    row: PatchRow
    old: str
    pieces: list[Piece]
    live: str
    moved: bool
    waits: bool
    taken: str
    form: RowForm | None = None
    amend: FieldForm | None = None

    @property
    def photo(self) -> Any:
        return editable_fields.get_image(self.row.proposed) if self.row.key == "photo" else None


class ChangeRequestMixin(BaseAdminView, SingleObjectMixin):
    """Base for views of one submitted change request."""

    model = Patch
    header_icon = "edit"
    permission_required = "change"

    def get_queryset(self) -> QuerySet:
        return Patch.objects.sent().select_related("service", "provider")

    def get_page_title(self) -> str:
        return self.object.service.name

    def get_page_subtitle(self) -> str:
        return "Change request"

    def get_crumbs(self) -> list[Crumb]:
        return [(QUEUE_TITLE, reverse("changes:index"))]


class ChangeView(ChangeRequestMixin, TemplateView):
    """Review a change request field by field, with a diff and the live value if it has changed."""

    template_name = "localoffer/admin/providers/change.html"

    def setup(self, request: HttpRequest, *args: Any, **kwargs: Any) -> None:
        super().setup(request, *args, **kwargs)
        self.object = get_object_or_404(self.get_queryset(), pk=kwargs["pk"])
        self.service = editable_fields.load_listing(self.object.service_id)
        self.problem = ""

    @cached_property
    def is_first_publication(self) -> bool:
        """Whether the listing has never been published, so that it is normally accepted as a whole."""
        return not self.service.history.exclude(status=Status.INACTIVE).exists()

    def shown(self, data: Any = None) -> list[ReviewRow]:
        rows = []
        for row in self.object.rows.all():
            live = editable_fields.read(self.service, row.key)
            waits = row.state == RowState.WAITING
            old = editable_fields.format_value(row.key, row.based_on)
            new = editable_fields.format_value(row.key, row.proposed)
            review_row = ReviewRow(
                row=row,
                old=old,
                pieces=diff_words(old, new),
                live=editable_fields.format_value(row.key, live),
                moved=waits and not editable_fields.values_equal(live, row.based_on),
                waits=waits,
                taken=editable_fields.format_value(row.key, row.taken),
                form=self._form(row, live, data) if waits else None,
                amend=self._amend(row, data) if waits and _can_be_amended(row) else None,
            )
            rows.append(review_row)
        return rows

    def _form(self, row: PatchRow, live: Any, data: Any) -> RowForm:
        is_uncontested = self.is_first_publication and editable_fields.values_equal(live, row.based_on)
        initial = {"live": live, "act": ACCEPT if is_uncontested else LATER}
        form = RowForm(data, prefix=f"row-{row.pk}", initial=initial)
        if not _can_be_amended(row):
            form.fields["act"].choices = [act for act in DECISION_CHOICES if act[0] != AMEND]  # type: ignore[attr-defined]
        return form

    def _amend(self, row: PatchRow, data: Any) -> FieldForm:
        """Return a form for editing the proposed value. It is bound if the moderator chose to edit, or did edit."""

        def form(form_data: Any) -> FieldForm:
            values = {row.key: row.proposed}
            change = Change(editable_fields.get_field(row.key), row.key, row.label)
            return FieldForm([change], self.service, values, form_data, seen=values, prefix=f"amend-{row.pk}")

        if data is None:
            return form(None)
        bound = form(data)
        is_chosen = data.get(f"row-{row.pk}-act") == AMEND
        is_edited = bound.is_valid() and not editable_fields.values_equal(bound.submitted.get(row.key), row.proposed)
        return bound if is_chosen or is_edited else form(None)

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        rows = kwargs.pop("rows", None) or self.shown()
        is_reviewed = not any(item.waits for item in rows)
        sender = self.object.provider
        has_access = sender is not None and sender.listings().filter(pk=self.object.service_id).exists()
        return super().get_context_data(
            rows=rows,
            problem=self.problem,
            is_theirs=has_access,
            listing_url=url_for_listing(self.object.service, self.request.user),
            waits=not is_reviewed,
            preview_url=reverse("changes:preview", args=(self.object.pk,)),
            seen_url=reverse("changes:seen", args=(self.object.pk,)),
            to_look_at=Patch.objects.needing_check().filter(pk=self.object.pk).exists(),
            **kwargs,
        )

    def post(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponse:
        data = request.POST.copy()
        if "all" in data:
            for row in self.object.in_state(RowState.WAITING):
                data[f"row-{row.pk}-act"] = ACCEPT
        rows = self.shown(data)
        already_decided = [item.row.label for item in rows if not item.waits and data.get(f"row-{item.row.pk}-act")]
        if already_decided:
            self.problem = (
                f"{', '.join(already_decided)}: someone else has already reviewed this. Check the remaining changes."
            )
        choices = None if already_decided else self._choices(rows)
        if choices is not None:
            try:
                changes.decide(patch=self.object, choices=choices, by=self.user)
            except ActionError as error:
                self.problem = str(error)
            else:
                text = "Decisions saved."
                has_pending = self.object.in_state(RowState.WAITING).exists()
                if self.object.provider and has_pending:
                    text += " We will email the provider when all their changes have been reviewed."
                elif self.object.provider:
                    text += " The provider gets them by email."
                messages.success(request, text)
                return redirect(request.path if has_pending else "changes:index")
        return self.render_to_response(self.get_context_data(rows=self._refresh_live_values(rows)))

    def _choices(self, rows: list[ReviewRow]) -> dict[int, changes.RowDecision] | None:
        """Return the decisions by row ID, or None if any is invalid."""
        choices = {}
        is_valid = True
        for item in rows:
            if item.form is None:
                continue
            is_valid &= item.form.is_valid()
            act = item.form.cleaned_data.get("act", "")
            if act == AMEND:
                is_valid &= item.amend is not None and item.amend.is_valid()
            elif act != RowState.REFUSED and item.amend is not None and item.amend.is_bound:
                self.problem = (
                    f"{item.row.label}: you edited this change. Choose “Accept with edits” to use your version."
                )
                is_valid = False
            if act and is_valid:
                choices[item.row.pk] = self._choice(item, act)
        return choices if is_valid else None

    def _refresh_live_values(self, rows: list[ReviewRow]) -> list[ReviewRow]:
        """Update each form's hidden `live` value to the one that is about to be shown."""
        for item in rows:
            if item.form is not None:
                data = item.form.data.copy()  # type: ignore[attr-defined]  # a QueryDict
                data[f"{item.form.prefix}-live"] = json.dumps(editable_fields.read(self.service, item.row.key))
                item.form.data = data
        return rows

    @staticmethod
    def _choice(shown: ReviewRow, act: str) -> changes.RowDecision:
        assert shown.form is not None
        cleaned = shown.form.cleaned_data
        value = shown.amend.submitted[shown.row.key] if act == AMEND and shown.amend else None
        return changes.RowDecision(RowState(act), cleaned.get("live"), value, cleaned["reason"])


def _can_be_amended(row: PatchRow) -> bool:
    """Return whether the value can be edited. Deletions, photos and quick updates cannot."""
    return row.proposed is not None and row.key != "photo" and bool(editable_fields.get_field(row.key).page)


class ChangePreviewView(ChangeRequestMixin, View):
    """Preview the listing with all pending changes applied."""

    def get(self, request: HttpRequest, pk: int) -> HttpResponse:
        patch = get_object_or_404(self.get_queryset(), pk=pk)
        values = {row.key: row.proposed for row in patch.in_state(RowState.WAITING)}
        return preview_page(
            request, editable_fields.preview(editable_fields.load_listing(patch.service_id), values), base="admin"
        )


class MarkCheckedView(ActionView):
    """Mark automatically published changes as checked."""

    model = Patch
    http_method_names = ["post"]
    action = staticmethod(changes.mark_checked)
    success_message = "Marked as checked."

    def get_queryset(self) -> QuerySet:
        return Patch.objects.sent()

    def get_success_url(self) -> str:
        return reverse("changes:index")


class ChangeViewSet(WorkListViewSet):
    """Change requests come from providers, and cannot be added or deleted in the admin."""

    model = Patch
    name = "changes"
    icon = "edit"
    menu_label = QUEUE_TITLE
    index_view_class = QueueView
    form_fields = ["role"]
    filterset_class = QueueFilterSet

    def get_urlpatterns(self) -> list[URLPattern]:
        return [
            path("", self.index_view, name="index"),
            path("results/", self.index_results_view, name="index_results"),
            path("<int:pk>/", self.construct_view(ChangeView), name="detail"),
            path("<int:pk>/preview/", self.construct_view(ChangePreviewView), name="preview"),
            path("<int:pk>/mark-checked/", self.construct_view(MarkCheckedView), name="seen"),
            path("shared-venues/<int:pk>/", VenueQuestionView.as_view(), name="shared_venue"),
        ]


class ChangeRuleViewSet(StaffModelViewSet):
    model = ChangeRule
    name = "change_rules"
    icon = "tasks"
    menu_label = "Change rules"
    copy_view_enabled = False
    list_per_page = 50
    list_display = [
        "name",
        BooleanColumn("at_once", label="Published without review"),
        BooleanColumn("at_once_if_trusted", label="For trusted providers"),
    ]
    edit_handler = ObjectList([FieldPanel("at_once"), FieldPanel("at_once_if_trusted")])


class VenueQuestionForm(forms.Form):
    is_confidential = forms.TypedChoiceField(
        label="Should these listings hide the address too?",
        choices=[("yes", "Yes, it is a home or a refuge"), ("no", "No, it is a public venue")],
        coerce=lambda answer: answer == "yes",
        widget=forms.RadioSelect,
        error_messages={"required": "Select whether to hide the address."},
    )


class VenueQuestionView(ActionView):
    model = VenueQuestion
    subject = "question"
    form_class = VenueQuestionForm
    template_name = "localoffer/admin/providers/shared_venue.html"
    page_title = "Check a shared address"
    button = "Save answer"
    action = staticmethod(shared_venues.answer_question)
    validator = staticmethod(shared_venues.validate_answer)

    def user_has_permission(self, permission: str) -> bool:
        return self.request.user.has_perm("localoffer.change_patch")

    def get_crumbs(self) -> list[Crumb]:
        return [(QUEUE_TITLE, reverse("changes:index"))]

    def get_success_message(self) -> str:
        if self.object.venue.mask_exact_address:
            return "The address is now hidden on every listing."
        return "The address stays public on the other listings."
