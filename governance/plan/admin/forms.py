"""Forms for a plan and its items. They only collect input: `governance.plan.actions` saves it."""

import re
from datetime import date
from decimal import Decimal
from typing import Any

from django import forms
from django.utils import timezone
from django.utils.html import format_html

from governance.documents.drafting.permissions import get_led_bodies
from governance.indicators.values import parse_value, to_number
from governance.models import (
    Ambition,
    Document,
    Measure,
    Milestone,
    Person,
    PlanAction,
    PlanYear,
    Priority,
    ProgressUpdate,
)
from governance.models.delivery.due_dates import EXAMPLES, format_due, parse_due
from governance.plan import listings, validators
from governance.plan.actions import content, years
from governance.plan.rounds.selectors import get_open_round
from governance.plan.selectors import ABANDONED
from governance.ui.base_forms import ActionModelForm, BaseActionForm
from governance.ui.fields import (
    DayInput,
    add_errors,
    raise_errors,
    selectable_people,
    set_choices,
    set_queryset,
    textarea,
)
from signpost.dates import AcademicYear, format_date

_DRAFT_INTRO = "This creates a draft. The public sees the plan once the boards have approved it."


class AmbitionForm(ActionModelForm):
    class Meta(ActionModelForm.Meta):
        model = Ambition
        fields = content.EDITABLE_FIELDS[Ambition]
        widgets = {"text": textarea(2)}


class PriorityForm(ActionModelForm):
    class Meta(ActionModelForm.Meta):
        model = Priority
        fields = content.EDITABLE_FIELDS[Priority]
        widgets = {"origin": textarea(2)}
        help_texts = {"origin": "For example, “Identified by young people and families”."}

    def configure(self, about: Priority) -> None:
        if about.pk is None:
            self.initial["number"] = content.next_number(about.year.priorities.all())

    def clean_number(self) -> int:
        number: int = self.cleaned_data["number"]
        errors = validators.validate_priority_number(number, self.about.year, exclude_pk=self.about.pk)
        raise_errors(errors, code="invalid_number")
        return number


class OwnerChoiceField(forms.ModelChoiceField):
    def label_from_instance(self, person: Person) -> str:
        return person.name if person.contact_email else f"{person.name} (no email address)"


class OwnerForm(ActionModelForm):
    class Meta(ActionModelForm.Meta):
        model = PlanAction
        fields: tuple[str, ...] = ("owner",)
        help_texts = {"owner": "Reports progress. They need an email address, but no account."}
        field_classes = {"owner": OwnerChoiceField}

    def configure(self, about: PlanAction) -> None:
        set_queryset(self, "owner", selectable_people().select_related("user"))


class ChangeOwnerForm(OwnerForm):
    def configure(self, about: PlanAction) -> None:
        super().configure(about)
        if responsible := about.owner_title or about.organisation:
            self.fields["owner"].help_text = format_html(
                "{} The plan will still name “{}” as responsible.", self.fields["owner"].help_text, responsible
            )
        if get_open_round(about.priority.year):
            self.intro = "A reporting round is open. Afterwards, email the new owner from the round’s page."


class DueForm(BaseActionForm):
    """Read one typed answer into an action's `due_on` and `due_period`."""

    due_on = forms.CharField(label="Due date", max_length=60, help_text=f"For example, {EXAMPLES}.")

    def clean_due_on(self) -> date:
        year = self.about.priority.year
        try:
            due_on, self.cleaned_data["due_period"] = parse_due(self.cleaned_data["due_on"], year.ends_on)
        except ValueError as error:
            raise forms.ValidationError(str(error), code="invalid") from error
        raise_errors(validators.validate_due_date(due_on, year), code="outside_year")
        return due_on


class ActionForm(DueForm, OwnerForm):
    field_order = ["title", "description", "success_measure", "due_on", "organisation", "owner_title", "owner"]

    class Meta(OwnerForm.Meta):
        fields = tuple(name for name in content.EDITABLE_FIELDS[PlanAction] if name != "due_period")

    def configure(self, about: PlanAction) -> None:
        super().configure(about)
        if about.pk:
            self.initial["due_on"] = format_due(about.due_on, about.due_period)


