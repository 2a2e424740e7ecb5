"""Forms for people's details, typed in or pasted as rows from a spreadsheet."""

import hashlib
import io
from collections.abc import Iterable, Mapping
from copy import copy
from dataclasses import replace
from typing import Any

from django import forms
from django.utils import timezone
from django.utils.text import capfirst

from cms.appointments.actions import NewPerson
from governance.bodies.access import ROLES
from governance.models import COUNCIL_WIDE, Appointment, Body, Seat
from governance.ui.fields import DayInput
from signpost.inputs.exceptions import UnreadableInputError
from signpost.tables.cells import CONTROL_CHARACTER, is_error_value, normalise_text
from signpost.tables.headings import normalise_heading
from signpost.tables.reader import Row, open_table

SEATS = [(seat.value, capfirst(seat.label)) for seat in Seat]
POSTS = [(post.value, post.label) for post in ROLES if post not in COUNCIL_WIDE]
COLUMNS = ("name", "organisation", "job_title", "seat", "voting", "post", "email")
ALIASES = {"email_address": "email", "full_name": "name", "organization": "organisation"}
VOTING = {"": True, "yes": True, "y": True, "no": False, "n": False}
MAX_PEOPLE = 200
# Words that suggest a seat. The first seat to match is offered.
SEAT_WORDS = {
    Seat.COUNCILLOR: ("councillor", "cllr", "cabinet", "elected"),
    Seat.PARENT_CARER: ("parent", "parents", "carer", "carers", "pcf"),
    Seat.SCHOOL: ("headteacher", "teacher", "principal", "school", "schools", "college", "nursery", "senco"),
    Seat.NHS: ("nhs", "icb", "gp", "nurse", "clinical", "paediatrician", "camhs"),
    Seat.VOLUNTARY: ("voluntary", "charity", "vcs", "vcse"),
    Seat.COUNCIL_OFFICER: ("council", "authority", "officer", "dcs"),
    Seat.YOUNG_PERSON: ("young", "youth", "pupil", "student"),
}


class PersonForm(forms.Form):
    name = forms.CharField(max_length=150)
    organisation = forms.CharField(max_length=200, required=False)
    job_title = forms.CharField(max_length=200, required=False, help_text="For members only.")
    seat = forms.ChoiceField(choices=[("", "Not a member"), *SEATS], required=False)
    voting = forms.BooleanField(label="Voting member", initial=True, required=False)
    post = forms.ChoiceField(
        choices=[("", "No post"), *POSTS], required=False, help_text="A chair usually has a seat as well."
    )
    email = forms.EmailField(
        label="Email address",
        max_length=254,
        required=False,
        help_text="Agendas go to this address. We will link their account. If they have none and you are an "
        "administrator, we will invite them.",
    )

    def clean(self) -> dict[str, Any]:
        data = self.cleaned_data
        if data.get("seat") == "" and data.get("post") == "":
            self.add_error("seat", forms.ValidationError("Choose a seat, a post or both.", code="no_seat_or_post"))
        return data

    def get_person(self, source: str = "") -> NewPerson:
        return NewPerson(**{column: self.cleaned_data[column] for column in COLUMNS}, source=source)


class PeopleField(forms.CharField):
    """Rows pasted from a spreadsheet, cleaned to a list of `NewPerson`. Each error names its line."""

    widget = forms.Textarea(attrs={"rows": 6, "spellcheck": "false"})

    def __init__(self, *, source: str = "Line", **kwargs: Any) -> None:
        self.source = source
        # The seat that the user chose for each word that is not one.
        self.chosen_seats: Mapping[str, str] = {}
        help_text = (
            "Paste rows from a spreadsheet, including the headings. Use Name, and Seat or Post. You can add "
            f"Organisation, Job title, Voting (yes or no) and Email. Seats: {_list_labels(SEATS)}. "
            f"Posts: {_list_labels(POSTS)}."
        )
        super().__init__(max_length=100_000, strip=False, help_text=help_text, **kwargs)

    def clean(self, value: Any) -> list[NewPerson]:
        text = super().clean(value if value and value.strip() else "")
        people = []
        errors = []
        for row in _read_rows(text) if text else []:
            source = f"{self.source} {row.line}"
            form = PersonForm(_get_form_data(row, self.chosen_seats))
            if messages := _describe_errors(form, row):
                errors += [forms.ValidationError(f"{source}: {message}", code="invalid_line") for message in messages]
            else:
                people.append(form.get_person(source))
        if errors:
            raise forms.ValidationError(errors)
        return people


class SeatQuestionsMixin(forms.Form):
    """After each `PeopleField`, ask which seat is meant by any word that is not one."""

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.data = copy(self.data)  # a QueryDict's copy is mutable
        fields: dict[str, forms.Field] = {}
        for name, field in self.fields.items():
            fields[name] = field
            if isinstance(field, PeopleField):
                fields |= self._ask_about_seats(name, field)
        self.fields = fields

    def _ask_about_seats(self, name: str, field: PeopleField) -> dict[str, forms.Field]:
        data: Any = self.data
        questions: dict[str, forms.Field] = {}
        chosen = {}
        for word in _list_unknown_seats(data.get(name, "")):
            question = f"{name}_seat_{hashlib.sha256(word.encode()).hexdigest()[:8]}"
            choices = [("", "Select a seat"), *SEATS]
            questions[question] = forms.ChoiceField(label=f"Seat for “{word}”", choices=choices, required=False)
            # A seat can count towards the quorum, so a suggestion is used only once it has been shown.
            chosen[word] = data.get(question, "")
            data.setdefault(question, _suggest_seat(word))
        field.chosen_seats = chosen
        return questions


