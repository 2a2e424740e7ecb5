"""Public indicator pages, with their charts and downloads."""

from django.http import Http404, HttpRequest, HttpResponse, JsonResponse
from django.shortcuts import get_object_or_404
from django.utils import timezone
from django.views.decorators.cache import cache_control
from django.views.decorators.http import require_safe

from governance.indicators import charts, selectors, sparkline
from governance.indicators.values import LOCAL_RELEASE, to_number
from governance.models import Indicator, Priority, Reading
from governance.plan import measures
from governance.plan.public.views import list_plan_measures
from governance.plan.scorecard import get_scorecard
from governance.plan.selectors import revisions_of
from governance.ui.public.pages import Content, public_page, render_content
from governance.ui.public.slugs import get_by_slug
from signpost.dates import format_date
from signpost.exports import csv_export

CSV_COLUMNS = ["area_code", "area_name", "period", "value", "symbol", "unit", "source", "release", "kind"]


@public_page()
def index() -> Content:
    context = {"scorecard": get_scorecard(timezone.localdate()), "format_date": format_date, "sparkline": sparkline}
    return render_content("governance/indicators/index.html", context)


@public_page()
def detail(slug: str) -> Content:
    indicator = _get_indicator(slug)
    context = {
        "indicator": indicator,
        "series": selectors.get_series(indicator),
        "plan_measures": list_plan_measures(indicator),
    }
    return render_content("governance/indicators/indicator.html", context)


@require_safe
@cache_control(no_cache=True)
def chart(request: HttpRequest, slug: str) -> HttpResponse:
    series = selectors.get_series(_get_indicator(slug))
    if not series.has_chart:
        raise Http404
    svg = charts.render_chart(series, "svg", charts.choose_layout(request.GET))
    return HttpResponse(svg, content_type="image/svg+xml")


@require_safe
@cache_control(no_cache=True)
def measure_chart(request: HttpRequest, pk: int) -> HttpResponse:
    priority = get_object_or_404(Priority, measures=pk)
    if priority.year in revisions_of(priority.year):
        for progress in measures.for_priority(priority):
            if progress.measure.pk == pk:
                svg = progress.render_chart("svg", charts.choose_layout(request.GET))
                return HttpResponse(svg, content_type="image/svg+xml")
    raise Http404


@require_safe
def download_json(request: HttpRequest, slug: str) -> JsonResponse:
    indicator = _get_indicator(slug)
    readings = [_serialize(reading) for reading in selectors.iter_public_readings(indicator)]
    about = {"slug": slug, "title": indicator.title, "unit": indicator.unit, "source": _describe_source(indicator)}
    return JsonResponse(about | {"readings": readings})


@require_safe
def download_csv(request: HttpRequest, slug: str) -> HttpResponse:
    indicator = _get_indicator(slug)
    source = _describe_source(indicator)
    rows = (
        [code, name, period, None if value is None else to_number(value), symbol, indicator.unit, source, release, kind]
        for code, name, period, value, symbol, release, kind in selectors.iter_public_readings(indicator)
    )
    return csv_export.csv_response(f"{slug}.csv", CSV_COLUMNS, rows)


def _serialize(reading: selectors.PublicReading) -> dict[str, object]:
    data: dict[str, object] = {"area": reading.area_code, "period": reading.period}
    if reading.value is None:
        data |= {"value": None, "symbol": reading.symbol}
    else:
        data["value"] = to_number(reading.value)
    if reading.kind != Reading.Kind.ACTUAL:
        data["kind"] = reading.kind
    return data


def _get_indicator(slug: str) -> Indicator:
    indicator: Indicator = get_by_slug(slug, Indicator.objects.public())
    return indicator


def _describe_source(indicator: Indicator) -> str:
    if indicator.is_invented and "invented" not in indicator.source.lower():
        return f"{indicator.source} (invented example data)".strip()
    if indicator.import_column and indicator.readings.public().filter(release__startswith=LOCAL_RELEASE).exists():
        return f"{indicator.source} (with local figures entered by the council)".strip()
    return indicator.source
