"""Demo indicators: real Department for Education figures, and invented local ones."""

import csv
from collections.abc import Iterable, Iterator
from datetime import date
from decimal import Decimal
from itertools import cycle
from typing import Any

from django.utils import timezone

from cms.launch.demo.governance.steps import COMMAND, INVENTED, get_person
from governance.indicators import actions
from governance.indicators.areas import Area
from governance.indicators.defaults import DEFAULT_INDICATORS, DefaultIndicator
from governance.indicators.imports import dfe
from governance.indicators.periods import Period, list_periods, parse_period
from governance.indicators.values import parse_value
from governance.models import Indicator, Reading
from signpost.resources import package_path

Frequency = Indicator.Frequency
Unit = Indicator.Unit
Question = Indicator.Question
Direction = Indicator.Direction

COVENTRY = Area("E08000026", "Coventry", region_code="E12000005")
# Figures from the release below, © Crown copyright, under the Open Government Licence v3.0. See NOTICES.md.
_STATISTICS = package_path("cms.launch.demo", "data") / "ehc_statistics.csv"
RELEASE = "Education, health and care plans, reporting year 2025"
RELEASED_ON = date(2025, 6, 26)
FIRST_INVENTED_YEAR = 2019
# One for each priority, in order: its frequency, unit, and figures up to the last period that has ended.
LOCAL = (
    (
        "speech-therapy-wait",
        "Weeks that under-5s wait for speech and language therapy",
        "The average wait from referral to a first appointment, for children seen in each quarter.",
        (Frequency.QUARTERLY, Unit.NUMBER, [31, 32, 32, 31, 30.5, 29, 28.5]),
    ),
    (
        "staff-trained",
        "Schools and nurseries with staff trained in inclusive practice",
        "The percentage of settings where at least two staff have completed the partnership’s training.",
        (Frequency.TERMLY, Unit.PERCENT, [31, 34, 36, 43, 51, 58]),
    ),
    (
        "send-attendance",
        "School attendance of pupils with SEND in mainstream schools",
        "The percentage of sessions attended each term by pupils with an EHC plan or SEN support.",
        (Frequency.TERMLY, Unit.PERCENT, [88.4, 88.1, 88, 88.9, 89.2, 89.6]),
    ),
    (
        "out-of-city-placements",
        "Pupils placed in special schools outside the city",
        "Pupils with an EHC plan who attend a special school outside the city, at the end of each quarter.",
        (Frequency.QUARTERLY, Unit.COUNT, [188, 199, 210, 214, 217, 218, 220]),
    ),
    (
        "inclusive-activities",
        "Inclusive clubs and activities running each month",
        "Clubs and activities that ran at least one session for children and young people with SEND in the month.",
        (Frequency.MONTHLY, Unit.COUNT, [39, 41, 40, 42, 44, 43, 46, 48, 51, 52, 55, 57, 56, 59, 61, 63]),
    ),
    (
        "internship-employers",
        "Employers offering a supported internship",
        "Employers with at least one supported internship place, at the end of each quarter.",
        (Frequency.QUARTERLY, Unit.COUNT, [11, 12, 12, 14, 15, 18, 19]),
    ),
)

# The scorecard's heading and direction for each invented indicator.
SCORECARD = {
    "speech-therapy-wait": (Question.WAITING, Direction.LOWER),
    "staff-trained": (Question.OUTCOMES, Direction.HIGHER),
    "send-attendance": (Question.OUTCOMES, Direction.HIGHER),
    "out-of-city-placements": (Question.PLACES, Direction.LOWER),
    "inclusive-activities": (Question.OUTCOMES, Direction.HIGHER),
    "internship-employers": (Question.OUTCOMES, Direction.HIGHER),
    "specialist-demand": (Question.PLACES, Direction.NEITHER),
    "specialist-places": (Question.PLACES, Direction.NEITHER),
    "supported-internships": (Question.OUTCOMES, Direction.HIGHER),
    "high-needs-budget": (Question.MONEY, Direction.NEITHER),
    "high-needs-spending": (Question.MONEY, Direction.NEITHER),
}


def load() -> None:
    for default in DEFAULT_INDICATORS:
        indicator = Indicator.objects.filter(slug=default.slug).first() or default.build()
        indicator.projection_years = 3 if default.slug == "ehc-plans" else 0
        actions.save_indicator(indicator=indicator, by=COMMAND)
        observations = _read_statistics(default)
        extract = dfe.Extract(indicator.import_column, indicator.import_filters, list(observations))
        actions.import_readings(
            indicator=indicator, extract=extract, release=RELEASE, published_on=RELEASED_ON, by=COMMAND
        )
    _load_yearly()
    _load_local()


def assign_owners() -> None:
    for (slug, *_), owner in zip(LOCAL, cycle(("owner", "member"))):
        indicator = Indicator.objects.get(slug=slug)
        indicator.owner = get_person(owner)
        actions.save_indicator(indicator=indicator, by=COMMAND)


