"""The lead officer's tasks: upload the Department for Education's figures, and replace forecasts with actuals."""

from collections.abc import Iterator
from datetime import date

from django.urls import reverse

from governance.indicators.imports import release
from governance.indicators.periods import Period
from governance.indicators.values import LOCAL_RELEASE
from governance.models import Reading
from governance.ui.home_tasks import Officer, Task


def get_tasks(officer: Officer) -> Iterator[Task]:
    if officer.led:
        yield from release_tasks(officer.on)
        yield from actual_tasks(officer.on)


def release_tasks(on: date) -> Iterator[Task]:
    url = reverse("indicators_admin:release")
    source = f"The Department for Education’s “{release.TITLE}”"
    year = release.get_release_year(on)
    if imported := list(release.get_imported_indicators()):
        if all(indicator.latest.year < year - 1 for indicator in imported):
            yield Task(on, "Update the national figures", "Upload release", imported[0], url, f"{source} for {year}")
    elif first := release.get_national_indicators().first():
        context = f"{source} fills in the scorecard"
        yield Task(on, "Upload the national figures", "Upload release", first, url, context, is_set_up_step=True)


def actual_tasks(on: date) -> Iterator[Task]:
    """A forecast never becomes an actual by itself. The task names no figure or indicator, because it is emailed."""
    candidates = Reading.objects.exclude(kind=Reading.Kind.ACTUAL).filter(release__startswith=LOCAL_RELEASE)
    for reading in candidates.select_related("indicator"):
        if reading.kind == Reading.Kind.PROVISIONAL:
            title = "Say whether a figure is a forecast"
        elif Period(reading.period_start, reading.period).end < on:
            title = "Enter the actual figure"
        else:
            continue
        url = reverse("readings_admin:correct", args=[reading.pk])
        yield Task(on, title, "Edit reading", reading.indicator, url, context=f"{reading} ({reading.label})")
