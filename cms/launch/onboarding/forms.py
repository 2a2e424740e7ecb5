"""The set-up list's forms: the boards, and “Your council”."""

from dataclasses import replace
from typing import Any

from django import forms
from django.utils import timezone

from cms.appointments.actions import NewPerson
from cms.appointments.forms import SEATS, PeopleField, SeatQuestionsMixin, email_field, name_field
from cms.launch.onboarding.actions import CALL_IN_DAYS, NewBoard
from cms.launch.onboarding.steps import Section, get_allowed_sections, has_council_name
from cms.models import SiteSettings
from cms.starter.permissions import can_manage as can_manage_pages
from cms.starter.selectors import get_progress
from governance.models import Body, LegalKind, Post, Seat
from governance.ui.fields import DayInput
from localoffer.models import OfferSettings, SchoolTerm
from localoffer.schedules.admin.school_terms import validate_term_dates
from search.crisis.admin import LocalNumbersForm
from signpost.inputs.phone import clean_phone_field

DETAILS = ("area_name", "council_name", "council_area_code", "contact_phone", "contact_hours", "contact_email")
_TERM_DATES = {"starts_on": "first day", "ends_on": "last day"}
BOARDS = {"partnership": "Partnership Board", "health": "Health and Wellbeing Board"}
OTHER_BODIES = {"scrutiny": LegalKind.SCRUTINY, "cabinet": LegalKind.INDIVIDUAL_MEMBER}


def _quorum_field() -> forms.IntegerField:
    return forms.IntegerField(
        label="Quorum", min_value=1, max_value=100, initial=3, help_text="How many voting members must be present."
    )


def _record_field() -> forms.ChoiceField:
    return forms.ChoiceField(
        label="Who keeps its record?",
        choices=[
            (Body.OfficialRecord.HERE, "Our clerk, in Signpost"),
            (Body.OfficialRecord.EXTERNAL, "Another team, such as Democratic Services in Modern.gov"),
        ],
        initial=Body.OfficialRecord.HERE,
        required=False,
        widget=forms.RadioSelect,
        help_text="If another team does, it needs no chair, members or quorum here. Your clerk enters what it decides.",
    )