def _list_unknown_seats(text: str) -> list[str]:
    try:
        words = dict.fromkeys(row.get("seat") for row in _read_rows(text)) if text else {}
    except forms.ValidationError:
        return []  # the field reports it
    return [word for word in words if word and _match_choice(word, SEATS) not in Seat.values]


def _suggest_seat(text: str) -> str:
    words = set(normalise_heading(text).split("_"))
    return next((seat.value for seat, clues in SEAT_WORDS.items() if words.intersection(clues)), "")


def _read_rows(text: str) -> list[Row]:
    try:
        with open_table(io.BytesIO(text.encode()), expected=COLUMNS) as table:
            columns = [ALIASES.get(column, column) for column in table.columns]
            if "name" not in columns or table.skipped_lines:
                raise forms.ValidationError("Start with a row of headings that includes Name.", code="no_headings")
            for heading, column in zip(table.headings, columns, strict=True):
                if column not in COLUMNS or columns.count(column) > 1:
                    message = f"The heading “{heading}” is repeated or not recognised. Rename or remove that column."
                    raise forms.ValidationError(message, code="unknown_column")
            positions = {column: position for position, column in enumerate(columns)}
            rows = [replace(row, positions=positions) for row in table]
    except UnreadableInputError as error:
        raise forms.ValidationError(str(error), code="unreadable") from error
    if not 0 < len(rows) <= MAX_PEOPLE:
        raise forms.ValidationError(f"Paste between 1 and {MAX_PEOPLE} people below the headings.", code="row_count")
    return rows


def _get_form_data(row: Row, chosen_seats: Mapping[str, str]) -> dict[str, Any]:
    return {column: " ".join(normalise_text(row.get(column)).split()) for column in COLUMNS} | {
        "seat": chosen_seats.get(row.get("seat")) or _match_choice(row.get("seat"), SEATS),
        "post": _match_choice(row.get("post"), POSTS),
        "voting": VOTING.get(row.get("voting").lower()),
    }


def _match_choice(text: str, choices: Iterable[tuple[str, str]]) -> str:
    """Return the value of the choice that `text` names, ignoring case and punctuation, or else `text`."""
    key = normalise_heading(text)
    return next((value for value, label in choices if key in (value, normalise_heading(label))), text)


def _describe_errors(form: PersonForm, row: Row) -> list[str]:
    messages = [] if row.get("voting").lower() in VOTING else ["Voting must be yes or no."]
    if any(is_error_value(cell) or CONTROL_CHARACTER.search(cell) for cell in row.cells):
        messages.append("A cell has a spreadsheet error or control characters. Type its value again.")
    for name, errors in form.errors.items():
        if name == "seat" and form.has_error(name, "invalid_choice"):
            messages.append(f"Check the seat for “{row.get(name)}” below. The rest of your list is kept.")
        elif form.has_error(name, "invalid_choice"):
            messages.append(f"“{row.get(name)}” is not a {name}. Use one from the list.")
        elif form.has_error(name, "required"):
            messages.append(f"Enter a {name}.")
        else:
            messages += [f"{form[name].label}: {error}" for error in errors]
    return messages


def _list_labels(choices: Iterable[tuple[str, str]]) -> str:
    return ", ".join(label for _, label in choices)


class BodyForm(forms.Form):
    required_css_class = "required"
    field_order = ["body"]

    body = forms.ModelChoiceField(Body.objects.all(), label="Committee or board")
    valid_from = forms.DateField(label="Start date", widget=DayInput(), initial=timezone.localdate)


class AddPersonForm(BodyForm, PersonForm):
    pass


class PastePeopleForm(SeatQuestionsMixin, BodyForm):
    intro = "If a line needs checking, your list stays here until you have settled it."

    people = PeopleField(label="Members and officers")


def name_field() -> forms.CharField:
    return forms.CharField(label="Name", max_length=150)


def email_field() -> forms.EmailField:
    return forms.EmailField(label="Email address", max_length=254)


class OfficerForm(forms.Form):
    required_css_class = "required"
    intro = (
        "These officers can read private records, so check the email address. Someone with no account is sent an "
        "invitation. The appointment is recorded in the audit trail and emailed to the monitoring officer."
    )

    name = name_field()
    email = email_field()
    post = forms.ChoiceField(
        choices=[(post.value, post.label) for post in COUNCIL_WIDE],
        error_messages={"required": "Select a post."},
        widget=forms.RadioSelect,
    )


class EndAppointmentForm(forms.Form):
    appointment = forms.ModelChoiceField(Appointment.objects.filter(body=None, valid_to=None), widget=forms.HiddenInput)