class MilestoneForm(ActionModelForm):
    class Meta(ActionModelForm.Meta):
        model = Milestone
        fields = content.EDITABLE_FIELDS[Milestone]

    def clean_due_on(self) -> date:
        due_on: date = self.cleaned_data["due_on"]
        raise_errors(validators.validate_due_date(due_on, content.year_of(self.about)), code="outside_year")
        return due_on


class ListingsForm(BaseActionForm):
    listing_ids = forms.CharField(
        label="Local Offer listings",
        required=False,
        widget=textarea(5),
        help_text="Paste the link to each listing that this action produced, one on each line.",
    )

    def configure(self, about: PlanAction) -> None:
        linked = listings.find_by_ids(about.listing_ids).values()
        self.initial["listing_ids"] = "\n".join(self.request.build_absolute_uri(listing.url) for listing in linked)

    def clean_listing_ids(self) -> list[str]:
        by_url = {url: listings.find_by_url(url) for url in self.cleaned_data["listing_ids"].split()}
        if unknown := [url for url, listing in by_url.items() if listing is None]:
            raise forms.ValidationError(f"There is no published listing at {', '.join(unknown)}", code="not_found")
        return [listing.id for listing in by_url.values() if listing]


class RemoveItemForm(BaseActionForm):
    def configure(self, about: content.PlanItem) -> None:
        children: dict[type, str] = {Priority: ", with its actions and measures", PlanAction: ", with its milestones"}
        self.intro = f"“{about}” will be removed from the plan{children.get(type(about), '')}."
        if isinstance(about, Priority) and about.original_id:
            self.intro += " Its progress will stay in the earlier version and in the reports on closed rounds."


class RemoveUpdateForm(BaseActionForm):
    def configure(self, about: ProgressUpdate) -> None:
        self.intro = f"This update will be removed from the public plan: “{about.text}”"


class MeasureForm(ActionModelForm):
    direction = forms.ChoiceField(
        choices=Measure.Direction.choices,
        widget=forms.RadioSelect,
        help_text="If the aim is to slow a rise, lower is better, even though the target is above the baseline.",
    )
    interim_targets = forms.CharField(required=False, widget=textarea(4))

    class Meta(ActionModelForm.Meta):
        model = Measure
        fields = content.EDITABLE_FIELDS[Measure]
        labels = {"target": "Final target"}
        help_texts = {"indicator": "The plan compares this indicator’s figures with the targets."}

    def configure(self, about: Measure) -> None:
        self.year = year = about.priority.year
        self.example = f"{year.starts_on + (year.ends_on - year.starts_on) / 2:%B %Y}: 60"
        self.fields["baseline"].help_text = f"The figure when the plan starts, on {format_date(year.starts_on)}."
        self.fields["target"].help_text = f"The figure to reach when the plan ends, on {format_date(year.ends_on)}."
        hint = f"One on each line: a date, month, term or quarter, then the figure. For example, “{self.example}”."
        self.fields["interim_targets"].help_text = hint
        self.initial["interim_targets"] = "\n".join(
            f"{format_date(due_on)}: {to_number(Decimal(str(value)))}" for due_on, value in about.dated_targets
        )

    def clean_interim_targets(self) -> list[dict[str, Any]]:
        lines = filter(None, map(str.strip, self.cleaned_data["interim_targets"].splitlines()))
        try:
            return Measure.serialize_targets(map(self._parse_target, lines))
        except ValueError as error:
            raise forms.ValidationError(str(error), code="invalid") from error

    def _parse_target(self, line: str) -> tuple[date, float]:
        # Two columns pasted from a spreadsheet have a tab between them.
        when, *rest = re.split(r"[:\t]\s*", line, maxsplit=1)
        value = parse_value("".join(rest))
        if value is None:
            raise ValueError(f"“{line[:60]}” needs a date, a colon and a figure, like “{self.example}”.")
        return parse_due(when, self.year.ends_on).due_on, float(value)

    def clean(self) -> dict[str, Any]:
        data = self.cleaned_data
        if {"indicator", "baseline", "target"} <= data.keys():
            measure = Measure(**{name: data[name] for name in self.Meta.fields if name in data})
            for name, errors in validators.validate_measure(measure, self.year).items():
                add_errors(self, name, errors, code="out_of_range")
        return super().clean()


