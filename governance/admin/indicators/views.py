"""List and edit indicators and their readings."""

from collections.abc import Callable
from http import HTTPStatus
from typing import Any, cast

from django.forms import BaseForm
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404
from django.urls import reverse

from governance.admin.base import READ_ONLY_MESSAGE, Crumb, form_view, get_current_person, read_only_view, render_admin
from governance.admin.form_pages import apply_changes, post_data, process_form
from governance.admin.indicators.forms import DeleteReadingForm, IndicatorForm, ReadingForm, ValueForm
from governance.audit import timeline
from governance.indicators import actions, areas, selectors
from governance.indicators.values import format_value, to_number
from governance.models import Indicator, Person, Reading
from governance.permissions import validate_partnership_officer

NO_COUNCIL = (
    "The council’s area code is not set, so local figures cannot be shown or entered. "
    "Ask an administrator to add it under Settings."
)


@read_only_view
def index(request: HttpRequest) -> HttpResponse:
    return render_admin(
        request,
        "indicators/index",
        "Indicators",
        all_series=selectors.load_series(Indicator.objects.all(), public=False).values(),
        can_edit=not check_permission(get_current_person(request)),
    )


@read_only_view
def detail(request: HttpRequest, pk: int) -> HttpResponse:
    indicator = get_object_or_404(Indicator, pk=pk)
    council = areas.get_council()
    readings = indicator.readings.filter(selectors.filter_own_areas(council)).order_by("-period_start", "area_code")
    return render_admin(
        request,
        "indicators/detail",
        indicator.title,
        *get_crumbs(),
        indicator=indicator,
        readings=[(reading, format_value(reading.value, indicator.unit, reading.symbol)) for reading in readings],
        other_readings=indicator.readings.count() - len(readings),
        warning="" if council else NO_COUNCIL,
        can_edit=not check_permission(get_current_person(request)),
        history=timeline.of_record(indicator),
    )


@form_view
def edit(request: HttpRequest, by: Person | None, pk: int | None = None) -> HttpResponse:
    indicator = get_object_or_404(Indicator, pk=pk) if pk else Indicator()
    form = IndicatorForm(post_data(request), instance=indicator)
    return _handle_form(
        request,
        by,
        form,
        lambda actor, _: actions.save_indicator(indicator=apply_changes(form, indicator), by=actor),
        indicator,
        title="Edit indicator" if pk else "Add indicator",
        button="Save indicator",
        success="Indicator saved.",
    )


@form_view
def add_reading(request: HttpRequest, by: Person | None, pk: int) -> HttpResponse:
    indicator = get_object_or_404(Indicator, pk=pk)
    own_areas = areas.list_own_areas()
    return _handle_form(
        request,
        by,
        ReadingForm(post_data(request), indicator=indicator, areas=own_areas),
        lambda actor, data: actions.add_reading(indicator=indicator, by=actor, **data),
        indicator,
        title="Add reading",
        button="Save reading",
        success="Reading added.",
        blocker="" if own_areas else NO_COUNCIL,
    )


@form_view
def edit_reading(request: HttpRequest, by: Person | None, pk: int) -> HttpResponse:
    reading = get_object_or_404(Reading, pk=pk)
    initial = {"value": "" if reading.value is None else to_number(reading.value)}
    return _handle_form(
        request,
        by,
        ValueForm(post_data(request), indicator=reading.indicator, initial=initial),
        lambda actor, data: actions.correct_reading(reading=reading, value=data["value"], by=actor),
        reading.indicator,
        title=f"Edit reading: {reading}",
        button="Save reading",
        success="Reading saved.",
    )


@form_view
def delete_reading(request: HttpRequest, by: Person | None, pk: int) -> HttpResponse:
    reading = get_object_or_404(Reading, pk=pk)
    return _handle_form(
        request,
        by,
        DeleteReadingForm(post_data(request)),
        lambda actor, _: actions.delete_reading(reading=reading, by=actor),
        reading.indicator,
        title=f"Delete reading: {reading}",
        button="Delete reading",
        success="Reading deleted.",
    )


def check_permission(by: Person | None) -> list[str]:
    return validate_partnership_officer(by) if by else [READ_ONLY_MESSAGE]


def get_crumbs(indicator: Indicator | None = None) -> list[Crumb]:
    crumbs = [("Indicators", reverse("indicators_admin:index"))]
    if indicator and indicator.pk:
        crumbs.append((indicator.title, reverse("indicators_admin:detail", args=[indicator.pk])))
    return crumbs


def _handle_form(
    request: HttpRequest,
    by: Person | None,
    bound_form: BaseForm,
    save: Callable[[Person, dict[str, Any]], object],
    indicator: Indicator,
    *,
    title: str,
    button: str,
    success: str,
    blocker: str = "",
) -> HttpResponse:
    """Process an indicator's form. A submission from someone who may not make it gets a 403 response."""
    blocking_errors = check_permission(by) or ([blocker] if blocker else [])
    response = process_form(
        request,
        bound_form,
        lambda **data: save(cast(Person, by), data),
        title=title,
        crumbs=get_crumbs(indicator),
        blocking_errors=blocking_errors,
        button=button,
        success=success,
        next_url=lambda _: reverse("indicators_admin:detail", args=[indicator.pk]),
    )
    if blocking_errors and bound_form.is_bound:
        response.status_code = HTTPStatus.FORBIDDEN
    return response
