"""Admin views for school terms and bank holidays, and the tasks for terms that are unconfirmed or running out."""

from collections.abc import Iterable, Iterator
from datetime import date, timedelta
from functools import cached_property
from typing import Any

from django import forms
from django.contrib import messages
from django.db import transaction
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.urls import URLPattern, path, reverse
from django.views.generic import TemplateView
from wagtail.admin.panels import FieldPanel
from wagtail.admin.views.generic import IndexView
from wagtail.admin.widgets import AdminDateInput
from wagtail.log_actions import log

from localoffer.models import BankHoliday, SchoolTerm
from localoffer.providers.form_fields import DayField
from localoffer.schedules.school_calendar import school_calendar
from localoffer.ui.home_tasks import build_task, cache_tasks, describe_count
from localoffer.ui.views import BaseAdminView
from signpost import settable_clock
from signpost.dates import AcademicYear, format_date
from signpost.forms.staff import StaffFormMixin
from signpost.home.tasks import Group, TaskRow
from signpost.screens.action_view import ActionView, Crumb
from signpost.screens.viewsets import StaffModelViewSet

# A little over the longest term.
TERM_DATES_NOTICE = timedelta(days=120)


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


class ConfirmTermsView(ActionView):
    """List the unconfirmed terms, and confirm them."""

    model = SchoolTerm
    page_title = "Confirm school terms"
    button = "Confirm term dates"
    success_message = "School term dates confirmed. Families are no longer asked to check them."
    template_name = "localoffer/admin/schedules/school_terms.html"

    def get_crumbs(self) -> list[Crumb]:
        return [(SchoolTermViewSet.menu_label, reverse("schoolterm:index"))]

    def get_also_shown(self) -> dict[str, Any]:
        return {"term dates": SchoolTerm.objects.to_confirm()}

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        return super().get_context_data(terms=SchoolTerm.objects.to_confirm(), **kwargs)

    def run(self, **values: Any) -> None:
        SchoolTerm.objects.confirm()


class SchoolYearView(BaseAdminView, TemplateView):
    """Add or edit the terms of the year in `?year=`, or else of the next year that needs them."""

    model = SchoolTerm
    header_icon = "calendar"
    permission_required = "change"
    any_permission_required = ["add"]
    template_name = "localoffer/admin/schedules/school_year.html"

    @cached_property
    def year(self) -> AcademicYear:
        if "year" not in self.request.GET:
            return suggest_year(settable_clock.today())
        try:
            return AcademicYear.from_slug(self.request.GET["year"])
        except ValueError as error:
            raise Http404 from error

    @cached_property
    def form(self) -> SchoolYearForm:
        return SchoolYearForm(self.year, self.request.POST or None)

    def get_page_title(self) -> str:
        return f"Term dates for {self.year}"

    def get_crumbs(self) -> list[Crumb]:
        return [(SchoolTermViewSet.menu_label, reverse("schoolterm:index"))]

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        return super().get_context_data(
            rows=self.form.rows,
            media=self.form.rows[0].media,
            year=self.year,
            next_year=AcademicYear(self.year.begins + 1),
            action_url=f"{self.request.path}?year={self.year.slug}",
            submit_button_label="Save term dates",
            submit_button_active_label="Saving…",
            **kwargs,
        )

    def post(self, request: HttpRequest) -> HttpResponse:
        if not self.form.is_valid():
            messages.error(request, "The term dates were not saved. Correct the errors below.")
            return self.get(request)
        if self.form.changed_rows:
            self._save()
            messages.success(request, f"Term dates for {self.year} saved.")
        else:
            messages.warning(request, "No term dates were added or changed.")
        return redirect("schoolterm:index")

    @transaction.atomic
    def _save(self) -> None:
        for row in self.form.changed_rows:
            action = "wagtail.edit" if row.instance.pk else "wagtail.create"
            log(row.save(), action, user=self.user, content_changed=True)


class _TermsIndexView(IndexView):
    add_item_label = "Enter a school year"


class SchoolTermViewSet(StaffModelViewSet):
    model = SchoolTerm
    icon = "calendar"
    menu_label = "School terms"
    index_view_class = _TermsIndexView
    copy_view_enabled = False
    list_display = ["name", "starts_on", "ends_on", "note"]
    panels = [FieldPanel(name) for name in list_display]

    @property
    def add_view(self) -> Any:
        return self.construct_view(SchoolYearView)

    def get_urlpatterns(self) -> list[URLPattern]:
        return [
            *super().get_urlpatterns(),
            path("confirm/", self.construct_view(ConfirmTermsView), name="confirm"),
        ]


@cache_tasks
def find_tasks(today: date) -> Iterator[TaskRow]:
    if count := SchoolTerm.objects.to_confirm().count():
        context = describe_count(count, "school term", "to confirm (used for club dates)")
        yield build_task(
            Group.HOUSEKEEPING,
            "Update school term dates",
            context,
            "Check dates",
            reverse("schoolterm:confirm"),
            is_set_up_step=True,
        )
    # The task starts on the day that the last known term comes within the notice period.
    if unknown := school_calendar().find_unknown_day(today, today + TERM_DATES_NOTICE + timedelta(days=1)):
        description = f"to add: term-time and holiday clubs have no dates from {format_date(unknown)}"
        context = describe_count(1, "school year", description)
        yield build_task(
            Group.DUE_SOON, "Add the next school term dates", context, "Add dates", reverse("schoolterm:add")
        )


class BankHolidayViewSet(StaffModelViewSet):
    model = BankHoliday
    icon = "calendar"
    menu_label = "Bank holidays"
    list_display = ["name", "on", "instead_of"]
    panels = [FieldPanel(name) for name in list_display]
    index_template_name = "localoffer/admin/schedules/bank_holidays.html"
