"""The plain fields of a listing, and where each one appears.

Labels, types and choices come from the model. docs/contributing.md explains how to add a field.
"""

from dataclasses import KW_ONLY, dataclass
from datetime import date
from functools import cached_property
from typing import Any, Literal

from django.core.validators import MaxValueValidator, MinValueValidator
from django.db import models
from django.utils.text import capfirst

from localoffer.lib.values.waits import MAX_WEEKS
from localoffer.models import Kind, Service
from localoffer.models.fields import Lines, OldUrls, Ticks
from signpost.dates import format_date

Section = Literal[
    "summary", "ages", "booking", "contact",  # always open
    "cost", "status", "eligibility", "referral", "admissions", "waiting", "delivery", "about", "other",
]  # fmt: skip
Page = Literal["about", "for", "asking", "where", "times", "cost", "access", "contact", "questions"]
# Risk ranks for a wrong value, highest first. They order the moderators' queue.
CLOSED = 1
COST = 2
SAFETY = 3
OTHER = 4
TYPES = {
    models.CharField: "text",
    models.TextField: "long_text",
    models.URLField: "url",
    models.EmailField: "email",
    models.BooleanField: "boolean",
    models.PositiveIntegerField: "integer",
    models.FloatField: "age",  # the only decimals that a listing has
    models.DateField: "date",
    Ticks: "choices",
    Lines: "lines",
    OldUrls: "lines",
}


@dataclass(frozen=True)
class Question:
    """A question on the provider form. A change needs review unless `at_once`, or `trusted` and the provider is."""

    page: Page
    label: str
    hint: str = ""
    _: KW_ONLY
    at_once: bool = False
    trusted: bool = False
    harm: int = OTHER
    only_of: Kind | None = None  # ask only this type of listing, and any that already has an answer


@dataclass(frozen=True)
class ListingField:
    """A field of `Service`. Admin sections follow the model's order, and everything else the order of `FIELDS`."""

    name: str
    section: Section | None
    _: KW_ONLY
    same_row: bool = False  # beside the previous field on the admin form
    heading: str = ""  # on the public page; fields can share one
    subheading: str = ""
    question: Question | None = None
    api: str | None = "send.{name}"  # the path in Open Referral UK, which the API and every import use
    api_help: str = ""
    columns: tuple[str, ...] = ()  # spreadsheet headings to import from, besides the label
    column_code: str = ""  # the field's code in saved column mappings, if not its name
    exported: bool = False  # among the first columns of the admin's spreadsheet of listings
    maximum: int | None = None  # for imports and providers, if lower than the model's

    @cached_property
    def model_field(self) -> Any:
        return Service._meta.get_field(self.name)

    @cached_property
    def label(self) -> str:
        return capfirst(str(self.model_field.verbose_name))

    @cached_property
    def type(self) -> str:
        return "choice" if self.model_field.choices else TYPES[type(self.model_field)]

    @cached_property
    def choices(self) -> dict[str, str]:
        """The labels by code."""
        pairs = self.model_field.among if self.type == "choices" else self.model_field.flatchoices
        return {str(code): str(label) for code, label in pairs}

    @cached_property
    def limits(self) -> tuple[Any, Any]:
        """The lowest and highest values of a number."""
        rules = self.model_field.validators
        lowest = max(rule.limit_value for rule in rules if isinstance(rule, MinValueValidator))
        return lowest, self.maximum or min(rule.limit_value for rule in rules if isinstance(rule, MaxValueValidator))

    @cached_property
    def api_path(self) -> list[str]:
        return self.api.format(name=self.name).split(".") if self.api else []

    def format(self, value: Any) -> str:
        """Return a value as people read it."""
        match value:
            case None:
                return ""
            case bool():
                return "Yes" if value else "No"
            case date():
                return format_date(value)
            case float():
                return f"{value:g}"
            case list():
                return ", ".join(self.model_field.names(value) if self.type == "choices" else value)
        return self.choices.get(value, str(value))


def nest_by_api_path(values: dict[str, Any]) -> dict[str, Any]:
    """Arrange values, keyed by field name, as they are in an Open Referral UK service."""
    service: dict[str, Any] = {}
    for name, value in values.items():
        *parents, key = BY_NAME[name].api_path
        owner = service
        for parent in parents:
            owner = owner.setdefault(parent, {})
        owner[key] = value
    return service


# The `api` of a field that the standard itself has.
STANDARD = "{name}"
SELECT_ALL = "Select all that apply."

