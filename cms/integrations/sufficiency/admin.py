"""The Specialist places report, with its chart, map and download."""

from typing import Any

from django import forms
from django.http import Http404, HttpRequest, HttpResponse, JsonResponse
from django.shortcuts import render
from django.urls import reverse
from django.views.decorators.http import require_safe
from wagtail.admin.auth import user_passes_test

from cms.integrations.sufficiency import actions
from governance.indicators.charts import choose_layout, draw_bars
from governance.indicators.selectors import load_series
from governance.ui.action_view import GovernanceActionView
from governance.ui.base import can_view_governance, get_blocking_errors, get_current_person
from localoffer.maps.markers import build_markers, load_listings
from localoffer.maps.views import map_response
from localoffer.models import School, SchoolImport
from localoffer.schools import sufficiency
from signpost.exports.csv_export import csv_response
from signpost.screens.action_view import Crumb, build_breadcrumbs

CSV_COLUMNS = ("URN", "School", "Provision", "Phase", "Needs", "Specialist places", "Pupils in specialist places")


def can_view(user: Any) -> bool:
    return can_view_governance(user) or user.has_perm("localoffer.change_service")


@user_passes_test(can_view)
@require_safe
def index(request: HttpRequest) -> HttpResponse:
    school_import = SchoolImport.objects.current()
    schools = _list_schools()
    total = sufficiency.add_up(schools)
    context: dict[str, Any] = {
        "header_title": actions.TITLE,
        "header_icon": "table",
        "breadcrumbs_items": build_breadcrumbs(actions.TITLE),
        "school_import": school_import,
        "total": total,
        "rows": [*sufficiency.add_up_by_provision(schools), total],
        "needs": sufficiency.count_by_need(schools),
        "missing": [school for school in schools if None in (school.specialist_places, school.specialist_pupils)],
    }
    if school_import and can_view_governance(request.user):
        proposal = actions.propose_reading(school_import)
        indicator = proposal.indicator
        context |= {
            "proposal": proposal,
            "latest": load_series([indicator], public=False)[indicator.pk].latest if indicator.pk else None,
            "errors": get_blocking_errors(actions.validate_reading, by=get_current_person(request), proposal=proposal),
        }
    return render(request, "wagtailadmin/sufficiency/index.html", context)


@user_passes_test(can_view)
@require_safe
def chart(request: HttpRequest) -> HttpResponse:
    rows = tuple(
        (row.label, (row.compared_places, row.pupils))
        for row in sufficiency.add_up_by_provision(_list_schools())
        if row.compared_places is not None and row.pupils is not None
    )
    if not rows:
        raise Http404
    svg = draw_bars(("Places", "Pupils"), rows, choose_layout(request.GET))
    return HttpResponse(svg, content_type="image/svg+xml")


@user_passes_test(can_view)
@require_safe
def markers(request: HttpRequest) -> JsonResponse:
    notes = {school.service_id: _describe_figures(school) for school in _list_schools()}
    return map_response(build_markers(load_listings(notes), notes=notes), considered=len(notes), noun="location")


@user_passes_test(can_view)
@require_safe
def download(request: HttpRequest) -> HttpResponse:
    rows = (
        (
            school.urn,
            school.service.name,
            provision.label,
            school.get_phase_display(),
            ", ".join(school.needs),
            school.specialist_places,
            school.specialist_pupils,
        )
        for school in _list_schools()
        if (provision := sufficiency.classify_provision(school))
    )
    return csv_response("specialist-places.csv", CSV_COLUMNS, rows)


class RecordForm(forms.Form):
    shown = forms.CharField(required=False, widget=forms.HiddenInput)


class RecordView(GovernanceActionView):
    http_method_names = ["post"]
    page_title = "Add reading"
    form_class = RecordForm
    action = staticmethod(actions.record_places)
    subject = "school_import"
    success_message = "Reading added."

    def get_object(self) -> SchoolImport:
        school_import = SchoolImport.objects.current()
        if school_import is None:
            raise Http404
        return school_import

    def get_blocking_errors(self) -> list[str]:
        return actions.validate_reading(proposal=actions.propose_reading(self.object), by=self.by)

    def get_crumbs(self) -> list[Crumb]:
        return [(actions.TITLE, reverse("sufficiency:index"))]

    def get_success_url(self) -> str:
        return reverse("indicators_admin:detail", args=[self.result.indicator_id])


def _list_schools() -> list[School]:
    school_import = SchoolImport.objects.current()
    return sufficiency.list_specialist_schools(school_import.authority) if school_import else []


def _describe_figures(school: School) -> str:
    figures = {"specialist places": school.specialist_places, "pupils": school.specialist_pupils}
    return ", ".join(f"{name}: {'not known' if number is None else number}" for name, number in figures.items())
