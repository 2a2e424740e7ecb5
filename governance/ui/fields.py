"""Widgets, fields and helpers shared by the governance forms."""

from collections.abc import Iterable, Sequence
from typing import Any, cast

from django import forms
from django.db.models import QuerySet
from django.utils.formats import date_format

from governance.core.files.actions import ACCEPTED
from governance.models import Decision, Meeting, Person, PlanAction
from governance.rules import exempt_information
from governance.states import RESOLVABLE
from signpost.database.erasure import ERASED
from signpost.dates import format_date_time
from signpost.inputs import limits
from signpost.inputs.uploads import FileSizeValidator

# The outcomes that a resolution can have.
OUTCOMES = [(outcome.value, outcome.label) for outcome in RESOLVABLE]


class DayInput(forms.DateInput):
    input_type = "date"

    def __init__(self) -> None:
        super().__init__(format="%Y-%m-%d")


class ClockInput(forms.TimeInput):
    input_type = "time"

    def __init__(self, attrs: dict[str, Any] | None = None) -> None:
        super().__init__(attrs, format="%H:%M")


def build_paragraph_field(*, of: str) -> forms.TypedChoiceField:
    """Return a field for the exemption paragraph of Schedule 12A to the Local Government Act 1972."""
    return forms.TypedChoiceField(
        choices=[
            ("", "None"),
            *((number, f"{number}: {about}") for number, about in exempt_information.PARAGRAPHS.items()),
        ],
        required=False,
        coerce=int,
        empty_value=None,
        label="Paragraph of Schedule 12A",
        help_text=f"Required for an exempt {of}.",
    )


def build_exemption_reason_field() -> forms.CharField:
    return forms.CharField(
        required=False,
        widget=textarea(2),
        label="Reason for exemption",
        help_text="Explain why the exemption outweighs the public interest in disclosure. This will be published.",
    )


class MeetingChoiceField(forms.ModelChoiceField):
    """Labels meetings by date and time only, since they all belong to one body."""

    def label_from_instance(self, meeting: Meeting) -> str:
        return meeting.date_stated or format_date_time(meeting.starts_at)


class DecisionChoiceField(forms.ModelChoiceField):
    """Labels one body's decisions by date and item number, since recurring items share a title."""

    def label_from_instance(self, decision: Decision) -> str:
        day = date_format(decision.decided_on, "j F Y") if decision.decided_on else decision.date_stated
        number = f"item {decision.agenda_item.display_number}" if decision.agenda_item else ""
        where = ", ".join(filter(None, (day, number)))
        return f"{where}: {decision.get_outcome_display().lower()}, {decision.title}"


class PlanActionField(forms.ModelChoiceField):
    """A choice of plan action. Each is listed once, however many editions its plan has had."""

    ACTIONS = (
        PlanAction.objects.filter(is_removed=False, original=None)
        .select_related("priority__year")
        .order_by("-priority__year__start_year", "priority__year_id", "priority__number", "number")
    )

    def __init__(self, **options: Any) -> None:
        super().__init__(self.ACTIONS, required=False, label="Plan action", empty_label="None", **options)

    def label_from_instance(self, action: PlanAction) -> str:
        return f"{action.priority.year}, action {action.reference}: {action.title}"


def raise_errors(errors: list[str], *, code: str) -> None:
    """Raise a validator's errors, if it returned any, from a form's `clean_<field>()`."""
    if errors:
        raise forms.ValidationError([forms.ValidationError(error, code=code) for error in errors])


def add_errors(form: forms.BaseForm, name: str, errors: list[str], *, code: str) -> None:
    """Show a validator's errors beside a field, from a form's `clean()`."""
    for error in errors:
        form.add_error(name, forms.ValidationError(error, code=code))


def textarea(rows: int) -> forms.Textarea:
    return forms.Textarea({"rows": rows})


def selectable_people() -> QuerySet[Person]:
    """Return everyone except people whose name was erased."""
    return Person.objects.exclude(name=ERASED)


def set_queryset(form: forms.BaseForm, name: str, queryset: QuerySet[Any]) -> None:
    cast(forms.ModelChoiceField, form.fields[name]).queryset = queryset


def set_choices(form: forms.BaseForm, name: str, choices: Iterable[tuple[str, str]]) -> None:
    cast(forms.ChoiceField, form.fields[name]).choices = list(choices)


class DocumentField(forms.FileField):
    """An upload for the governance record. Its size is checked before the view reads it into memory."""

    default_validators = [FileSizeValidator(limits.MAX_DOCUMENT_BYTES)]


SHORTFALL_HELP_TEXT = (
    "Explain why the decision went ahead. The chair will see this before confirming. "
    "It will be published with the decision, unless the decision is exempt or confidential."
)


def build_reason_field(label: str, *, when: str = "") -> forms.CharField:
    """Return the field. It is optional here because `require_reason` gives the more specific error."""
    return forms.CharField(
        required=False, widget=textarea(2), label=label, help_text=f"{when} {SHORTFALL_HELP_TEXT}".strip()
    )


def require_reason(form: forms.Form, shortfalls: Sequence[str]) -> None:
    """Add an error that lists the shortfalls if the form gives no reason for them. Call this from `clean()`."""
    if shortfalls and not form.cleaned_data.get("shortfall_reason") and not form.has_error("shortfall_reason"):
        message = f"{' '.join(shortfalls)} Enter the reason why the decision went ahead."
        form.add_error("shortfall_reason", forms.ValidationError(message, code="shortfall_reason_required"))


def build_file_field(**kwargs: Any) -> forms.FileField:
    return DocumentField(widget=forms.FileInput({"accept": ",".join(ACCEPTED)}), **kwargs)
