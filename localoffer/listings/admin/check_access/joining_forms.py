"""The questions about booking, spaces and referral."""

from dataclasses import dataclass
from typing import Any

from django import forms

from localoffer.lib.tokens import digest
from localoffer.listings.access.joining import AVAILABLE, BOOKING, FULL, REFERRAL, SPACES, WAITING_LIST
from localoffer.listings.access.joining_evidence import JoiningQuestion, gather_joining
from localoffer.models import Booking, Referral, Service
from localoffer.models.services.listing import ServiceQuerySet
from signpost.forms.staff import StaffFormMixin

_NOT_KNOWN = "not_known"
_NOT_KNOWN_CHOICE = (_NOT_KNOWN, "Not known")


@dataclass(frozen=True, slots=True)
class JoiningRow:
    field: forms.BoundField
    question: JoiningQuestion

    @property
    def status(self) -> str:
        if not self.question.is_asked:
            return ""
        if _is_unclear(self.question):
            return "Unclear: you decide"
        return "Check the saved answer" if self.question.saved else "Suggested"

    @property
    def answer(self) -> tuple[str, ...]:
        """Return the editor's answer. The form must be valid."""
        value = self.field.form.cleaned_data[self.field.name]
        chosen = value if isinstance(value, list) else [value]
        return tuple(code for code in chosen if code not in ("", _NOT_KNOWN))


class JoiningForm(StaffFormMixin, forms.Form):
    """One listing's questions. Those that its text does not mention are left to the listing's own form."""

    def __init__(self, data: Any, listing: Service, questions: list[JoiningQuestion]) -> None:
        super().__init__(data, prefix=f"joining-{listing.pk}")
        self.listing = listing
        self.rows = [self._add_row(question) for question in questions if question.quotes or question.is_asked]
        self.version = digest([row.question.keys for row in self.rows])

    def _add_row(self, question: JoiningQuestion) -> JoiningRow:
        field = _build_field(question)
        if question.suggestion == question.saved:
            self.initial[question.code] = field.initial
            field.initial = None
        self.fields[question.code] = field
        return JoiningRow(self[question.code], question)


def build_joining_forms(data: Any, listings: ServiceQuerySet) -> list[JoiningForm]:
    """Return a form for each listing with something to show. Answered ones are included, so that a slip can be undone."""
    joining = gather_joining(listings)
    mentioned = listings.filter(pk__in=list(joining)).order_by("name", "pk")
    built = [JoiningForm(data, listing, joining[listing.pk].questions) for listing in mentioned]
    return [form for form in built if form.rows]


def _is_unclear(question: JoiningQuestion) -> bool:
    """Return whether the editor must decide, because there is no suggested or saved answer."""
    return question.is_asked and not question.suggestion and not question.saved


def _build_field(question: JoiningQuestion) -> forms.Field:
    """Build a question's field. An unclear one is required, or one click would drop a fact that the source gives."""
    field = _build_referral_field(question) if question.code == REFERRAL else _build_radio_field(question)
    field.label = question.code.capitalize()
    field.error_messages["required"] = "Choose an answer, or “Not known”."
    return field


def _build_referral_field(question: JoiningQuestion) -> forms.MultipleChoiceField:
    is_unclear = _is_unclear(question)
    choices = [*Referral.choices, _NOT_KNOWN_CHOICE] if is_unclear else Referral.choices
    return forms.MultipleChoiceField(
        choices=choices, widget=forms.CheckboxSelectMultiple, initial=list(question.suggestion), required=is_unclear
    )


def _build_radio_field(question: JoiningQuestion) -> forms.ChoiceField:
    """Build the field for booking or spaces. An unclear question starts with nothing selected."""
    is_unclear = _is_unclear(question)
    spaces = [(AVAILABLE, "Spaces available"), (FULL, "Currently full")]
    if question.is_clinical or question.saved == (WAITING_LIST,):
        spaces.append((WAITING_LIST, "Waiting list"))
    choices = {BOOKING: Booking.choices, SPACES: spaces}
    default = None if is_unclear else _NOT_KNOWN
    return forms.ChoiceField(
        choices=[*choices[question.code], _NOT_KNOWN_CHOICE],
        widget=forms.RadioSelect,
        initial=question.suggestion[0] if question.suggestion else default,
        required=is_unclear,
    )
