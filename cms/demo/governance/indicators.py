"""Demo indicators: real Department for Education figures, and invented ones for places and spending."""

from datetime import date
from decimal import Decimal
from typing import Any

from governance.indicators import actions, dfe
from governance.indicators.areas import Area
from governance.indicators.periods import parse_period
from governance.ledger.actors import Command
from governance.models import Indicator
from signpost.resources import package_path

BY = Command("demo")
COVENTRY = Area("E08000026", "Coventry", region_code="E12000005")
FILES = package_path("cms.demo", "data") / "dfe"
RELEASE = "Education, health and care plans, reporting year 2025"
RELEASED_ON = date(2025, 6, 26)
SOURCE = "Department for Education, Education, health and care plans (Open Government Licence v3.0)"
SOURCE_URL = "https://explore-education-statistics.service.gov.uk/find-statistics/education-health-and-care-plans"
SERIES_BREAK = (
    "From the 2023 return, councils report each person instead of totals. Take care when comparing with earlier years."
)
INVENTED = "Invented for the demonstration"
FIRST_INVENTED_YEAR = 2019


def load() -> None:
    _import(
        "caseload.csv",
        column="ehcplans",
        breakdown="All EHC plans",
        slug="ehc-plans",
        title="Children and young people with an EHC plan",
        definition="Education, health and care (EHC) plans that the council maintains for people aged 0 to 25, "
        "counted in January of each academic year.",
        projection_years=3,
    )
    _import(
        "requests.csv",
        column="requests_received_in_year",
        breakdown="All requests for EHC needs assessments",
        slug="ehc-requests",
        title="Requests for an EHC needs assessment",
        definition="Requests for an education, health and care (EHC) needs assessment received in each calendar year.",
    )
    _import(
        "timeliness_20_week.csv",
        column="PC_plans_issued_20_weeks_ex",
        breakdown="All EHC plans issued",
        slug="ehc-plans-within-20-weeks",
        title="EHC plans issued within 20 weeks",
        definition="The percentage of new education, health and care (EHC) plans issued within 20 weeks of the request, "
        "in each calendar year. It excludes cases where the law allows an exception to the time limit.",
        unit=Indicator.Unit.PERCENT,
    )
    demand = _invent(
        [980, 1040, 1130, 1210, 1330, 1460],
        "Academic year",
        slug="specialist-demand",
        title="Demand for specialist places",
        definition="Children and young people who need a place in a special school or enhanced resource centre.",
        projection_years=3,
    )
    _invent(
        [1000, 1040, 1100, 1160, 1240, 1320],
        "Academic year",
        slug="specialist-places",
        title="Specialist places",
        definition="Publicly funded places in local special schools and enhanced resource centres, compared with demand.",
        compare_with=demand,
    )
    _invent(
        [22, 25, 33, 41, 48, 58],
        "Academic year",
        slug="supported-internships",
        title="Young people on a supported internship",
        definition="Young people aged 16 to 24 with an EHC plan who start a supported internship in each academic year.",
    )
    budget = _invent(
        [38_000_000, 43_500_000, 49_000_000, 56_000_000, 62_500_000, 66_000_000],
        "Financial year",
        slug="high-needs-budget",
        title="High needs budget",
        definition="The money available each financial year for children and young people with high needs.",
        unit=Indicator.Unit.POUNDS,
    )
    _invent(
        [37_200_000, 42_100_000, 48_600_000, 56_400_000, 64_300_000, 70_200_000],
        "Financial year",
        slug="high-needs-spending",
        title="High needs spending",
        definition="Spending each financial year on children and young people with high needs, compared with the budget.",
        unit=Indicator.Unit.POUNDS,
        compare_with=budget,
    )


def _import(name: str, *, column: str, breakdown: str, **fields: Any) -> None:
    with (FILES / name).open("rb") as file:
        extract = dfe.read_extract(file, column=column, filters={"breakdown_topic": breakdown, "breakdown": breakdown})
    indicator = Indicator(source=SOURCE, source_url=SOURCE_URL, caveats=SERIES_BREAK, **fields)
    actions.import_readings(indicator=indicator, extract=extract, release=RELEASE, published_on=RELEASED_ON, by=BY)


def _invent(values: list[int], year_type: str, **fields: Any) -> Indicator:
    indicator = actions.save_indicator(indicator=Indicator(source=INVENTED, is_invented=True, **fields), by=BY)
    for year, value in enumerate(values, start=FIRST_INVENTED_YEAR):
        period = parse_period(f"{year}/{year + 1}", year_type)
        actions.add_reading(indicator=indicator, area=COVENTRY, period=period, value=Decimal(value), by=BY)
    return indicator
