"""Forms for indicators, readings and imports."""

from datetime import date
from decimal import Decimal
from typing import Any

from django import forms
from django.urls import reverse
from django.utils import timezone
from django.utils.html import format_html
from django.utils.text import slugify

from governance.indicators import actions, forecasts, values
from governance.indicators.areas import Area, list_own_areas
from governance.indicators.imports import dfe, release
from governance.indicators.imports.actions import Figure
from governance.indicators.periods import Period, list_periods, parse_period
from governance.models import Indicator, Reading
from governance.ui.base_forms import ActionModelForm, BaseActionForm
from governance.ui.fields import DayInput, add_errors, selectable_people, set_choices, set_queryset
from signpost.forms.text_limits import TextLimitsMixin
from signpost.inputs import limits
from signpost.inputs.exceptions import UnreadableInputError
from signpost.inputs.uploads import FileSizeValidator

YEAR_TYPES = ("Academic year", "Financial year", "Calendar year")
MAX_PROJECTION_YEARS = 5
MAX_SLUG_LENGTH = 80
PAST_YEARS_OFFERED = 6
ANY = ""
KIND_CHOICES = [
    (Reading.Kind.ACTUAL.value, "Actual: a final figure, a count on a set day or an agreed budget"),
    (Reading.Kind.SO_FAR.value, "Figure so far: part of the period"),
    (Reading.Kind.FORECAST.value, "Forecast"),
]


class IndicatorForm(ActionModelForm):
    projection_years = forms.IntegerField(
        label="Years to project",
        min_value=0,
        max_value=MAX_PROJECTION_YEARS,
        initial=0,
        help_text="Extends the council’s recent trend in a straight line. Enter 0 for no projection.",
    )

    class Meta(ActionModelForm.Meta):
        model = Indicator
        error_messages = {"slug": {"unique": "Another indicator has this web address."}}
        fields = [
            "title",
            "slug",
            "definition",
            "unit",
            "frequency",
            "question",
            "direction",
            "owner",
            "source",
            "source_url",
            "caveats",
            "compare_with",
            "is_compared_with_budget",
            "projection_years",
            "is_public",
            "is_invented",
        ]
        help_texts = {
            "slug": "Used in the URL, for example ehc-plans. Leave it empty to use the title. It cannot be changed later.",
            "unit": "Counts of 1 to 4 are suppressed in public. Other units are never suppressed.",
            "frequency": "How often the council has a new figure.",
            "direction": "The scorecard uses this to call a change “better” or “worse”, unless the plan says which is.",
            "owner": "Asked for the figures in each reporting round of a plan that uses this indicator.",
            "caveats": "Shown to the public, for example a change in how the data is collected.",
            "compare_with": "Shown on the same chart, for example demand beside places. For spending, choose its budget.",
            "is_compared_with_budget": "The scorecard then shows each gap. Both must have the same frequency.",
        }

    def configure(self, about: Indicator) -> None:
        set_queryset(self, "owner", selectable_people())
        if about.pk:
            del self.fields["slug"]
        else:
            self.fields["slug"].required = False
            self.initial["is_public"] = False

    def clean_slug(self) -> str:
        title = self.cleaned_data.get("title", "")
        slug: str = self.cleaned_data["slug"] or slugify(title)[:MAX_SLUG_LENGTH]
        if title and not slug:
            raise forms.ValidationError("Enter a web address, such as ehc-plans.", code="required")
        return slug

    def clean_question(self) -> str:
        return self.cleaned_data["question"] or Indicator.Question.OTHER

    def clean(self) -> dict[str, Any]:
        data = self.cleaned_data
        if "unit" in data:
            proposed = Indicator(
                pk=self.about.pk,
                unit=data["unit"],
                frequency=data.get("frequency", ""),
                compare_with=data.get("compare_with"),
                is_compared_with_budget=data["is_compared_with_budget"],
            )
            add_errors(self, "unit", actions.validate_unit(proposed), code="invalid")
            add_errors(self, "compare_with", actions.validate_comparison(proposed), code="invalid")
        add_errors(
            self,
            "frequency",
            actions.validate_frequency(Indicator(pk=self.about.pk, frequency=data.get("frequency", ""))),
            code="invalid",
        )
        return super().clean()


