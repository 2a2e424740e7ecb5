"""Forms for the action plan. They only collect input: `governance.plan.actions` saves it."""

from typing import Any

from django import forms
from django.utils import timezone

from governance.admin.forms.base import ActionModelForm, BaseActionForm
from governance.admin.forms.fields import DayInput, selectable_people, set_choices, set_queryset, textarea
from governance.models import (
    Ambition,
    Document,
    Milestone,
    Person,
    PlanAction,
    PlanYear,
    Priority,
    ProgressUpdate,
)
from governance.plan import listings, selectors, validators
from governance.plan.actions import content, years
from governance.plan.permissions import has_active_account
from signpost.dates import AcademicYear, format_date


def _add_errors(form: forms.BaseForm, field: str, errors: list[str], code: str) -> None:
    for error in errors:
        form.add_error(field, forms.ValidationError(error, code=code))


class StartYearForm(BaseActionForm):
    intro = "This creates a draft edition. The public sees the plan once the boards have approved it."

    document = forms.ModelChoiceField(
        Document.objects.filter(kind=Document.Kind.ACTION_PLAN),
        empty_label="Select a document",
        help_text="The document that holds the SEND action plan. Each later year is an edition of it.",
    )
    start_year = forms.TypedChoiceField(label="Academic year", coerce=int)
    copy_previous = forms.TypedChoiceField(
        label="How to start",
        choices=[("yes", "Copy this document’s previous plan"), ("no", "Start with an empty plan")],
        coerce=lambda answer: answer == "yes",
        widget=forms.RadioSelect,
        help_text="A copy has the ambitions, priorities, measures and unfinished actions. Due dates move to the new year.",
        error_messages={"required": "Select whether to copy the previous plan."},
    )

    def configure(self, about: PlanYear) -> None:
        this_year = AcademicYear.containing(timezone.localdate()).begins
        offered = range(this_year - 1, this_year + 4)
        set_choices(self, "start_year", [(str(year), PlanYear(start_year=year).label) for year in offered])
        self.initial["start_year"] = next((year for year in offered[1:] if not years.validate_start_year(year)), None)
        plans = PlanYear.objects.exclude(edition__state__in=years.ABANDONED)
        if latest := plans.select_related("edition").first():
            set_queryset(self, "document", Document.objects.filter(pk__in=plans.values("edition__document")))
            self.initial["document"] = latest.edition.document_id
        else:
            del self.fields["copy_previous"]

    def clean(self) -> dict[str, Any]:
        if start_year := self.cleaned_data.get("start_year"):
            _add_errors(self, "start_year", years.validate_start_year(start_year), "duplicate_year")
        return self.cleaned_data


class YearForm(ActionModelForm):
    update_interval_days = forms.IntegerField(
        label="Days between progress updates",
        min_value=7,
        max_value=366,
        help_text="Owners are reminded when an update is due.",
    )

    class Meta(ActionModelForm.Meta):
        model = PlanYear
        fields = ["summary", "update_interval_days"]
        help_texts = {"summary": "Shown at the top of the public plan page."}


class ItemForm(ActionModelForm):
    """Add or edit an item of the plan. `about` knows its parent even when it is new."""

    def clean(self) -> dict[str, Any]:
        if due_on := self.cleaned_data.get("due_on"):
            errors = validators.validate_due_date(due_on, content.year_of(self.about))
            _add_errors(self, "due_on", errors, "outside_year")
        return super().clean()


class AmbitionForm(ItemForm):
    class Meta(ActionModelForm.Meta):
        model = Ambition
        fields = content.EDITABLE_FIELDS[Ambition]
        widgets = {"text": textarea(2)}


class PriorityForm(ItemForm):
    class Meta(ActionModelForm.Meta):
        model = Priority
        fields = content.EDITABLE_FIELDS[Priority]
        widgets = {"origin": textarea(2)}
        help_texts = {"origin": "For example, “Identified by young people and families”."}

    def configure(self, about: Priority) -> None:
        if about.pk is None:
            self.initial["number"] = content.next_number(about.year.priorities.all())

    def clean(self) -> dict[str, Any]:
        if (number := self.cleaned_data.get("number")) is not None:
            errors = validators.validate_priority_number(number, self.about.year, exclude_pk=self.about.pk)
            _add_errors(self, "number", errors, "invalid_number")
        return super().clean()


