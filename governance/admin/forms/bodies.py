"""What is typed into the registers of a body: terms, posts, seats."""

from typing import Any

from django import forms

from governance.admin.forms.base import ActForm, AsItStandsForm
from governance.admin.forms.fields import ClockInput, DayInput, people
from governance.models import COUNCIL_WIDE, Document, Edition, LegalKind, Membership, Post, Seat, Terms


class TermsForm(forms.Form):
    """What a body is and what makes its quorum, from a day on."""

    legal_kind = forms.ChoiceField(choices=LegalKind)
    valid_from = forms.DateField(widget=DayInput(), label="From")
    valid_to = forms.DateField(required=False, widget=DayInput(), label="To", help_text="Empty: until further notice.")
    quorum_setting = forms.ChoiceField(choices=Terms.Quorum, label="Quorum")
    at_least = forms.IntegerField(required=False, min_value=1, label="Members at least", help_text="Empty: no rule.")
    clause = forms.CharField(
        max_length=200, required=False, help_text="Where the terms say so, for example “paragraph 6”."
    )
    edition = forms.ModelChoiceField(
        Edition.objects.filter(document__kind=Document.Kind.TERMS),
        required=False,
        label="The terms of reference themselves",
        empty_label="Not held here",
    )
    deciding = forms.ChoiceField(choices=Terms.Deciding, initial=Terms.Deciding.NOT_RECORDED, label="It decides")
    casting_vote = forms.BooleanField(
        required=False,
        label="When votes are equal, the chair has a second one",
        help_text="At a committee of the council it is so by law.",
    )
    substitutes = forms.BooleanField(required=False, label="A member may send a substitute")
    confirming = forms.ChoiceField(
        choices=Terms.Confirming, initial=Terms.Confirming.CHAIR, label="Its decisions are confirmed"
    )
    papers_days = forms.IntegerField(
        min_value=0,
        max_value=60,
        initial=5,
        label="Clear days between the papers and the meeting",
        help_text="5 for a committee of the council (Local Government Act 1972, section 100B).",
    )
    call_in_days = forms.IntegerField(
        required=False,
        min_value=1,
        max_value=60,
        label="Working days in which a decision may be called in",
        help_text="Empty: it cannot be.",
    )
    call_in_until = forms.TimeField(
        required=False, widget=ClockInput(), label="Until this hour of the last day", help_text="Empty: to its end."
    )
    call_in_members = forms.IntegerField(min_value=1, max_value=100, initial=3, label="Members who must sign a call-in")

    def __init__(self, *args: Any, before: Terms | None = None, **kwargs: Any) -> None:
        """`before`: the terms that these follow, which mostly change in one point."""
        super().__init__(*args, **kwargs)
        for seat in Seat:
            label = f"Among them, {seat.label}"
            self.fields[f"seat_{seat.value}"] = forms.IntegerField(required=False, min_value=1, label=label)
        if before:
            self.initial = {**_as_agreed(before), **self.initial}

    def clean(self) -> dict[str, Any]:
        values = self.cleaned_data
        if values.get("quorum_setting") == Terms.Quorum.RULE and not values.get("at_least"):
            self.add_error("at_least", "Say how many members at least, or that there is no rule.")
        return values

    @property
    def agreed(self) -> dict[str, Any]:
        """All of it but the quorum rule."""
        of_rule = {"at_least", *(f"seat_{seat.value}" for seat in Seat)}
        return {name: value for name, value in self.cleaned_data.items() if name not in of_rule}

    @property
    def rule(self) -> dict[str, Any]:
        """The composite quorum as it is kept; empty when there is none."""
        values = self.cleaned_data
        if values["quorum_setting"] != Terms.Quorum.RULE:
            return {}
        among = [
            {"seat": seat.value, "at_least": least} for seat in Seat if (least := values.get(f"seat_{seat.value}"))
        ]
        return {"at_least": values["at_least"]} | ({"among_them": among} if among else {})