class ValueForm(BaseActionForm):
    value = forms.CharField(max_length=30)
    kind = forms.ChoiceField(
        label="Type of figure",
        required=False,
        widget=forms.RadioSelect,
        help_text="Only an actual is judged against a target or compared with the figure before.",
    )
    publish = forms.BooleanField(
        label="Publish the forecast",
        required=False,
        help_text="Only officers and the board can see a forecast until you publish it. It is always labelled.",
    )

    def set_indicator(self, indicator: Indicator) -> None:
        self.indicator = indicator
        self.fields["value"].help_text = f"Unit: {indicator.get_unit_display()}"

    def clean_value(self) -> Decimal:
        try:
            value = values.parse_value(self.cleaned_data["value"])
        except ValueError:
            value = None
        if value is None:
            raise forms.ValidationError("Enter a number, such as 3477 or 63.4.", code="invalid")
        if errors := values.validate_value(value, self.indicator.unit):
            raise forms.ValidationError(errors[0], code="out_of_range")
        return value


class CorrectionForm(ValueForm):
    def configure(self, about: Reading) -> None:
        self.set_indicator(about.indicator)
        self.initial["value"] = "" if about.value is None else values.to_number(about.value)
        choices = list(KIND_CHOICES)
        if about.kind == Reading.Kind.PROVISIONAL:
            choices.append((about.kind, "Provisional: not checked yet"))
        set_choices(self, "kind", choices)
        self.initial["kind"] = about.kind
        self.initial["publish"] = about.kind == Reading.Kind.FORECAST and not about.is_private


class ReadingForm(ValueForm):
    area = forms.ChoiceField()
    year_type = forms.ChoiceField(label="Type of year", choices=[(name, name) for name in YEAR_TYPES])
    period = forms.CharField(label="Year", max_length=20, help_text="For example 2024/25, or 2024 for a calendar year.")
    field_order = ["area", "year_type", "period", "value"]

    def configure(self, about: Indicator) -> None:
        self.set_indicator(about)
        if forecasts.is_budget(about):
            set_choices(self, "kind", KIND_CHOICES)
            self.fields["kind"].initial = Reading.Kind.ACTUAL
        else:
            set_choices(self, "kind", [("", "Actual if the period has ended, or else a forecast"), *KIND_CHOICES])
        self.areas = {area.code: area for area in list_own_areas()}
        set_choices(self, "area", ((code, area.name) for code, area in self.areas.items()))
        if about.frequency:
            today = timezone.localdate()
            periods = list_periods(about.frequency, date(today.year - PAST_YEARS_OFFERED, 1, 1), today)
            by_label = {period.label: period for period in reversed(periods)}
            choices = [("", "Choose a period"), *((label, label) for label in by_label)]
            self.fields["period"] = forms.TypedChoiceField(choices=choices, coerce=by_label.get)
            del self.fields["year_type"]
        elif last := self.indicator.readings.last():
            self.fields["year_type"].initial = (
                Period(last.period_start, last.period).kind.capitalize().removesuffix("s")
            )

    def clean_area(self) -> Area:
        return self.areas[self.cleaned_data["area"]]

    def clean(self) -> dict[str, Any]:
        data = self.cleaned_data
        if not {"area", "year_type", "period"} & self.errors.keys():
            try:
                if "year_type" in data:
                    data["period"] = parse_period(data["period"], data.pop("year_type"))
                errors = actions.validate_new_period(indicator=self.indicator, area=data["area"], period=data["period"])
            except ValueError as error:
                errors = [str(error)]
            add_errors(self, "period", errors, code="invalid")
        return data


class DeleteReadingForm(BaseActionForm):
    intro = "The reading will be removed from charts, downloads and new reports. The history will record this."


def _build_publication_date_field() -> forms.DateField:
    return forms.DateField(
        label="Publication date",
        required=False,
        widget=DayInput(),
        help_text="Reports dated before this leave out the latest figures. If you leave it blank, it is today.",
    )


class ReleaseForm(forms.Form):
    file = forms.FileField(
        label="ZIP file",
        error_messages={"required": "Select a file."},
        validators=[FileSizeValidator(limits.MAX_INDICATOR_UPLOAD_BYTES, release.RIGHT_FILE)],
    )
    published_on = _build_publication_date_field()


class ReplaceForm(TextLimitsMixin, forms.Form):
    """Ask about each uploaded figure that would end a private forecast, replace a national statistic, or is an odd size."""

    def __init__(self, data: Any, *, figures: list[Figure]) -> None:
        super().__init__(data)
        self.lines = {}
        for figure in figures:
            if figure.ends_private_forecast or figure.replaces_national_figure or figure.doubt:
                name = f"line_{figure.line}"
                self.lines[name] = figure.line
                self.fields[name] = _build_replace_field(figure)

    def list_kept_lines(self) -> list[int]:
        return [line for name, line in self.lines.items() if self.cleaned_data[name] == "keep"]


