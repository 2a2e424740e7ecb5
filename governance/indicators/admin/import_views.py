"""Import figures: one Department for Education table, a whole release, or a table of local figures."""

from collections.abc import Iterator
from contextlib import contextmanager, suppress
from dataclasses import asdict, dataclass
from datetime import date
from functools import cached_property
from typing import IO, Any

from django import forms
from django.db import transaction
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404
from django.urls import reverse
from django.utils import timezone

from governance.exceptions import raise_if_errors
from governance.indicators import actions, areas, defaults
from governance.indicators.admin.forms import ImportForm, ReleaseForm, ReplaceForm, UploadForm
from governance.indicators.imports import dfe, release, table
from governance.indicators.imports.actions import (
    FIGURES_CHANGED,
    Figure,
    check_figures,
    get_latest_version,
    save_figures,
    validate_unchanged,
)
from governance.indicators.imports.dfe import Extract
from governance.indicators.permissions import validate_editor
from governance.indicators.values import format_reading, format_value, is_small_count
from governance.models import Indicator
from governance.ui.base import read_only_view
from governance.ui.import_view import GovernanceImportView
from signpost.exports.csv_export import csv_response
from signpost.inputs import limits
from signpost.inputs.exceptions import UnreadableInputError
from signpost.inputs.import_view import ImportResult
from signpost.inputs.uploads import FileSizeValidator
from signpost.screens.action_view import Crumb

PREVIEW_ROWS = 12


class IndicatorImportView(GovernanceImportView):
    """An import whose preview lapses when any indicator or figure changes."""

    def get(self, request: HttpRequest, **kwargs: Any) -> HttpResponse:
        self.version = get_latest_version()
        return super().get(request, **kwargs)

    def get_preview_key(self, options: forms.Form) -> str:
        return f"{self.version} {super().get_preview_key(options)}"

    def render(self, *args: Any, **context: Any) -> HttpResponse:
        confirmed = self.request.POST.get("confirm")
        if confirmed and "form" in context and not confirmed.startswith(f"{self.version} "):
            self.warnings.insert(0, FIGURES_CHANGED)
        return super().render(*args, **context)

    @contextmanager
    def lock_figures(self, *, dry_run: bool = False) -> Iterator[None]:
        """Take the write lock, and refuse if a figure was saved while the file was being read. A preview only reads."""
        if dry_run:
            yield
            return
        with transaction.atomic():
            raise_if_errors(validate_unchanged(self.version))
            yield


class ReadingsImportView(IndicatorImportView):
    """Upload a table, choose its column and filters, preview, then confirm."""

    page_title = "Import a DfE table"
    intro = "Upload a table from Explore Education Statistics as published."
    template_name = "governance/admin/indicators/import.html"
    form_class = UploadForm
    confirm_label = "Import readings"
    viewset: Any = None

    @cached_property
    def indicator(self) -> Indicator:
        return get_object_or_404(Indicator, pk=self.kwargs["pk"])

    def get_crumbs(self) -> list[Crumb]:
        return self.viewset.get_crumbs(self.indicator)

    def validate(self) -> list[str]:
        return validate_editor(self.indicator, by=self.by)

    def get_details(self, form: UploadForm) -> dict[str, Any]:
        return {"layout": asdict(form.layout)}

    def get_options_form(self, data: Any) -> ImportForm:
        return ImportForm(data, layout=dfe.Layout(**self.details["layout"]), indicator=self.indicator)

    def is_matched(self, options: ImportForm) -> bool:
        return options.repeats_last_import

    def run(self, file: IO[bytes], options: Any, *, dry_run: bool) -> ImportResult:
        extract = dfe.read_extract(file, column=options.cleaned_data["column"], filters=options.get_filters())
        doubt = dfe.describe_unit_doubt(extract, self.indicator)
        if doubt and not options.confirm_unit(self.indicator):
            raise UnreadableInputError(f"{doubt} Confirm or change the unit below.", code="unclear_unit")
        with self.lock_figures(dry_run=dry_run):
            self.counts = actions.import_readings(
                indicator=self.indicator,
                extract=extract,
                release=options.cleaned_data["release"],
                published_on=options.cleaned_data["published_on"],
                dry_run=dry_run,
                by=self.by,
            )
        url = reverse("indicators_admin:detail", args=[self.indicator.pk])
        return ImportResult(f"Readings for all areas: {self.counts}", url, _list_preview_rows(extract, self.indicator))


def _list_preview_rows(extract: dfe.Extract, indicator: Indicator) -> list[tuple[str, str, str]]:
    """List the council, its region and England, or the first rows if the council is not in the file."""
    shown = extract.observations
    council = areas.get_council()
    if council and (own := [figure for figure in shown if figure.area_code in areas.list_codes(council.code)]):
        codes = (*areas.list_codes(council.code), own[-1].region_code, areas.ENGLAND.code)
        shown = [figure for figure in shown if figure.area_code in codes]
    latest = sorted(shown, key=lambda figure: figure.period, reverse=True)[:PREVIEW_ROWS]
    return [(o.period.label, o.area_name, format_value(o.value, indicator.unit, o.symbol)) for o in latest]


@dataclass(frozen=True, slots=True)
class ReleasePreview:
    title: str
    period: str
    council: str
    england: str
    changes: actions.ImportResult


class AllIndicatorsImportView(IndicatorImportView):
    """An import that is not for one indicator. It needs the council's area."""

    def get_crumbs(self) -> list[Crumb]:
        return [("Indicators", reverse("indicators_admin:index"))]

    def validate(self) -> list[str]:
        return actions.validate_release_importer(self.by)


