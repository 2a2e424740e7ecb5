"""List and edit indicators and their readings."""

from typing import Any

from django.http import HttpRequest, HttpResponse
from django.urls import URLPattern, path, reverse
from wagtail.admin.viewsets.base import ViewSet

from governance.audit import timeline
from governance.indicators import actions, areas, defaults, selectors
from governance.indicators.admin import forms, import_views
from governance.indicators.permissions import validate_editor
from governance.indicators.series import Series
from governance.indicators.values import add_label, format_reading
from governance.models import Indicator, Person, Reading
from governance.ui.action_view import GovernanceActionView
from governance.ui.base import get_current_person, read_only_view, render_admin
from governance.ui.ledger_views import LedgerViewSet, ViewSetActionView, apply_changes
from signpost.screens.action_view import Crumb


class AddReadingView(ViewSetActionView):
    form_class = forms.ReadingForm
    action = staticmethod(actions.add_reading)
    page_title = "Add reading"
    button = "Save reading"

    def get_success_message(self) -> str:
        return _describe_saved(self.result, "Reading added")

    def get_blocking_errors(self) -> list[str]:
        return super().get_blocking_errors() or ([] if areas.get_council() else [areas.NO_COUNCIL])


class IndicatorViewSet(LedgerViewSet):
    model = Indicator
    name = "indicators_admin"
    url_prefix = "indicators"
    add_path = "add/"
    edit_path = "<int:pk>/edit/"
    form_class = forms.IndicatorForm
    list_display = list_export = ["title", "latest", "is_public", "is_invented"]
    export_headings = {"latest": "Latest local reading", "is_public": "Public", "is_invented": "Invented data"}
    search_fields = ["title", "definition"]
    index_template_name = "governance/admin/indicators/index.html"

    def validate(self, row: Indicator, by: Person) -> list[str]:
        return validate_editor(row, by=by)

    def save(self, row: Indicator | None, **values: Any) -> Indicator:
        by = values.pop("by")
        return actions.save_indicator(indicator=apply_changes(row or Indicator(), values), by=by)

    def get_index_context(self, request: HttpRequest, context: dict[str, Any]) -> dict[str, Any]:
        """Load the latest readings for all the rows at once."""
        series = selectors.load_series(context["object_list"], public=False)
        for row in context["object_list"]:
            row.latest = _describe_latest(series[row.pk])
        person = get_current_person(request)
        if person is None or validate_editor(by=person):
            return {}
        errors = actions.validate_release_importer(person)
        return {"can_upload": not errors, "upload_errors": errors}

    def get_row_url(self, row: Indicator, by: Person | None) -> str:
        return self.get_url("detail", row.pk)

    def get_crumbs(self, row: Indicator) -> list[Crumb]:
        return _get_crumbs(row)

    def get_success_url(self, row: Indicator, result: Any) -> str:
        return self.get_url("detail", row.pk or result.pk)

    def get_urlpatterns(self) -> list[URLPattern]:
        return [
            *super().get_urlpatterns(),
            path("release/", import_views.ReleaseImportView.as_view(), name="release"),
            path("figures/", import_views.FiguresUploadView.as_view(), name="figures"),
            path("figures/template.csv", import_views.download_template, name="figures-template"),
            path("<int:pk>/", read_only_view(self.detail), name="detail"),
            path("<int:pk>/readings/add/", AddReadingView.as_view(viewset=self), name="add-reading"),
            path("<int:pk>/import/", import_views.ReadingsImportView.as_view(viewset=self), name="upload"),
        ]

    def detail(self, request: HttpRequest, pk: int) -> HttpResponse:
        indicator = self.get_row(request, pk)
        council = areas.get_council()
        readings = indicator.readings.filter(selectors.filter_own_areas(council)).order_by("-period_start", "area_code")
        return render_admin(
            request,
            "governance/admin/indicators/detail.html",
            indicator.title,
            *super().get_crumbs(indicator),
            indicator=indicator,
            readings=[(reading, format_reading(reading, indicator.unit)) for reading in readings],
            other_readings=indicator.readings.count() - len(readings),
            warning="" if council else areas.NO_COUNCIL,
            is_national=bool(defaults.get_file_name(indicator)),
            can_edit=self.can_edit(indicator, get_current_person(request)),
            history=timeline.of_record(indicator),
        )


class ReadingView(GovernanceActionView):
    model = Reading

    def get_blocking_errors(self) -> list[str]:
        return validate_editor(self.object.indicator, by=self.by)

    def get_crumbs(self) -> list[Crumb]:
        return _get_crumbs(self.object.indicator)


class EditReadingView(ReadingView):
    form_class = forms.CorrectionForm
    action = staticmethod(actions.correct_reading)
    page_title = "Edit reading: {object}"
    button = "Save reading"

    def get_success_message(self) -> str:
        return _describe_saved(self.result, "Reading saved")


class DeleteReadingView(ReadingView):
    form_class = forms.DeleteReadingForm
    action = staticmethod(actions.delete_reading)
    page_title = "Delete reading: {object}"
    button = "Delete reading"
    success_message = "Reading deleted."


class ReadingViewSet(ViewSet):
    name = "readings_admin"
    url_prefix = "indicators/readings"

    def get_urlpatterns(self) -> list[URLPattern]:
        return [
            path("<int:pk>/edit/", EditReadingView.as_view(), name="correct"),
            path("<int:pk>/delete/", DeleteReadingView.as_view(), name="delete"),
        ]


def _describe_latest(series: Series) -> str:
    line = series.council
    points = [point for point in (line.latest, line.latest_estimate) if point] if line else []
    texts = [f"{add_label(point.text, point.label)} in {point.period.label}" for point in points]
    return ", then ".join(texts) or "No local readings"


def _describe_saved(reading: Reading, done: str) -> str:
    return f"{add_label(done, reading.label)}."


def _get_crumbs(indicator: Indicator) -> list[Crumb]:
    crumbs = [("Indicators", reverse("indicators_admin:index"))]
    if indicator.pk:
        crumbs.append((indicator.title, reverse("indicators_admin:detail", args=[indicator.pk])))
    return crumbs
