"""The form for all the terms of one school year."""

from collections.abc import Iterable
from datetime import date
from typing import Any

from django import forms
from wagtail.admin.widgets import AdminDateInput

from localoffer.models import SchoolTerm
from localoffer.providers.form_fields import DayField
from localoffer.schedules.school_calendar import school_calendar
from signpost.dates import AcademicYear, format_date
from signpost.forms.staff import StaffFormMixin


def suggest_year(today: date) -> AcademicYear:
    """Return the next school year whose terms are missing or incomplete."""
    unknown = school_calendar().find_unknown_day(today, date.max) or today
    year = AcademicYear.containing(unknown)
    last_half_term = max(_get_usual_terms(year))
    is_summer_holiday = unknown > last_half_term and _is_in_term(last_half_term, SchoolTerm.objects.in_year(year))
    return AcademicYear(year.begins + 1) if is_summer_holiday else year


def _get_usual_terms(year: AcademicYear) -> dict[date, str]:
    """Return the name of each half term, by a day in the middle of it."""
    first = year.first.year
    second = year.last.year
    return {
        date(first, 10, 1): f"Autumn term {first}, first half",
        date(first, 12, 1): f"Autumn term {first}, second half",
        date(second, 1, 25): f"Spring term {second}, first half",
        date(second, 3, 10): f"Spring term {second}, second half",
        date(second, 5, 10): f"Summer term {second}, first half",
        date(second, 6, 25): f"Summer term {second}, second half",
    }


def _is_in_term(day: date, terms: Iterable[SchoolTerm]) -> bool:
    return any(term.starts_on <= day <= term.ends_on for term in terms)


def _list_terms(year: AcademicYear) -> list[SchoolTerm]:
    """Return the saved terms and a new one for each that is missing. A full year gets a spare, to split a term."""
    saved = list(SchoolTerm.objects.in_year(year))
    rows = [(term.starts_on, term) for term in saved]
    for day, name in _get_usual_terms(year).items():
        if not _is_in_term(day, saved):
            rows.append((day, SchoolTerm(name=name)))
    if len(rows) == len(saved):
        return [*saved, SchoolTerm()]
    rows.sort(key=lambda row: row[0])
    return [term for _, term in rows]


class _TermForm(StaffFormMixin, forms.ModelForm):
    starts_on = DayField(label="Start date", widget=AdminDateInput)
    ends_on = DayField(label="End date", widget=AdminDateInput)

    class Meta:
        model = SchoolTerm
        fields = ["name", "starts_on", "ends_on"]


class SchoolYearForm:
    """One row for each term. A new row that is left as it was is not saved."""

    def __init__(self, year: AcademicYear, data: Any = None) -> None:
        self.year = year
        self.rows = [
            _TermForm(
                data,
                instance=term,
                prefix=f"term-{number}",
                empty_permitted=term.pk is None,
                use_required_attribute=False,
            )
            for number, term in enumerate(_list_terms(year), start=1)
        ]

    @property
    def changed_rows(self) -> list[_TermForm]:
        return [row for row in self.rows if row.has_changed()]

    def is_valid(self) -> bool:
        changed_ids = [row.instance.pk for row in self.changed_rows if row.instance.pk]
        others = list(SchoolTerm.objects.exclude(pk__in=changed_ids))
        for row in self.changed_rows:
            if row.is_valid():
                self._check_dates(row, others)
            if row.is_valid():
                others.append(row.instance)
        return all(row.is_valid() for row in self.rows)

    def _check_dates(self, row: _TermForm, others: list[SchoolTerm]) -> None:
        try:
            validate_term_dates(row.instance, year=self.year, others=others)
        except forms.ValidationError as error:
            row.add_error(None, error)


def validate_term_dates(term: SchoolTerm, *, year: AcademicYear, others: Iterable[SchoolTerm]) -> None:
    """Raise ValidationError, by field, if the term is outside `year` or overlaps another."""
    wrong_year = forms.ValidationError(f"Enter a date in the school year {year}.", code="wrong_year")
    earliest_start = date(year.begins, 8, 1)  # some councils go back in August
    errors = {}
    if not earliest_start <= term.starts_on <= year.last:
        errors["starts_on"] = wrong_year
    if term.school_year != year:
        errors["ends_on"] = wrong_year
    if errors:
        raise forms.ValidationError(errors)
    for other in others:
        if term.starts_on <= other.ends_on and other.starts_on <= term.ends_on:
            period = f"{format_date(other.starts_on)} to {format_date(other.ends_on)}"
            message = f"These dates overlap “{other.name}”, {period}."
            raise forms.ValidationError({"starts_on": forms.ValidationError(message, code="overlap")})
