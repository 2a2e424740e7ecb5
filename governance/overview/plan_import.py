"""Create a plan from a tracker, and send it to the clerk if it is already approved."""

from datetime import date
from functools import cached_property
from typing import IO, Any
from uuid import uuid4

from django import forms
from django.db import transaction
from django.urls import reverse

from governance.approvals.prior_approvals.actions import add_document
from governance.approvals.prior_approvals.admin import DetailsForm
from governance.approvals.prior_approvals.permissions import get_led_bodies
from governance.core.files.actions import store_file
from governance.documents.actions.editions import validate_begin_edition
from governance.models import Body, Document, Person, PlanYear
from governance.plan import validators
from governance.plan.actions import years
from governance.plan.admin.navigation import detail_url
from governance.plan.admin.tracker_import import ActionsImportView, TrackerField
from governance.plan.imports.actions import import_actions
from governance.ui.fields import DayInput, set_queryset
from governance.ui.record_urls import get_detail_url
from signpost.dates import AcademicYear
from signpost.hidden_content.forms import TICK
from signpost.inputs.import_view import ImportResult
from signpost.inputs.pending_uploads import PendingUpload
from signpost.screens.action_view import Crumb

_PLAN_FIELDS = ("tracker", "title", "period_starts", "period_ends", "overseen_by", "is_approved")
_REQUIRED_IF_APPROVED = ("file", "approved_by", "approved_on")
_APPROVAL_FIELDS = (*_REQUIRED_IF_APPROVED, "source_url", TICK)


class ImportPlanForm(DetailsForm):
    """`about` is the lead officer."""

    field_order = [*_PLAN_FIELDS, *_APPROVAL_FIELDS]

    tracker = TrackerField(label="Tracker (CSV or Excel file)")
    title = forms.CharField(max_length=200, help_text="Leave out the years, for example “SEND action plan”.")
    period_starts = forms.DateField(label="Start date", widget=DayInput())
    period_ends = forms.DateField(label="End date", widget=DayInput())
    overseen_by = forms.ModelChoiceField(Body.objects.none(), label="Responsible board", empty_label="Select a board")
    is_approved = forms.ChoiceField(
        label="Is this plan already approved?",
        choices=[("yes", "Yes: send it to the clerk to accept"), ("no", "No: save a draft for the boards")],
        widget=forms.RadioSelect,
        error_messages={"required": "Select yes or no."},
    )

    def configure(self, about: Person) -> None:
        del self.fields["period"]
        del self.fields["review_by"]
        bodies = get_led_bodies(about)
        set_queryset(self, "overseen_by", bodies)
        if len(bodies) == 1:
            self.fields["overseen_by"].initial = bodies[0].pk
        for name in _REQUIRED_IF_APPROVED:
            self.fields[name].required = self.data.get("is_approved") == "yes"

    @property
    def plan_fields(self) -> list[forms.BoundField]:
        return [self[name] for name in _PLAN_FIELDS]

    @property
    def approval_fields(self) -> list[forms.BoundField]:
        return [self[name] for name in _APPROVAL_FIELDS if name in self.fields]

    def clean_title(self) -> str:
        title: str = self.cleaned_data["title"]
        if validators.validate_plan_slug(years.slugify_title(title)):
            message = "Choose another title. To add to an existing plan, open it and select “Import actions”."
            raise forms.ValidationError(message, code="title_unavailable")
        return title

    def clean(self) -> dict[str, Any]:
        data = self.cleaned_data
        if data.get("is_approved") == "no" and (data.get("approved_by") or data.get("approved_on")):
            message = "Select yes, or clear who approved it and when."
            self.add_error("is_approved", forms.ValidationError(message, code="has_approval"))
        self.check_details(Document.Kind.ACTION_PLAN)
        if self.errors and data.get("tracker"):
            self.add_error("tracker", forms.ValidationError("Choose the file again.", code="choose_again"))
        return data


class ImportPlanView(ActionsImportView):
    page_title = "Import a plan"
    confirm_label = "Import plan"
    template_name = "governance/admin/plan/tracker_import/new_plan.html"
    file_field = "tracker"
    success_message = "Plan imported: {summary}."

    def get_crumbs(self) -> list[Crumb]:
        return [("Action plan", reverse("plan_admin:index"))]

    def validate(self) -> list[str]:
        return validate_begin_edition(by=self.by)

    def get_form(self, *data: Any) -> forms.Form:
        return ImportPlanForm(*data, about=self.by, request=self.request)

    def get_details(self, form: ImportPlanForm) -> dict[str, Any]:
        data = form.cleaned_data
        details = {
            "title": data["title"],
            "starts_on": data["period_starts"].isoformat(),
            "ends_on": data["period_ends"].isoformat(),
            "overseen_by": data["overseen_by"].pk,
            "approval": None,
        }
        if data["is_approved"] == "yes":
            details["approval"] = {
                "upload": uuid4().hex,
                "file_name": data["file"].name,
                "approved_by": data["approved_by"],
                "approved_on": data["approved_on"].isoformat(),
                "source_url": data["source_url"],
            }
            PendingUpload(details["approval"]["upload"]).save(data["file"], {})
        return details

    @cached_property
    def year(self) -> PlanYear:
        """An unsaved plan, for the preview."""
        starts_on = date.fromisoformat(self.details["starts_on"])
        return PlanYear(
            title=self.details["title"],
            first_day=starts_on,
            last_day=date.fromisoformat(self.details["ends_on"]),
            start_year=AcademicYear.containing(starts_on).begins,
        )

    @transaction.atomic
    def save(self, file: IO[bytes], choices: dict[str, Any]) -> ImportResult:
        year = years.start_plan_for_dates(
            title=self.year.title,
            starts_on=self.year.starts_on,
            ends_on=self.year.ends_on,
            overseen_by=Body.objects.get(pk=self.details["overseen_by"]),
            by=self.by,
        )
        preview = import_actions(year=year, file=file, by=self.by, **choices)
        details = self.details["approval"]
        if details is None:
            return ImportResult(preview.summary, detail_url(year))
        with PendingUpload(details["upload"]).consume() as approved:
            approval = add_document(
                document=year.edition.document,
                draft=year.edition,
                file=store_file(name=details["file_name"], data=approved.read(), by=self.by),
                title=self.year.title,
                period=year.label,
                period_starts=year.starts_on,
                period_ends=year.ends_on,
                approved_by=details["approved_by"],
                approved_on=date.fromisoformat(details["approved_on"]),
                source_url=details["source_url"],
                by=self.by,
            )
        return ImportResult(preview.summary, get_detail_url(approval))