class ReleaseImportView(AllIndicatorsImportView):
    page_title = "Update national figures"
    template_name = "governance/admin/indicators/release.html"
    form_class = ReleaseForm
    confirm_label = "Update figures"
    source_url = defaults.SOURCE_URL

    def get_details(self, form: ReleaseForm) -> dict[str, Any]:
        published_on = form.cleaned_data["published_on"]
        return {"published_on": published_on.isoformat() if published_on else ""}

    def run(self, file: IO[bytes], options: Any, *, dry_run: bool) -> ImportResult:
        found = release.read_release(file)
        day = self.details["published_on"]
        published_on = date.fromisoformat(day) if day else None
        with self.lock_figures(dry_run=dry_run):
            results = actions.import_release(release=found, published_on=published_on, dry_run=dry_run, by=self.by)
        rows = []
        problems = list(found.unread)
        for (indicator, extract), result in zip(found.extracts, results, strict=True):
            if result.errors:
                problems.append((indicator, " ".join(result.errors)))
            else:
                rows.append(_build_release_row(indicator, extract, result))
        self.warnings += [
            f"“{indicator}” is left out. To update it, open the indicator and select “Import a DfE table”. {reason}"
            for indicator, reason in problems
        ]
        if any(result.kept for result in results):
            self.warnings.append("You already have a later release. Its figures are kept.")
        new = sum(result.new for result in results)
        revised = sum(result.revised for result in results)
        summary = f"{found.name}: {new:,} new and {revised:,} revised figures, for all councils and England"
        return ImportResult(summary, reverse("indicators_admin:index"), rows)


def _build_release_row(indicator: Indicator, extract: Extract, changes: actions.ImportResult) -> ReleasePreview:
    latest = max(observation.period for observation in extract.observations)
    figures = {
        observation.area_code: format_value(observation.value, indicator.unit, observation.symbol)
        for observation in extract.observations
        if observation.period == latest
    }

    def get_figure(area: areas.Area | None) -> str:
        codes = areas.list_codes(area.code) if area else ()
        return next((figures[code] for code in codes if code in figures), "Not in this file")

    return ReleasePreview(
        indicator.title, latest.label, get_figure(areas.get_council()), get_figure(areas.ENGLAND), changes
    )


@dataclass(frozen=True, slots=True)
class FigurePreview:
    figure: Figure
    value: str
    change: str
    visibility: str


@dataclass(frozen=True, slots=True)
class CheckedFile:
    figures: list[Figure]
    empty_rows: int
    warnings: list[str]


class FiguresForm(forms.Form):
    file = forms.FileField(
        label="CSV or Excel file",
        error_messages={"required": "Select a file."},
        validators=[FileSizeValidator(limits.MAX_GOVERNANCE_IMPORT_UPLOAD_BYTES, "Copy the figures to a new file.")],
    )


class FiguresUploadView(AllIndicatorsImportView):
    page_title = "Upload local figures"
    template_name = "governance/admin/indicators/upload.html"
    form_class = FiguresForm
    confirm_label = "Save figures"
    checked: CheckedFile | None = None

    def get_options_form(self, data: Any) -> ReplaceForm:
        with suppress(*self.error_classes), self.upload.open() as file:  # `run` reports these
            self.checked = self._check_file(file)
        return ReplaceForm(data, figures=self.checked.figures if self.checked else [])

    def _check_file(self, file: IO[bytes]) -> CheckedFile:
        warnings: list[str] = []
        rows = table.read(file, warn=warnings.append)
        figures = check_figures(rows=rows, by=self.by, warn=warnings.append)
        return CheckedFile(figures, len(rows) - len(figures), warnings)

    def run(self, file: IO[bytes], options: Any, *, dry_run: bool) -> ImportResult:
        checked = self.checked or self._check_file(file)
        self.warnings += checked.warnings
        kept_lines = options.list_kept_lines()
        figures = [figure for figure in checked.figures if figure.line not in kept_lines]
        if not dry_run:
            with self.lock_figures():
                save_figures(figures=figures, by=self.by)
        new = sum(figure.old is None for figure in figures)
        changed = sum(figure.is_changed for figure in figures)
        summary = f"Figures: {new:,} new, {changed:,} changed, {len(figures) - new - changed:,} unchanged"
        if kept_lines:
            summary += f", {len(kept_lines):,} left out"
        if checked.empty_rows:
            summary += f", {checked.empty_rows:,} not filled in"
        return ImportResult(
            summary, reverse("indicators_admin:index"), [_build_figure_row(figure) for figure in figures]
        )


def _build_figure_row(figure: Figure) -> FigurePreview:
    value = format_value(figure.new.value, figure.indicator.unit)
    return FigurePreview(figure, value, _describe_change(figure), _describe_visibility(figure))


def _describe_change(figure: Figure) -> str:
    if figure.old is None:
        return "New"
    return f"Replaces {format_reading(figure.old, figure.indicator.unit)}" if figure.is_changed else "Unchanged"


def _describe_visibility(figure: Figure) -> str:
    if not figure.indicator.is_public:
        return "No, the indicator is private"
    if figure.new.is_private:
        return "No, until you publish the forecast"
    if is_small_count(figure.new.value, figure.indicator.unit):
        return "Shown as “Suppressed”, because it is under 5"
    return "Yes"


@read_only_view
def download_template(request: HttpRequest) -> HttpResponse:
    return csv_response("local-figures.csv", table.HEADINGS, table.list_template_rows(timezone.localdate()))