def _read_statistics(default: DefaultIndicator) -> Iterator[dfe.Observation]:
    """Yield an indicator's figures. The table has a row for each indicator and area, and a column for each year."""
    rows = csv.DictReader(_STATISTICS.read_text(encoding="utf-8").splitlines())
    for row in rows:
        if row["indicator"] != default.slug:
            continue
        for year in filter(str.isdecimal, row):
            cell = row[year]
            if not cell:
                continue
            value = parse_value(cell)
            yield dfe.Observation(
                line=rows.line_num,
                level=_get_level(row["area_code"]),
                area_code=row["area_code"],
                area_name=row["area"],
                region_code=row["region_code"],
                dfe_code=row["dfe_code"],
                period=_get_period(default, int(year)),
                value=value,
                symbol=cell if value is None else "",
            )


def _get_level(area_code: str) -> str:
    levels = {"E92": Reading.Level.NATIONAL, "E12": Reading.Level.REGIONAL}
    return levels.get(area_code[:3], Reading.Level.LOCAL_AUTHORITY)


def _get_period(default: DefaultIndicator, year: int) -> Period:
    if default.file_name in ("caseload.csv", "work_based_placements.csv"):  # counted in January
        return parse_period(f"{year - 1}/{year}", "Academic year")
    return parse_period(str(year), "Calendar year")


def _load_local() -> None:
    today = timezone.localdate()
    for slug, title, definition, (frequency, unit, values) in LOCAL:
        ended = list_periods(frequency, date(today.year - 3, 1, 1), today)[:-1]
        readings = zip(ended[-len(values) :], values, strict=True)
        _create(readings, slug=slug, title=title, definition=definition, frequency=frequency, unit=unit)


def _load_yearly() -> None:
    demand = _invent(
        [980, 1040, 1130, 1210, 1330, 1460],
        "Academic year",
        slug="specialist-demand",
        title="Demand for specialist places",
        definition="Children and young people who need a specialist place.",
        projection_years=3,
    )
    _invent(
        [1000, 1040, 1100, 1160, 1240, 1320],
        "Academic year",
        slug="specialist-places",
        title="Specialist places",
        definition="Places in local special schools, specialist bases, alternative provision and specialist colleges.",
        compare_with=demand,
    )
    _invent(
        [22, 25, 33, 41, 48, 58],
        "Academic year",
        slug="supported-internships",
        title="Young people who start a supported internship",
        definition="Young people aged 16 to 24 with an EHC plan who start a supported internship in each academic year.",
    )
    budget = _invent(
        [38_000_000, 43_500_000, 49_000_000, 56_000_000, 62_500_000, 66_000_000],
        "Financial year",
        slug="high-needs-budget",
        title="High needs budget",
        definition="The money available each financial year for children and young people with high needs.",
        unit=Unit.POUNDS,
    )
    spending = _invent(
        [37_200_000, 42_100_000, 48_600_000, 56_400_000, 64_300_000, 70_200_000],
        "Financial year",
        slug="high-needs-spending",
        title="High needs spending",
        definition="Spending each financial year on children and young people with high needs, compared with the budget.",
        unit=Unit.POUNDS,
        compare_with=budget,
        is_compared_with_budget=True,
    )
    _add_open_years(budget, 72_000_000, 74_000_000)
    _add_open_years(spending, 78_500_000, 92_000_000)


def _add_open_years(indicator: Indicator, this_year: int, next_year: int) -> None:
    """Add this financial year and the next. This year's budget is an actual, and the rest are private forecasts."""
    today = timezone.localdate()
    [current] = list_periods("financial years", today, today)
    figures = ((current, this_year, ""), (current.add_years(1), next_year, Reading.Kind.FORECAST))
    for period, pounds, kind in figures:
        reading = actions.add_reading(
            indicator=indicator, area=COVENTRY, period=period, value=Decimal(pounds), kind=kind, by=COMMAND
        )
        reading.published_on = current.start
        reading.save(update_fields=["published_on"])


def _invent(values: list[int], year_type: str, **fields: Any) -> Indicator:
    years = enumerate(values, start=FIRST_INVENTED_YEAR)
    return _create(((parse_period(f"{year}/{year + 1}", year_type), value) for year, value in years), **fields)


def _create(readings: Iterable[tuple[Period, float]], **fields: Any) -> Indicator:
    question, direction = SCORECARD[fields["slug"]]
    indicator = Indicator(source=INVENTED, is_invented=True, question=question, direction=direction, **fields)
    actions.save_indicator(indicator=indicator, by=COMMAND)
    for period, value in readings:
        reading = actions.add_reading(
            indicator=indicator, area=COVENTRY, period=period, value=Decimal(str(value)), by=COMMAND
        )
        reading.published_on = period.end
        reading.save(update_fields=["published_on"])
    return indicator