def _ask_for_board(form: BaseActionForm) -> None:
    """Add a choice of the boards whose lead officer is signed in."""
    led = get_led_bodies(form.request.user)
    form.fields["overseen_by"] = forms.ModelChoiceField(
        led,
        initial=led[0].pk if len(led) == 1 else None,
        label="Responsible board",
        empty_label="Select a board",
        help_text="The board that oversees delivery, usually the Partnership Board.",
    )


class StartYearForm(BaseActionForm):
    """Start an empty annual plan, until there is an approved one to start from."""

    intro = _DRAFT_INTRO

    document = forms.ModelChoiceField(
        Document.objects.none(),
        empty_label="Select a document",
        help_text="The document that holds the SEND action plan. Each later year is a new version of it.",
    )
    start_year = forms.TypedChoiceField(label="Academic year", coerce=int)

    def configure(self, about: PlanYear) -> None:
        today = timezone.localdate()
        this_year = AcademicYear.containing(today).begins
        offered = range(this_year - 1, this_year + 4)
        set_choices(self, "start_year", [(str(year), PlanYear(start_year=year).label) for year in offered])
        # In August, this academic year will end before a plan can be approved.
        suggested = offered[2:] if today.month == 8 else offered[1:]
        self.fields["start_year"].initial = next(
            (year for year in suggested if not years.validate_start_year(year)), None
        )
        plans = years.annual_plans().exclude(edition__state__in=ABANDONED)
        if latest := plans.select_related("edition").first():
            set_queryset(self, "document", Document.objects.filter(pk__in=plans.values("edition__document")))
            self.fields["document"].initial = latest.edition.document_id
            return
        documents = Document.objects.filter(kind=Document.Kind.ACTION_PLAN).exclude(
            pk__in=PlanYear.objects.exclude(first_day=None).values("edition__document")
        )
        if documents.exists():
            set_queryset(self, "document", documents)
        else:
            del self.fields["document"]
            _ask_for_board(self)

    def clean_start_year(self) -> int:
        raise_errors(years.validate_start_year(self.cleaned_data["start_year"]), code="duplicate_year")
        return self.cleaned_data["start_year"]


class StartPlanForm(BaseActionForm):
    intro = _DRAFT_INTRO

    title = forms.CharField(max_length=200, help_text="For example, “SEND reform plan” or “Priority action plan”.")
    starts_on = forms.DateField(label="Start date", widget=DayInput())
    ends_on = forms.DateField(label="End date", widget=DayInput())
    slug = forms.SlugField(
        label="Web address",
        max_length=60,
        required=False,
        help_text="The end of the web address, after /plan/. Leave blank to use the title.",
    )

    def configure(self, about: PlanYear) -> None:
        _ask_for_board(self)
        self.order_fields(["title", "starts_on", "ends_on", "overseen_by"])


class YearForm(ActionModelForm):
    update_interval_days = forms.IntegerField(
        label="Days between progress updates",
        min_value=7,
        max_value=366,
        help_text="Until the plan’s first reporting round, owners with an account are reminded this often.",
    )

    class Meta(ActionModelForm.Meta):
        model = PlanYear
        fields = ["title", "first_day", "last_day", "revision_reason", "summary", "update_interval_days"]
        help_texts = {"summary": "Shown at the top of the public plan page."}

    def configure(self, about: PlanYear) -> None:
        for name, is_asked in (
            ("title", not (about.is_annual or about.original_id or about.edition.passages.exists())),
            ("first_day", not (about.is_annual or about.original_id)),
            ("last_day", not about.is_annual),
            ("revision_reason", bool(about.original_id)),
        ):
            if is_asked:
                self.fields[name].required = True
            else:
                del self.fields[name]


class RevisionForm(BaseActionForm):
    intro = (
        "A revised plan can change priorities, targets and wording, and goes to the boards for approval. "
        "The current plan stays in force until then, and all progress is kept."
    )

    reason = forms.CharField(
        label="What is changing, and why",
        widget=textarea(3),
        help_text="Shown to the boards, and published with the revised plan.",
    )


class RestartForm(BaseActionForm):
    intro = "The plan’s priorities, actions and measures will move to a new draft."