class BoardsForm(SeatQuestionsMixin):
    valid_from = forms.DateField(
        label="Start date",
        widget=DayInput(),
        initial=timezone.localdate,
        help_text="Use an earlier date if you will record past meetings.",
    )
    lead_name = name_field()
    lead_email = email_field()
    clerk_name = name_field()
    clerk_email = email_field()

    partnership_name = forms.CharField(label="Board name", max_length=200, initial="SEND Partnership Board")
    partnership_record = _record_field()
    partnership_quorum = _quorum_field()
    partnership_chair_name = forms.CharField(label="Chair’s name", max_length=150)
    partnership_chair_email = forms.EmailField(label="Chair’s email address", max_length=254)
    partnership_chair_seat = forms.ChoiceField(label="Chair’s seat", choices=SEATS, initial=Seat.COUNCIL_OFFICER)
    partnership_members = PeopleField(label="Other members", required=False, source="Partnership Board, line")

    health_name = forms.CharField(label="Board name", max_length=200, initial="Health and Wellbeing Board")
    health_record = _record_field()
    health_quorum = _quorum_field()
    health_chair_name = forms.CharField(label="Chair’s name", max_length=150)
    health_chair_email = forms.EmailField(label="Chair’s email address", max_length=254)
    health_chair_seat = forms.ChoiceField(label="Chair’s seat", choices=SEATS, initial=Seat.COUNCILLOR)
    health_members = PeopleField(label="Other members", required=False, source="Health and Wellbeing Board, line")

    scrutiny_name = forms.CharField(
        label="Board name",
        max_length=200,
        required=False,
        initial="Children’s Services Scrutiny Board",
        help_text="Clear this if you do not want to record scrutiny.",
    )
    scrutiny_record = _record_field()
    scrutiny_members = PeopleField(label="Members and officers", required=False, source="Scrutiny board, line")

    cabinet_name = forms.CharField(
        label="Title",
        max_length=200,
        required=False,
        initial="Cabinet Member for Children’s Services",
        help_text=f"Clear this if your council has no cabinet. Decisions can be called in for {CALL_IN_DAYS} working days.",
    )
    cabinet_record = _record_field()
    cabinet_members = forms.CharField(label="Councillor’s name", max_length=150, required=False)
    cabinet_chair_email = forms.EmailField(
        label="Councillor’s email address",
        max_length=254,
        required=False,
        help_text="They will be invited to sign in, to respond to scrutiny and confirm their decisions.",
    )

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        # The fields that are hidden, and ignored, for a body that another team runs.
        self.run_here_fields = [
            name for name in self.fields if any(part in name for part in ("_quorum", "_members", "_chair_"))
        ]

    def _is_external(self, key: str) -> bool:
        return bool(self[f"{key}_record"].value() == Body.OfficialRecord.EXTERNAL)

    @property
    def sections(self) -> list[tuple[str, list[forms.BoundField]]]:
        legends = {"lead": "Lead officer (writes strategies)", "clerk": "Clerk (records meetings)", **BOARDS}
        legends |= {"scrutiny": "Scrutiny board (optional)", "cabinet": "Cabinet Member (optional)"}
        return [(legend, [field for field in self if field.name.startswith(key)]) for key, legend in legends.items()]

    def clean(self) -> dict[str, Any]:
        data = self.cleaned_data
        for name in self.run_here_fields:
            if self._is_external(name.partition("_")[0]):
                self.errors.pop(name, None)
                data.pop(name, None)
        emails = {name: value.lower() for name, value in data.items() if name.endswith("_email")}
        for name, email in emails.items():
            if any(emails.get(other) == email for other in ("lead_email", "clerk_email") if other != name):
                message = "The lead officer, the clerk and the chair must be different people."
                self.add_error(name, forms.ValidationError(message, code="same_person"))
        if data.get("valid_from") and data["valid_from"] > timezone.localdate():
            self.add_error("valid_from", forms.ValidationError("Enter today or an earlier date.", code="future_date"))
        if data.get("cabinet_chair_email") and not data.get("cabinet_members"):
            self.add_error("cabinet_members", forms.ValidationError("Enter the councillor’s name.", code="required"))
        names = [data.get(f"{key}_name", "").casefold() for key in (*BOARDS, *OTHER_BODIES)]
        for key in OTHER_BODIES:
            name = data.get(f"{key}_name", "")
            if name and names.count(name.casefold()) > 1:
                self.add_error(f"{key}_name", forms.ValidationError("Give each board its own name.", code="same_name"))
            elif not name and data.get(f"{key}_members"):
                message = "Fill this in, or remove the people below."
                self.add_error(f"{key}_name", forms.ValidationError(message, code="required"))
        return data

    def get_boards(self) -> list[NewBoard]:
        return [
            self._get_board("partnership", LegalKind.PARTNERSHIP),
            # A Health and Wellbeing Board is a council committee: Health and Social Care Act 2012, section 194.
            self._get_board("health", LegalKind.COUNCIL_COMMITTEE),
            *(self._get_other_body(key) for key in OTHER_BODIES if self.cleaned_data[f"{key}_name"]),
        ]

    def _get_board(self, key: str, kind: LegalKind) -> NewBoard:
        data = self.cleaned_data
        officers = [self._get_officer("lead", Post.LEAD_OFFICER), self._get_officer("clerk", Post.CLERK)]
        if self._is_external(key):
            return NewBoard(data[f"{key}_name"], kind, officers, is_recorded_elsewhere=True)
        chair = self._get_officer(f"{key}_chair", Post.CHAIR)
        chair = replace(chair, seat=data[f"{key}_chair_seat"], source=f"Chair of the {BOARDS[key]}")
        return NewBoard(data[f"{key}_name"], kind, [*officers, chair, *data[f"{key}_members"]], data[f"{key}_quorum"])

    def _get_other_body(self, key: str) -> NewBoard:
        data = self.cleaned_data
        people = [self._get_officer("clerk", Post.CLERK)]
        if key == "scrutiny":
            people += data.get("scrutiny_members", [])
        elif name := data.get("cabinet_members"):
            email = data.get("cabinet_chair_email", "")
            post = Post.CHAIR if email else ""
            people.append(NewPerson(name=name, seat=Seat.COUNCILLOR, post=post, email=email, source="Cabinet Member"))
        return NewBoard(data[f"{key}_name"], OTHER_BODIES[key], people, is_recorded_elsewhere=self._is_external(key))

    def _get_officer(self, prefix: str, post: Post) -> NewPerson:
        data = self.cleaned_data
        return NewPerson(name=data[f"{prefix}_name"], email=data[f"{prefix}_email"], post=post, source=post.label)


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