FIELDS = (
    ListingField("name", "summary", api=STANDARD, question=Question("about", "What is it called?")),
    ListingField("alternate_name", "about", api=STANDARD, columns=("alternate name", "also known as", "other name", "second name")),
    ListingField("also_called", "about", api_help="Other names families use."),
    ListingField("kind", "summary", same_row=True, api_help="How results are grouped.", columns=("listing type", "kind")),
    ListingField("status", "status", api=STANDARD),
    ListingField("is_about_danger", "status", api=None),
    ListingField("is_place_to_go", None, api=None),
    ListingField("drawing", None, api=None),
    ListingField(
        "description", "summary", api=STANDARD, columns=("description", "about", "details", "summary", "what we do", "what they do", "what it does", "what you do", "what happens there"),
        question=Question("about", "Description", "Describe it as you would to a parent on the phone. Short sentences are best."),
    ),
    ListingField(
        "alert", "status", api=STANDARD,
        question=Question("about", "Important notice for families", "This is shown at the top of your listing.", trusted=True),
    ),
    ListingField(
        "minimum_age", "ages", api=STANDARD, exported=True,
        question=Question("for", "Minimum age", "Leave blank if there is no minimum age."),
    ),
    ListingField(
        "maximum_age", "ages", same_row=True, api=STANDARD, exported=True,
        question=Question("for", "Maximum age", "Leave blank if there is no maximum age."),
    ),
    ListingField("maximum_age_with_plan", "eligibility"),
    ListingField(
        "eligibility_description", "eligibility", api=STANDARD, question=Question("for", "Who is it for?"),
        columns=("eligibility", "who for", "who is it for", "suitable for", "who it is for"), column_code="eligibility",
    ),
    ListingField("tier", "eligibility", api_help="Eligibility: universal, targeted, or after an assessment."),
    ListingField("short_break", "eligibility", same_row=True, api_help="Counts as a short break (2011 Regulations)."),
    ListingField("short_break_kinds", "eligibility", api_help="Types of short break. If absent, they are inferred from the schedules."),
    ListingField("diagnosis", "eligibility", question=Question("for", "Do you ask for a diagnosis?")),
    ListingField(
        "plan", "eligibility", same_row=True, api_help="Whether an EHC plan is needed.",
        question=Question("for", "Do you ask for an EHC plan?"),
    ),
    ListingField(
        "who_decides", "referral", heading="Who decides if you are eligible", api_help="Who decides whether a child is eligible.",
        question=Question(
            "for", "Who decides if a child or young person can have it?",
            "For example: “The SENCO and the council’s panel decide together.” Leave it empty if anybody can come.",
        ),
    ),
    ListingField(
        "referral", "referral", api_help="Who can make a referral.",
        question=Question("asking", "Who can make a referral?", SELECT_ALL),
    ),
    ListingField(
        "booking", "booking", api_help="Whether families must book, or can just turn up. Absent if unknown.",
        columns=("booking", "booking required", "booking needed", "booking essential", "is booking required", "need to book", "do you need to book", "pre-booking required"),
        question=Question("asking", "Do families need to book?", trusted=True),
    ),
    ListingField(
        "application_process", "waiting", api=STANDARD, question=Question("asking", "How do people apply, and what happens next?"),
        columns=("how to apply", "referral route", "how to book", "access", "how to get it"), column_code="application",
    ),
    ListingField(
        "admission_places", "admissions", heading="Getting a place",
        api="send.admission.places", api_help="How many places a school or setting has, and for whom.",
        question=Question(
            "asking", "How many places do you have, and for whom?", "Say how many are free, and from when.",
            trusted=True, only_of=Kind.SETTING,
        ),
    ),
    ListingField(
        "admission_process", "admissions", heading="Getting a place", subheading="How and when to apply",
        api="send.admission.process", api_help="How to apply for one, and by when.",
        question=Question("asking", "How do families apply for a place, and by when?", only_of=Kind.SETTING),
    ),
    ListingField("carer", "eligibility", question=Question("asking", "Does a parent or carer stay?", at_once=True, harm=SAFETY)),
    ListingField("waiting_open", "waiting", api="send.waiting.open"),
    ListingField("waiting_weeks", "waiting", same_row=True, api="send.waiting.weeks", maximum=MAX_WEEKS),
    ListingField("waiting_as_of", "waiting", same_row=True, api="send.waiting.as_of"),
    ListingField(
        "wait_time", "waiting", api=STANDARD,
        columns=("waiting time", "wait", "waiting list", "waiting times", "wait time", "waiting time weeks", "waiting time in weeks", "wait weeks", "wait in weeks", "weeks to wait"),
        column_code="wait",
        question=Question("asking", "Is there anything to add about the wait?", "To change the wait itself, use “Update availability”.", trusted=True),
    ),
    ListingField(
        "waiting_meanwhile", "waiting", heading="Support while you wait",
        api="send.waiting.meanwhile", api_help="What to do while waiting.",
        question=Question("asking", "What can they do while they wait?", trusted=True),
    ),
    ListingField("delivery", "delivery", question=Question("times", "Where does it happen?", SELECT_ALL, at_once=True)),
    ListingField("reach", "delivery", api_help="city: anyone in the area, wherever it is delivered."),
    ListingField("fees", "cost", api=STANDARD, question=Question("cost", "Is there any help with costs?", "For example, bursaries. Do not put a price here.", harm=COST)),
    ListingField("url", "contact", api=STANDARD, exported=True, question=Question("contact", "Your website")),
    ListingField("email", "contact", same_row=True, api=STANDARD, exported=True, question=Question("contact", "Email address for families")),
    ListingField("interpretation_services", "other", api=STANDARD),
    ListingField("accreditations", "other", api=STANDARD),
    ListingField("old_urls", None, api=None),
    ListingField("statutory", None, api_help="Codes of the coverage checklist it counts towards."),
)  # fmt: skip
BY_NAME = {field.name: field for field in FIELDS}
API_FIELDS = [field for field in FIELDS if field.api]
