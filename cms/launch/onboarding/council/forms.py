"""The “Your council” form."""

from typing import Any

from django import forms

from cms.launch.onboarding.council.selectors import Section, get_allowed_sections, has_council_name
from cms.models import SiteSettings
from cms.starter.permissions import can_manage as can_manage_pages
from cms.starter.selectors import get_progress
from governance.ui.fields import DayInput
from localoffer.models import OfferSettings, SchoolTerm
from localoffer.schedules.admin.school_terms import validate_term_dates
from search.crisis.admin import LocalNumbersForm
from signpost.inputs.phone import clean_phone_field

DETAILS = ("area_name", "council_name", "council_area_code", "contact_phone", "contact_hours", "contact_email")
_TERM_DATES = {"starts_on": "first day", "ends_on": "last day"}


class CouncilForm(LocalNumbersForm):
    """Has only the sections that the user may change."""

    required_css_class = "required"

    def __init__(self, *args: Any, user: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.sections = get_allowed_sections(user)
        self.terms: list[SchoolTerm] = []
        if Section.NUMBERS not in self.sections:
            self.slugs = []
            self.fields.clear()
        if Section.DETAILS in self.sections:
            self._add_details()
        if Section.MAILBOX in self.sections:
            self._add_stored_field(OfferSettings.objects.first() or OfferSettings(), "safeguarding_email")
        if Section.TERMS in self.sections:
            self._add_terms()
        if can_manage_pages(user) and (count := len(get_progress().to_add)):
            self.fields["add_starter_pages"] = forms.BooleanField(
                label=f"Add the {count} starter pages as drafts",
                required=False,
                initial=True,
                help_text="Ready-made guides and topic pages. Families see none until you publish it.",
            )

    def _add_stored_field(self, record: Any, name: str) -> None:
        self.fields[name] = record._meta.get_field(name).formfield()
        self.initial[name] = getattr(record, name)

    def _add_details(self) -> None:
        site = SiteSettings.get_or_blank()
        for name in DETAILS:
            self._add_stored_field(site, name)
        self.fields["area_name"].required = True
        council_name = self.fields["council_name"]
        council_name.required = False
        council_name.help_text = "If you leave this blank, it is the area name followed by “Council”."
        if not has_council_name(site):
            self.initial["council_name"] = ""
            if site.area_name:
                council_name.widget.attrs["placeholder"] = f"{site.area_name} Council"

    def _add_terms(self) -> None:
        self.terms = list(SchoolTerm.objects.to_confirm())
        for term in self.terms:
            for column, label in _TERM_DATES.items():
                name = _get_field_name(term, column)
                self.fields[name] = forms.DateField(label=f"{term.name}: {label}", widget=DayInput())
                self.initial[name] = getattr(term, column)
        if self.terms:
            self.fields["confirm_terms"] = forms.BooleanField(
                label="These match the council’s published term dates",
                required=False,
                help_text="Until you tick this, families are warned that school dates may differ.",
            )

    @property
    def detail_fields(self) -> list[forms.BoundField]:
        return [self[name] for name in DETAILS if name in self.fields]

    @property
    def number_rows(self) -> list[list[forms.BoundField]]:
        return [[self[f"{slug}-phone"], self[f"{slug}-hours"]] for slug in self.slugs]

    @property
    def term_rows(self) -> list[list[forms.BoundField]]:
        return [[self[_get_field_name(term, column)] for column in _TERM_DATES] for term in self.terms]

    def clean_council_name(self) -> str:
        return str(self.cleaned_data["council_name"] or f"{self.cleaned_data.get('area_name')} Council")

    def clean_council_area_code(self) -> str:
        code: str = self.cleaned_data["council_area_code"]
        SiteSettings._meta.get_field("council_area_code").run_validators(code)
        return code

    def clean_contact_phone(self) -> str:
        return clean_phone_field(self, "contact_phone")

    def clean(self) -> None:
        super().clean()
        self.changed_terms: list[SchoolTerm] = []
        for term in self.terms:
            dates = [self.cleaned_data.get(_get_field_name(term, column)) for column in _TERM_DATES]
            if all(dates) and dates != [term.starts_on, term.ends_on]:
                self.changed_terms.append(term)
        others = list(SchoolTerm.objects.exclude(pk__in=[term.pk for term in self.changed_terms]))
        for term in self.changed_terms:
            self._change_dates(term, others)
            others.append(term)

    def _change_dates(self, term: SchoolTerm, others: list[SchoolTerm]) -> None:
        year = term.school_year
        for column in _TERM_DATES:
            setattr(term, column, self.cleaned_data[_get_field_name(term, column)])
        try:
            term.clean()
            validate_term_dates(term, year=year, others=others)
        except forms.ValidationError as error:
            for column, errors in error.error_dict.items():
                self.add_error(_get_field_name(term, column), errors)


def _get_field_name(term: SchoolTerm, column: str) -> str:
    return f"term-{term.pk}-{column}"