def _build_replace_field(figure: Figure) -> forms.ChoiceField:
    indicator = figure.indicator
    new = values.format_reading(figure.new, indicator.unit)
    is_public = indicator.is_public and not figure.new.is_private
    help_text = figure.doubt
    if figure.ends_private_forecast:
        help_text += " To update the forecast and keep it private, write “Forecast” in the file’s Type column."
    if figure.new.kind == Reading.Kind.ACTUAL:
        new = f"an actual of {new}"
    return forms.ChoiceField(
        label=f"{indicator}, {figure.period.label}",
        choices=[("keep", _describe_keeping(figure)), ("replace", f"Publish {new}" if is_public else f"Save {new}")],
        widget=forms.RadioSelect,
        help_text=help_text.strip(),
        error_messages={"required": "Choose which figure to use."},
    )


def _describe_keeping(figure: Figure) -> str:
    if figure.old is None:
        return "Leave this figure out"
    old = values.format_value(figure.old.value, figure.indicator.unit, figure.old.symbol)
    if figure.ends_private_forecast:
        return f"Keep the private forecast of {old}"
    if figure.replaces_national_figure:
        return f"Keep the Department for Education’s figure of {old}"
    return f"Keep {old}"


class UploadForm(forms.Form):
    file = forms.FileField(
        help_text=f"CSV or Excel, up to {limits.format_size(limits.MAX_INDICATOR_UPLOAD_BYTES)}.",
        validators=[
            FileSizeValidator(limits.MAX_INDICATOR_UPLOAD_BYTES, "Ask an administrator to use import_indicator.")
        ],
    )

    def clean_file(self) -> Any:
        file = self.cleaned_data["file"]
        try:
            self.layout = dfe.read_layout(file)
        except UnreadableInputError as error:
            raise forms.ValidationError(str(error), code="unreadable") from error
        return file


class ImportForm(TextLimitsMixin, forms.Form):
    """Choose the column and filters, starting from those of the last import, or else the table's totals."""

    intro = "Set the filters so that one row is left for each area and period. Rows are never added up."

    def __init__(self, *args: Any, layout: dfe.Layout, indicator: Indicator, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.filter_fields = {f"filter_{index}": heading for index, heading in enumerate(layout.filters)}
        self.fields["column"] = forms.ChoiceField(
            label="Column of figures",
            choices=[("", "Choose a column"), *((name, name) for name in layout.columns)],
            initial=dfe.find_label(indicator.import_column, layout.columns),
        )
        self.repeats_last_import = bool(self.fields["column"].initial)
        for name, heading in self.filter_fields.items():
            choices = [value for value in layout.filters[heading] if value]
            remembered = dfe.find_label(indicator.import_filters.get(heading, ""), choices)
            if heading in indicator.import_filters and not remembered:
                self.repeats_last_import = False
            self.fields[name] = forms.ChoiceField(
                label=f"Filter: {heading}",
                required=False,
                choices=[(ANY, "Any"), *((value, value) for value in choices)],
                initial=remembered or next(filter(dfe.TOTAL.match, choices), ANY),
            )
        self.fields["other_filter"] = forms.CharField(
            required=False,
            help_text="For a column or value that is not listed above, for example year_group=7.",
            initial=next((f"{k}={v}" for k, v in indicator.import_filters.items() if k in layout.columns), ""),
        )
        self.fields["release"] = forms.CharField(
            required=False,
            max_length=200,
            help_text="Shown with the figures, for example “Education, health and care plans, reporting year 2025”.",
        )
        self.fields["published_on"] = _build_publication_date_field()

    def confirm_unit(self, indicator: Indicator) -> bool:
        """Add a checkbox that confirms the unit of the chosen column, and return whether it was ticked."""
        column = self.cleaned_data["column"]
        self.fields["unit_confirmed_for"] = forms.MultipleChoiceField(
            label="Unit",
            required=False,
            choices=[(column, f"“{indicator.get_unit_display()}” is the right unit for {column}")],
            widget=forms.CheckboxSelectMultiple,
            help_text=format_html(
                'If the unit is wrong, <a href="{}" target="_blank">edit the indicator (opens in a new tab)</a>, '
                "then preview the import again.",
                reverse("indicators_admin:edit", args=[indicator.pk]),
            ),
        )
        self.order_fields(["column", "unit_confirmed_for"])
        return self.data.get("unit_confirmed_for") == column

    def clean_other_filter(self) -> dict[str, str]:
        try:
            return dfe.parse_filters(filter(None, [self.cleaned_data["other_filter"]]))
        except UnreadableInputError as error:
            raise forms.ValidationError(str(error), code="invalid") from error

    def get_filters(self) -> dict[str, str]:
        data = self.cleaned_data
        return {heading: data[name] for name, heading in self.filter_fields.items() if data[name]} | data[
            "other_filter"
        ]