class AmendTermsForm(TermsForm, ActForm):
    """Terms that were typed otherwise than they were agreed, started from how they stand."""

    says = "It counts for every day of these terms. When the body agreed something else since, enter new terms instead."

    def __init__(self, *args: Any, about: Terms, **kwargs: Any) -> None:
        super().__init__(*args, before=about, about=about, **kwargs)
        self.initial = {**self.initial, "valid_from": about.valid_from, "valid_to": about.valid_to}

    def clean(self) -> dict[str, Any]:
        values = super().clean()
        if self.errors:
            return values
        agreed = self.agreed
        agreed["quorum"], agreed["quorum_rule"] = agreed.pop("quorum_setting"), self.rule
        return {"agreed": agreed}


SOMEBODY_NEW = "Somebody who is not in the list is entered under “People” first."


def _as_agreed(terms: Terms) -> dict[str, Any]:
    """Terms as they were typed, but for their days: new ones begin after them."""
    kept = {"legal_kind", "edition", "deciding", "casting_vote", "substitutes", "confirming", "papers_days"}
    kept |= {"clause", "call_in_days", "call_in_until", "call_in_members"}
    among = {f"seat_{part['seat']}": part["at_least"] for part in terms.quorum_rule.get("among_them", [])}
    of_rule = {"quorum_setting": terms.quorum, "at_least": terms.quorum_rule.get("at_least")} | among
    return {name: getattr(terms, name) for name in kept} | of_rule


class AppointmentForm(forms.Form):
    """A post at a body, for a time."""

    person = forms.ModelChoiceField(people(), help_text=SOMEBODY_NEW)
    post = forms.ChoiceField(choices=[each for each in Post.choices if each[0] not in COUNCIL_WIDE])
    valid_from = forms.DateField(widget=DayInput(), label="From")
    valid_to = forms.DateField(required=False, widget=DayInput(), label="To", help_text="Empty: until further notice.")


class GiveToAnotherForm(ActForm):
    """For whom a post or a seat was meant."""

    person = forms.ModelChoiceField(people(), label="It is that of", help_text=SOMEBODY_NEW)


def _voting() -> forms.BooleanField:
    return forms.BooleanField(required=False, initial=True, label="Votes, and counts for the quorum")


def _substitute() -> forms.BooleanField:
    return forms.BooleanField(
        required=False,
        label="Is a substitute",
        help_text="Counts and votes only in the place of a member who is not there.",
    )


class MembershipForm(forms.Form):
    """A seat on a body, for a time."""

    person = forms.ModelChoiceField(people(), help_text=SOMEBODY_NEW)
    seat = forms.ChoiceField(choices=Seat)
    post_title = forms.CharField(max_length=200, required=False, help_text="For example “Director of Education”.")
    voting = _voting()
    substitute = _substitute()
    public_form = forms.ChoiceField(
        choices=[("", "Default"), *Membership.PublicForm.choices],
        required=False,
        label="Shown to the public as",
        help_text="By default, minutes give a member’s name and organisation. Parent carers and young people stay anonymous.",
    )
    valid_from = forms.DateField(widget=DayInput(), label="From")
    valid_to = forms.DateField(required=False, widget=DayInput(), label="To", help_text="Empty: until further notice.")


class AmendMemberForm(AsItStandsForm):
    """How the public reads who holds a seat, started from how that stands."""

    post_title = forms.CharField(max_length=200, required=False, help_text="For example “Director of Education”.")
    public_form = forms.TypedChoiceField(
        choices=Membership.PublicForm.choices, coerce=Membership.PublicForm, label="Shown to the public as"
    )


class AmendVoteForm(AsItStandsForm):
    """Whether who holds a seat votes, started from how that stands."""

    voting = _voting()
    substitute = _substitute()


class EndForm(forms.Form):
    """The last day of terms, a post or a seat."""

    on = forms.DateField(widget=DayInput(), label="Last day")
