"""Rules for single values, shared by the actions and by the forms that show them beside a field."""

import re
from collections import Counter
from datetime import date
from decimal import Decimal

from django.core.exceptions import ValidationError
from django.db.models import Model
from django.utils import timezone
from django.utils.text import capfirst

from governance.documents.renaming import select_by_any_slug
from governance.indicators.values import MAX_VALUE, validate_value
from governance.models import Indicator, Measure, PlanYear, ReportingRound
from signpost.dates import format_date
from signpost.errors import ErrorDetail

START_YEARS = range(2000, 2100)


def validate_plan_dates(starts_on: date, ends_on: date) -> list[str]:
    if starts_on.year not in START_YEARS or ends_on.year not in START_YEARS:
        message = f"The dates must be between {START_YEARS[0]} and {START_YEARS[-1]}."
        return [ErrorDetail(message, code="year_out_of_range")]
    if ends_on <= starts_on:
        return [ErrorDetail("The end date must be after the start date.", code="ends_before_start")]
    return []


def validate_plan_slug(slug: str) -> list[str]:
    if not re.fullmatch(r"[-\w]+", slug, re.ASCII):
        return [ErrorDetail("Enter a web address of letters, numbers and hyphens.", code="invalid_slug")]
    if re.fullmatch(r"indicators|\d{4}-\d\d", slug) or select_by_any_slug(slug).exists():
        return [ErrorDetail(f"The web address “{slug}” is already in use. Enter a different one.", code="slug_taken")]
    return []


def validate_due_date(due_on: date, year: PlanYear) -> list[str]:
    if year.starts_on <= due_on <= year.ends_on:
        return []
    message = f"The due date must be between {format_date(year.starts_on)} and {format_date(year.ends_on)}."
    return [ErrorDetail(message, code="due_date_outside_year")]


def validate_round_open(round: ReportingRound | None) -> list[str]:
    if round and round.closed_on:
        message = f"The round “{round}” closed on {format_date(round.closed_on)}, so it cannot be changed."
        return [ErrorDetail(message, code="round_closed")]
    return []


def get_earliest_update_date(year: PlanYear) -> date:
    """Allow for a plan that is approved, and whose work starts, before its first day."""
    today = timezone.localdate()
    return min(year.starts_on, year.edition.effective_on or today, today)


def validate_update_date(dated: date, year: PlanYear) -> list[str]:
    today = timezone.localdate()
    earliest = get_earliest_update_date(year)
    if dated > today:
        return [ErrorDetail("The date must be today or in the past.", code="date_in_future")]
    if dated < earliest:
        return [ErrorDetail(f"The date must be on or after {format_date(earliest)}.", code="date_too_early")]
    return []


def validate_measure(measure: Measure, year: PlanYear) -> dict[str, list[str]]:
    """Return the errors in a measure's figures and dates, by field."""
    indicator = measure.indicator
    interim = [error for _, value in measure.dated_targets for error in validate_measure_value(value, indicator)]
    return {
        "baseline": validate_measure_value(measure.baseline, indicator),
        "target": validate_measure_value(measure.target, indicator),
        "interim_targets": interim + validate_target_dates(measure, year),
    }


def validate_target_dates(measure: Measure, year: PlanYear) -> list[str]:
    errors: list[str] = []
    for due_on, count in Counter(due_on for due_on, _ in measure.dated_targets).items():
        if not year.starts_on < due_on < year.ends_on:
            message = (
                f"The interim target for {format_date(due_on)} must be after the plan starts "
                f"({format_date(year.starts_on)}) and before it ends ({format_date(year.ends_on)})."
            )
            errors.append(ErrorDetail(message, code="target_outside_plan"))
        elif count > 1:
            errors.append(ErrorDetail(f"Give only one target for {format_date(due_on)}.", code="duplicate_target"))
    return errors


def validate_measure_value(value: float, indicator: Indicator) -> list[str]:
    if not abs(value) < MAX_VALUE:
        return [ErrorDetail("This number is too large.", code="number_too_large")]
    return validate_value(Decimal(str(value)), indicator.unit)


def validate_priority_number(number: int, year: PlanYear, *, exclude_pk: int | None = None) -> list[str]:
    if number < 1:
        return [ErrorDetail("The number must be 1 or more.", code="number_too_small")]
    taken = year.priorities.filter(number=number, is_removed=False).exclude(pk=exclude_pk or 0).exists()
    return [ErrorDetail(f"This plan already has a priority {number}.", code="number_taken")] if taken else []


def validate_fields(row: Model) -> list[str]:
    """Check the model's own rules, such as required fields and maximum lengths."""
    try:
        row.clean_fields(exclude=[field.name for field in row._meta.fields if field.is_relation])
    except ValidationError as error:
        labels = {field.name: capfirst(field.verbose_name) for field in row._meta.fields}
        return [
            ErrorDetail(f"{labels[name]}: {' '.join(messages)}", code="invalid_field")
            for name, messages in error.message_dict.items()
        ]
    return []
