"""The usual SEND indicators, each set up to import from the DfE's “Education, health and care plans” release."""

from dataclasses import dataclass

from governance.indicators.values import Unit
from governance.models import Indicator

SOURCE = "Department for Education, Education, health and care plans (Open Government Licence v3.0)"
SOURCE_URL = "https://explore-education-statistics.service.gov.uk/find-statistics/education-health-and-care-plans"
SERIES_BREAK = (
    "From the 2023 return, councils report each person instead of totals. Take care when comparing with earlier years."
)
# The `breakdown` of each file's total rows.
TOTALS = {
    "caseload.csv": "All EHC plans",
    "requests.csv": "All requests for EHC needs assessments",
    "timeliness_20_week.csv": "All EHC plans issued",
    "annual_reviews.csv": "All annual reviews",
    "work_based_placements.csv": "All work based placements",
}


@dataclass(frozen=True, slots=True)
class DefaultIndicator:
    slug: str
    title: str
    definition: str
    unit: str
    file_name: str
    column: str
    question: str = Indicator.Question.OTHER
    direction: str = Indicator.Direction.NEITHER

    def build(self) -> Indicator:
        return Indicator(
            slug=self.slug,
            title=self.title,
            definition=self.definition,
            unit=self.unit,
            question=self.question,
            direction=self.direction,
            source=SOURCE,
            source_url=SOURCE_URL,
            caveats=SERIES_BREAK,
            import_column=self.column,
            import_filters=dict.fromkeys(("breakdown_topic", "breakdown"), TOTALS[self.file_name]),
        )


EHC_PLANS_WITHIN_20_WEEKS = "ehc-plans-within-20-weeks"
EHC_REFUSAL_APPEALS = "ehc-refusal-appeals"

DEFAULT_INDICATORS = (
    DefaultIndicator(
        "ehc-plans",
        "Children and young people with an EHC plan",
        "Education, health and care (EHC) plans that the council maintains for people aged 0 to 25, "
        "counted in January of each academic year.",
        Unit.COUNT,
        "caseload.csv",
        "ehcplans",
        question=Indicator.Question.DEMAND,
    ),
    DefaultIndicator(
        "ehc-plans-mainstream",
        "EHC plans in mainstream schools",
        "The percentage of children and young people with an education, health and care (EHC) plan who attend a "
        "mainstream school, in January of each academic year.",
        Unit.PERCENT,
        "caseload.csv",
        "mainstream_total_pc",
        question=Indicator.Question.PLACES,
    ),
    DefaultIndicator(
        "ehc-plans-special",
        "EHC plans in special schools",
        "The percentage of children and young people with an education, health and care (EHC) plan who attend a "
        "special school, in January of each academic year.",
        Unit.PERCENT,
        "caseload.csv",
        "special_total_pc",
        question=Indicator.Question.PLACES,
    ),
    DefaultIndicator(
        "ehc-requests",
        "Requests for an EHC needs assessment",
        "Requests for an education, health and care (EHC) needs assessment received in each calendar year.",
        Unit.COUNT,
        "requests.csv",
        "requests_received_in_year",
        question=Indicator.Question.DEMAND,
    ),
    DefaultIndicator(
        "ehc-requests-refused",
        "Requests for assessment that were refused",
        "The percentage of each calendar year’s requests for an education, health and care (EHC) needs assessment "
        "where the council decided not to assess.",
        Unit.PERCENT,
        "requests.csv",
        "request_not_assess_pc",
        question=Indicator.Question.DEMAND,
    ),
    DefaultIndicator(
        EHC_PLANS_WITHIN_20_WEEKS,
        "EHC plans issued within 20 weeks",
        "The percentage of new education, health and care (EHC) plans issued within 20 weeks of the request, "
        "in each calendar year. It excludes cases where the law allows an exception to the time limit.",
        Unit.PERCENT,
        "timeliness_20_week.csv",
        "PC_plans_issued_20_weeks_ex",
        question=Indicator.Question.WAITING,
        direction=Indicator.Direction.HIGHER,
    ),
    DefaultIndicator(
        "ehc-reviews-on-time",
        "Annual reviews decided on time",
        "The percentage of decisions after the annual review of an education, health and care (EHC) plan that were "
        "given within 4 weeks of the meeting, in each calendar year.",
        Unit.PERCENT,
        "annual_reviews.csv",
        "pc_decsion_4weeks",  # as the release spells it
        question=Indicator.Question.WAITING,
        direction=Indicator.Direction.HIGHER,
    ),
    DefaultIndicator(
        EHC_REFUSAL_APPEALS,
        "Appeals against a refusal to assess",
        "Each calendar year’s requests for an education, health and care (EHC) needs assessment that went to the "
        "SEND tribunal, as councils report them. The Tribunal’s own count of appeals can move the other way, "
        "so a fall here may not mean fewer appeals.",
        Unit.COUNT,
        "requests.csv",
        "tribunal_related_request",
        question=Indicator.Question.DEMAND,
    ),
    DefaultIndicator(
        "ehc-supported-internships",
        "Young people on a supported internship",
        "Young people with an education, health and care (EHC) plan who are on a supported internship, "
        "counted in January of each academic year.",
        Unit.COUNT,
        "work_based_placements.csv",
        "open_supp_intern",
        question=Indicator.Question.OUTCOMES,
        direction=Indicator.Direction.HIGHER,
    ),
)


def get_file_name(indicator: Indicator) -> str:
    """Return the name of the DfE file that has the indicator's column, or "" if it is not known."""
    column = indicator.import_column.casefold()
    return next((default.file_name for default in DEFAULT_INDICATORS if default.column.casefold() == column), "")