class OwnerChoiceField(forms.ModelChoiceField):
    def label_from_instance(self, person: Person) -> str:
        return person.name if has_active_account(person) else f"{person.name} (no account)"


class OwnerForm(ActionModelForm):
    class Meta(ActionModelForm.Meta):
        model = PlanAction
        fields: tuple[str, ...] = ("owner",)
        help_texts = {"owner": "Reports progress. They need an account, such as one with the Action owner role."}
        field_classes = {"owner": OwnerChoiceField}

    def configure(self, about: PlanAction) -> None:
        set_queryset(self, "owner", selectable_people().select_related("user"))


class ActionForm(ItemForm, OwnerForm):
    field_order = ["title", "description", "owner"]

    class Meta(OwnerForm.Meta):
        fields = content.EDITABLE_FIELDS[PlanAction]


class MilestoneForm(ItemForm):
    class Meta(ActionModelForm.Meta):
        model = Milestone
        fields = content.EDITABLE_FIELDS[Milestone]


class MilestoneChoiceField(forms.ModelMultipleChoiceField):
    widget = forms.CheckboxSelectMultiple

    def label_from_instance(self, milestone: Milestone) -> str:
        return f"{milestone.title} (due {format_date(milestone.due_on)})"


class ProgressUpdateForm(forms.Form):
    status = forms.ChoiceField(choices=ProgressUpdate.Status.choices, widget=forms.RadioSelect)
    text = forms.CharField(
        label="Progress since the last update",
        widget=textarea(4),
        max_length=2000,
        help_text="This is published straight away. Do not name or describe a child or family.",
    )
    completed_milestones = MilestoneChoiceField(Milestone.objects.none(), required=False)
    dated = forms.DateField(label="Date", widget=DayInput(), initial=timezone.localdate)

    def __init__(self, *args: Any, progress: selectors.ActionProgress, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.year = progress.action.priority.year
        self.initial["status"] = progress.status
        if progress.milestones:
            set_queryset(self, "completed_milestones", progress.action.milestones.filter(is_removed=False))
            self.initial["completed_milestones"] = [each for each in progress.milestones if each.completed_on]
        else:
            del self.fields["completed_milestones"]

    def clean(self) -> dict[str, Any]:
        if dated := self.cleaned_data.get("dated"):
            _add_errors(self, "dated", validators.validate_update_date(dated, self.year), "out_of_range")
        return self.cleaned_data


class ListingsForm(BaseActionForm):
    listing_ids = forms.CharField(
        label="Local Offer listings",
        required=False,
        widget=textarea(5),
        help_text="Paste the link to each listing that this action produced, one on each line.",
    )

    def configure(self, about: PlanAction) -> None:
        linked = listings.find_by_ids(about.listing_ids).values()
        self.initial["listing_ids"] = "\n".join(self.request.build_absolute_uri(each.url) for each in linked)

    def clean_listing_ids(self) -> list[str]:
        by_url = {url: listings.find_by_url(url) for url in self.cleaned_data["listing_ids"].split()}
        if unknown := [url for url, listing in by_url.items() if listing is None]:
            raise forms.ValidationError(f"There is no published listing at {', '.join(unknown)}", code="not_found")
        return [listing.id for listing in by_url.values() if listing]


class RemoveItemForm(BaseActionForm):
    def configure(self, about: content.PlanItem) -> None:
        children = {Priority: ", with its actions and measures", PlanAction: ", with its milestones"}
        self.intro = f"“{about}” will be removed from the plan{children.get(type(about), '')}."


class RemoveUpdateForm(BaseActionForm):
    def configure(self, about: ProgressUpdate) -> None:
        self.intro = f"This update will be removed from the public plan: “{about.text}”"
